//! Checks that a lab's client history is linearizable, or coherent if the lab promises only that.
//!
//! Each lab's [`Histories`] converts a run's history into input for [`check::linearizability`] or
//! [`check::coherence`]. The history is checked as a whole, because checking it after each step
//! would cost too much, so [`Session::checks`](crate::lab::Session::checks) omits it. Coherence
//! verdicts are converted to linearizability verdicts, so callers handle only one type. The indexes
//! in a violation refer to the list of operations that the checker was given.
//!
//! [`check::linearizability`]: crate::check::linearizability
//! [`check::coherence`]: crate::check::coherence

use std::collections::BTreeSet;
use std::fmt::Debug;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Run;
use lockstep_kernel::time::{Moment, SECOND_US};
use lockstep_kernel::world::World;

use super::machine::AnyStateMachine;
use super::session::{CheckReport, Session};
use super::{Lab, LabConfig, LabMonitor};
use crate::check::linearizability::{Judge, Model, Verdict, Violation};
use crate::check::{self, Assumption, Check, Failure, Void};
use crate::raft::ClusterNode;

/// The default budget for checking a whole run, in checker steps. A linearizable run takes one or
/// two steps per operation.
pub const BUDGET: u64 = 200_000;

/// The time for which the first operations may be under way before their history proves nothing.
const FIRST_ANSWER_US: u64 = SECOND_US;

/// Returns the earliest start of `operations`, unless one has succeeded. Each is its start, and
/// whether it has.
pub fn first_in_vain_us(mut operations: impl Iterator<Item = (u64, bool)>) -> Option<u64> {
    let earlier = |first_us: Option<u64>, (begun_us, has_succeeded): (u64, bool)| {
        (!has_succeeded).then_some(Some(first_us.map_or(begun_us, |it| it.min(begun_us))))
    };
    operations.try_fold(None, earlier)?
}

/// A run up to its current moment, from which the client history is read.
#[derive(Clone, Copy, Debug)]
pub struct Seen<'a> {
    /// The lab's configuration.
    pub config: &'a LabConfig,
    /// The world.
    pub world: &'a World<ClusterNode<AnyStateMachine>>,
    /// The monitor that has observed the run.
    pub monitor: &'a LabMonitor,
}

impl<'a> Seen<'a> {
    /// Borrows a run with its configuration.
    pub(crate) const fn of(
        config: &'a LabConfig,
        run: &'a Run<ClusterNode<AnyStateMachine>, LabMonitor>,
    ) -> Self {
        Self { config, world: &run.world, monitor: &run.monitor }
    }

    /// Returns a broken assumption that explains any violation in this run.
    pub(crate) fn excuse(self, histories: &dyn Histories) -> Option<Assumption> {
        self.groundless().or_else(|| histories.excuse(self))
    }

    /// Tells whether clients have tried for a while, and no operation has succeeded. Such a history
    /// fits every model.
    pub(crate) fn is_fruitless(self) -> bool {
        // The page may ask before it has loaded the checker, and then has no verdict either.
        let histories = self.config.lab().loaded_histories();
        let since_us = histories.and_then(|it| it.fruitless_since_us(self));
        since_us.is_some_and(|since_us| self.world.now_us() > since_us + FIRST_ANSWER_US)
    }

    /// Returns the broken assumption that voids all of the servers' guarantees, if a server has
    /// lost its durable state or too many have lied.
    fn groundless(self) -> Option<Assumption> {
        let mut servers = self.world.nodes().iter().filter(|node| node.process.server().is_some());
        let destroyed = servers.any(|node| node.disk.destroyed() > 0);
        destroyed.then_some(Assumption::DisksDestroyed).or_else(|| {
            let verdict = self.monitor.verdict(self.config.lab().agreement_check()?);
            verdict.assumption().filter(|broken| *broken == Assumption::TooManyLiars)
        })
    }
}

/// A violation in a history, as the lab interprets it.
#[derive(Clone, Debug)]
pub struct Charge {
    /// The operations that contradict each other.
    pub conviction: Violation,
    /// The nodes that issued these operations.
    pub nodes: BTreeSet<NodeId>,
    /// A broken assumption that explains the violation, so that the check does not fail.
    pub explained: Option<Assumption>,
}

/// A lab's checker of client histories.
pub trait Histories: Debug + Sync {
    /// Returns the lab.
    fn lab(&self) -> Lab;

    /// Creates a checker for the run's history. It may take `budget` steps to reach the verdict,
    /// and as many again to find the evidence.
    fn judge(&self, seen: Seen<'_>, budget: u64) -> Box<dyn Judging>;

    /// Returns a broken assumption that explains any violation in this run. The lab learns it from
    /// another check that has failed.
    fn excuse(&self, _: Seen<'_>) -> Option<Assumption> {
        None
    }

    /// Returns the start of the first operation, if none has succeeded.
    fn fruitless_since_us(&self, _: Seen<'_>) -> Option<u64> {
        None
    }

    /// Interprets a violation.
    fn charge(&self, seen: Seen<'_>, violation: &Violation) -> Charge;
}

/// A history check in progress, which runs incrementally.
pub trait Judging: Debug {
    /// Clones the checker.
    fn copied(&self) -> Box<dyn Judging>;

    /// Runs about `steps` more steps. Returns `true` once the verdict is known.
    fn work(&mut self, steps: u64) -> bool;

    /// Returns the verdict, once it is known.
    fn verdict(&self) -> Option<Verdict>;
}

impl<M: Model + 'static> Judging for Judge<M>
where
    Self: Clone + Debug,
{
    fn copied(&self) -> Box<dyn Judging> {
        Box::new(self.clone())
    }

    fn work(&mut self, steps: u64) -> bool {
        Self::work(self, steps)
    }

    fn verdict(&self) -> Option<Verdict> {
        Self::verdict(self).cloned()
    }
}

/// An incremental checker of a lab's client history. If the lab has no history to check, the
/// verdict is "linearizable".
#[derive(Clone, Debug)]
pub struct HistoryJudge(Option<Box<dyn Judging>>);

impl Clone for Box<dyn Judging> {
    fn clone(&self) -> Self {
        (**self).copied()
    }
}

impl HistoryJudge {
    /// Wraps a lab's checker.
    #[must_use]
    pub fn new(checker: Box<dyn Judging>) -> Self {
        Self(Some(checker))
    }

    /// Creates a checker for the run's history.
    pub(crate) fn of(histories: &dyn Histories, seen: Seen<'_>, budget: u64) -> Self {
        Self::new(histories.judge(seen, budget))
    }

    /// Runs about `steps` more steps. Returns `true` once the verdict is known.
    pub fn work(&mut self, steps: u64) -> bool {
        self.0.as_mut().is_none_or(|checker| checker.work(steps))
    }

    /// Returns the verdict, once it is known.
    #[must_use]
    pub fn verdict(&self) -> Option<Verdict> {
        self.0.as_ref().map_or(Some(Verdict::Linearizable), |checker| checker.verdict())
    }

    /// Runs the check to completion and returns the verdict.
    #[must_use]
    pub fn finished(mut self) -> Verdict {
        while !self.work(u64::MAX) {}
        self.verdict().expect("the work is done")
    }
}

/// Checks the client history up to the cursor in one call.
#[must_use]
pub fn judge(session: &Session, budget: u64) -> Verdict {
    session.history_judge(budget).finished()
}

impl Session {
    /// Returns the run up to the cursor.
    pub const fn seen(&self) -> Seen<'_> {
        Seen::of(self.config(), self.history().run())
    }

    /// Creates a checker for the client history up to the cursor.
    #[must_use]
    pub fn history_judge(&self, budget: u64) -> HistoryJudge {
        let histories = self.config().lab().histories();
        let checker = histories.map(|histories| HistoryJudge::of(histories, self.seen(), budget));
        checker.unwrap_or(HistoryJudge(None))
    }

    /// Returns the broken assumption that explains any violation in the client history up to the
    /// cursor.
    #[must_use]
    pub fn history_excuse(&self) -> Option<Assumption> {
        self.seen().excuse(self.config().lab().histories()?)
    }

    /// Tells whether clients have tried for a while, and no operation has succeeded. The history
    /// check is then not reached.
    #[must_use]
    pub fn is_history_fruitless(&self) -> bool {
        self.seen().is_fruitless()
    }

    /// Returns the check of the client history, if the lab has one.
    #[must_use]
    pub fn history_check(&self) -> Option<Check> {
        self.config().lab().runtime().history_check()
    }

    /// Returns the verdicts of all checks up to the cursor, including the history check, which may
    /// take `budget` steps.
    #[must_use]
    pub fn verdicts(&self, budget: u64) -> Vec<CheckReport> {
        self.verdicts_with(&judge(self, budget))
    }

    /// Returns the verdicts of all checks up to the cursor, given the history check's result.
    pub fn verdicts_with(&self, history: &Verdict) -> Vec<CheckReport> {
        let mut reports = self.checks();
        let verdict = match history {
            Verdict::Linearizable => match self.seen().groundless() {
                Some(assumption) => {
                    check::Verdict::AssumptionVoid(Void { assumption, failure: None })
                }
                None if self.is_history_fruitless() => check::Verdict::NotReached,
                None => check::Verdict::Holds,
            },
            Verdict::Undecided => check::Verdict::NotReached,
            Verdict::NotLinearizable(violation) => self.contradicted(violation),
        };
        reports.extend(self.history_check().map(|check| CheckReport { check, verdict }));
        reports
    }

    /// Returns the verdict for a history that no order of operations explains. The check fails
    /// unless a broken assumption explains the violation.
    fn contradicted(&self, violation: &Violation) -> check::Verdict {
        let histories = self.config().lab().histories().expect("a history was judged");
        let Charge { conviction: violation, nodes, explained } =
            histories.charge(self.seen(), violation);
        let moment = Moment::after(violation.to);
        let failure = Failure {
            step: self.steps_before(self.current_branch(), moment),
            moment,
            nodes: nodes.into_iter().collect(),
            term: None,
            index: None,
            evidence: None,
        };
        match self.seen().excuse(histories).or(explained) {
            Some(assumption) => {
                check::Verdict::AssumptionVoid(Void { assumption, failure: Some(failure) })
            }
            None => check::Verdict::Fails(failure),
        }
    }
}
