//! The dealers. Each names the misconceptions that it aims at.

mod commit;
mod history;
mod locks;
mod mesi;
mod paxos;
mod quorums;
mod raft;

use super::dealer::deal;
use super::{Address, Answer, Deal, Kind};
use crate::words::Translator;

/// Returns the function that deals a kind.
pub(super) fn dealer<L: Translator>(kind: Kind) -> fn(Address, Option<Answer>, L) -> Deal {
    match kind {
        Kind::RaftVote => deal::<raft::Vote, L>,
        Kind::RaftWin => deal::<raft::Win, L>,
        Kind::RaftAppend => deal::<raft::Append, L>,
        Kind::RaftCommit => deal::<raft::Commit, L>,
        Kind::Linearizable => deal::<history::History, L>,
        Kind::LockRequest => deal::<locks::Table, L>,
        Kind::MesiAccess => deal::<mesi::Access, L>,
        Kind::PaxosValue => deal::<paxos::Promises, L>,
        Kind::CommitTimeout => deal::<commit::Doubt, L>,
        Kind::QuorumRead => deal::<quorums::Replicas, L>,
    }
}
