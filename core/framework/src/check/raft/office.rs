//! Checks a leader's duties: to send heartbeats, to end each leadership transfer, and to step down
//! when it can no longer lead.
//!
//! Each duty is due within an election timeout plus a heartbeat interval, here called a *span*. A
//! leader is checked at the end of each span. The span restarts when the leader is elected, resumes
//! after a pause, or is told to transfer leadership or to change the members.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::world::World;

use super::circumstances::Circumstances;
use super::hearing::{Hearing, Told};
use super::seen::{Observation, Seen};
use super::{Findings, RaftCheck};
use crate::raft::ClusterNode;
use crate::raft::log::Index;
use crate::raft::server::{PerServer, Role, Server};
use crate::raft::state_machine::StateMachine;

/// A span is extended by `1 / TOLERANCE` to allow for a slow clock.
const TOLERANCE: u64 = 8;

/// The record of one leader.
#[derive(Clone, Copy, Debug, Default)]
struct Office {
    /// The end of the leader's span, in microseconds on the simulator's clock. If 0, the leader's
    /// next step starts a span.
    due_us: u64,
    /// The number of messages that it had sent to each server when the span began.
    sent: PerServer<u32>,
    /// The index of its configuration when the span began.
    members: Index,
    /// Its last log index when it was first told to transfer leadership.
    handed: Option<Index>,
}

/// The records of all leaders.
#[derive(Clone, Debug, Default)]
pub(super) struct Offices {
    of: PerServer<Office>,
}

impl Offices {
    /// Restarts the span of `server`.
    pub(super) fn restart_span(&mut self, server: NodeId) {
        if let Some(office) = self.of.get_mut(server.index()) {
            office.due_us = 0;
        }
    }

    /// Records that `server` is about to be told to transfer leadership.
    pub(super) fn before_transfer<S: StateMachine>(&mut self, server: &Server<S>) {
        // Keep the first index: the `TimeoutNow` of an earlier transfer may still be in flight.
        self.of[server.id().index()].handed.get_or_insert(server.log().last_index());
    }

    /// Tells whether the span of `leader` has ended or has yet to start.
    pub(super) const fn is_due(&self, leader: NodeId, now_us: u64) -> bool {
        now_us >= self.of[leader.index()].due_us
    }

    /// Checks, after an election or a commit, that a leader whose removal is committed has stepped
    /// down (dissertation §4.2.2).
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        look: &Observation<'_, S>,
        findings: &mut Findings,
    ) {
        let Observation { server, now, world, .. } = *look;
        if look.elected().is_some() {
            self.of[server.id().index()] = Office::default();
        }
        let index = server.log().configuration_index();
        if index <= now.commit_index && !server.configuration().all_voters().contains(server.id()) {
            findings.fail(
                RaftCheck::LeaderResigns,
                vec![server.id()],
                (now.led, Some(index)),
                world,
            );
        }
    }

    /// Checks the span that has ended, if any, and starts the next one.
    pub(super) fn observe_span<S: StateMachine>(
        &mut self,
        leader: &Server<S>,
        (hearing, circumstances): (&Hearing, &Circumstances),
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        let (id, now_us, term) = (leader.id(), world.now_us(), leader.current_term());
        if world.has_late_timers() {
            return self.restart_span(id);
        }
        let span_us = leader.settings().election_max_us + leader.settings().heartbeat_us;
        let span_us = span_us + span_us / TOLERANCE;
        let mut sent = PerServer::default();
        let others = leader.configuration().members().without(id);
        others.iter().for_each(|other| sent[other.index()] = world.link(id, other).sent());
        let (office, members) = (&mut self.of[id.index()], leader.log().configuration_index());
        let before = std::mem::replace(
            office,
            Office { due_us: now_us + span_us, sent, members, ..*office },
        );
        // Skip the first span, and one in which the members changed: new members get a whole span
        // to reply.
        if before.due_us == 0 || before.members != members {
            return;
        }
        let mut fail = |check, nodes| {
            findings.fail_unless(circumstances.stray(), check, nodes, (Some(term), None), world);
        };
        let answered = hearing
            .with(leader, |heard| heard.followed == term && heard.came_us + span_us >= now_us);
        // Check quorum: a leader without replies from a quorum steps down (dissertation §6.2).
        if circumstances.features.check_quorum && !leader.configuration().reached(answered) {
            fail(RaftCheck::LeaderResigns, vec![id]);
        }
        // A transfer must finish or be aborted within a span (dissertation §3.10).
        if let Some(transfer) = leader.leading().transfer {
            fail(RaftCheck::TransferEnds, vec![id, transfer.to]);
        }
        // Every member must have been sent a message (Raft §5.2), unless the leader's messages are
        // waiting for its disk.
        let is_left_out = |other: &NodeId| sent[other.index()] == before.sent[other.index()];
        if let Some(other) = others.iter().find(is_left_out)
            && !world.node(id).disk.is_behind()
        {
            fail(RaftCheck::TimeoutsKept, vec![id, other]);
        }
    }

    /// Checks a server that has handled a message of a leadership transfer (dissertation §3.10).
    /// The transfer's target must have the leader's log, and must campaign. A voter must move to
    /// the target's term even if it still hears from the old leader.
    pub(super) fn observe_transfer<S: StateMachine>(
        &self,
        (server, before): (&Server<S>, &Seen),
        told: Told,
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        let (other, is_right) = match told {
            Told::TakeOver(leader, term) => {
                let leads = world
                    .node(leader)
                    .process
                    .server()
                    .is_some_and(|it| it.is_leader() && it.current_term() == term);
                let has_log = !leads || Some(before.last_index) >= self.of[leader.index()].handed;
                let follows_on = server.configuration().is_voter(server.id())
                    && matches!(server.role(), Role::Follower);
                (leader, has_log && !follows_on)
            }
            Told::VoteWanted { by, term, is_transfer: true, .. } => {
                (by, server.current_term() >= term)
            }
            _ => return,
        };
        if !is_right {
            findings.fail(
                RaftCheck::TransferEnds,
                vec![other, server.id()],
                (Some(before.term), None),
                world,
            );
        }
    }
}
