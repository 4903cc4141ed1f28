//! The register of kinds, and their dealers. Each dealer names the misconceptions that it aims at.

mod cache;
mod clocks;
mod commit;
pub mod history;
mod locks;
mod paxos;
mod pbft;
mod quorums;
mod raft;

use lockstep_framework::lab::{Choice, Lab};
use lockstep_kernel::enums::variants;
use lockstep_words::{Translator, text};
use strum::VariantArray;

pub use self::history::Operation;
use super::dealer::{Dealer, deal, shape};
use super::own::pose;
use super::script::Script;
use super::{Address, Answer, Deal, Lesson, Posed};

/// A kind of problem. Seeds are derived from its index: **never reordered.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, VariantArray)]
pub enum Kind {
    /// Row `raft-vote` of `problem-kinds`: Who votes for this candidate? Misconceptions: the longer
    /// log wins; a tie refuses.
    RaftVote,
    /// Row `raft-win` of `problem-kinds`: Who can win an election? Misconceptions: only the best
    /// log; the longer logs.
    RaftWin,
    /// Row `raft-append` of `problem-kinds`: Which entries does a follower remove on
    /// `AppendEntries`? Misconceptions: it checks only the index; it always cuts its log; it never
    /// does.
    RaftAppend,
    /// Row `raft-commit` of `problem-kinds`: How far may the leader commit? Misconceptions: any
    /// entry on a majority; only what all have; a majority without the leader.
    RaftCommit,
    /// Row `linearizable` of `problem-kinds`: Which read is the first that is impossible?
    /// Misconceptions: the order of the calls decides; anything goes during a write.
    Linearizable,
    /// Row `lock-request` of `problem-kinds`: Grant, wait or deadlock? No request overtakes
    /// another. Misconceptions: a reader may overtake; every chain of waits is a deadlock.
    LockRequest,
    /// Row `mesi-access` of `problem-kinds`: Which states and messages follow an access, in MESI
    /// with a directory? Misconceptions: a lone reader gets Shared; the other copies stay.
    MesiAccess,
    /// Row `paxos-value` of `problem-kinds`: Which value must be proposed? Misconceptions: the
    /// proposer's own; the commonest; the first.
    PaxosValue,
    /// Row `commit-timeout` of `problem-kinds`: Does a participant commit, abort or wait after a
    /// timeout? Misconceptions: yes votes mean commit; silence means abort; it is always blocked.
    CommitTimeout,
    /// Row `quorum-read` of `problem-kinds`: What can this read return? Misconceptions: always the
    /// newest value; the commonest; any.
    QuorumRead,
    /// Row `clock-stamp` of `problem-kinds`: Which Lamport stamp and vector does an event get?
    /// Misconceptions: a receiver only counts on; all that is earlier in real time counts.
    ClockStamp,
    /// Row `concurrent` of `problem-kinds`: Which events are concurrent with this one?
    /// Misconceptions: those with the same Lamport stamp; all that no single arrow joins to it.
    Concurrent,
    /// Row `consistent-cut` of `problem-kinds`: Which events keep this cut from being consistent?
    /// Misconceptions: only the receipt must leave; no message may be in flight.
    ConsistentCut,
    /// Row `bus-accesses` of `problem-kinds`: What goes over the bus in several accesses, and which
    /// states follow? Misconceptions: a lone reader gets Shared; a Shared copy is written without
    /// the bus.
    BusAccesses,
    /// Row `pbft-phase` of `problem-kinds`: Is a PBFT replica waiting, prepared or decided?
    /// Misconceptions: any request's votes count; a repeated vote counts twice; one phase is
    /// enough.
    PbftPhase,
    /// Row `commit-restart` of `problem-kinds`: What becomes of a transfer at a node that restarts?
    /// Misconceptions: the memory counts; a restart aborts.
    CommitRestart,
    /// Row `two-writers` of `problem-kinds`: The question of `linearizable`, with two writers and
    /// the same misconceptions.
    TwoWriters,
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
            Self::ClockStamp => ("clock-stamp", Lab::Broadcast, text!("Which stamps does it get?")),
            Self::Concurrent => {
                ("concurrent", Lab::Broadcast, text!("Which events are concurrent?"))
            }
            Self::ConsistentCut => {
                ("consistent-cut", Lab::Broadcast, text!("Is this cut consistent?"))
            }
            Self::BusAccesses => ("bus-accesses", Lab::Cache, text!("What goes over the bus?")),
            Self::PbftPhase => ("pbft-phase", Lab::Pbft, text!("Waiting, prepared or decided?")),
            Self::CommitRestart => {
                ("commit-restart", Lab::Commit, text!("What follows this restart?"))
            }
            Self::TwoWriters => {
                ("two-writers", Lab::Raft, text!("Two writers: which read is impossible?"))
            }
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

    /// Says in English what a lecturer's own run needs for this kind. The catalogues have the text.
    #[must_use]
    pub const fn needs(self) -> &'static str {
        match self {
            Self::RaftVote => {
                text!("It needs short logs, and a timeout of a server that reaches all others.")
            }
            Self::RaftWin => {
                text!("It needs short logs, one term, no leader and no cut link.")
            }
            Self::RaftAppend => {
                text!("It needs short logs, and an AppendEntries on its way from the leader.")
            }
            Self::RaftCommit => text!("It needs a leader with a short log."),
            Self::Linearizable | Self::TwoWriters => {
                text!("It needs two to eight reads and writes of one key, at distinct times.")
            }
            Self::LockRequest => {
                text!("It needs an idle client's request, and no deadlock before that.")
            }
            Self::MesiAccess => text!("It needs an access to a line of MESI caches at rest."),
            Self::PaxosValue => text!("It needs a proposal that gets a majority's promises."),
            Self::CommitTimeout => {
                text!(
                    "It needs two-phase commit, and a participant in doubt without its coordinator."
                )
            }
            Self::QuorumRead => text!("It needs running replicas whose versions are counters."),
            Self::ClockStamp | Self::Concurrent | Self::ConsistentCut => {
                text!(
                    "It needs a run of the broadcast lab with three to twelve sends and receipts."
                )
            }
            Self::BusAccesses => text!("It needs two to four accesses to one line, on a bus."),
            Self::PbftPhase => {
                text!("It needs a prepare or a commit on its way to a backup in view 0.")
            }
            Self::CommitRestart => {
                text!("It needs two-phase commit, and a transfer with a participant in doubt.")
            }
        }
    }

    /// Returns the name of a story on its subject. The kind belongs to that story's topics.
    #[must_use]
    pub const fn story(self) -> &'static str {
        match self {
            Self::RaftVote | Self::RaftWin => "first-election",
            Self::RaftAppend | Self::RaftCommit => "log-repair",
            Self::Linearizable | Self::TwoWriters => "local-read",
            Self::LockRequest => "lock-opposite-order",
            Self::MesiAccess | Self::BusAccesses => "cache-silent-upgrade",
            Self::PaxosValue => "paxos-chosen",
            Self::CommitTimeout | Self::CommitRestart => "commit-blocks",
            Self::QuorumRead => "quorums-meet",
            Self::ClockStamp | Self::Concurrent | Self::ConsistentCut => "broadcast-cut",
            Self::PbftPhase => "pbft-normal-case",
        }
    }
}

/// Evaluates an expression in which `$dealer` is the type of a kind's dealer.
macro_rules! with_dealer {
    ($kind:expr, $dealer:ident => $value:expr) => {
        with_dealer!($kind, $dealer => $value;
            RaftVote: raft::Vote,
            RaftWin: raft::Win,
            RaftAppend: raft::Append,
            RaftCommit: raft::Commit,
            Linearizable: history::History,
            LockRequest: locks::Table,
            MesiAccess: cache::Access,
            PaxosValue: paxos::Promises,
            CommitTimeout: commit::Doubt,
            QuorumRead: quorums::Replicas,
            ClockStamp: clocks::Stamps,
            Concurrent: clocks::Concurrent,
            ConsistentCut: clocks::Cut,
            BusAccesses: cache::Accesses,
            PbftPhase: pbft::Votes,
            CommitRestart: commit::Restart,
            TwoWriters: history::Writers
        )
    };
    ($kind:expr, $dealer:ident => $value:expr; $($variant:ident: $own:ty),+) => {
        match $kind {
            $(Kind::$variant => {
                type $dealer = $own;
                $value
            })+
        }
    };
}

/// A function that deals a kind, with the lessons of some answers.
type Deals<L> = fn(Address, &[Answer], L) -> (Deal, Vec<Lesson>);

/// Returns the function that deals a kind.
pub(super) fn dealer<L: Translator>(kind: Kind) -> Deals<L> {
    with_dealer!(kind, D => deal::<D, L>)
}

/// Tells whether the answers to two problems of one kind have the same shape.
pub(super) fn have_one_shape(one: Address, other: Address) -> bool {
    with_dealer!(one.kind, D => shape::<D>(one) == shape::<D>(other))
}

/// A function that poses a kind on a lecturer's own run.
type Poser<L> = fn(Script, &[Choice], Option<Answer>, L) -> Option<Posed>;

/// Returns the function that poses a kind.
pub(super) fn poser<L: Translator>(kind: Kind) -> Poser<L> {
    with_dealer!(kind, D => pose::<D, L>)
}

/// Returns the function that lists a kind's moves.
pub(super) fn mover(kind: Kind) -> fn(&Script) -> Option<Vec<Choice>> {
    with_dealer!(kind, D => D::moves)
}
