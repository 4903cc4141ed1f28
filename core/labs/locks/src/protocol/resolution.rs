//! Deadlock resolution: a reader overtakes a writer, or else a victim is aborted.
//!
//! A cycle that passes through a queue can sometimes be broken without a victim. Suppose that
//! readers hold the lock, and a reader on the cycle waits only because a writer is ahead of it. If
//! that reader is moved ahead of the first writer, it gets the lock. The overtaken writers now wait
//! for the reader. That forms no new cycle, because the reader itself no longer waits.
//!
//! Otherwise a transaction on the cycle is aborted. The leader decides from the current table and
//! proposes the action. When the action is applied, the table checks that the cycle still exists.
//!
//! One abort may break several cycles. So the leader applies each decision to a copy of the table
//! before it looks for the next cycle.

use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeSet, VecDeque};

use super::Owner;
use super::bug::{Bug, Bugs};
use super::command::{Action, Answer, Command};
use super::effects::{Effects, Origin};
use super::graph::{self, Sight};
use super::mode::Mode;
use super::policy::{Policy, Victim};
use super::setting::{Directives, SettingValues};
use super::table::LockTable;

/// A deadlock, and the action that breaks it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Resolution {
    /// The clients on the cycle. Each waits for the next, and the last for the first.
    pub cycle: Vec<Owner>,
    /// The abort or overtaking that breaks the cycle.
    pub action: Action,
}

/// The rules for breaking a deadlock.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Rules {
    /// The rule that chooses the victim.
    pub victim: Victim,
    /// Whether a reader may overtake a writer to avoid an abort.
    pub overtaking: bool,
    /// The planted bugs.
    pub bugs: Bugs,
}

impl Rules {
    /// Takes the rules from the settings and the planted bugs.
    #[must_use]
    pub const fn new(features: &SettingValues, bugs: Bugs) -> Self {
        Self { victim: features.victim, overtaking: features.overtaking, bugs }
    }

    fn sight(&self) -> Sight {
        if self.bugs.has(Bug::BlindToQueues) { Sight::Blind } else { Sight::Full }
    }
}

/// The scope of a search for deadlocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Whose {
    /// The cycles through this client. That is enough when the client has just begun to wait,
    /// because every new cycle passes through it.
    Of(Owner),
    /// All cycles.
    Everybody,
}

/// Finds deadlocks and the actions that break them. The actions in `under_way` were proposed
/// earlier, and are treated as already applied.
#[must_use]
pub fn resolve(
    table: &LockTable,
    whose: Whose,
    rules: &Rules,
    under_way: &[Action],
) -> Vec<Resolution> {
    let mut trial = Trial { table: Cow::Borrowed(table), rules: *rules, found: Vec::new() };
    for action in under_way {
        trial.act(action);
    }
    match whose {
        Whose::Of(owner) => trial.resolve_around(owner),
        Whose::Everybody => trial.resolve_all(),
    }
    trial.found
}

/// A table on which actions are tried. It is copied only at the first action, because most waits
/// close no cycle.
struct Trial<'a> {
    table: Cow<'a, LockTable>,
    rules: Rules,
    found: Vec<Resolution>,
}

impl Trial<'_> {
    /// Applies `action` to the copy, and tells whether it took effect.
    fn act(&mut self, action: &Action) -> bool {
        let directives = Directives { policy: Policy::Detect, bugs: self.rules.bugs };
        let command = Command { directives, action: action.clone() };
        let table = self.table.to_mut();
        let answer = table.carry_out(Origin::default(), &command, &mut Effects::default());
        answer == Answer::Done { effective: true }
    }

    fn resolve_all(&mut self) {
        let sight = self.rules.sight();
        let everybody: Vec<Owner> = self.table.sessions().map(|(owner, _)| owner).collect();
        let mut knots = VecDeque::from(graph::knots(&self.table, everybody, sight));
        while let Some(knot) = knots.pop_front() {
            let before = self.found.len();
            if let Some(owner) = knot.first() {
                self.resolve_once(*owner, Some(&knot));
            }
            // A `knot` is a strongly connected component, and may hold more cycles. Search it again
            // only if a cycle was just broken, or this loop would never end.
            if self.found.len() > before {
                knots.extend(graph::knots(&self.table, knot, sight));
            }
        }
    }

    /// Breaks cycles until `owner` is on none.
    fn resolve_around(&mut self, owner: Owner) {
        while graph::is_on_cycle_seen(&self.table, owner, self.rules.sight()) {
            let Some(resolution) = self.resolution(owner, None) else { break };
            // Aborting `owner` breaks all its cycles. So stop, without trying the abort on the
            // copy.
            let is_last = matches!(resolution.action, Action::Abort { owner: victim, .. }
                if victim == owner);
            if !is_last && !self.act(&resolution.action) {
                break;
            }
            self.found.push(resolution);
            if is_last {
                break;
            }
        }
    }

    /// Breaks one cycle that is found from `owner`.
    fn resolve_once(&mut self, owner: Owner, within: Option<&BTreeSet<Owner>>) {
        if let Some(resolution) = self.resolution(owner, within)
            && self.act(&resolution.action)
        {
            self.found.push(resolution);
        }
    }

    /// Finds a cycle that `owner` is on or leads to, and chooses the action that breaks it.
    fn resolution(&self, owner: Owner, within: Option<&BTreeSet<Owner>>) -> Option<Resolution> {
        let sight = self.rules.sight();
        let cycle = graph::cycle_within(&self.table, owner, within, sight)?;
        let overtaking = if self.rules.overtaking { self.overtaking(&cycle) } else { None };
        let bystander = || self.rules.bugs.has(Bug::WrongVictim).then(|| self.bystander(&cycle));
        let action = overtaking.or_else(|| {
            let victim = bystander().flatten().or_else(|| self.victim(&cycle))?;
            let (_, waiter) = self.table.waiting(victim)?;
            Some(Action::Abort { owner: victim, request: waiter.request, claimed: false })
        });
        Some(Resolution { cycle, action: action? })
    }

    /// Finds a reader on the cycle that is blocked only by waiting writers, not by a holder.
    /// Returns the action that moves this reader ahead of the first writer.
    fn overtaking(&self, cycle: &[Owner]) -> Option<Action> {
        let waits = cycle.iter().filter_map(|owner| self.table.waiting(*owner));
        let mut readers = waits.filter(|(_, waiter)| waiter.mode == Mode::Shared);
        readers.find_map(|(place, waiter)| {
            let lock = self.table.lock(place)?;
            let writer = lock.first_exclusive()?;
            lock.is_free_for(waiter.owner, Mode::Shared).then_some(Action::Overtake {
                owner: waiter.owner,
                request: waiter.request,
                before: writer.owner,
            })
        })
    }

    /// Chooses the victim by the configured rule, and the youngest in a tie.
    fn victim(&self, cycle: &[Owner]) -> Option<Owner> {
        let sessions = cycle.iter().filter_map(|owner| {
            let session = self.table.session(*owner)?;
            Some((*owner, session.age, session.held.len() as u64, session.spent_us))
        });
        let cost = |(_, age, locks, spent_us): &(Owner, Option<u64>, u64, u64)| {
            let first = match self.rules.victim {
                Victim::Youngest if self.rules.bugs.has(Bug::OldestGivesWay) => age.unwrap_or(0),
                Victim::Youngest => 0,
                Victim::Oldest => age.unwrap_or(0),
                Victim::FewestLocks => *locks,
                Victim::LeastWork => *spent_us,
            };
            (first, Reverse(*age))
        };
        sessions.min_by_key(cost).map(|(owner, ..)| owner)
    }

    /// Finds a client that waits for the cycle but is on no cycle, for [`Bug::WrongVictim`].
    fn bystander(&self, cycle: &[Owner]) -> Option<Owner> {
        let waiting = self.table.sessions().filter(|(_, session)| session.waiting.is_some());
        let others = waiting.map(|(owner, _)| owner).filter(|owner| !cycle.contains(owner));
        let mut others = others.filter(|owner| !graph::is_on_cycle(&self.table, *owner));
        others.find(|owner| graph::reaches(&self.table, *owner, cycle))
    }
}
