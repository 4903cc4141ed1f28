//! Leader election (Raft §5.2), the election restriction (§5.4.1), pre-vote and check quorum.
//!
//! The paper's rules are safe, but an isolated server keeps raising its term. When it rejoins, all
//! servers must adopt that term, which deposes a healthy leader. Two optional rules prevent this.
//! With *pre-vote* (dissertation §9.6), a server first asks whether it would be elected, without
//! changing any server's term. With *check quorum* (dissertation §6.2, §4.2.3), a server that hears
//! from a leader refuses vote requests and ignores their terms.
//!
//! Differences from the dissertation:
//!
//! - The dissertation lets a server drop such a vote request. Here the server sends a refusal, so
//!   that the trace shows it.
//! - A restarted server refuses votes as if it had just heard from a leader. It may have done so
//!   before the crash, and that leader's read lease relies on the refusals (dissertation §6.4.1).

use lockstep_kernel::process::NodeId;

use super::bug::{Bug, Bugs};
use super::log::{Index, Term, is_up_to_date};
use super::message::Message;
use super::note::{TraceEvent, VoteRefusal};
use super::quorum::VoteResult;
use super::server::{Ballot, PerServer, Role, Server, ServerContext};
use super::state_machine::StateMachine;
use super::timer::Timer;

/// The RNG stream for election timeouts. A client's load uses stream 1.
const ELECTION_RNG_STREAM: usize = 0;

impl<S: StateMachine> Server<S> {
    /// Restarts the election timer. Each timeout is drawn at random, so that two servers seldom
    /// campaign at once (Raft §5.2).
    pub(super) fn reset_election_timer(&self, context: &mut ServerContext<'_, S>) {
        let (min_us, max_us) = self.election_us;
        let delay_us = context.random_between(ELECTION_RNG_STREAM, min_us, max_us);
        context.set_timer(Timer::Election, delay_us);
    }

    /// Tells whether this server may start an election. Only voters may, with one exception: a
    /// removed server goes on campaigning while its removal is uncommitted, because the others may
    /// be unable to elect anybody else (dissertation §4.2.2).
    ///
    /// Cnew is the latest configuration. While it is uncommitted, the voters of the previous
    /// configuration may also campaign. Voters of still older configurations may not: a change
    /// begins only after the one before it is committed, so they are no longer needed. That holds
    /// even on a restarted server, whose commit index may lag behind.
    #[must_use]
    pub fn may_campaign(&self) -> bool {
        let (log, index) = (self.log(), self.log().configuration_index());
        let before = || log.configuration_at(index.saturating_sub(1));
        log.configuration().is_voter(self.id)
            || index > self.commit_index && before().is_voter(self.id)
    }

    /// Tells whether this server is the leader, or has heard from the leader so recently that not
    /// even the shortest election timeout has passed (dissertation §4.2.3).
    #[must_use]
    pub fn hears_leader(&self, now_us: u64) -> bool {
        let since_us = |heard_us: u64| now_us.saturating_sub(heard_us);
        self.is_leader()
            || self.heard_us.is_some_and(|heard| since_us(heard) < self.vote_refusal_us)
    }

    /// Requests a vote or pre-vote from every voter that has not replied yet. A request or its
    /// reply can be lost, so the candidate asks again (Raft §5.1).
    pub(super) fn request_votes(&self, context: &mut ServerContext<'_, S>) {
        let (ballots, pre_vote, transfer) = match &self.role {
            Role::PreCandidate { ballots } => (ballots, true, false),
            Role::Candidate { ballots, transfer } => (ballots, false, *transfer),
            Role::Follower | Role::Leader { .. } => return,
        };
        let (last_log_index, last_log_term) = (self.log().last_index(), self.log().last_term());
        let term = self.current_term();
        for server in self.configuration().all_voters().without(self.id).iter() {
            if ballots[server.index()].is_none() {
                let message = if pre_vote {
                    Message::PreVote { term: term + 1, last_log_index, last_log_term }
                } else {
                    Message::RequestVote { term, last_log_index, last_log_term, transfer }
                };
                // A candidate asks each voter that has not replied, and tells it how its own log
                // ends (Raft §5.2, §5.4.1).
                // Rule: ask_for_votes
                context.send(server, message);
            }
        }
    }

    /// Refuses a vote request while this server hears from a leader, and returns `true` if it did.
    /// The server also keeps its term, so that the candidate cannot depose a working leader
    /// (dissertation §4.2.3).
    pub(super) fn sticks_to_leader(
        &self,
        candidate: NodeId,
        message: &Message<S>,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        // The rule does not apply to an election for a leadership transfer (dissertation §3.10).
        let &Message::RequestVote { term: request_term, transfer: false, .. } = message else {
            return false;
        };
        // Also refuse a request of the current term, if this server has not voted in that term. The
        // server may have adopted the term before the request arrived, for example from a late
        // pre-vote reply.
        let undecided = request_term == self.current_term() && self.durable.voted_for.is_none();
        let sticks = self.settings.features.check_quorum
            && (request_term > self.current_term() || undecided)
            && self.hears_leader(context.now_us())
            && !self.bugs.has(Bug::VoteDespiteLeader);
        // This server still hears from a leader: refuse the vote, and do not adopt the candidate's
        // term (dissertation §4.2.3).
        if sticks {
            let reason = VoteRefusal::HearsLeader(self.leader);
            context.trace(|| TraceEvent::RefusedVote { candidate, reason });
            let term = self.current_term();
            // Rule: stick_to_leader, with hears_leader
            context.send(candidate, Message::Vote { term, request_term, granted: false });
        }
        sticks
    }

    /// Handles `RequestVote` (figure 2). `last` is the term and index of the candidate's last
    /// entry.
    pub(super) fn answer_vote_request(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: (Term, Index),
        context: &mut ServerContext<'_, S>,
    ) {
        let refusal = self.vote_refusal(candidate, (term, last), self.bugs);
        let by_rule = self.is_vote_allowed(candidate, (term, last), context.now_us());
        if let Some(reason) = refusal {
            context.trace(|| TraceEvent::RefusedVote { candidate, reason });
        } else {
            // No reason to refuse: vote for the candidate, and remember that on disk (Raft §5.2).
            if self.durable.voted_for != Some(candidate) {
                // Rule: vote, with vote_refusal
                self.durable.voted_for = Some(candidate);
                self.dirty = true;
            }
            // Granting a vote restarts the election timer (figure 2, rules for followers).
            self.reset_election_timer(context);
            context.trace(|| TraceEvent::Voted { term, candidate, by_rule });
        }
        let vote = Message::Vote {
            term: self.current_term(),
            request_term: term,
            granted: refusal.is_none(),
        };
        self.answer(candidate, vote, context);
    }

    /// Returns the reason to refuse a vote, or `None` to grant it.
    fn vote_refusal(
        &self,
        candidate: NodeId,
        (term, last): (Term, (Term, Index)),
        bugs: Bugs,
    ) -> Option<VoteRefusal> {
        // Past term: refuse (Raft §5.1).
        if term < self.current_term() {
            // Rule: refuse_old_candidate
            return Some(VoteRefusal::OldTerm);
        }
        if bugs.has(Bug::VoteTwice) && matches!(self.role, Role::Follower) {
            return self.log_refusal(last, bugs);
        }
        // Already voted: refuse. A server has one vote per term, and an earlier candidate got it
        // (Raft §5.2).
        if let Some(other) = self.durable.voted_for
            && other != candidate
        {
            // Rule: refuse_second_vote
            return Some(VoteRefusal::Voted(other));
        }
        self.log_refusal(last, bugs)
    }

    /// Tells the trace whether a server without planted bugs would grant this vote.
    fn is_vote_allowed(
        &self,
        candidate: NodeId,
        request: (Term, (Term, Index)),
        now_us: u64,
    ) -> bool {
        let ignores_leader = self.bugs.has(Bug::VoteDespiteLeader)
            && self.settings.features.check_quorum
            && self.hears_leader(now_us);
        self.vote_refusal(candidate, request, Bugs::default()).is_none() && !ignores_leader
    }

    /// Applies the election restriction: a candidate whose log is behind the voter's gets no vote,
    /// because it may lack a committed entry (Raft §5.4.1).
    fn log_refusal(&self, last: (Term, Index), bugs: Bugs) -> Option<VoteRefusal> {
        let own = (self.log().last_term(), self.log().last_index());
        // The candidate's log is behind this one: refuse. Compare the last entries, first by term
        // and then by index (Raft §5.4.1).
        if !is_up_to_date(last, own) && !bugs.has(Bug::VoteForStaleLog) {
            // Rule: refuse_stale_log, with is_up_to_date
            return Some(VoteRefusal::StaleLog);
        }
        None
    }

    /// Handles `PreVote`: replies whether this server would grant its vote, and changes no state
    /// (dissertation §9.6).
    pub(super) fn answer_pre_vote(
        &self,
        candidate: NodeId,
        term: Term,
        last: (Term, Index),
        context: &mut ServerContext<'_, S>,
    ) {
        // Grant the pre-vote only if the proposed term is above this server's, this server hears
        // from no leader, and the candidate's log is up-to-date (dissertation §9.6).
        // Rule: would_vote, with hears_leader
        let refusal = if term <= self.current_term() {
            Some(VoteRefusal::OldTerm)
        } else if self.hears_leader(context.now_us()) {
            Some(VoteRefusal::HearsLeader(self.leader))
        } else {
            self.log_refusal(last, self.bugs)
        };
        match refusal {
            Some(reason) => context.trace(|| TraceEvent::RefusedPreVote { candidate, reason }),
            None => context.trace(|| TraceEvent::PreVoted { term, candidate }),
        }
        let answer = Message::PreVoteAnswer {
            term: self.current_term(),
            request_term: term,
            granted: refusal.is_none(),
        };
        context.send(candidate, answer);
    }

    /// Records the reply to a vote or pre-vote request, and recounts the votes.
    pub(super) fn count_vote(
        &mut self,
        voter: NodeId,
        (request_term, pre_vote): (Term, bool),
        granted: bool,
        context: &mut ServerContext<'_, S>,
    ) {
        // Only replies for the current election count (Raft §5.2). A pre-vote is for the next term.
        let asked = self.current_term() + u64::from(pre_vote);
        let ballots = match &mut self.role {
            Role::PreCandidate { ballots } if pre_vote => ballots,
            Role::Candidate { ballots, .. } if !pre_vote => ballots,
            _ => return,
        };
        if request_term == asked {
            // Keep only a voter's first reply. A voter that refused because it still heard from a
            // leader is not asked again in this election. It can grant its vote in the next one.
            ballots[voter.index()].get_or_insert(Ballot { granted, event: context.event() });
            self.count_ballots(context);
        }
    }

    /// Makes a pre-candidate a candidate, or a candidate the leader, if a quorum has voted for it.
    pub(super) fn count_ballots(&mut self, context: &mut ServerContext<'_, S>) {
        match self.role {
            // Pre-vote won: start the real election (dissertation §9.6).
            Role::PreCandidate { ballots } if self.has_majority(&ballots) => {
                self.become_candidate(false, context);
            }
            // Count only once this server's own vote is on disk. Otherwise a single-server cluster
            // could crash, and lead the same term again with a different log.
            Role::Candidate { ballots, .. } => {
                let (synced_term, _) = self.synced;
                // A majority has voted for this candidate: become leader (Raft §5.2).
                if synced_term == self.current_term() && self.has_majority(&ballots) {
                    // Rule: win_election
                    self.become_leader(&ballots, context);
                }
            }
            _ => {}
        }
    }

    fn has_majority(&self, ballots: &PerServer<Option<Ballot>>) -> bool {
        let ballot = |voter: NodeId| Some(ballots[voter.index()]?.granted);
        self.quorum_configuration().vote(ballot) == VoteResult::Won
    }
}
