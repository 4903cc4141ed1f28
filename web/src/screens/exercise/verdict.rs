//! The goal's live ticks, the result of a check, and the moment that shows it.
//!
//! Each attempt is judged once, as soon as it is shown. Until it is checked, that result only ticks
//! the lines that also hold at the cursor. An attempt that was checked keeps its verdict, also
//! after a reload, and is never counted again.

use lockstep_core::analysis::condition::Fact;
use lockstep_core::analysis::futures::Outcome;
use lockstep_core::exercise::{Attempt, Verdict};
use lockstep_core::lab::Session;
use lockstep_core::scenario::goal::{Finding, GoalLine, Replay};
use lockstep_core::sim::time::Moment;

use crate::screens::exercise::Solving;
use crate::shared::run::Run;
use crate::shared::run::player::pace::Pace;
use crate::shared::run::player::way::Destination;
use crate::shared::words::{Language, tr};

/// The time in which a check plays the rest of a run by hand, in milliseconds.
const PLAY_ON_MS: f64 = 2_000.0;

/// The result of checking an attempt.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Checked {
    Judged(Verdict),
    /// The moves, which came in a link, break a rule.
    NotAllowed,
    TooLarge,
}

/// The result that a check of an attempt would have.
#[derive(Debug)]
pub(super) struct Forecast {
    attempt: Attempt,
    digest: u64,
    result: Checked,
    /// The cursor for which `ticks` were worked out.
    cursor: Option<Moment>,
    /// Whether each line of the goal is met so far.
    ticks: Vec<bool>,
}

impl Checked {
    const fn verdict(&self) -> Option<&Verdict> {
        if let Self::Judged(verdict) = self { Some(verdict) } else { None }
    }
}

/// Tells whether a line is met in the end, and already at the session's cursor.
fn is_ticked(line: &GoalLine, finding: &Finding, session: &Session) -> bool {
    // A replay is another run, which only a check shows.
    finding.is_met
        && line.replay == Replay::None
        && match &line.outcome {
            Outcome::Ends(Fact { query, relation, answer }) => {
                relation.holds(&session.answer(query), answer)
            }
            _ => finding.seen_at <= Some(session.moment()),
        }
}

impl Solving {
    /// Updates the ticks, and shows the verdict of an attempt that was checked or handed in. The
    /// history checkers are loaded.
    pub(crate) fn follow(&mut self, run: &Run) {
        if self.asks_number() {
            return;
        }
        let mut forecast = self.take_forecast();
        let is_known = self.is_reading() || self.kept.checked.contains(&forecast.digest);
        if is_known && self.checked.is_none() {
            self.show(&forecast);
            self.kept.is_due = true;
        }
        // One query can cost as much as the whole run, so a moving cursor keeps its ticks.
        let is_moving =
            run.player.is_playing() || run.player.is_held() || run.session.is_travelling();
        let cursor = Some(run.session.moment());
        if !is_moving && self.checked.is_none() && forecast.cursor != cursor {
            let findings = forecast.result.verdict().into_iter().flat_map(|it| &it.lines);
            let lines = self.assignment.goal().iter().zip(findings);
            forecast.ticks = lines.map(|(line, it)| is_ticked(line, it, &run.session)).collect();
            forecast.cursor = cursor;
        }
        self.forecast = Some(forecast);
    }

    /// Checks the attempt, and counts that unless its verdict is known. Returns the moment to
    /// show: that of the result, or the one from which the run plays on to it.
    pub(super) fn check(&mut self, run: &mut Run) -> Moment {
        let forecast = self.take_forecast();
        if !self.kept.checked.contains(&forecast.digest) {
            self.own.tries = self.own.tries.saturating_add(self.checked.is_none().into());
            self.kept.checked.push(forecast.digest);
        }
        self.show(&forecast);
        self.forecast = Some(forecast);
        let (end, may_play) = (self.result_moment, !run.window.reduced_motion);
        let Some(from) = self.goes_on_at().filter(|from| may_play && *from < end) else {
            return end;
        };
        run.player
            .set_out(Pace::even(from.time_us, end.time_us, PLAY_ON_MS), Destination::Verdict(end));
        from
    }

    /// Returns the findings of the last check.
    pub(super) fn verdict(&self) -> Option<&Verdict> {
        self.checked.as_ref()?.verdict()
    }

    pub(super) fn is_reached(&self) -> bool {
        self.verdict().is_some_and(Verdict::is_reached)
    }

    /// Tells whether a check would find the goal reached.
    pub(super) fn would_reach(&self) -> bool {
        self.forecast.as_ref().and_then(|it| it.result.verdict()).is_some_and(Verdict::is_reached)
    }

    /// Tells whether a check of a timed attempt has failed, and the page lacks the sentence on what
    /// has happened instead.
    pub(crate) fn lacks_instead(&self, language: Language) -> bool {
        let has_failed = self.verdict().is_some() && !self.is_reached() && !self.is_by_hand();
        has_failed && !self.is_reading() && self.instead.as_ref().is_none_or(|it| it.0 != language)
    }

    /// Tells whether the student has got the link to hand in.
    pub(crate) const fn has_handed_in(&self) -> bool {
        self.link.is_some()
    }

    /// Returns the sentence on what has happened instead.
    pub(super) fn instead(&self, language: Language) -> Option<String> {
        let (_, sentence) = self.instead.as_ref().filter(|it| !it.1.is_empty())?;
        Some(language.with_label(tr!(language, "Instead"), sentence))
    }

    /// Tells whether line `index` of the goal is met. Returns `None` while that is open.
    pub(super) fn is_met(&self, index: usize, run: &Run) -> Option<bool> {
        match self.verdict().filter(|_| !run.player.plays_to_verdict()) {
            Some(verdict) => Some(verdict.lines.get(index)?.is_met),
            None => self.forecast.as_ref()?.ticks.get(index)?.then_some(true),
        }
    }

    /// Takes the forecast out, or makes one if the attempt has changed.
    fn take_forecast(&mut self) -> Forecast {
        let is_current = |it: &Forecast| {
            it.attempt.moves == self.moves && it.attempt.setting == self.own.setting
        };
        self.forecast.take().filter(is_current).unwrap_or_else(|| {
            let (attempt, assignment) = (self.attempt(), &self.assignment);
            let result = match assignment.check(&attempt) {
                Ok(()) => assignment.judge(&attempt).map_or(Checked::TooLarge, Checked::Judged),
                Err(_) => Checked::NotAllowed,
            };
            let digest = self.attempt_digest();
            Forecast { attempt, digest, result, cursor: None, ticks: Vec::new() }
        })
    }

    fn show(&mut self, Forecast { attempt, result, .. }: &Forecast) {
        self.instead = None;
        self.checked = Some(result.clone());
        let decisive = result.verdict().and_then(|it| self.assignment.decisive_moment(attempt, it));
        self.result_moment = self.moment_of_result(decisive);
    }

    /// Returns the moment of the script's first choice after the last tap, if there is one.
    pub(super) fn goes_on_at(&self) -> Option<Moment> {
        let last = self.tap_moment?;
        self.assignment.start().choices.iter().map(|(at, _)| *at).find(|at| *at >= last)
    }

    /// Returns the moment that shows the result, given the first at which it is `decisive`.
    ///
    /// A line about the end may hold before the moves have had their effect. It then asks that
    /// something lasts, which only the end shows.
    fn moment_of_result(&self, decisive: Option<Moment>) -> Moment {
        let is_of_end = |line: &GoalLine| {
            line.replay == Replay::None && matches!(line.outcome, Outcome::Ends(_))
        };
        let must_last = self.is_reached() && self.assignment.goal().iter().any(is_of_end);
        let is_effect = |at: Moment| {
            !self.is_by_hand() && self.moves.iter().all(|(own, _)| own.time_us < at.time_us)
        };
        match (decisive, self.tap_moment) {
            (Some(at), _) if !must_last || is_effect(at) => at,
            // By hand, nothing happens after the last tap unless the script goes on.
            (_, Some(last)) if self.goes_on_at().is_none() => decisive.unwrap_or(last).max(last),
            _ => Moment::after(self.assignment.start().until_us),
        }
    }
}
