//! Keeps the marks of hand-ins from released versions, although checks have become stricter.
//!
//! A student who reached a goal in a release still does. The failures that a release could not
//! report are those in a [gap](crate::releases::Gap) of the old check.
//!
//! Row `never failure` of `older-files`: A failure that the release could not report does not count
//! against this goal.
//!
//! Row `check NAME is holds` of `older-files`: A failure that the release could not report does not
//! count against this goal. It is also met by a check that has only stopped inspecting the run, or
//! has only lost requests or a lasting deadlock against it.
//!
//! Row `check NAME is assumption void` of `older-files`: Up to engine 7, this goal is met if any
//! node's fault coincides with the overdue work.

use lockstep_framework::analysis::condition::{Fact, Relation};
use lockstep_framework::analysis::walk::Glance;
use lockstep_framework::check::{Check, Verdict};
use lockstep_framework::lab::faults::LabRun;
use lockstep_framework::lab::session::watched;
use lockstep_framework::lab::{LabConfig, TimedChoice};

use crate::releases::{Failing, RELEASES, Release, planted_bugs};

/// The failures of a run that its release could not have reported.
pub(super) struct Leniency<'a> {
    config: &'a LabConfig,
    choices: &'a [TimedChoice],
    /// The releases of the run's engine and all later ones; empty for an unreleased engine.
    releases: &'static [Release],
    excused: Vec<Check>,
}

impl<'a> Leniency<'a> {
    /// Dates a run by its engine.
    pub(super) fn of(config: &'a LabConfig, choices: &'a [TimedChoice]) -> Self {
        let older = RELEASES.partition_point(|release| release.engine < config.rules.engine());
        Self { config, choices, releases: &RELEASES[older..], excused: Vec::new() }
    }

    /// Returns the last step of `run` without the failures that are excused, if it has any.
    pub(super) fn without_excused<'b>(
        &mut self,
        glance: &Glance<'b>,
        run: &LabRun,
    ) -> Option<Glance<'b>> {
        let Self { config, choices, releases, .. } = *self;
        let is_in_gap = |check: &Check| {
            let bugs = planted_bugs(config, choices.iter());
            Failing { config, run, choices, bugs: &bugs }.is_in_gap(*check, releases)
        };
        if !glance.failed.iter().any(is_in_gap) {
            return None;
        }
        let mut lenient = glance.clone();
        self.excused.extend(lenient.failed.extract_if(.., |check| is_in_gap(check)));
        Some(lenient)
    }

    /// Tells whether `fact` gives a check's verdict, and the run's release has given that one.
    pub(super) fn grants(&self, fact: &Fact, run: &LabRun) -> bool {
        let LabRun { monitor, world, .. } = run;
        let name = fact.query.strip_prefix("check ").filter(|_| fact.relation == Relation::Is);
        let mut checks = watched(self.config.lab());
        let check = name.and_then(|name| checks.find(|check| check.name() == name));
        let had_less_overdue = self.releases.iter().any(|it| it.has_more_overdue);
        let overlooked_unjudged_work =
            self.releases.first().is_some_and(Release::overlooked_unjudged_work);
        check.is_some_and(|check| match fact.answer.as_str() {
            "holds" if self.excused.contains(&check) => true,
            "holds" if had_less_overdue => monitor.verdict_on_work(check, world) == Verdict::Holds,
            "holds" => {
                overlooked_unjudged_work
                    && monitor.verdict_on_judged_work(check, world) == Verdict::Holds
            }
            "assumption void" => had_less_overdue && monitor.waits_during_fault(check, world),
            _ => false,
        })
    }
}
