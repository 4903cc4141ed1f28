//! The checker's own record of every ballot, proposal and vote.
//!
//! It is filled from delivered messages and from disks, and never from a proposer's tallies. So it
//! knows that a value is chosen at the moment when the deciding vote reaches a disk, which is
//! before any server can know.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use crate::protocol::synod::{Ballot, Vote};
use crate::protocol::{Command, Letter, Quorums, Slot};

/// A ballot below all that a server can begin.
const LOWEST: Ballot = Ballot { round: 0, server: NodeId(0) };

/// The history of a ballot.
#[derive(Clone, Debug, Default)]
pub struct BallotRecord {
    /// The value that its owner wanted, in single decree.
    pub wanted: Option<Letter>,
    /// The first slot that its `Prepare` asks about.
    pub first: Slot,
    /// The acceptors whose promise is on disk.
    pub promised: NodeSet,
    /// The acceptors whose promise has reached its owner.
    pub heard: NodeSet,
    /// The acceptors whose promise had reached its owner when phase 2 began.
    pub quorum: NodeSet,
    /// The acceptors that have replaced their vote by one in a lower ballot, in single decree.
    pub overwritten: NodeSet,
    /// The highest slot with a proposal in this ballot.
    pub last: Slot,
}

/// A value that was proposed for one slot in one ballot.
#[derive(Clone, Debug)]
pub struct Proposal {
    /// The value.
    pub value: Command,
    /// The acceptors whose vote is on disk.
    pub voters: NodeSet,
    /// The acceptors whose vote has reached the proposer.
    pub heard: NodeSet,
}

/// The record of a run.
#[derive(Clone, Debug, Default)]
pub struct Ledger {
    /// Every ballot that has been begun.
    pub ballots: SharedMap<Ballot, BallotRecord>,
    /// Every proposal.
    pub proposals: SharedMap<(Slot, Ballot), Proposal>,
    /// Every vote that has reached a disk, even if the disk has since been destroyed.
    votes: SharedMap<(Slot, NodeId, Ballot), Command>,
    /// The different values chosen in each slot, each with the first ballot that chose it.
    chosen: SharedMap<Slot, Vec<Vote<Command>>>,
    /// The greatest number of different values that are chosen in one slot.
    pub max_values: usize,
}

impl Ledger {
    /// Returns the different values that are chosen in a slot: one at most, if all is well.
    #[must_use]
    pub fn chosen(&self, slot: Slot) -> &[Vote<Command>] {
        self.chosen.get(&slot).map_or(&[], Vec::as_slice)
    }

    /// Tells whether `value` is chosen in a slot.
    #[must_use]
    pub fn is_chosen(&self, slot: Slot, value: &Command) -> bool {
        self.chosen(slot).iter().any(|chosen| chosen.value == *value)
    }

    /// Returns the highest slot with a chosen value, or 0.
    #[must_use]
    pub fn last_chosen(&self) -> Slot {
        self.chosen.keys().next_back().map_or(0, |slot| *slot)
    }

    /// Returns the highest slot with a proposal, or 0.
    #[must_use]
    pub fn last_proposed(&self) -> Slot {
        self.proposals.keys().next_back().map_or(0, |(slot, _)| *slot)
    }

    /// Returns the acceptors that have voted in a slot and a ballot.
    #[must_use]
    pub fn voters(&self, slot: Slot, ballot: Ballot) -> NodeSet {
        self.proposals.get(&(slot, ballot)).map_or(NodeSet::EMPTY, |proposal| proposal.voters)
    }

    /// Returns the vote that an acceptor's promise for `ballot` must report for a slot: its last in
    /// a lower ballot. After the promise it casts no such vote, so the result no longer changes.
    #[must_use]
    pub fn vote_before(
        &self,
        slot: Slot,
        acceptor: NodeId,
        ballot: Ballot,
    ) -> Option<Vote<Command>> {
        let mut votes = self.votes.range((slot, acceptor, LOWEST)..(slot, acceptor, ballot));
        votes
            .next_back()
            .map(|((.., ballot), value)| Vote { ballot: *ballot, value: value.clone() })
    }

    /// Records that a vote reaches its proposer. Returns `false` if it is not on disk.
    pub(super) fn hear_vote(&mut self, slot: Slot, acceptor: NodeId, ballot: Ballot) -> bool {
        if let Some(proposal) = self.proposals.get_mut(&(slot, ballot)) {
            proposal.heard = proposal.heard.with(acceptor);
        }
        self.votes.contains_key(&(slot, acceptor, ballot))
    }

    /// Tells whether a lower ballot has a proposal for the slot.
    pub(super) fn is_contested(&self, slot: Slot, ballot: Ballot) -> bool {
        self.proposals.range((slot, LOWEST)..(slot, ballot)).next().is_some()
    }

    /// Tells whether the promises that a ballot's owner has received allow it to propose `value`:
    /// in some quorum of them, no vote is reported, or the highest is for `value`.
    pub(super) fn allows(&self, slot: Slot, proposal: &Vote<Command>, quorums: Quorums) -> bool {
        let Vote { ballot, ref value } = *proposal;
        let heard = self.ballots.get(&ballot).map_or(NodeSet::EMPTY, |record| record.heard);
        if !self.is_contested(slot, ballot) {
            return heard.len() >= quorums.phase1;
        }
        let reports = || heard.iter().map(|it| (it, self.vote_before(slot, it, ballot)));
        let alike = reports().filter_map(|(_, vote)| vote.filter(|vote| vote.value == *value));
        let highest = alike.map(|vote| vote.ballot).max();
        let fitting = reports().filter(|(_, vote)| vote.as_ref().map(|it| it.ballot) <= highest);
        fitting.map(|(acceptor, _)| acceptor).collect::<NodeSet>().len() >= quorums.phase1
    }

    /// Returns the record of a ballot for editing, and creates it if needed.
    pub(super) fn ballot_mut(&mut self, ballot: Ballot) -> &mut BallotRecord {
        if !self.ballots.contains_key(&ballot) {
            self.ballots.insert(ballot, BallotRecord::default());
        }
        self.ballots.get_mut(&ballot).expect("the record has just been created")
    }

    /// Records which votes of a single decree a new vote in a lower ballot replaces.
    pub(super) fn overwrite_above(&mut self, acceptor: NodeId, ballot: Ballot) {
        let own = self.votes.range((1, acceptor, ballot)..(2, NodeId(0), LOWEST));
        let own = own.map(|(key, _)| *key).take_while(|key| key.1 == acceptor);
        let higher: Vec<Ballot> = own.map(|key| key.2).collect();
        // A vote that is already known has only been written again.
        if higher.first() != Some(&ballot) {
            for ballot in higher {
                let record = self.ballot_mut(ballot);
                record.overwritten = record.overwritten.with(acceptor);
            }
        }
    }

    /// Records a vote that has reached a disk. Returns the voters if it makes a new value chosen.
    pub(super) fn add_vote(
        &mut self,
        slot: Slot,
        acceptor: NodeId,
        vote: &Vote<Command>,
        quorums: Quorums,
    ) -> Option<NodeSet> {
        self.votes.insert((slot, acceptor, vote.ballot), vote.value.clone());
        let proposal = self.proposals.get_mut(&(slot, vote.ballot));
        let proposal = proposal.filter(|proposal| proposal.value == vote.value)?;
        proposal.voters = proposal.voters.with(acceptor);
        let voters = proposal.voters;
        if voters.len() < quorums.phase2 || self.is_chosen(slot, &vote.value) {
            return None;
        }
        self.choose(slot, vote);
        Some(voters)
    }

    /// Takes a value for chosen because an honest server has learned it. Among liars a quorum
    /// cannot be counted on the disks: a second twin has none.
    pub(super) fn add_learned(&mut self, slot: Slot, value: &Command) {
        if self.is_chosen(slot, value) {
            return;
        }
        let votes = self.votes.range((slot, NodeId(0), LOWEST)..(slot + 1, NodeId(0), LOWEST));
        let ballots = votes.filter(|(_, voted)| *voted == value).map(|((.., ballot), _)| *ballot);
        if let Some(ballot) = ballots.max() {
            self.choose(slot, &Vote { ballot, value: value.clone() });
        }
    }

    fn choose(&mut self, slot: Slot, vote: &Vote<Command>) {
        let values = [self.chosen(slot), std::slice::from_ref(vote)].concat();
        self.max_values = self.max_values.max(values.len());
        self.chosen.insert(slot, values);
    }
}
