//! The cache's branches that coverage counts: the messages delivered, the transient states entered,
//! the state in which a forwarded request or an invalidation found a copy, the requests to homes,
//! and lease events.
//!
//! Every run executes most cells of the tables. Only the cells where two transactions meet are
//! counted by state, because protocol bugs tend to be there.

use lockstep_framework::lab::faults::prefixed as branch_of;

use crate::protocol::event::CacheEvent;
use crate::protocol::message::Message;
use crate::protocol::node::Packet;
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::Outcome;
use crate::protocol::state::CacheState;

/// Every branch that is counted in the cache lab.
pub(super) const BRANCHES: [&str; 86] = [
    "copy_arrived",
    "differed",
    "dropped:E",
    "dropped:EI_A",
    "dropped:II_A",
    "dropped:IM_A",
    "dropped:IM_AD",
    "dropped:IS_D",
    "dropped:M",
    "dropped:MI_A",
    "dropped:S",
    "dropped:SI_A",
    "dropped:SM_A",
    "dropped:SM_AD",
    "entered:EI_A",
    "entered:IM_A",
    "entered:IM_AD",
    "entered:IS_D",
    "entered:MI_A",
    "entered:SI_A",
    "entered:SM_A",
    "entered:SM_AD",
    "forwarded:E",
    "forwarded:EI_A",
    "forwarded:M",
    "forwarded:MI_A",
    "given_up",
    "home:Data",
    "home:GetM",
    "home:GetS",
    "home:PutE, other",
    "home:PutE, owner",
    "home:PutM, other",
    "home:PutM, owner",
    "home:PutS, last",
    "home:PutS, not last",
    "home:owner lost",
    "home:sharer lost",
    "invalidated:IS_D",
    "invalidated:S",
    "invalidated:SI_A",
    "invalidated:SM_AD",
    "lease_over",
    "lost:chance",
    "lost:choice",
    "lost:cut",
    "lost:disconnected",
    "lost:down",
    "message:Data",
    "message:Done",
    "message:Exclusive data",
    "message:Fwd-GetM",
    "message:Fwd-GetS",
    "message:GetM",
    "message:GetS",
    "message:Inv",
    "message:Inv-Ack",
    "message:Put-Ack",
    "message:PutE",
    "message:PutM",
    "message:PutS",
    "message:Recovered ack",
    "message:Recovered data",
    "message:Snooped",
    "message:link acknowledgement",
    "message:renew",
    "message:renewed",
    "possibly_lost",
    "queued",
    "replaced",
    "session_began",
    "silent_upgrade",
    "snooped:E",
    "snooped:EI_A",
    "snooped:I",
    "snooped:II_A",
    "snooped:IM_AD",
    "snooped:IS_D",
    "snooped:M",
    "snooped:MI_A",
    "snooped:S",
    "snooped:SI_A",
    "snooped:SM_AD",
    "stalled",
    "swapped",
    "write_back_due",
];

/// Returns the branch that the delivery of `packet` covers.
pub(super) fn packet_branch(packet: &Packet) -> Option<&'static str> {
    let name = match packet.message() {
        None => "link acknowledgement",
        Some(Message::Coherence { what, .. }) => what.name(),
        Some(Message::Renew { .. }) => "renew",
        Some(Message::Renewed { .. }) => "renewed",
        // Only the whole system has a store.
        Some(Message::Assigned { .. }) => return None,
    };
    prefixed("message", name)
}

/// Returns the branch that the trace event `note` covers.
pub(super) fn note_branch(note: &TraceEvent) -> Option<&'static str> {
    match note {
        TraceEvent::Moved { from, event, to, .. } => move_branch(*from, *event, *to),
        TraceEvent::DirectoryMoved { event, .. } => prefixed("home", event.name()),
        TraceEvent::Finished { outcome: Outcome::Swapped, .. } => Some("swapped"),
        TraceEvent::Finished { outcome: Outcome::Differed(_), .. } => Some("differed"),
        // These occur in every run, or in no correct run.
        TraceEvent::Began { .. } | TraceEvent::Finished { .. } | TraceEvent::Unexpected { .. } => {
            None
        }
        // The whole-system lab counts this one.
        TraceEvent::HomeMoved { .. } => None,
        TraceEvent::Stalled { .. }
        | TraceEvent::Replaced { .. }
        | TraceEvent::WriteBackDue { .. }
        | TraceEvent::LeaseOver { .. }
        | TraceEvent::GivenUp { .. }
        | TraceEvent::PossiblyLost { .. }
        | TraceEvent::SessionBegan { .. } => Some(note.name()),
    }
}

fn move_branch(from: CacheState, event: CacheEvent, to: CacheState) -> Option<&'static str> {
    match event {
        CacheEvent::ForwardGetS | CacheEvent::ForwardGetM => prefixed("forwarded", from.name()),
        CacheEvent::Invalidate => prefixed("invalidated", from.name()),
        CacheEvent::LeaseOver => prefixed("dropped", from.name()),
        CacheEvent::SnoopGetS | CacheEvent::SnoopGetM => prefixed("snooped", from.name()),
        CacheEvent::Store if from == CacheState::E => Some("silent_upgrade"),
        _ if from != to && !to.is_stable() => prefixed("entered", to.name()),
        _ => None,
    }
}

fn prefixed(group: &str, name: &str) -> Option<&'static str> {
    branch_of(&BRANCHES, group, name)
}
