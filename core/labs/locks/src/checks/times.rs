//! Checks that leases and waits last as long as they should, in true time.
//!
//! Each is measured from when its entry was first applied, since no leader can have started its
//! timer earlier. A new leader restarts every lease and wait in full. So one is overdue only if the
//! same leader has had the full time, and has no unapplied entry that could still end it.

use lockstep_framework::check::Assumption;

use super::audit::Audit;
use super::monitor::{Circumstances, Observation};
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::protocol::Owner;
use crate::protocol::command::Patience;
use crate::protocol::policy::Policy;

/// The tolerated error of a leader's clock: one part in this many.
const TOLERANCE: u64 = 16;

/// Returns the shortest true duration that counts as `time_us`.
const fn min_duration_us(time_us: u64) -> u64 {
    time_us - time_us / TOLERANCE
}

/// Returns the longest true duration that counts as `time_us`.
const fn max_duration_us(time_us: u64) -> u64 {
    time_us.saturating_add(time_us / TOLERANCE + 1)
}

/// A client's last wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wait {
    /// The start of the wait, in microseconds.
    since_us: u64,
    patience: Patience,
    /// The lowest `longest_wait` in force during the wait, if any, in microseconds.
    longest_us: Option<u64>,
}

impl Circumstances {
    /// Returns the policy's limit on every wait, if it has one, in microseconds.
    fn longest_us(&self) -> Option<u64> {
        (self.features.policy == Policy::TimeOut).then_some(self.features.longest_wait_us)
    }
}

impl Audit<'_> {
    /// Restarts the lease of `owner`.
    pub(super) fn begin_lease(&mut self, owner: Owner) {
        let (now_us, lease_us) =
            (self.setting.now.moment.time_us, self.setting.circumstances.features.lease_us);
        let person = self.shadow.person(owner);
        (person.renewed_us, person.leased_until_us) = (now_us, now_us + min_duration_us(lease_us));
    }

    /// Records the start of a wait, and its limits.
    pub(super) fn begin_wait(&mut self, owner: Owner) {
        let (since_us, longest_us) =
            (self.setting.now.moment.time_us, self.setting.circumstances.longest_us());
        self.shadow.person(owner).wait =
            self.asked.map(|asked| Wait { since_us, patience: asked.patience, longest_us });
    }

    /// Checks that a session does not expire before its lease does.
    pub(super) fn check_lease(&mut self, owner: Owner, session: u64) {
        let person = self.shadow.person(owner);
        if person.session == Some(session)
            && self.setting.now.moment.time_us < person.leased_until_us
        {
            self.fail_unless(self.setting.stray, LockCheck::LeaseRespected, &[owner]);
        }
    }

    /// Checks that a wait does not time out early: before `longest_wait` if `aborted`, and
    /// otherwise before the client's own limit.
    pub(super) fn check_wait(&mut self, owner: Owner, aborted: bool) {
        let Some(wait) = self.shadow.person(owner).wait else { return };
        let limit_us = if aborted { wait.longest_us } else { wait.limit_us() };
        let waited_us = self.setting.now.moment.time_us - wait.since_us;
        if limit_us.is_none_or(|limit_us| waited_us < min_duration_us(limit_us)) {
            let missing = self.setting.stray.filter(|_| limit_us.is_some());
            self.fail_unless(missing, LockCheck::WaitsAsAsked, &[owner]);
        }
    }
}

impl Wait {
    /// Returns the client's own limit, if it set one, in microseconds.
    const fn limit_us(&self) -> Option<u64> {
        if let Patience::For(time_us) = self.patience { Some(time_us) } else { None }
    }
}

impl Shadow {
    /// Adapts the deadlines to changed settings. A shorter lease counts from now, because clients
    /// have had no chance to renew at the new rate.
    pub(super) fn follow_settings(&mut self, circumstances: &Circumstances, now_us: u64) {
        let lease_us = min_duration_us(circumstances.features.lease_us);
        for (_, person) in self.people.iter_mut() {
            let since_us = if circumstances.follows_settings { now_us } else { person.renewed_us };
            person.leased_until_us = person.leased_until_us.min(since_us + lease_us);
            if let Some(wait) = &mut person.wait {
                wait.longest_us =
                    wait.longest_us.into_iter().chain(circumstances.longest_us()).min();
            }
        }
    }

    /// Checks for overdue leases and waits at a leader that has applied its whole log, and has had
    /// the current table and settings since `office_us`.
    pub(super) fn check_overdue(
        &self,
        look: &Observation<'_>,
        office_us: u64,
        (circumstances, stray): (&Circumstances, Option<Assumption>),
        findings: &mut Findings,
    ) {
        let is_over = |since_us: u64, time_us| {
            look.now.moment.time_us - since_us.max(office_us) > max_duration_us(time_us)
        };
        let mut fail = |check, owner: Owner| {
            let nodes = owner.node().into_iter().chain([look.server]).collect();
            findings.fail_unless(stray, check, nodes, (look.leads, None), look.now);
        };
        for (owner, person) in self.people.iter() {
            if person.session.is_some()
                && is_over(person.renewed_us, circumstances.features.lease_us)
            {
                fail(LockCheck::DeadFreed, *owner);
            }
            let Some(wait) = person.wait else { continue };
            let mut limits_us = wait.limit_us().into_iter().chain(circumstances.longest_us());
            if limits_us.any(|limit_us| is_over(wait.since_us, limit_us))
                && self.waiting().any(|other| other == *owner)
            {
                fail(LockCheck::WaitsAsAsked, *owner);
            }
        }
    }
}
