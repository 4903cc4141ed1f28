//! The bar above the picture: the switches for the line and for the transient states, and the
//! legend of the arrows.

use lockstep_core::labs::cache::CacheView;
use lockstep_core::labs::cache::protocol::address::Line;
use yew::prelude::*;

use crate::labs::cache::coherence::Look;
use crate::labs::cache::geometry::CachePlaces;
use crate::labs::cache::picture::Picture;
use crate::labs::{Action, Shown};
use crate::player::stage::drawn::{width, word};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Area, Point};
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::shared::words::number::tenths;

/// The most lines that are offered at once. Choosing an outer one reveals its neighbour.
const MAX_LINES: u8 = 4;
/// The width of the label before the lines.
const LABEL: f64 = 33.0;
/// The length of the legend's strokes, with the gap after them.
const STROKE: f64 = 28.0;

/// Draws the bar, if the picture has one.
pub(super) fn bar(
    shown: &Shown<'_>,
    page: &Page<Action>,
    cache: &CacheView,
    places: &CachePlaces,
) -> Html {
    let (area, language, chosen) = (places.bar, page.language, shown.run.focus.line);
    if area.height <= 0.0 {
        return Html::default();
    }
    let count = u8::try_from(cache.lines.len()).unwrap_or(u8::MAX);
    let first = chosen.saturating_sub(1).min(count.saturating_sub(MAX_LINES));
    let (lines, pitch) = (first..count.min(first + MAX_LINES), area.height.max(27.0));
    let left = |line: u8| area.left + LABEL + pitch * f64::from(line - first);
    let of_line = |line: u8| {
        let area = Area { left: left(line), width: pitch, ..area };
        switch(page, area, &Line(line).to_string(), line == chosen, Look::Line(line))
    };
    let (text, is_transient) = (language.transient_switch(), places.picture == Picture::Transient);
    let details = Area { left: left(lines.end) + 4.0, width: width(text) + 14.0, ..area };
    let baseline = area.top + area.height / 2.0 + 4.0;
    let free_from = details.left + details.width + 12.0;
    let end = Point::new(area.left + area.width, baseline);
    html! {
        <g class="picture-bar">
            <g role="group" aria-label={language.line_switch()}>
                { word("label", Point::new(area.left, baseline), language.line_switch()) }
                <g>{ for lines.map(of_line) }</g>
            </g>
            <g class="screen-only">
                { switch(page, details, text, is_transient, Look::Transient(!is_transient)) }
            </g>
            if !is_transient {
                { legend(language, free_from, end) }
            }
        </g>
    }
}

fn switch(page: &Page<Action>, area: Area, text: &str, is_on: bool, look: Look) -> Html {
    // A button for a finger is drawn smaller than its target.
    let inset = if area.height > 30.0 { 6.0 } else { 0.0 };
    html! {
        <g
            key={text}
            class="switch"
            role="button"
            tabindex="0"
            aria-pressed={is_on.to_string()}
            transform={translate(Point::new(area.left, area.top))}
            onclick={page.on::<MouseEvent>(Action::from(look))}
            onkeydown={page.on_key(Action::from(look))}
        >
            <rect class="hit" width={tenths(area.width)} height={tenths(area.height)} />
            <rect
                class="body"
                x="1"
                y={tenths(inset)}
                width={tenths(area.width - 2.0)}
                height={tenths(area.height - 2.0 * inset)}
                rx="6"
            />
            { word("", Point::new(area.width / 2.0, area.height / 2.0 + 4.0), text) }
        </g>
    }
}

/// Draws the legend so that it ends at `end`, if it then starts to the right of `free_from`.
fn legend(language: Language, free_from: f64, end: Point) -> Html {
    let [own, other] = language.arrow_kinds();
    let second = end.x - width(other) - STROKE;
    let first = second - width(own) - STROKE - 4.0;
    let entry = |class: &'static str, left: f64, text: &str| {
        let stroke = format!("M{} {}h{}", tenths(left), tenths(end.y - 4.0), tenths(STROKE - 6.0));
        html! {
            <g {class}>
                <path class="shaft" d={stroke} />
                { word("label", Point::new(left + STROKE, end.y), text) }
            </g>
        }
    };
    html! {
        if first >= free_from {
            { entry("mesi-arrow", first, own) }
            { entry("mesi-arrow other", second, other) }
        }
    }
}
