//! A ring for a flat room: two rows that bow towards each other as far as there is room.

use crate::shared::geometry::{Area, Point};

/// The greatest bow of a row, as a share of the height. It matches a regular pentagon.
const GREATEST_BOW: f64 = 0.38;

/// Returns the length of the longer row.
pub(crate) const fn in_a_row(count: u8) -> u8 {
    if count == 2 { 2 } else { count.div_ceil(2) }
}

/// Returns the centres of equally sized items that fill an area, clockwise. The first is at the
/// top, in the middle or just left of it. Two items stand side by side.
pub(crate) fn rows(count: u8, area: Area, (width, height): (f64, f64)) -> Vec<Point> {
    let (across, along) = (area.width - width, area.height - height);
    let pitch = across / f64::from((in_a_row(count) - 1).max(1));
    // With an odd count, the upper row has an item in its middle.
    let upper = if count % 2 == 1 { (count / 2) | 1 } else { (count / 2).max(2) };
    let lower = count - upper;
    // Staggered rows may be closer together than an item is high.
    let in_gaps = count % 2 == 1 && pitch >= 2.0 * width;
    let slack = if in_gaps { along } else { (along - height).max(0.0) };
    let bow = (slack / if lower > 2 { 2.0 } else { 1.0 }).min(along * GREATEST_BOW);
    let place = |nth: u8| {
        let nth = (nth + (upper - 1) / 2) % count;
        let (in_row, from_start, way) =
            if nth < upper { (upper, nth, 1.0) } else { (lower, nth - upper, -1.0) };
        let x = (f64::from(from_start) - f64::from(in_row - 1) / 2.0) * pitch * way;
        let is_end = in_row > 2 && (from_start == 0 || from_start == in_row - 1);
        let out = if lower == 0 { 0.0 } else { along / 2.0 - if is_end { bow } else { 0.0 } };
        Point::new(area.middle() + x, area.top + area.height / 2.0 - out * way)
    };
    (0..count).map(place).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn places(count: u8, height: f64) -> Vec<(f64, f64)> {
        let all = rows(count, Area::new(0.0, 0.0, 500.0, height), (100.0, 100.0));
        all.into_iter().map(|place| (place.x, place.y)).collect()
    }

    #[test]
    fn places_go_round_clockwise_from_the_top() {
        assert_eq!(places(1, 300.0), [(250.0, 150.0)]);
        assert_eq!(places(2, 300.0), [(50.0, 150.0), (450.0, 150.0)]);
        assert_eq!(places(3, 300.0), [(250.0, 50.0), (450.0, 250.0), (50.0, 250.0)]);
        let five = [(250.0, 50.0), (450.0, 126.0), (350.0, 250.0), (150.0, 250.0), (50.0, 126.0)];
        assert_eq!(places(5, 300.0), five);
    }

    #[test]
    fn rows_are_straight_where_there_is_no_room_to_bow() {
        assert!(places(6, 200.0).iter().all(|(_, y)| [50.0, 150.0].contains(y)));
    }
}
