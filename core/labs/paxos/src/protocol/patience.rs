//! The rules that keep a far or slow candidate from preempting every leader.
//!
//! Progress needs one proposer to be left alone for long enough (section 2.4). A candidate whose
//! ballots take longer than its timeout always has a higher one under way, so it never follows the
//! leader that the others elect. It therefore waits longer while it has evidence of being slow.
//! Silence is no such evidence: a server that was cut off stays as quick as before.

use super::old::OldRule;
use super::{Context, Role, Server};

/// The number of ballot timeouts that a candidate waits after a late answer. Its ballots were at
/// most this far apart, so their answers keep it waiting until the last one has arrived.
const LATE_TIMEOUTS: u64 = 2;

impl Server {
    /// Postpones the next ballot, because an answer to an earlier one has only just arrived.
    pub(super) fn on_late_answer(&self, context: &mut Context<'_>) {
        if self.is_patient_candidate(context) {
            self.wait_for(LATE_TIMEOUTS, context);
        }
    }

    /// Tells whether the candidate's `Prepare` still waits for its disk. Nobody can have answered
    /// it, and a higher ballot would only queue behind it.
    pub(super) fn waits_for_disk(&self, context: &Context<'_>) -> bool {
        !self.own_replies.is_empty() && self.is_patient_candidate(context)
    }

    fn is_patient_candidate(&self, context: &Context<'_>) -> bool {
        self.cluster.has_log
            && matches!(self.role, Role::Preparing(_))
            && !context.rules().has(OldRule::WaitNeverGrows)
    }
}
