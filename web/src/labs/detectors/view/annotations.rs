//! The labels in a pair's chart. A label that finds no free place is left out.

use yew::prelude::*;

use crate::labs::figure::rounded;
use crate::player::stage::drawn::{width, word};
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::words::number::real;

/// The height of a label.
const HEIGHT: f64 = 16.0;

/// The labels so far. The more important ones are added first.
pub(super) struct Annotations {
    /// The `x` of the chart's two ends.
    ends: [f64; 2],
    taken: Vec<Area>,
    /// The lines that a label covers only if it must.
    avoided: Vec<Area>,
    drawn: Vec<Html>,
}

/// Returns half the width of a label.
pub(super) fn half_width(text: &str) -> f64 {
    let thin = text.matches([' ', '.', ',', ':', 'f', 'i', 'j', 'l', 'r', 't']).count();
    (width(text) * 1.1 - real(thin as u64) * 3.2) / 2.0 + 4.0
}

impl Annotations {
    /// Creates an empty set of labels that stay within the width of `chart`.
    pub(super) fn new(chart: Area) -> Self {
        let ends = [chart.left - 4.0, chart.left + chart.width + 4.0];
        Self { ends, taken: Vec::new(), avoided: Vec::new(), drawn: Vec::new() }
    }

    /// Keeps later labels out of an area.
    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Keeps later labels off a nearly upright line, if they have another place.
    pub(super) fn avoid(&mut self, line: Lane) {
        let middle = line.at(0.5);
        self.avoided.push(Area::around(middle, (2.0, (line.to.y - line.from.y).abs())));
    }

    /// Centres a label on the first free one of `places` that covers the fewest lines. A class that
    /// begins with `tag` gets a plate, which hides the lines behind it.
    pub(super) fn put(&mut self, class: &'static str, places: &[Point], text: &str) {
        let is_bold = !class.starts_with("tag") && class != "quiet";
        let (half, [left, right]) =
            (half_width(text) * if is_bold { 1.06 } else { 1.0 }, self.ends);
        let around = |at: &Point| {
            let x = at.x.min(right - half).max(left + half);
            Area::around(Point::new(x, at.y), (2.0 * half, HEIGHT))
        };
        let is_free = |area: &Area| !self.taken.iter().any(|other| other.overlaps(*area));
        let harm = |area: &Area| self.avoided.iter().filter(|line| line.overlaps(*area)).count();
        let Some(area) = places.iter().map(around).filter(is_free).min_by_key(harm) else { return };
        self.taken.push(area);
        self.drawn.push(html! {
            <g key={self.drawn.len()} {class}>
                if class.starts_with("tag") {
                    { rounded("plate", area, 8.0) }
                }
                { word("middle", Point::new(area.middle(), area.top + 12.2), text) }
            </g>
        });
    }

    pub(super) fn draw(self) -> Html {
        html! { <g class="annotations">{ for self.drawn }</g> }
    }
}
