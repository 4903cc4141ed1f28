//! The curve, as paths over a part of time.

use std::fmt::Write as _;

use lockstep_core::sim::time::Window;

use crate::clerk::futures::Spot;
use crate::words::number::{real, tenths};

/// The width and the height that the paths are made for; the page stretches them.
pub(crate) const SIZE: (f64, f64) = (1_000.0, 100.0);

/// How a curve is drawn.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Drawn {
    /// The share of futures, in steps: it holds from each moment to the next.
    pub(crate) line: String,
    /// Between which limits it lies with 95 %.
    pub(crate) band: String,
    /// From where it was decided on, how it would have gone otherwise.
    pub(crate) other: String,
}

/// Draws it up to a time, in microseconds. `decided_us`: where it was decided.
pub(crate) fn draw(spots: &[Spot], window: Window, end_us: u64, decided_us: Option<u64>) -> Drawn {
    let (width, height) = SIZE;
    let x = |time_us: u64| {
        let share = (real(time_us) - real(window.from_us)) / real(window.length_us().max(1));
        tenths((share * width).clamp(-width, 2.0 * width))
    };
    let y = |share: f64| tenths((1.0 - share) * height);
    let mut drawn = Drawn::default();
    let ends = spots.iter().skip(1).map(|spot| spot.time_us).chain([end_us]);
    let mut lower = Vec::new();
    for (spot, to_us) in spots.iter().zip(ends) {
        let letter = if drawn.line.is_empty() { "M" } else { "L" };
        let (from, to) = (x(spot.time_us), x(to_us));
        let (low, high) = limits(*spot);
        let _ = write!(drawn.line, "{letter}{from} {}H{to}", y(share(*spot)));
        let _ = write!(drawn.band, "{letter}{from} {}H{to}", y(high));
        lower.push(format!("L{to} {}H{from}", y(low)));
    }
    if !spots.is_empty() {
        drawn.band.extend(lower.into_iter().rev().chain(["Z".to_owned()]));
    }
    if let (Some(at_us), Some(last)) = (decided_us, spots.last()) {
        // The other end is where this run's futures are not.
        let other = if share(*last) > 0.5 { 0.0 } else { 1.0 };
        let before = spots.iter().rfind(|spot| spot.time_us < at_us).unwrap_or(last);
        let (at, to) = (x(at_us), x(end_us));
        drawn.other = format!("M{at} {}V{}H{to}", y(share(*before)), y(other));
    }
    drawn
}

fn share(Spot { hits, of, .. }: Spot) -> f64 {
    f64::from(hits) / f64::from(of.max(1))
}

/// Between which limits the true share lies with 95 % (Wilson, 1927).
fn limits(spot: Spot) -> (f64, f64) {
    let (share, of, z) = (share(spot), f64::from(spot.of.max(1)), 1.96_f64);
    let middle = share + z * z / (2.0 * of);
    let half = z * (share * (1.0 - share) / of + z * z / (4.0 * of * of)).sqrt();
    let scale = 1.0 + z * z / of;
    ((middle - half) / scale, (middle + half) / scale)
}
