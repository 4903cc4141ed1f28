//! Confirming and transferring leadership.
//!
//! A partitioned leader does not notice the partition by itself. It keeps accepting commands that
//! it cannot commit, and serving reads that may be stale. So it tracks which members reply.
//!
//! - *Check quorum* (dissertation §6.2): a leader that has had no replies from a majority for a
//!   whole election timeout becomes a follower. After an election or a membership change, members
//!   get the same time for their first reply.
//! - *Rounds* (dissertation §6.4): to confirm that it still leads, a leader sends every member a
//!   message with a new *round* number, and waits for a majority to echo that number. A member that
//!   replies in the leader's term has not yet followed a later leader. The module `reads` waits for
//!   this confirmation before it serves a read. Rounds use numbers instead of times, because clocks
//!   can jump back.
//! - *Leases* (dissertation §6.4.1): with check quorum, a follower refuses votes for the minimum
//!   election timeout after it hears from the leader. So once a round is confirmed, no new leader
//!   can be elected for that long, counted from when the round was *sent*. This period is the
//!   *lease*. It relies on clocks.
//! - *Leadership transfer* (dissertation §3.10): the leader stops accepting commands, brings the
//!   target up to date, and tells it to start an election at once. Followers vote in that election
//!   even during a lease, so the leader uses no lease for the rest of its term. This holds even if
//!   it aborts the transfer, because its `TimeoutNow` message may still arrive.

use std::collections::VecDeque;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::configuration::Configuration;
use super::membership::Target;
use super::message::Message;
use super::note::{TraceEvent, Unwillingness};
use super::reads::HeldRead;
use super::server::{Role, Server, ServerContext};
use super::state_machine::StateMachine;

/// The maximum number of unconfirmed rounds whose start time is kept. A round that is dropped from
/// this list cannot renew the lease.
const MAX_ROUNDS: usize = 64;

/// A leadership transfer in progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Transfer {
    /// The target server.
    pub to: NodeId,
    /// The local time at which the leader aborts the transfer, in microseconds.
    pub until_us: u64,
    /// Whether `TimeoutNow` has been sent to the target.
    pub sent: bool,
}

/// Leader-only state.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Leading<S: StateMachine> {
    /// The leadership transfer in progress.
    pub transfer: Option<Transfer>,
    /// The membership change that waits for new servers to catch up.
    pub target: Option<Target>,
    /// The pending reads, in order of arrival.
    pub reads: Vec<HeldRead<S>>,
    /// The number of the latest round; 0 before the first.
    pub round: u64,
    /// Whether `TimeoutNow` was sent in this term, which makes leases unsafe.
    pub(super) lease_ended: bool,
    /// The number and local start time of each recent unconfirmed round.
    rounds: VecDeque<(u64, u64)>,
    lease_until_us: u64,
}

impl<S: StateMachine> Default for Leading<S> {
    fn default() -> Self {
        Self {
            transfer: None,
            target: None,
            reads: Vec::new(),
            round: 0,
            lease_ended: false,
            rounds: VecDeque::new(),
            lease_until_us: 0,
        }
    }
}

impl<S: StateMachine> Server<S> {
    /// Returns the configuration used to count quorums: the current one, unless a bug is planted.
    pub(super) fn quorum_configuration(&self) -> Configuration {
        let mut configuration = *self.configuration();
        if self.bugs.has(Bug::CountNewMajorityOnly) {
            configuration.outgoing = NodeSet::EMPTY;
        }
        if self.bugs.has(Bug::CountLearners) {
            configuration.voters = configuration.voters.union(configuration.learners);
        }
        configuration
    }

    /// Returns the local time at which the lease expires, in microseconds, or `None` without a
    /// lease.
    #[must_use]
    pub fn lease_until_us(&self) -> Option<u64> {
        let trusted = !self.leading.lease_ended || self.bugs.has(Bug::LeaseAfterTransfer);
        let until_us = self.leading.lease_until_us;
        if self.is_leader() && trusted && until_us > 0 { Some(until_us) } else { None }
    }

    /// Sends heartbeats. If reads use leases, the heartbeats start a new round. The lease is
    /// renewed once a majority answers that round (dissertation §6.4.1).
    pub(super) fn send_heartbeats(&mut self, context: &mut ServerContext<'_, S>) {
        if self.settings.features.reads.uses_leases() {
            self.begin_round(context);
        }
        self.replicate(true, context);
    }

    /// Starts a new round. Messages sent from now on carry its number.
    pub(super) fn begin_round(&mut self, context: &ServerContext<'_, S>) {
        assert!(self.is_leader(), "only a leader asks");
        let leading = &mut self.leading;
        leading.round += 1;
        leading.rounds.push_back((leading.round, context.now_us()));
        if leading.rounds.len() > MAX_ROUNDS {
            leading.rounds.pop_front();
        }
        // A single voter is its own majority, so its round is confirmed at once.
        self.count_rounds();
    }

    /// Returns the latest round that a majority has answered, counting the leader itself. Returns 0
    /// if this server is not the leader.
    #[must_use]
    pub fn confirmed_round(&self) -> u64 {
        let Role::Leader { progress } = &self.role else { return 0 };
        let answered = |member: NodeId| {
            if member == self.id { self.leading.round } else { progress[member.index()].round }
        };
        // The same majority calculation as for the commit index, over round numbers.
        self.quorum_configuration().committed(answered)
    }

    /// Renews the lease from the start time of the latest confirmed round (dissertation §6.4.1).
    pub(super) fn count_rounds(&mut self) {
        let confirmed = self.confirmed_round();
        let lease_us = self.settings.lease_us();
        let leading = &mut self.leading;
        while let Some(&(round, begun_us)) = leading.rounds.front()
            && round <= confirmed
        {
            leading.rounds.pop_front();
            leading.lease_until_us = begun_us + lease_us;
        }
    }

    /// Checks three deadlines at every heartbeat: a majority must have replied recently (check
    /// quorum), a leadership transfer must finish in time, and new servers must catch up in time.
    pub(super) fn check_deadlines(&mut self, context: &mut ServerContext<'_, S>) {
        let now_us = context.now_us();
        // No majority heard for an election timeout: step down (dissertation §6.2).
        if self.settings.features.check_quorum && !self.is_in_touch(now_us) {
            context.trace(|| TraceEvent::LostTouch);
            self.note_abandoned_work(None, context);
            // Rule: step_down
            self.become_follower(self.current_term(), None, context);
            return;
        }
        // The leadership transfer has timed out: abort it, and accept commands again
        // (dissertation §3.10).
        if let Some(Transfer { to, until_us, .. }) = self.leading.transfer
            && now_us >= until_us
            && !self.bugs.has(Bug::TransferNeverEnds)
        {
            // Rule: lead_on
            self.leading.transfer = None;
            context.trace(|| TraceEvent::TransferGivenUp { to });
        }
        self.check_catch_up_deadline(context);
    }

    /// Tells whether a majority has replied within the maximum election timeout. The election
    /// counts as a reply from every member, so that a new leader gets a full timeout.
    pub(super) fn is_in_touch(&self, now_us: u64) -> bool {
        let Role::Leader { progress } = &self.role else { return false };
        let lately = |heard_us: u64| {
            let since_us = heard_us.max(self.role_since_us);
            now_us.saturating_sub(since_us) <= self.settings.election_max_us
        };
        let members = self.configuration().all_voters().iter();
        let heard = members
            .filter(|member| *member == self.id || lately(progress[member.index()].heard_us));
        let heard: NodeSet = heard.collect();
        self.quorum_configuration().reached(heard)
            || heard.len() > 1 && self.bugs.has(Bug::OneFollowerEnough)
    }

    /// Records in the trace the work that a leader abandons when it steps down: a leadership
    /// transfer, or a membership change that waits for new servers. Neither is in the log, so the
    /// next leader cannot resume them. `successor` is the likely next leader, if known.
    pub(super) fn note_abandoned_work(
        &self,
        successor: Option<NodeId>,
        context: &mut ServerContext<'_, S>,
    ) {
        // Once `TimeoutNow` is sent, stepping down is part of the transfer. The transfer then
        // counts as abandoned only if a server other than the target is taking over.
        if let Some(Transfer { to, sent, .. }) = self.leading.transfer
            && (!sent || successor.is_some_and(|successor| successor != to))
        {
            context.trace(|| TraceEvent::TransferDropped { to });
        }
        if let Some(target) = self.leading.target {
            let newcomers = target.voters.minus(self.configuration().voters);
            newcomers
                .iter()
                .for_each(|server| context.trace(|| TraceEvent::ChangeDropped { server }));
        }
    }

    /// Starts a leadership transfer at an administrator's request (dissertation §3.10).
    pub(super) fn transfer(
        &mut self,
        to: NodeId,
        context: &mut ServerContext<'_, S>,
    ) -> Result<(), Unwillingness> {
        if !self.is_leader() {
            return Err(Unwillingness::NotLeader);
        }
        if self.leading.transfer.is_some() {
            return Err(Unwillingness::UnderWay);
        }
        if to == self.id {
            return Err(Unwillingness::NoChange);
        }
        if !self.configuration().is_voter(to) {
            return Err(Unwillingness::Impossible);
        }
        // An administrator has named the next leader: start the transfer. Accept no commands while
        // it lasts, which is about one election timeout at most (dissertation §3.10).
        let until_us = context.now_us() + self.settings.election_max_us;
        // Rule: hand_over
        self.leading.transfer = Some(Transfer { to, until_us, sent: false });
        context.trace(|| TraceEvent::TransferBegan { to });
        self.continue_transfer(context);
        // Send the target any entries that it lacks.
        self.replicate(false, context);
        Ok(())
    }

    /// Sends `TimeoutNow` once the target has caught up. With all of the leader's entries, the
    /// target's log cannot cost it a vote (dissertation §3.10).
    pub(super) fn continue_transfer(&mut self, context: &mut ServerContext<'_, S>) {
        let Role::Leader { progress } = &self.role else { return };
        let last_index = self.durable.log.last_index();
        // The transfer's target has the whole log: tell it to start an election at once
        // (dissertation §3.10).
        if let Some(transfer) = &mut self.leading.transfer
            && !transfer.sent
            && progress[transfer.to.index()].match_index == last_index
        {
            transfer.sent = true;
            let to = transfer.to;
            self.leading.lease_ended = true;
            context.trace(|| TraceEvent::TransferSent { to });
            // Rule: campaign_now
            context.send(to, Message::TimeoutNow { term: self.durable.current_term });
        }
    }

    /// Handles `TimeoutNow`: starts an election at once, without a pre-vote. Voters may grant their
    /// votes even while they hear from the leader (dissertation §3.10).
    pub(super) fn campaign_now(&mut self, term: u64, context: &mut ServerContext<'_, S>) {
        let follows = matches!(self.role, Role::Follower) && term == self.current_term();
        if follows && self.may_campaign() {
            self.become_candidate(true, context);
        }
    }
}
