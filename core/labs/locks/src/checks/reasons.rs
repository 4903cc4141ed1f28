//! Checks that every refusal and abort has a reason.
//!
//! The valid reasons depend on the policy (Rosenkrantz, Stearns and Lewis 1978), and must show in
//! the table at that moment: a conflicting holder or a conflicting waiter ahead, with the right age
//! if age decides. If the rule is youngest-first, a deadlock's victim must be its youngest
//! transaction, so that the oldest eventually succeeds.
//!
//! Conversely, no client may wait if the policy forbids it.

use std::cmp::Reverse;

use lockstep_framework::check::Assumption;

use super::LockCheck;
use super::audit::Audit;
use super::shadow::Shadow;
use crate::protocol::command::{Cause, Patience};
use crate::protocol::mode::Mode;
use crate::protocol::policy::{Policy, Victim};
use crate::protocol::{Owner, Place};

/// The number of times that one transaction is wrongly chosen as the victim before a check fails.
const MAX_WRONG_VICTIMS: u32 = 2;

/// The audited entry's request for a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Asked {
    pub owner: Owner,
    pub place: Place,
    pub mode: Mode,
    /// Whether the request is an upgrade, which is refused unless the lock is already held.
    pub upgrades: bool,
    pub patience: Patience,
}

impl Audit<'_> {
    /// Checks that a queued client is willing to wait, and that the policy allows it.
    pub(super) fn check_queued(&mut self, owner: Owner) {
        let Some(asked) = self.asked else { return };
        if asked.patience == Patience::None {
            self.fail(LockCheck::WaitsAsAsked, &[owner]);
        }
        let own = self.shadow.age(owner);
        let is_allowed = match self.policy {
            Some(Policy::NoWait) => false,
            Some(Policy::WaitDie) => {
                self.in_the_way(asked).iter().all(|other| self.shadow.age(*other) >= own)
            }
            Some(Policy::WoundWait) => {
                self.in_the_way(asked).iter().all(|other| self.shadow.age(*other) <= own)
            }
            Some(Policy::Detect | Policy::TimeOut) | None => true,
        };
        if !is_allowed {
            self.fail(LockCheck::PolicyKept, &[owner]);
        }
    }

    /// Checks that the policy and the table justify an abort with this cause.
    pub(super) fn check_reason(&mut self, owner: Owner, cause: Cause) {
        let policy = match cause {
            Cause::Died => Some(Policy::WaitDie),
            Cause::Wounded => Some(Policy::WoundWait),
            Cause::NoWait => Some(Policy::NoWait),
            Cause::Deadlock | Cause::WaitedTooLong => None,
        };
        if policy.zip(self.policy).is_some_and(|(needed, set)| needed != set) {
            self.fail(LockCheck::PolicyKept, &[owner]);
        }
        let is_justified = match (cause, self.asked) {
            (Cause::Deadlock, _) => return self.check_choice(owner),
            (Cause::WaitedTooLong, _) => {
                self.check_wait(owner, true);
                self.shadow.waiting().any(|other| other == owner)
            }
            (Cause::Died, Some(asked)) => {
                let own = self.shadow.age(owner);
                self.in_the_way(asked).iter().any(|other| self.shadow.age(*other) < own)
            }
            (Cause::NoWait, Some(asked)) => !self.in_the_way(asked).is_empty(),
            (Cause::Wounded, Some(asked)) => {
                let is_younger = self.shadow.age(owner) > self.shadow.age(asked.owner);
                is_younger && self.in_the_way(asked).contains(&owner)
            }
            (Cause::Died | Cause::NoWait | Cause::Wounded, None) => return,
        };
        if !is_justified {
            self.fail(LockCheck::RefusalJustified, &[owner]);
        }
        let spares_oldest = matches!(cause, Cause::Died | Cause::Wounded);
        if spares_oldest && self.shadow.is_oldest(owner) {
            self.fail(LockCheck::OldestGetsThrough, &[owner]);
        }
    }

    /// Checks the choice of a deadlock's victim. It must match the rule on some cycle, now or
    /// earlier in its attempt. One mismatch is tolerated, because the cycle can change between the
    /// proposal and the abort.
    fn check_choice(&mut self, owner: Owner) {
        if let Some(victim) = self.setting.victim.filter(|victim| *victim != Victim::Youngest) {
            let is_right =
                self.shadow.person(owner).was_cheapest || self.shadow.is_cheapest(owner, victim);
            let person = self.shadow.person(owner);
            person.misjudged += u32::from(!is_right && self.others.is_empty());
            if person.misjudged >= MAX_WRONG_VICTIMS {
                self.fail(LockCheck::PolicyKept, &[owner]);
            }
        }
        let is_right = self.shadow.person(owner).was_youngest
            || self.shadow.is_cheapest(owner, Victim::Youngest);
        if is_right || !self.others.is_empty() {
            return;
        }
        let person = self.shadow.person(owner);
        person.wronged += 1;
        if person.wronged < MAX_WRONG_VICTIMS {
            return;
        }
        let missing = self.setting.ignores_age.then_some(Assumption::AgeIgnored);
        let check = match self.shadow.is_oldest(owner) {
            true => LockCheck::OldestGetsThrough,
            false => LockCheck::RefusalJustified,
        };
        self.fail_unless(missing, check, &[owner]);
    }

    /// Checks, after the entry, that a request without blockers was not refused.
    pub(super) fn check_asked(&mut self) {
        let Some(asked) = self.asked.take() else { return };
        let Asked { owner, place, mode, upgrades, .. } = asked;
        let lock = self.shadow.lock(place);
        let has = lock.holders.get(&owner).is_some_and(|grant| grant.mode.covers(mode));
        let lacks = upgrades && !lock.holders.contains_key(&owner);
        let is_treated =
            has || lacks || lock.position(owner).is_some() || self.shadow.person(owner).is_over;
        if !is_treated && self.in_the_way(asked).is_empty() {
            self.fail(LockCheck::RefusalJustified, &[owner]);
        }
    }

    /// Returns the clients that the request would wait for: the conflicting holders and the
    /// conflicting waiters ahead. An upgrade queues only behind other upgrades.
    fn in_the_way(&mut self, asked: Asked) -> Vec<Owner> {
        let Asked { owner, place, mode, .. } = asked;
        let lock = self.shadow.lock(place);
        let upgrades = lock.holders.contains_key(&owner);
        let ahead = lock.queue.iter().filter(|other| other.upgrade || !upgrades);
        let ahead = ahead.filter(|other| other.owner != owner && !other.mode.is_compatible(mode));
        ahead.map(|other| other.owner).chain(lock.against(owner, mode)).collect()
    }
}

impl Shadow {
    fn age(&self, owner: Owner) -> Option<u64> {
        self.people.get(&owner).and_then(|person| person.age)
    }

    /// Tells whether `owner` runs the oldest transaction.
    fn is_oldest(&self, owner: Owner) -> bool {
        let own = self.age(owner);
        own.is_some()
            && self.people.values().all(|other| other.age.is_none_or(|age| Some(age) >= own))
    }

    /// Returns the cost of aborting `owner` under a rule. In a tie, the younger costs less.
    fn cost(&self, owner: Owner, victim: Victim) -> (u64, Reverse<Option<u64>>) {
        let age = self.age(owner);
        let first = match victim {
            Victim::Youngest => 0,
            Victim::Oldest => age.unwrap_or(0),
            Victim::FewestLocks => self.held_by(owner).count() as u64,
            Victim::LeastWork => self.people.get(&owner).map_or(0, |person| person.spent_us),
        };
        (first, Reverse(age))
    }

    /// Tells whether `owner` is on a cycle whose other members all cost more to abort.
    fn is_cheapest(&self, owner: Owner, victim: Victim) -> bool {
        let own = self.cost(owner, victim);
        let (mut seen, mut left) = (vec![owner], vec![owner]);
        while let Some(next) = left.pop() {
            for other in self.waits_for(next) {
                if other == owner {
                    return true;
                }
                if self.cost(other, victim) > own && !seen.contains(&other) {
                    seen.push(other);
                    left.push(other);
                }
            }
        }
        false
    }

    /// Records which clients in `locked` are now the youngest of a cycle, or its victim by the
    /// configured rule. The leader may choose one now, and the abort may meet a different cycle.
    pub(super) fn note_victims(&mut self, locked: impl Iterator<Item = Owner>, victim: Victim) {
        for owner in locked {
            let is_youngest = self.is_cheapest(owner, Victim::Youngest);
            let is_cheapest = victim != Victim::Youngest && self.is_cheapest(owner, victim);
            let person = self.person(owner);
            person.was_youngest |= is_youngest;
            person.was_cheapest |= is_cheapest;
        }
    }
}
