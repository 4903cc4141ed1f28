//! Election timeouts tuned to measured round-trip times.
//!
//! After Kohya Shiozaki and Junya Nakamura, "Dynatune: Dynamic Tuning of Raft Election Parameters
//! Using Network Measurement", 2025. The leader sends *timed heartbeats*, which the followers echo.
//! From the [round trips](super::round_trips), the leader computes an election timeout for each
//! follower. It sends that timeout with the next heartbeat. Every new leader starts again from the
//! configured timeouts. Round trips are measured on the leader's monotonic clock, and an unanswered
//! heartbeat counts as lost.
//!
//! A follower draws its election timer between its timeout and twice that. It refuses pre-votes,
//! and with check quorum also votes, for its tuned timeout after it last heard the leader. With
//! check quorum, a leader still waits for the configured maximum timeout before it steps down.
//!
//! Differences from Dynatune:
//!
//! - A timeout this close to the round-trip time sometimes expires under a healthy leader. So the
//!   leader sends at least two heartbeats per timeout, and servers always use pre-vote.
//! - An expired timeout is doubled instead of reset to the configured one. Short timeouts often
//!   split the vote, because they lie close together. Waiting a full configured timeout after a
//!   split vote would lose the time that tuning saved.
//! - The leader has one timer, set to the shortest interval that any follower needs.
//! - A tuned timeout is at least 10 ms, and is used only if it is below the configured minimum.
//!   Without that cap, one very long round trip, such as to a paused server, could raise the
//!   timeout so far that the follower is slow to notice a crash.
//! - Timed heartbeats are separate from `AppendEntries`. They acknowledge nothing, so they need not
//!   wait for the disk. A slow write therefore does not look like a crash. They stop when no
//!   majority has answered `AppendEntries` for the maximum timeout, so a leader whose disk hangs is
//!   still replaced.
//! - The leader computes each timeout, where Dynatune's follower computes its own. The leader has
//!   the samples, and sends only the result.
//! - The window has 32 samples, where Dynatune keeps up to 1,000, because it is part of a server's
//!   state, which every keyframe copies. The timeout follows a change sooner, and is noisier.
//! - The loss is that of both directions, because the leader cannot tell a lost heartbeat from a
//!   lost echo. With loss, it therefore sends more heartbeats than Dynatune would.

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::log::Term;
use super::message::Message;
use super::round_trips::RoundTrips;
use super::server::{PerServer, Role, Server, ServerContext};
use super::state_machine::StateMachine;
use super::timer::Timer;

/// A leader's measurements of one follower, and the timing computed from them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Measured {
    /// The latest round trips.
    pub round_trips: RoundTrips,
    /// The follower's tuned election timeout; 0 means that it uses the configured range.
    pub timeout_us: u64,
    /// The heartbeat interval that the follower needs; 0 if its timeout is not tuned.
    pub interval_us: u64,
}

/// A leader's measurements in its term.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Tuning {
    followers: PerServer<Measured>,
    /// The number of the latest timed heartbeat.
    number: u64,
    /// Its send time, on the leader's steady (monotonic) clock.
    sent_us: u64,
}

impl<S: StateMachine> Server<S> {
    /// Returns the tuned timeout that this follower uses, if any.
    #[must_use]
    pub const fn tuned_timeout_us(&self) -> Option<u64> {
        let timeout_us = self.election_us.0;
        if self.is_tuned() && matches!(self.role, Role::Follower) { Some(timeout_us) } else { None }
    }

    const fn is_tuned(&self) -> bool {
        self.election_us.0 < self.settings.election_min_us
    }

    /// Returns this leader's measurements of each server, if it has sent timed heartbeats.
    #[must_use]
    pub fn measured(&self) -> Option<&PerServer<Measured>> {
        self.tuning.as_ref().map(|tuning| &tuning.followers)
    }

    /// Returns the interval of this leader's timed heartbeats: the shortest that a follower needs.
    #[must_use]
    pub fn timed_interval_us(&self) -> u64 {
        let mut shortest_us = self.settings.heartbeat_us;
        for follower in self.measured().map_or(&[][..], |all| all) {
            if follower.interval_us > 0 {
                shortest_us = shortest_us.min(follower.interval_us);
            }
        }
        shortest_us
    }

    /// Goes back to the configured election timeouts. A running timer keeps its deadline.
    pub(super) const fn untune(&mut self) {
        self.election_us = (self.settings.election_min_us, self.settings.election_max_us);
    }

    /// Doubles the range of election timeouts after a tuned timeout has expired. The network may
    /// have slowed down, and a wider range splits fewer votes. Once the range starts at the
    /// configured minimum or above, the configured range replaces it.
    pub(super) const fn back_off(&mut self) {
        let (min_us, max_us) = self.election_us;
        self.election_us = (2 * min_us, 2 * max_us);
        if !self.is_tuned() {
            self.untune();
        }
    }

    /// Starts or stops tuning after a settings change.
    pub(super) fn adjust_tuning(&mut self, context: &mut ServerContext<'_, S>) {
        if self.settings.features.tuned_timeouts {
            self.send_timed_heartbeats(context);
        } else if self.is_tuned() {
            // Tuning was switched off. Ordinary heartbeats are too rare for the short timer that is
            // running, so restart it with a configured timeout.
            self.untune();
            self.vote_refusal_us = self.settings.election_min_us;
            self.reset_election_timer(context);
        }
    }

    /// Discards the measurements of a leader that steps down: Dynatune starts again after every
    /// election.
    pub(super) fn stop_tuning(&mut self, context: &mut ServerContext<'_, S>) {
        if self.tuning.is_some() {
            context.cancel_timer(Timer::Probe);
            if !self.bugs.has(Bug::SamplesKept) {
                self.tuning = None;
            }
        }
    }

    /// Sends each follower a timed heartbeat that carries the follower's tuned timeout. Does
    /// nothing unless this server is the leader and tuning is on.
    #[cold]
    pub(super) fn send_timed_heartbeats(&mut self, context: &mut ServerContext<'_, S>) {
        if !self.is_leader() || !self.settings.features.tuned_timeouts {
            return;
        }
        context.set_steady_timer(Timer::Probe, self.timed_interval_us());
        // Send no timed heartbeats while no majority answers `AppendEntries`. This leader's disk
        // may be stuck. Timed heartbeats bypass the disk, so they would still arrive and keep the
        // followers from electing a working leader.
        if !self.is_in_touch(context.now_us()) {
            return;
        }
        let (term, members) = (self.current_term(), self.configuration().members());
        let tuning = self.tuning.get_or_insert_default();
        tuning.number += 1;
        tuning.sent_us = context.steady_now_us();
        let Tuning { number, sent_us, .. } = **tuning;
        for follower in members.without(self.id).iter() {
            let timeout_us = tuning.followers[follower.index()].timeout_us;
            let heartbeat = Message::TimedHeartbeat { term, number, sent_us, timeout_us };
            context.send_without_sync(follower, heartbeat);
        }
    }

    /// Adopts the timeout in a timed heartbeat, and echoes the heartbeat.
    #[cold]
    pub(super) fn echo(
        &mut self,
        leader: NodeId,
        (term, number, sent_us): (Term, u64, u64),
        timeout_us: u64,
        context: &mut ServerContext<'_, S>,
    ) {
        if !self.recognizes(leader, (term, 0), true, context) {
            return;
        }
        self.untune();
        // Keep timeouts random, to avoid split votes (Raft §5.2): a tuned timeout of 20 ms gives
        // the range 20 to 40 ms.
        if timeout_us > 0 && self.settings.features.tuned_timeouts {
            self.election_us = (timeout_us, 2 * timeout_us);
        }
        // After hearing from a leader, a server refuses votes for as long as the shortest timeout
        // (dissertation §4.2.3). Use the tuned minimum here too. Otherwise a follower would notice
        // a crash early, but the others would still refuse to vote for it.
        self.vote_refusal_us = self.election_us.0;
        self.reset_election_timer(context);
        context.send_without_sync(leader, Message::Echo { term, number, sent_us });
    }

    /// Records the round trip of an echo, and recomputes the follower's timeout and heartbeat
    /// interval.
    #[cold]
    pub(super) fn hear_echo(
        &mut self,
        follower: NodeId,
        (term, number, sent_us): (Term, u64, u64),
        context: &ServerContext<'_, S>,
    ) {
        // Ignore an echo from an earlier term, because each term's measurements start afresh.
        let is_current = self.is_leader() && term == self.current_term();
        let Some(tuning) = self.tuning.as_mut().filter(|_| is_current) else { return };
        // Measure from the send time in the echo: the leader may have sent later heartbeats since.
        let sent_us = if self.bugs.has(Bug::LateReplyMistimed) { tuning.sent_us } else { sent_us };
        let measured = &mut tuning.followers[follower.index()];
        measured.round_trips.record(number, context.steady_now_us().saturating_sub(sent_us));
        let sums = measured.round_trips.sums();
        // Tuning only shortens the configured timeouts.
        let timeout_us = sums.timeout_us().filter(|it| *it < self.settings.election_min_us);
        let heartbeats =
            if self.bugs.has(Bug::OneHeartbeatPerTimeout) { 1 } else { sums.heartbeats() };
        measured.timeout_us = timeout_us.unwrap_or(0);
        measured.interval_us = measured.timeout_us / heartbeats;
    }
}
