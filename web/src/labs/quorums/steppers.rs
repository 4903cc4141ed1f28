//! The steppers of N, R and W, beside the servers of a wide picture.

use crate::labs::Shown;
use crate::labs::quorums::geometry::grid;
use crate::shared::geometry::stepper::{Counted, Stepper};
use crate::shared::geometry::{Area, Form};
use crate::shared::words::words;

/// The least width in which a stepper has room for its full name.
const NAMED_WIDTH: f64 = 230.0;

/// Lists the steppers of the grid of operations. Stories and phones state the numbers instead.
pub(super) fn of(shown: &Shown<'_>) -> Vec<Stepper> {
    let (language, layout) = (shown.language, &shown.run.scene.layout);
    let Some(grid) = grid(layout).filter(|_| !layout.told && layout.form == Form::Wide) else {
        return Vec::new();
    };
    // The column does not follow the servers, so that a step leaves its buttons where they are.
    let left = 0.73 * layout.width;
    let width = (layout.width - left - 4.0).min(NAMED_WIDTH + 10.0);
    let is_named = width >= NAMED_WIDTH;
    let named = |name, letter| {
        let label = if is_named { words(layout.lab).term(language, name) } else { letter };
        (Counted::Named(name), label)
    };
    let counts = [named("replicas", "N"), named("read_replies", "R"), named("write_acks", "W")];
    let pitch = grid.servers.bottom() / 4.0;
    let place = |(line, (counted, label)): (u8, _)| {
        let area = Area::new(left, pitch * f64::from(line), width, pitch).inset(0.0, 2.5);
        Stepper::beside(counted, label, area, 14.0)
    };
    (0..).zip(counts).map(place).collect()
}
