//! The failure detectors' main rules, and the trace events in which they fire.

use lockstep_framework::lab::declared::{Rule as Row, declare};
use lockstep_kernel::process::NodeId;

use super::protocol::note::{Evidence, TraceEvent};

declare! {
    /// A rule of the protocol.
    Rule: Row {
        /// A node that is silent for too long is declared failed.
        MissHeartbeats = Row::new("miss_heartbeats", "watch", "check_deadlines", ""),
        /// A sign of life ends that verdict.
        HearAgain = Row::new("hear_again", "watch", "record_sign_of_life", ""),
        /// A node whose ping gets no ack asks others to try.
        AskHelpers = Row::new("ask_helpers", "probing", "ask_helpers", ""),
        /// A node that answers no ping of a period is suspected.
        Suspect = Row::new("suspect", "probing", "end_period", ""),
        /// A suspect that does not object in time is declared failed.
        ConfirmFailure = Row::new("confirm_failure", "probing", "tick", ""),
        /// An accused node raises its incarnation number.
        Refute = Row::new("refute", "membership", "handle_own_claim", ""),
    }
}

/// Returns the rule that fires in a trace event of `node`, if any.
pub(crate) fn of(note: &TraceEvent, node: NodeId) -> Option<Rule> {
    Some(match *note {
        TraceEvent::Failed(_, _, Evidence::Silence { .. }) => Rule::MissHeartbeats,
        TraceEvent::Recovered(_, _, Evidence::Heartbeat { .. } | Evidence::Traffic(_)) => {
            Rule::HearAgain
        }
        TraceEvent::HelpersAsked(..) => Rule::AskHelpers,
        TraceEvent::Suspected(_, _, accuser) if accuser == node => Rule::Suspect,
        TraceEvent::Failed(_, _, Evidence::NoObjection(_)) => Rule::ConfirmFailure,
        TraceEvent::Objected(..) => Rule::Refute,
        _ => return None,
    })
}
