//! Tracks the assumptions of Raft's checks: which features are on, and whether clocks are accurate.
//!
//! Settings and clocks change only through a *choice*, an intervention in the run. So they are
//! inspected only after a choice.
//!
//! A clock that jumped or drifted too far can cause a failure much later. So the checks that depend
//! on clocks for their safety are *void* (not applicable) for the rest of the run. A feature that
//! is switched back on counts only after a delay, because operations that began without it must end
//! first.
//!
//! A lease assumes that a server does not campaign while it hears from a leader (dissertation
//! §6.4.1). An election timer that is fired early breaks this assumption, so for leases it counts
//! as a clock jump. It does not count for leader stickiness, because the other servers still refuse
//! their votes.
//!
//! Election timeouts that are tuned to the network break the same assumption: they may be so short
//! that followers campaign and vote before the lease expires.

use lockstep_kernel::world::World;

use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::check::{Assumption, MAX_DRIFT_PPM};
use crate::raft::ClusterNode;
use crate::raft::server::{Role, Settings};
use crate::raft::setting::{Reads, SettingValues};
use crate::raft::state_machine::StateMachine;

/// The enabled features, and the timing faults so far.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Circumstances {
    pub features: SettingValues,
    /// The time at which check quorum was switched on, in microseconds of true time (the
    /// simulator's clock, not a node's).
    guarded_since_us: Option<u64>,
    /// The time for which check quorum must be on before it protects leases, in microseconds.
    guard_us: u64,
    strayed: bool,
    /// Whether timeouts have been tuned at any time.
    tuned: bool,
    /// Whether a server has campaigned on its own while it still heard from a leader.
    hurried: bool,
    /// Whether anything may have changed since the last step that was not a choice.
    changed: bool,
}

impl Circumstances {
    /// Reads the settings and clocks, at the start of the run and after each intervention.
    pub(super) fn survey<S: StateMachine>(&mut self, world: &World<ClusterNode<S>>) {
        let nodes = world.nodes();
        if let Some(server) = nodes.iter().find_map(|node| node.process.server()) {
            let Settings { features, election_max_us, .. } = *server.settings();
            self.features = features;
            self.guard_us = 2 * election_max_us;
        }
        if !self.features.check_quorum {
            self.guarded_since_us = None;
        } else if self.guarded_since_us.is_none() {
            self.guarded_since_us = Some(world.now_us());
        }
        self.strayed |= nodes.iter().any(|node| node.clock.strays(MAX_DRIFT_PPM));
        self.changed = true;
    }

    /// Records whether a server has campaigned while it still heard from a leader.
    pub(super) fn observe<S: StateMachine>(&mut self, look: &Observation<'_, S>) {
        let Observation { server, before, now, world } = *look;
        let campaigns = matches!(server.role(), Role::Candidate { transfer: false, .. });
        if campaigns && now.term > before.term {
            let clock = &world.node(server.id()).clock;
            let hurries = server.hears_leader(clock.shows_us(world.now_us()));
            self.changed |= hurries && !self.hurried;
            self.hurried |= hurries;
        }
    }

    /// Tells whether [`Self::settle`] has a change to process.
    pub(super) const fn is_unsettled(&self) -> bool {
        self.changed
    }

    /// Voids the checks whose assumptions are violated. Called when the run continues after a
    /// change.
    pub(super) fn settle(&mut self, findings: &mut Findings) {
        self.changed = false;
        self.tuned |= self.features.tuned_timeouts;
        if !self.features.sessions {
            findings.void(RaftCheck::SessionExactness, Assumption::SessionsOff);
        }
        let unguarded = (!self.features.check_quorum).then_some(Assumption::CheckQuorumOff);
        if let Some(missing) = unguarded.or(self.stray()) {
            findings.void(RaftCheck::LeaderStickiness, missing);
        }
        if self.features.reads == Reads::Lease
            && let Some(missing) = unguarded.or(self.mistimed())
        {
            findings.void(RaftCheck::ReadFreshness, missing);
        }
    }

    /// Returns [`Assumption::ClocksStray`] if any clock has jumped or drifted too far.
    pub(super) fn stray(&self) -> Option<Assumption> {
        self.strayed.then_some(Assumption::ClocksStray)
    }

    /// Returns the broken assumption, if a clock strayed or a timer was shorter than configured.
    fn mistimed(&self) -> Option<Assumption> {
        let tuned = self.tuned.then_some(Assumption::TimeoutsTuned);
        tuned.or((self.strayed || self.hurried).then_some(Assumption::ClocksStray))
    }

    /// Returns the violated assumption of leader stickiness, if any.
    pub(super) fn missing_to_stick(&self) -> Option<Assumption> {
        if self.features.check_quorum { self.stray() } else { Some(Assumption::CheckQuorumOff) }
    }

    /// Returns the violated assumption of reads that bypass the log, if any. Only leases have one.
    pub(super) fn missing_to_read(&self, now_us: u64) -> Option<Assumption> {
        if self.features.reads != Reads::Lease {
            return None;
        }
        let lasts = |since_us: u64| since_us == 0 || now_us - since_us >= self.guard_us;
        if self.guarded_since_us.is_some_and(lasts) {
            self.mistimed()
        } else {
            Some(Assumption::CheckQuorumOff)
        }
    }
}
