//! Checks that every deadlock is broken, and measures how long that takes.
//!
//! A client is deadlocked if it is on a cycle of the wait-for graph. The committed log shows
//! exactly when a cycle forms. But time alone cannot bound when it must be broken, because the
//! leader may crash and lose its proposal. So the bound counts the leader's progress. The leader
//! finds a cycle when it forms or at the next periodic search, and proposes an action. Once it has
//! applied every entry that was in its log by then, the cycle should be gone. If the action came
//! too late or broke only one of two cycles, the next round begins. The check fails after more than
//! [`ROUNDS`] rounds. The count restarts with each new leader and after each intervention.

use std::collections::BTreeSet;

use litemap::LiteMap;
use lockstep_framework::check::Assumption;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::audit::Growth;
use super::monitor::Observation;
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::protocol::Owner;
use crate::protocol::policy::{Policy, Victim};

/// The number of rounds of proposing and applying within which a leader must break a cycle.
pub const ROUNDS: u32 = 8;

/// The number of clients that a search for a cycle has room for before it allocates again.
const TYPICAL_CLIENTS: usize = 8;

/// A deadlock that was broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken {
    /// The time at which the wait that closed the cycle was first applied, in microseconds.
    pub closed_us: u64,
    /// The time at which the entry that broke the cycle was first applied, in microseconds.
    pub broken_us: u64,
}

/// A deadlocked client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Stuck {
    since_us: u64,
    /// The index of the entry that put the client on a cycle.
    index: u64,
    /// Whether the client's own wait closed the cycle.
    closes: bool,
    /// The leader that must break the cycle, and its term.
    leader: Option<(NodeId, u64)>,
    /// The time since which that leader is responsible, in microseconds.
    begun_us: u64,
    /// The index that the leader must apply to complete the round.
    target: Option<u64>,
    rounds: u32,
}

/// The deadlocks of a table.
#[derive(Clone, Debug, Default)]
pub(super) struct Deadlocks {
    stuck: LiteMap<Owner, Stuck>,
    broken: SharedList<Broken>,
    /// Whether a deadlock was broken while the check's assumptions held.
    kept: bool,
}

/// Returns the clients on a cycle of the joined graphs of `tables`.
pub(super) fn on_cycles<'a>(tables: impl Iterator<Item = &'a Shadow> + Clone) -> BTreeSet<Owner> {
    let waiting = tables.clone().flat_map(Shadow::waiting);
    waiting.filter(|owner| is_on_cycle(tables.clone(), *owner)).collect()
}

/// Tells whether `owner` is on a cycle of the joined graphs of `tables`.
pub(super) fn is_on_cycle<'a>(
    tables: impl Iterator<Item = &'a Shadow> + Clone,
    owner: Owner,
) -> bool {
    cycle_length(tables, owner).is_some()
}

/// Returns the number of clients on the shortest wait-for cycle through `owner`, if there is one.
pub(super) fn cycle_length<'a>(
    tables: impl Iterator<Item = &'a Shadow> + Clone,
    owner: Owner,
) -> Option<usize> {
    // A breadth-first search. Each client comes with the length of the path that reached it.
    let (mut reached, mut looked) = (Vec::with_capacity(TYPICAL_CLIENTS), 0);
    reached.push((owner, 1));
    while let Some((next, length)) = reached.get(looked).copied() {
        looked += 1;
        for table in tables.clone() {
            for other in table.waits_for(next) {
                if other == owner {
                    return Some(length);
                }
                if reached.iter().all(|(known, _)| *known != other) {
                    reached.push((other, length + 1));
                }
            }
        }
    }
    None
}

/// Tells whether a client is on a cycle of the joined graphs, but on none within a single table.
pub(super) fn do_span<'a>(tables: impl Iterator<Item = &'a Shadow> + Clone) -> bool {
    let is_within = |owner| tables.clone().any(|table| is_on_cycle(std::iter::once(table), owner));
    on_cycles(tables.clone()).into_iter().any(|owner| !is_within(owner))
}

impl Deadlocks {
    /// Returns the deadlocks that were broken, oldest first.
    pub(super) const fn broken(&self) -> &SharedList<Broken> {
        &self.broken
    }

    /// Tells whether a deadlock was broken as guaranteed, and not by the timeout policy.
    pub(super) const fn is_kept(&self) -> bool {
        self.kept
    }

    /// Tells whether no client is deadlocked.
    pub(super) fn is_empty(&self) -> bool {
        self.stuck.is_empty()
    }

    /// Returns the start of the oldest deadlock that still stands.
    pub(super) fn oldest_us(&self) -> Option<u64> {
        self.stuck.iter().map(|(_, stuck)| stuck.since_us).min()
    }

    /// Updates the deadlocks after an entry is first applied. `missing` is the violated assumption
    /// of the check, if any, and `victim` is the configured rule.
    pub(super) fn survey(
        &mut self,
        shadow: &mut Shadow,
        (index, now_us): (u64, u64),
        growth: &Growth,
        (missing, victim): (Option<Assumption>, Victim),
    ) {
        if self.stuck.is_empty() && (!growth.edges || shadow.waiting().nth(1).is_none()) {
            return;
        }
        let locked = on_cycles(std::iter::once(&*shadow));
        shadow.note_victims(locked.iter().copied(), victim);
        let freed: Vec<Owner> =
            self.stuck.keys().copied().filter(|owner| !locked.contains(owner)).collect();
        for owner in freed {
            let Some(stuck) = self.stuck.remove(&owner) else { continue };
            self.kept |= missing.is_none();
            if stuck.closes {
                self.broken.push(Broken { closed_us: stuck.since_us, broken_us: now_us });
            }
        }
        for owner in locked {
            self.stuck.entry(owner).or_insert_with(|| Stuck {
                since_us: now_us,
                index,
                closes: growth.waits.contains(&owner),
                leader: None,
                begun_us: now_us,
                target: None,
                rounds: 0,
            });
        }
    }

    /// Restarts the count of rounds for every deadlock, as after an intervention.
    pub(super) fn excuse(&mut self) {
        self.stuck.iter_mut().for_each(|(_, stuck)| stuck.leader = None);
    }

    /// Counts a leader's rounds after its step. `applies` is true if the step applied an entry.
    pub(super) fn observe(
        &mut self,
        look: &Observation<'_>,
        applies: bool,
        missing: Option<Assumption>,
        findings: &mut Findings,
    ) {
        let Some(term) = look.leads else { return };
        let now_us = look.now.moment.time_us;
        let features = look.steward.features();
        if features.policy == Policy::TimeOut {
            self.excuse();
            return;
        }
        let all: Vec<NodeId> = self.stuck.keys().filter_map(|owner| owner.node()).collect();
        for (_, stuck) in self.stuck.iter_mut() {
            if stuck.leader.is_some_and(|(_, other)| other > term) || look.applied < stuck.index {
                continue;
            }
            if stuck.leader != Some((look.server, term)) {
                stuck.leader = Some((look.server, term));
                (stuck.begun_us, stuck.target, stuck.rounds) = (now_us, None, 0);
            }
            // With periodic detection, allow two intervals for the leader to find the cycle.
            if now_us < stuck.begun_us + 2 * features.detect_every_us {
                continue;
            }
            match stuck.target {
                None => stuck.target = Some(look.last_index),
                Some(target) if applies && look.applied >= target => {
                    stuck.rounds += 1;
                    stuck.target = Some(look.last_index);
                }
                Some(_) => {}
            }
            if stuck.rounds > ROUNDS {
                let missing = missing.filter(|_| features.detect_every_us > 0);
                let nodes = if all.is_empty() { vec![look.server] } else { all.clone() };
                let place = (Some(term), Some(stuck.index));
                findings.fail_unless(missing, LockCheck::DeadlockBroken, nodes, place, look.now);
            }
        }
    }
}
