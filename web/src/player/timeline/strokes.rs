//! SVG path output: numbers with one decimal, and the small icons at the ends of lines.
//!
//! A path has thousands of pieces, so they are appended to one string and formatted with integer
//! arithmetic.

use crate::shared::words::number::write_tenths;

/// One path of a picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stroke {
    /// The CSS classes, separated by spaces. They are unique within a list of strokes.
    pub class: String,
    pub path: String,
    /// The line's width in pixels, unless the style sheet sets it.
    pub thickness: Option<u32>,
}

/// Writes a length with a space or a sign before it.
fn number(path: &mut String, length: f64) {
    write_tenths(path, length, true);
}

/// Starts a new subpath.
pub fn go(path: &mut String, x: f64, y: f64) {
    path.push('M');
    number(path, x);
    number(path, y);
}

/// Appends a straight line.
pub fn line(path: &mut String, from: (f64, f64), to: (f64, f64)) {
    go(path, from.0, from.1);
    path.push('L');
    number(path, to.0);
    number(path, to.1);
}

/// Appends a horizontal line.
pub fn level(path: &mut String, from_x: f64, to_x: f64, y: f64) {
    go(path, from_x, y);
    path.push('H');
    number(path, to_x);
}

/// Appends a horizontal line. With `goes_on`, a vertical one joins it to the path's end.
pub fn step(path: &mut String, [from_x, to_x]: [f64; 2], y: f64, goes_on: bool) {
    if goes_on {
        path.push('V');
        number(path, y);
    } else {
        go(path, from_x, y);
    }
    path.push('H');
    number(path, to_x);
}

/// Appends a box. An `open` one has no right side.
pub fn frame(path: &mut String, [left, top, right, bottom]: [f64; 4], open: bool) {
    go(path, right, top);
    path.push('H');
    number(path, left);
    path.push('V');
    number(path, bottom);
    path.push('H');
    number(path, right);
    if !open {
        path.push('z');
    }
}

/// Appends an icon to `path`: `shape`, drawn from the given point.
pub fn mark(path: &mut String, (x, y): (f64, f64), shape: &str) {
    go(path, x, y);
    path.push_str(shape);
}

/// The icon of a lost message.
pub const CROSS: &str = "m-3-3l6 6m0-6l-6 6";
/// The icon of an expired timer.
pub const TIMER: &str = "m-3-3h6l-6 6h6z";
/// The icon of an intervention.
pub const CHOICE: &str = "m-3.5 0l3.5-3.5 3.5 3.5-3.5 3.5z";
/// The icon of a broken connection: a struck-out ring. It is above the lane, because a new
/// connection may open at the same moment.
pub const PARTED: &str = "m-3-5a3 3 0 1 0 6 0a3 3 0 1 0-6 0zm-1.4 4.4l8.8-8.8";
/// The icon of a reopened connection: a ring with a dot, below the lane.
pub const JOINED: &str = "m-3 5a3 3 0 1 0 6 0a3 3 0 1 0-6 0zm2 0h2";
/// The ring round the selected event.
pub const RING: &str = "m-7 0a7 7 0 1 0 14 0a7 7 0 1 0-14 0z";

/// The icon at the end of a message when there is no room for a larger one.
pub const SMALL: &str = "m-1.3-1.3h2.6v2.6h-2.6z";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_written_shortly_and_apart() {
        let mut path = String::new();
        line(&mut path, (0.0, -3.25), (1_200.04, 7.5));
        assert_eq!(path, "M 0-3.3L 1200 7.5");
        path.clear();
        frame(&mut path, [1.0, 2.0, 3.0, 4.0], true);
        assert_eq!(path, "M 3 2H 1V 4H 3");
    }
}
