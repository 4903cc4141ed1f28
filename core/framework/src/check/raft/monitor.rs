//! The monitor of a Raft cluster: it passes each server that has changed to every check.

use lockstep_kernel::choice::Choice;
use lockstep_kernel::monitor::{Coming, Monitor};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::{Node, Stepped, World};

use super::applied::Applied;
use super::changes::Changes;
use super::circumstances::Circumstances;
use super::elections::Elections;
use super::entries::Entries;
use super::figure_3::Figure3;
use super::hearing::{Hearing, Rare, Told};
use super::honest::{self, Honest};
use super::liveness::Liveness;
use super::office::Offices;
use super::reads::Reads;
use super::seen::{Observation, Seen};
use super::service::Service;
use super::terms::{self, Terms};
use super::{Findings, LaneState, RaftCheck, majority, membership};
use crate::check::{Assumption, Failure, Overdue, Verdict};
use crate::raft::ClusterNode;
use crate::raft::instruction::Instruction;
use crate::raft::log::{Command, Index};
use crate::raft::message::Message;
use crate::raft::party::Actor;
use crate::raft::server::{MAX_SERVERS, PerServer, Server};
use crate::raft::state_machine::StateMachine;

/// The monitor of a cluster whose commands are `C`.
#[derive(Clone, Debug)]
pub struct RaftMonitor<C: Clone> {
    /// The cluster's servers. Several clusters may share a world.
    watched: NodeSet,
    seen: PerServer<Seen>,
    /// The servers with a change that [`Self::observe_changes`] has not reported yet.
    changed: NodeSet,
    hearing: Hearing,
    /// The meaning of the message handled in this step, if any.
    told: Option<Told>,
    terms: Terms,
    offices: Offices,
    changes: Changes,
    entries: Entries,
    figure_3: Figure3<C>,
    applied: Applied,
    honest: Honest,
    elections: Elections,
    reads: Reads,
    liveness: Liveness,
    service: Service,
    circumstances: Circumstances,
    findings: Findings,
}

impl<C: Clone> Default for RaftMonitor<C> {
    fn default() -> Self {
        Self::of(NodeSet::first(u8::MAX))
    }
}

impl<C: Clone> RaftMonitor<C> {
    /// Creates a monitor for the cluster of the `watched` servers, which may be one of several.
    #[must_use]
    pub fn of(watched: NodeSet) -> Self {
        Self {
            watched,
            seen: PerServer::default(),
            changed: NodeSet::EMPTY,
            hearing: Hearing::of(watched),
            told: None,
            terms: Terms::default(),
            offices: Offices::default(),
            changes: Changes::default(),
            entries: Entries::default(),
            figure_3: Figure3::default(),
            applied: Applied::default(),
            honest: Honest::default(),
            elections: Elections::default(),
            reads: Reads::default(),
            liveness: Liveness::of(watched),
            service: Service::default(),
            circumstances: Circumstances::default(),
            findings: Findings::default(),
        }
    }
}

impl<C: Command> RaftMonitor<C> {
    /// Returns the verdict of `check` on the run so far.
    #[must_use]
    pub fn verdict(&self, check: RaftCheck) -> Verdict {
        let is_reached = match check {
            RaftCheck::LeaderElected => self.figure_3.has_leaders(),
            RaftCheck::EntryCommitted => self.figure_3.committed() > 0,
            RaftCheck::Liveness => self.liveness.is_reached(),
            RaftCheck::MajoritySuffices => self.liveness.suffices(),
            RaftCheck::LeaderStays => self.liveness.kept().leader_stays,
            RaftCheck::ChangeFinished => self.liveness.kept().is_finished,
            RaftCheck::AllApply => self.liveness.kept().all_apply,
            RaftCheck::RequestsAnswered => self.liveness.kept().is_answered,
            _ => true,
        };
        let mut verdict = self.findings.verdict(check, is_reached);
        if let Verdict::AssumptionVoid(void) = &mut verdict
            && void.assumption == Assumption::TooManyLiars
            && !honest::applies_with_liars(check)
        {
            void.failure = None;
        }
        verdict
    }

    /// Returns the cluster's outage, if it has had no working leader for over `bound_us`.
    pub(crate) fn outage(&self, bound_us: u64, now_us: u64) -> Option<Overdue> {
        self.service.outage.overdue(bound_us, now_us)
    }

    /// Returns the time since which `check` has not inspected the cluster, if that is long ago.
    pub(crate) fn uninspected(&self, check: RaftCheck, now_us: u64) -> Option<Overdue> {
        self.liveness.uninspected(check, now_us)
    }

    /// Returns the broken assumption that can keep the cluster from serving its clients, if any.
    pub(crate) const fn obstacle(&self) -> Option<Assumption> {
        self.liveness.obstacle()
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (RaftCheck, &Failure)> {
        self.findings.failures()
    }

    /// Returns the highest index that any server knew to be committed.
    #[must_use]
    pub fn committed(&self) -> Index {
        self.figure_3.committed()
    }

    /// Tells whether the cluster is in a fault-free period and has yet to settle or to finish a
    /// membership change. See [`RaftCheck::Liveness`] and [`RaftCheck::ChangeFinished`].
    #[must_use]
    pub fn is_settling(&self) -> bool {
        self.liveness.is_settling()
    }

    /// Runs the checks after a step, and tells whether the step's node is a server whose log, role
    /// or applied index may have changed. Most steps change none of them.
    // Not inlined, for speed. In a loop over clusters, the compiler would compute the operands of
    // all the rare branches before the loop, and so in every step.
    #[inline(never)]
    pub(crate) fn observe_changes<S: StateMachine<Command = C>>(
        &mut self,
        stepped: Stepped,
        world: &World<ClusterNode<S>>,
    ) -> bool {
        self.observe(stepped, world);
        let changed = stepped.node.filter(|node| self.changed.contains(*node));
        changed.inspect(|node| self.changed = self.changed.without(*node)).is_some()
    }

    fn observe_server<S: StateMachine<Command = C>>(
        &mut self,
        server: &Server<S>,
        up: bool,
        world: &World<ClusterNode<S>>,
    ) {
        let place = server.id().index();
        assert!(place < MAX_SERVERS);
        if self.seen[place].is(server, up) {
            return;
        }
        self.changed = self.changed.with(server.id());
        let now = &Seen::of(server, up);
        let before = &std::mem::replace(&mut self.seen[place], *now);
        let look = &Observation { server, before, now, world };
        let findings = &mut self.findings;
        let office = |seen: &Seen| (seen.term, seen.voted_for, seen.led);
        let is_election = office(now) != office(before);
        if is_election {
            self.circumstances.observe(look);
            self.elections.observe(look, (&self.hearing, &self.circumstances), findings);
            self.terms.observe(look, (self.told, &self.hearing), &self.circumstances, findings);
        }
        if !up && now.term == 0 {
            self.hearing.forget_leader(server.id());
        }
        if now.led.is_some() && (is_election || now.commit_index > before.commit_index) {
            // Check this decision against the state committed before this step.
            let members = (self.figure_3.configuration(), self.figure_3.committed());
            membership::observe(look, &self.elections, members, findings);
            let log = server.log();
            let in_force = |index| self.figure_3.in_force(&self.entries, log, index);
            majority::observe(look, (&self.elections, &self.hearing), in_force, findings);
            self.offices.observe(look, findings);
        }
        let has_changed = self.figure_3.observe(look, &mut self.entries, findings);
        if world.liars().is_empty() {
            self.applied.observe(look, &self.entries, findings);
        } else {
            self.honest.observe(look, findings);
        }
        if self.entries.has_configurations() && now.prefix_hash != before.prefix_hash {
            self.observe_members(look);
        }
        let findings = &mut self.findings;
        self.reads.observe(look, (&self.hearing, &self.circumstances), findings);
        // The commit index never falls (Raft, figure 2), except that a crash resets it to the
        // snapshot.
        if now.commit_index < before.commit_index && now.up {
            let at = (Some(now.term), Some(before.commit_index));
            findings.fail(RaftCheck::CommitMonotonic, vec![server.id()], at, world);
        }
        if has_changed {
            self.survey(world);
        }
    }

    /// Checks a server's configuration after its log has changed.
    fn observe_members<S: StateMachine<Command = C>>(&mut self, look: &Observation<'_, S>) {
        let Observation { server, before, now, world } = *look;
        let in_force = |index| self.figure_3.in_force(&self.entries, server.log(), index);
        if *server.configuration() != in_force(now.last_index) {
            let place = (Some(now.term), Some(now.last_index));
            self.findings.fail(RaftCheck::ConfigurationSafety, vec![server.id()], place, world);
        }
        if before.led.is_some()
            && now.led == before.led
            && server.log().configuration_index() > before.last_index
        {
            self.changes.observe(
                look,
                &in_force(before.last_index),
                &self.hearing,
                &mut self.findings,
            );
            self.reads.changed_us = Some(world.now_us());
        }
    }

    /// Runs the checks that follow every step of a server, even one that changed nothing.
    fn observe_step<S: StateMachine<Command = C>>(
        &mut self,
        server: &Server<S>,
        node: &Node<ClusterNode<S>>,
        world: &World<ClusterNode<S>>,
    ) {
        if let Some(Told::Rare(by, rare)) = self.told {
            self.observe_rare(server, (by, rare), world);
        }
        if let Some(told) = self.told
            && !server.is_leader()
        {
            let seen = (server, &self.seen[server.id().index()]);
            terms::observe_timer(seen, (told, &self.hearing), world, &mut self.findings);
            terms::observe_vote(seen, told, world, &mut self.findings);
            self.offices.observe_transfer(seen, told, world, &mut self.findings);
        }
        self.observe_server(server, node.up, world);
        self.told = None;
        if self.service.has_turned(server) {
            self.service.survey(world, self.watched, self.obstacle());
        }
        if self.offices.is_due(server.id(), world.now_us()) && server.is_leader() && node.runs() {
            let known = (&self.hearing, &self.circumstances);
            self.offices.observe_span(server, known, world, &mut self.findings);
        }
    }

    /// Checks a server that has just handled a [`Rare`] message. Each kind has its own check.
    #[cold]
    fn observe_rare<S: StateMachine>(
        &mut self,
        server: &Server<S>,
        (by, rare): (NodeId, Rare),
        world: &World<ClusterNode<S>>,
    ) {
        let mut failure = (RaftCheck::TimeoutFollowsNetwork, None);
        let is_right = match rare {
            Rare::Unstored(index) => {
                failure = (RaftCheck::PromisesStored, index);
                false
            }
            Rare::TimedHeartbeat => {
                // The other checks treat it as an ordinary heartbeat.
                self.told = Some(Told::Leader);
                server.is_leader()
                    || server.tuned_timeout_us() == self.hearing.tuned_us(server.id())
            }
            Rare::Echo => self.hearing.echoes.as_ref().is_some_and(|it| it.explain(server, by)),
        };
        if !is_right {
            let (check, index) = failure;
            let place = (Some(server.current_term()), index);
            self.findings.fail(check, vec![by, server.id()], place, world);
        }
    }

    /// Returns the server on `node`, if it belongs to this cluster.
    fn server<'a, S: StateMachine>(
        &self,
        node: NodeId,
        world: &'a World<ClusterNode<S>>,
    ) -> Option<&'a Server<S>> {
        if self.watched.contains(node) { world.node(node).process.server() } else { None }
    }

    /// Updates the records for a choice (an intervention in the run) that is about to be applied.
    fn before_choice<S: StateMachine>(
        &mut self,
        choice: &Choice<S::Request>,
        world: &World<ClusterNode<S>>,
    ) {
        match *choice {
            Choice::Resume(node) => self.offices.restart_span(node),
            Choice::Set { .. } | Choice::Manual(_) => {
                self.watched.iter().for_each(|server| self.offices.restart_span(server))
            }
            Choice::Instruct { node, instruction, operand } => {
                let Some(server) = self.server(node, world) else { return };
                self.offices.restart_span(node);
                match Instruction::from_numbers(instruction, operand) {
                    Some(Instruction::Transfer(_)) => self.offices.before_transfer(server),
                    Some(Instruction::Reconfigure { voters, learners }) => {
                        self.changes.before_step(server, voters, learners)
                    }
                    None => {}
                }
            }
            _ => {}
        }
    }

    /// Determines again whether the cluster is in a fault-free period.
    fn survey<S: StateMachine>(&mut self, world: &World<ClusterNode<S>>) {
        let in_force = (self.figure_3.configuration(), self.figure_3.committed());
        self.liveness.survey(world, in_force, &self.circumstances);
        self.service.survey(world, self.watched, self.obstacle());
    }

    fn observe_servers<S: StateMachine<Command = C>>(&mut self, world: &World<ClusterNode<S>>) {
        for node in world.nodes() {
            if let Some(server) = node.process.server()
                && self.watched.contains(server.id())
            {
                self.observe_server(server, node.up, world);
            }
        }
    }
}

impl<S: StateMachine> Monitor<ClusterNode<S>> for RaftMonitor<S::Command> {
    fn begin(&mut self, world: &World<ClusterNode<S>>) {
        let mut servers = world.nodes().iter().filter_map(|node| node.process.server());
        if let Some(server) = servers.find(|server| self.watched.contains(server.id())) {
            self.figure_3.begin_with(server.settings().first_configuration());
        }
        self.circumstances.survey(world);
        self.applied.may_repeat = self.circumstances.features.retries;
        self.observe_servers(world);
        self.survey(world);
    }

    fn before_step(&mut self, coming: &Coming<'_, ClusterNode<S>>, world: &World<ClusterNode<S>>) {
        let flight = match coming {
            Coming::Message(flight) => *flight,
            Coming::Choice(choice) => return self.before_choice(choice, world),
        };
        let Some(server) = self.server(flight.id.to, world) else { return };
        if let Message::Request { command, .. } = &flight.message {
            self.applied.may_repeat =
                self.applied.may_repeat || flight.id.copy > 0 || S::remembers(command);
        }
        self.told = Some(self.hearing.before_step(server, flight, world));
    }

    #[inline]
    fn observe(&mut self, stepped: Stepped, world: &World<ClusterNode<S>>) {
        if stepped.meddled {
            self.circumstances.survey(world);
            self.applied.may_repeat |= self.circumstances.features.retries;
            let is_watched = |node: &Node<ClusterNode<S>>| {
                node.process.server().is_some_and(|server| self.watched.contains(server.id()))
            };
            // A server that loses its vote and log can break every guarantee (Raft §5.1, §5.2).
            if world.nodes().iter().any(|node| node.disk.destroyed() > 0 && is_watched(node)) {
                self.findings.lose_ground(Assumption::DisksDestroyed);
            }
            // Raft assumes that servers fail only by stopping (§2).
            if !world.liars().is_empty() {
                self.findings.distrust(world.liars());
            }
        } else if self.circumstances.is_unsettled() {
            self.circumstances.settle(&mut self.findings);
            self.liveness.settle(&mut self.findings);
        }
        let Some(node) = stepped.node else { return self.survey(world) };
        let seat @ Node { process, .. } = world.node(node);
        match process.server() {
            Some(server) if self.watched.contains(node) => self.observe_step(server, seat, world),
            // Skip a server of another cluster, unless an intervention may have changed a link that
            // this cluster also uses.
            Some(_) if !stepped.meddled => return,
            _ => {}
        }
        if let Some(party) = process.actor() {
            // Record the commit index that the client's read must see. Do so in every read mode,
            // because the mode may change during the operation.
            self.reads.observe_party::<S>(node, party, (self.figure_3.committed(), world.now_us()));
            if let Some(ended) = party.ended() {
                self.liveness.observe_party(node, ended, world, &mut self.findings);
            }
        }
        if stepped.meddled || self.liveness.has_stalled(node, seat) {
            self.survey(world);
        } else if self.liveness.concerns(node, world.now_us()) {
            let in_force = (self.figure_3.configuration(), self.figure_3.committed());
            self.liveness.observe(world, in_force, &self.circumstances, &mut self.findings);
        }
    }

    fn band(node: &Node<ClusterNode<S>>, _: u8) -> u8 {
        LaneState::of(node) as u8
    }
}
