//! The text that the queue lab's forms have outside their table.

use lockstep_core::lab::config::Field;

use crate::labs::queue::form::WorkOutcome;
use crate::shared::words::{Language, tr};

impl Language {
    /// Returns the hint of a shared field, if it differs from the Raft lab's.
    pub(in crate::labs::queue) fn queue_effect(self, field: Field) -> Option<&'static str> {
        Some(match field {
            Field::DelayMax => tr!(
                self,
                "The longest network delay. A timeout shorter than this causes needless retries.",
            ),
            Field::RequestTimeout => {
                tr!(self, "How long a producer waits for a reply before it resends a message.")
            }
            _ => return None,
        })
    }

    pub(in crate::labs::queue) fn queue_outcome(self, work_outcome: WorkOutcome) -> &'static str {
        match work_outcome {
            WorkOutcome::Works => tr!(self, "succeeds"),
            WorkOutcome::FailsOnce => tr!(self, "fails once"),
            WorkOutcome::Fails => tr!(self, "always fails"),
            WorkOutcome::Kills => {
                tr!(self, "crashes", context = "verb: a consumer crashes")
            }
        }
    }
}
