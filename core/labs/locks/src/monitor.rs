//! The adapter that reports changes of the simulated world to the lock manager's monitor.

use lockstep_framework::check::outage::{MAX_WAIT_US, clocks_recover_us};
use lockstep_framework::check::{
    Check, Failure, MAX_DRIFT_PPM, Now, OVERDUE_TIMEOUTS, Overdue, Verdict,
};
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::monitor::AnyMonitor;
use lockstep_framework::lab::view::AnyView;
use lockstep_framework::lab::{Choice, Lab, LabConfig, LabMonitor, LabView, Names};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::monitor::Coming;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::old::OldRule;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::world::{Node, Stepped, World};
use lockstep_raft::message::{Message, Reply};
use lockstep_raft::server::Server;

use super::leases::LeaseRecorder;
use super::view::{LocksView, locks_view};
use crate::checks::{
    Asker, Circumstances, Entry, Leader, LockCheck, LockMonitor, Observation, Peace,
};
use crate::ext::*;
use crate::protocol::command::{Answer as LockAnswer, Command as LockCommand};
use crate::protocol::payload::{Payload as LockPayload, Request};
use crate::protocol::policy::{Policy, Victim};
use crate::protocol::setting::SettingValues;

/// The lab's methods for a `LabMonitor`.
#[easy_ext::ext(MonitorExt)]
pub impl LabMonitor {
    /// Returns the lock manager's monitor, if the lab has one.
    fn locks(&self) -> Option<&LockMonitor> {
        self.own_as()
    }
}

/// The lab's methods for a `LabView`.
#[easy_ext::ext(ViewExt)]
pub impl LabView {
    /// Returns the view of the lock manager, if the lab has one.
    fn locks(&self) -> Option<&LocksView> {
        self.own.as_ref()?.of(Lab::Locks)
    }
}

impl AnyMonitor for LockMonitor {
    fn before_step(
        &mut self,
        coming: &Coming<'_, ClusterNode<AnyStateMachine>>,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) {
        let client = |node: NodeId| {
            world.node(node).process.lock_party()?.client().filter(|_| world.node(node).runs())
        };
        match *coming {
            Coming::Message(flight) => match &flight.message {
                Message::Answer { request, reply: Reply::Applied(answer), .. }
                    if let Some(answer) = answer.get::<LockAnswer>() =>
                {
                    if let Some(client) = client(flight.id.to) {
                        self.waits.on_answer(flight.id.to);
                        self.before_answer(
                            (flight.id.to, client),
                            flight.id.from,
                            (*request, answer),
                        );
                    }
                }
                Message::Payload(payload) if let Some(payload) = payload.get::<LockPayload>() => {
                    self.waits.on_answer(flight.id.to);
                    self.before_payload(
                        (flight.id, flight.sent_by().step()),
                        payload,
                        world.into(),
                    );
                }
                _ => {}
            },
            Coming::Choice(Choice::Operate { node, operation })
                if let Some(Request::Stop) = operation.get::<Request>() =>
            {
                if let Some(client) = client(*node) {
                    self.before_stop(*node, client);
                }
            }
            Coming::Choice(_) => {}
        }
    }

    fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<AnyStateMachine>>) {
        if stepped.meddled {
            self.survey(circumstances(world), world.now_us());
        } else {
            self.settle();
        }
        match stepped.node {
            Some(node) => observe_node(self, node, world),
            None => {
                for node in 0..world.nodes().len() {
                    observe_node(
                        self,
                        NodeId(u8::try_from(node).expect("at most 64 nodes")),
                        world,
                    );
                }
            }
        }
        if let Some(leases) = &mut self.leases {
            leases.observe(stepped, world);
        }
        if self.is_due(world.now_us()) {
            self.look(|servers| leader_of(world, servers), &askers(world), world.into());
        }
    }

    fn record_for_drawing(&mut self, config: &LabConfig) {
        self.leases = LeaseRecorder::of(config).map(Box::new);
    }

    fn verdict(&self, check: Check) -> Verdict {
        match check.get::<LockCheck>() {
            Some(check) => Self::verdict(self, check),
            None => Verdict::NotReached,
        }
    }

    fn overdue(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        if check != LockCheck::ClientsAgree {
            return None;
        }
        let timeouts_us =
            askers(world).into_iter().map(|it| it.client.settings().request_timeout_us);
        let bound_us = MAX_WAIT_US.min(OVERDUE_TIMEOUTS * timeouts_us.max()?);
        // A paused client is not judged, but its wait goes on.
        let runs = |client| world.node(client).runs();
        Overdue::longest(self.waits.for_answers(runs), bound_us, world.now_us())
            .or_else(|| Overdue::longest(self.waits.for_locks(runs), MAX_WAIT_US, world.now_us()))
    }

    fn uninspected(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let check = check.get::<LockCheck>()?;
        Self::uninspected(self, check, world.now_us())
    }

    fn unjudged(
        &self,
        check: Check,
        world: &World<ClusterNode<AnyStateMachine>>,
    ) -> Option<Overdue> {
        let since_us = (check == LockCheck::DeadlockBroken).then(|| self.deadlocked_us())??;
        Overdue::after(since_us, MAX_WAIT_US, world.now_us())
    }

    fn has_stopped(&self, check: Check) -> bool {
        matches!(check.get::<LockCheck>(), Some(check) if Self::has_stopped(self, check))
    }

    fn failures(&self) -> Vec<(Check, &Failure)> {
        Self::failures(self).map(|(check, failure)| (Check::from(check), failure)).collect()
    }

    fn view(
        &self,
        world: &World<ClusterNode<AnyStateMachine>>,
        names: Names,
        view: &LabView,
    ) -> Option<AnyView> {
        locks_view(world, names, (&view.servers, &view.cuts), self).map(AnyView::from)
    }
}

fn observe_node(locks: &mut LockMonitor, id: NodeId, world: &World<ClusterNode<AnyStateMachine>>) {
    let node = world.node(id);
    if let Some(server) = node.process.server() {
        observe_server(locks, (server, node.up), world);
    }
    let party = node.process.lock_party();
    if let Some(vault) = party.and_then(|party| party.vault()) {
        locks.observe_vault((id, vault), world.into());
    } else if let Some(client) = party.and_then(|party| party.client()) {
        let renews = || !node.runs() || world.timer(id, Timer::Renewal).is_some();
        locks.waits.observe(id, node.up.then_some(client), world.now_us());
        locks.observe_client((id, client), renews, world.into());
    }
}

fn observe_server(
    locks: &mut LockMonitor,
    (server, up): (&Server<AnyStateMachine>, bool),
    world: &World<ClusterNode<AnyStateMachine>>,
) {
    let Some(table) = server.machine().locks() else { return };
    if up && locks.is_as_before(server.id(), server.last_applied(), table) {
        return;
    }
    let Some(leader_task) = server.leader_task().locks() else { return };
    let entry = |index| {
        let entry = server.log().entry(index)?;
        let command = match entry.proposal.command().map(AsRef::as_ref) {
            Some(command) if let Some(command) = command.get::<LockCommand>() => Some(command),
            _ => None,
        };
        let (owner, request) = (entry.proposal.client.map(Into::into), entry.proposal.request);
        Some(Entry { term: entry.term, owner, request, command })
    };
    locks.observe_server(&Observation {
        server: server.id(),
        up,
        leads: server.is_leader().then(|| server.current_term()),
        applied: server.last_applied(),
        last_index: server.log().last_index(),
        table,
        steward: leader_task,
        entry: &entry,
        now: Now::from(world),
    });
}

/// Collects the conditions that the checks depend on, such as settings, clock accuracy and
/// reachability. All servers have the same settings.
fn circumstances(world: &World<ClusterNode<AnyStateMachine>>) -> Circumstances {
    let nodes = world.nodes();
    let strays = nodes.iter().any(|node| node.clock.strays(MAX_DRIFT_PPM));
    let leader_task = nodes.iter().find_map(|node| node.process.server()?.leader_task().locks());
    let features = leader_task.map(|leader_task| leader_task.features());
    let vault = nodes.iter().find_map(|node| node.process.lock_party()?.vault());
    let ids = || (0..).map(NodeId).zip(nodes);
    let reaches = |one, other| {
        let there = world.node(other);
        let links = one == other || world.link(one, other).up && world.link(other, one).up;
        there.up && !there.paused && links
    };
    let is_able = |(id, node): (NodeId, &Node<ClusterNode<AnyStateMachine>>)| {
        let members = node.process.server()?.configuration();
        let reached = members.all_voters().iter().filter(|other| reaches(id, *other)).collect();
        (reaches(id, id) && members.reached(reached)).then_some(id)
    };
    let able: NodeSet = ids().filter_map(is_able).collect();
    let collects = |(id, node): (NodeId, &Node<ClusterNode<AnyStateMachine>>)| {
        let collector = node.process.lock_party().and_then(|party| party.collector());
        collector.is_some() && reaches(id, id) && able.iter().all(|server| reaches(id, server))
    };
    Circumstances {
        fencing: vault.is_none_or(|vault| vault.fencing()),
        features: features.copied().unwrap_or_default(),
        follows_settings: !world.surroundings().rules.has(OldRule::SettingsUnheard),
        has_vault: vault.is_some(),
        strays,
        able,
        collects: ids().any(collects),
        disks_destroyed: nodes
            .iter()
            .any(|node| node.process.server().is_some() && node.disk.destroyed() > 0),
        ignores_age: features.is_some_and(|features| match features.policy {
            Policy::Detect => features.victim != Victim::Youngest,
            Policy::WaitDie | Policy::WoundWait => false,
            Policy::NoWait | Policy::TimeOut => true,
        }),
        peace: features.and_then(|features| fault_free_period(world, features, able)),
    }
}

/// Returns the leader with the highest term among `servers`. Returns `None` if a removed server is
/// up while another server is down: the removed one may not know the leader, and may redirect
/// clients to the crashed server forever.
fn leader_of(world: &World<ClusterNode<AnyStateMachine>>, servers: NodeSet) -> Option<Leader> {
    let running = servers.iter().map(|server| world.node(server)).filter(|node| node.up);
    let leads = running.filter_map(|node| node.process.server()).filter(|one| one.is_leader());
    let leader = leads.max_by_key(|server| server.current_term())?;
    let up: NodeSet = servers.iter().filter(|server| world.node(*server).up).collect();
    if up != servers && !up.minus(leader.configuration().members()).is_empty() {
        return None;
    }
    let last_index = leader.log().last_index();
    let (node, term, applied) = (leader.id(), leader.current_term(), leader.last_applied());
    let has_backlog = leader.log().term_at(applied + 1).is_some_and(|of| of < term);
    Some(Leader { node, term, last_index, applied, has_backlog })
}

fn askers(world: &World<ClusterNode<AnyStateMachine>>) -> Vec<Asker<'_>> {
    let mut found = Vec::new();
    for (node, one) in (0..).map(NodeId).zip(world.nodes()) {
        if let Some(client) = one.process.lock_party().and_then(|party| party.client()) {
            found.push(Asker { node, is_awake: one.up && !one.paused, client });
        }
    }
    found
}

/// Returns the liveness bounds that hold while conditions stay as they are. Returns `None` unless
/// the period is fault-free: all nodes run, except perhaps clients and a minority of each table's
/// servers, no link is cut, no message is lost, and the clocks are right. `able` holds the servers
/// that reach a majority.
fn fault_free_period(
    world: &World<ClusterNode<AnyStateMachine>>,
    features: &SettingValues,
    able: NodeSet,
) -> Option<Peace> {
    let lease_us = features.lease_us;
    let nodes = || (0..).map(NodeId).zip(world.nodes());
    let client = |node: &'_ Node<ClusterNode<AnyStateMachine>>| {
        node.process
            .lock_party()
            .and_then(|party| party.client())
            .map(|client| client.settings().clone())
    };
    let runs = |node: &Node<ClusterNode<AnyStateMachine>>| node.up && !node.paused;
    // A non-member may not know the leader, and may redirect a client forever.
    let is_member = |node: &Node<ClusterNode<AnyStateMachine>>| {
        let server = node.process.server();
        server.is_none_or(|server| server.configuration().members().contains(server.id()))
    };
    let is_absent =
        |node: &Node<ClusterNode<AnyStateMachine>>| !node.up && node.process.server().is_some();
    let is_well =
        |(id, node): (NodeId, &Node<ClusterNode<AnyStateMachine>>)| match node.process.server() {
            Some(_) => is_absent(node) || able.contains(id) && is_member(node),
            None => runs(node) || client(node).is_some(),
        };
    if world.is_stream_held() || !nodes().all(is_well) {
        return None;
    }
    // Clients and the collector may time out on each crashed server, before and after an election.
    let absent = nodes().filter(|(_, node)| is_absent(node)).count() as u64;
    let awake = || nodes().filter(|(_, node)| runs(node)).map(|(id, _)| id);
    let pairs = awake().flat_map(|from| awake().map(move |to| (from, to)));
    let links = pairs.filter(|(from, to)| from != to).map(|(from, to)| world.link(from, to));
    let mut slowest_us = 0;
    for link in links {
        let LinkSettings { loss, reorder, delay_max_us, .. } = link.settings;
        if !link.up || loss != Probability::NEVER || reorder != Probability::NEVER {
            return None;
        }
        slowest_us = slowest_us.max(delay_max_us);
    }
    let server = nodes().find_map(|(_, node)| node.process.server())?;
    let clients: Vec<_> = nodes().filter_map(|(_, node)| client(node)).collect();
    let patience_us = clients.iter().map(|one| 2 * (1 + absent) * one.request_timeout_us).max()?;
    // A disk write may wait for the previous write, and a call for the other clients' calls.
    let round_us = 2 * (slowest_us + 2 * world.max_sync_us());
    let answer_us = (2 * clients.len() as u64 + 6) * round_us + 2 * server.settings().heartbeat_us;
    let flights = world.flights().filter(|flight| flight.held_us.is_none());
    let arrived_us = flights.map(|flight| flight.due_us).max().unwrap_or(0);
    let since_us = arrived_us.max(attended_us(world)?).max(world.settles_us());
    let since_us = since_us.max(clocks_recover_us(world)?);
    let collector = nodes().find_map(|(_, node)| node.process.lock_party()?.collector());
    let gathered_us = collector.map_or(0, |collector| (6 + 2 * absent) * collector.every_us());
    Some(Peace {
        since_us,
        round_us,
        bound_us: lease_us + lease_us / 4 + patience_us + answer_us + gathered_us,
        leases_last: absent == 0 && lease_us / 3 > 4 * round_us + server.settings().heartbeat_us,
        detects: features.policy != Policy::TimeOut,
    })
}

/// Returns the time by which every leader will have handled the deadlines of the current settings,
/// in microseconds, or `None` if a leader may never do so.
///
/// A leader ends leases and waits when its timer fires or when it applies an entry. If no client
/// calls any more, a timer that was set under a longer lease must still expire, and a timer that
/// was forced to fire early is not set again.
fn attended_us(world: &World<ClusterNode<AnyStateMachine>>) -> Option<u64> {
    let now_us = world.now_us();
    let mut attended_us = now_us;
    for (id, node) in (0..).map(NodeId).zip(world.nodes()) {
        let leader = node.process.server().filter(|server| server.is_leader());
        let next_us = leader.and_then(|leader| leader.leader_task().locks()?.next_us());
        let Some(next_us) = next_us else { continue };
        let timer = world.timer(id, Timer::Duty)?;
        if timer.due_us > node.clock.reaches_us(next_us, now_us) {
            attended_us = attended_us.max(timer.due_us);
        }
    }
    Some(attended_us)
}
