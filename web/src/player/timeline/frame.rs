//! The mapping between a window of time and the timeline's pixels.

use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Window;

use crate::shared::words::number::{microseconds, real};

/// The height of the ruler above the lanes, in pixels.
pub const RULER: u32 = 20;
/// The height of the time axis below the lanes, in pixels.
pub const AXIS: u32 = 16;
/// The height of the overview strip below the axis, in pixels.
pub const STRIP: u32 = 10;
/// The greatest height of a lane at the timeline's default size, in pixels.
const TALLEST_LANE: u32 = 26;
/// The greatest height of a lane if something is drawn below the lanes, in pixels.
const LOWER_LANE: u32 = 19;
/// The least height of a lane, in pixels.
const LOWEST_LANE: u32 = 14;
/// The number of lanes from which a lane may be as low as its name.
const MANY_LANES: u32 = 8;
const NAME: u32 = 12;
/// The total height of the lanes at the timeline's default size, in pixels.
const LANES: u32 = 150;
/// The total height of a folded timeline's lanes, and the greatest height of one, in pixels.
const FOLDED_LANES: u32 = 27;
const FOLDED_LANE: u32 = 5;
/// The shortest window, in microseconds.
pub const SHORTEST_US: u64 = 500;

/// A window of time, and the size at which it is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Frame {
    /// The start of the window.
    pub from_us: u64,
    /// The end of the window, which is always after its start.
    pub to_us: u64,
    /// The width, in pixels.
    pub width: u32,
    /// The height of a lane, in pixels.
    pub pitch: u32,
    pub lanes: u32,
}

impl Frame {
    /// Creates a frame that is `extra` pixels taller than its default.
    #[must_use]
    pub fn new(window: Window, width: u32, lanes: u32, extra: u32) -> Self {
        let Window { from_us, to_us } = window;
        let pitch = (LANES / lanes.max(1)).clamp(LOWEST_LANE, TALLEST_LANE) + extra / lanes.max(1);
        Self { from_us, to_us: to_us.max(from_us + 1), width: width.max(1), pitch, lanes }
    }

    /// Returns the frame with the lowest lanes, for example to stack two timelines.
    #[must_use]
    pub fn low(self, extra: u32) -> Self {
        let lowest = if self.lanes < MANY_LANES { LOWEST_LANE } else { NAME };
        Self { pitch: lowest + extra / self.lanes.max(1), ..self }
    }

    /// Returns the frame with lower lanes, which leave room for something below them.
    #[must_use]
    pub fn lower(self, extra: u32) -> Self {
        let lower = LOWER_LANE + extra / self.lanes.max(1);
        Self { pitch: self.pitch.min(lower), ..self }
    }

    /// Returns the same frame with thin lanes, which fit into the bottom bar.
    #[must_use]
    pub fn folded(self) -> Self {
        Self { pitch: (FOLDED_LANES / self.lanes.max(1)).clamp(1, FOLDED_LANE), ..self }
    }

    /// Tells whether the lanes are too thin for names and messages.
    #[must_use]
    pub const fn is_folded(&self) -> bool {
        self.pitch <= FOLDED_LANE
    }

    #[must_use]
    pub const fn window(&self) -> Window {
        Window::new(self.from_us, self.to_us)
    }

    #[must_use]
    pub const fn span_us(&self) -> u64 {
        self.to_us - self.from_us
    }

    /// Returns a time's distance from the left edge, in pixels. It is negative before the window.
    #[must_use]
    pub fn x(&self, time_us: u64) -> f64 {
        let scale = f64::from(self.width) / real(self.span_us());
        (real(time_us) - real(self.from_us)) * scale
    }

    /// Returns the time at a horizontal position.
    #[must_use]
    pub fn time_us(&self, x: f64) -> u64 {
        let share = x / f64::from(self.width);
        microseconds(real(self.from_us) + share * real(self.span_us()))
    }

    /// Converts a width to a duration of at least one microsecond.
    #[must_use]
    pub fn stretch_us(&self, pixels: u32) -> u64 {
        (self.span_us() * u64::from(pixels) / u64::from(self.width)).max(1)
    }

    /// Returns the middle of a node's lane, in pixels from the top.
    #[must_use]
    pub fn y(&self, node: NodeId) -> f64 {
        f64::from(self.middle(u32::from(node.0)))
    }

    /// Returns the middle of a lane, in pixels from the top.
    #[must_use]
    pub const fn middle(&self, lane: u32) -> u32 {
        RULER + self.pitch * lane + self.pitch / 2
    }

    /// Returns the lower edge of the last lane, in pixels from the top.
    #[must_use]
    pub const fn bottom(&self) -> u32 {
        RULER + self.pitch * self.lanes
    }

    /// Returns whether a time is within the frame.
    #[must_use]
    pub const fn shows(&self, time_us: u64) -> bool {
        self.touches(Window::new(time_us, time_us))
    }

    /// Returns whether a window overlaps the frame.
    #[must_use]
    pub const fn touches(&self, window: Window) -> bool {
        window.from_us <= self.to_us && window.to_us >= self.from_us
    }
}

/// Scales a window by `by` around `at_us`. Returns `None` if it would cover the whole run.
#[must_use]
pub fn zoomed(window: Window, by: f64, at_us: u64, horizon_us: u64) -> Option<Window> {
    let before = real(window.length_us());
    let span_us = microseconds(before * by).max(SHORTEST_US);
    if span_us >= horizon_us {
        return None;
    }
    let share = (real(at_us) - real(window.from_us)) / before.max(1.0);
    let from_us = microseconds(real(at_us) - share.clamp(0.0, 1.0) * real(span_us));
    Some(within(from_us, span_us, horizon_us))
}

/// Returns a window of this length, shifted to lie within the run.
#[must_use]
pub fn within(from_us: u64, span_us: u64, horizon_us: u64) -> Window {
    let from_us = from_us.min(horizon_us.saturating_sub(span_us));
    Window::new(from_us, from_us + span_us)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn frame() -> Frame {
        Frame::new(Window::new(1_000_000, 2_000_000), 1_000, 6, 0)
    }

    #[test]
    fn a_time_and_its_place_lead_to_each_other() {
        let frame = frame();
        assert!((frame.x(1_250_000) - 250.0).abs() < 1e-9);
        assert!(frame.x(900_000) < 0.0);
        for time_us in [1_000_000, 1_234_000, 2_000_000] {
            assert_eq!(frame.time_us(frame.x(time_us)), time_us);
        }
    }

    #[test]
    fn zooming_keeps_the_time_under_the_pointer_where_it_is() {
        let window = Window::new(1_000_000, 2_000_000);
        let Window { from_us, to_us } = zoomed(window, 0.5, 1_250_000, 10_000_000).expect("a part");
        assert_eq!((from_us, to_us), (1_125_000, 1_625_000));
        assert_eq!(zoomed(window, 20.0, 1_250_000, 10_000_000), None, "all of it");
        let Window { from_us, to_us } = zoomed(window, 4.0, 1_100_000, 10_000_000).expect("a part");
        assert_eq!((from_us, to_us), (700_000, 4_700_000));
        let Window { from_us, to_us } =
            zoomed(window, 1e-9, 1_500_000, 10_000_000).expect("a part");
        assert_eq!(to_us - from_us, SHORTEST_US);
    }

    #[test]
    fn a_window_never_leaves_the_run() {
        assert_eq!(within(9_500_000, 1_000_000, 10_000_000), Window::new(9_000_000, 10_000_000));
        assert_eq!(
            zoomed(Window::new(0, 1_000_000), 2.0, 0, 10_000_000),
            Some(Window::new(0, 2_000_000))
        );
    }
}
