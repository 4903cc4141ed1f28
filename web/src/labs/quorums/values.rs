//! Draws the values of a key side by side, and their versions.

use lockstep_core::labs::quorums::picture::Board;
use lockstep_core::labs::quorums::protocol::{Object, Sibling, Versions};
use yew::prelude::*;

use crate::labs::declared::shapes::{SMALL, centre, centred, rounded};
use crate::player::stage::drawn::width;
use crate::shared::geometry::Area;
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
pub(super) fn chip(value: &str, is_new: bool, area: Area) -> Html {
    let (height, size) = (area.height.min(34.0), (0.62 * area.height).clamp(13.0, 18.0));
    let wanted = (1.15 * width(value) * size / SMALL + 10.0).max(height);
    let shape = Area::around(centre(area), (wanted.min(area.width - 2.0), height));
    html! {
        <g class={classes!("value", is_new.then_some("new"))}>
            { rounded("cell", shape, if is_new { height / 2.0 } else { 4.0 }) }
            { centred("strong", shape, value, size) }
        </g>
    }
}

/// Draws an object's values, or their number if they do not fit.
pub(super) fn chips(language: Language, board: &Board, object: &Object, area: Area) -> Html {
    let Some(places) = places(object, area) else {
        let count = object.siblings().len();
        return centred("strong", area, &say!(language, "{count} values"), SMALL);
    };
    let chip = |(sibling, place): (&Sibling, Area)| {
        chip(&sibling.value, board.last_write == Some(sibling.request), place)
    };
    html! { <g>{ for places.map(chip) }</g> }
}

/// Draws the version below each value. A counter's writer only breaks ties, so the picture leaves
/// it to the inspector.
pub(super) fn versions(language: Language, object: &Object, area: Area) -> Html {
    let version = |(sibling, place): (&Sibling, Area)| {
        let version = match object.versions() {
            Some(Versions::Counter) => sibling.version.counter.to_string(),
            _ => object.version_text(sibling.version),
        };
        let long = say!(language, "version {version}");
        let has_room = object.siblings().len() == 1 && width(&long) < place.width;
        centred("quiet", place, if has_room { &long } else { &version }, SMALL)
    };
    html! { <g>{ for places(object, area).into_iter().flatten().map(version) }</g> }
}
