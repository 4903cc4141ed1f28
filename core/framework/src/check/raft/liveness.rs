//! Liveness: once faults stop, the cluster settles within a bound.
//!
//! No protocol can guarantee a decision on a fully asynchronous network (Fischer, Lynch and
//! Paterson). Raft guarantees one once faults stop for long enough (§5.6). A run is *fault-free*
//! while all of these hold:
//!
//! - the only interventions are client requests;
//! - every member of the latest committed configuration is running, and so is every server that a
//!   pending change makes a voter;
//! - all links between those servers are up;
//! - no removed server can disrupt them by campaigning. This includes a server that a pending
//!   change removes. With leader stickiness, such campaigns are harmless.
//!
//! Once the run is fault-free and all earlier messages have arrived, the cluster has [`BOUND`]
//! election timeouts to *settle*. It has settled when
//!
//! - one server leads, and all members follow it in its term;
//! - the leader has committed its log, and all members store it. Only entries that the leader held
//!   when the last member began to follow it count. If none of them is of the leader's own term,
//!   only those already committed count. A member that lags gets extra time to catch up.
//!
//! The cluster must settle only once in each fault-free period, because a lossy network may still
//! depose a leader afterwards. The requirements on a settled cluster are in
//! [`settled`](super::settled).
//!
//! Members that are down, paused, stalled on a hung disk or partitioned off are *absent*. If the
//! other members are a majority, they must still settle, because Raft needs no more than a majority
//! to work (§2). This is a separate check, [`RaftCheck::MajoritySuffices`]. It does not apply
//! during a membership change.
//!
//! The guarantee assumes accurate clocks, and a network, disks and timeouts that let elections
//! succeed. A clock that was set back must first have made up for that. For the slowest link
//! between members or joining voters, and the slowest write:
//!
//! - a round of voting, including its disk writes, takes at most two thirds of the shortest
//!   timeout;
//! - no heartbeat is late by more than the shortest timeout, unless it was lost or reordered;
//! - the timeouts are spread by at least the time of such a round trip;
//! - at most one message in ten is lost, and one in ten reordered.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::{Node, World};

use super::circumstances::Circumstances;
use super::settled::{Course, Inspections, Kept, Network, Settled, Silences};
use super::{Findings, RaftCheck};
use crate::check::{Assumption, Overdue, outage};
use crate::raft::ClusterNode;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Index, Log, Term};
use crate::raft::party::Ended;
use crate::raft::server::{Role, Server, Settings};
use crate::raft::state_machine::StateMachine;

/// The time that a cluster may take to settle, in maximum election timeouts.
pub const BOUND: u64 = 30;
/// At most one message in this many may be lost, and one in this many reordered.
const RARELY: u64 = 10;

/// A fault-free period in which the cluster has not settled yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct FaultFree {
    /// The deadline for settling, in microseconds.
    until_us: u64,
    /// The violated assumption that excuses a missed deadline, if any.
    missing: Option<Assumption>,
    /// The leader that all members follow, its term, and the index that it must commit.
    target: Option<(NodeId, Term, Index)>,
    /// The time by which all messages sent before the period have arrived, in microseconds.
    quiet_us: u64,
    network: Network,
    /// The members that are absent.
    absent: NodeSet,
}

impl FaultFree {
    /// Returns the check that applies to this period.
    const fn check(&self) -> RaftCheck {
        if self.absent.is_empty() { RaftCheck::Liveness } else { RaftCheck::MajoritySuffices }
    }
}

/// The state of the liveness checks of one cluster.
#[derive(Clone, Debug)]
pub(super) struct Liveness {
    /// The cluster's servers. Several clusters may share a world.
    watched: NodeSet,
    fault_free: Option<FaultFree>,
    reached: bool,
    /// A fault-free period in which the cluster has settled, and the requirements that follow.
    settled: Option<(FaultFree, Settled)>,
    kept: Kept,
    inspections: Inspections,
    /// Whether the cluster has settled while members were absent.
    suffices: bool,
    silences: Silences,
    /// The members whose disk hangs, and that have not written since.
    about_to_stall: NodeSet,
    /// Whether too few members can work together.
    lacks_majority: bool,
    /// The broken assumption about clocks, network, disks and timeouts, if any.
    obstacle: Option<Assumption>,
}

impl Liveness {
    /// Creates the checks for the cluster of the `watched` servers.
    pub(super) fn of(watched: NodeSet) -> Self {
        Self {
            watched,
            fault_free: None,
            reached: false,
            settled: None,
            kept: Kept::default(),
            inspections: Inspections::default(),
            suffices: false,
            silences: Silences::default(),
            about_to_stall: NodeSet::EMPTY,
            lacks_majority: false,
            obstacle: None,
        }
    }

    /// Returns the broken assumption that can keep the cluster from working, if any.
    pub(super) const fn obstacle(&self) -> Option<Assumption> {
        if self.lacks_majority { Some(Assumption::TooManyFaults) } else { self.obstacle }
    }

    /// Tells whether a node has just made its first write to a hung disk, which makes it absent.
    pub(super) const fn has_stalled<S: StateMachine>(
        &self,
        id: NodeId,
        node: &Node<ClusterNode<S>>,
    ) -> bool {
        self.about_to_stall.contains(id) && node.disk.is_behind()
    }

    /// Tells whether the cluster has settled in a fault-free period in which all assumptions held.
    pub(super) const fn is_reached(&self) -> bool {
        self.reached
    }

    /// Tells whether the cluster has settled while members were absent and all assumptions held.
    pub(super) const fn suffices(&self) -> bool {
        self.suffices
    }

    /// Returns the guarantees of a settled cluster that the run has met.
    pub(super) const fn kept(&self) -> &Kept {
        &self.kept
    }

    /// Returns the time since which `check` has not inspected the cluster, if that is long ago.
    pub(super) fn uninspected(&self, check: RaftCheck, now_us: u64) -> Option<Overdue> {
        let overdue = self.inspections.overdue(check, now_us)?;
        Some(Overdue { cause: self.obstacle(), ..overdue })
    }

    /// Tells whether a step of `node` needs checking. In a settled cluster, usually only the
    /// leader's steps do.
    pub(super) fn concerns(&self, node: NodeId, now_us: u64) -> bool {
        let is_open = |(_, settled): &(FaultFree, Settled)| settled.concerns(node, now_us);
        self.fault_free.is_some() || self.settled.as_ref().is_some_and(is_open)
    }

    /// Tells whether the cluster still has a deadline to settle or to finish a membership change.
    pub(super) fn is_settling(&self) -> bool {
        self.fault_free.is_some()
            || self.settled.as_ref().is_some_and(|(_, settled)| settled.is_busy())
    }

    /// Determines whether a fault-free period begins. Called at the start of the run, after an
    /// intervention, and after a membership change.
    pub(super) fn survey<S: StateMachine>(
        &mut self,
        world: &World<ClusterNode<S>>,
        (configuration, committed): (&Configuration, Index),
        circumstances: &Circumstances,
    ) {
        let all = configuration.members();
        let working = outage::working(world, all);
        let members =
            working.unwrap_or_else(|| all.iter().filter(|id| world.node(*id).up).collect());
        let (absent, stalled) = (all.minus(members), outage::stalled(world, all));
        self.about_to_stall = outage::hung(world, all).minus(stalled);
        self.lacks_majority = !configuration.reached(members);
        let settings = settings(world);
        // Timed heartbeats do not wait for the disk, so a stalled leader can keep its followers.
        let is_heard = circumstances.features.tuned_timeouts && !stalled.is_empty();
        let clocks_us = outage::clocks_recover_us(world);
        self.inspections.timeout_us = settings.map_or(0, |settings| settings.election_max_us);
        self.obstacle = (clocks_us.is_none().then_some(Assumption::ClocksStray))
            .or(is_heard.then_some(Assumption::DisksSlow))
            .or_else(|| obstacle(world, (members, absent), settings?));
        self.settled = None;
        let is_fault_free = !world.is_stream_held()
            && working.is_some()
            && (absent.is_empty() || configuration.reached(members))
            && is_undisturbed(world, (self.watched, absent), (members, committed), circumstances);
        self.fault_free = is_fault_free.then(|| {
            let bound_us = settings.map_or(0, |settings| BOUND * settings.election_max_us);
            // Messages in flight may still disrupt, so the bound starts after the last one.
            let flights = world.flights().filter(|flight| flight.held_us.is_none());
            let since_us = flights.map(|flight| flight.due_us).max().unwrap_or(0);
            let missing = self.obstacle;
            let quiet_us =
                since_us.max(clocks_us.unwrap_or(world.now_us())).max(world.settles_us());
            let network = settings.map(|settings| Network::of(world, (members, absent), settings));
            let (until_us, network) = (quiet_us + bound_us, network.unwrap_or_default());
            FaultFree { until_us, missing, target: None, quiet_us, network, absent }
        });
    }

    /// Checks after a server's step whether the cluster has settled or missed its deadline.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        world: &World<ClusterNode<S>>,
        (configuration, committed): (&Configuration, Index),
        circumstances: &Circumstances,
        findings: &mut Findings,
    ) {
        let fault_free =
            self.fault_free.as_ref().or(self.settled.as_ref().map(|(fault_free, _)| fault_free));
        let absent = fault_free.map_or(NodeSet::EMPTY, |fault_free| fault_free.absent);
        let (members, present) =
            (configuration.members().minus(absent), self.watched.minus(absent));
        self.observe_settled(world, (members, committed), circumstances, findings);
        let Some(fault_free) = &mut self.fault_free else { return };
        if has_settled(fault_free, world, (present, members)) {
            let fault_free = *fault_free;
            self.reached |= fault_free.missing.is_none() && absent.is_empty();
            self.suffices |= fault_free.missing.is_none() && !absent.is_empty();
            self.fault_free = None;
            let goes_on = fault_free.missing.is_none() && fault_free.network.is_regular;
            self.settled = leader_of(world, present).filter(|_| goes_on).map(|leader| {
                let FaultFree { network, quiet_us, .. } = fault_free;
                (
                    fault_free,
                    Settled::under(leader, configuration, (network, absent), quiet_us, world),
                )
            });
        } else if world.now_us() <= fault_free.until_us {
            // The deadline has not passed yet.
        } else if !is_undisturbed(
            world,
            (self.watched, absent),
            (members, committed),
            circumstances,
        ) || has_stuck_removal(world, present, members)
        {
            // No violation: a leader has since begun a change, and a server that it removes
            // disrupts the others or receives no more messages.
            self.fault_free = None;
        } else {
            let leader = leader_of(world, present);
            // An election also needs the links to the voters that a pending change adds (§6).
            let needed = members.union(coming(world, members, committed));
            let joining = settings(world).filter(|_| needed != members);
            let place = fault_free.missing.or_else(|| obstacle(world, (needed, absent), joining?));
            let term = leader.map(Server::current_term);
            let stray = |member: &NodeId| leader.is_none_or(|of| !follows(world, *member, of));
            let nodes: Vec<NodeId> = members.iter().filter(stray).collect();
            let nodes = if nodes.is_empty() { members.iter().collect() } else { nodes };
            findings.fail_unless(place, fault_free.check(), nodes, (term, None), world);
            self.fault_free = None;
        }
    }

    fn observe_settled<S: StateMachine>(
        &mut self,
        world: &World<ClusterNode<S>>,
        in_force: (NodeSet, Index),
        circumstances: &Circumstances,
        findings: &mut Findings,
    ) {
        let Some((fault_free, settled)) = &mut self.settled else { return };
        let whom = (self.watched.minus(fault_free.absent), in_force.0);
        let is_undisturbed = || {
            is_undisturbed(world, (self.watched, fault_free.absent), in_force, circumstances)
                && reaches_coming(world, in_force, fault_free.absent)
        };
        // `kept` records the guarantees that a full cluster has met. While members are absent, pass
        // a temporary value so that nothing is recorded.
        let kept = if fault_free.absent.is_empty() {
            &mut self.kept
        } else {
            &mut Kept { leader_stays: true, ..Kept::default() }
        };
        match settled.observe(world, whom, is_undisturbed, (kept, &mut self.inspections), findings)
        {
            Course::GoesOn => return,
            Course::Unsettled => {
                // Allow the full bound again, once the messages sent before the fault-free period
                // have arrived.
                let timeout_us = settings(world).map_or(0, |settings| settings.election_max_us);
                let until_us = world.now_us().max(fault_free.quiet_us) + BOUND * timeout_us;
                self.fault_free = Some(FaultFree { until_us, target: None, ..*fault_free });
            }
            Course::Broken => {}
        }
        self.settled = None;
    }

    /// Checks a client's finished operation, if the cluster has settled.
    pub(super) fn observe_party<S: StateMachine>(
        &mut self,
        node: NodeId,
        ended: Ended,
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        if let Some((_, settled)) = &self.settled {
            settled.observe_party(
                node,
                ended,
                world,
                (&mut self.kept, &mut self.silences),
                findings,
            );
        }
    }

    /// Marks the check as not applicable if the fault-free period lacks one of its assumptions.
    pub(super) fn settle(&self, findings: &mut Findings) {
        if let Some(fault_free) = &self.fault_free
            && let Some(missing) = fault_free.missing
        {
            findings.void(fault_free.check(), missing);
        }
    }
}

/// Tells whether the cluster is fault-free, given its committed members and commit index.
fn is_undisturbed<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    (watched, absent): (NodeSet, NodeSet),
    (members, committed): (NodeSet, Index),
    circumstances: &Circumstances,
) -> bool {
    if !absent.is_empty() && changing(world, members, committed).next().is_some() {
        return false;
    }
    let needed = members.union(coming(world, members, committed));
    let staying = members.minus(leaving(world, members, committed));
    is_fault_free(world, (watched.minus(staying).minus(absent), needed), circumstances)
}

/// Tells whether the network is also regular with the voters that a pending change adds. The leader
/// needs their answers as soon as it stores the change (Raft §6).
fn reaches_coming<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    (members, committed): (NodeSet, Index),
    absent: NodeSet,
) -> bool {
    let needed = members.union(coming(world, members, committed));
    let joining = settings(world).filter(|_| needed != members);
    joining.is_none_or(|settings| Network::of(world, (needed, absent), settings).is_regular)
}

/// Tells whether the leader's configuration removes a member and cannot be committed, because the
/// leader has no entry of its own term and no client requests one (§5.4.2).
fn has_stuck_removal<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    watched: NodeSet,
    members: NodeSet,
) -> bool {
    leader_of(world, watched).is_some_and(|leader| {
        let (log, known) = (leader.log(), leader.configuration().members());
        log.last_term() < leader.current_term() && !members.minus(known).is_empty()
    })
}

fn settings<S: StateMachine>(world: &World<ClusterNode<S>>) -> Option<&Settings> {
    world.nodes().iter().find_map(|node| node.process.server()).map(Server::settings)
}

/// Returns the voters of the uncommitted configurations in the members' logs. Committing those may
/// need their votes.
fn coming<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    members: NodeSet,
    committed: Index,
) -> NodeSet {
    let voters =
        changing(world, members, committed).map(|server| server.configuration().all_voters());
    voters.fold(NodeSet::EMPTY, NodeSet::union)
}

/// Returns the members that an uncommitted configuration in some member's log removes. A leader
/// with that configuration sends them nothing, so they never learn of their removal. They time out
/// and campaign, which can keep the change from committing (§6: removed servers may disrupt the
/// cluster).
fn leaving<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    members: NodeSet,
    committed: Index,
) -> NodeSet {
    let leaving = changing(world, members, committed)
        .map(|server| members.minus(server.configuration().members()));
    leaving.fold(NodeSet::EMPTY, NodeSet::union)
}

/// Returns the members whose log holds an uncommitted membership change.
fn changing<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    members: NodeSet,
    committed: Index,
) -> impl Iterator<Item = &Server<S>> {
    let servers = members.iter().filter_map(|member| world.node(member).process.server());
    servers.filter(move |server| server.log().configuration_index() > committed)
}

/// Tells whether all `needed` servers run and reach each other, and none of the `others` can
/// disrupt them. A removed server that does not know of its removal campaigns, which is harmless
/// only with leader stickiness.
fn is_fault_free<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    (others, needed): (NodeSet, NodeSet),
    circumstances: &Circumstances,
) -> bool {
    let runs = |node: &Node<ClusterNode<S>>| node.up && !node.paused;
    let mut links = needed.iter().flat_map(|from| needed.iter().map(move |to| (from, to)));
    let disturbs = |node: &Node<ClusterNode<S>>| {
        let server = node.process.server().filter(|_| node.up);
        server.is_some_and(|server| others.contains(server.id()) && server.may_campaign())
    };
    needed.iter().all(|member| runs(world.node(member)))
        && links.all(|(from, to)| world.link(from, to).up)
        && (circumstances.features.check_quorum || !world.nodes().iter().any(disturbs))
}

/// Returns the violated assumption if the network, disks or timeouts can prevent elections.
fn obstacle<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    (members, absent): (NodeSet, NodeSet),
    settings: &Settings,
) -> Option<Assumption> {
    let Settings { election_min_us, election_max_us, heartbeat_us, .. } = *settings;
    let sync_us = outage::max_sync_us(world, members.union(absent));
    let rarely = |chance: Probability| chance.parts() * RARELY <= 1 << 32;
    let links = || members.iter().flat_map(|from| members.iter().map(move |to| (from, to)));
    let links = || links().filter(|(from, to)| from != to).map(|ends| world.link(ends.0, ends.1));
    let delay_us = links().map(|link| link.settings.delay_max_us).max().unwrap_or(0);
    let quickest_us = links().map(|link| link.settings.delay_min_us).min().unwrap_or(0);
    let round_trip_us = 2 * (delay_us + sync_us);
    let jitter_us = delay_us - quickest_us;
    let slower = if sync_us > delay_us { Assumption::DisksSlow } else { Assumption::NetworkSlow };
    if members.len() == 1 {
        // A single server only has to write its own vote before its timer expires again. The factor
        // 21/20 allows for a clock that runs 5 % fast.
        (sync_us * 21 >= election_min_us * 20).then_some(Assumption::DisksSlow)
    } else if !links().all(|link| rarely(link.settings.loss) && rarely(link.settings.reorder)) {
        Some(Assumption::NetworkLossy)
    } else if round_trip_us * 3 > election_min_us * 2 {
        // Votes come back too late.
        Some(slower)
    } else if election_max_us - election_min_us < round_trip_us {
        // Candidates keep splitting the vote.
        Some(Assumption::TimeoutsTight)
    } else if heartbeat_us + jitter_us > election_min_us {
        // A follower times out between two heartbeats. The heartbeat interval is to blame, not the
        // network: the test of the round trip above has shown that delays are at most a third of
        // the timeout.
        Some(Assumption::TimeoutsTight)
    } else {
        None
    }
}

/// Returns the cluster's leader with the highest term, if there is one.
pub(super) fn leader_of<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    watched: NodeSet,
) -> Option<&Server<S>> {
    let running = world.nodes().iter().filter(|node| node.up);
    let leads = running.filter_map(|node| node.process.server()).filter(|one| one.is_leader());
    leads.filter(|server| watched.contains(server.id())).max_by_key(|server| server.current_term())
}

/// Tells whether `member` is `leader`, or follows it in its term.
pub(super) fn follows<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    member: NodeId,
    leader: &Server<S>,
) -> bool {
    member == leader.id()
        || world.node(member).process.server().is_some_and(|server| {
            server.current_term() == leader.current_term()
                && server.leader() == Some(leader.id())
                && matches!(server.role(), Role::Follower)
        })
}

fn has_settled<S: StateMachine>(
    fault_free: &mut FaultFree,
    world: &World<ClusterNode<S>>,
    (watched, members): (NodeSet, NodeSet),
) -> bool {
    let Some(leader) = leader_of(world, watched) else { return false };
    if !members.iter().all(|member| follows(world, member, leader)) {
        return false;
    }
    let (id, term, log) = (leader.id(), leader.current_term(), leader.log());
    let target = match fault_free.target {
        Some((of, in_term, index)) if (of, in_term) == (id, term) => index,
        _ => {
            let own = log.last_term() == term;
            let index = if own { log.last_index() } else { leader.commit_index() };
            fault_free.target = Some((id, term, index));
            // The new voters of a pending change must also store the entry before it commits.
            let needed = members.union(coming(world, members, leader.commit_index()));
            let catching_up_us = catching_up_us(world, needed, leader, index);
            fault_free.until_us = fault_free.until_us.max(world.now_us() + catching_up_us);
            index
        }
    };
    let stores = |member: NodeId| {
        let server = world.node(member).process.server();
        server.is_some_and(|server| agree(server.log(), log, target))
    };
    leader.commit_index() >= target && members.iter().all(stores)
}

/// Returns the time allowed for all members to store the leader's log up to `index`, in
/// microseconds. Entries that a member has committed need not be sent. The rest go in batches, each
/// of which may be lost once and resent with a heartbeat.
pub(super) fn catching_up_us<S: StateMachine>(
    world: &World<ClusterNode<S>>,
    members: NodeSet,
    leader: &Server<S>,
    index: Index,
) -> u64 {
    let Settings { max_entries, heartbeat_us, election_max_us, .. } = *leader.settings();
    let servers = members.iter().filter_map(|member| world.node(member).process.server());
    let known = servers.map(Server::commit_index).min().unwrap_or(index);
    let batches = index.saturating_sub(known).div_ceil(u64::from(max_entries.max(1)));
    let links = members.iter().map(|member| world.link(leader.id(), member).settings.delay_max_us);
    let back = members.iter().map(|member| world.link(member, leader.id()).settings.delay_max_us);
    let delay_us = links.chain(back).max().unwrap_or(0);
    let sync_us = outage::max_sync_us(world, leader.configuration().members());
    let a_batch_us = 2 * (delay_us + sync_us) + heartbeat_us;
    BOUND * election_max_us + 2 * batches * a_batch_us
}

/// Tells whether `log` matches the leader's log at `index`. If either lacks the hash for that
/// index, as after compaction, `log` only has to be long enough.
pub(super) fn agree<C: Clone>(log: &Log<C>, leading: &Log<C>, index: Index) -> bool {
    match (log.prefix_hash(index), leading.prefix_hash(index)) {
        (Some(own), Some(other)) => own == other,
        _ => log.last_index() >= index,
    }
}
