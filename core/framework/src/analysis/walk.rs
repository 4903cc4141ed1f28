//! Walking through a run, step by step, forwards or backwards, in slices.
//!
//! Whoever looks for something in a run that is too long to be held (the next commit, the last
//! hundred events of a node) walks: each step is brought back, shown once, and forgotten. Forwards
//! a walk goes beyond what has been seen: it tells what will happen if nobody intervenes. Backwards
//! it goes in chunks that grow: a run can only be replayed forwards, so the steps of a chunk come
//! in ascending order, and the chunks in descending order.
//!
//! The cursor stays where it is. A choice that is made meanwhile ends the walk.

use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant, replace};

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;

use super::causality::MAX_NODES;
use super::condition::history::HistoryScout;
use super::condition::{Condition, Fact};
use crate::check::Check;
use crate::lab::LabConfig;
use crate::lab::faults::LabRun;
use crate::lab::query::Witness;
use crate::lab::session::EventReader;
use crate::lab::{Event, Session};
use crate::raft::server::Role;

/// How many steps the first chunk of a walk backwards has.
const FIRST_CHUNK: u64 = 128;
/// How many steps a chunk has at most.
const LONGEST_CHUNK: u64 = 16_384;
/// How many steps are taken before limits are looked at again.
const SLICE: u64 = 1_000;

/// A step, as it is shown.
#[derive(Clone, Debug)]
pub struct Glance<'a> {
    /// Which, counted from 1; 0 is the start of all nodes.
    pub step: u64,
    /// The moment after it.
    pub moment: Moment,
    /// What happened in it.
    pub events: &'a [Event],
    /// The server that has another role than before, not by a crash.
    pub turned: Option<NodeId>,
    /// The checks that fail for the first time.
    pub failed: Vec<Check>,
    /// What the run says after it.
    witness: Witness<'a>,
}

/// The role of each server, to see which of them has another one after a step.
#[derive(Clone, Debug)]
pub struct Roles([Option<Discriminant<Role>>; MAX_NODES]);

impl Roles {
    /// Records where a run stands.
    pub fn of(run: &LabRun) -> Self {
        Self(std::array::from_fn(|node| role(run, node)))
    }
}

fn role(run: &LabRun, node: usize) -> Option<Discriminant<Role>> {
    Some(discriminant(run.world.nodes().get(node)?.process.server()?.role()))
}

/// The checks that failed first in the last step of a run.
fn just_failed(run: &LabRun) -> Vec<Check> {
    let (monitor, step) = (&run.monitor, run.world.steps());
    let now = monitor.failures().filter(|(_, failure)| failure.step == step);
    // Of two clusters, the other may have failed before.
    let is_first = |check: &Check| {
        let before = monitor.failures().find(|(other, _)| other == check);
        before.is_none_or(|(_, failure)| failure.step >= step)
    };
    let now: BTreeSet<Check> = now.map(|(check, _)| check).filter(is_first).collect();
    now.into_iter().collect()
}

impl<'a> Glance<'a> {
    /// The last step of a run, with its events. `roles` are those before it, and are kept up.
    pub fn after(
        config: &'a LabConfig,
        run: &'a LabRun,
        events: &'a [Event],
        roles: &mut Roles,
    ) -> Self {
        let node = events.first().map_or(NodeId(0), |event| event.node);
        let role = role(run, node.index());
        let turned = replace(&mut roles.0[node.index()], role) != role && run.world.node(node).up;
        Self {
            step: run.world.steps(),
            moment: run.world.moment(),
            events,
            turned: turned.then_some(node),
            failed: just_failed(run),
            witness: Witness::new(config, run),
        }
    }

    /// What the run says to a query after this step.
    #[must_use]
    pub fn answer(&self, query: &str) -> String {
        self.witness.answer(query)
    }

    /// Tells whether a fact is so after this step.
    #[must_use]
    pub fn satisfies(&self, fact: &Fact) -> bool {
        self.witness.satisfies(fact)
    }
}

/// How far a walk came.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// There is more to see.
    Going,
    /// It was asked to stop; it can go on.
    Stopped,
    /// Backwards: all steps of a chunk were shown, and there are earlier ones.
    Chunk,
    /// There is nothing more to see, or what was seen is out of date.
    Ended,
}

/// A walk through a branch.
#[derive(Clone, Debug)]
pub struct Walk {
    branch: usize,
    revision: u64,
    backwards: bool,
    /// The stretch that is being walked through.
    first: u64,
    last: u64,
    /// Whether the start of all nodes is still to be shown.
    begins: bool,
    reader: EventReader,
    /// What the servers were before the next step; known once the stretch is reached.
    roles: Option<Roles>,
    /// Whether the check on the clients' history counts among those that fail.
    judges_history: bool,
    scout: Option<HistoryScout>,
}

impl Walk {
    /// A walk through the current branch from step `first` to step `last`.
    #[must_use]
    pub fn forwards(session: &Session, first: u64, last: u64) -> Self {
        Self::stretch(session, (first, last), false)
    }

    /// A walk back from step `last` to the beginning.
    #[must_use]
    pub fn backwards(session: &Session, last: u64) -> Self {
        Self::stretch(session, (last.saturating_sub(FIRST_CHUNK - 1), last), true)
    }

    fn stretch(session: &Session, (first, last): (u64, u64), backwards: bool) -> Self {
        let branch = session.current_branch();
        let reader = session.reader(branch, first);
        let revision = session.revision();
        let begins = first == 0;
        let (roles, judges_history, scout) = (None, false, None);
        Self {
            branch,
            revision,
            backwards,
            first,
            last,
            begins,
            reader,
            roles,
            judges_history,
            scout,
        }
    }

    /// Makes the walk judge the clients' history, too, if one of these conditions depends on it.
    pub(super) fn watching<'a>(
        self,
        session: &Session,
        conditions: impl IntoIterator<Item = &'a Condition>,
    ) -> Self {
        let needs = |condition: &Condition| condition.needs_history(session.config().lab());
        Self { judges_history: conditions.into_iter().any(needs), ..self }
    }

    /// Whether what it sees is still what happens where the cursor is.
    #[must_use]
    pub const fn is_up_to_date(&self, session: &Session) -> bool {
        self.revision == session.revision() && self.branch == session.current_branch()
    }

    /// The step that was shown last, or the one before the first.
    #[must_use]
    pub const fn steps(&self) -> u64 {
        self.reader.steps()
    }

    /// Where it is.
    #[must_use]
    pub const fn moment(&self) -> Moment {
        self.reader.moment()
    }

    /// Whether nothing more will happen after the last step that was shown.
    #[must_use]
    pub const fn has_ended(&self) -> bool {
        self.reader.has_ended()
    }

    /// Goes on by at most `most` steps, those that lead to the first one included, and shows each
    /// to `see`, which stops the walk with `true`.
    pub fn work(
        &mut self,
        session: &Session,
        most: u64,
        see: &mut dyn FnMut(&Glance<'_>) -> bool,
    ) -> Pace {
        if !self.is_up_to_date(session) {
            return Pace::Ended;
        }
        let mut left = most;
        while left > 0 {
            let Some(roles) = &mut self.roles else {
                left = left.saturating_sub(self.lead_up(session, left));
                if self.reader.has_ended() {
                    return Pace::Ended;
                }
                continue;
            };
            let begins = std::mem::take(&mut self.begins);
            if self.reader.steps() >= self.last && !begins {
                return self.turn(session);
            }
            let step = if begins { 0 } else { self.reader.steps() + 1 };
            if self.judges_history && self.scout.is_none() {
                self.scout = HistoryScout::after(session.config(), self.reader.run());
            }
            let before = self.reader.effort();
            let events = session.read(&mut self.reader, step, 1);
            left = left.saturating_sub((self.reader.effort() - before).max(1));
            if self.reader.steps() < step || step % SLICE == 0 && self.reader.excess().is_some() {
                return Pace::Ended;
            }
            let mut glance = Glance::after(session.config(), self.reader.run(), &events, roles);
            if let Some(scout) = &mut self.scout {
                glance.failed.extend(scout.failure_in(session.config(), session.choices(), step));
            }
            if see(&glance) {
                return Pace::Stopped;
            }
        }
        Pace::Going
    }

    /// Replays in silence up to the first step that is shown. Returns the work that it took.
    fn lead_up(&mut self, session: &Session, most: u64) -> u64 {
        let before = self.reader.effort();
        if self.reader.steps() + 1 < self.first {
            let _ = session.read(&mut self.reader, 0, most);
        }
        if self.reader.steps() + 1 >= self.first {
            self.roles = Some(Roles::of(self.reader.run()));
        }
        self.reader.effort() - before
    }

    /// A stretch was shown: backwards, the one before comes next.
    fn turn(&mut self, session: &Session) -> Pace {
        if !self.backwards || self.first == 0 {
            return Pace::Ended;
        }
        let length = (2 * (self.last + 1 - self.first)).min(LONGEST_CHUNK);
        let last = self.first - 1;
        let earlier = Self::stretch(session, (last.saturating_sub(length - 1), last), true);
        // A history that was sound at the start of this chunk is sound in all earlier ones.
        let judges_history =
            self.judges_history && matches!(self.scout, None | Some(HistoryScout::Failed));
        *self = Self { judges_history, ..earlier };
        Pace::Chunk
    }
}
