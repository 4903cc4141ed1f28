//! The routes of the wait-for graph's arrows.
//!
//! Clients stand in at most two straight rows. An arrow between neighbours in a row runs from side
//! to side. Every other arrow stays in the corridor between the rows, so none passes behind a card.

use crate::shared::geometry::{Layout, Point};

/// The space between an arrow and a card.
const CLEARANCE: f64 = 2.0;
/// The farthest that an arrow reaches into the corridor to pass a card in its own row.
const MAX_DETOUR: f64 = 60.0;

/// Returns the start, the control point and the end of the arrow from one client's centre to
/// another's. It keeps `aside` units off centre, so that opposite arrows are two lines.
pub(crate) fn route(layout: &Layout, from: Point, to: Point, aside: f64) -> [Point; 3] {
    let (half_width, half_height) = (layout.card_width / 2.0, layout.card_height / 2.0 + CLEARANCE);
    let is_level = |other: &Point| (other.y - from.y).abs() < 1.0;
    let right = (to.x - from.x).signum();
    let straight = |start: Point, end: Point| [start, start.towards(end, 0.5), end];
    // Both ends move towards the other card, but stay clear of a question mark on its corner.
    let max_lean = (half_width * 0.55 - 20.0).max(0.0);
    let lean = ((to.x - from.x) / 4.0).clamp(-max_lean, max_lean);
    if !is_level(&to) {
        let down = (to.y - from.y).signum();
        // A flat arrow needs more horizontal distance from its opposite than a steep one.
        let slope = (to.x - from.x).abs() / ((to.y - from.y).abs() - half_height);
        let shift = -down * (aside * (1.0 + slope)).min(half_width * 0.45);
        return straight(
            Point::new(from.x + lean + shift, from.y + down * half_height),
            Point::new(to.x - lean + shift, to.y - down * half_height),
        );
    }
    let is_between = |other: &Point| is_level(other) && (other.x - from.x) * (other.x - to.x) < 0.0;
    if !layout.clients.iter().any(is_between) {
        let (reach, y) = (right * (half_width + CLEARANCE), from.y + right * aside);
        return straight(Point::new(from.x + reach, y), Point::new(to.x - reach, y));
    }
    let across =
        layout.clients.iter().find(|other| !is_level(other)).map_or(0.0, |it| it.y - from.y);
    let depth = (across.abs() - 2.0 * half_height).min(MAX_DETOUR) * (1.2 + right * 0.4);
    let (y, shift) = (from.y + across.signum() * half_height, -aside * 2.0);
    [
        Point::new(from.x + lean + shift, y),
        Point::new(f64::midpoint(from.x, to.x), y + across.signum() * depth),
        Point::new(to.x - lean - shift, y),
    ]
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::labs::locks::geometry::Cast;
    use crate::shared::geometry::Room;

    fn assert_clear(layout: &Layout, [start, control, end]: [Point; 3]) {
        for share in (0..=50).map(|nth| f64::from(nth) / 50.0) {
            let at = start.towards(control, share).towards(control.towards(end, share), share);
            let covers = |card: &Point| {
                (at.x - card.x).abs() < layout.card_width / 2.0
                    && (at.y - card.y).abs() < layout.card_height / 2.0
            };
            assert!(!layout.clients.iter().any(covers), "{at:?} in {:?}", layout.clients);
        }
    }

    #[test]
    fn no_arrow_passes_behind_a_card_or_hides_its_opposite() {
        for (clients, room) in (2..=8).flat_map(|n| Room::samples().map(move |room| (n, room))) {
            let cast = Cast { servers: 3, groups: 1, clients, resources: 3, collector: false };
            let layout = Layout::of_locks(cast, room);
            for (nth, one) in layout.clients.iter().enumerate() {
                for other in &layout.clients[..nth] {
                    let there = route(&layout, *one, *other, 7.0);
                    let back = route(&layout, *other, *one, 7.0);
                    assert_clear(&layout, there);
                    assert_clear(&layout, back);
                    assert!(there[2].distance(back[0]) > 10.0, "{there:?} and {back:?}");
                }
            }
        }
    }
}
