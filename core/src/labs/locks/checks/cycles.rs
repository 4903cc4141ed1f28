//! Deadlocks: whether each is broken, and how long that takes.
//!
//! Somebody is in a deadlock who waits, over whomever it waits for, for itself. When the committed
//! log brings that about is known exactly; when it must have been broken again is not a matter of
//! time alone, since whoever is to break it may crash, and what it proposed may be lost with it. So
//! the bound is told in what a leader has done. It finds a cycle in the step in which it closes, or
//! when it next looks, and proposes something; once it has applied all that stood in its log by
//! then, the cycle should be gone. It may have come too late, or have broken only one of two, and
//! then the next round begins. A leader that has gone through [`ROUNDS`] rounds has failed. Each
//! new leader begins anew, and so does whoever leads when somebody meddles with the machines.

use std::collections::BTreeSet;

use litemap::LiteMap;

use super::audit::Growth;
use super::monitor::Look;
use super::shadow::Shadow;
use super::{Findings, LockCheck};
use crate::check::Assumption;
use crate::labs::locks::protocol::Owner;
use crate::labs::locks::protocol::policy::{Policy, Victim};
use crate::sim::process::NodeId;
use crate::sim::shared::SharedList;

/// How many rounds of proposing and applying a leader has to break a cycle.
pub const ROUNDS: u32 = 8;

/// The number of clients that a search for a cycle has room for before it allocates again.
const TYPICAL_CLIENTS: usize = 8;

/// A deadlock that was broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken {
    /// When the wait that closed it was applied first, in microseconds.
    pub closed_us: u64,
    /// When what broke it was applied first, in microseconds.
    pub broken_us: u64,
}

/// Somebody in a deadlock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Stuck {
    since_us: u64,
    /// The index of the entry by which it came into it.
    index: u64,
    /// Whether it was its own wait that closed the cycle.
    closes: bool,
    /// Who is to break it, in which term.
    leader: Option<(NodeId, u64)>,
    /// Since when that one has to, in microseconds.
    begun_us: u64,
    /// Up to which index it must have applied for the round to be over.
    target: Option<u64>,
    rounds: u32,
}

/// The deadlocks of a table.
#[derive(Clone, Debug, Default)]
pub(super) struct Deadlocks {
    stuck: LiteMap<Owner, Stuck>,
    broken: SharedList<Broken>,
    /// Whether one was broken while there was somebody to break it.
    kept: bool,
}

/// Everybody who is on a cycle of the graphs of these tables together.
pub(super) fn on_cycles<'a>(tables: impl Iterator<Item = &'a Shadow> + Clone) -> BTreeSet<Owner> {
    let waiting = tables.clone().flat_map(Shadow::waiting);
    waiting.filter(|owner| is_on_cycle(tables.clone(), *owner)).collect()
}

/// Whether somebody waits for itself in the end.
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

/// Whether somebody is in a deadlock that goes through several of these tables, and that no one of
/// them shows.
pub(super) fn do_span<'a>(tables: impl Iterator<Item = &'a Shadow> + Clone) -> bool {
    let is_within = |owner| tables.clone().any(|table| is_on_cycle(std::iter::once(table), owner));
    on_cycles(tables.clone()).into_iter().any(|owner| !is_within(owner))
}

impl Deadlocks {
    /// Those that were broken, in order.
    pub(super) const fn broken(&self) -> &SharedList<Broken> {
        &self.broken
    }

    /// Whether one was broken as promised: not by a time-out where nobody looks for cycles.
    pub(super) const fn is_kept(&self) -> bool {
        self.kept
    }

    /// Whether nobody is in one.
    pub(super) fn is_empty(&self) -> bool {
        self.stuck.is_empty()
    }

    /// An entry was applied for the first time, and did this to the graph. `missing`: what the
    /// promise to break deadlocks lacks now; `victim`: who is to give way.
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

    /// Somebody has meddled with the machines: whoever is to break a deadlock may begin anew.
    pub(super) fn excuse(&mut self) {
        self.stuck.iter_mut().for_each(|(_, stuck)| stuck.leader = None);
    }

    /// Looks at a server that leads, after a step of it. `applies`: it has applied something.
    pub(super) fn observe(
        &mut self,
        look: &Look<'_>,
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
            // Whoever looks only every so often has looked by now.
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
