//! The search for a nearby place where a message or a label hides nothing.

use crate::shared::geometry::{Area, Lane, Point};

/// The number of equal parts into which a lane is divided, to try the places between them.
const LANE_PARTS: u8 = 16;
/// The distances between the places that are tried around each of those: across, and down.
const GRID: (f64, f64) = (6.0, 4.0);
/// The number of places that are tried in each direction of that grid.
const GRID_REACH: i8 = 24;
/// The cost of moving one unit along the lane. Moving one unit away from it costs 1.
const SLIDE_COST: f64 = 0.3;
/// The cost of a place beyond the lane's end, where a message would seem to have passed a cut.
const OVERSHOOT_COST: f64 = 60.0;

/// A part of the drawing that should stay visible.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Obstacle {
    pub(crate) area: Area,
    /// Whether it is the circle within its area.
    pub(crate) is_round: bool,
    /// The cost of covering it, as the distance that an item would move to avoid it.
    pub(crate) cost: f64,
}

impl Obstacle {
    /// Tells whether an item hides any of it.
    pub(crate) fn is_covered_by(&self, item: Area) -> bool {
        if !self.area.overlaps(item) {
            return false;
        }
        let centre = self.area.centre();
        let nearest = Point::new(
            centre.x.max(item.left).min(item.left + item.width),
            centre.y.max(item.top).min(item.bottom()),
        );
        !self.is_round || nearest.distance(centre) < self.area.width / 2.0
    }
}

/// Returns the best place for an item within `bounds`. An item that covers nothing stays where it
/// is. A message prefers other places on its `lane` to places beside it.
pub(crate) fn place(item: Area, lane: Option<Lane>, obstacles: &[Obstacle], bounds: Area) -> Area {
    let harm = |area: Area| {
        obstacles.iter().filter(|it| it.is_covered_by(area)).map(|it| it.cost).sum::<f64>()
    };
    let (home, size) = (item.centre(), (item.width, item.height));
    let mut best = (if bounds.contains(item) { harm(item) } else { f64::INFINITY }, item);
    let fractions = (0..=LANE_PARTS).map(|part| f64::from(part) / f64::from(LANE_PARTS));
    let on_lane = fractions.filter_map(|fraction| Some(lane?.at(fraction)));
    for start in [home].into_iter().chain(on_lane) {
        let slide = SLIDE_COST * start.distance(home);
        for across in offsets(GRID.0, best.0 - slide) {
            for down in offsets(GRID.1, best.0 - slide) {
                let centre = start.shifted(across, down);
                let (moved, area) = (slide + start.distance(centre), Area::around(centre, size));
                if moved >= best.0 {
                    break;
                }
                if bounds.contains(area) {
                    let is_beyond = lane.is_some_and(|lane| is_beyond_end(lane, centre));
                    let cost = moved + harm(area) + if is_beyond { OVERSHOOT_COST } else { 0.0 };
                    if cost < best.0 {
                        best = (cost, area);
                    }
                }
            }
        }
    }
    best.1
}

/// Tells whether a place lies ahead of a lane's end.
fn is_beyond_end(lane: Lane, place: Point) -> bool {
    let (before, end) = (lane.via.unwrap_or(lane.from), lane.to);
    (place.x - end.x) * (end.x - before.x) + (place.y - end.y) * (end.y - before.y) > 0.0
}

/// Lists the offsets below `limit` that are tried along one axis, the smallest first.
fn offsets(pitch: f64, limit: f64) -> impl Iterator<Item = f64> {
    let steps = [0].into_iter().chain((1..=GRID_REACH).flat_map(|nth| [nth, -nth]));
    steps.map(move |step| pitch * f64::from(step)).take_while(move |it| it.abs() < limit)
}

#[cfg(test)]
mod tests {
    use super::*;

    const BOUNDS: Area = Area::new(0.0, 0.0, 400.0, 400.0);
    const CARD: Obstacle =
        Obstacle { area: Area::new(150.0, 100.0, 100.0, 120.0), is_round: false, cost: 150.0 };

    fn label(x: f64, y: f64) -> Area {
        Area::around(Point::new(x, y), (60.0, 20.0))
    }

    #[test]
    fn an_item_that_covers_nothing_stays() {
        assert_eq!(place(label(100.0, 160.0), None, &[CARD], BOUNDS), label(100.0, 160.0));
        let disc = Obstacle { area: Area::new(0.0, 0.0, 100.0, 100.0), is_round: true, ..CARD };
        assert_eq!(place(label(120.0, 100.0), None, &[disc], BOUNDS), label(120.0, 100.0));
    }

    #[test]
    fn a_message_leaves_a_card_along_its_lane() {
        let lane = Lane::straight(Point::new(160.0, 0.0), Point::new(160.0, 400.0));
        let placed = place(label(160.0, 150.0), Some(lane), &[CARD], BOUNDS);
        assert_eq!(placed, label(160.0, 75.0));
    }

    #[test]
    fn a_message_does_not_pass_the_end_of_its_lane() {
        let lane = Lane::straight(Point::new(200.0, 0.0), Point::new(200.0, 215.0));
        let placed = place(label(200.0, 210.0), Some(lane), &[CARD], BOUNDS);
        assert!(placed.centre().y <= 215.0 && !placed.overlaps(CARD.area), "{placed:?}");
    }

    #[test]
    fn a_label_takes_the_shortest_way_that_stays_in_the_drawing() {
        assert_eq!(place(label(160.0, 160.0), None, &[CARD], BOUNDS), label(118.0, 160.0));
        let narrow = Area::new(120.0, 0.0, 160.0, 400.0);
        let placed = place(label(160.0, 150.0), None, &[CARD], narrow);
        assert_eq!(placed, label(160.0, 90.0));
    }

    #[test]
    fn where_nothing_is_free_the_cheaper_obstacle_is_covered() {
        let ground = Obstacle { area: BOUNDS, cost: 20.0, ..CARD };
        let placed = place(label(160.0, 160.0), None, &[CARD, ground], BOUNDS);
        assert!(!placed.overlaps(CARD.area));
    }
}
