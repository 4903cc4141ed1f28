//! The liveness check: while a quorum can work, proposers finish, and a leader serves its clients.

use std::collections::BTreeMap;

use lockstep_framework::check::outage::first_broken;
use lockstep_framework::lab::declared::{Assumption, Observed, Report};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::message::Reply;
use lockstep_raft::store::Answer;

use super::Ledger;
use crate::Check;
use crate::protocol::synod::Ballot;
use crate::protocol::{Cluster, Role, Server, Slot};

/// The number of ballot timeouts in which the servers must settle on one proposer. A wait lasts up
/// to two, and the first ballots after a fault can be too low.
const SETTLING_TIMEOUTS: u64 = 8;
/// The number of ballot timeouts between two probes of a settled cluster.
const PROBE_TIMEOUTS: u64 = 2;
/// The number of message delays that a ballot timeout must cover: a ballot takes four.
const DELAYS_PER_TIMEOUT: u64 = 6;

/// The state of a cluster with a log at one moment.
#[derive(Clone, Debug)]
struct Probe {
    leader: Option<Ballot>,
    /// The last slot that is chosen, or that the leader has proposed.
    target: Slot,
    /// The number of slots that each server has applied.
    applied: Vec<Slot>,
    /// The servers that take part.
    servers: NodeSet,
    /// The request that each client is waiting for.
    waiting: BTreeMap<NodeId, u64>,
}

/// The record of the liveness check.
#[derive(Clone, Debug, Default)]
pub(super) struct Progress {
    /// The servers that were asked to propose, and have not crashed since.
    asked: NodeSet,
    /// The time since which a server that was asked has not learned a value.
    pub(super) asked_us: Option<u64>,
    has_crashed: bool,
    /// The last time at which several servers were trying to get a single decree chosen.
    rivalry_us: Option<u64>,
    /// The time of the last probe in this fault-free period.
    probed_us: Option<u64>,
    probe: Option<Probe>,
    /// Each client's oldest unanswered request that reached a server of the settled cluster.
    waiting: BTreeMap<NodeId, u64>,
    /// The number of each client's last answered request.
    answered: BTreeMap<NodeId, u64>,
}

impl Progress {
    /// Records that a user has asked a server to propose.
    pub(super) const fn on_proposal(&mut self, server: NodeId) {
        self.asked = self.asked.with(server);
    }

    /// Records a crash, in which a server forgets what it was asked.
    pub(super) const fn on_crash(&mut self, server: NodeId) {
        self.asked = self.asked.without(server);
        self.has_crashed = true;
    }

    /// Records that a client's request reaches a server.
    pub(super) fn on_request(&mut self, client: NodeId, server: NodeId, number: u64) {
        let takes_part = self.probe.as_ref().is_some_and(|probe| probe.servers.contains(server));
        if takes_part && self.answered.get(&client).is_none_or(|last| *last < number) {
            self.waiting.entry(client).or_insert(number);
        }
    }

    /// Records that a reply reaches a client. A redirection counts only if it names the leader.
    pub(super) fn on_reply(
        &mut self,
        from: NodeId,
        to: NodeId,
        number: u64,
        reply: &Reply<Answer>,
    ) {
        let is_served = match reply {
            Reply::Applied(_) => {
                let last = self.answered.entry(to).or_default();
                *last = number.max(*last);
                true
            }
            Reply::NotLeader(named) => {
                let leader = self.probe.as_ref().and_then(|probe| probe.leader);
                leader.is_some_and(|it| *named == Some(it.server) && from != it.server)
            }
        };
        if is_served && self.waiting.get(&to).is_some_and(|waiting| *waiting <= number) {
            self.waiting.remove(&to);
        }
    }

    /// Evaluates the check after a step.
    pub(super) fn observe(
        &mut self,
        (cluster, ledger): (&Cluster, &Ledger),
        world: &Observed<'_, Server>,
        report: &mut Report<'_>,
    ) {
        let has_learned = |id| world.node(id).process().learner.applied() > 0;
        if !self.answered.is_empty() || self.asked.iter().any(has_learned) {
            report.reach(Check::Progress);
        }
        let is_waiting = !self.asked.iter().all(has_learned);
        self.asked_us = is_waiting.then(|| self.asked_us.unwrap_or(world.now_us()));
        if !cluster.has_log && self.asked.len() > 1 {
            let wanting = world.nodes().filter(|node| node.up && node.process().wants.is_some());
            self.rivalry_us = (wanting.count() > 1).then(|| world.now_us()).or(self.rivalry_us);
        }
        let settling_us = SETTLING_TIMEOUTS * cluster.timeout_us;
        let settled_us = world.fault_free_since_us().map_or(u64::MAX, |since| since + settling_us);
        if self.probed_us.take_if(|probed_us| *probed_us < settled_us).is_some() {
            self.probe = None;
            self.waiting.clear();
        }
        let next_us = self.probed_us.map(|at_us| at_us + PROBE_TIMEOUTS * cluster.timeout_us);
        if next_us.is_some_and(|next_us| world.now_us() < next_us) || !report.is_due(settling_us) {
            return;
        }
        self.probed_us = Some(world.now_us());
        let stuck =
            if cluster.has_log { self.probe_log(ledger, world) } else { self.ignorant(world) };
        if !stuck.is_empty() {
            // After a duel has ended, the loser needs time to learn the value.
            let is_recent = |rivalry_us| world.now_us() < rivalry_us + settling_us;
            let can_duel = cluster.has_log || self.rivalry_us.is_some_and(is_recent);
            let excuse = excuse(cluster, can_duel, world);
            report.fail_unless(excuse, Check::Progress, stuck.iter().collect());
        }
    }

    /// Returns the servers that should know the decree by now, but do not. A `Chosen` is sent only
    /// once, so after a fault only those that were asked to propose must know.
    fn ignorant(&self, world: &Observed<'_, Server>) -> NodeSet {
        let all_must_know =
            !self.asked.is_empty() && !self.has_crashed && world.asynchrony().is_none();
        let obliged = world.nodes().filter(|node| {
            let is_asked = self.asked.contains(node.id) && world.takes_part(node.id);
            all_must_know || is_asked && node.disks_destroyed() == 0
        });
        let is_done = |it: &Server| it.learner.applied() > 0 && it.role.ballot().is_none();
        obliged.filter(|node| !is_done(node.process())).map(|node| node.id).collect()
    }

    /// Probes the cluster, and returns the nodes that have been stuck since the last probe.
    fn probe_log(&mut self, ledger: &Ledger, world: &Observed<'_, Server>) -> NodeSet {
        let servers: NodeSet =
            world.nodes().map(|node| node.id).filter(|id| world.takes_part(*id)).collect();
        let roles = servers.iter().map(|id| &world.node(id).process().role);
        let leading = roles.filter(|role| matches!(role, Role::Leading(_)));
        let leader = leading.filter_map(Role::ballot).max();
        let proposed = leader.and_then(|ballot| ledger.ballots.get(&ballot));
        let now = Probe {
            leader,
            target: ledger.last_chosen().max(proposed.map_or(0, |record| record.last)),
            applied: world.nodes().map(|node| node.process().learner.applied()).collect(),
            servers,
            waiting: self.waiting.clone(),
        };
        let Some(before) = self.probe.replace(now) else { return NodeSet::EMPTY };
        let has_one_leader = leader.is_some() && leader == before.leader;
        let servers = world.nodes().zip(before.applied).filter(|(node, applied)| {
            let is_stuck = *applied < before.target && node.process().learner.applied() == *applied;
            servers.contains(node.id) && (is_stuck || !has_one_leader)
        });
        let clients = before.waiting.iter().filter(|(id, it)| self.waiting.get(id) == Some(it));
        servers.map(|(node, _)| node.id).chain(clients.map(|(id, _)| *id)).collect()
    }
}

/// Returns the first broken assumption of progress, if any.
pub(super) fn excuse(
    cluster: &Cluster,
    can_duel: bool,
    world: &Observed<'_, Server>,
) -> Option<Assumption> {
    let up = || world.nodes().filter(|node| world.takes_part(node.id));
    let voters: NodeSet = up().filter(|it| it.disks_destroyed() == 0).map(|it| it.id).collect();
    let is_slow = |delay_us| DELAYS_PER_TIMEOUT * delay_us > cluster.timeout_us;
    let (delay_us, write_us) = (world.recent_delay_us(), world.max_working_write_us());
    let broken = [
        (voters.len() < cluster.quorums.phase1, Assumption::TooManyFaults),
        (voters.len() < cluster.quorums.phase2, Assumption::TooManyFaults),
        (can_duel && up().any(|node| !node.process().has_backoff), Assumption::BackoffOff),
        (cluster.has_log && !cluster.quorums_intersect(), Assumption::QuorumsDisjoint),
        (is_slow(write_us), Assumption::DisksSlow),
        (is_slow(delay_us + write_us), Assumption::NetworkSlow),
        (
            cluster.has_log && 2 * cluster.heartbeat_us > cluster.timeout_us,
            Assumption::TimeoutsTight,
        ),
    ];
    first_broken(&broken)
}
