//! The part of the world that a map shows, in an equirectangular projection.

use crate::player::map::regions::Coordinates;
use crate::shared::geometry::{Area, Point};
use crate::shared::words::number::real;

/// The largest scale, in units per degree. The outline is too coarse for more.
const MAX_SCALE: f64 = 6.0;
/// The factor by which one direction may be stretched to fill the area.
const MAX_STRETCH: f64 = 1.4;

/// A mapping from degrees to the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Projection {
    /// The part of the drawing that shows the world. It is at most one turn wide.
    pub(super) area: Area,
    /// The longitude and latitude at its centre, in degrees. The longitude is from 0 to 360.
    centre: (f64, f64),
    /// The units per degree of longitude and of latitude.
    scale: (f64, f64),
}

impl Projection {
    /// Centres the cities in an area and leaves a margin for their nodes. The map is cut open at
    /// the widest gap between them. Returns `None` if there are no cities.
    pub(super) fn fit(cities: &[Coordinates], area: Area) -> Option<Self> {
        let coordinates = || cities.iter().copied();
        let span_from = |west: f64| {
            coordinates().map(|(east, _)| (east - west).rem_euclid(360.0)).fold(0.0, f64::max)
        };
        let edges = coordinates().map(|(west, _)| (west, span_from(west)));
        let (west, width) = edges.min_by(|one, other| one.1.total_cmp(&other.1))?;
        let north = coordinates().map(|(_, north)| north).fold(f64::MIN, f64::max);
        let south = coordinates().map(|(_, north)| north).fold(f64::MAX, f64::min);
        // Centring on the mean gives the wider margin to the side with more cities.
        let offsets = coordinates().map(|(east, _)| (east - west).rem_euclid(360.0));
        let mean = offsets.sum::<f64>() / real(cities.len() as u64);
        let across = (area.width * 0.36 / mean.max(width - mean).max(1.0)).min(MAX_SCALE);
        let along = (area.height * 0.56 / (north - south).max(1.0)).min(MAX_SCALE);
        let scale = (across.min(along * MAX_STRETCH), along.min(across * MAX_STRETCH));
        let size = (area.width.min(360.0 * scale.0), area.height);
        Some(Self {
            area: Area::around(area.card().centre(), size),
            centre: ((west + mean).rem_euclid(360.0), f64::midpoint(north, south)),
            scale,
        })
    }

    /// Returns the position of a city.
    pub(super) fn position(&self, (east, north): Coordinates) -> Point {
        let middle = self.area.card().centre();
        let east = (east - self.centre.0 + 180.0).rem_euclid(360.0) - 180.0;
        Point::new(
            middle.x + east * self.scale.0,
            middle.y - (north - self.centre.1) * self.scale.1,
        )
    }

    /// Returns the visible part of the world, in degrees east and south.
    pub(super) fn window(&self) -> Area {
        let size = (self.area.width / self.scale.0, self.area.height / self.scale.1);
        Area::around(Point::new(self.centre.0, -self.centre.1), size)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::player::map::regions::tests::of;

    #[test]
    fn a_map_takes_the_shorter_way_round_the_world() {
        let [jakarta, amsterdam, virginia] =
            ["jakarta", "amsterdam", "virginia"].map(|it| of(it).expect(it));
        let is_west_of = |cities: &[Coordinates], one, other| {
            let projection = Projection::fit(cities, Area::new(0.0, 0.0, 900.0, 300.0));
            let projection = projection.expect("there are cities");
            projection.position(one).x < projection.position(other).x
        };
        assert!(is_west_of(&[jakarta, virginia], jakarta, virginia), "across the Pacific");
        assert!(is_west_of(&[amsterdam, virginia], virginia, amsterdam), "across the Atlantic");
        assert!(is_west_of(&[jakarta, amsterdam, virginia], virginia, jakarta), "over Europe");
    }
}
