//! `--until`: where a run ends that is looked at: at a time, or when a condition comes true.

use lexopt::{Parser, ValueExt};
use lockstep_core::analysis::condition::Condition;
use lockstep_core::analysis::condition::search::{Found, Progress, Search};
use lockstep_core::analysis::futures::Outcome;
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use super::{Failure, refused, time_of};

/// How many steps are taken before it is looked whether the time is over.
const SLICE: u64 = 10_000;

/// What was said after `--until`. Both can be: then whichever comes first ends the run.
#[derive(Default)]
pub(super) struct Until {
    time_us: Option<u64>,
    condition: Option<String>,
}

/// Where a run ends.
pub(super) struct End {
    /// The moment.
    pub(super) moment: Moment,
    /// The condition that was waited for, in its spelling, and where it came true, if it did.
    pub(super) awaited: Option<(String, Option<Found>)>,
}

impl Until {
    /// Reads what comes after the option. A time begins with a digit, and no condition does.
    pub(super) fn read(&mut self, parser: &mut Parser) -> Result<(), Failure> {
        let text = parser.value()?.string()?;
        if text.trim_start().starts_with(|first: char| first.is_alphabetic()) {
            self.condition = Some(text);
        } else {
            self.time_us = Some(time_of("--until", &text)?);
        }
        Ok(())
    }

    /// Where the run of a scenario ends: where nothing is said, at its own end.
    pub(super) fn end(&self, scenario: &Scenario) -> Result<End, Failure> {
        let last = self.time_us.map_or_else(|| scenario.end(), Moment::after);
        let Some(text) = &self.condition else { return Ok(End { moment: last, awaited: None }) };
        // Here every condition counts at any time, whether it says so or not.
        let (text, _) = Outcome::without_any_time(text);
        let condition = scenario.scope().closed().condition(text).map_err(refused("--until"))?;
        let text = condition.text(scenario.config.names());
        let found = awaited(scenario, condition, last);
        Ok(End { moment: found.map_or(last, |found| found.moment), awaited: Some((text, found)) })
    }
}

/// Where a condition comes true for the first time, up to a moment.
fn awaited(scenario: &Scenario, condition: Condition, last: Moment) -> Option<Found> {
    let branch = scenario.cursor.map_or(0, |cursor| cursor.branch);
    let start = Scenario { cursor: Some(Cursor { branch, at: Moment::START }), ..scenario.clone() };
    let mut session = start.open();
    while !session.work(SLICE) {}
    // What is so at once has come true at the start, and a search looks for what comes after it.
    if session.holds(&condition) {
        let (place, step, event) = (0, 0, None);
        return Some(Found { place, step, moment: Moment::START, event });
    }
    let mut search = Search::ahead(&session, vec![condition]);
    loop {
        match search.work_until(&session, last.time_us, SLICE) {
            Progress::Found(found) => return Some(found).filter(|found| found.moment <= last),
            Progress::Going if search.moment() <= last => {}
            Progress::Going | Progress::Nothing => return None,
        }
    }
}

impl End {
    /// Whether what was waited for has come true, if something was.
    pub(super) fn is_reached(&self) -> bool {
        self.awaited.as_ref().is_none_or(|(_, found)| found.is_some())
    }

    /// What was waited for, and when that came true.
    pub(super) fn json(&self) -> Option<Value> {
        let (condition, found) = self.awaited.as_ref()?;
        let time_us = found.map(|found| found.moment.time_us);
        let step = found.map(|found| found.step);
        Some(json!({ "condition": condition, "time_us": time_us, "step": step }))
    }

    /// The same as the last line of a log.
    pub(super) fn line(&self) -> Option<String> {
        let (condition, found) = self.awaited.as_ref()?;
        let time_us = (*found)?.moment.time_us;
        Some(format!("{}.{:06} * {condition}", time_us / 1_000_000, time_us % 1_000_000))
    }
}
