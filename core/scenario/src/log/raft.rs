//! The log lines of Raft's servers, and of the store's clients.

use lockstep_framework::lab::{Names, TraceEvent};
use lockstep_framework::raft::note::VoteRefusal;
use lockstep_framework::raft::store::Operation;
use lockstep_kernel::process::NodeId;

/// Tells whether every entry causes this trace event.
pub(super) const fn is_replication(note: &TraceEvent) -> bool {
    matches!(
        note,
        TraceEvent::Proposed { .. }
            | TraceEvent::Stored { .. }
            | TraceEvent::Committed { .. }
            | TraceEvent::Applied { .. }
    )
}

/// Describes the operation that a client is asked for.
pub(super) fn request(operation: &Operation) -> String {
    match operation {
        Operation::Put(key, value) => format!("was asked to write {key}={value}"),
        Operation::Get(key) => format!("was asked to read {key}"),
        _ => format!("was asked for: {operation}"),
    }
}

/// Describes a trace event.
pub(super) fn words(note: &TraceEvent, names: Names) -> String {
    let name = |node: NodeId| names.name(node);
    let why = |reason: VoteRefusal| match reason {
        VoteRefusal::OldTerm => "stale term".to_owned(),
        VoteRefusal::Voted(other) => format!("already chose {}", name(other)),
        VoteRefusal::StaleLog => "log is behind".to_owned(),
        VoteRefusal::HearsLeader(_) => "leader seems alive".to_owned(),
    };
    match *note {
        TraceEvent::BecameCandidate { term } => format!("became candidate for term {term}"),
        TraceEvent::BecameLeader { term, .. } => format!("became leader for term {term}"),
        TraceEvent::BecameFollower { term, leader: None } => {
            format!("became follower in term {term}")
        }
        TraceEvent::BecameFollower { term, leader: Some(leader) } => {
            format!("follows leader {} in term {term}", name(leader))
        }
        TraceEvent::Voted { term, candidate, .. } => {
            format!("voted for {} in term {term}", name(candidate))
        }
        TraceEvent::RefusedVote { candidate, reason } => {
            format!("refused to vote for {}: {}", name(candidate), why(reason))
        }
        TraceEvent::BecamePreCandidate { term } => format!("began a pre-vote for term {term}"),
        TraceEvent::PreVoted { term, candidate } => {
            format!("gave {} a pre-vote for term {term}", name(candidate))
        }
        TraceEvent::RefusedPreVote { candidate, reason } => {
            format!("refused {} a pre-vote: {}", name(candidate), why(reason))
        }
        TraceEvent::LostTouch => "stepped down as leader: no majority answers".to_owned(),
        TraceEvent::LeftCluster => "stepped down as leader: no longer a member".to_owned(),
        TraceEvent::Proposed { index } => format!("appended entry {index}"),
        TraceEvent::Stored { index } => format!("stored entry {index}"),
        TraceEvent::Truncated { from, .. } => format!("removed entries from index {from} on"),
        TraceEvent::RefusedEntries { previous_index } => {
            format!("rejected entries: no match at index {previous_index}")
        }
        TraceEvent::Committed { index, .. } => format!("committed up to entry {index}"),
        TraceEvent::DidNotCount { index, term } => {
            format!("left entry {index} uncommitted: it is from term {term}")
        }
        TraceEvent::Applied { index } => format!("applied up to entry {index}"),
        TraceEvent::StreamBroken { follower } => {
            format!("stopped pipelining to {}", name(follower))
        }
        TraceEvent::Invoked { request } => format!("sent request {request}"),
        TraceEvent::Completed { request } => format!("got the answer to request {request}"),
        TraceEvent::Redirected { request, to } => {
            format!("request {request} was turned away, trying {}", name(to))
        }
        TraceEvent::Retried { request, to } => {
            format!("request {request} timed out, trying {}", name(to))
        }
        TraceEvent::GaveUp { request } => format!("gave up on request {request}"),
        TraceEvent::TransferBegan { to } => {
            format!("began transferring leadership to {}", name(to))
        }
        TraceEvent::TransferSent { to } => format!("told {} to start an election", name(to)),
        TraceEvent::TransferGivenUp { to } => format!("transfer to {} timed out", name(to)),
        TraceEvent::TransferDropped { to } => format!("cancelled the transfer to {}", name(to)),
        TraceEvent::Unwilling { reason } => {
            format!("refused an instruction: {}", reason.name().replace('_', " "))
        }
        TraceEvent::ChangeBegan { index } => format!("began a membership change in entry {index}"),
        TraceEvent::ChangeCommitted { index } => {
            format!("committed the membership change in entry {index}")
        }
        TraceEvent::CaughtUp { server } => format!("{} caught up", name(server)),
        TraceEvent::FellBehind { server } => format!("{} did not catch up in time", name(server)),
        TraceEvent::ChangeDropped { server } => {
            format!("cancelled making {} a voter", name(server))
        }
        TraceEvent::SnapshotTaken { index } => format!("took a snapshot up to entry {index}"),
        TraceEvent::SnapshotSent { to, index } => {
            format!("sent {} a snapshot up to entry {index}", name(to))
        }
        TraceEvent::SnapshotInstalled { index, .. } => {
            format!("installed a snapshot up to entry {index}")
        }
        TraceEvent::SnapshotIgnored { index } => {
            format!("ignored a stale snapshot up to entry {index}")
        }
        TraceEvent::ReadHeld { client, .. } => {
            format!("held {}'s read to confirm leadership", name(client))
        }
        TraceEvent::ReadServed { client, index, .. } => {
            format!("answered {}'s read as of entry {index}", name(client))
        }
        TraceEvent::ReadLocally { client, index, .. } => {
            format!("answered {}'s read locally as of entry {index}", name(client))
        }
        TraceEvent::Skipped { client, request } => {
            format!("skipped a duplicate of {}'s request {request}", name(client))
        }
        TraceEvent::Own(_) => note.name().to_owned(),
    }
}
