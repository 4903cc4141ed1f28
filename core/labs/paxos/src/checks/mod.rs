//! The checks of the Paxos lab.
//!
//! The checker follows each server's journal twice: as it is written, to see a broken rule in the
//! step that breaks it, and as it is synced, to know which promises and votes count.

mod ledger;
mod oracle;
mod progress;

pub use ledger::{BallotRecord, Ledger, Proposal};
pub use oracle::Oracle;

use lockstep_framework::lab::declared::{
    Assumption, Checker, Config, Names, Observed, ObservedNode, Report,
};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::exchange::Exchange;
use lockstep_raft::message::Reply;

use super::picture::Milestones;
use super::protocol::synod::{Ballot, Vote};
use super::protocol::{Cluster, Command, Letter, Message, Record, Role, Server, Slot};
use super::{Check, cluster};
use progress::Progress;

/// A position in a server's journal.
#[derive(Clone, Copy, Debug, Default)]
struct Cursor {
    /// The number of records that have been read.
    records: usize,
    /// The highest ballot that the server has promised or voted in up to there.
    floor: Option<Ballot>,
}

/// The checker's record of one server.
#[derive(Clone, Copy, Debug, Default)]
struct Watch {
    is_down: bool,
    disks_destroyed: u64,
    written: Cursor,
    synced: Cursor,
    /// The number of its applied slots that have been checked.
    applied: Slot,
    /// The ballot that it had under way after its last step.
    ballot: Option<Ballot>,
    /// Its highest ballot that has reached its disk or another server.
    used: Option<Ballot>,
}

/// The checker of the Paxos lab.
#[derive(Clone, Debug)]
pub struct Checks {
    /// The configuration.
    pub cluster: Cluster,
    /// The record of ballots, proposals and votes.
    pub ledger: Ledger,
    /// The independent store.
    pub oracle: Oracle,
    /// The number of ballots that have been begun.
    pub ballots_begun: u64,
    /// The moments that the timeline marks.
    pub milestones: Milestones,
    watches: Vec<Watch>,
    progress: Progress,
    /// The servers that have lied.
    liars: NodeSet,
    /// For each slot, the first value that an honest server has learned since the first lie.
    learned: SharedMap<Slot, (Command, NodeId)>,
    /// Whether the message of the current step can tell its receiver what is chosen.
    is_told: bool,
    /// The violations of the current step.
    violations: Vec<(Check, NodeSet)>,
}

/// Returns the highest ballot whose owner is up and in phase 2.
#[must_use]
pub fn leader(world: &Observed<'_, Server>) -> Option<Ballot> {
    let roles = world.nodes().filter(|node| node.up).map(|node| &node.process().role);
    roles.filter(|role| matches!(role, Role::Leading(_))).filter_map(Role::ballot).max()
}

impl Checks {
    /// Returns the highest ballot that a server's disk has ever promised or voted in.
    #[must_use]
    pub fn floor(&self, server: NodeId) -> Option<Ballot> {
        self.watches[server.index()].synced.floor
    }

    /// Records a violation by `node` unless the rule `holds`.
    fn require(&mut self, holds: bool, check: Check, node: NodeId) {
        if !holds {
            self.violations.push((check, NodeSet::of(node)));
        }
    }

    /// Checks a promise: it is on disk, and reports exactly the acceptor's last votes.
    fn check_promise(&mut self, from: NodeId, ballot: Ballot, votes: &[(Slot, Vote<Command>)]) {
        let record = self.ledger.ballot_mut(ballot);
        record.heard = record.heard.with(from);
        let (first, is_durable) = (record.first, record.promised.contains(from));
        let cast = (first..=self.ledger.last_proposed())
            .filter_map(|slot| Some((slot, self.ledger.vote_before(slot, from, ballot)?)));
        // Twins can ask about different slots in one ballot.
        let is_complete = cast.eq(votes.iter().cloned()) || self.liars.contains(ballot.server);
        self.require(is_durable && is_complete, Check::PromiseKept, from);
    }

    /// Checks a proposal, seen in an `Accept` or in a vote.
    fn check_proposal(&mut self, slot: Slot, proposal: &Vote<Command>) {
        let Vote { ballot, ref value } = *proposal;
        let known = self.ledger.proposals.get(&(slot, ballot));
        if known.is_some_and(|known| known.value == *value) {
            return;
        }
        let is_safe = known.is_none() && self.ledger.allows(slot, proposal, self.cluster.quorums);
        self.require(is_safe, Check::ProposalSafe, ballot.server);
        let proposal =
            Proposal { value: value.clone(), voters: NodeSet::EMPTY, heard: NodeSet::EMPTY };
        self.ledger.proposals.insert((slot, ballot), proposal);
        let record = self.ledger.ballot_mut(ballot);
        record.last = record.last.max(slot);
    }

    /// Checks the slot of a proposal that its leader has just made.
    fn check_order(&mut self, slot: Slot, proposal: &Vote<Command>, window: u64) {
        let (ledger, ballot, prefix) = (&self.ledger, proposal.ballot, self.oracle.prefix);
        let last = ledger.ballots.get(&ballot).map_or(0, |record| record.last);
        let skips = (last.max(prefix) + 1..slot).any(|open| ledger.chosen(open).is_empty());
        // The window limits only new commands, not what a new leader has to finish.
        let is_too_far = slot > prefix + window
            && proposal.value != Command::NoOp
            && !ledger.is_contested(slot, ballot);
        self.require(!skips && !is_too_far, Check::ProposedInOrder, ballot.server);
    }

    /// Checks a value that a server has just learned. Unless another server has told it, it must
    /// have heard a quorum of votes in its own last ballot: being right by chance is not enough.
    fn check_learned(&mut self, id: NodeId, slot: Slot, value: &Command) {
        if !self.liars.is_empty() {
            return self.check_agreement(id, slot, value);
        }
        let own = self.watches[id.index()].used;
        let own = || own.and_then(|ballot| self.ledger.proposals.get(&(slot, ballot)));
        let has_proof =
            self.is_told || own().is_some_and(|own| own.heard.len() >= self.cluster.quorums.phase2);
        // A leader's prefix vouches for its own proposals, so one that goes on must not have lost.
        let current = self.watches[id.index()].ballot;
        let proposal = current.and_then(|ballot| self.ledger.proposals.get(&(slot, ballot)));
        let has_lost = proposal.is_some_and(|proposal| proposal.value != *value);
        let holds = has_proof && !has_lost && self.ledger.is_chosen(slot, value);
        self.require(holds, Check::LearnedWasChosen, id);
    }

    /// Checks that honest servers learn the same value. Once a server has lied, this replaces
    /// counting votes, since the ledger misses those of a second twin.
    fn check_agreement(&mut self, id: NodeId, slot: Slot, value: &Command) {
        if self.liars.contains(id) {
            return;
        }
        self.ledger.add_learned(slot, value);
        self.oracle.advance(&self.ledger);
        match self.learned.get(&slot).filter(|(_, by)| !self.liars.contains(*by)) {
            None => drop(self.learned.insert(slot, (value.clone(), id))),
            Some((first, _)) if first == value => {}
            Some((_, by)) => {
                self.violations.push((Check::OneValueChosen, NodeSet::of(*by).with(id)))
            }
        }
    }

    /// Starts over where a crash has discarded a server's memory, or its disk.
    fn notice_crash(&mut self, node: &ObservedNode<'_, Server>) {
        let watch = &mut self.watches[node.id.index()];
        let is_replaced = watch.disks_destroyed != node.disks_destroyed();
        if is_replaced {
            watch.synced.records = 0;
        }
        if is_replaced || !node.up && !watch.is_down {
            (watch.written, watch.applied, watch.ballot) = (watch.synced, 0, None);
            self.progress.on_crash(node.id);
        }
        (watch.is_down, watch.disks_destroyed) = (!node.up, node.disks_destroyed());
    }

    /// Enters the promises and votes that have just reached a server's disk into the ledger.
    fn read_synced(&mut self, node: &ObservedNode<'_, Server>) {
        let (Some(disk), id) = (node.disk(), node.id) else { return };
        let Cursor { records, mut floor } = self.watches[id.index()].synced;
        for record in disk.journal.iter_from(records) {
            match record {
                Record::Promised(ballot) => {
                    floor = floor.max(Some(*ballot));
                    let record = self.ledger.ballot_mut(*ballot);
                    record.promised = record.promised.with(id);
                    if ballot.server == id {
                        record.heard = record.heard.with(id);
                        self.mark_used(*ballot);
                    }
                }
                Record::Voted(slot, vote) => {
                    floor = floor.max(Some(vote.ballot));
                    self.count_vote(*slot, id, vote);
                    if vote.ballot.server == id {
                        self.ledger.hear_vote(*slot, id, vote.ballot);
                    }
                }
                Record::Learned(..) => {}
            }
        }
        self.watches[id.index()].synced = Cursor { records: disk.journal.len(), floor };
    }

    /// Counts a durable vote. If that chooses a value, it must be the first, and asked for.
    fn count_vote(&mut self, slot: Slot, acceptor: NodeId, vote: &Vote<Command>) {
        let Cluster { quorums, has_log, .. } = self.cluster;
        if !has_log {
            self.ledger.overwrite_above(acceptor, vote.ballot);
        }
        let Some(voters) = self.ledger.add_vote(slot, acceptor, vote, quorums) else { return };
        let is_second = self.ledger.chosen(slot).len() > 1 && self.liars.is_empty();
        if is_second || !self.oracle.was_asked_for(&vote.value, has_log) {
            self.violations.push((Check::OneValueChosen, voters));
        }
        self.oracle.advance(&self.ledger);
    }

    fn mark_used(&mut self, ballot: Ballot) {
        let used = &mut self.watches[ballot.server.index()].used;
        *used = (*used).max(Some(ballot));
    }

    /// Checks that a ballot which a server has just begun is its own, and new.
    fn read_ballot(&mut self, id: NodeId, server: &Server) {
        let watch = &mut self.watches[id.index()];
        let before = std::mem::replace(&mut watch.ballot, server.role.ballot());
        let Some(ballot) = watch.ballot else { return };
        if before != Some(ballot) {
            let is_fresh = ballot.server == id && Some(ballot) > watch.used;
            self.require(is_fresh, Check::BallotFresh, id);
            self.ballots_begun += 1;
            let record = self.ledger.ballot_mut(ballot);
            (record.wanted, record.heard) = (server.wants, NodeSet::EMPTY);
            record.quorum = NodeSet::EMPTY;
        }
        if matches!(server.role, Role::Leading(_))
            && self.ledger.ballots.get(&ballot).is_some_and(|record| record.quorum.is_empty())
        {
            let record = self.ledger.ballot_mut(ballot);
            record.quorum = record.heard;
        }
    }

    /// Checks the records that a server has just written.
    fn read_written(&mut self, node: &ObservedNode<'_, Server>, server: &Server) {
        let (id, journal) = (node.id, &server.disk.journal);
        let Cursor { records, mut floor } = self.watches[id.index()].written;
        for record in journal.iter_from(records) {
            let ballot = match record {
                Record::Promised(ballot) => *ballot,
                Record::Voted(slot, vote) => {
                    if vote.ballot.server == id {
                        self.check_order(*slot, vote, server.window);
                    }
                    self.check_proposal(*slot, vote);
                    vote.ballot
                }
                Record::Learned(slot, value) => {
                    self.check_learned(id, *slot, value);
                    continue;
                }
            };
            self.require(Some(ballot) >= floor, Check::PromiseKept, id);
            floor = floor.max(Some(ballot));
        }
        self.watches[id.index()].written = Cursor { records: journal.len(), floor };
        // A server without its disk has forgotten its promise, but keeps it by never voting.
        self.require(
            server.promised >= floor || node.disks_destroyed() > 0,
            Check::PromiseKept,
            id,
        );
    }

    /// Checks the slots that a server has just applied, or has restored from its disk.
    fn read_applied(&mut self, id: NodeId, server: &Server) {
        let applied = server.learner.applied();
        let checked = std::mem::replace(&mut self.watches[id.index()].applied, applied);
        let mut has_written = false;
        for slot in checked + 1..=applied {
            let value = server.learner.get(slot);
            has_written |= value.is_some_and(oracle::is_write);
            let is_chosen = value.is_some_and(|value| self.ledger.is_chosen(slot, value));
            self.require(is_chosen, Check::LearnedWasChosen, id);
        }
        // Only a leader answers, so a follower's wrong store shows nowhere else.
        if has_written {
            let is_wrong = self.oracle.contradicts(applied, &server.learner.store);
            self.require(!is_wrong, Check::StoresAgree, id);
        }
    }
}

impl Checker<Server> for Checks {
    fn new(names: Names, config: &Config) -> Self {
        Self {
            cluster: cluster(names, config),
            ledger: Ledger::default(),
            oracle: Oracle::default(),
            ballots_begun: 0,
            milestones: Milestones::default(),
            watches: vec![Watch::default(); names.servers.into()],
            progress: Progress::default(),
            liars: NodeSet::EMPTY,
            learned: SharedMap::default(),
            is_told: false,
            violations: Vec::new(),
        }
    }

    fn before_delivery(&mut self, from: NodeId, to: NodeId, message: &Message) {
        match *message {
            Message::Prepare { ballot, first } => {
                self.ledger.ballot_mut(ballot).first = first;
                self.mark_used(ballot);
            }
            Message::Promise { ballot, ref votes } => self.check_promise(from, ballot, votes),
            Message::Accept { ballot, slot, ref value, .. } => {
                self.is_told = true;
                self.check_proposal(slot, &Vote { ballot, value: value.clone() });
            }
            Message::Accepted { ballot, slot } => {
                let is_durable = self.ledger.hear_vote(slot, from, ballot);
                self.require(is_durable, Check::PromiseKept, from);
            }
            Message::Client(Exchange::Request { request, ref operation, .. }) => {
                self.oracle.add_request(from, request, operation);
                self.progress.on_request(from, to, request);
            }
            Message::Client(Exchange::Answer { request, ref reply, .. }) => {
                if let Reply::Applied(answer) = reply {
                    let is_right = self.oracle.answer(to, request) == Some(answer);
                    self.require(is_right, Check::AppliedInOrder, from);
                }
                self.progress.on_reply(from, to, request, reply);
            }
            Message::Chosen { .. } | Message::Heartbeat { .. } => self.is_told = true,
            Message::Nack { .. } | Message::Fetch { .. } => {}
        }
    }

    fn before_request(&mut self, node: NodeId, value: &Letter) {
        self.oracle.add_letter(*value);
        self.progress.on_proposal(node);
    }

    fn observe(&mut self, world: &Observed<'_, Server>, report: &mut Report<'_>) {
        self.liars = world.liars();
        // Paxos assumes that no server lies (section 2.1).
        if !self.liars.is_empty() {
            report.too_many_liars();
        }
        for node in world.changed() {
            let server = node.process();
            self.notice_crash(&node);
            self.read_synced(&node);
            self.read_ballot(node.id, server);
            self.read_written(&node, server);
            self.read_applied(node.id, server);
            self.milestones.observe(world.now_us(), node.id, server, &self.ledger);
        }
        self.is_told = false;
        // Quorums that need not intersect excuse a second value, and the answers that follow it.
        let is_forked = self.ledger.max_values > 1 && !self.cluster.quorums_intersect();
        // These checks would blame honest servers for relying on votes that the ledger has missed.
        let needs_all_votes = [
            Check::ProposalSafe,
            Check::ProposedInOrder,
            Check::LearnedWasChosen,
            Check::AppliedInOrder,
            Check::StoresAgree,
        ];
        self.violations
            .retain(|(check, _)| self.liars.is_empty() || !needs_all_votes.contains(check));
        for (check, nodes) in self.violations.drain(..) {
            let is_excused = is_forked
                && matches!(
                    check,
                    Check::OneValueChosen | Check::AppliedInOrder | Check::StoresAgree
                );
            let broken = is_excused.then_some(Assumption::QuorumsDisjoint);
            report.fail_unless(broken, check, nodes.iter().collect());
        }
        self.progress.observe((&self.cluster, &self.ledger), world, report);
    }

    fn waiting_since_us(&self, _: usize, _: &Observed<'_, Server>) -> Option<u64> {
        self.progress.asked_us
    }

    fn needed_clients(&self, _: usize, _: &Observed<'_, Server>) -> Option<NodeSet> {
        Some(NodeSet::EMPTY)
    }

    fn obstacle(&self, world: &Observed<'_, Server>) -> Option<Assumption> {
        progress::excuse(&self.cluster, true, world)
    }
}
