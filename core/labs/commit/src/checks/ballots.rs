//! The checks of a replicated decision. They find out what is chosen from the acceptors' disks.

use std::collections::BTreeMap;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::{Checks, Delivery, Judge, Record};
use crate::Check;
use crate::protocol::acceptor::{Acceptor, Instance};
use crate::protocol::{Ballot, Body, Disk, Outcome, Vote};

/// The history of one transaction's instance of Paxos.
#[derive(Clone, Debug, Default)]
pub(super) struct Ballots {
    /// Each acceptor's promise and vote on disk.
    disks: BTreeMap<NodeId, Instance>,
    ballots: SharedMap<Ballot, Tally>,
}

/// The history of one ballot.
#[derive(Clone, Debug, Default)]
struct Tally {
    /// The promises that have reached the proposer, each with the vote that it reported.
    promises: BTreeMap<NodeId, Option<Vote>>,
    /// The value that was proposed.
    value: Option<Outcome>,
    /// The acceptors that have voted for it.
    voters: NodeSet,
}

impl Ballots {
    /// Changes the history of a ballot.
    fn update<R>(&mut self, ballot: Ballot, change: impl FnOnce(&mut Tally) -> R) -> R {
        let mut tally = self.ballots.remove(&ballot).unwrap_or_default();
        let result = change(&mut tally);
        self.ballots.insert(ballot, tally);
        result
    }
}

impl Checks {
    /// Records and checks the promises and votes that have reached an acceptor's disk.
    pub(super) fn observe_acceptor(
        &mut self,
        node: NodeId,
        memory: &Acceptor,
        disk: &Acceptor,
        judge: &mut Judge<'_, '_>,
    ) {
        self.voting.retain(|&(acceptor, id)| {
            let Some(record) = self.records.get_mut(&id).filter(|_| acceptor == node) else {
                return true;
            };
            let now = disk.instance(id);
            let before = record.ballots.disks.insert(node, now).unwrap_or_default();
            let voted_in = |instance: Instance| instance.vote.map(|vote| vote.ballot);
            let is_kept = now.promised >= before.promised.max(voted_in(now))
                && (now.vote == before.vote || voted_in(now) >= before.promised);
            judge.require(is_kept, Check::TakeoverSafe, node);
            if let Some(vote) = now.vote.filter(|_| now.vote != before.vote) {
                judge.count_vote(record, node, vote);
            }
            memory.instance(id) != now
        });
    }
}

impl Judge<'_, '_> {
    /// Counts an acceptor's vote. A value is chosen once a majority has voted for it in one ballot.
    fn count_vote(&mut self, record: &mut Record, acceptor: NodeId, vote: Vote) {
        let voters = record.ballots.update(vote.ballot, |tally| {
            tally.voters = tally.voters.with(acceptor);
            tally.voters
        });
        if self.is_majority(voters.len() as usize) {
            self.decide(record, vote.value);
        }
    }

    /// Tells whether this many acceptors are a majority, without asking the protocol.
    pub(super) const fn is_majority(&self, acceptors: usize) -> bool {
        acceptors > self.setup.acceptors.len() as usize / 2
    }

    /// Checks a message between a proposer and an acceptor.
    pub(super) fn check_ballot(&mut self, record: &mut Record, delivery: Delivery) {
        let Delivery { from, message, .. } = delivery;
        let disk = record.ballots.disks.get(&from).copied().unwrap_or_default();
        let holds = match message.body {
            // The proposer's round is on disk, so that a restart cannot reuse the ballot.
            Body::NewBallot(ballot) => matches!(self.world.node(from).disk(),
                Some(Disk::Participant(account)) if account.round >= ballot.round),
            // The promise is on disk, and it hides no vote in a lower ballot.
            Body::Promise(ballot, vote) => {
                record.ballots.update(ballot, |tally| tally.promises.insert(from, vote));
                let is_current = disk.vote.is_none_or(|it| it.ballot >= ballot || Some(it) == vote);
                disk.promised >= Some(ballot) && is_current
            }
            // One sync can cover this vote and a later one, so the disk may never show this one.
            Body::Accepted(vote) => {
                self.count_vote(record, from, vote);
                disk.vote.is_some_and(|it| it.ballot >= vote.ballot)
            }
            Body::Accept(proposal) => {
                if proposal.value == Outcome::Committed {
                    self.blame(Check::AllPrepared, record.all_but(record.prepared));
                }
                record.ballots.update(proposal.ballot, |tally| {
                    *tally.value.get_or_insert(proposal.value) == proposal.value
                        && proposal.ballot.server == from
                        && (proposal.ballot.round == 0 && from == self.setup.coordinator
                            || self.is_justified(tally, proposal.value))
                })
            }
            _ => return,
        };
        self.require(holds, Check::TakeoverSafe, from);
    }

    /// Tells whether some majority of the promises reports `value` as its highest vote, or reports
    /// no vote (*Paxos Made Simple*, P2c).
    fn is_justified(&self, tally: &Tally, value: Outcome) -> bool {
        let reports = || tally.promises.values();
        let mut fitting = reports().filter(|report| report.is_none_or(|vote| vote.value == value));
        fitting.any(|highest| self.is_majority(reports().filter(|it| *it <= highest).count()))
    }
}
