//! The path of the latest write: a numbered arrow for each message that its client waited for.

use lockstep_core::analysis::write_path::{Leg, LegKind};

use crate::player::map::layout::Site;
use crate::player::map::view::Drawn;
use crate::player::map::view::labels::Labels;
use crate::player::stage::drawn::arrow;
use crate::shared::geometry::{Area, Lane, Point};
use crate::shared::picture::{self, Font, Item, Role, group, left_out, list, rect, text};

/// The height of an arrow's label.
const PILL_HEIGHT: f64 = 20.0;
/// The least length of an arrow that has more than its number written on it.
const MIN_NAMED_LENGTH: f64 = 150.0;
/// The classes of the arrows between client and leader, and of those between servers.
const CLASSES: [&str; 2] = ["to-leader", "to-majority"];

/// A leg that is drawn.
struct Arrow {
    ends: [usize; 2],
    lane: Lane,
    name: &'static str,
    /// The index in [`CLASSES`].
    part: usize,
}

fn arrows(drawn: &Drawn<'_>) -> Vec<Arrow> {
    let names = drawn.chart.contents.names;
    let arrow = |leg: &Leg| {
        let ends = [names.id(leg.from)?.index(), names.id(leg.to)?.index()];
        Some(Arrow {
            ends,
            lane: drawn.run.scene.layout.lane(ends[0], ends[1]),
            name: drawn
                .page
                .language
                .leg(drawn.run.scene.lab, leg)
                .filter(|_| leg.from != leg.to)?,
            part: usize::from(!matches!(leg.kind, LegKind::Request | LegKind::Answer)),
        })
    };
    drawn.map.write.iter().flat_map(|write| &write.legs).filter_map(arrow).collect()
}

/// Tells whether an arrow runs between two sites.
pub(super) fn connects(drawn: &Drawn<'_>, one: &Site, other: &Site) -> bool {
    let touches = |arrow: &Arrow, site: &Site| arrow.ends.iter().any(|it| site.nodes.contains(it));
    arrows(drawn).iter().any(|arrow| touches(arrow, one) && touches(arrow, other))
}

/// Draws the arrows, and beside them the time of each round trip. The panel says the same in words.
pub(super) fn path(drawn: &Drawn<'_>, labels: &mut Labels) -> Item {
    let (language, arrows) = (drawn.page.language, arrows(drawn));
    let line = |it: &Arrow| {
        let Lane { from, to, via } = it.lane;
        let (line, head) = arrow([from, via.unwrap_or(from), to], (11.0, 5.5));
        group(CLASSES[it.part], [picture::path("leg", line), picture::path("", head)])
    };
    let pills = list((1..).zip(&arrows).map(|(number, arrow)| pill(number, arrow, labels)));
    arrows.iter().for_each(|arrow| labels.take_lane(arrow.lane));
    let parts = drawn.map.write.as_ref().map(|write| write.breakdown()).unwrap_or_default();
    let time = |(part, time_us): (usize, u64)| {
        let lane = arrows.iter().find(|arrow| arrow.part == part)?.lane;
        let (time, meaning) =
            (language.duration(time_us), language.write_parts(drawn.run.scene.lab)[part]);
        let beside = |across: f64, along: f64| {
            [1.0, 1.7]
                .map(|far| {
                    [(0.0, along), (0.0, -along), (across, 0.0), (-across, 0.0)]
                        .map(|(x, y)| (far * x, far * y))
                })
                .concat()
        };
        let is_long = lane.from.distance(lane.to) >= 2.0 * MIN_NAMED_LENGTH;
        let size = (Font::PLAIN.width(meaning), 34.0);
        let explained =
            is_long.then(|| labels.near(lane, 0.5, size, &beside(90.0, 30.0))).flatten();
        let font = Font::BOLD.sized(if is_long { 16.0 } else { 13.0 });
        let size = (font.width(&time) + 2.0, font.size + 2.0);
        let at = explained
            .map(|at| Point::new(at.x, at.y - 8.0))
            .or_else(|| labels.near(lane, 0.5, size, &beside(size.0 / 2.0 + 14.0, 22.0)));
        // An arrow within a site has room only outside its frame.
        let at = at.or_else(|| labels.near(lane, 0.5, size, &beside(100.0, 100.0)));
        let time = at.map_or_else(|| left_out(&time), |at| text("leg-time", at, font, &time));
        let meaning =
            explained.map(|at| text("leg-meaning", at.shifted(0.0, 9.0), Font::PLAIN, meaning));
        Some(group(CLASSES[part], [time, meaning.into()]))
    };
    let times = [(0, parts.client_to_leader_us), (1, parts.leader_to_majority_us)].map(time);
    group("write-path", [list(arrows.iter().map(line)), pills, list(times.map(Item::from))])
        .unspoken()
}

/// Draws an arrow's number, with its name if that has room.
fn pill(number: u32, arrow: &Arrow, labels: &mut Labels) -> Item {
    let is_long = arrow.lane.from.distance(arrow.lane.to) >= MIN_NAMED_LENGTH;
    let named = is_long.then(|| format!("{number}. {}", arrow.name));
    let offsets = [0.0, 9.0, -9.0, 16.0, -16.0].map(|by| [(0.0, by), (by, 0.0)]).concat();
    let size = |said: &str| (Font::BOLD.width(said) + 12.0, PILL_HEIGHT);
    let draw = |said: &str, at: Point| {
        let face =
            rect("leg-pill", Area::around(at, size(said)), PILL_HEIGHT / 2.0).role(Role::Sign);
        group(CLASSES[arrow.part], [face, text("leg-name", at, Font::BOLD, said)])
    };
    let share = if is_long { 0.25 } else { 0.42 };
    let pill = named
        .into_iter()
        .chain([number.to_string()])
        .find_map(|said| Some(draw(&said, labels.near(arrow.lane, share, size(&said), &offsets)?)));
    pill.unwrap_or_else(|| draw(&number.to_string(), arrow.lane.at(share)).role(Role::Loose))
}
