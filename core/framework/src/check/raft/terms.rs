//! Checks when a term may begin, and when a server must campaign.
//!
//! A server campaigns when its election timer expires. If the timer is not running, or messages
//! from non-leaders reset it, the cluster stays leaderless. If a leader's messages do not reset it,
//! a healthy leader is deposed (§5.2). With pre-vote, an isolated server cannot begin a term at all
//! (dissertation §9.6).

use lockstep_kernel::world::World;

use super::circumstances::Circumstances;
use super::hearing::{Hearing, Told};
use super::seen::{Observation, Seen};
use super::{Findings, RaftCheck};
use crate::raft::ClusterNode;
use crate::raft::log::Term;
use crate::raft::participant::Timer;
use crate::raft::server::{Role, Server, Settings};
use crate::raft::state_machine::StateMachine;

/// The rounding error allowed for a fast clock, in microseconds.
const ROUNDED_US: u64 = 8;

/// The record of the terms begun so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Terms {
    /// The highest term in which any server has campaigned or started.
    highest: Term,
}

impl Terms {
    /// Checks a server whose term, vote or role has changed. `told` is the message that it handled.
    pub(super) fn observe<S: StateMachine>(
        &mut self,
        look: &Observation<'_, S>,
        (told, hearing): (Option<Told>, &Hearing),
        circumstances: &Circumstances,
        findings: &mut Findings,
    ) {
        let Observation { server, before, now, world } = *look;
        let (nodes, place) = (|| vec![server.id()], (Some(now.term), None));
        // Every running non-leader needs an election timer (Raft §5.2).
        if now.up && now.led.is_none() && world.timer(server.id(), Timer::Election).is_none() {
            findings.fail(RaftCheck::TimeoutsKept, nodes(), place, world);
        }
        if now.term <= before.term {
            return;
        }
        let campaigns = now.voted_for == Some(server.id());
        // Only a campaign may begin a new term (Raft §5.2).
        if before.up && !campaigns && now.term > self.highest {
            findings.fail(RaftCheck::PreVoteFirst, nodes(), place, world);
        }
        self.highest = self.highest.max(now.term);
        let takes_over = matches!(told, Some(Told::TakeOver(..)));
        // With pre-vote, a campaign needs a quorum of valid pre-votes (dissertation §9.6), unless
        // it is part of a leadership transfer.
        if before.up && campaigns && circumstances.features.uses_pre_vote() && !takes_over {
            let has_said = hearing.with(server, |heard| heard.pre_voted >= now.term);
            let may_say = hearing.with(server, |heard| heard.would_vote >= now.term);
            let configuration = server.configuration();
            if !configuration.reached(has_said.intersection(may_say)) {
                let missing = circumstances.stray().filter(|_| configuration.reached(has_said));
                findings.fail_unless(missing, RaftCheck::PreVoteFirst, nodes(), place, world);
            }
        }
    }
}

/// Checks that a server which is free to vote grants its vote to an up-to-date candidate (Raft,
/// figure 2). Otherwise a running majority might never elect a leader.
pub(super) fn observe_vote<S: StateMachine>(
    (server, before): (&Server<S>, &Seen),
    told: Told,
    world: &World<ClusterNode<S>>,
    findings: &mut Findings,
) {
    let Told::VoteWanted { by, term, is_fit: true, .. } = told else { return };
    // With check quorum, the server may stick to its leader and stay in its term.
    let is_free = term > before.term || !server.settings().features.check_quorum;
    if is_free && term == server.current_term() && server.durable().voted_for.is_none() {
        let nodes = vec![server.id(), by];
        findings.fail(RaftCheck::MajoritySuffices, nodes, (Some(term), None), world);
    }
}

/// Checks the election timer of a non-leader that has handled a message (Raft §5.2).
pub(super) fn observe_timer<S: StateMachine>(
    (server, before): (&Server<S>, &Seen),
    (told, hearing): (Told, &Hearing),
    world: &World<ClusterNode<S>>,
    findings: &mut Findings,
) {
    let Some(timer) = world.timer(server.id(), Timer::Election) else { return };
    let (term, voted_for) = (server.current_term(), server.durable().voted_for);
    let has_voted = voted_for.is_some() && (term, voted_for) != (before.term, before.voted_for);
    let must_begin = told == Told::Leader || has_voted || before.led.is_some();
    let is_right = if timer.cause.step() == world.steps() {
        let Settings { election_min_us, election_max_us, .. } = *server.settings();
        let clock = &world.node(server.id()).clock;
        let lasts_us = clock.shows_us(timer.due_us) - clock.shows_us(world.now_us());
        // A repeated request gets the same vote again, which may reset the timer.
        let repeats = || match told {
            Told::VoteWanted { by, term: of, .. } => (of, Some(by)) == (term, voted_for),
            _ => false,
        };
        let lies_in = |min_us, max_us| (min_us..=max_us + ROUNDED_US).contains(&lasts_us);
        let is_tuned = |timeout_us: u64| match server.role() {
            Role::Follower => lies_in(timeout_us, 2 * timeout_us),
            // A candidate has doubled its tuned timeout, up to the configured minimum.
            _ => lies_in(2 * timeout_us, 2 * election_min_us),
        };
        (must_begin || repeats())
            && (lies_in(election_min_us, election_max_us)
                || hearing.tuned_us(server.id()).is_some_and(is_tuned))
    } else {
        !must_begin
    };
    if !is_right {
        findings.fail(RaftCheck::TimeoutsKept, vec![server.id()], (Some(term), None), world);
    }
}
