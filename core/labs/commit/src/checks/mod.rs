//! The checks of the commit lab.
//!
//! They read disks, locks, balances and delivered messages, and never a node's count of replies.
//! A step changes one node and concerns few transactions, and only those are looked at.

mod accounts;
mod ballots;
mod messages;
mod progress;
mod record;
mod three_phase;

pub use record::{Ledger, Recent, Record};

use std::collections::{BTreeMap, BTreeSet};

use lockstep_framework::check::outage::MAX_WAIT_US;
use lockstep_framework::lab::declared::{Assumption, Checker, Config, Names, Observed, Report};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;

use super::protocol::{
    Disk, Message, Node, NodeConfig, Outcome, Role, Transaction, TransactionId, Variant,
};
use super::{BALANCES, Check, setup};

/// The message delays from the payer's vote to the decision's arrival, in the slowest protocol.
const COMMIT_DELAYS: u64 = 6;

/// A message that a node has handled.
#[derive(Clone, Copy, Debug)]
struct Delivery {
    from: NodeId,
    to: NodeId,
    message: Message,
}

/// The checker of the commit lab.
#[derive(Clone, Debug)]
pub struct Checks {
    /// The run's nodes, protocol and timeouts.
    pub setup: NodeConfig,
    /// The history of each transaction that has reached a participant.
    pub records: SharedMap<TransactionId, Record>,
    /// The history of each participant.
    pub ledgers: Vec<Ledger>,
    /// The number of transactions that a lock has refused, once for each lock.
    pub refusals: u64,
    /// The last transactions that were answered.
    pub answered: Recent<TransactionId>,
    /// The last transfer that its payer has prepared.
    pub latest: Option<TransactionId>,
    /// The message of the current step.
    delivery: Option<Delivery>,
    /// The commit records on the coordinator's disk after the last step.
    logged: Vec<TransactionId>,
    /// For each client, the highest transaction that has reached the coordinator.
    highest: SharedMap<NodeId, TransactionId>,
    /// The unanswered transactions that have met no fault, and so must be answered. Each comes with
    /// `true` until it meets another reason to fail.
    undisturbed: BTreeMap<TransactionId, bool>,
    /// The unanswered transactions that have met no fault but pauses, and no other reason to fail.
    paused: BTreeSet<TransactionId>,
    /// The time at which the last of those was aborted.
    aborted_us: Option<u64>,
    /// The start of the first transaction that has met a fault, unless a later one has met none.
    disturbed_us: Option<u64>,
    /// The start of the last transaction.
    begun_us: u64,
    /// The acceptors whose disks may be about to change, each with the transaction.
    voting: Vec<(NodeId, TransactionId)>,
    /// Each client's oldest transaction without an answer, and the time since it is the oldest.
    unanswered: BTreeMap<NodeId, (TransactionId, u64)>,
}

/// Tells whether a transaction ends before any timeout if its messages take up to `delay_us`.
fn has_time(setup: NodeConfig, delay_us: u64, world: &Observed<'_, Node>) -> bool {
    let timeout_us = setup.vote_timeout_us.min(setup.decision_timeout_us);
    timeout_us > COMMIT_DELAYS * (delay_us + world.max_write_us())
}

/// The run after a step, and the place to report violations.
struct Judge<'a, 'b> {
    world: &'a Observed<'a, Node>,
    report: &'a mut Report<'b>,
    setup: NodeConfig,
}

impl Judge<'_, '_> {
    /// Returns the longest time from one node's step to the next that it causes.
    const fn hop_us(&self) -> u64 {
        self.world.recent_delay_us() + self.world.max_write_us()
    }

    /// Tells whether every message so far has arrived once, and well before any timeout.
    fn is_synchronous(&self) -> bool {
        self.world.asynchrony().is_none()
            && has_time(self.setup, self.world.max_delay_us(), self.world)
    }

    /// Tells whether the same is true of the messages of a new transaction.
    fn is_synchronous_now(&self) -> bool {
        self.world.is_synchronous_now()
            && has_time(self.setup, self.world.recent_delay_us(), self.world)
    }

    /// Tells whether that would be true without pauses.
    fn is_only_paused(&self) -> bool {
        self.world.is_only_paused()
            && has_time(self.setup, self.world.recent_delay_us(), self.world)
    }

    /// Returns the excuse of a destroyed disk. The coordinator of a replicated decision needs none.
    fn disk_loss(&self) -> Option<Assumption> {
        let is_replicated = self.setup.variant == Variant::Replicated;
        let mut lost = self.world.nodes().filter(|node| node.disks_destroyed() > 0);
        lost.any(|node| !is_replicated || node.id != self.setup.coordinator)
            .then_some(Assumption::DisksDestroyed)
    }

    /// Reports a violation by `nodes`, if there are any. Only a destroyed disk excuses it.
    fn blame(&mut self, check: Check, nodes: NodeSet) {
        self.blame_unless(None, check, nodes);
    }

    fn blame_unless(&mut self, excuse: Option<Assumption>, check: Check, nodes: NodeSet) {
        if !nodes.is_empty() {
            self.report.fail_unless(self.disk_loss().or(excuse), check, nodes.iter().collect());
        }
    }

    /// Reports a violation by `node`, unless the property holds.
    fn require(&mut self, holds: bool, check: Check, node: NodeId) {
        if !holds {
            self.blame(check, NodeSet::of(node));
        }
    }

    /// Returns the excuse of three-phase commit, which takes a silent node for crashed.
    fn wrong_suspicion(&self) -> Option<Assumption> {
        (self.setup.variant == Variant::ThreePhase && !self.is_synchronous())
            .then_some(Assumption::WrongSuspicion)
    }

    /// Checks a transaction whose decision or outcomes have changed.
    fn check_outcome(&mut self, record: &mut Record) {
        if !record.has(Outcome::Committed) {
            return;
        }
        if record.commit_point_us.is_none() {
            record.commit_point_us = Some(self.world.now_us());
            record.commit_point_node = self.world.changed().next().map(|node| node.id);
        }
        self.blame(Check::AllPrepared, record.all_but(record.prepared));
        if record.has(Outcome::Aborted) {
            let mut nodes = record.committed.union(record.aborted);
            if record.decision.is_some() {
                nodes = nodes.with(self.setup.coordinator);
            }
            self.blame_unless(self.wrong_suspicion(), Check::SameOutcome, nodes);
        }
        if !record.committed.is_empty() {
            let is_changed = |node: &NodeId| record.transaction.change(*node) != 0;
            let unpaid = record.aborted.iter().filter(is_changed).collect();
            self.blame_unless(self.wrong_suspicion(), Check::MoneyConserved, unpaid);
        }
    }

    /// Records and checks a decision of the coordinator or the acceptors.
    fn decide(&mut self, record: &mut Record, outcome: Outcome) {
        let is_kept = *record.decision.get_or_insert(outcome) == outcome;
        self.require(is_kept, Check::SameOutcome, self.setup.coordinator);
        self.check_outcome(record);
    }
}

impl Checks {
    /// Checks the commit records that have reached or left the coordinator's disk.
    fn observe_log(&mut self, commits: &[Transaction], judge: &mut Judge<'_, '_>) {
        let ids = || commits.iter().map(|transaction| transaction.id);
        for id in self.logged.extract_if(.., |id| !ids().any(|kept| kept == *id)) {
            let is_needed = |record: &Record| !record.all_but(record.committed).is_empty();
            let is_early = self.records.get(&id).is_some_and(is_needed);
            judge.require(!is_early, Check::DecisionDurable, self.setup.coordinator);
        }
        for id in ids() {
            if !self.logged.contains(&id)
                && let Some(record) = self.records.get_mut(&id)
            {
                self.logged.push(id);
                judge.decide(record, Outcome::Committed);
                if self.setup.variant == Variant::ThreePhase {
                    let informed = record.precommitted.union(record.committed);
                    judge.blame(Check::AllPrepared, record.all_but(informed));
                }
            }
        }
    }
}

impl Checker<Node> for Checks {
    fn new(names: Names, config: &Config) -> Self {
        let ledger = |&balance: &u64| Ledger {
            balance,
            due_balance: balance.cast_signed(),
            ..Ledger::default()
        };
        Self {
            setup: setup(names, config),
            records: SharedMap::default(),
            ledgers: BALANCES.iter().take(names.servers.into()).map(ledger).collect(),
            refusals: 0,
            answered: Recent::default(),
            latest: None,
            delivery: None,
            logged: Vec::new(),
            highest: SharedMap::default(),
            undisturbed: BTreeMap::new(),
            paused: BTreeSet::new(),
            aborted_us: None,
            disturbed_us: None,
            begun_us: 0,
            voting: Vec::new(),
            unanswered: BTreeMap::new(),
        }
    }

    fn before_delivery(&mut self, from: NodeId, to: NodeId, message: &Message) {
        self.delivery = Some(Delivery { from, to, message: *message });
    }

    fn observe(&mut self, world: &Observed<'_, Node>, report: &mut Report<'_>) {
        let judge = &mut Judge { world, report, setup: self.setup };
        if let Some(delivery) = self.delivery {
            self.observe_delivery(delivery, judge);
        }
        for node in world.changed() {
            if !node.up {
                self.undisturbed.clear();
            }
            match (&node.process().role, node.disk()) {
                (Role::Participant(participant), _) => {
                    self.observe_memory(&node, &participant.account, judge);
                    self.ledgers[node.id.index()].heard.follow(&participant.doubt);
                    self.observe_disk(&node, &participant.account, judge);
                }
                (Role::Coordinator(_), Some(Disk::Coordinator(log))) => {
                    self.observe_log(&log.commits, judge);
                }
                (Role::Acceptor(memory), Some(Disk::Acceptor(disk))) => {
                    self.observe_acceptor(node.id, memory, disk, judge);
                }
                (Role::Client(client), _) => {
                    let before = self.unanswered.remove(&node.id);
                    if let Some(oldest) = client.waiting.iter().next().filter(|_| node.up) {
                        let same = before.filter(|(id, _)| id == oldest);
                        self.unanswered.insert(node.id, same.unwrap_or((*oldest, world.now_us())));
                    }
                }
                _ => {}
            }
        }
        self.delivery = None;
        self.check_progress(judge);
    }

    fn cause_of_wait(&self, check: usize, world: &Observed<'_, Node>) -> Option<Assumption> {
        let is_blocked =
            check != usize::from(Check::Resolved) && !world.node(self.setup.coordinator).up;
        is_blocked.then_some(Assumption::CoordinatorDown)
    }

    fn unjudged_since_us(
        &self,
        check: usize,
        world: &Observed<'_, Node>,
    ) -> Option<(u64, Option<Assumption>)> {
        // Only a run that goes on with its transactions has something to miss.
        let is_busy = |since_us: &u64| self.begun_us > since_us + MAX_WAIT_US;
        let since_us = self.disturbed_us.filter(is_busy)?;
        let is_tight = !has_time(self.setup, world.recent_delay_us(), world);
        let cause = is_tight.then(|| progress::slower_part(world));
        (check == usize::from(Check::CommitsUnhindered)).then_some((since_us, cause))
    }

    fn lost_since_us(&self, check: usize, world: &Observed<'_, Node>) -> Option<u64> {
        let is_recent = |aborted_us: &u64| world.now_us() <= aborted_us + MAX_WAIT_US;
        self.aborted_us.filter(is_recent).filter(|_| check == usize::from(Check::CommitsUnhindered))
    }

    fn waiting_since_us(&self, check: usize, world: &Observed<'_, Node>) -> Option<u64> {
        if check != usize::from(Check::Resolved) {
            return self.unanswered.values().map(|(_, since_us)| *since_us).min();
        }
        let running = self.setup.participants.iter().filter(|id| world.node(*id).up);
        let ledgers = running.map(|id| &self.ledgers[id.index()]);
        ledgers.filter(|it| it.lock.is_some()).map(|it| it.in_doubt_since_us).min()
    }

    fn needed_clients(&self, check: usize, _: &Observed<'_, Node>) -> Option<NodeSet> {
        let oldest = self.unanswered.iter().min_by_key(|(_, (_, since_us))| *since_us);
        let oldest = oldest.filter(|_| check != usize::from(Check::Resolved));
        Some(oldest.map_or(NodeSet::EMPTY, |(client, _)| NodeSet::of(*client)))
    }
}
