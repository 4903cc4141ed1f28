//! Places on a circle. A *turn* is a fraction of the circle, clockwise from the top.

use std::f64::consts::TAU;

use lockstep_core::sim::order::arrange;

use crate::shared::geometry::Point;
use crate::shared::words::number::{microseconds, real, write_tenths};

/// A circle in the drawing.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Circle {
    pub(super) centre: Point,
    pub(super) radius: f64,
}

/// Converts a position in millionths of the circle.
pub(super) fn turn(millionths: u64) -> f64 {
    real(millionths) / 1e6
}

/// Appends a path's command and a point.
pub(super) fn push(path: &mut String, command: &str, at: Point) {
    path.push_str(command);
    write_tenths(path, at.x, false);
    write_tenths(path, at.y, true);
}

impl Circle {
    /// Returns the circle that lies `by` further out.
    pub(super) fn widened(self, by: f64) -> Self {
        Self { radius: self.radius + by, ..self }
    }

    pub(super) fn length(self) -> f64 {
        TAU * self.radius
    }

    /// Returns the point at a turn. It doubles a small angle six times, which keeps the library's
    /// trigonometry out of the program.
    pub(super) fn at(self, turn: f64) -> Point {
        let angle = turn * TAU / 64.0;
        let square = angle * angle;
        let small = (angle * (1.0 - square / 6.0), 1.0 - square / 2.0 + square * square / 24.0);
        let double = |(sin, cos): (f64, f64), _| (2.0 * sin * cos, cos * cos - sin * sin);
        let (sin, cos) = (0..6).fold(small, double);
        Point::new(self.centre.x + self.radius * sin, self.centre.y - self.radius * cos)
    }

    /// Appends the arc between two turns to a path. It runs anticlockwise if `to` is the lesser.
    pub(super) fn push_arc(self, path: &mut String, from: f64, to: f64) {
        push(path, "M", self.at(from));
        // One command cannot draw a whole circle, and is imprecise near a half.
        for share in [1.0 / 3.0, 2.0 / 3.0, 1.0] {
            push(path, "A", Point::new(self.radius, self.radius));
            let flags = if to < from { " 0 0 0 " } else { " 0 0 1 " };
            push(path, flags, self.at(from + (to - from) * share));
        }
    }

    /// Appends a radial line to a path, between two distances from the circle.
    pub(super) fn push_tick(self, path: &mut String, turn: f64, (from, to): (f64, f64)) {
        push(path, "M", self.widened(from).at(turn));
        push(path, "L", self.widened(to).at(turn));
    }

    /// Moves things apart along the circle, as little as possible and without changing their order.
    /// Each is a turn and a width, and together they must fit. Returns their new turns.
    pub(super) fn spread(self, things: &[(f64, f64)]) -> Vec<f64> {
        let mut order: Vec<usize> = (0..things.len()).collect();
        arrange(&mut order, |index| (microseconds((things[*index].0 + 1.0) * 1e6), 0));
        let mut turns: Vec<f64> = things.iter().map(|(turn, _)| *turn).collect();
        // Push overlapping neighbours apart. Rounds alternate in direction, so nothing drifts.
        let count = order.len();
        for round in 0..MAX_ROUNDS {
            let mut is_settled = true;
            for step in 0..count {
                let place = if round % 2 == 0 { step } else { count - 1 - step };
                let (one, next) = (order[place], order[(place + 1) % count]);
                let gap = turns[next] - turns[one] + if place + 1 == count { 1.0 } else { 0.0 };
                let lack = f64::midpoint(things[one].1, things[next].1) / self.length() - gap;
                if lack > TOLERANCE {
                    turns[one] -= lack * PUSH;
                    turns[next] += lack * PUSH;
                    is_settled = false;
                }
            }
            if is_settled {
                break;
            }
        }
        turns
    }

    /// Spreads things between two turns. They must be in order, and overlap evenly if they do not
    /// fit.
    pub(super) fn spread_within(self, things: &[(f64, f64)], (from, to): (f64, f64)) -> Vec<f64> {
        let total: f64 = things.iter().map(|(_, wide)| wide).sum();
        let scale = ((to - from) * self.length() / total).min(1.0);
        let things: Vec<_> = things.iter().map(|(turn, wide)| (*turn, wide * scale)).collect();
        let mut turns = self.spread(&things);
        let halves = || things.iter().map(|(_, wide)| wide / 2.0 / self.length());
        let mut edge = from;
        for (turn, half) in turns.iter_mut().zip(halves()) {
            *turn = turn.max(edge + half);
            edge = *turn + half;
        }
        edge = to;
        for (turn, half) in turns.iter_mut().zip(halves()).rev() {
            *turn = turn.min(edge - half);
            edge = *turn - half;
        }
        turns
    }
}

/// The most rounds of [`Circle::spread`]. They suffice for 60 things at one place.
const MAX_ROUNDS: u16 = 1_000;
/// The share of their overlap by which two things each move. More than half settles sooner.
const PUSH: f64 = 0.7;
/// The overlap that [`Circle::spread`] accepts, as a turn: about a third of a unit.
const TOLERANCE: f64 = 0.000_3;
