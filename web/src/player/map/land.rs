//! The outline of the land, made with Natural Earth (<https://www.naturalearthdata.com>, public
//! domain).
//!
//! `land.txt` is derived from `land-110m.json` of the npm package world-atlas 2.0.2, which holds
//! Natural Earth 4.1.0. The outline was simplified with topojson-simplify (minimum area 0.36) and
//! rounded to half degrees. Antarctica, lakes and islands below two square degrees were dropped.
//!
//! Each line is one polygon: `x,y` of its first point, a space, and two characters for each step to
//! the next point. A character's distance from `O` is the step east, or south, in half degrees.

use std::fmt::Write;
use std::sync::LazyLock;

const POLYGONS: &str = include_str!("land.txt");

/// The number of the outline's units in a degree.
pub(super) const UNITS_PER_DEGREE: f64 = 2.0;

/// The outline as an SVG path. It goes round the world twice, from 180° west to 540° east, so that
/// a map can be centred on the Pacific.
pub(super) static PATH: LazyLock<String> = LazyLock::new(|| {
    let mut path = String::new();
    for (start, steps) in POLYGONS.lines().filter_map(|line| line.split_once(' ')) {
        for turn in [0, 720] {
            let _ = write!(path, "M{start}m{turn} 0l");
            for step in steps.bytes() {
                let _ = write!(path, "{} ", i16::from(step) - i16::from(b'O'));
            }
            path.push('z');
        }
    }
    path
});

#[cfg(test)]
mod tests {
    use lockstep_core::sim::place::CITIES;

    use super::*;
    use crate::player::map::regions::coordinates;
    use crate::player::map::regions::tests::{locations, of};

    /// Lists the corners of one line's polygon as longitude and latitude, in degrees.
    fn polygon(line: &str) -> Vec<(f64, f64)> {
        let (start, steps) = line.split_once(' ').expect("it has two parts");
        let (x, y) = start.split_once(',').expect("it has a first point");
        let mut corners = vec![[x, y].map(|number| number.parse::<f64>().expect("it is a number"))];
        assert_eq!(steps.len() % 2, 0, "{start}");
        for step in steps.as_bytes().chunks(2) {
            let last = corners[corners.len() - 1];
            corners.push([0, 1].map(|axis| last[axis] + f64::from(step[axis]) - f64::from(b'O')));
        }
        corners.iter().map(|[x, y]| (x / UNITS_PER_DEGREE, -y / UNITS_PER_DEGREE)).collect()
    }

    #[test]
    fn the_outline_is_small_and_has_a_coast_near_every_city() {
        assert!(POLYGONS.len() < 4_000);
        let points: Vec<_> = POLYGONS.lines().flat_map(polygon).collect();
        for (east, north) in CITIES.iter().filter_map(coordinates) {
            let is_near = |(x, y): &(f64, f64)| (x - east).abs() + (y - north).abs() < 5.0;
            assert!(points.iter().any(is_near), "{east} {north}");
        }
    }

    /// Tells whether a point is on land: a line from it to the north pole crosses an odd number of
    /// edges.
    fn is_land(polygons: &[Vec<(f64, f64)>], (east, north): (f64, f64)) -> bool {
        let edges = polygons.iter().flat_map(|it| it.iter().zip(it.iter().cycle().skip(1)));
        let crossed = edges.filter(|(from, to)| {
            let share = (east - from.0) / (to.0 - from.0);
            (from.0 < east) != (to.0 < east) && from.1 + share * (to.1 - from.1) > north
        });
        crossed.count() % 2 == 1
    }

    #[test]
    fn every_region_is_on_land_or_within_a_degree_of_it() {
        let polygons: Vec<_> = POLYGONS.lines().map(polygon).collect();
        let is_near_land = |(east, north): (f64, f64)| {
            let offsets = [(0.0, 0.0), (1.0, 0.0), (-1.0, 0.0), (0.0, 1.0), (0.0, -1.0)];
            offsets.iter().any(|(x, y)| is_land(&polygons, (east + x, north + y)))
        };
        assert!(!is_near_land((70.0, -15.0)), "the Indian Ocean");
        for name in locations().map(|names| names[0]) {
            assert!(is_near_land(of(name).expect(name)), "{name}");
        }
    }
}
