//! The badge on a client's card: its lease, its age or its attempt, whichever matters in this run.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::policy::{Policy, Victim};
use lockstep_core::labs::locks::protocol::setting::SettingValues;
use lockstep_core::labs::locks::view::{LeaseView, LockerView};

use crate::shared::words::number::fraction;
use crate::shared::words::{Language, say, tr};

/// A short remark on a card.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Badge {
    pub(crate) class: &'static str,
    pub(crate) text: String,
    /// The share of its width that is filled, for a timer.
    pub(crate) filled: f64,
}

/// Returns the badge of the `nth` client, if it needs one.
pub(crate) fn of(language: Language, locks: &LocksView, nth: usize) -> Option<Badge> {
    lease(language, locks, nth).or_else(|| without_lease(language, locks, nth))
}

/// Returns the badge that the `nth` client has if its lease is of no concern.
pub(super) fn without_lease(language: Language, locks: &LocksView, nth: usize) -> Option<Badge> {
    let text = age(language, locks, nth).or_else(|| attempt(language, &locks.clients[nth]))?;
    Some(Badge { class: "badge-note", text, filled: 0.0 })
}

/// Says when the `nth` client's transaction started, if the servers compare its age.
pub(super) fn age(language: Language, locks: &LocksView, nth: usize) -> Option<String> {
    rank(locks, nth).map(|rank| match rank {
        1 => say!(language, "started 1st"),
        2 => say!(language, "started 2nd"),
        3 => say!(language, "started 3rd"),
        _ => say!(language, "started {rank}th"),
    })
}

/// Says which attempt a client is at, unless it is the first.
pub(super) fn attempt(language: Language, client: &LockerView) -> Option<String> {
    let attempt = client.attempt;
    (attempt > 1)
        .then(|| say!(language, "try {attempt}", context = "badge: the number of an attempt"))
}

/// Shows a lease if the run sets its length, or if the client is not renewing it.
fn lease(language: Language, locks: &LocksView, nth: usize) -> Option<Badge> {
    let lease_us = locks.situation.features.lease_us;
    let (text, filled) = match locks.standings[nth].lease? {
        LeaseView::Left(left_us) => {
            if lease_us == SettingValues::default().lease_us && left_us > lease_us / 2 {
                let client = &locks.clients[nth];
                (!client.up || client.paused).then_some(())?;
            }
            let left = language.duration(left_us);
            // Translators: {left} is the time that is left.
            let text = say!(language, "lease {left}");
            return Some(Badge {
                class: "badge-note",
                text,
                filled: fraction(0, lease_us, left_us),
            });
        }
        LeaseView::Expired => (tr!(language, "lease expired"), 0.0),
        LeaseView::Untimed => (tr!(language, "lease: no timer"), 0.0),
    };
    Some(Badge { class: "badge-note alarming", text: text.to_owned(), filled })
}

/// Ranks a transaction by age, from 1 for the oldest, among those whose ages the servers compare.
pub(super) fn rank(locks: &LocksView, nth: usize) -> Option<usize> {
    let SettingValues { policy, victim, .. } = locks.situation.features;
    let age = |nth: usize| {
        let is_compared = matches!(policy, Policy::WaitDie | Policy::WoundWait)
            || policy == Policy::Detect
                && matches!(victim, Victim::Youngest | Victim::Oldest)
                && locks.cycle.contains(&locks.clients[nth].name);
        locks.standings[nth].age.filter(|_| is_compared)
    };
    let (own, ages) = (age(nth)?, (0..locks.clients.len()).filter_map(age));
    (ages.clone().count() > 1).then(|| 1 + ages.filter(|other| *other < own).count())
}
