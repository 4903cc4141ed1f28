//! The checker's record of a run, built from disks and delivered messages.

use std::collections::VecDeque;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::ballots::Ballots;
use super::three_phase::Heard;
use crate::protocol::participant::Lock;
use crate::protocol::{Answer, Outcome, Transaction, TransactionId};

/// The number of entries that a list for the picture keeps.
const RECENT: usize = 8;

/// The history of one transaction.
#[derive(Clone, Debug)]
pub struct Record {
    /// The transaction.
    pub transaction: Transaction,
    /// The participants that have locked their account for it.
    pub locked: NodeSet,
    /// The participants whose yes vote has been on disk.
    pub prepared: NodeSet,
    /// The participants that have been pre-committed on disk.
    pub precommitted: NodeSet,
    /// The participants that have committed on disk.
    pub committed: NodeSet,
    /// The participants that have aborted on disk.
    pub aborted: NodeSet,
    /// The coordinator's logged commit or announced abort, or the acceptors' choice.
    pub decision: Option<Outcome>,
    /// The true time of the commit point: the first moment at which a disk held the commit, or a
    /// majority of the acceptors' disks a vote for it.
    pub commit_point_us: Option<u64>,
    /// The node whose disk that was, or that completed the majority.
    pub commit_point_node: Option<NodeId>,
    /// The first answer that has reached the client.
    pub told: Option<Answer>,
    /// The balances that a read may return: one for each time that it was delivered.
    pub(super) readable: Vec<u64>,
    pub(super) ballots: Ballots,
}

impl Record {
    pub(super) fn new(transaction: Transaction) -> Self {
        Self {
            transaction,
            locked: NodeSet::EMPTY,
            prepared: NodeSet::EMPTY,
            precommitted: NodeSet::EMPTY,
            committed: NodeSet::EMPTY,
            aborted: NodeSet::EMPTY,
            decision: None,
            commit_point_us: None,
            commit_point_node: None,
            told: None,
            readable: Vec::new(),
            ballots: Ballots::default(),
        }
    }

    /// Returns the participants that have this outcome on disk.
    #[must_use]
    pub const fn ended(&self, outcome: Outcome) -> NodeSet {
        match outcome {
            Outcome::Committed => self.committed,
            Outcome::Aborted => self.aborted,
        }
    }

    /// Tells whether this is the decision, or some participant's outcome.
    #[must_use]
    pub fn has(&self, outcome: Outcome) -> bool {
        self.decision == Some(outcome) || !self.ended(outcome).is_empty()
    }

    /// Returns the participants that are not among `nodes`.
    pub(super) const fn all_but(&self, nodes: NodeSet) -> NodeSet {
        self.transaction.participants().minus(nodes)
    }
}

/// The history of one participant.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// The true time at which it took its current lock.
    pub in_doubt_since_us: u64,
    /// The last transactions that its current lock has refused.
    pub refused: Recent<TransactionId>,
    /// The true time at which it last released a lock.
    pub(super) released_us: u64,
    /// Whether it has been down since it took its current lock.
    pub(super) has_crashed: bool,
    pub(super) heard: Heard,
    /// The lock in memory after the last step.
    pub(super) lock: Option<Lock>,
    /// The balance in memory after the last step.
    pub(super) balance: u64,
    /// The lock on disk after the last step.
    pub(super) disk_lock: Option<Lock>,
    /// The initial balance plus the changes of the transfers that have committed on its disk.
    pub(super) due_balance: i64,
    /// The number of outcomes that have reached its disk.
    pub(super) outcomes: usize,
    /// The transactions whose state on its disk may be about to change.
    pub(super) watched: Vec<TransactionId>,
}

/// The end of a list that may grow without bound.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Recent<T> {
    /// The last entries, oldest first.
    pub last: VecDeque<T>,
    /// The number of all entries.
    pub count: u64,
}

impl<T> Default for Recent<T> {
    fn default() -> Self {
        Self { last: VecDeque::new(), count: 0 }
    }
}

impl<T> Recent<T> {
    pub(super) fn push(&mut self, entry: T) {
        if self.last.len() == RECENT {
            self.last.pop_front();
        }
        self.last.push_back(entry);
        self.count += 1;
    }
}
