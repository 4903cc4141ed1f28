//! The lanes: each node's states, its activity, and the operations of clients.
//!
//! A run may have a million state changes. Binary search skips the bands that are too short to see,
//! so the cost of painting depends on the number of pixels.

use lockstep_core::analysis::timeline_data::Bar;
use lockstep_core::check::LaneState;
use lockstep_core::lab::session::Lane;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::sim::density::Density;
use lockstep_core::sim::history::Band;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Window;

use crate::player::timeline::frame::Frame;
use crate::player::timeline::picture::Label;
use crate::player::timeline::strokes;
use crate::player::timeline::strokes::Stroke;
use crate::shared::ui::icons::state_class;

/// The width of an activity column, in pixels.
const COLUMN: u32 = 4;
/// The pixels per drawn operation, when a client has too many to draw them all.
pub const SLOT: u32 = 3;
/// The width of a letter of a label, in pixels.
const LETTER: f64 = 6.7;

/// A part of a lane in one state. Its ends are in pixels.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    pub from: f64,
    pub to: f64,
    pub state: LaneState,
}

/// Returns a lane's visible stretches up to `edge_us`, without gaps.
#[must_use]
pub fn stretches(bands: &[Band], frame: &Frame, edge_us: u64) -> Vec<Stretch> {
    let end_us = edge_us.min(frame.to_us);
    let shortest_us = frame.stretch_us(1);
    let mut place = bands.partition_point(|band| band.from_us <= frame.from_us).saturating_sub(1);
    let mut from_us = frame.from_us;
    let mut stretches: Vec<Stretch> = Vec::new();
    while from_us < end_us && place < bands.len() {
        let state = Lane::state(&bands[place]);
        let seen_us = from_us + shortest_us;
        let later = &bands[place + 1..];
        let next = place + 1 + later.partition_point(|band| band.from_us < seen_us);
        // A band that is too short to see merges into its neighbour.
        let (to_us, following) = if next == place + 1 {
            (bands.get(next).map_or(end_us, |band| band.from_us), next)
        } else {
            (seen_us, next - 1)
        };
        let (from, to) = (frame.x(from_us), frame.x(to_us.min(end_us)));
        match stretches.last_mut() {
            Some(last) if last.state == state => last.to = to,
            _ => stretches.push(Stretch { from, to, state }),
        }
        (from_us, place) = (to_us, following);
    }
    stretches
}

/// Returns the thickness of a state's band, so that states differ by more than colour.
pub(crate) fn thickness(state: LaneState, pitch: u32) -> Option<u32> {
    match state {
        LaneState::Leader => Some((pitch * 5 / 10).clamp(5, 14)),
        LaneState::Candidate => Some((pitch * 4 / 10).clamp(4, 11)),
        LaneState::Follower | LaneState::PreCandidate => Some((pitch * 3 / 10).clamp(3, 8)),
        LaneState::Waiting
        | LaneState::BackingOff
        | LaneState::Lined
        | LaneState::Settling
        | LaneState::Doubting => Some((pitch * 3 / 10).clamp(3, 8)),
        LaneState::Holding | LaneState::Attacking | LaneState::Working | LaneState::Missing => {
            Some((pitch * 5 / 10).clamp(5, 14))
        }
        LaneState::Modified => Some((pitch * 6 / 10).clamp(6, 16)),
        LaneState::Exclusive => Some((pitch * 45 / 100).clamp(5, 12)),
        LaneState::Shared => Some((pitch * 3 / 10).clamp(3, 8)),
        LaneState::AwaitingCopy | LaneState::AwaitingWrite | LaneState::GivingUp => {
            Some((pitch * 2 / 10).clamp(2, 5))
        }
        LaneState::Down
        | LaneState::Paused
        | LaneState::Client
        | LaneState::Serving
        | LaneState::Invalid
        | LaneState::StayingBack
        | LaneState::Idle
        | LaneState::Away
        | LaneState::Trusting => None,
    }
}

/// Paints the lanes: one path for each state, and one for the time that has not been run yet.
#[must_use]
pub fn paint(lanes: &[Lane<'_>], frame: &Frame, edge_us: u64) -> Vec<Stroke> {
    let mut paths = LaneState::ALL.map(|_| String::new());
    let mut ahead = String::new();
    for (lane, nth) in lanes.iter().zip(0..) {
        let y = f64::from(frame.middle(nth));
        for stretch in stretches(lane.bands, frame, edge_us) {
            // Leave a small gap, so that two terms in the same state stay distinct.
            let to = (stretch.to - 0.7).max(stretch.from + 0.5);
            strokes::level(&mut paths[stretch.state as usize], stretch.from, to, y);
        }
        if edge_us < frame.to_us {
            strokes::level(&mut ahead, frame.x(edge_us).max(0.0), f64::from(frame.width), y);
        }
    }
    let painted = LaneState::ALL.into_iter().zip(paths).map(|(state, path)| Stroke {
        class: format!("stretch {}", state_class(state)),
        path,
        thickness: thickness(state, frame.pitch).map(|usual| usual.min(frame.pitch.max(2) - 1)),
    });
    let ahead = Stroke { class: "ahead".to_owned(), path: ahead, thickness: None };
    painted.chain([ahead]).filter(|stroke| !stroke.path.is_empty()).collect()
}

/// Draws activity columns for a window that is too dense for single messages. They are scaled to
/// the busiest column in the frame.
#[must_use]
pub fn columns(density: &Density, frame: &Frame) -> Option<Stroke> {
    let columns = Columns::of(density, frame, frame.window());
    columns.draw(frame, columns.most(), "density")
}

/// The activity on each lane of a window, counted per column.
#[derive(Clone, Debug, Default)]
pub struct Columns {
    /// The duration of a column.
    wide_us: u64,
    /// The node, start time in microseconds and count of each column.
    counts: Vec<(NodeId, u64, u32)>,
}

impl Columns {
    /// Returns the start of the column that contains a time.
    #[must_use]
    pub fn start_us(density: &Density, frame: &Frame, time_us: u64) -> u64 {
        let wide_us = density.stretch_us(frame.stretch_us(COLUMN));
        time_us / wide_us * wide_us
    }

    /// Counts a window's activity, in columns of the width that the frame needs.
    #[must_use]
    pub fn of(density: &Density, frame: &Frame, window: Window) -> Self {
        let stretch_us = frame.stretch_us(COLUMN);
        let nodes = (0..u8::try_from(frame.lanes).unwrap_or(u8::MAX)).map(NodeId);
        let counts = nodes.flat_map(|node| {
            let counted = density.counts(node, window, stretch_us).into_iter();
            counted.map(move |(time_us, count)| (node, time_us, count))
        });
        Self { wide_us: density.stretch_us(stretch_us), counts: counts.collect() }
    }

    /// Returns the largest count.
    #[must_use]
    pub fn most(&self) -> u32 {
        self.counts.iter().map(|(_, _, count)| *count).max().unwrap_or(0)
    }

    /// Draws the columns, if there are any. A count of `most` gets the full height.
    #[must_use]
    pub fn draw(&self, frame: &Frame, most: u32, class: &str) -> Option<Stroke> {
        if self.counts.is_empty() {
            return None;
        }
        let tallest = f64::from(frame.pitch) * 0.8;
        let width = frame.x(frame.from_us + self.wide_us);
        let mut path = String::new();
        for (node, time_us, count) in &self.counts {
            let half = (tallest * f64::from(*count) / f64::from(most)).max(1.0) / 2.0;
            let (x, y) = (frame.x(*time_us) + width / 2.0, frame.y(*node));
            strokes::line(&mut path, (x, y - half), (x, y + half));
        }
        let thickness =
            u32::try_from(crate::shared::words::number::whole(width * 0.8)).unwrap_or(1).max(1);
        Some(Stroke { class: class.to_owned(), path, thickness: Some(thickness) })
    }
}

/// Returns the CSS class and the symbol of an operation's outcome.
const fn ending(bar: &Bar) -> (&'static str, char) {
    match bar.outcome {
        OutcomeView::Ok if bar.in_vain => ("failed", '✕'),
        OutcomeView::Ok => ("ok", '✓'),
        OutcomeView::Unknown => ("unknown", '?'),
        OutcomeView::Pending => ("pending", '…'),
    }
}

/// Draws a bar for each client operation, from its invocation to its answer. A pending one is open
/// to the right.
#[must_use]
pub fn bars(bars: &[Bar], frame: &Frame, now_us: u64) -> (Vec<Stroke>, Vec<Label>) {
    let mut paths: Vec<Stroke> = Vec::new();
    let mut labels = Vec::new();
    let half = f64::from(frame.pitch) * 0.36;
    for bar in bars {
        let to_us = bar.completed_us.unwrap_or(now_us);
        if !frame.touches(Window::new(bar.invoked_us, to_us)) {
            continue;
        }
        let (name, letter) = ending(bar);
        let class = format!("bar {name}");
        let y = frame.y(bar.client);
        let left = frame.x(bar.invoked_us).max(-4.0);
        let right = frame.x(to_us).clamp(left + 1.0, f64::from(frame.width) + 4.0);
        let place = paths.iter().position(|stroke| stroke.class == class).unwrap_or_else(|| {
            paths.push(Stroke { class, path: String::new(), thickness: None });
            paths.len() - 1
        });
        let open = bar.completed_us.is_none();
        strokes::frame(&mut paths[place].path, [left, y - half, right, y + half], open);
        let seen = left.max(0.0);
        let room = (right.min(f64::from(frame.width)) - seen) / LETTER;
        if room >= 1.6 {
            let whole = format!("{} {letter}", bar.operation);
            let fits = f64::from(u32::try_from(crate::shared::words::columns(&whole)).unwrap_or(0))
                + 1.0
                < room;
            let text = if fits { whole } else { letter.to_string() };
            labels.push(Label { x: seen + 4.0, y: y + 3.8, text, class: "bar-text" });
        }
    }
    (paths, labels)
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::sim::time::Window;

    fn band(from_us: u64, state: LaneState) -> Band {
        let state = LaneState::ALL.iter().position(|other| *other == state);
        let state = u8::try_from(state.expect("a state is in the list")).expect("few states");
        Band { from_us, step: 0, state }
    }

    fn frame(from_us: u64, to_us: u64) -> Frame {
        Frame::new(Window::new(from_us, to_us), 1_000, 1, 0)
    }

    fn ends(stretches: &[Stretch]) -> Vec<(i64, i64, LaneState)> {
        let whole = crate::shared::words::number::whole;
        stretches.iter().map(|one| (whole(one.from), whole(one.to), one.state)).collect()
    }

    #[test]
    fn a_lane_is_painted_without_a_gap_up_to_the_edge() {
        let bands = [
            band(0, LaneState::Follower),
            band(200_000, LaneState::Candidate),
            band(230_000, LaneState::Leader),
        ];
        let painted = ends(&stretches(&bands, &frame(0, 1_000_000), 500_000));
        let expected = [
            (0, 200, LaneState::Follower),
            (200, 230, LaneState::Candidate),
            (230, 500, LaneState::Leader),
        ];
        assert_eq!(painted, expected);
    }

    #[test]
    fn a_window_begins_with_the_state_before_it() {
        let bands = [
            band(0, LaneState::Follower),
            band(200_000, LaneState::Leader),
            band(900_000, LaneState::Down),
        ];
        let painted = ends(&stretches(&bands, &frame(400_000, 500_000), 2_000_000));
        assert_eq!(painted, [(0, 1_000, LaneState::Leader)]);
    }

    #[test]
    fn what_is_too_short_to_be_seen_does_not_hide_what_follows() {
        let bands = [
            band(0, LaneState::Follower),
            band(100_000, LaneState::Candidate),
            band(100_100, LaneState::Paused),
            band(100_200, LaneState::Leader),
            band(700_000, LaneState::Down),
        ];
        let painted = ends(&stretches(&bands, &frame(0, 1_000_000), 1_000_000));
        let expected = [
            (0, 100, LaneState::Follower),
            (100, 101, LaneState::Candidate),
            (101, 700, LaneState::Leader),
            (700, 1_000, LaneState::Down),
        ];
        assert_eq!(painted, expected);
    }

    #[test]
    fn a_million_changes_make_no_more_stretches_than_can_be_seen() {
        let flapping = |nth: u64| {
            let state = if nth.is_multiple_of(2) { LaneState::Down } else { LaneState::Follower };
            band(nth, state)
        };
        let bands: Vec<Band> = (0..1_000_000).map(flapping).collect();
        for window in [frame(0, 1_000_000), frame(400_000, 600_000)] {
            let painted = stretches(&bands, &window, 1_000_000);
            assert!(painted.len() <= 1_000, "{}", painted.len());
            let last = painted.last().expect("something is painted").to;
            assert!((last - 1_000.0).abs() < 1e-6, "{last}");
        }
    }

    #[test]
    fn columns_stand_where_much_happened() {
        let mut density = Density::new(2);
        for step in 1..=1_000 {
            let node = if step <= 900 { NodeId(0) } else { NodeId(1) };
            density.note(step * 1_000, step, Some(node));
        }
        let frame = Frame::new(Window::new(0, 1_000_000), 1_000, 2, 0);
        let path = columns(&density, &frame).expect("much happened").path;
        let place = |column: &str| -> Option<(f64, f64)> {
            let (from, _) = column.split_once('L')?;
            let (x, y) = from.trim().split_once(' ')?;
            Some((x.parse().ok()?, y.parse().ok()?))
        };
        let columns_of = path.split('M').filter_map(place);
        let (first, second): (Vec<_>, Vec<_>) =
            columns_of.partition(|(_, y)| *y < f64::from(frame.middle(0)));
        assert!(first.len() > 200 && first.iter().all(|(x, _)| *x < 904.0), "{first:?}");
        assert!(second.len() > 20 && second.iter().all(|(x, _)| *x > 900.0), "{second:?}");
        assert!(columns(&Density::new(2), &frame).is_none(), "nothing happened");
    }
}
