//! The line between two parts of a run that hear nothing of each other.
//!
//! The line is drawn only if it is accurate: every node is on one side of it, and no message
//! crosses it in either direction. If a client reaches both sides, or no straight line fits between
//! them, each cut link gets its own icon instead.

use lockstep_core::lab::LabView;
use lockstep_core::lab::Names;
use lockstep_core::sim::process::NodeId;

use crate::geometry::{Area, Lane, Layout, Point, RING_GAP};

/// In how many directions a line is tried, for each quarter of a turn.
const DIRECTIONS: u8 = 16;
/// How far the two sides may reach into each other: a line may graze the corner of a card.
const GRAZE: f64 = 16.0;

/// The line across a story's stage, from its upper end.
pub(crate) fn divide(view: &LabView, names: Names, layout: &Layout) -> Option<Lane> {
    if view.cuts.is_empty() || !layout.told {
        return None;
    }
    between(&sides(view, names, layout)?, layout)
}

/// Which nodes are on the first one's side: `None` if all are, or if the others fall apart too.
fn sides(view: &LabView, names: Names, layout: &Layout) -> Option<Vec<bool>> {
    let number = |name| names.id(name).map_or(usize::MAX, NodeId::index);
    let cuts: Vec<_> = view.cuts.iter().map(|(from, to)| (number(*from), number(*to))).collect();
    // Where only some begin to talk, the others may still pass things on among themselves.
    let may_talk = |from, to| layout.speakers.is_some() || layout.talk(from, to);
    let passes = |from, to| may_talk(from, to) && !cuts.contains(&(from, to));
    let count = layout.bodies() - layout.colocated;
    let reached_from = |start: usize| {
        let mut reached: Vec<bool> = (0..count).map(|node| node == start).collect();
        let mut open = vec![start];
        while let Some(one) = open.pop() {
            for (other, is_reached) in reached.iter_mut().enumerate() {
                if !*is_reached && (passes(one, other) || passes(other, one)) {
                    *is_reached = true;
                    open.push(other);
                }
            }
        }
        reached
    };
    let first = reached_from(0);
    let second = reached_from(first.iter().position(|is_first| !is_first)?);
    first.iter().zip(&second).all(|(one, other)| one != other).then_some(first)
}

/// The straight line that keeps furthest from both sides; `None` where none runs between them.
fn between(first: &[bool], layout: &Layout) -> Option<Lane> {
    // Directions along the edge of a square need no trigonometry.
    let directions = (0..DIRECTIONS).flat_map(|nth| {
        let slope = 2.0 * f64::from(nth) / f64::from(DIRECTIONS) - 1.0;
        let length = Point::new(0.0, 0.0).distance(Point::new(1.0, slope));
        let (x, y) = (1.0 / length, slope / length);
        [(x, y), (-y, x), (-x, -y), (y, -x)]
    });
    let gaps = directions.map(|(x, y)| {
        let (mut last, mut next) = (f64::MIN, f64::MAX);
        for (node, is_first) in first.iter().enumerate() {
            for corner in corners(layout, node) {
                let along = corner.x * x + corner.y * y;
                if *is_first { last = last.max(along) } else { next = next.min(along) }
            }
        }
        (next - last, f64::midpoint(last, next), x, y)
    });
    let (gap, along, x, y) = gaps.max_by(|one, other| one.0.total_cmp(&other.0))?;
    let (x, y, along) = if x < 0.0 { (-x, -y, -along) } else { (x, y, along) };
    (gap > -GRAZE).then(|| within(layout, Point::new(x * along, y * along), (-y, x)))
}

/// The corners of what is drawn at a node's place: of a server, also those of its log.
fn corners(layout: &Layout, node: usize) -> Vec<Point> {
    let of = |area: Area| {
        let (right, bottom) = (area.left + area.width, area.bottom());
        [(area.left, area.top), (right, area.top), (area.left, bottom), (right, bottom)]
    };
    let mut corners = of(layout.card(node)).to_vec();
    if node < layout.server_count() {
        let (Point { x, y }, half) = (layout.place(node), layout.half_width() - RING_GAP);
        corners.extend([x - half, x + half].map(|x| (x, y + layout.depth())));
    }
    corners.into_iter().map(|(x, y)| Point::new(x, y)).collect()
}

/// The part of the line through a place, in a direction, that lies within the drawing.
fn within(layout: &Layout, through: Point, (x, y): (f64, f64)) -> Lane {
    let (mut from, mut to) = (f64::MIN, f64::MAX);
    let width = layout.width - layout.aside_width;
    for (start, pace, size) in [(through.x, x, width), (through.y, y, layout.height)] {
        if pace != 0.0 {
            let (one, other) = (-start / pace, (size - start) / pace);
            (from, to) = (from.max(one.min(other)), to.min(one.max(other)));
        }
    }
    let at = |far: f64| Point::new(through.x + x * far, through.y + y * far);
    Lane::straight(at(from), at(to))
}

#[cfg(test)]
mod tests {
    use lockstep_core::scenario::gallery::Story;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    use super::*;
    use crate::geometry::{Logs, Room};

    /// Five servers and two clients: n4, n5 and c1 are cut off from the others.
    fn parted() -> (LabView, Names) {
        let mut session = Story::MinorityLeader.scenario().open();
        session.go(Goal::Moment(Moment::after(900_000)));
        (session.view(1), session.names())
    }

    #[test]
    fn the_line_parts_servers_and_clients_from_all_that_they_do_not_hear() {
        let (view, names) = parted();
        for room in Room::samples() {
            let layout = Layout::told(5, 2, room, Logs::Empty);
            let lane = divide(&view, names, &layout).unwrap_or_else(|| panic!("{room:?}"));
            let side = |node| lane.side(layout.place(node)) > 0.0;
            let with_first: Vec<bool> = (0..7).map(|node| side(node) == side(0)).collect();
            assert_eq!(with_first, [true, true, true, false, false, false, true], "{room:?}");
        }
    }

    #[test]
    fn there_is_no_line_where_one_link_leads_across() {
        let (mut view, names) = parted();
        view.cuts.remove(0);
        let layout = Layout::told(5, 2, Room::default(), Logs::Empty);
        assert_eq!(divide(&view, names, &layout), None);
    }
}
