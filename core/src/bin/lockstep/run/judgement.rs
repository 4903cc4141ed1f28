//! Judges a played scenario. Exit code 0 means that all was looked at, and was as expected.

use std::process::ExitCode;

use lockstep_core::lab::Session;
use lockstep_core::scenario::{
    ENGINE_VERSION, Expectations, Mismatches, RunResult, Scenario, Untrue, text, untrue_json,
};
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::time::Moment;
use serde_json::json;

use crate::until::End;
use crate::{UNDECIDED, terminal};

/// The ways in which a run differs from its scenario.
pub(super) struct Judgement {
    pub(super) mismatches: Mismatches,
    untrue: Vec<Untrue>,
    /// Whether the run has the scenario's digest; `None` if there is none for its end.
    replay: Option<Replay>,
    unreached: Unreached,
    /// Whether the condition of `--until` has become true, or there is none.
    has_ended: bool,
    /// See [`Expectations::is_current`].
    is_current: bool,
}

/// The result of comparing two digests.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Replay {
    Verified,
    Differs,
    /// They differ, and the scenario is of an engine that this program does not know.
    OtherEngine,
}

/// The numbers of choices and captions that lie after a scenario's `until`.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
struct Unreached {
    choices: usize,
    captions: usize,
}

impl Judgement {
    /// Judges `session`, which has played `scenario` up to `end`.
    pub(super) fn of(
        scenario: &Scenario,
        expectations: Expectations,
        session: &Session,
        end: &End,
    ) -> Self {
        let is_current = expectations.is_current();
        let last = end.moment.max(Moment::after(scenario.until_us));
        // Otherwise `--until` asks for the verdicts at another moment.
        let is_whole = end.moment == scenario.end();
        let replay = scenario.digest.filter(|_| is_whole).map(|digest| match digest {
            _ if digest == session.digest() => Replay::Verified,
            _ if scenario.config.rules > EngineVersion::TODAY => Replay::OtherEngine,
            _ => Replay::Differs,
        });
        // A released link is judged on its captions only up to its cursor.
        let told_until = if is_whole && is_current { last } else { end.moment };
        Self {
            mismatches: match is_whole {
                true => expectations.judge(scenario, session),
                false => expectations.compare(&scenario.expect, session),
            },
            untrue: scenario.untrue_as(expectations.origin(), told_until),
            replay,
            unreached: if is_whole { Unreached::of(scenario, last) } else { Unreached::default() },
            has_ended: end.is_reached(),
            is_current,
        }
    }

    /// Adds the findings to `result`, and tells on standard error what was not judged.
    pub(super) fn report(&self, scenario: &Scenario, result: &mut RunResult<'_>) {
        let replay = self.replay.map(|replay| match replay {
            Replay::Verified => "verified",
            Replay::Differs => "differs",
            Replay::OtherEngine => "other engine",
        });
        // Row `replay` of `fields/run`: Whether the run has the scenario's digest: `verified`,
        // `differs` or `other engine`. It is `null` without a digest for that moment.
        result.set("replay", replay.into());
        if !self.untrue.is_empty() {
            // Row `untrue` of `fields/run`: The captions' expectations that the run does not meet,
            // if there are any.
            result.set("untrue", self.untrue.iter().map(untrue_json).collect());
        }
        let Unreached { choices, captions } = self.unreached;
        let until = text::duration(scenario.until_us);
        for (count, what, verb) in [(choices, "choices", "made"), (captions, "captions", "reached")]
        {
            if count > 0 {
                terminal::note(format_args!(
                    "warning: {what} after `until` ({until}) are not {verb}: {count}"
                ));
            }
        }
        if self.unreached != Unreached::default() {
            // Row `unreached` of `fields/run`: The numbers of `choices` and `captions` after the
            // scenario's `until`, if there are any. They make the exit code 1, except in a run of
            // an older release.
            result.set("unreached", json!({ "choices": choices, "captions": captions }));
        }
        if !self.mismatches.excused.is_empty() {
            let names = Vec::from_iter(self.mismatches.excused.iter().map(|check| check.name()));
            terminal::note(format_args!(
                "ignoring checks added or changed since this scenario's version: {}; \
                 --engine {ENGINE_VERSION} counts every check",
                names.join(", ")
            ));
            // Row `excused` of `fields/run`: The checks whose unexpected verdicts a change since
            // the run's version explains, if there are any. Standard error lists them too.
            result.set("excused", names.into());
        }
    }

    /// Returns the exit code, and its meaning in words.
    pub(super) fn conclusion(&self, result: &RunResult<'_>) -> (ExitCode, &'static str) {
        let is_met = self.mismatches.real.is_empty()
            && self.untrue.is_empty()
            && self.has_ended
            && self.replay.is_none_or(|replay| replay == Replay::Verified)
            && (self.unreached == Unreached::default() || !self.is_current);
        if !is_met {
            (ExitCode::FAILURE, "not as expected")
        } else if self.is_current && result.is_undecided() {
            (ExitCode::from(UNDECIDED), "undecided: the check of the history ran out of budget")
        } else {
            (ExitCode::SUCCESS, "as expected")
        }
    }
}

impl Unreached {
    /// Counts what the first branch has after `last`. A scenario with a cursor was saved in the
    /// middle of a run, whose later choices may lie anywhere.
    fn of(scenario: &Scenario, last: Moment) -> Self {
        let choices = scenario.choices.iter().filter(|(at, _)| at.time_us > last.time_us);
        let captions = scenario.captions.iter().filter(|it| it.branch == 0 && it.at > last);
        Self {
            choices: if scenario.cursor.is_none() { choices.count() } else { 0 },
            captions: captions.count(),
        }
    }
}
