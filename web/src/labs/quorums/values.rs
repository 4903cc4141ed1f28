//! Draws the values of a key side by side, and their versions.

use lockstep_core::labs::quorums::picture::Board;
use lockstep_core::labs::quorums::protocol::{Object, Sibling, Versions};

use crate::labs::declared::shapes::{centred, plate, write};
use crate::shared::geometry::Area;
use crate::shared::picture::{Font, Item, list};
use crate::shared::words::{Language, say};

/// The least width of a value's place.
const MIN_PLACE: f64 = 30.0;

/// Gives each of an object's values a part of an area. Returns `None` if there are too many.
fn places(object: &Object, area: Area) -> Option<impl Iterator<Item = (&Sibling, Area)>> {
    let count = u8::try_from(object.siblings().len()).ok()?;
    let place = move |index| area.column(index, count);
    (f64::from(count) * MIN_PLACE <= area.width.max(MIN_PLACE))
        .then(|| object.siblings().iter().zip((0..count).map(place)))
}

/// Draws one value in the middle of an area. That of the last write is solid and round.
pub(super) fn chip(value: &str, is_new: bool, area: Area) -> Item {
    let (height, size) = (area.height.min(34.0), (0.62 * area.height).clamp(13.0, 18.0));
    let wanted = (Font::BOLD.sized(size).width(value) + 10.0).max(height);
    let shape = Area::around(area.centre(), (wanted.min(area.width - 2.0), height));
    let value = centred("", shape, Font::BOLD.sized(size), value);
    plate("value", shape, if is_new { height / 2.0 } else { 4.0 }, value)
        .class(is_new.then_some("new"))
}

/// Draws an object's values, or their number if they do not fit.
pub(super) fn chips(language: Language, board: &Board, object: &Object, area: Area) -> Item {
    let Some(places) = places(object, area) else {
        let count = object.siblings().len();
        return write(
            "",
            area,
            Font::BOLD,
            &[&say!(language, "{count} values"), &format!("×{count}")],
        );
    };
    let chip = |(sibling, place): (&Sibling, Area)| {
        chip(&sibling.value, board.last_write == Some(sibling.request), place)
    };
    list(places.map(chip))
}

/// Draws the version below each value. A counter's writer only breaks ties, so the picture leaves
/// it to the inspector.
pub(super) fn versions(language: Language, object: &Object, area: Area) -> Item {
    let version = |(sibling, place): (&Sibling, Area)| {
        let version = match object.versions() {
            Some(Versions::Counter) => sibling.version.counter.to_string(),
            _ => object.version_text(sibling.version),
        };
        let long = say!(language, "version {version}");
        let first = if object.siblings().len() == 1 { &long } else { &version };
        write("quiet", place, Font::PLAIN, &[first, &version])
    };
    list(places(object, area).into_iter().flatten().map(version))
}
