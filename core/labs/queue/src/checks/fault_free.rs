//! Fault-free periods, and the progress that is required by their end.
//!
//! In a fault-free period all nodes run, except perhaps producers, consumers, and brokers that are
//! not on the ring; all clocks are roughly accurate; all links deliver everything promptly; and no
//! setting changes. The checks inspect the run once the period has lasted for a *span*, and again
//! after each further span. A node that waits at two consecutive inspections and received nothing
//! in between has waited too long. The length of a span depends on the run's settings and on the
//! latency of its disks. Inspections go on under any load: see [`overload`](super::overload).

use lockstep_framework::check::outage::MAX_WAIT_US;
use lockstep_framework::check::{Assumption, MAX_DRIFT_PPM, Overdue};
use lockstep_kernel::clock::TRUE_RATE_PPM;
use lockstep_kernel::connection::Phase;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};
use lockstep_kernel::world::World;

use super::backlog::Backlog;
use super::overload::{Load, Stage};
use crate::protocol::node::Node;
use crate::protocol::record::Id;
use crate::protocol::replication::MAX_BATCH;
use crate::protocol::setting::SettingValues;
use crate::protocol::setup::{HEARTBEAT_US, NodeConfig};

/// The longest network delay allowed in a fault-free period, in microseconds.
const MAX_DELAY_US: u64 = 50 * MILLISECOND_US;
/// The maximum number of consecutive disk writes before a decision of the keeper takes effect. The
/// keeper, the new owner and a replica each write, and each disk may be busy with an earlier write.
const WRITES: u64 = 8;

/// The findings of one inspection. A finding that recurs at the next one may be a violation.
#[derive(Clone, Debug, Default)]
pub(super) struct Observation {
    /// The idle consumers, each with its number of processing attempts so far.
    pub idle: Vec<(NodeId, usize)>,
    /// The free and the misplaced messages.
    pub backlog: Backlog,
    /// The unanswered acknowledgements, as consumer, message and delivery number, with their stage.
    pub asking: Vec<((NodeId, Id, u32), Stage)>,
    /// The unanswered puts.
    pub putting: Vec<Putting>,
    /// Whether the ring has changed since the inspection.
    pub has_new_ring: bool,
    /// The brokers' load.
    pub load: Load,
    /// The brokers that wait for a handover.
    pub unsettled: NodeSet,
}

impl Observation {
    /// Tells whether the brokers were overloaded at this inspection or at the one `before`.
    pub(super) const fn is_heavy_since(&self, before: &Self) -> bool {
        self.load.is_heavy() || before.load.is_heavy()
    }
}

/// A producer that waits to hear that its message is stored.
#[derive(Clone, Copy, Debug)]
pub(super) struct Putting {
    pub node: NodeId,
    pub id: Id,
    /// The number of attempts at the first inspection that found this put, and now.
    pub first: u32,
    pub now: u32,
    /// Whether the producer has had enough attempts since to ask every member. It asks them in
    /// turn; in runs of engines 1 and 2, only at every other attempt.
    pub has_asked_all: bool,
    /// Whether the producer had already asked every member at the previous inspection.
    pub is_overdue: bool,
    /// Whether the put waits for the brokers, and whether it did so at the previous inspection.
    pub is_queued: bool,
    pub was_queued: bool,
}

impl Putting {
    /// Records a waiting producer. `members` is the size of the ring that it knows.
    pub(super) fn new(
        (node, id, now): (NodeId, Id, u32),
        members: u32,
        stage: impl FnOnce() -> Stage,
        before: Option<&Observation>,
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
            is_queued: has_asked_all && stage() == Stage::Queued,
            was_queued: before.is_some_and(|one| one.is_queued),
        }
    }

    /// Tells whether the producer is still retrying, and not yet overdue.
    const fn is_open(&self) -> bool {
        self.now > self.first && !self.is_overdue
    }
}

/// A fault-free period in which every broker runs.
#[derive(Clone, Copy, Debug)]
pub(super) struct AllUp {
    /// The time after which earlier faults excuse nothing, in microseconds.
    pub since_us: u64,
    /// The maximum time of a round trip, including the disk writes, in microseconds.
    pub round_us: u64,
    /// The longest time that a message waits for its sender's disk, which may be busy.
    pub write_us: u64,
}

impl AllUp {
    /// Computes the bounds for a fault-free period that begins now in `world`.
    pub(super) fn of<P: Process>(world: &World<P>) -> Self {
        let all = || (0..u8::try_from(world.nodes().len()).unwrap_or(u8::MAX)).map(NodeId);
        let links = all().flat_map(|from| all().map(move |to| world.link(from, to).settings));
        // A reordered packet is held up for a few more delays.
        let slowest_us = links
            .map(|link| link.delay_max_us * if link.reorder == Probability::NEVER { 1 } else { 5 })
            .max();
        let write_us = 2 * world.max_sync_us();
        let round_us = 2 * (slowest_us.unwrap_or(0) + write_us);
        let arrived_us = world.flights().map(|flight| flight.due_us).max().unwrap_or(0);
        let quiet_us = arrived_us.max(world.connections_settle_us()).max(world.now_us());
        // A returning broker must first reach the keeper and learn the ring.
        Self { since_us: quiet_us + 2 * (HEARTBEAT_US + round_us), round_us, write_us }
    }
}

/// The state of the current fault-free period, if any.
#[derive(Clone, Debug, Default)]
pub(super) struct FaultFree {
    /// The time of the next inspection, in microseconds.
    pub next_us: Option<u64>,
    /// The time of the last intervention.
    pub changed_us: u64,
    span_us: u64,
    /// The last time at which no message had stayed misplaced for a whole span, in microseconds.
    pub placed_us: u64,
    /// Whether overload has excused a misplaced message at the last inspection.
    pub is_behind: bool,
    /// The maximum duration of a disk sync since the last intervention, in microseconds.
    pub sync_us: u64,
    /// The longest time that a request waits for the brokers' service, in microseconds.
    pub service_us: u64,
    /// The longest time for which a free message may still be hidden, in microseconds.
    rest_us: u64,
    /// The findings of the previous inspection, if any.
    pub before: Option<Observation>,
    /// Whether a fault-free period has lasted long enough to be checked.
    pub was_checked: bool,
    /// The reason why the run is not fault-free, if it is not.
    pub disturbance: Option<Assumption>,
    /// The tighter time bounds that hold if every broker runs.
    pub all_up: Option<AllUp>,
}

impl FaultFree {
    /// Restarts after an intervention: a fault-free period begins now if `is_fault_free`. `sync_us`
    /// is the maximum duration of a disk sync.
    pub(super) fn begin(
        &mut self,
        setup: Option<&NodeConfig>,
        sync_us: u64,
        is_fault_free: bool,
        now_us: u64,
    ) {
        let features = setup.map(|setup| &setup.features);
        self.service_us = setup.map_or(0, longest_service_us);
        let others_us = SECOND_US.max(2 * WRITES * sync_us) + self.service_us;
        let default_us = |features: &SettingValues| default_span_us(features) + others_us;
        (self.changed_us, self.sync_us, self.is_behind) = (now_us, sync_us, false);
        self.span_us = features.map_or(0, default_us);
        self.rest_us = features.map_or(0, |features| features.rest_us + features.visibility_us);
        self.next_us = is_fault_free.then_some(now_us + self.span_us);
        self.before = None;
    }

    /// Returns the time since which no inspection has found the messages in place, if that is long
    /// ago. After an intervention and a ring change, that takes up to four spans.
    pub(super) fn unplaced(&self, now_us: u64) -> Option<Overdue> {
        let overdue = Overdue::after(self.placed_us, MAX_WAIT_US.max(4 * self.span_us), now_us)?;
        Some(Overdue { cause: self.is_behind.then_some(Assumption::Overloaded), ..overdue })
    }

    /// Tells whether an inspection is due, and if so schedules the next.
    pub(super) const fn is_due(&mut self, now_us: u64) -> bool {
        let Some(next_us) = self.next_us else { return false };
        if now_us < next_us {
            return false;
        }
        self.next_us = Some(now_us + self.span_us);
        true
    }

    /// Tells whether every message that was free at the last inspection is deliverable by now.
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
        self.next_us.is_some() && (!self.was_checked || awaits())
    }
}

/// Returns the part of a span that the queue's timeouts take.
pub(super) const fn default_span_us(features: &SettingValues) -> u64 {
    features.grace_us + 2 * features.visibility_us + features.rest_us
}

/// Returns the longest time that a request waits for the brokers' service: for every put in flight
/// with its copies, and for a batch from each other broker.
pub fn longest_service_us(NodeConfig { layout, features, .. }: &NodeConfig) -> u64 {
    let puts = u64::from(layout.producers) * u64::from(features.window);
    let batches = u64::from(layout.brokers - 1) * MAX_BATCH as u64;
    (puts * u64::from(features.copies) + batches) * features.service_us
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
    } else if held || links().any(|link| link.settings.delay_max_us > MAX_DELAY_US) {
        Some(Assumption::NetworkSlow)
    } else {
        drifts.then_some(Assumption::ClocksStray)
    }
}

/// Tells whether all nodes that are up have open connections to each other. With streams,
/// reconnecting after a cut takes time.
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
