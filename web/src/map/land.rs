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
    use super::*;
    use crate::map::projection::COORDINATES;

    /// Lists the outline's points as longitude and latitude, in degrees.
    fn points() -> Vec<(f64, f64)> {
        let mut points = Vec::new();
        for line in POLYGONS.lines() {
            let (start, steps) = line.split_once(' ').expect("it has two parts");
            let (x, y) = start.split_once(',').expect("it has a first point");
            let mut at = [x, y].map(|number| number.parse::<f64>().expect("it is a number"));
            assert_eq!(steps.len() % 2, 0, "{start}");
            for (index, step) in steps.bytes().enumerate() {
                at[index % 2] += f64::from(step) - f64::from(b'O');
                points.push((at[0] / UNITS_PER_DEGREE, -at[1] / UNITS_PER_DEGREE));
            }
        }
        points
    }

    #[test]
    fn the_outline_is_small_and_has_a_coast_near_every_city() {
        assert!(POLYGONS.len() < 4_000);
        let points = points();
        for (east, north) in COORDINATES {
            let is_near = |(x, y): &(f64, f64)| (x - east).abs() + (y - north).abs() < 5.0;
            assert!(points.iter().any(is_near), "{east} {north}");
        }
    }
}
