//! Loads the messages of the visible window.
//!
//! The run's index tells roughly which steps a window contains. If they are few enough to draw,
//! timeline data is read for them plus a margin on both sides. It is read in slices, so that no
//! frame takes long, and the previous data is shown meanwhile. Data that reaches into the window
//! from the left is extended, so a window that follows the edge costs only the new steps.

use lockstep_core::analysis::timeline_data::TimelineData;
use lockstep_core::lab::Session;
use lockstep_core::sim::time::Window;

/// A window with more steps than this is not drawn message by message.
pub const MAX_DRAWN: u64 = 6_000;
/// The most steps that are read on each side of the window.
const MARGIN: u64 = 1_000;

/// The messages of a window, as far as they have been read.
#[derive(Clone, Debug, Default)]
pub struct Reading {
    shown: Option<TimelineData>,
    coming: Option<TimelineData>,
}

impl Reading {
    /// Returns the data that is ready to be drawn.
    #[must_use]
    pub const fn timeline_data(&self) -> Option<&TimelineData> {
        self.shown.as_ref()
    }

    /// Reads at most `most` steps of a branch's window. Returns whether work remains.
    pub fn work(&mut self, session: &Session, branch: usize, window: Window, most: u64) -> bool {
        let is_old = |timeline_data: &mut TimelineData| {
            (timeline_data.branch(), timeline_data.revision()) != (branch, session.revision())
        };
        self.shown.take_if(is_old);
        self.coming.take_if(is_old);
        let density = session.density(branch);
        let edge = session.edge_steps(branch);
        let first = density.steps_before(window.from_us).min(edge) + 1;
        let last = density.steps_until(window.to_us).min(edge);
        if last.saturating_sub(first) > MAX_DRAWN {
            *self = Self::default();
            return false;
        }
        if let Some(timeline_data) = &mut self.shown
            && timeline_data.first() <= first
            && timeline_data.last() + 1 >= first
        {
            self.coming = None;
            let done = timeline_data.last() >= last || timeline_data.read(session, last, most);
            // Drop old steps in batches, once they are far behind the window.
            if timeline_data.first() + MAX_DRAWN < first {
                timeline_data.forget_before(first.saturating_sub(MARGIN));
            }
            return !done;
        }
        // Keep showing the old data only if it overlaps the window.
        self.shown
            .take_if(|timeline_data| timeline_data.first() > last || timeline_data.last() < first);
        let is_off = |timeline_data: &mut TimelineData| {
            timeline_data.first() > first || timeline_data.first() + MAX_DRAWN < first
        };
        self.coming.take_if(is_off);
        let margin = (last.saturating_sub(first) / 2).min(MARGIN);
        let coming = self.coming.get_or_insert_with(|| {
            TimelineData::new(session, branch, first.saturating_sub(margin))
        });
        let done = coming.read(session, (last + margin).min(edge), most);
        if done || coming.last() >= last {
            self.shown = self.coming.take();
        }
        !done
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_core::analysis::timeline_data::Arrow;
    use lockstep_core::bench;
    use lockstep_core::sim::run::Goal;
    use lockstep_core::sim::time::Moment;

    fn run(steps: u64) -> Session {
        let mut session = Session::open(&bench::config(), 1, Vec::new());
        session.go(Goal::Steps(steps));
        session
    }

    fn within(timeline_data: &TimelineData, window: Window) -> Vec<Arrow> {
        let ended = |arrow: &&Arrow| (window.from_us..=window.to_us).contains(&arrow.end_us);
        timeline_data.arrows().iter().filter(ended).copied().collect()
    }

    fn settle(reading: &mut Reading, session: &Session, window: Window, most: u64) -> usize {
        (1..1_000).find(|_| !reading.work(session, 0, window, most)).expect("it comes to rest")
    }

    #[test]
    fn a_window_is_read_in_slices_and_holds_what_reading_all_at_once_gives() {
        let session = run(20_000);
        let end_us = session.moment().time_us;
        let window = Window::new(end_us / 2, end_us / 2 + end_us / 10);
        let mut reading = Reading::default();
        assert!(settle(&mut reading, &session, window, 500) > 3, "it took several slices");
        let mut whole = TimelineData::new(&session, 0, 0);
        assert!(whole.read(&session, 20_000, u64::MAX));
        let timeline_data = reading.timeline_data().expect("few enough to be drawn");
        let (found, expected) = (within(timeline_data, window), within(&whole, window));
        assert!(expected.len() > 100);
        assert_eq!(found.len(), expected.len());
        for (found, expected) in found.iter().zip(&expected) {
            assert_eq!(
                (found.id, found.sent_us, found.event),
                (expected.id, expected.sent_us, expected.event)
            );
        }
    }

    #[test]
    fn a_window_of_too_many_steps_is_not_read() {
        let session = run(20_000);
        let mut reading = Reading::default();
        assert!(!reading.work(&session, 0, Window::new(0, session.moment().time_us), 500));
        assert!(reading.timeline_data().is_none());
    }

    #[test]
    fn following_the_edge_reads_only_what_is_new() {
        let mut session = run(5_000);
        let mut reading = Reading::default();
        let span_us = 200_000;
        let window = |session: &Session| {
            let end_us = session.moment().time_us;
            Window::new(end_us - span_us, end_us)
        };
        settle(&mut reading, &session, window(&session), 100_000);
        for _ in 0..400 {
            let next_us = session.moment().time_us + 16_000;
            session.go(Goal::Moment(Moment::after(next_us)));
            // Far less than the steps of a window, let alone those since the keyframe.
            assert!(!reading.work(&session, 0, window(&session), 200));
        }
        let timeline_data = reading.timeline_data().expect("few enough to be drawn");
        assert_eq!(timeline_data.last(), session.steps());
        assert!(
            session.steps() - timeline_data.first() <= 2 * MAX_DRAWN + MARGIN,
            "{}",
            timeline_data.first()
        );
    }
}
