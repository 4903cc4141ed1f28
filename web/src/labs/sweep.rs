//! Sweeps: a lab tries many settings, one run after the other, while one watches.
//!
//! The web worker runs the sweep ([`Errand::Sweep`](crate::shared::worker::Errand)), so that the
//! page stays responsive and the sweep can be stopped. Only the lab's own page interprets the
//! partial results.

use crate::labs::Request;

/// What has been found out.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Sweep {
    /// All parts that have come, line by line.
    pub text: String,
    /// How much there is of it, in percent, while more is to come.
    pub percent: Option<u64>,
    /// Whether it did not come to anything.
    pub has_failed: bool,
}

/// Something about a sweep.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SweepAction {
    /// It begins anew, with the configuration of this run.
    Begin,
    /// It is not wanted any more.
    Stop,
    /// A part has come, and how much there is by now, in percent.
    Part(String, u64),
    /// It is done; `false`: it could not be made.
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
        // What was stopped may still say something.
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
