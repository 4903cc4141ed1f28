//! Checks that tuned election timeouts follow the network's measured round trips.
//!
//! An *echo* is a follower's reply to a timed heartbeat. This check measures each echo's round trip
//! on the leader's clock. After each echo, the leader's timeout for that follower must be the mean
//! round trip plus two standard deviations. Heartbeats must be frequent enough for the measured
//! loss. A follower must base its election timer on the timeout that it was sent.
//!
//! The check shares only the code for the window of samples with the protocol. It does not repeat
//! the protocol's computation. It tests the results against the inequalities that define them.

use lockstep_kernel::process::NodeId;

use crate::raft::log::Term;
use crate::raft::round_trips::{
    ALL_LOST_ONCE_IN, MIN_HEARTBEATS, MIN_SAMPLES, MIN_TIMEOUT_US, RoundTrips, Sums, WINDOW,
};
use crate::raft::server::{PerServer, Server};
use crate::raft::state_machine::StateMachine;

/// The round trips of the latest term in which a leader has measured any.
#[derive(Clone, Debug, Default)]
pub(super) struct Echoes {
    term: Term,
    of: PerServer<RoundTrips>,
}

impl Echoes {
    /// Records an echo that reaches the leader of `term`. Returns `false` if a later term is on
    /// record.
    pub(super) fn record(
        &mut self,
        (term, follower): (Term, NodeId),
        number: u64,
        round_trip_us: u64,
    ) -> bool {
        if term > self.term {
            *self = Self { term, ..Self::default() };
        }
        if term == self.term {
            self.of[follower.index()].record(number, round_trip_us);
        }
        term == self.term
    }

    /// Tells whether a leader's timeout and heartbeats for `follower` follow from the record.
    pub(super) fn explain<S: StateMachine>(&self, leader: &Server<S>, follower: NodeId) -> bool {
        let sums = self.of[follower.index()].sums();
        let configured_us = leader.settings().election_min_us;
        let timeout_us = leader.measured().map_or(0, |all| all[follower.index()].timeout_us);
        if sums.count < MIN_SAMPLES || reaches(&sums, configured_us) {
            return timeout_us == 0;
        }
        reaches(&sums, timeout_us)
            && !reaches(&sums, timeout_us + 1)
            && are_enough(&sums, timeout_us / leader.timed_interval_us())
    }
}

/// Tells whether the correct timeout is at least `time_us`. That is so if `time_us` is at most the
/// minimum timeout, or at most two standard deviations above the mean.
fn reaches(&Sums { count, total_us, squares, .. }: &Sums, time_us: u64) -> bool {
    let above_us = (count * time_us).saturating_sub(total_us);
    time_us <= MIN_TIMEOUT_US
        || above_us.saturating_mul(above_us) <= 4 * (count * squares - total_us * total_us)
}

/// Tells whether this many heartbeats per timeout are enough for the measured loss.
pub fn are_enough(&Sums { count, sent, .. }: &Sums, heartbeats: u64) -> bool {
    const ALLOWED: u64 = 1 << 32;
    let lose_one = |chance: u64, _| chance * (sent - count) / sent;
    let all_lost = (0..heartbeats.min(WINDOW as u64)).fold(ALLOWED * ALL_LOST_ONCE_IN, lose_one);
    heartbeats >= MIN_HEARTBEATS && all_lost <= ALLOWED
}
