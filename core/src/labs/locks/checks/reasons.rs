//! Whether whoever did not get a lock had somebody in its way.
//!
//! A table may refuse a lock, or abort a transaction, but never for nothing. What it may do depends
//! on the policy (Rosenkrantz, Stearns and Lewis 1978), and the reason must show in the table as
//! it was then: somebody who holds the lock or waits for it first, and, where ages decide, somebody
//! older. A deadlock costs its youngest transaction, where that is the rule, so that whoever is the
//! oldest gets through in the end.
//!
//! The other way round, nobody is let wait whom the policy should have stopped.

use std::cmp::Reverse;

use super::LockCheck;
use super::audit::Audit;
use super::shadow::Shadow;
use crate::check::Assumption;
use crate::labs::locks::protocol::command::{Cause, Patience};
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::policy::{Policy, Victim};
use crate::labs::locks::protocol::{Owner, Place};

/// A transaction that is not the youngest in its deadlocks must not give way so often.
const MAX_WRONGED: u32 = 2;

/// A lock that somebody has asked for, in the entry that is audited.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Asked {
    pub owner: Owner,
    pub place: Place,
    pub mode: Mode,
    /// Whether it is refused unless the lock is held already.
    pub upgrades: bool,
    pub patience: Patience,
}

impl Audit<'_> {
    /// Somebody is put into a queue: it must be ready to wait, and be allowed to.
    pub(super) fn judge_queued(&mut self, owner: Owner) {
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

    /// Somebody is aborted: what was the reason?
    pub(super) fn judge_reason(&mut self, owner: Owner, cause: Cause) {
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
            (Cause::Deadlock, _) => return self.judge_choice(owner),
            (Cause::WaitedTooLong, _) => {
                self.judge_wait(owner, true);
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

    /// Somebody gives way in a deadlock. Where the youngest should, it was the youngest of a cycle,
    /// if not now, then when it was chosen. It may have been chosen for a cycle that then came out
    /// otherwise, but not again and again.
    fn judge_choice(&mut self, owner: Owner) {
        if let Some(victim) = self.setting.victim.filter(|victim| *victim != Victim::Youngest) {
            let is_right =
                self.shadow.person(owner).was_cheapest || self.shadow.is_cheapest(owner, victim);
            let person = self.shadow.person(owner);
            person.misjudged += u32::from(!is_right && self.others.is_empty());
            if person.misjudged >= MAX_WRONGED {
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
        if person.wronged < MAX_WRONGED {
            return;
        }
        let missing = self.setting.ignores_age.then_some(Assumption::AgeIgnored);
        let check = match self.shadow.is_oldest(owner) {
            true => LockCheck::OldestGetsThrough,
            false => LockCheck::RefusalJustified,
        };
        self.fail_unless(missing, check, &[owner]);
    }

    /// The entry was carried out. Whoever asked for a lock that is free must have it.
    pub(super) fn judge_asked(&mut self) {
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

    /// For whom somebody would wait: who holds the lock, and who waits for it first. An upgrade
    /// goes before all that are none.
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

    /// Whether nobody whose transaction has begun is older.
    fn is_oldest(&self, owner: Owner) -> bool {
        let own = self.age(owner);
        own.is_some()
            && self.people.values().all(|other| other.age.is_none_or(|age| Some(age) >= own))
    }

    /// What it costs to abort somebody, by a rule: between equals, the younger costs less.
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

    /// Whether somebody waits for itself in the end, over nobody but those who cost more.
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

    /// Notes who is the youngest of a cycle now, and who should give way by the setting: it may be
    /// chosen, and be aborted when the cycle is another one. These are on cycles.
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
