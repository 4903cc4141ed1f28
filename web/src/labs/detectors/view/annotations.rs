//! The labels in a pair's chart. A label that finds no free place is left out.

use yew::prelude::*;

use crate::labs::detectors::view::rect;
use crate::player::stage::drawn::{width, word};
use crate::shared::geometry::{Area, Point};

/// The height of a label.
const HEIGHT: f64 = 16.0;

/// The labels so far. The more important ones are added first.
pub(super) struct Annotations {
    /// The `x` of the chart's two ends.
    ends: [f64; 2],
    taken: Vec<Area>,
    drawn: Vec<Html>,
}

/// Returns half the width of a label.
pub(super) fn half_width(text: &str) -> f64 {
    width(text) * 0.52 + 4.0
}

impl Annotations {
    /// Creates an empty set of labels that stay within the width of `chart`.
    pub(super) fn new(chart: Area) -> Self {
        let ends = [chart.left - 4.0, chart.left + chart.width + 6.0];
        Self { ends, taken: Vec::new(), drawn: Vec::new() }
    }

    /// Keeps later labels out of an area.
    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Centres a label on the first of `places` that is free. A class that begins with `tag` gets a
    /// plate, which hides the lines behind it.
    pub(super) fn put(&mut self, class: &'static str, places: &[Point], text: &str) {
        let (half, [left, right]) = (half_width(text), self.ends);
        let around = |at: &Point| {
            let x = at.x.min(right - half).max(left + half);
            Area::around(Point::new(x, at.y), (2.0 * half, HEIGHT))
        };
        let is_free = |area: &Area| !self.taken.iter().any(|other| other.overlaps(*area));
        let Some(area) = places.iter().map(around).find(is_free) else { return };
        self.taken.push(area);
        self.drawn.push(html! {
            <g key={self.drawn.len()} {class}>
                if class.starts_with("tag") {
                    { rect("plate", area, 8.0) }
                }
                { word("middle", Point::new(area.middle(), area.top + 12.2), text) }
            </g>
        });
    }

    pub(super) fn draw(self) -> Html {
        html! { <g class="annotations">{ for self.drawn }</g> }
    }
}
