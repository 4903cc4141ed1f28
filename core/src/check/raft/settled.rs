//! What is due once a cluster has settled: it must go on, and finish what was begun.
//!
//! [`liveness`](super::liveness) says that a cluster which is left in peace comes to have a leader
//! whom all follow. What comes after that is promised where the network is *regular*: it loses and
//! holds up nothing, and heartbeats and their answers arrive well within the shortest election
//! timeout. Then, as long as nobody meddles,
//!
//! - a change of membership that is under way is finished, joint configurations are left
//!   (dissertation §4.3), within [`BOUND`] election timeouts, and none is given up whose newcomers
//!   have caught up (§4.2.1);
//! - every member that stores what is committed applies it (figure 2: "if commitIndex >
//!   lastApplied"), within [`APPLIED_WITHIN`] of them;
//! - the leader stays: every heartbeat arrives before a follower's timer runs out (§5.2);
//! - whoever asks is answered, if the client's patience is long enough to find the leader, and to
//!   have an entry stored.
//!
//! While members are absent, a client may ask each of them in vain, but then comes to another.
//! Whatever is broken then counts against [`RaftCheck::MajoritySuffices`].
//!
//! Tuned timeouts leave no such margin: a follower may suspect a healthy leader at any time. With
//! them, a lost leader or an unanswered request is recorded, but is no violation.
//!
//! All this begins when what happened before explains nothing any more: after two election
//! timeouts a follower that was cut off has been heard, and a transfer of leadership is over.

use super::Findings;
use super::RaftCheck;
use super::liveness::{BOUND, agree, leader_of};
use crate::check::{Assumption, outage};
use crate::raft::Participant;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Index, Term};
use crate::raft::party::Ended;
use crate::raft::server::{Server, Settings};
use crate::raft::state_machine::StateMachine;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::random::Probability;
use crate::sim::world::World;

/// How long members may take to apply what they store and is committed, in longest election
/// timeouts: they hear of it with the next heartbeat.
const APPLIED_WITHIN: u64 = 4;

/// What a network that is left in peace allows to promise.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Network {
    /// Whether whoever leads can go on leading.
    pub is_regular: bool,
    /// How long a client may have to wait, in microseconds; `None`: it may not be heard at all.
    answer_us: Option<u64>,
    /// The broken assumption that lets the leader's heartbeats arrive too late, if any.
    missing: Option<Assumption>,
}

impl Network {
    /// What the links, the disks and the timeouts come to.
    pub(super) fn of<S: StateMachine>(
        world: &World<Participant<S>>,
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
        // A tenth is for clocks that run at different rates.
        let is_regular = !within().any(|(from, to)| loses(from, to))
            && (heartbeat_us + round_us) * 10 < election_min_us * 9;
        // An absent server that clients still hear may send them to another one, again and again.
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
        // Somebody may have to say first who leads. Then each client's entry may have to wait for
        // those of the others, and a read for a heartbeat.
        let clients = world.nodes().iter().filter(|node| node.process.party().is_some()).count();
        let answer_us = 6 * there_us + (clients as u64 + 1) * round_us + 2 * heartbeat_us;
        let missing = settings.features.tuned_timeouts.then_some(Assumption::TimeoutsTuned);
        Self { is_regular, answer_us: (is_regular && is_open).then_some(answer_us), missing }
    }
}

/// What has become of a cluster that had settled.
pub(super) enum Course {
    /// It goes on.
    GoesOn,
    /// Its leader was lost or cannot go on, which something from before may explain.
    Unsettled,
    /// A promise was broken.
    Broken,
}

/// A cluster that has settled.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Settled {
    leader: NodeId,
    term: Term,
    /// What is committed, who stores it, and by when they are to have applied it, in microseconds.
    committed: Index,
    stored: NodeSet,
    applied_us: u64,
    network: Network,
    /// The members that are absent.
    absent: NodeSet,
    /// From when on nothing from before explains anything, in microseconds.
    firm_us: u64,
    /// By when what was under way is finished, in microseconds.
    until_us: u64,
    is_finished: bool,
    /// Whom a change that waits for newcomers is to make voters, and since when they have caught
    /// up, in microseconds, if they have.
    coming: Option<(NodeSet, Option<u64>)>,
    /// Whether the leader is a voter: else it steps down when it commits something (dissertation
    /// §4.2.2).
    is_voter: bool,
    /// Up to when there is nothing to see but what the leader does, in microseconds.
    quiet_until_us: u64,
}

/// Which of the promises a run has shown to be kept.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Kept {
    pub leader_stays: bool,
    pub is_finished: bool,
    pub all_apply: bool,
    pub is_answered: bool,
}

/// For each client, by node: when it began the last operation that is over, in microseconds, and
/// how many in a row were not answered.
#[derive(Clone, Debug, Default)]
pub(super) struct Silences(Vec<(u64, u32)>);

impl Silences {
    /// An operation is over. How many in a row were not answered since then, in microseconds.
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
    /// All follow this leader now. `quiet_us`: when the last message from before has arrived.
    pub(super) fn under<S: StateMachine>(
        leader: &Server<S>,
        configuration: &Configuration,
        (network, absent): (Network, NodeSet),
        (now_us, quiet_us): (u64, u64),
    ) -> Self {
        let timeout_us = leader.settings().election_max_us;
        Self {
            leader: leader.id(),
            term: leader.current_term(),
            committed: leader.commit_index(),
            stored: NodeSet::EMPTY,
            applied_us: now_us.max(quiet_us) + APPLIED_WITHIN * timeout_us,
            network,
            absent,
            firm_us: now_us.max(quiet_us + 2 * timeout_us),
            until_us: now_us.max(quiet_us) + BOUND * timeout_us,
            is_finished: false,
            coming: None,
            is_voter: configuration.is_voter(leader.id()),
            quiet_until_us: 0,
        }
    }

    /// The check that fails where this one would in a whole cluster.
    const fn check(&self, check: RaftCheck) -> RaftCheck {
        if self.absent.is_empty() { check } else { RaftCheck::MajoritySuffices }
    }

    /// Whether there is still something to finish.
    pub(super) const fn is_busy(&self) -> bool {
        !self.is_finished
    }

    /// Looks at the world after a step of a server.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        world: &World<Participant<S>>,
        (watched, members): (NodeSet, NodeSet),
        is_in_peace: impl FnOnce() -> bool,
        kept: &mut Kept,
        findings: &mut Findings,
    ) -> Course {
        let now_us = world.now_us();
        let is_firm = now_us >= self.firm_us && self.is_finished;
        let leader = world.node(self.leader).process.server();
        let Some(leader) = leader.filter(|one| one.is_leader() && one.current_term() == self.term)
        else {
            // It may have begun a change since, and whom that removes campaigns (§6).
            if !is_firm || !self.is_voter || !is_in_peace() {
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
        if is_firm {
            kept.leader_stays |= now_us >= self.firm_us + leader.settings().election_max_us;
        }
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
            kept.all_apply |= !self.stored.is_empty();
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
            self.quiet_until_us = self.next_due_us(kept, leader.settings().election_max_us);
            return Course::GoesOn;
        }
        // Without an entry of its own a leader commits nothing (§5.4.2), and may never have one.
        let has_own = leader.log().last_term() == self.term;
        let changing = leader.configuration().is_joint()
            || leader.leading().target.is_some()
            || leader.log().configuration_index() > leader.commit_index();
        if !changing || !has_own {
            self.is_finished = true;
            kept.is_finished |= !changing;
        } else if now_us > self.until_us {
            // It may have begun since, and may need somebody who does not run.
            if !is_in_peace() {
                return Course::Unsettled;
            }
            let place = (Some(self.term), Some(leader.log().configuration_index()));
            findings.fail(self.check(RaftCheck::ChangeFinished), vec![self.leader], place, world);
            return Course::Broken;
        }
        Course::GoesOn
    }

    /// When something is due, though the leader does nothing. While newcomers are to catch up,
    /// every step of theirs counts.
    fn next_due_us(&self, kept: &Kept, timeout_us: u64) -> u64 {
        let stays_us = if kept.leader_stays { u64::MAX } else { self.firm_us + timeout_us };
        if self.coming.is_some() { 0 } else { stays_us.min(self.applied_us + 1) }
    }

    /// Whether there may be something to see after a step of this node.
    pub(super) fn concerns(&self, node: NodeId, now_us: u64) -> bool {
        node == self.leader || now_us >= self.quiet_until_us
    }

    /// Whether a leader has just given up a change though the newcomers had caught up long before.
    fn gives_up<S: StateMachine>(
        &mut self,
        leader: &Server<S>,
        world: &World<Participant<S>>,
    ) -> bool {
        let now_us = world.now_us();
        let Settings { most_entries, election_max_us, .. } = *leader.settings();
        let Some(target) = leader.leading().target else {
            let (voters, near_us) = self.coming.take().unwrap_or_default();
            let was_near = near_us.is_some_and(|since_us| now_us > since_us + 2 * election_max_us);
            return was_near && leader.configuration().voters != voters;
        };
        let last_index = leader.log().last_index();
        let is_near = |newcomer: NodeId| {
            let node = world.node(newcomer);
            let server = node.process.server().filter(|_| node.up && !node.paused);
            server.is_some_and(|one| one.log().last_index() + u64::from(most_entries) > last_index)
        };
        let newcomers = target.voters.minus(leader.configuration().voters);
        let near_us = newcomers.iter().all(is_near).then_some(now_us);
        let since_us = self.coming.and_then(|(_, since_us)| since_us);
        self.coming = Some((target.voters, near_us.map(|now_us| since_us.unwrap_or(now_us))));
        false
    }

    /// Looks at somebody who asks, after a step of it.
    pub(super) fn observe_party<S: StateMachine>(
        &self,
        node: NodeId,
        ended: Ended,
        world: &World<Participant<S>>,
        (kept, silences): (&mut Kept, &mut Silences),
        findings: &mut Findings,
    ) {
        let Some(answer_us) = self.network.answer_us else { return };
        if !self.is_finished || ended.begun_us < self.firm_us {
            return;
        }
        let is_silent = !ended.is_answered && ended.ended_us - ended.begun_us > answer_us;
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

/// Members that have applied as much as the leader have the same state, also if they came to it by
/// a snapshot or a restart.
fn compare_machines<S: StateMachine>(
    leader: &Server<S>,
    members: NodeSet,
    world: &World<Participant<S>>,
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
