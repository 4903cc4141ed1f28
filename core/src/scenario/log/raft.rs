//! The log lines of Raft's servers, and of the store's clients.

use crate::lab::{Names, Note};
use crate::raft::note::VoteRefusal;
use crate::raft::store::Operation;
use crate::sim::process::NodeId;

/// Tells whether every entry causes this trace event.
pub(super) const fn is_replication(note: &Note) -> bool {
    matches!(
        note,
        Note::Proposed { .. } | Note::Stored { .. } | Note::Committed { .. } | Note::Applied { .. }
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
pub(super) fn words(note: &Note, names: Names) -> String {
    let name = |node: NodeId| names.name(node);
    let why = |reason: VoteRefusal| match reason {
        VoteRefusal::OldTerm => "stale term".to_owned(),
        VoteRefusal::Voted(other) => format!("already chose {}", name(other)),
        VoteRefusal::StaleLog => "log is behind".to_owned(),
        VoteRefusal::HearsLeader(_) => "leader seems alive".to_owned(),
    };
    match *note {
        Note::BecameCandidate { term } => format!("became candidate for term {term}"),
        Note::BecameLeader { term, .. } => format!("became leader for term {term}"),
        Note::BecameFollower { term, leader: None } => format!("became follower in term {term}"),
        Note::BecameFollower { term, leader: Some(leader) } => {
            format!("follows leader {} in term {term}", name(leader))
        }
        Note::Voted { term, candidate, .. } => {
            format!("voted for {} in term {term}", name(candidate))
        }
        Note::RefusedVote { candidate, reason } => {
            format!("refused to vote for {}: {}", name(candidate), why(reason))
        }
        Note::BecamePreCandidate { term } => format!("began a pre-vote for term {term}"),
        Note::PreVoted { term, candidate } => {
            format!("gave {} a pre-vote for term {term}", name(candidate))
        }
        Note::RefusedPreVote { candidate, reason } => {
            format!("refused {} a pre-vote: {}", name(candidate), why(reason))
        }
        Note::LostTouch => "stepped down as leader: no majority answers".to_owned(),
        Note::LeftCluster => "stepped down as leader: no longer a member".to_owned(),
        Note::Proposed { index } => format!("appended entry {index}"),
        Note::Stored { index } => format!("stored entry {index}"),
        Note::Truncated { from, .. } => format!("removed entries from index {from} on"),
        Note::RefusedEntries { previous_index } => {
            format!("rejected entries: no match at index {previous_index}")
        }
        Note::Committed { index, .. } => format!("committed up to entry {index}"),
        Note::DidNotCount { index, term } => {
            format!("left entry {index} uncommitted: it is from term {term}")
        }
        Note::Applied { index } => format!("applied up to entry {index}"),
        Note::StreamBroken { follower } => format!("stopped pipelining to {}", name(follower)),
        Note::Invoked { request } => format!("sent request {request}"),
        Note::Completed { request } => format!("got the answer to request {request}"),
        Note::Redirected { request, to } => {
            format!("request {request} was turned away, trying {}", name(to))
        }
        Note::Retried { request, to } => {
            format!("request {request} timed out, trying {}", name(to))
        }
        Note::GaveUp { request } => format!("gave up on request {request}"),
        Note::TransferBegan { to } => format!("began transferring leadership to {}", name(to)),
        Note::TransferSent { to } => format!("told {} to start an election", name(to)),
        Note::TransferGivenUp { to } => format!("transfer to {} timed out", name(to)),
        Note::TransferDropped { to } => format!("cancelled the transfer to {}", name(to)),
        Note::Unwilling { reason } => {
            format!("refused an instruction: {}", reason.name().replace('_', " "))
        }
        Note::ChangeBegan { index } => format!("began a membership change in entry {index}"),
        Note::ChangeCommitted { index } => {
            format!("committed the membership change in entry {index}")
        }
        Note::CaughtUp { server } => format!("{} caught up", name(server)),
        Note::FellBehind { server } => format!("{} did not catch up in time", name(server)),
        Note::ChangeDropped { server } => format!("cancelled making {} a voter", name(server)),
        Note::SnapshotTaken { index } => format!("took a snapshot up to entry {index}"),
        Note::SnapshotSent { to, index } => {
            format!("sent {} a snapshot up to entry {index}", name(to))
        }
        Note::SnapshotInstalled { index, .. } => {
            format!("installed a snapshot up to entry {index}")
        }
        Note::SnapshotIgnored { index } => format!("ignored a stale snapshot up to entry {index}"),
        Note::ReadHeld { client, .. } => {
            format!("held {}'s read to confirm leadership", name(client))
        }
        Note::ReadServed { client, index, .. } => {
            format!("answered {}'s read as of entry {index}", name(client))
        }
        Note::ReadLocally { client, index, .. } => {
            format!("answered {}'s read locally as of entry {index}", name(client))
        }
        Note::Skipped { client, request } => {
            format!("skipped a duplicate of {}'s request {request}", name(client))
        }
        Note::Own(_) => note.name().to_owned(),
    }
}
