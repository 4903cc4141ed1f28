//! The width of each phase. It follows the phase's duration, but a short phase is widened so that
//! its verdict fits.

use lockstep_core::comparison::Script;
use lockstep_core::sim::time::Window;

use crate::shared::words::number::{fraction, microseconds, real};

/// The minimum weight of a phase, relative to a phase of average duration.
const MIN_WEIGHT: f64 = 0.7;

/// The phases, each with its width in percent.
#[derive(Clone, Debug)]
pub(super) struct Scale(Vec<(Window, f64)>);

impl Scale {
    pub(super) fn of(script: &Script) -> Self {
        let windows: Vec<Window> = script.phases().into_iter().map(|(window, _)| window).collect();
        let least = real(script.duration_us / windows.len() as u64) * MIN_WEIGHT;
        let weight = |window: &Window| real(window.length_us()).max(least);
        let total: f64 = windows.iter().map(weight).sum();
        Self(windows.iter().map(|window| (*window, weight(window) * 100.0 / total)).collect())
    }

    /// Lists the widths, in percent.
    pub(super) fn widths(&self) -> impl Iterator<Item = f64> {
        self.0.iter().map(|(_, width)| *width)
    }

    /// Returns the position of a time, in percent.
    pub(super) fn position(&self, time_us: u64) -> f64 {
        let covered = |(it, width): &(Window, f64)| fraction(it.from_us, it.to_us, time_us) * width;
        self.0.iter().map(covered).sum()
    }

    /// Returns the time at a position in percent.
    pub(super) fn time_us(&self, mut position: f64) -> u64 {
        let mut time_us = 0;
        for (window, width) in &self.0 {
            time_us += microseconds((position / width).min(1.0) * real(window.length_us()));
            position -= width;
        }
        time_us
    }
}
