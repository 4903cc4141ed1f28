//! Fault-free periods, and the progress that is required by their end.
//!
//! In a fault-free period every node runs or stays down, no link is cut, no message is lost or
//! held, clocks are nearly accurate, and no setting changes. It begins once every message that was
//! in flight or waiting for a disk has arrived. By its end every node has probed every other,
//! suspicions have timed out, and news of the nodes across a former partition has spread. The
//! opinions are then checked, and again after each further span.

use lockstep_framework::check::{Assumption, MAX_DRIFT_PPM, Overdue};
use lockstep_kernel::clock::Clock;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::old::OldRule::SettingsUnheard;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::World;

use super::disks::Stalls;
use crate::protocol::node::Node;
use crate::protocol::old::OldRule;
use crate::protocol::setting::SettingValues;

/// The number of periods in which Lifeguard's score falls from 7 to 0 if all probes succeed. Each
/// probe lowers it by 1 and lasts score + 1 periods: 8 + 7 + … + 1.
const RECOVERY_PERIODS: u64 = 36;
/// The number of message delays that a fault-free period allows for.
const SPAN_DELAYS: u64 = 20;

/// The guarantees that hold while the network, nodes and settings stay as they are.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct FaultFree {
    /// The time by which all messages in flight at the last intervention have arrived, in
    /// microseconds.
    pub(super) since_us: u64,
    /// Whether all running nodes can reach each other directly.
    pub(super) is_fault_free: bool,
    /// Whether all running nodes can reach each other directly, or in time through one helper.
    pub(super) is_passable: bool,
    /// The time at which the fault-free period is to be checked next.
    pub(super) due_us: u64,
    /// The number of times that it has been checked.
    pub(super) inspections: u32,
    /// The time of the first intervention since the last check.
    changed_us: u64,
    /// The time that the detectors would need to agree with the facts, if there were no fault.
    span_us: u64,
    /// Whether messages take too long for the probe period.
    is_slow: bool,
    /// The possible delays of messages.
    pub(super) stalls: Stalls,
    /// The nodes' settings.
    features: Option<SettingValues>,
    /// The time until which a timer set under longer intervals may still run, in microseconds.
    slow_until_us: u64,
}

impl FaultFree {
    /// Recomputes the guarantees after an intervention.
    pub(super) fn after<P: Process>(
        last: Self,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&Node>,
    ) -> Self {
        let ids = || (0..u8::try_from(world.nodes().len()).unwrap_or(u8::MAX)).map(NodeId);
        let ids = || ids().filter(|id| of(&world.node(*id).process).is_some());
        let Some(features) =
            ids().find_map(|id| Some(of(&world.node(id).process)?.setup().features))
        else {
            return Self::default();
        };
        let rules = world.surroundings().rules;
        let by_clock = rules.has(OldRule::GenerationByClock);
        let up: NodeSet = ids().filter(|id| world.node(*id).up).collect();
        let is_quiet = ids().all(|id| {
            let node = world.node(id);
            // A node that lost its disk takes its generation from its clock.
            let goes_by_clock = by_clock || node.disk.destroyed() > 0;
            let strays = if goes_by_clock { Clock::strays } else { Clock::drifts };
            // A fault-free period allows a node that stays down, but not a paused one.
            !node.paused && !strays(&node.clock, MAX_DRIFT_PPM)
        });
        let links = || up.iter().flat_map(|one| up.iter().map(move |other| (one, other)));
        let links = || links().filter(|(one, other)| one != other);
        let settings = || links().map(|(one, other)| world.link(one, other).settings);
        let loses = settings().any(|link| link.loss != Probability::NEVER);
        let delay_us = settings().map(|link| {
            // A reordered message is held for a few more delays.
            let factor = if link.reorder == Probability::NEVER { 1 } else { 5 };
            link.delay_max_us * factor
        });
        let delay_us = delay_us.max().unwrap_or(0);
        let held = world.is_held();
        let arrived_us = world.flights().map(|flight| flight.due_us).max().unwrap_or(0);
        // A write may have to wait for the one before it.
        let write_us = 2 * world.max_sync_us();
        let is_writing = up.iter().any(|id| world.node(id).disk.is_behind());
        let written_us = world.now_us() + if is_writing { write_us } else { 0 };
        let since_us = arrived_us.max(world.settles_us()).max(written_us) + delay_us;
        let stalls = Stalls { delay_us, write_us, ..last.stalls };
        let cut =
            |one: NodeId, other: NodeId| !world.link(one, other).up || !world.link(other, one).up;
        let cuts = |one: NodeId| up.iter().filter(|other| cut(one, *other)).count();
        let max_cuts = up.iter().map(cuts).max().unwrap_or(0);
        let still = is_quiet && !loses && !held;
        let is_slow = delay_us * 4 > features.period_us;
        let is_fault_free = still && max_cuts == 0 && !is_slow;
        let SettingValues { period_us, ping_timeout_us, helpers, .. } = features;
        let in_time =
            ping_timeout_us + 5 * delay_us <= period_us && 3 * delay_us <= ping_timeout_us;
        // If no node has more than one cut link, any third node can serve as a helper.
        let is_passable = still && max_cuts <= 1 && helpers > 0 && in_time && up.len() >= 3;
        let keeps_timers = rules.has(SettingsUnheard);
        let before = last.features.filter(|_| keeps_timers);
        let slow_us = before.map_or(0, |last| shortened_us(&last, &features));
        let slow_until_us = last.slow_until_us.max(world.now_us() + slow_us);
        let span_us = span_us(&features, u64::from(up.len()).max(2), delay_us);
        let due_us = since_us.max(slow_until_us) + span_us;
        Self {
            since_us,
            is_fault_free,
            is_passable,
            due_us,
            inspections: 0,
            changed_us: if last.inspections > 0 { world.now_us() } else { last.changed_us },
            // A slow network is a fault, and earns no more time.
            span_us: if is_slow { span_us - SPAN_DELAYS * delay_us } else { span_us },
            is_slow,
            stalls,
            features: Some(features),
            slow_until_us,
        }
    }

    /// Records that the opinions have been checked, and schedules the next check.
    pub(super) const fn record_inspection(&mut self, now_us: u64) {
        (self.due_us, self.inspections) =
            (now_us + self.span_us, self.inspections.saturating_add(1));
    }

    /// Returns the time for which no opinion has been checked, if that is longer than a span.
    pub(super) fn overdue(&self, now_us: u64) -> Option<Overdue> {
        let overdue = Overdue::after(self.changed_us, self.span_us, now_us)?;
        let cause = self.is_slow.then_some(Assumption::NetworkSlow);
        (self.inspections == 0).then_some(Overdue { cause, ..overdue })
    }
}

/// Returns the longest old value of the intervals that were shortened, in microseconds. Under the
/// old rule `SettingsUnheard`, a running timer keeps its old interval.
fn shortened_us(last: &SettingValues, now: &SettingValues) -> u64 {
    // Lifeguard's score makes a period up to eight times as long.
    let period_us = |features: &SettingValues| {
        if features.lifeguard { 8 * features.period_us } else { features.period_us }
    };
    let intervals = [
        (last.beat_us, now.beat_us),
        (last.timeout_us, now.timeout_us),
        (last.full_sync_us, now.full_sync_us),
        (period_us(last), period_us(now)),
    ];
    let shortened = intervals.into_iter().filter(|(last_us, now_us)| last_us > now_us);
    shortened.map(|(last_us, _)| last_us).max().unwrap_or(0)
}

/// Returns how long a fault-free period must last for all required progress, in microseconds.
fn span_us(features: &SettingValues, nodes: u64, delay_us: u64) -> u64 {
    let SettingValues { period_us, full_sync_us, suspicion, beat_us, timeout_us, .. } = *features;
    // A node that is considered failed learns of it at its next full sync at the latest.
    let told_us = if features.swim || features.lifeguard { (nodes + 1) * full_sync_us } else { 0 };
    let doubts = if features.lifeguard { RECOVERY_PERIODS } else { 0 };
    let probed_us = (6 * nodes + doubts) * period_us;
    let objected_us = 7 * u64::from(suspicion) * period_us;
    let groups = features.swim || features.lifeguard;
    let by_groups_us = if groups { told_us + probed_us + objected_us } else { 0 };
    by_groups_us.max(timeout_us + 4 * beat_us) + SPAN_DELAYS * delay_us
}
