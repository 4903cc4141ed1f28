//! Whether a run meets what its scenario expects of the checks.
//!
//! Checks are added and changed, and saved runs must keep passing. So a scenario is dated to the
//! oldest release that can have made it, and a mismatch is *excused* if a later change to the check
//! explains it. Results always report today's verdicts; only the comparison is affected. A file
//! that names no older engine is today's, and has no excuses.
//!
//! An excuse must not hide a failure that the release reported. So the failure of a check that the
//! release had counts, unless the run is in a known gap of the old check.
//!
//! Row `fails` of `excused-verdicts`: The release did not have the check.
//!
//! Row `fails` of `excused-verdicts`: The release's check could not fail in that situation, such as
//! `liveness` with a paused server in engine 3. A changed check that fails at the very moment at
//! which the run ends always counts, because the run was saved to show that failure.
//!
//! Row `holds` of `excused-verdicts`: A failure is expected, and the check has been relaxed. Or
//! another verdict is expected, and the check now judges more runs.
//!
//! Row `assumption void` of `excused-verdicts`: The assumption is newer than the release, or the
//! check is now void in more runs. Unless a failure is expected, overdue work, a lost request or a
//! lasting deadlock that the release overlooked is an excuse too.
//!
//! Row `not reached` of `excused-verdicts`: The check has been relaxed. Unless a failure is
//! expected, it is also an excuse that the check now needs evidence, or that the release overlooked
//! overdue work, a lost request or a lasting deadlock.
//!
//! Row `expect` of `older-files`: With any list, checks that were added later may fail, unless the
//! list names them.
//!
//! Row `cursor` of `older-files`: Captions count only up to the cursor.
//!
//! Row `until` of `older-files`: Choices and captions after it give only a warning.
//!
//! Row `say` of `older-files`: A caption that expects `check NAME` has the same excuses, in the
//! page too, except that no failure is excused. In a run of engine 1 or 2, a caption may also
//! expect the answer that this engine gave to its query.

use lockstep_framework::check::{Check, Kind, Verdict};
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_framework::lab::numbered::AnyBug;
use lockstep_framework::lab::session::CheckReport;
use lockstep_framework::lab::{Lab, Session};
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;

use super::json::{file_text, names_in};
use super::{Expected, Scenario};
use crate::releases::{Change, Failing, RELEASES, Release, planted_bugs};

/// Where a scenario comes from.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A link. It can be as old as the first release of its engine, even if that is today's.
    Link,
    /// A file.
    File,
}

/// The checks whose verdicts are not those that a scenario expects.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mismatches {
    /// The mismatches that make the run fail.
    pub real: Vec<Check>,
    /// The mismatches that a change since the scenario's release explains.
    pub excused: Vec<Check>,
}

/// The standard by which a scenario's expectations are judged.
#[derive(Clone, Copy, Debug)]
pub struct Expectations {
    /// The scenario's release and all later ones; empty if it is newer than every release.
    releases: &'static [Release],
    origin: Origin,
    lab: Lab,
    rules: EngineVersion,
}

impl Expectations {
    /// Dates a scenario by its engine, its lab, its planted bugs, its settings and choices, and
    /// the checks that it names.
    #[must_use]
    pub fn of(scenario: &Scenario, origin: Origin) -> Self {
        let bugs = bugs_of(scenario);
        let dated = Self::dated(scenario.config.lab(), scenario.config.rules, origin, |release| {
            bugs.iter().all(|bug| release.has_bug(*bug))
                && scenario.expect.iter().all(|(check, _)| release.has_check(*check))
        });
        dated.with_names_of(&scenario.to_json())
    }

    /// Tells whether no release can have made the scenario, so that only today's standard applies.
    #[must_use]
    pub const fn is_current(&self) -> bool {
        self.releases.is_empty()
    }

    /// Returns where the scenario comes from.
    #[must_use]
    pub const fn origin(&self) -> Origin {
        self.origin
    }

    /// Also dates the scenario by the file that it was read from. A file can name a setting and
    /// leave it at its default, which the scenario does not show.
    #[must_use]
    pub fn with_file(self, bytes: Vec<u8>) -> Self {
        file_text(bytes).map_or(self, |text| self.with_names_of(&text))
    }

    /// Leaves out the releases that could not read a name in `text`.
    fn with_names_of(self, text: &str) -> Self {
        let names = names_in(text);
        let check_of = |name: &str| Check::named(name.strip_prefix("check ")?);
        let lacks = |release: &Release, name: &str| {
            release.is_followed_by(name) || check_of(name).is_some_and(|it| !release.has_check(it))
        };
        let too_old = self.releases.iter().rposition(|it| names.iter().any(|name| lacks(it, name)));
        Self { releases: &self.releases[too_old.map_or(0, |last| last + 1)..], ..self }
    }

    /// Finds the oldest release that has the lab and the engine, and for which `fits` is true.
    fn dated(
        lab: Lab,
        rules: EngineVersion,
        origin: Origin,
        fits: impl Fn(&Release) -> bool,
    ) -> Self {
        let is_new = origin == Origin::File && rules >= EngineVersion::TODAY;
        let oldest = RELEASES.iter().position(|release| {
            !is_new && release.engine >= rules.engine() && release.has_lab(lab) && fits(release)
        });
        Self { releases: &RELEASES[oldest.unwrap_or(RELEASES.len())..], origin, lab, rules }
    }

    /// Dates the captions of a run by its engine and lab alone, which the page knows too.
    pub(super) fn of_captions(session: &Session, origin: Origin) -> Self {
        Self::dated(session.config().lab(), session.config().rules, origin, |_| true)
    }

    /// Compares a run with its scenario, whose `expect` list describes the end. Before the end, a
    /// verdict is no mismatch if the expected one is still to come.
    #[must_use]
    pub fn judge(&self, scenario: &Scenario, session: &Session) -> Mismatches {
        let mut mismatches = self.compare(&scenario.expect, session);
        let end = Moment::after(scenario.until_us);
        if mismatches != Mismatches::default() && session.moment() < end {
            let mut ended = session.clone();
            ended.go(Goal::Moment(end));
            let last = self.compare(&scenario.expect, &ended);
            // A failure is final, whatever comes later.
            let reports = session.checks();
            let has_failed = |check: &Check| {
                reports
                    .iter()
                    .any(|it| it.check == *check && matches!(it.verdict, Verdict::Fails(_)))
            };
            mismatches.real.retain(|check| last.real.contains(check) || has_failed(check));
            mismatches.excused.retain(|check| last.excused.contains(check));
        }
        mismatches
    }

    /// Compares the verdicts at the session's cursor with a scenario's `expect` list.
    #[must_use]
    pub fn compare(&self, expect: &[(Check, Expected)], session: &Session) -> Mismatches {
        // A bug that breaks one check often breaks others, which a scenario need not list. The
        // releases allowed that for any `expect` list.
        let expects_failure = expect.iter().any(|(_, it)| *it == Expected::Fails);
        let allows_others = expects_failure || !expect.is_empty() && !self.is_current();
        let mut mismatches = Mismatches::default();
        for report in session.verdicts(BUDGET) {
            let named = expect.iter().find(|(check, _)| *check == report.check);
            let expected = named.map(|(_, expected)| *expected);
            let is_met = match expected {
                Some(expected) => expected.is_met_by(&report.verdict, self.rules),
                None if allows_others && !report.check.is_expected_of_all() => true,
                None => !matches!(report.verdict, Verdict::Fails(_)),
            };
            if is_met {
                continue;
            }
            // A run that ends at the very moment of a failure was saved to show it, as the links of
            // `lockstep random` are: its release saw the failure too.
            let is_shown = matches!(&report.verdict, Verdict::Fails(failure)
                if failure.moment == session.moment() && self.engine_had(report.check));
            let is_excused =
                self.excuses(expected, &report, session) || self.is_in_gap(&report, session);
            match !is_shown && is_excused {
                true => mismatches.excused.push(report.check),
                false => mismatches.real.push(report.check),
            }
        }
        mismatches
    }

    /// Tells whether a check has failed at a moment that its release did not judge.
    fn is_in_gap(&self, report: &CheckReport, session: &Session) -> bool {
        let Verdict::Fails(failure) = &report.verdict else { return false };
        let mut changes = self.releases.iter().flat_map(|it| it.changes(report.check, self.lab));
        if !changes.any(|change| matches!(change, Change::Widened(_))) {
            return false;
        }
        let (mut then, bugs) = (session.clone(), bugs_of(&Scenario::capture(session, 0)));
        then.go(Goal::Moment(failure.moment));
        let (config, run, choices) = (then.config(), then.history().run(), then.choices());
        Failing { config, run, choices, bugs: &bugs }.is_in_gap(report.check, self.releases)
    }

    /// Tells whether some release of the scenario's engine had a check.
    fn engine_had(&self, check: Check) -> bool {
        let mut releases = self.releases.iter();
        releases.any(|release| release.engine <= self.rules.engine() && release.has_check(check))
    }

    /// Tells whether a later change explains why the answer to a caption's `query` is not `said`.
    /// Only queries of the form `check NAME` can be excused.
    pub(super) fn excuses_caption(&self, session: &Session, query: &str, said: &str) -> bool {
        let mut words = query.split_whitespace();
        let (Some("check"), Some(name)) = (words.next(), words.next()) else { return false };
        let expected = Expected::ALL.into_iter().find(|expected| expected.name() == said);
        let report = session.checks().into_iter().find(|report| report.check.name() == name);
        expected.zip(report).is_some_and(|(expected, report)| {
            expected.is_met_by(&report.verdict, self.rules)
                || self.excuses(Some(expected), &report, session)
        })
    }

    /// Tells whether a change since the scenario's release explains a verdict that was not
    /// expected. `expected` is `None` if the scenario only expects the check not to fail.
    fn excuses(&self, expected: Option<Expected>, report: &CheckReport, session: &Session) -> bool {
        let CheckReport { check, verdict } = report;
        let Some(release) = self.releases.first() else { return false };
        if expected.is_none() && !release.has_check(*check) {
            return true;
        }
        // The property is broken, which the release may have reported whatever has changed since.
        if verdict.failure().is_some() && matches!(expected, None | Some(Expected::Holds)) {
            return false;
        }
        let is_void_for_new_reason =
            verdict.assumption().is_some_and(|assumption| !release.has_assumption(assumption));
        // Overdue work keeps a progress check from holding, and never from failing.
        let may_be_overdue = check.kind() == Kind::Within
            && expected != Some(Expected::Fails)
            && matches!(verdict, Verdict::AssumptionVoid(_) | Verdict::NotReached)
            && self.releases.iter().any(|release| release.has_more_overdue);
        let held_over_unjudged_work = release.overlooked_unjudged_work()
            && expected.is_some_and(|it| it.is_met_by(&Verdict::Holds, self.rules))
            && session.unjudged_work(*check).is_some();
        let mut changes = self.releases.iter().flat_map(|it| it.changes(*check, self.lab));
        is_void_for_new_reason
            || may_be_overdue
            || held_over_unjudged_work
            || changes.any(|change| explains(change, expected, verdict))
    }
}

/// Lists the bugs that a scenario plants, on any branch.
fn bugs_of(scenario: &Scenario) -> Vec<AnyBug> {
    let of_branches = scenario.branches.iter().flat_map(|branch| &branch.choices);
    planted_bugs(&scenario.config, scenario.choices.iter().chain(of_branches))
}

/// Tells whether `change` can turn the expected verdict into `verdict`, if that is no failure.
fn explains(change: Change, expected: Option<Expected>, verdict: &Verdict) -> bool {
    match verdict {
        Verdict::Fails(_) => false,
        Verdict::Holds if expected == Some(Expected::Fails) => change == Change::Relaxed,
        Verdict::Holds => matches!(change, Change::Stricter | Change::Widened(_)),
        Verdict::AssumptionVoid(void) => {
            [Change::VoidMoreOften, Change::VoidBy(void.assumption)].contains(&change)
        }
        Verdict::NotReached => {
            change == Change::Relaxed
                || change == Change::NeedsEvidence && expected != Some(Expected::Fails)
        }
    }
}
