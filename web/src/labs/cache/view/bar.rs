//! The bar above the picture: the switches for the line and for the transient states, and the
//! legend of the arrows. On a phone, the switches stand beside the home.

use lockstep_core::labs::cache::CacheView;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::geometry::CachePlaces;
use crate::labs::cache::picture::Picture;
use crate::labs::cache::view::card::PLAIN;
use crate::labs::cache::view::line_name;
use crate::labs::{Action, Shown};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Font, Item, Role, group, hit, line, list, paragraph, rect, text};
use crate::shared::ui::Page;
use crate::shared::words::Language;

/// The most lines that are offered at once. Choosing an outer one reveals its neighbour.
const MAX_LINES: u8 = 4;
/// The length of the legend's strokes, with the gap after them.
const STROKE: f64 = 28.0;

/// Draws the bar.
pub(super) fn bar(
    shown: &Shown<'_>,
    page: &Page<Action>,
    cache: &CacheView,
    places: &CachePlaces,
) -> Item {
    let (area, language, chosen) = (places.bar, page.language, shown.run.focus.line);
    let count = u8::try_from(cache.lines.len()).unwrap_or(u8::MAX);
    let first = chosen.saturating_sub(1).min(count.saturating_sub(MAX_LINES));
    let (label, start) = (language.line_switch(), Point::new(area.left, area.centre().y));
    let mut free = area.shifted(PLAIN.width(label) + 5.0, 0.0);
    let lines =
        list((first..count.min(first + MAX_LINES)).map(|it| {
            switch(page, &mut free, &line_name(shown, it), it == chosen, Look::Line(it))
        }));
    free.left += 4.0;
    let (name, is_transient) = (language.transient_switch(), places.picture == Picture::Transient);
    let details = switch(page, &mut free, name, is_transient, Look::Transient(!is_transient));
    let legend = legend(language, free.left + 12.0, start.shifted(area.width, 0.0));
    let lines =
        list([text("aside", start, PLAIN, label), lines]).with("role", "group").named(label);
    group(
        "picture-bar",
        [lines, group("screen-only", [details]), legend.filter(|_| !is_transient).into()],
    )
}

/// Draws the switches of a phone. That for the line goes on to the next line.
pub(super) fn beside_home(
    shown: &Shown<'_>,
    page: &Page<Action>,
    cache: &CacheView,
    [left, right]: [Area; 2],
) -> Item {
    let (language, chosen) = (page.language, shown.run.focus.line);
    let button = |area: Area, label: &str, look: Look| {
        let face = Area::around(area.centre(), (area.width, 38.0));
        let label = paragraph("", face.inset(3.0, 2.0), Font::PLAIN, &[label]);
        group("switch", [hit(area), rect("body", face, 6.0).role(Role::Sign), label])
            .button(page, Action::from(look))
    };
    let next = cache.lines.get(usize::from(chosen) + 1).map_or(0, |it| it.line);
    let label = format!("{} {}\u{a0}▸", language.line_switch(), line_name(shown, chosen));
    let lines = (next != chosen).then(|| button(left, &label, Look::Line(next)));
    let details = button(right, language.transient_switch(), Look::Transient(true)).pressed(false);
    group("picture-bar screen-only", [lines.into(), details])
}

/// Returns the width of a switch of this height.
pub(super) fn switch_width(name: &str, height: f64) -> f64 {
    (Font::BOLD.width(name) + 14.0).max(height).max(27.0)
}

/// Draws a switch at the left of `free`, and moves that past it.
pub(super) fn switch(
    page: &Page<Action>,
    free: &mut Area,
    name: &str,
    is_on: bool,
    look: Look,
) -> Item {
    let area = Area { width: switch_width(name, free.height), ..*free };
    free.left += area.width;
    // A button for a finger is drawn smaller than its target.
    let face = area.inset(1.0, if area.height > 30.0 { 6.0 } else { 0.0 });
    let body = rect("body", face, 6.0).role(Role::Sign);
    group("switch", [hit(area), body, text("", area.centre(), Font::BOLD, name)])
        .key(name)
        .button(page, Action::from(look))
        .pressed(is_on)
}

/// Draws the legend so that it ends at `end`, if it then starts to the right of `free_from`.
fn legend(language: Language, free_from: f64, end: Point) -> Option<Item> {
    let [own, other] = language.arrow_kinds();
    let second = end.shifted(-PLAIN.width(other) - STROKE, 0.0);
    let first = second.shifted(-PLAIN.width(own) - STROKE - 14.0, 0.0);
    let entry = |class: &'static str, at: Point, said: &str| {
        let stroke = line("shaft", Lane::straight(at, at.shifted(STROKE - 6.0, 0.0)));
        group(class, [stroke, text("aside", at.shifted(STROKE, 0.0), PLAIN, said)])
    };
    (first.x >= free_from)
        .then(|| list([entry("mesi-arrow", first, own), entry("mesi-arrow other", second, other)]))
}
