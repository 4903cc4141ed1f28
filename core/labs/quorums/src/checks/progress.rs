//! The liveness checks: reachable quorums answer, and replicas converge.

use lockstep_framework::lab::declared::{Assumption, Observed, Report};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{Checks, Demands, Operation, Outcome};
use crate::Check;
use crate::protocol::{Disk, Server, Versions};

/// The disks at one moment of a fault-free period. Their contents must spread within a bound, so
/// the check need not wait for writes to stop.
#[derive(Clone, Debug)]
pub(super) struct Probe {
    /// The start of the period, and the time of the last fault.
    period_us: (u64, u64),
    due_us: u64,
    /// Whether this is the period's first probe, for which a random run waits.
    is_first: bool,
    disks: Vec<(NodeId, Disk)>,
}

/// Returns the longest time that a message takes, including the wait for its sender's disk.
fn hop_us(world: &Observed<'_, Server>) -> u64 {
    world.recent_delay_us() + world.max_working_write_us()
}

impl Checks {
    /// Tells whether enough eligible servers take part for an operation.
    pub(super) fn has_quorum(&self, operation: &Operation, world: &Observed<'_, Server>) -> bool {
        let demands = Demands::of(&self.settings);
        let (reads, acks) = match operation.value {
            Some(_) => (self.cluster.versions == Versions::Counter, demands.write_acks),
            None if demands.writes_back || operation.is_writing_back() => {
                (true, demands.write_back_acks)
            }
            None => (true, 0),
        };
        let needed = (u32::from(reads) * demands.read_replies).max(acks);
        let working = demands.eligible(&self.cluster).iter().filter(|id| world.takes_part(*id));
        working.count() >= needed as usize
    }

    /// Checks that no client waits for long on a coordinator that reaches a quorum.
    pub(super) fn check_answers(&self, world: &Observed<'_, Server>, report: &mut Report<'_>) {
        let Some(since_us) = world.fault_free_since_us() else { return };
        let mut pending = self.operations.iter().filter(|it| it.outcome == Outcome::Pending);
        let Some(oldest) = pending.find(|it| world.takes_part(it.coordinator)) else { return };
        let waited_us = world.now_us().saturating_sub(oldest.begun_us);
        // The client repeats its request. Each phase is repeated, and may try each fallback.
        let is_sloppy = Demands::of(&self.settings).is_sloppy;
        let tries = 1 + u64::from(is_sloppy) * u64::from(self.cluster.fallbacks().len());
        let timeouts_us = self.cluster.client_retry_us() + 2 * tries * self.cluster.timeout_us;
        if waited_us < timeouts_us {
            return;
        }
        let bound_us = timeouts_us + timeouts_us / 10 + 6 * hop_us(world);
        if report.is_due(oldest.begun_us.saturating_sub(since_us) + bound_us) {
            let excuse = (!self.has_quorum(oldest, world)).then_some(Assumption::TooManyFaults);
            // With such delays a client's repeats can arrive so far apart that its request is
            // given up.
            let gap_us = self.cluster.client_retry_us() + world.recent_delay_us();
            let is_slow = gap_us >= self.cluster.give_up_us();
            let excuse = excuse.or_else(|| is_slow.then_some(Assumption::NetworkSlow));
            report.fail_unless(excuse, Check::QuorumAnswers, vec![oldest.coordinator]);
        }
    }

    /// Checks that every copy reaches all replicas, and that every hint is handed off.
    pub(super) fn check_convergence(
        &mut self,
        world: &Observed<'_, Server>,
        report: &mut Report<'_>,
    ) {
        let Some(since_us) = world.fault_free_since_us() else { return self.probe = None };
        let period_us = (since_us, world.last_fault_us());
        self.probe.take_if(|probe| probe.period_us != period_us);
        let is_due = match &self.probe {
            Some(probe) if probe.is_first => report.is_due(probe.due_us - since_us),
            Some(probe) => world.now_us() >= probe.due_us,
            None => report.is_due(0),
        };
        if !is_due {
            return;
        }
        let judged = self.probe.take();
        let has_spread = judged.as_ref().is_some_and(|probe| self.judge(probe, world, report));
        if has_spread && !self.has_stopped_replica(world) {
            self.outages.end_splits();
        }
        // A replica sends to each of its peers in turn.
        let turns_us = u64::from(self.cluster.replicas.len()) * self.settings.anti_entropy_us;
        let bound_us = turns_us + 3 * self.cluster.timeout_us + 4 * hop_us(world);
        let working = world.nodes().filter(|node| world.takes_part(node.id));
        self.probe = Some(Probe {
            period_us,
            due_us: world.now_us().max(since_us) + bound_us,
            is_first: judged.is_none(),
            disks: working.filter_map(|node| Some((node.id, node.disk()?.clone()))).collect(),
        });
    }

    /// Reports on a probe that is due, and tells whether its copies have reached all replicas.
    fn judge(&self, probe: &Probe, world: &Observed<'_, Server>, report: &mut Report<'_>) -> bool {
        let disks = || probe.disks.iter().filter(|(server, _)| world.takes_part(*server));
        let replicas = || disks().filter(|(server, _)| self.cluster.replicas.contains(*server));
        let has_stuck_hint = |(fallback, before): &&(NodeId, Disk)| {
            let now = &self.watches[fallback.index()].disk.hints;
            let mut hints = before.hints.iter().filter(|(place, _)| world.takes_part(place.1));
            hints.any(|(place, hint)| now.get(place) == Some(hint))
        };
        let stuck: NodeSet = disks().filter(has_stuck_hint).map(|(server, _)| *server).collect();
        let copies = || replicas().flat_map(|(_, disk)| disk.copies.iter());
        let is_behind = |replica: &NodeId| {
            let now = &self.watches[replica.index()].disk;
            copies().any(|(key, copy)| !self.ledger.includes(&now.copy(key), copy.siblings()))
        };
        let behind: NodeSet = replicas().map(|(server, _)| *server).filter(is_behind).collect();
        if !stuck.is_empty() {
            // A coordinator that takes a slow replica for silent goes on sending the same hint.
            let is_slow = 2 * hop_us(world) >= self.cluster.timeout_us;
            let excuse = is_slow.then_some(Assumption::NetworkSlow);
            report.fail_unless(excuse, Check::ReplicasConverge, stuck.iter().collect());
        } else if !behind.is_empty() {
            let excuse = (self.settings.anti_entropy_us == 0).then_some(Assumption::AntiEntropyOff);
            report.fail_unless(excuse, Check::ReplicasConverge, behind.iter().collect());
        } else if copies().next().is_some() {
            report.reach(Check::ReplicasConverge);
        }
        behind.is_empty()
    }
}
