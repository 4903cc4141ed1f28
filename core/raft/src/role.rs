//! The transitions between roles (Raft §5.1, figure 4).
//!
//! Each transition is one method, which ends by asserting the resulting role, term or both.

use lockstep_kernel::process::NodeId;

use super::leadership::Leading;
use super::log::{Payload, Proposal, Term};
use super::note::TraceEvent;
use super::old::OldRule;
use super::progress::Progress;
use super::server::{Ballot, MAX_SERVERS, PerServer, Role, Server, ServerContext};
use super::state_machine::StateMachine;
use super::timer::Timer;

impl<S: StateMachine> Server<S> {
    /// Becomes a follower in `term`, which must be at least the current term.
    pub(super) fn become_follower(
        &mut self,
        term: Term,
        leader: Option<NodeId>,
        context: &mut ServerContext<'_, S>,
    ) {
        assert!(term >= self.current_term(), "terms only grow");
        let was_leader = self.is_leader();
        let changes = !matches!(self.role, Role::Follower) || leader != self.leader;
        // New term: adopt it and clear the vote (Raft §5.1).
        if term > self.current_term() {
            self.durable.current_term = term;
            self.durable.voted_for = None;
            self.dirty = true;
        }
        if !matches!(self.role, Role::Follower) {
            self.role = Role::Follower;
            self.role_since_us = context.now_us();
            context.cancel_timer(Timer::Heartbeat);
        }
        self.leader = leader;
        if was_leader {
            // End the leader's work: refuse its pending reads, stop proposing time-driven commands
            // (the leader task, see `apply`), and stop measuring round trips.
            self.refuse_pending_reads(context);
            self.leave_office(context);
            self.stop_tuning(context);
            self.leading = Leading::default();
            // A leader has no election timer, so start one.
            self.reset_election_timer(context);
        }
        if changes {
            // Go back to the configured election timeouts. A timeout that was tuned to measured
            // round trips (see `tuning`) is valid only under the leader that measured them.
            self.untune();
            if leader.is_some() {
                self.vote_refusal_us = self.settings.election_min_us;
            }
            context.trace(|| TraceEvent::BecameFollower { term, leader });
        }
        assert!(matches!(self.role, Role::Follower) && self.current_term() == term);
    }

    /// Handles an election timeout.
    pub(super) fn stand_for_election(&mut self, context: &mut ServerContext<'_, S>) {
        if self.is_leader() {
            // Ignore the timeout. A leader has this timer only if a planted bug made it vote for
            // another server.
        } else if !self.may_campaign() {
            // Not a voter, for example a learner: keep waiting for a leader. Forget the silent one,
            // or clients would be sent back to it for ever (dissertation §6.2).
            if !context.rules().has(OldRule::SilentLeaderKept) {
                self.leader = None;
            }
            self.untune();
            self.reset_election_timer(context);
        } else if self.settings.features.uses_pre_vote() {
            // Run a pre-vote first (dissertation §9.6).
            self.become_pre_candidate(context);
        } else {
            // No word from a leader: start an election (Raft §5.2).
            self.become_candidate(false, context);
        }
    }

    /// Starts a pre-vote: asks the voters whether they would elect this server. Its term stays as
    /// it is until a majority says yes, so a server that cannot win disturbs nobody
    /// (dissertation §9.6).
    fn become_pre_candidate(&mut self, context: &mut ServerContext<'_, S>) {
        let (before, term) = (self.current_term(), self.current_term() + 1);
        self.role = Role::PreCandidate { ballots: self.own_ballot(context) };
        self.role_since_us = context.now_us();
        self.leader = None;
        context.trace(|| TraceEvent::BecamePreCandidate { term });
        self.back_off();
        self.reset_election_timer(context);
        context.set_timer(Timer::Heartbeat, self.settings.heartbeat_us);
        // No leader was heard in time: before raising the term, ask the voters whether they would
        // vote for this server (dissertation §9.6).
        // Rule: ask_beforehand, with request_votes
        self.request_votes(context);
        self.count_ballots(context);
        assert!(self.current_term() >= before, "terms only grow");
    }

    fn own_ballot(&self, context: &ServerContext<'_, S>) -> PerServer<Option<Ballot>> {
        let mut ballots = [None; MAX_SERVERS];
        ballots[self.id.index()] = Some(Ballot { granted: true, event: context.event() });
        ballots
    }

    /// Starts an election: the server moves to the next term as a candidate, gives itself its vote,
    /// and asks all other voters for theirs (Raft §5.2). `transfer` is true for a leadership
    /// transfer.
    pub(super) fn become_candidate(&mut self, transfer: bool, context: &mut ServerContext<'_, S>) {
        assert!(!self.is_leader(), "a leader has no election timer");
        if transfer {
            self.untune();
        }

        // No leader was heard in time: begin the next term as a candidate, and vote for oneself
        // (Raft §5.2).
        let term = self.current_term() + 1;
        self.durable.current_term = term;
        self.durable.voted_for = Some(self.id);
        self.dirty = true;
        // Rule: stand_for_election
        self.role = Role::Candidate { ballots: self.own_ballot(context), transfer };
        self.role_since_us = context.now_us();
        self.leader = None;
        context.trace(|| TraceEvent::BecameCandidate { term });
        self.reset_election_timer(context);
        context.set_timer(Timer::Heartbeat, self.settings.heartbeat_us);
        self.save(context);
        self.request_votes(context);
        assert!(self.current_term() == term && self.durable.voted_for == Some(self.id));
    }

    /// Becomes the leader, once a majority of all voters has voted for this server in its current
    /// term (Raft §5.2).
    pub(super) fn become_leader(
        &mut self,
        ballots: &PerServer<Option<Ballot>>,
        context: &mut ServerContext<'_, S>,
    ) {
        let granted = ballots.iter().flatten().filter(|ballot| ballot.granted);
        let votes = u8::try_from(granted.clone().count()).unwrap_or(u8::MAX);
        let term = self.current_term();
        context.trace_because(
            || TraceEvent::BecameLeader { term, votes },
            || granted.map(|ballot| ballot.event).collect(),
        );
        // Assume that every follower has our whole log. A refusal will correct that guess
        // (Raft §5.3).
        let mut progress = [Progress::unknown(self.log().last_index()); MAX_SERVERS];
        // The leader's own copy of an entry counts towards a majority only once it is on disk.
        let (synced_term, synced_index) = self.synced;
        if synced_term == term {
            progress[self.id.index()].match_index = synced_index;
        }
        self.role = Role::Leader { progress };
        self.untune();
        self.leading = Leading::default();
        self.role_since_us = context.now_us();
        self.leader = Some(self.id);
        context.cancel_timer(Timer::Election);
        context.set_timer(Timer::Heartbeat, self.settings.heartbeat_us);
        // Append a no-op entry. Once it commits, all earlier entries are committed too (Raft §8).
        if self.settings.features.blank_entry {
            self.append(Proposal::own(Payload::Blank), context);
        }
        self.save(context);
        // Announce the new leader at once, before another server's election timer expires
        // (Raft §5.2).
        self.send_heartbeats(context);
        self.send_timed_heartbeats(context);
        self.take_office(context);
        assert!(self.is_leader() && self.leader == Some(self.id));
    }

    /// Handles the heartbeat timer: a leader checks its deadlines and sends heartbeats (Raft §5.2),
    /// and a candidate repeats its unanswered vote requests (§5.1).
    pub(super) fn on_heartbeat_timer(&mut self, context: &mut ServerContext<'_, S>) {
        context.set_timer(Timer::Heartbeat, self.settings.heartbeat_us);
        match self.role {
            Role::Leader { .. } => {
                self.check_deadlines(context);
                if self.is_leader() {
                    // A leader sends heartbeats, so that no follower starts an election (Raft
                    // §5.2).
                    // Rule: heartbeat
                    self.send_heartbeats(context);
                }
            }
            Role::PreCandidate { .. } | Role::Candidate { .. } => self.request_votes(context),
            Role::Follower => unreachable!("a follower has no heartbeat timer"),
        }
    }
}
