//! The labels in a pair's chart. A label that finds no free place is left out.

use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{Font, Item, Role, group, left_out, rect, text};

/// The height of a label.
const HEIGHT: f64 = 16.0;
/// The offsets that a label tries if its own places are taken.
const NUDGES: [(f64, f64); 6] =
    [(0.0, 8.0), (0.0, -8.0), (24.0, 0.0), (-24.0, 0.0), (0.0, 17.0), (0.0, -17.0)];

/// The labels so far. The more important ones are added first.
pub(super) struct Annotations {
    /// The `x` of the chart's two ends.
    ends: [f64; 2],
    taken: Vec<Area>,
    /// The lines that a label covers only if it must.
    avoided: Vec<Area>,
    drawn: Vec<Item>,
    /// The texts of the drawn labels.
    said: Vec<String>,
}

/// Returns half the width of a label of this class.
pub(super) fn half_width(class: &str, said: &str) -> f64 {
    font(class).width(said) / 2.0 + 4.0
}

fn font(class: &str) -> Font {
    let is_plain = class.starts_with("tag") || matches!(class, "quiet" | "number" | "present");
    if is_plain { Font::PLAIN } else { Font::BOLD }
}

impl Annotations {
    /// Creates an empty set of labels that stay within the width of `chart`.
    pub(super) fn new(chart: Area) -> Self {
        let ends = [chart.left - 4.0, chart.left + chart.width + 4.0];
        Self { ends, taken: Vec::new(), avoided: Vec::new(), drawn: Vec::new(), said: Vec::new() }
    }

    /// Keeps later labels out of an area.
    pub(super) fn reserve(&mut self, area: Area) {
        self.taken.push(area);
    }

    /// Keeps later labels off the texts and shapes of an item.
    pub(super) fn reserve_parts(&mut self, item: &Item) {
        self.taken.extend(item.placed().iter().map(|part| part.area));
    }

    /// Keeps later labels off a nearly upright line, if they have another place.
    pub(super) fn avoid(&mut self, line: Lane) {
        let middle = line.at(0.5);
        self.avoided.push(Area::around(middle, (2.0, (line.to.y - line.from.y).abs())));
    }

    /// Places a label that the chart needs at least once: on one of `places`, or else near one.
    pub(super) fn put(&mut self, class: &'static str, places: &[Point], said: &str) {
        if self.offer(class, places, said) || self.said.iter().any(|other| other == said) {
            return;
        }
        let near = |(x, y): (f64, f64)| places.iter().map(move |at| at.shifted(x, y));
        let places: Vec<Point> = NUDGES.into_iter().flat_map(near).collect();
        if !self.offer(class, &places, said) {
            self.drawn.push(left_out(said));
        }
    }

    /// Centres a label on the first free one of `places` that covers the fewest lines. A class that
    /// begins with `tag` gets a plate, which hides the lines behind it. Tells whether one was free.
    pub(super) fn offer(&mut self, class: &'static str, places: &[Point], said: &str) -> bool {
        let (half, [left, right]) = (half_width(class, said), self.ends);
        let around = |at: &Point| {
            let x = at.x.min(right - half).max(left + half);
            Area::around(Point::new(x, at.y), (2.0 * half, HEIGHT))
        };
        let is_free = |area: &Area| !self.taken.iter().any(|other| other.overlaps(*area));
        let harm = |area: &Area| self.avoided.iter().filter(|line| line.overlaps(*area)).count();
        let Some(area) = places.iter().map(around).filter(is_free).min_by_key(harm) else {
            return false;
        };
        self.taken.push(area);
        self.said.push(said.to_owned());
        let plate = class.starts_with("tag").then(|| rect("plate", area, 8.0).role(Role::Sign));
        self.drawn.push(group(class, [plate.into(), text("", area.centre(), font(class), said)]));
        true
    }

    pub(super) fn draw(self) -> Item {
        group("annotations", self.drawn)
    }
}
