//! The guarantees of a settled cluster: it keeps working, and finishes pending work.
//!
//! [`liveness`](super::liveness) checks that a fault-free cluster elects a leader that all members
//! follow. The checks here apply after that, if the network is *regular*: it loses and reorders
//! nothing, and heartbeats and their replies arrive well within the minimum election timeout. Then,
//! until the next intervention,
//!
//! - a pending membership change finishes within [`BOUND`] election timeouts, including its joint
//!   configuration (dissertation §4.3);
//! - a change is not aborted once its new servers have caught up (dissertation §4.2.1);
//! - every member that stores a committed entry applies it (figure 2), within [`APPLIED_WITHIN`]
//!   election timeouts;
//! - the leader stays: every heartbeat arrives before a follower's timer expires (§5.2);
//! - every client is answered, if it waits long enough to find the leader and to have an entry
//!   stored.
//!
//! A leader can have a long log that its followers lack, and no entry of its own term that would
//! keep the cluster from settling. It commits nothing new until a quorum has caught up. During that
//! *repair*, whose time is bounded too, neither a request nor a change is late.
//!
//! A member is *absent* if it is down, paused, stalled on a hung disk or partitioned off. A client
//! may try each absent member in vain before it reaches a working one. While members are absent, a
//! failure of any check above counts against [`RaftCheck::MajoritySuffices`].
//!
//! Election timeouts that are tuned to the network leave little margin for a late heartbeat, so a
//! follower may suspect a healthy leader at any time. With tuned timeouts, a lost leader or an
//! unanswered request is recorded, but is no violation.
//!
//! The checks start once earlier faults can have no more effect. After two election timeouts, a
//! follower that was cut off has been heard from, and any leadership transfer has ended.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::World;

use super::liveness::{BOUND, agree, catching_up_us, leader_of};
use super::{Findings, RaftCheck};
use crate::check::outage::MAX_WAIT_US;
use crate::check::{Assumption, Overdue, outage};
use crate::raft::ClusterNode;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Index, Term};
use crate::raft::party::Ended;
use crate::raft::server::{Server, Settings};
use crate::raft::state_machine::StateMachine;

/// The time that members may take to apply a committed entry that they store, in maximum election
/// timeouts. They learn of the commit with the next heartbeat.
const APPLIED_WITHIN: u64 = 4;

/// The guarantees that the network allows during a fault-free period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Network {
    /// Whether the network is reliable and fast enough for a leader to stay in office.
    pub is_regular: bool,
    /// The longest that a client may have to wait, in microseconds; `None` if there is no bound.
    answer_us: Option<u64>,
    /// The number of clients. Each can have one entry under way.
    clients: u64,
    /// The broken assumption that lets the leader's heartbeats arrive too late, if any.
    missing: Option<Assumption>,
}

impl Network {
    /// Derives the guarantees from the links, the disks and the timeouts.
    pub(super) fn of<S: StateMachine>(
        world: &World<ClusterNode<S>>,
        (members, absent): (NodeSet, NodeSet),
        settings: &Settings,
    ) -> Self {
        let nodes = || (0..).zip(world.nodes()).map(|(place, _)| NodeId(place));
        let nodes = || nodes().filter(|node| !absent.contains(*node));
        let is_member = |node: &NodeId| members.contains(*node);
        let link = |from: NodeId, to: NodeId| world.link(from, to);
        let loses = |from, to| {
            let of = &link(from, to).settings;
            [of.loss, of.reorder].iter().any(|chance| *chance != Probability::NEVER)
        };
        let pairs = || nodes().flat_map(|from| nodes().map(move |to| (from, to)));
        let pairs = || pairs().filter(|(from, to)| from != to);
        let within = || pairs().filter(|(from, to)| is_member(from) && is_member(to));
        let longest_us = |delays: &mut dyn Iterator<Item = u64>| delays.max().unwrap_or(0);
        let delay_us = |(from, to)| link(from, to).settings.delay_max_us;
        let Settings { heartbeat_us, election_min_us, .. } = *settings;
        // A write may have to wait for the one before it.
        let write_us = 2 * outage::max_sync_us(world, members.union(absent));
        let round_us = 2 * (longest_us(&mut within().map(delay_us)) + write_us);
        // Leave a margin of a tenth for clock drift.
        let is_regular = !within().any(|(from, to)| loses(from, to))
            && (heartbeat_us + round_us) * 10 < election_min_us * 9;
        // An absent server that clients can still reach may redirect them again and again.
        let is_silent = |server: NodeId| {
            !world.node(server).runs()
                || nodes().all(|node| outage::are_apart(world, server, node))
                || !outage::stalled(world, NodeSet::of(server)).is_empty()
        };
        let is_open = nodes().all(|node| world.node(node).runs())
            && absent.iter().all(is_silent)
            && nodes().all(|node| {
                world.node(node).process.server().is_none_or(|server| members.contains(server.id()))
            })
            && pairs().all(|(from, to)| link(from, to).up && !loses(from, to));
        let there_us = longest_us(&mut pairs().map(delay_us));
        // The client may first be redirected to the leader. Its entry may then wait for those of
        // the other clients, and a read for a heartbeat.
        let clients = world.nodes().iter().filter(|node| node.process.actor().is_some()).count();
        let clients = clients as u64;
        let answer_us = 6 * there_us + (clients + 1) * round_us + 2 * heartbeat_us;
        let missing = settings.features.tuned_timeouts.then_some(Assumption::TimeoutsTuned);
        let answer_us = (is_regular && is_open).then_some(answer_us);
        Self { is_regular, answer_us, clients, missing }
    }
}

/// The outcome of checking a settled cluster.
pub(super) enum Course {
    /// The cluster is still settled.
    GoesOn,
    /// The leader was lost or cannot make progress, but an earlier fault or a change may explain
    /// it.
    Unsettled,
    /// A guarantee was violated.
    Broken,
}

/// The state of the checks of a settled cluster.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Settled {
    leader: NodeId,
    term: Term,
    /// A committed index. The members in `stored` hold it, and must apply it by `applied_us`.
    committed: Index,
    stored: NodeSet,
    applied_us: u64,
    network: Network,
    /// The members that are absent.
    absent: NodeSet,
    /// The time after which earlier faults can no longer explain a failure, in microseconds.
    firm_us: u64,
    /// Whether the followers that a commit needs are still catching up.
    is_repairing: bool,
    /// The time from which no repair delays a new request, in microseconds.
    repaired_us: u64,
    /// The deadline for a pending membership change, in microseconds.
    until_us: u64,
    is_finished: bool,
    /// Set while a change waits for new servers to catch up. Holds the requested voters and, once
    /// the new servers have caught up, the time at which they did, in microseconds.
    coming: Option<(NodeSet, Option<u64>)>,
    /// Whether the leader is a voter. If not, it steps down at its next commit (dissertation
    /// §4.2.2).
    is_voter: bool,
    /// The time until which only the leader's steps need checking, in microseconds.
    quiet_until_us: u64,
}

/// The guarantees that a run has met so far.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Kept {
    pub leader_stays: bool,
    pub is_finished: bool,
    pub all_apply: bool,
    pub is_answered: bool,
}

/// The last times at which the checks of a settled cluster could inspect it, in microseconds. No
/// overdue work shows a violation of these checks.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Inspections {
    /// The maximum election timeout, in microseconds.
    pub timeout_us: u64,
    leader_stays_us: u64,
    change_finished_us: u64,
    all_apply_us: u64,
}

impl Inspections {
    /// Returns the time since which `check` has not inspected the cluster, if that is long ago.
    pub(super) fn overdue(&self, check: RaftCheck, now_us: u64) -> Option<Overdue> {
        let inspected_us = match check {
            RaftCheck::LeaderStays => self.leader_stays_us,
            RaftCheck::ChangeFinished => self.change_finished_us,
            RaftCheck::AllApply => self.all_apply_us,
            _ => return None,
        };
        // After an intervention, `AllApply` needs two intervals for its first inspection.
        let bound_us = MAX_WAIT_US.max(4 * APPLIED_WITHIN * self.timeout_us);
        Overdue::after(inspected_us, bound_us, now_us)
    }
}

/// For each client, by node: the start of its last finished operation, in microseconds, and its
/// number of consecutive unanswered operations.
#[derive(Clone, Debug, Default)]
pub(super) struct Silences(Vec<(u64, u32)>);

impl Silences {
    /// Records a finished operation. Returns the client's number of consecutive unanswered
    /// operations since `since_us`.
    fn count(&mut self, client: NodeId, (begun_us, is_silent): (u64, bool), since_us: u64) -> u32 {
        if self.0.len() <= client.index() {
            self.0.resize(client.index() + 1, (0, 0));
        }
        let (last_us, count) = &mut self.0[client.index()];
        if *last_us != begun_us {
            let before = if *last_us < since_us { 0 } else { *count };
            (*last_us, *count) = (begun_us, if is_silent { before + 1 } else { 0 });
        }
        *count
    }
}

impl Settled {
    /// Starts the checks once all members follow `leader`. `quiet_us` is the time by which all
    /// messages from before the fault-free period have arrived.
    pub(super) fn under<S: StateMachine>(
        leader: &Server<S>,
        configuration: &Configuration,
        (network, absent): (Network, NodeSet),
        quiet_us: u64,
        world: &World<ClusterNode<S>>,
    ) -> Self {
        let (timeout_us, now_us) = (leader.settings().election_max_us, world.now_us());
        let members = configuration.members().minus(absent);
        let is_repairing = lacks_backlog(leader, members, network.clients, world);
        // Meanwhile, each client adds to the backlog with every request that it gives up.
        let repair_us = || catching_up_us(world, members, leader, leader.log().last_index());
        let repaired_us =
            if is_repairing { now_us + (network.clients + 1) * repair_us() } else { 0 };
        Self {
            leader: leader.id(),
            term: leader.current_term(),
            committed: leader.commit_index(),
            stored: NodeSet::EMPTY,
            applied_us: now_us.max(quiet_us) + APPLIED_WITHIN * timeout_us,
            network,
            absent,
            firm_us: now_us.max(quiet_us + 2 * timeout_us),
            is_repairing,
            repaired_us,
            until_us: now_us.max(quiet_us).max(repaired_us) + BOUND * timeout_us,
            is_finished: false,
            coming: None,
            is_voter: configuration.is_voter(leader.id()),
            quiet_until_us: 0,
        }
    }

    /// Returns `check`, or [`RaftCheck::MajoritySuffices`] if members are absent.
    const fn check(&self, check: RaftCheck) -> RaftCheck {
        if self.absent.is_empty() { check } else { RaftCheck::MajoritySuffices }
    }

    /// Tells whether a membership change may still be pending.
    pub(super) const fn is_busy(&self) -> bool {
        !self.is_finished
    }

    /// Checks the settled cluster after a server's step.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        world: &World<ClusterNode<S>>,
        (watched, members): (NodeSet, NodeSet),
        is_undisturbed: impl FnOnce() -> bool,
        (kept, inspections): (&mut Kept, &mut Inspections),
        findings: &mut Findings,
    ) -> Course {
        let now_us = world.now_us();
        let is_firm = now_us >= self.firm_us && self.is_finished;
        let leader = world.node(self.leader).process.server();
        let Some(leader) = leader.filter(|one| one.is_leader() && one.current_term() == self.term)
        else {
            // The leader is lost. That is no violation if an earlier fault may have caused it, if
            // the leader was itself removed, or if other removed servers may be campaigning (Raft
            // §6).
            if !is_firm || !self.is_voter || !is_undisturbed() {
                return Course::Unsettled;
            }
            let successor = leader_of(world, watched).map(Server::id);
            let nodes = [self.leader].into_iter().chain(successor).collect();
            findings.fail_unless(
                self.network.missing,
                self.check(RaftCheck::LeaderStays),
                nodes,
                (Some(self.term), None),
                world,
            );
            return Course::Broken;
        };
        if self.is_repairing {
            self.follow_repair(leader, members, world);
        }
        if is_firm {
            inspections.leader_stays_us = now_us;
            kept.leader_stays |= now_us >= self.firm_us + leader.settings().election_max_us;
        }
        // Members must apply the committed entries that they store (Raft, figure 2).
        if now_us > self.applied_us {
            let is_behind = |member: &NodeId| {
                let server = world.node(*member).process.server();
                server.is_some_and(|server| server.last_applied() < self.committed)
            };
            let behind: Vec<NodeId> = self.stored.iter().filter(is_behind).collect();
            if !behind.is_empty() {
                let place = (Some(self.term), Some(self.committed));
                findings.fail(self.check(RaftCheck::AllApply), behind, place, world);
                return Course::Broken;
            }
            if self.stored.is_empty() {
                compare_machines(leader, members, world, findings);
            }
            if !self.stored.is_empty() {
                (kept.all_apply, inspections.all_apply_us) = (true, now_us);
            }
            self.committed = leader.commit_index();
            let stores = |member: &NodeId| {
                let server = world.node(*member).process.server();
                server.is_some_and(|server| agree(server.log(), leader.log(), self.committed))
            };
            self.stored = members.iter().filter(stores).collect();
            self.applied_us = now_us + APPLIED_WITHIN * leader.settings().election_max_us;
        }
        if self.gives_up(leader, world) {
            let place = (Some(self.term), None);
            findings.fail(self.check(RaftCheck::ChangeFinished), vec![self.leader], place, world);
            return Course::Broken;
        }
        if self.is_finished {
            inspections.change_finished_us = now_us;
            self.quiet_until_us = self.next_due_us(kept, leader.settings().election_max_us);
            return Course::GoesOn;
        }
        // A leader commits nothing without an entry of its own term (Raft §5.4.2), and may never
        // get one. So a pending change has a deadline only if the leader has such an entry.
        let has_own = leader.log().last_term() == self.term;
        let changing = leader.configuration().is_joint()
            || leader.leading().target.is_some()
            || leader.log().configuration_index() > leader.commit_index();
        if !changing || !has_own {
            self.is_finished = true;
            kept.is_finished |= !changing;
            inspections.change_finished_us = now_us;
        } else if now_us > self.until_us {
            // The change may have begun after the cluster settled, and may need a server that is
            // not running. Then the missed deadline is no violation.
            if !is_undisturbed() {
                return Course::Unsettled;
            }
            let place = (Some(self.term), Some(leader.log().configuration_index()));
            findings.fail(self.check(RaftCheck::ChangeFinished), vec![self.leader], place, world);
            return Course::Broken;
        }
        Course::GoesOn
    }

    /// Ends the repair once a quorum has caught up, and brings the deadlines forward.
    #[cold]
    fn follow_repair<S: StateMachine>(
        &mut self,
        leader: &Server<S>,
        members: NodeSet,
        world: &World<ClusterNode<S>>,
    ) {
        self.is_repairing = lacks_backlog(leader, members, self.network.clients, world);
        if !self.is_repairing {
            // The last entries of the backlog take no longer than a request.
            let repaired_us = world.now_us() + self.network.answer_us.unwrap_or(0);
            self.repaired_us = self.repaired_us.min(repaired_us);
            self.until_us =
                self.firm_us.max(self.repaired_us) + BOUND * leader.settings().election_max_us;
        }
    }

    /// Returns the next time at which a check is due even if the leader takes no step. While new
    /// servers catch up, every step is checked.
    fn next_due_us(&self, kept: &Kept, timeout_us: u64) -> u64 {
        let stays_us = if kept.leader_stays { u64::MAX } else { self.firm_us + timeout_us };
        if self.coming.is_some() { 0 } else { stays_us.min(self.applied_us + 1) }
    }

    /// Tells whether a step of `node` needs checking.
    pub(super) fn concerns(&self, node: NodeId, now_us: u64) -> bool {
        node == self.leader || now_us >= self.quiet_until_us
    }

    /// Tells whether the leader has just aborted a change although its new servers had been caught
    /// up for more than two election timeouts.
    fn gives_up<S: StateMachine>(
        &mut self,
        leader: &Server<S>,
        world: &World<ClusterNode<S>>,
    ) -> bool {
        let now_us = world.now_us();
        let Settings { max_entries, election_max_us, .. } = *leader.settings();
        let Some(target) = leader.leading().target else {
            let (voters, near_us) = self.coming.take().unwrap_or_default();
            let was_near = near_us.is_some_and(|since_us| now_us > since_us + 2 * election_max_us);
            return was_near && leader.configuration().voters != voters;
        };
        let last_index = leader.log().last_index();
        let is_near = |newcomer: NodeId| {
            let node = world.node(newcomer);
            let server = node.process.server().filter(|_| node.up && !node.paused);
            server.is_some_and(|one| one.log().last_index() + u64::from(max_entries) > last_index)
        };
        let newcomers = target.voters.minus(leader.configuration().voters);
        let near_us = newcomers.iter().all(is_near).then_some(now_us);
        let since_us = self.coming.and_then(|(_, since_us)| since_us);
        self.coming = Some((target.voters, near_us.map(|now_us| since_us.unwrap_or(now_us))));
        false
    }

    /// Checks that a client's finished operation was answered in time.
    pub(super) fn observe_party<S: StateMachine>(
        &self,
        node: NodeId,
        ended: Ended,
        world: &World<ClusterNode<S>>,
        (kept, silences): (&mut Kept, &mut Silences),
        findings: &mut Findings,
    ) {
        let Some(answer_us) = self.network.answer_us else { return };
        if !self.is_finished || ended.begun_us < self.firm_us {
            return;
        }
        let waited_us = ended.ended_us.saturating_sub(ended.begun_us.max(self.repaired_us));
        let is_silent = !ended.is_answered && waited_us > answer_us;
        let is_broken = if self.absent.is_empty() {
            kept.is_answered |= ended.is_answered;
            is_silent
        } else {
            silences.count(node, (ended.begun_us, is_silent), self.firm_us) > self.absent.len() + 1
        };
        if is_broken {
            let nodes = vec![self.leader, node];
            findings.fail_unless(
                self.network.missing,
                self.check(RaftCheck::RequestsAnswered),
                nodes,
                (Some(self.term), None),
                world,
            );
        }
    }
}

/// Tells whether no quorum of `members` stores the leader's log but for its last `recent` entries.
fn lacks_backlog<S: StateMachine>(
    leader: &Server<S>,
    members: NodeSet,
    recent: u64,
    world: &World<ClusterNode<S>>,
) -> bool {
    let index = leader.log().last_index().saturating_sub(recent);
    let stores = |member: &NodeId| {
        let server = world.node(*member).process.server();
        server.is_some_and(|server| agree(server.log(), leader.log(), index))
    };
    !leader.configuration().reached(members.iter().filter(stores).collect())
}

/// Checks that members which have applied as many entries as the leader have the same state, even
/// after a snapshot or a restart.
fn compare_machines<S: StateMachine>(
    leader: &Server<S>,
    members: NodeSet,
    world: &World<ClusterNode<S>>,
    findings: &mut Findings,
) {
    let servers = members.iter().filter_map(|member| world.node(member).process.server());
    let mut level = servers.filter(|server| {
        server.id() != leader.id() && server.last_applied() == leader.last_applied()
    });
    if let Some(other) = level.find(|server| server.machine() != leader.machine()) {
        let place = (None, Some(leader.last_applied()));
        findings.fail(RaftCheck::StateMachineSafety, vec![leader.id(), other.id()], place, world);
    }
}
