//! What a leader owes while it leads: heartbeats, an end to each transfer, and to step down when it
//! cannot lead any more.
//!
//! All of these are due within an election timeout and a heartbeat. So a leader is looked at once
//! in such a *span*, counted from when it was elected, woke up, or was told to do something.

use super::circumstances::Circumstances;
use super::hearing::{Hearing, Told};
use super::seen::{Look, Seen};
use super::{Findings, RaftCheck};
use crate::raft::Participant;
use crate::raft::log::Index;
use crate::raft::server::{PerServer, Role, Server};
use crate::raft::state_machine::StateMachine;
use crate::sim::process::NodeId;
use crate::sim::world::World;

/// A span is longer by one part in so many, for a clock that runs slow.
const TOLERANCE: u64 = 8;

/// What was seen of one leader.
#[derive(Clone, Copy, Debug, Default)]
struct Office {
    /// When its span is over, in microseconds of true time; 0: one begins at the next look.
    due_us: u64,
    /// How many messages it had sent to each server when the span began.
    sent: PerServer<u32>,
    /// The index of the configuration that it went by then.
    members: Index,
    /// The last index of its log when it was first told to hand over.
    handed: Option<Index>,
}

/// The record.
#[derive(Clone, Debug, Default)]
pub(super) struct Offices {
    of: PerServer<Office>,
}

impl Offices {
    /// The span of a server begins anew.
    pub(super) fn begin_anew(&mut self, server: NodeId) {
        if let Some(office) = self.of.get_mut(server.index()) {
            office.due_us = 0;
        }
    }

    /// A server is about to be told to hand over.
    pub(super) fn foresee_transfer<S: StateMachine>(&mut self, server: &Server<S>) {
        // The word of an earlier transfer of this term may still be on its way.
        self.of[server.id().index()].handed.get_or_insert(server.log().last_index());
    }

    /// Whether there is something to see after a step of this leader.
    pub(super) const fn is_due(&self, leader: NodeId, now_us: u64) -> bool {
        now_us >= self.of[leader.index()].due_us
    }

    /// Looks at a leader that was elected, or has committed something.
    pub(super) fn observe<S: StateMachine>(&mut self, look: &Look<'_, S>, findings: &mut Findings) {
        let Look { server, now, world, .. } = *look;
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

    /// Looks at a leader whose span is over, or has to begin.
    pub(super) fn observe_span<S: StateMachine>(
        &mut self,
        leader: &Server<S>,
        (hearing, circumstances): (&Hearing, &Circumstances),
        world: &World<Participant<S>>,
        findings: &mut Findings,
    ) {
        let (id, now_us, term) = (leader.id(), world.now_us(), leader.current_term());
        if world.has_late_timers() {
            return self.begin_anew(id);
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
        // Newcomers have a whole span for their first answer.
        if before.due_us == 0 || before.members != members {
            return;
        }
        let mut fail = |check, nodes| {
            findings.fail_unless(circumstances.stray(), check, nodes, (Some(term), None), world);
        };
        let answered = hearing
            .with(leader, |heard| heard.followed == term && heard.came_us + span_us >= now_us);
        if circumstances.features.check_quorum && !leader.configuration().reached(answered) {
            fail(RaftCheck::LeaderResigns, vec![id]);
        }
        if let Some(transfer) = leader.leading().transfer {
            fail(RaftCheck::TransferEnds, vec![id, transfer.to]);
        }
        // What waits for the disk has not left yet.
        let is_left_out = |other: &NodeId| sent[other.index()] == before.sent[other.index()];
        if let Some(other) = others.iter().find(is_left_out)
            && !world.node(id).disk.is_behind()
        {
            fail(RaftCheck::TimeoutsKept, vec![id, other]);
        }
    }

    /// Looks at a server that has handled a message: one that is to take over has the log and
    /// campaigns, and nobody sticks to a leader that has handed over.
    pub(super) fn observe_transfer<S: StateMachine>(
        &self,
        (server, before): (&Server<S>, &Seen),
        told: Told,
        world: &World<Participant<S>>,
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
