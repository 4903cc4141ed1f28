//! `lockstep random FILE|LINK --of GOAL`: what could go wrong from here?
//!
//! The run is kept up to a moment, and so is what its author has set down to come. From there on
//! chance draws other luck and random faults, until what somebody fears comes about. What is not
//! needed for that is left out, and the rest is printed as a branch beside the run.

use std::ops::Range;
use std::process::ExitCode;
use std::time::{Duration, Instant};

use lockstep_core::analysis::futures::{Fear, Found, Future};
use lockstep_core::lab::Timed;
use lockstep_core::lab::faults::{Families, Family};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::json::write_choice;
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use super::{Output, Threads, link, outcome};
use crate::{Failure, PROGRESS, played, read};

/// How many futures a thread tries before it is looked whether one was found.
const SHARE: u64 = 64;

/// What somebody says of the search.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Search {
    /// The run.
    pub(crate) run: String,
    /// What may come about.
    pub(crate) of: Option<String>,
    /// The moment from which on anything may happen, in microseconds; else the start.
    pub(crate) after_us: u64,
    /// For how many steps there are random faults.
    pub(crate) steps: Option<u64>,
    /// Which faults are allowed.
    pub(crate) families: Option<Families>,
    pub(crate) output: Output,
}

impl Search {
    /// Tries the futures of some seeds, for a time at most, and shows the first in which it comes
    /// about.
    pub(crate) fn run(
        &self,
        seeds: Range<u64>,
        time: Option<Duration>,
        jobs: usize,
    ) -> Result<ExitCode, Failure> {
        let Self { after_us, steps, output, .. } = *self;
        let scenario = read(&self.run)?;
        let outcome = outcome(&scenario, self.of.as_deref())?;
        let families = self.families.unwrap_or_else(|| outcome.usual_faults());
        let from = Moment::before(after_us);
        let end = scenario.end().max(Moment::after(scenario.until_us.max(after_us)));
        let session = played(&scenario, end)?;
        let threads = Threads::new(&session, jobs)?;
        output.say(&json!({
            "type": "random",
            "from": seeds.start,
            "of": outcome.text(session.names()),
            "after_us": after_us,
            "faults": families.iter().map(Family::name).collect::<Vec<_>>(),
        }))?;
        let fear = Fear::new(&session, from, &outcome, families, steps);
        let (start, mut told, mut next) = (Instant::now(), Instant::now(), seeds.start);
        let mut found = fear.in_the_run().map(|found| found_json(&scenario, None, found));
        while found.is_none() && next < seeds.end && time.is_none_or(|it| start.elapsed() < it) {
            if told.elapsed() >= PROGRESS {
                told = Instant::now();
                let tried = next - seeds.start;
                output.say(&json!({ "type": "progress", "seeds": tried, "next": next }))?;
            }
            let round = next..seeds.end.min(next.saturating_add(SHARE * jobs as u64));
            let firsts = threads.share(round.clone(), |session, seeds| {
                Fear::new(session, from, &outcome, families, steps).first(seeds)
            });
            let seed = firsts.into_iter().flatten().next();
            next = seed.map_or(round.end, |seed| seed + 1);
            found = seed.and_then(|it| fear.shrunk(it)).map(|it| found_json(&scenario, seed, it));
        }
        let code = if found.is_some() { ExitCode::FAILURE } else { ExitCode::SUCCESS };
        let mut line = found.unwrap_or_else(|| json!({ "type": "nothing" }));
        line["seeds"] = (next - seeds.start).into();
        line["next"] = next.into();
        line["elapsed_ms"] = json!(start.elapsed().as_millis());
        output.say(&line)?;
        Ok(code)
    }
}

fn found_json(scenario: &Scenario, seed: Option<u64>, Found { future, needed }: Found) -> Value {
    let names = scenario.config.names();
    let timed =
        |(at, it): &Timed| json!({ "time_us": at.time_us, "choice": write_choice(it, names) });
    json!({
        "type": "found",
        "seed": seed,
        "choices": future.choices.len(),
        "needed": needed.iter().map(timed).collect::<Vec<_>>(),
        "time_us": future.end.time_us,
        "link": link(scenario, future, Future::FEARED),
    })
}
