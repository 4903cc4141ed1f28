//! The results of the checks so far.
//!
//! Only the first failure of each check counts. It is a *violation* only if the check's assumptions
//! held at that step. Otherwise it is stored separately, and the verdict is *void* (not applicable)
//! and names the broken assumption.

use litemap::LiteMap;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::time::Moment;
use lockstep_kernel::world::World;

use super::{Assumption, Check, Evidence, Failure, Kind, Verdict, Void};

/// The position of a run at the time of a finding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Now {
    /// Steps taken since the beginning.
    pub step: u64,
    /// The moment after the last step.
    pub moment: Moment,
}

impl<P: Process> From<&World<P>> for Now {
    fn from(world: &World<P>) -> Self {
        Self { step: world.steps(), moment: world.moment() }
    }
}

/// The location and evidence of a failure. Each field is set only if it is relevant.
#[derive(Clone, Debug, Default)]
pub struct Place {
    /// A term.
    pub term: Option<u64>,
    /// An index of the log, or the number of a line of memory.
    pub index: Option<u64>,
    /// The contradicting facts.
    pub evidence: Option<Evidence>,
}

impl From<(Option<u64>, Option<u64>)> for Place {
    fn from((term, index): (Option<u64>, Option<u64>)) -> Self {
        Self { term, index, evidence: None }
    }
}

/// The first failures of the checks `C`, and the assumptions that were violated.
#[derive(Clone, Debug)]
pub struct Findings<C> {
    failures: LiteMap<C, Failure>,
    voids: LiteMap<C, Void>,
    /// A violated assumption on which all checks depend.
    groundless: Option<Assumption>,
    /// The nodes that have lied (Byzantine nodes), once there are more than the protocol tolerates.
    /// Failures that involve them are not recorded.
    liars: NodeSet,
}

impl<C> Default for Findings<C> {
    fn default() -> Self {
        Self {
            failures: LiteMap::new(),
            voids: LiteMap::new(),
            groundless: None,
            liars: NodeSet::EMPTY,
        }
    }
}

impl<C: Copy + Ord + Into<Check>> Findings<C> {
    /// Returns the verdict of `check`. `is_reached` tells whether its property has been satisfied.
    ///
    /// A `Kind::Within` check can hold even if its assumptions were violated for part of the run.
    /// It must have been satisfied while they held, and must never have missed a deadline.
    pub fn verdict(&self, check: C, is_reached: bool) -> Verdict {
        if let Some(failure) = self.failures.get(&check) {
            return Verdict::Fails(failure.clone());
        }
        let kind = check.into().kind();
        // A `Sometimes` property that was reached stays reached, whatever assumption is violated.
        let groundless = self.groundless.filter(|_| kind != Kind::Sometimes);
        let is_kept = is_reached && kind == Kind::Within && groundless.is_none();
        match self.voids.get(&check) {
            Some(void) if void.failure.is_none() && is_kept => Verdict::Holds,
            Some(void) => Verdict::AssumptionVoid(void.clone()),
            None => match groundless {
                Some(assumption) => Verdict::AssumptionVoid(Void { assumption, failure: None }),
                None if is_reached => Verdict::Holds,
                None => Verdict::NotReached,
            },
        }
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (C, &Failure)> {
        self.failures.iter().map(|(check, failure)| (*check, failure))
    }

    /// Records a failure of `check` that involves `nodes`, unless the check has already failed.
    pub fn fail(
        &mut self,
        check: C,
        nodes: Vec<NodeId>,
        place: impl Into<Place>,
        now: impl Into<Now>,
    ) {
        if self.groundless.is_some() {
            return self.fail_unless(self.groundless, check, nodes, place, now);
        }
        self.failures.entry(check).or_insert_with(|| failure(nodes, place.into(), now.into()));
    }

    /// Records that an assumption of all checks is violated. Later failures are not violations.
    pub fn lose_ground(&mut self, assumption: Assumption) {
        self.groundless.get_or_insert(assumption);
    }

    /// Records that `liars` are more than the protocol tolerates. Later failures are not
    /// violations, and are kept only if all their nodes are honest.
    pub(crate) fn distrust(&mut self, liars: NodeSet) {
        self.lose_ground(Assumption::TooManyLiars);
        self.liars = liars;
    }

    /// Records that an assumption of `check` is violated. Only the first one is kept.
    pub fn void(&mut self, check: C, assumption: Assumption) {
        self.voids.entry(check).or_insert(Void { assumption, failure: None });
    }

    /// Records a failure, which counts as a violation unless `missing` names a violated assumption.
    pub fn fail_unless(
        &mut self,
        missing: Option<Assumption>,
        check: C,
        nodes: Vec<NodeId>,
        place: impl Into<Place>,
        now: impl Into<Now>,
    ) {
        let Some(assumption) = missing else { return self.fail(check, nodes, place, now) };
        if nodes.iter().any(|node| self.liars.contains(*node)) {
            return;
        }
        self.void(check, assumption);
        if let Some(void) = self.voids.get_mut(&check)
            && void.failure.is_none()
        {
            *void = Void { assumption, failure: Some(failure(nodes, place.into(), now.into())) };
        }
    }
}

/// Builds a failure at `now`.
fn failure(nodes: Vec<NodeId>, place: Place, now: Now) -> Failure {
    let Place { term, index, evidence } = place;
    Failure { step: now.step, moment: now.moment, nodes, term, index, evidence }
}
