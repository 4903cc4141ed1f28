//! A server's disk: a journal that is only appended to, and replayed after a crash.

use lockstep_kernel::shared::SharedList;

use super::synod::{Ballot, Vote};
use super::{Bug, Command, Context, Server, Slot};

/// An entry of the journal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Record {
    /// The acceptor has promised a ballot.
    Promised(Ballot),
    /// The acceptor has voted.
    Voted(Slot, Vote<Command>),
    /// The learner has learned a value. Safety does not need this record; it saves asking again.
    Learned(Slot, Command),
}

/// The content of a disk. The default is the empty disk that replaces a destroyed one.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Disk {
    /// Whether this is the disk that the server was founded with.
    pub is_original: bool,
    /// The records, oldest first.
    pub journal: SharedList<Record>,
}

impl Server {
    /// Tells whether the server may promise, vote and propose. After the loss of its disk it cannot
    /// know what it has promised, so it only learns (Chandra, Griesemer and Redstone, *Paxos Made
    /// Live*, section 5.1).
    pub(crate) fn may_vote(&self) -> bool {
        self.disk.is_original || self.bugs.has(Bug::EmptyDiskVotes)
    }

    /// Writes a record. Later messages wait until it is on disk (section 2.5).
    pub(super) fn write(&mut self, record: Record, context: &mut Context<'_>) {
        // Put each promise and vote on disk before any message tells of it (Paxos Made
        // Simple §2.5).
        self.disk.journal.push(record);
        // Rule: persist
        context.persist(self.disk.clone());
    }

    /// Restores the state that a record stands for.
    pub(super) fn replay(&mut self, record: &Record) {
        match record {
            Record::Promised(_) if self.bugs.has(Bug::PromiseForgotten) => {}
            Record::Promised(ballot) => self.promised = Some(*ballot),
            Record::Voted(slot, vote) => {
                if !self.bugs.has(Bug::VoteKeepsPromise) {
                    self.promised = Some(vote.ballot);
                }
                self.votes.insert(*slot, vote.clone());
            }
            Record::Learned(slot, value) => {
                // The server's own vote may be for a value that lost, so the record has the value.
                let stale = self.votes.get(slot).filter(|_| self.bugs.has(Bug::StaleVoteLearned));
                self.learner.insert(*slot, stale.map_or(value, |vote| &vote.value).clone());
                while self.learner.apply_next().is_some() {}
            }
        }
    }
}
