//! The register of kinds, and their dealers. Each dealer names the misconceptions that it aims at.

mod cache;
mod commit;
mod history;
mod locks;
mod paxos;
mod quorums;
mod raft;

use lockstep_framework::lab::Lab;
use lockstep_kernel::enums::variants;
use lockstep_words::{Translator, text};
use strum::VariantArray;

use super::dealer::deal;
use super::{Address, Answer, Deal};

/// A kind of problem. Seeds are derived from its index: **never reordered.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Kind {
    /// The servers that vote for a candidate.
    RaftVote,
    /// The servers that can win an election.
    RaftWin,
    /// A follower's reaction to `AppendEntries`.
    RaftAppend,
    /// The last entry that a leader may commit.
    RaftCommit,
    /// The first read that breaks linearizability.
    Linearizable,
    /// The fate of a request for a lock.
    LockRequest,
    /// The states and messages that follow an access.
    MesiAccess,
    /// The value that a proposer must propose.
    PaxosValue,
    /// A participant's decision after a timeout.
    CommitTimeout,
    /// The values that a read can return.
    QuorumRead,
}

impl Kind {
    /// All kinds.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns its name, its lab, and its title in English.
    const fn row(self) -> (&'static str, Lab, &'static str) {
        match self {
            Self::RaftVote => ("raft-vote", Lab::Raft, text!("Who votes for this candidate?")),
            Self::RaftWin => ("raft-win", Lab::Raft, text!("Who can win?")),
            Self::RaftAppend => ("raft-append", Lab::Raft, text!("Which entries go?")),
            Self::RaftCommit => ("raft-commit", Lab::Raft, text!("How far may the leader commit?")),
            Self::Linearizable => ("linearizable", Lab::Raft, text!("Which read is impossible?")),
            Self::LockRequest => ("lock-request", Lab::Locks, text!("Grant, wait or deadlock?")),
            Self::MesiAccess => ("mesi-access", Lab::Cache, text!("Which states follow?")),
            Self::PaxosValue => ("paxos-value", Lab::Paxos, text!("Which value must be proposed?")),
            Self::CommitTimeout => ("commit-timeout", Lab::Commit, text!("Commit, abort or wait?")),
            Self::QuorumRead => ("quorum-read", Lab::Quorums, text!("What can this read return?")),
        }
    }

    /// Returns its name in addresses.
    #[must_use]
    pub const fn name(self) -> &'static str {
        self.row().0
    }

    /// Returns the lab that runs its problems.
    #[must_use]
    pub const fn lab(self) -> Lab {
        self.row().1
    }

    /// Returns its title in English, which the catalogues have.
    #[must_use]
    pub const fn title(self) -> &'static str {
        self.row().2
    }

    /// Returns the name of a story on its subject. The kind belongs to that story's topics.
    #[must_use]
    pub const fn story(self) -> &'static str {
        match self {
            Self::RaftVote | Self::RaftWin => "first-election",
            Self::RaftAppend | Self::RaftCommit => "log-repair",
            Self::Linearizable => "local-read",
            Self::LockRequest => "lock-opposite-order",
            Self::MesiAccess => "cache-silent-upgrade",
            Self::PaxosValue => "paxos-chosen",
            Self::CommitTimeout => "commit-blocks",
            Self::QuorumRead => "quorums-meet",
        }
    }
}

/// Returns the function that deals a kind.
pub(super) fn dealer<L: Translator>(kind: Kind) -> fn(Address, Option<Answer>, L) -> Deal {
    match kind {
        Kind::RaftVote => deal::<raft::Vote, L>,
        Kind::RaftWin => deal::<raft::Win, L>,
        Kind::RaftAppend => deal::<raft::Append, L>,
        Kind::RaftCommit => deal::<raft::Commit, L>,
        Kind::Linearizable => deal::<history::History, L>,
        Kind::LockRequest => deal::<locks::Table, L>,
        Kind::MesiAccess => deal::<cache::Access, L>,
        Kind::PaxosValue => deal::<paxos::Promises, L>,
        Kind::CommitTimeout => deal::<commit::Doubt, L>,
        Kind::QuorumRead => deal::<quorums::Replicas, L>,
    }
}
