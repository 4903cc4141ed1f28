//! Sweeps: a lab runs with many settings in turn, and shows the results as they come.
//!
//! The web worker runs the sweep ([`Errand::Sweep`](crate::shared::worker::Errand)), so that the
//! page stays responsive and the sweep can be stopped. Only the lab's own page interprets the
//! partial results.

use crate::labs::Request;

/// The progress and the results of a sweep.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sweep {
    /// The lines of results received so far.
    pub text: String,
    /// The progress. `None` unless the sweep is running.
    pub percent: Option<u64>,
    pub has_failed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SweepAction {
    /// Starts again, with the open run's configuration.
    Begin,
    Stop,
    /// Adds results, and the progress in percent.
    Part(String, u64),
    /// The sweep has ended. `false` means that it failed.
    Done(bool),
}

pub(crate) fn update(sweep: &mut Sweep, action: SweepAction) -> Option<Request> {
    match action {
        SweepAction::Begin => {
            *sweep = Sweep { percent: Some(0), ..Sweep::default() };
            return Some(Request::BeginSweep);
        }
        SweepAction::Stop => {
            sweep.percent = None;
            return Some(Request::StopSweep);
        }
        // A stopped sweep may still have results in transit.
        SweepAction::Part(..) if sweep.percent.is_none() => {}
        SweepAction::Part(text, percent) => {
            sweep.text.push_str(&text);
            sweep.percent = Some(percent);
        }
        SweepAction::Done(was_made) => {
            sweep.percent = None;
            sweep.has_failed = !was_made;
        }
    }
    None
}
