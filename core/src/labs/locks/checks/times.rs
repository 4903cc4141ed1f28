//! Whether leases and waits last as long as they should, measured on a true clock.
//!
//! Each counts from when its entry was applied first: no leader can have begun to count before. A
//! new leader gives everybody its full time again. So one is overdue only if the same leader has
//! had that long, and has nothing in its log that could still end it.

use super::audit::Audit;
use super::monitor::{Circumstances, Look};
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::check::Assumption;
use crate::labs::locks::protocol::Owner;
use crate::labs::locks::protocol::command::Patience;
use crate::labs::locks::protocol::policy::Policy;

/// By how much of itself a time may be off on a leader's clock that is still called right: one part
/// in so many.
const TOLERANCE: u64 = 16;

/// How long a time lasts at least, in microseconds.
const fn least_us(time_us: u64) -> u64 {
    time_us - time_us / TOLERANCE
}

/// How long it lasts at most.
const fn most_us(time_us: u64) -> u64 {
    time_us.saturating_add(time_us / TOLERANCE + 1)
}

/// Somebody's last wait.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Wait {
    /// When it began, in microseconds.
    since_us: u64,
    patience: Patience,
    /// The shortest time that anybody was allowed to wait since, in microseconds, if there was one.
    longest_us: Option<u64>,
}

impl Circumstances {
    /// For how long anybody may wait, in microseconds, if there is a limit.
    fn longest_us(&self) -> Option<u64> {
        (self.features.policy == Policy::TimeOut).then_some(self.features.longest_wait_us)
    }
}

impl Audit<'_> {
    /// Somebody's lease begins anew.
    pub(super) fn begin_lease(&mut self, owner: Owner) {
        let (now_us, lease_us) =
            (self.setting.now.moment.time_us, self.setting.circumstances.features.lease_us);
        let person = self.shadow.person(owner);
        (person.renewed_us, person.leased_until_us) = (now_us, now_us + least_us(lease_us));
    }

    /// Somebody begins to wait.
    pub(super) fn begin_wait(&mut self, owner: Owner) {
        let (since_us, longest_us) =
            (self.setting.now.moment.time_us, self.setting.circumstances.longest_us());
        self.shadow.person(owner).wait =
            self.asked.map(|asked| Wait { since_us, patience: asked.patience, longest_us });
    }

    /// A session is said to be over.
    pub(super) fn judge_lease(&mut self, owner: Owner, session: u64) {
        let person = self.shadow.person(owner);
        if person.session == Some(session)
            && self.setting.now.moment.time_us < person.leased_until_us
        {
            self.fail_unless(self.setting.stray, LockCheck::LeaseRespected, &[owner]);
        }
    }

    /// Somebody is said to have waited for as long as it was ready to; or, if it is `aborted`, as
    /// anybody may.
    pub(super) fn judge_wait(&mut self, owner: Owner, aborted: bool) {
        let Some(wait) = self.shadow.person(owner).wait else { return };
        let limit_us = if aborted { wait.longest_us } else { wait.limit_us() };
        let waited_us = self.setting.now.moment.time_us - wait.since_us;
        if limit_us.is_none_or(|limit_us| waited_us < least_us(limit_us)) {
            let missing = self.setting.stray.filter(|_| limit_us.is_some());
            self.fail_unless(missing, LockCheck::WaitsAsAsked, &[owner]);
        }
    }
}

impl Wait {
    /// For how long its client is ready to wait, in microseconds, if not for ever.
    const fn limit_us(&self) -> Option<u64> {
        if let Patience::For(time_us) = self.patience { Some(time_us) } else { None }
    }
}

impl Shadow {
    /// The settings may have changed. By a shorter lease nobody can have renewed in time yet, so
    /// everybody has it from now on.
    pub(super) fn follow_settings(&mut self, circumstances: &Circumstances, now_us: u64) {
        let lease_us = least_us(circumstances.features.lease_us);
        for (_, person) in self.people.iter_mut() {
            let since_us = if circumstances.follows_settings { now_us } else { person.renewed_us };
            person.leased_until_us = person.leased_until_us.min(since_us + lease_us);
            if let Some(wait) = &mut person.wait {
                wait.longest_us =
                    wait.longest_us.into_iter().chain(circumstances.longest_us()).min();
            }
        }
    }

    /// Looks at a leader that has applied all of its log, and has known the table and the settings
    /// since `office_us`.
    pub(super) fn judge_overdue(
        &self,
        look: &Look<'_>,
        office_us: u64,
        (circumstances, stray): (&Circumstances, Option<Assumption>),
        findings: &mut Findings,
    ) {
        let is_over = |since_us: u64, time_us| {
            look.now.moment.time_us - since_us.max(office_us) > most_us(time_us)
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
