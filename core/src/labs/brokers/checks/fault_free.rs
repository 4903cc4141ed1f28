//! Fault-free periods, and the progress that is required by their end.
//!
//! In a fault-free period all nodes run, except perhaps producers, consumers, and brokers that are
//! not on the ring; all clocks are roughly accurate; all links deliver everything promptly; and no
//! setting changes. The checks inspect the run once the period has lasted for a *span*, and again
//! after each further span. A node that waits at two consecutive inspections and received nothing
//! in between has waited too long. The length of a span depends on the run's settings and on the
//! latency of its disks.

use super::backlog::Backlog;
use crate::check::{Assumption, MAX_DRIFT_PPM};
use crate::labs::brokers::protocol::node::Node;
use crate::labs::brokers::protocol::record::Id;
use crate::labs::brokers::protocol::setting::Features;
use crate::labs::brokers::protocol::setup::HEARTBEAT_US;
use crate::sim::clock::TRUE_RATE_PPM;
use crate::sim::connection::Phase;
use crate::sim::node_set::NodeSet;
use crate::sim::process::{NodeId, Process};
use crate::sim::random::Probability;
use crate::sim::time::{MILLISECOND_US, SECOND_US};
use crate::sim::world::World;

/// The longest network delay allowed in a fault-free period, in microseconds.
const LONGEST_DELAY_US: u64 = 50 * MILLISECOND_US;
/// How often a disk is waited for, at most, until what the keeper decides has come about: its own,
/// that of an owner which takes the message over, and that of the broker with the copy; each may be
/// busy with the write before.
const WRITES: u64 = 8;
/// With how many messages to copy a broker needs more than a moment for them.
const MANY: usize = 64;

/// What a look has found: who may be in trouble if it is so again.
#[derive(Clone, Debug, Default)]
pub(super) struct Look {
    /// Consumers that had nothing to do, and how many messages they had worked on.
    pub idle: Vec<(NodeId, usize)>,
    /// Messages that nobody had, or that were not where they belong.
    pub backlog: Backlog,
    /// Who had said that a message is done, after which delivery, and was not answered.
    pub asking: Vec<(NodeId, Id, u32)>,
    /// Who puts a message, and is not answered.
    pub putting: Vec<Putting>,
    /// Whether the ring has changed since.
    pub has_new_ring: bool,
}

/// A producer that waits to hear that its message is stored.
#[derive(Clone, Copy, Debug)]
pub(super) struct Putting {
    pub node: NodeId,
    pub id: Id,
    /// How often it had asked when a look found it first, and now.
    pub first: u32,
    pub now: u32,
    /// Whether it has asked each member since, as often as it takes: it asks the members in turn,
    /// in runs of engines 1 and 2 only every other time.
    pub has_asked_all: bool,
    /// Whether that was so at the look before, too.
    pub is_overdue: bool,
}

impl Putting {
    /// A producer at this look. `members`: how many brokers it knows.
    pub(super) fn new(
        (node, id, now): (NodeId, Id, u32),
        members: u32,
        before: Option<&Look>,
    ) -> Self {
        let is_it = |one: &&Self| (one.node, one.id) == (node, id);
        let before = before.and_then(|look| look.putting.iter().find(is_it));
        let first = before.map_or(now, |one| one.first);
        let has_asked_all = now > first.saturating_add(2 * members);
        Self {
            node,
            id,
            first,
            now,
            has_asked_all,
            is_overdue: before.is_some_and(|one| one.has_asked_all),
        }
    }

    /// Whether it is too early to say that it is not answered.
    const fn is_open(&self) -> bool {
        self.now > self.first && !self.is_overdue
    }
}

/// A fault-free period in which every broker runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct Peace {
    /// From when on nothing from before explains anything, in microseconds.
    pub since_us: u64,
    /// How long it takes at most until a broker has written and said something, and the answer has
    /// come, in microseconds.
    pub round_us: u64,
    /// The longest time that a message waits for its sender's disk, which may be busy.
    pub write_us: u64,
}

impl Peace {
    /// Computes the bounds for a fault-free period that begins now in `world`.
    pub(super) fn of<P: Process>(world: &World<P>) -> Self {
        let all = || (0..u8::try_from(world.nodes().len()).unwrap_or(u8::MAX)).map(NodeId);
        let links = all().flat_map(|from| all().map(move |to| world.link(from, to).settings));
        // What is overtaken is held up for a few delays more.
        let slowest_us = links
            .map(|link| link.delay_max_us * if link.reorder == Probability::NEVER { 1 } else { 5 })
            .max();
        let write_us = 2 * world.max_sync_us();
        let round_us = 2 * (slowest_us.unwrap_or(0) + write_us);
        let arrived_us = world.flights().map(|flight| flight.due_us).max().unwrap_or(0);
        let quiet_us = arrived_us.max(world.connections_settle_us()).max(world.now_us());
        // Whoever was away has to be heard by the keeper, and to hear of the ring.
        Self { since_us: quiet_us + 2 * (HEARTBEAT_US + round_us), round_us, write_us }
    }
}

/// The state of the current fault-free period, if any.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultFree {
    /// When the next look is due, in microseconds.
    pub next_us: Option<u64>,
    /// The time of the last intervention.
    pub changed_us: u64,
    span_us: u64,
    /// The maximum duration of a disk sync since the last intervention, in microseconds.
    pub sync_us: u64,
    /// How long what nobody had at a look may rest before it can be delivered, in microseconds.
    rest_us: u64,
    /// How many messages brokers had to copy to others at the last look.
    uncopied: usize,
    /// What the look before has found, if there was one.
    pub before: Option<Look>,
    /// Whether a fault-free period has lasted long enough to be checked.
    pub was_judged: bool,
    /// The reason why the run is not fault-free, if it is not.
    pub disturbance: Option<Assumption>,
    /// What more can be promised, if every broker runs.
    pub peace: Option<Peace>,
}

impl FaultFree {
    /// Restarts after an intervention: a fault-free period begins now if `is_fault_free`. `sync_us`
    /// is the maximum duration of a disk sync.
    pub(super) fn begin(
        &mut self,
        features: Option<&Features>,
        sync_us: u64,
        is_fault_free: bool,
        now_us: u64,
    ) {
        let others_us = SECOND_US.max(2 * WRITES * sync_us);
        let usual_us = |features: &Features| usual_span_us(features) + others_us;
        (self.changed_us, self.sync_us) = (now_us, sync_us);
        self.span_us = features.map_or(0, usual_us);
        self.rest_us = features.map_or(0, |features| features.rest_us + features.visibility_us);
        self.next_us = is_fault_free.then_some(now_us + self.span_us);
        self.before = None;
        self.uncopied = 0;
    }

    /// Whether brokers are still busy with copying what others are to store: there is more than
    /// goes in a moment, and less than at the last look.
    pub(super) const fn is_copying(&mut self, uncopied: usize) -> bool {
        let before = std::mem::replace(&mut self.uncopied, uncopied);
        uncopied > MANY && (before == 0 || uncopied < before)
    }

    /// Whether a look is due.
    pub(super) const fn is_due(&mut self, now_us: u64) -> bool {
        let Some(next_us) = self.next_us else { return false };
        if now_us < next_us {
            return false;
        }
        self.next_us = Some(now_us + self.span_us);
        true
    }

    /// Whether all that nobody had at the last look can be delivered by now.
    pub(super) fn has_rested(&self, now_us: u64) -> bool {
        self.next_us.is_some_and(|next_us| now_us + self.span_us >= next_us + self.rest_us)
    }

    /// Tells whether the run is in a fault-free period.
    pub(super) const fn is_fault_free(&self) -> bool {
        self.next_us.is_some()
    }

    /// Tells whether the run is in a fault-free period that has not been checked yet, or in which a
    /// reply is still awaited.
    pub(super) fn is_open(&self) -> bool {
        let awaits = || self.before.iter().flat_map(|look| &look.putting).any(Putting::is_open);
        self.next_us.is_some() && (!self.was_judged || awaits())
    }
}

/// Returns the part of a span that the queue's timeouts take.
pub(super) const fn usual_span_us(features: &Features) -> u64 {
    features.grace_us + 2 * features.visibility_us + features.rest_us
}

/// Returns the obstacle to a fault-free period, or `None` if all required nodes run and all links
/// deliver everything promptly. `members` are the nodes on the newest ring, if any.
pub(super) fn disturbance<P: Process>(
    world: &World<P>,
    members: Option<NodeSet>,
    of: impl Fn(&P) -> Option<&Node>,
) -> Option<Assumption> {
    let nodes = world.nodes();
    let is_needed = |id: NodeId, one: &Node| match one {
        Node::Producer(_) | Node::Consumer(_) => false,
        Node::Broker(_) => members.is_none_or(|members| members.contains(id)),
        Node::Keeper(_) | Node::Ledger(_) => true,
    };
    let runs = (0..).map(NodeId).zip(nodes).all(|(id, node)| {
        of(&node.process).is_some_and(|one| node.runs() || !node.paused && !is_needed(id, one))
    });
    let drifts = nodes
        .iter()
        .any(|node| node.runs() && node.clock.rate_ppm().abs_diff(TRUE_RATE_PPM) > MAX_DRIFT_PPM);
    let all = || (0..u8::try_from(nodes.len()).unwrap_or(u8::MAX)).map(NodeId);
    let all = || all().filter(|id| world.node(*id).up);
    let pairs = || all().flat_map(|from| all().map(move |to| (from, to)));
    let links = || pairs().filter(|(from, to)| from != to).map(|(from, to)| world.link(from, to));
    let held = world.is_held();
    if world.is_manual() {
        Some(Assumption::Manual)
    } else if !runs || links().any(|link| !link.up) {
        Some(Assumption::NodesFailed)
    } else if links().any(|link| link.settings.loss != Probability::NEVER) {
        Some(Assumption::NetworkLossy)
    } else if held || links().any(|link| link.settings.delay_max_us > LONGEST_DELAY_US) {
        Some(Assumption::NetworkSlow)
    } else {
        drifts.then_some(Assumption::ClocksStray)
    }
}

/// Whether everybody is connected to everybody, where messages travel on streams: after a cut that
/// takes a while.
pub(super) fn is_connected<P: Process>(world: &World<P>) -> bool {
    let all = || (0..u8::try_from(world.nodes().len()).unwrap_or(u8::MAX)).map(NodeId);
    let all = || all().filter(|id| world.node(*id).up);
    let is_open = |one: NodeId, other: NodeId| {
        world.connection(one, other).is_none_or(|connection| {
            connection.phase() == Phase::Open
                && connection.is_believed_by(one)
                && connection.is_believed_by(other)
        })
    };
    all().all(|one| all().all(|other| is_open(one, other)))
}
