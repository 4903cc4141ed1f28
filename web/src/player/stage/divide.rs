//! A partition: two groups of nodes with every link between them cut.
//!
//! It is drawn as one straight line between the groups or, where none fits, as a fence round the
//! smaller group. Clients that still reach every node belong to neither group. Any other set of
//! cuts is no partition, and each of its links gets an icon.

use lockstep_core::lab::{Lab, LabView, Names};
use lockstep_core::sim::process::NodeId;

use crate::player::interventions::{Action, Command};
use crate::player::stage::faults::{beside, plate};
use crate::shared::geometry::{Area, Lane, Layout, Point, RING_GAP, STAGES};
use crate::shared::picture::{Font, Item, group, line, path};
use crate::shared::ui::Page;
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, tr};

/// The number of directions tried for the line, per quarter turn.
const DIRECTIONS: u8 = 16;
/// The allowed overlap of the two sides, since a line may graze the corner of a card.
const GRAZE: f64 = 26.0;
/// The distance that a line extends beyond the nodes that it separates.
const OVERHANG: f64 = 2.0;
/// The distance between a fence and the nodes inside it.
const FENCE_GAP: f64 = 3.0;
/// The width of a fence that has room for a role such as "stale leader".
const ROLE_FENCE_WIDTH: f64 = 104.0;

/// For each node, whether it is in the first group. `None`: it is in neither.
type Sides = Vec<Option<bool>>;

/// A partition, and its drawing.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Partition {
    border: Border,
    sides: Sides,
}

#[derive(Clone, Debug, PartialEq)]
enum Border {
    /// A straight line, from its upper end.
    Line(Lane),
    /// Outlines round the smaller group: one, unless that would take in another node.
    Fences(Vec<Area>),
}

impl Partition {
    /// Returns the line between the groups, if there is one.
    pub(crate) const fn line(&self) -> Option<Lane> {
        match self.border {
            Border::Line(lane) => Some(lane),
            Border::Fences(_) => None,
        }
    }

    /// Lists the nodes of each group.
    pub(super) fn groups(&self) -> [Vec<NodeId>; 2] {
        let nodes = || (0..).map(NodeId).zip(&self.sides);
        [true, false].map(|side| nodes().filter(|it| *it.1 == Some(side)).map(|it| it.0).collect())
    }

    fn label(&self, language: Language) -> &'static str {
        match &self.border {
            // Separate outlines would suggest that these nodes cannot reach each other.
            Border::Fences(areas) if areas.len() > 1 => language.cut_off_together(),
            _ if self.sides.contains(&None) => language.servers_cut_off(),
            _ => language.cut_off(),
        }
    }

    /// Draws the border, and its label. For the keyboard, the border is the button that heals it.
    pub(crate) fn draw(&self, layout: &Layout, page: &Page<Action>) -> (Item, Item) {
        let text = self.label(page.language);
        let (border, near, is_upright) = match &self.border {
            Border::Line(lane @ Lane { from, to, .. }) => {
                let near = lane.at(30.0 / from.distance(*to).max(30.0));
                let is_upright = 2.0 * (to.y - from.y).abs() > (to.x - from.x).abs();
                (line("divide-line", *lane), near, is_upright)
            }
            Border::Fences(areas) => {
                let outline = |area: &Area| {
                    let [x, y, width, height] =
                        [area.left, area.top, area.width, area.height].map(tenths);
                    format!("M{x} {y}h{width}v{height}h-{width}z")
                };
                let ties = areas.windows(2).map(|pair| tie(pair[0], pair[1]));
                let data: String = areas.iter().map(outline).chain(ties).collect();
                let (near, is_beside) = fence_anchor(layout, areas[0], text);
                (path("divide-line", data), near, is_beside)
            }
        };
        let button = group("divide", [border])
            .button(page, Action::Do(Command::Heal))
            .named(tr!(page.language, "Heal the partition"));
        let has_label = layout.is_map() || !STAGES.of(layout.lab).names_partition();
        let label = || match self.line().and_then(|lane| free_place(layout, lane, text)) {
            Some(at) => plate(at, text, true),
            None => beside(layout, near, is_upright, text, true),
        };
        (button, has_label.then(label).into())
    }
}

/// Returns the first place on a line through Raft's ring where a label is well clear of all nodes.
/// Near one, it would read as that node's state.
fn free_place(layout: &Layout, lane: Lane, text: &str) -> Option<Point> {
    let size = (Font::BOLD.width(text) + 8.0, 44.0);
    let is_free = |at: &Point| {
        let area = Area::around(*at, size);
        layout.beside_table().contains(area)
            && (0..layout.bodies()).all(|node| !layout.covers(node, area))
    };
    let mut places = (2..19).map(|nth| lane.at(f64::from(nth) / 20.0));
    (layout.lab == Lab::Raft && !layout.is_map()).then(|| places.find(is_free))?
}

/// Returns the path of the shortest line between two outlines, which joins them into one figure.
fn tie(one: Area, other: Area) -> String {
    let nearest = |area: Area, Point { x, y }| {
        Point::new(x.clamp(area.left, area.left + area.width), y.clamp(area.top, area.bottom()))
    };
    let from = nearest(one, other.centre());
    let to = nearest(other, from);
    format!("M{} {}L{} {}", tenths(from.x), tenths(from.y), tenths(to.x), tenths(to.y))
}

/// Returns the point of a fence that its label stands at, and whether the label is beside it. On a
/// neighbour's card it would seem to be about that node, so it goes below the fence instead.
fn fence_anchor(layout: &Layout, fence: Area, text: &str) -> (Point, bool) {
    let corner = Point::new(fence.left + fence.width - 6.0, fence.top + 12.0);
    let label = Area::new(corner.x + 10.0, fence.top + 4.0, Font::BOLD.width(text), 16.0);
    let is_on_card = |node| node >= layout.server_count() && layout.covers(node, label);
    match (0..layout.bodies()).any(is_on_card) {
        true => (Point::new(fence.middle(), fence.bottom() + 8.0), false),
        false => (corner, true),
    }
}

/// Returns the partition that the cut links form, if they form one.
pub(crate) fn partition(view: &LabView, names: Names, layout: &Layout) -> Option<Partition> {
    // The Raft lab hides only clients that reach every server.
    let hides_side = |node| layout.lab != Lab::Raft && !layout.shows(node);
    if view.cuts.is_empty() || (0..layout.bodies()).any(hides_side) {
        return None;
    }
    let number = |name| names.id(name).map_or(usize::MAX, NodeId::index);
    let cuts: Vec<_> = view.cuts.iter().map(|(from, to)| (number(*from), number(*to))).collect();
    let is_spared = |node: usize| {
        let is_client = (1..=node).contains(&layout.server_count());
        is_client && cuts.iter().all(|(from, to)| node != *from && node != *to)
    };
    let sides = sides(&cuts, layout, &|_| false).or_else(|| sides(&cuts, layout, &is_spared))?;
    let allows_line = layout.is_map() || STAGES.of(layout.lab).allows_partition_line();
    let border = between(&sides, layout)
        .filter(|_| allows_line)
        .map_or_else(|| fences(&sides, layout), Border::Line);
    Some(Partition { border, sides })
}

/// Splits the nodes that are not spared into two groups. Returns `None` if they form one group or
/// more than two, or if a link within a group is cut too.
fn sides(
    cuts: &[(usize, usize)],
    layout: &Layout,
    is_spared: &dyn Fn(usize) -> bool,
) -> Option<Sides> {
    // In a lab with `speakers`, the other nodes may still forward messages to each other.
    let may_talk = |from, to| layout.speakers.is_some() || layout.talk(from, to);
    let passes = |from, to| may_talk(from, to) && !cuts.contains(&(from, to));
    let count = layout.bodies() - layout.colocated;
    let spared: Vec<bool> = (0..count).map(is_spared).collect();
    let reached_from = |start: usize| {
        let mut reached: Vec<bool> = (0..count).map(|node| node == start).collect();
        let mut open = vec![start];
        while let Some(one) = open.pop() {
            for (other, is_reached) in reached.iter_mut().enumerate() {
                if !*is_reached && !spared[other] && (passes(one, other) || passes(other, one)) {
                    *is_reached = true;
                    open.push(other);
                }
            }
        }
        reached
    };
    let first = reached_from(0);
    let second = reached_from((0..count).find(|node| !first[*node] && !spared[*node])?);
    let is_split = (0..count).all(|node| spared[node] || first[node] != second[node]);
    let crosses = |&(from, to): &(usize, usize)| {
        from.max(to) >= count || !layout.talk(from, to) || first[from] != first[to]
    };
    let sides = (0..count).map(|node| (!spared[node]).then_some(first[node]));
    (is_split && cuts.iter().all(crosses)).then(|| sides.collect())
}

/// Outlines the smaller group. Its nodes share an outline wherever that takes in no other node.
fn fences(sides: &Sides, layout: &Layout) -> Border {
    let count = |side| sides.iter().filter(|other| **other == Some(side)).count();
    let smaller = Some(count(true) <= count(false));
    let nodes = (0..sides.len()).filter(|node| sides[*node] == smaller);
    let others = || (0..sides.len()).filter(|node| sides[*node] != smaller);
    let mut areas: Vec<Area> = Vec::new();
    for area in nodes.map(|node| bounds(&corners(layout, node), FENCE_GAP)) {
        let top = area.top.max(1.0);
        let area = Area { top, height: area.bottom() - top, ..area };
        let wide = area.union(Area::around(area.centre(), (ROLE_FENCE_WIDTH, 0.0)));
        let has_room = layout.lab == Lab::Raft
            && wide.left > 0.0
            && wide.right() < layout.beside_table().right()
            && others().all(|node| !layout.covers(node, wide));
        let area = if has_room { wide } else { area };
        let is_free = |it: &&mut Area| others().all(|node| !layout.covers(node, it.union(area)));
        match areas.iter_mut().find(is_free) {
            Some(shared) => *shared = shared.union(area),
            None => areas.push(area),
        }
    }
    Border::Fences(areas)
}

/// Returns the smallest area that contains all points with a margin round them.
fn bounds(points: &[Point], margin: f64) -> Area {
    let (mut left, mut top, mut right, mut bottom) = (f64::MAX, f64::MAX, f64::MIN, f64::MIN);
    for Point { x, y } in points {
        (left, top, right, bottom) = (left.min(*x), top.min(*y), right.max(*x), bottom.max(*y));
    }
    Area::new(left - margin, top - margin, right - left + 2.0 * margin, bottom - top + 2.0 * margin)
}

/// Returns the straight line that keeps furthest from both groups, if one runs between them.
fn between(sides: &Sides, layout: &Layout) -> Option<Lane> {
    let [first, second] = [true, false].map(|side| {
        let nodes = (0..sides.len()).filter(|node| sides[*node] == Some(side));
        nodes.flat_map(|node| corners(layout, node)).collect::<Vec<_>>()
    });
    // Directions along the edge of a square need no trigonometry.
    let directions = (0..DIRECTIONS).flat_map(|nth| {
        let slope = 2.0 * f64::from(nth) / f64::from(DIRECTIONS) - 1.0;
        let length = Point::new(0.0, 0.0).distance(Point::new(1.0, slope));
        let (x, y) = (1.0 / length, slope / length);
        [(x, y), (-y, x), (-x, -y), (y, -x)]
    });
    let gaps = directions.map(|(x, y)| {
        let along = |corner: &Point| corner.x * x + corner.y * y;
        let last = first.iter().map(along).fold(f64::MIN, f64::max);
        let next = second.iter().map(along).fold(f64::MAX, f64::min);
        (next - last, f64::midpoint(last, next), x, y)
    });
    let (gap, along, x, y) = gaps.max_by(|one, other| one.0.total_cmp(&other.0))?;
    let (x, y, along) = if x < 0.0 { (-x, -y, -along) } else { (x, y, along) };
    let area = bounds(&[first, second].concat(), OVERHANG);
    (gap > -GRAZE).then(|| within(layout, area, Point::new(x * along, y * along), (-y, x)))
}

/// Returns the corners of a node's shape, and those of a server's log.
fn corners(layout: &Layout, node: usize) -> Vec<Point> {
    let of = |area: Area| {
        let (right, bottom) = (area.left + area.width, area.bottom());
        [(area.left, area.top), (right, area.top), (area.left, bottom), (right, bottom)]
    };
    let (centre, is_server) = (layout.place(node), node < layout.server_count());
    let ring = 2.0 * (layout.radius + RING_GAP);
    let mut corners =
        of(if is_server { Area::around(centre, (ring, ring)) } else { layout.card(node) }).to_vec();
    if is_server {
        let half = layout.half_width() - RING_GAP;
        corners.extend([centre.x - half, centre.x + half].map(|x| (x, centre.y + layout.depth())));
    }
    corners.into_iter().map(|(x, y)| Point::new(x, y)).collect()
}

/// Returns the part of a line that lies within both the drawing and an area.
fn within(layout: &Layout, area: Area, through: Point, (x, y): (f64, f64)) -> Lane {
    let (mut from, mut to) = (f64::MIN, f64::MAX);
    let across = (through.x, x, area.left.max(0.0), (area.left + area.width).min(layout.width));
    let along = (through.y, y, area.top.max(0.0), area.bottom().min(layout.height));
    for (start, pace, low, high) in [across, along] {
        if pace != 0.0 {
            let (one, other) = ((low - start) / pace, (high - start) / pace);
            (from, to) = (from.max(one.min(other)), to.min(one.max(other)));
        }
    }
    let at = |far: f64| Point::new(through.x + x * far, through.y + y * far);
    Lane::straight(at(from), at(to))
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::NodeName;
    use lockstep_core::scenario::story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;
    use crate::shared::geometry::Room;

    /// Five servers and two clients: n4, n5 and c1 are cut off from the others.
    fn parted() -> (LabView, Names) {
        let mut session = story!("minority-leader").scenario().open();
        session.go(Goal::Moment(Moment::after(900_000)));
        (session.view(1), session.names())
    }

    #[test]
    fn the_line_parts_servers_and_clients_from_all_that_they_do_not_hear() {
        let (view, names) = parted();
        for room in Room::samples() {
            let layout = Layout::told(5, 2, room);
            let lane = partition(&view, names, &layout).and_then(|it| it.line());
            let lane = lane.unwrap_or_else(|| panic!("{room:?}"));
            let side = |node| lane.side(layout.place(node)) > 0.0;
            let with_first: Vec<bool> = (0..7).map(|node| side(node) == side(0)).collect();
            assert_eq!(with_first, [true, true, true, false, false, false, true], "{room:?}");
        }
    }

    #[test]
    fn there_is_no_line_where_one_link_leads_across() {
        let (mut view, names) = parted();
        view.cuts.remove(0);
        let layout = Layout::told(5, 2, Room::default());
        assert_eq!(partition(&view, names, &layout), None);
    }

    /// Returns the partition in which these servers are cut off from the other servers only.
    fn servers_parted(group: &[u8]) -> Option<Partition> {
        let (mut view, names) = parted();
        let pairs = (1..=5).flat_map(|from| (1..=5).map(move |to| (from, to)));
        let cuts = pairs.filter(|(from, to)| group.contains(from) != group.contains(to));
        view.cuts = cuts.map(|(from, to)| (NodeName::Server(from), NodeName::Server(to))).collect();
        partition(&view, names, &Layout::new(5, 2, Room::default()))
    }

    #[test]
    fn clients_that_reach_both_sides_do_not_prevent_the_line() {
        let partition = servers_parted(&[1, 2]).expect("it is a partition");
        assert!(partition.sides.contains(&None) && partition.line().is_some(), "{partition:?}");
    }

    #[test]
    fn the_smaller_group_is_fenced_where_no_line_fits() {
        let partition = servers_parted(&[2, 5]).expect("it is a partition");
        assert_eq!(partition.label(Language::ENGLISH), "cut off together");
        let border = partition.border;
        assert!(matches!(&border, Border::Fences(areas) if areas.len() == 2), "{border:?}");
    }

    #[test]
    fn neighbours_share_one_fence() {
        let sides = servers_parted(&[3, 4]).expect("it is a partition").sides;
        let border = fences(&sides, &Layout::new(5, 2, Room::default()));
        assert!(matches!(&border, Border::Fences(areas) if areas.len() == 1), "{border:?}");
    }
}
