//! `lockstep odds`: counts the futures that reach a goal, from many moments of a run.

use std::cell::Cell;
use std::ops::Range;
use std::process::ExitCode;
use std::time::Instant;

use clap::Args;
use lockstep_core::analysis::futures::{
    Chance, Curve, Decision, Future, Kind, Odds, Outcome, Point,
};
use lockstep_core::lab::Session;
use lockstep_core::lab::faults::{Families, Family, Trouble};
use lockstep_core::scenario::{Scenario, event_json};
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use super::{Output, Threads, families, link, outcome, tally, trouble};
use crate::failure::Failure;
use crate::playback::played;
use crate::source::read;
use crate::terminal;
use crate::values::{self, cores, time};

/// The default number of futures per moment.
const DEFAULT_FUTURES: u16 = 100;
/// The default for the maximum number of moments.
const DEFAULT_POINTS: usize = 40;

/// The arguments of `lockstep odds`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A scenario file, a story's name or a link.
    #[arg(value_name = "FILE|STORY|LINK")]
    source: String,
    /// Count the futures that reach this goal.
    #[arg(long, value_name = "GOAL")]
    of: Option<String>,
    /// Count the answers to this query.
    #[arg(long, value_name = "QUERY")]
    ask: Option<String>,
    /// With --ask: reseed at this time (default: the start).
    #[arg(long = "after", value_name = "TIME", value_parser = time("--after"))]
    pub(super) after_us: Option<u64>,
    /// End each future at this time (default: the scenario's end).
    #[arg(long = "until", value_name = "TIME", value_parser = time("--until"))]
    until_us: Option<u64>,
    /// The number of futures per moment.
    #[arg(long, value_name = "N", default_value_t = DEFAULT_FUTURES)]
    futures: u16,
    /// The maximum number of moments (default: 40).
    #[arg(long, value_name = "N")]
    points: Option<u16>,
    /// Leave the scenario's later choices out of each future.
    #[arg(long)]
    alone: bool,
    /// Inject random faults for this many steps.
    #[arg(long, value_name = "STEPS", value_parser = trouble("--trouble"))]
    trouble: Option<u64>,
    /// The kinds of random faults to inject.
    #[arg(long = "faults", value_name = "FAULTS", value_parser = families)]
    families: Option<Families>,
    /// The first seed.
    #[arg(long, value_name = "SEED", default_value_t = 1)]
    from: u64,
    /// The number of threads (default: one per core).
    #[arg(long, value_name = "N", value_parser = values::jobs)]
    jobs: Option<usize>,
    /// Print sentences instead of JSON.
    #[arg(long)]
    text: bool,
}

/// The validated arguments, with defaults filled in.
pub(super) struct Options {
    pub(super) given: Arguments,
    pub(super) seeds: Range<u64>,
    pub(super) jobs: usize,
    pub(super) output: Output,
}

fn options(given: Arguments) -> Result<Options, Failure> {
    let refuse = |what: &str| Err(Failure::Input(what.to_owned()));
    let is_curve = given.of.is_some() || given.points.is_some() || given.shapes_futures();
    match given.from.checked_add(given.futures.max(1).into()) {
        None => refuse("--from: too large; not enough seeds follow it"),
        _ if given.ask.is_some() && is_curve => {
            refuse("--of, --points, --alone, --trouble and --faults cannot be used with --ask")
        }
        _ if given.ask.is_none() && given.after_us.is_some() => {
            refuse("--after requires --ask; a curve covers the whole run")
        }
        Some(end) => Ok(Options {
            seeds: given.from..end,
            jobs: given.jobs.unwrap_or_else(cores),
            output: Output::new(given.text),
            given,
        }),
    }
}

impl Arguments {
    /// Returns whether a flag sets the choices or faults of the futures.
    const fn shapes_futures(&self) -> bool {
        self.alone || self.trouble.is_some() || self.families.is_some()
    }

    /// Returns the settings of the first curve.
    fn odds<'a>(&self, session: &'a Session, outcome: &'a Outcome) -> Odds<'a> {
        if !self.shapes_futures() {
            return Odds::new(session, outcome, Kind::first(outcome));
        }
        let fragile = Odds::new(session, outcome, Kind::Faults);
        let default = fragile.trouble.filter(|_| self.trouble.is_some() || self.families.is_some());
        let trouble = default.map(|default| Trouble {
            steps: self.trouble.unwrap_or(default.steps),
            families: self.families.unwrap_or(default.families),
        });
        Odds { goes_on: !self.alone, trouble: trouble.filter(|it| it.steps > 0), ..fragile }
    }
}

/// Prints a curve and its jump, or with `--ask` the answers to the query.
pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let options = options(arguments)?;
    let given = &options.given;
    let scenario = read(&given.source)?;
    let end = given.until_us.map_or_else(|| scenario.end(), Moment::after);
    if let Some(query) = &given.ask {
        return tally::run(&scenario, end, query, &options);
    }
    let outcome = outcome(&scenario, given.of.as_deref())?;
    let session = played(&scenario, end)?;
    let odds = given.odds(&session, &outcome);
    let is_flat = print_curve(&scenario, odds, &options)?.is_flat();
    if is_flat && odds.trouble.is_none() && !given.shapes_futures() {
        // The seed made no difference, so find when the run became vulnerable to faults.
        print_curve(&scenario, Odds::new(&session, &outcome, Kind::Faults), &options)?;
    }
    Ok(ExitCode::SUCCESS)
}

fn print_curve(scenario: &Scenario, odds: Odds<'_>, options: &Options) -> Result<Curve, Failure> {
    let (Odds { session, outcome, goes_on, trouble }, output) = (odds, options.output);
    let (threads, start) = (Threads::new(session, options.jobs)?, Instant::now());
    let points = options.given.points.map_or(DEFAULT_POINTS, usize::from);
    let mut curve = Curve::new(&odds, points / 4, points);
    let faults = trouble.map(|it| it.families.iter().map(Family::name).collect::<Vec<_>>());
    output.say(&json!({
        // Row `odds` of `fields/futures`: The first line of a curve. The lines repeat if a second
        // curve follows.
        "type": "odds",
        "of": outcome.text(session.names()),
        "in_the_run": curve.in_the_run(),
        "steps": session.steps(),
        "from": options.seeds.start,
        "faults": faults,
    }))?;
    let played_futures = Cell::new(0);
    let count = |step, seeds: Range<u64>| {
        terminal::throttled_progress(format_args!("futures played: {}", played_futures.get()));
        played_futures.set(played_futures.get() + (seeds.end - seeds.start));
        let mut parts = threads.share(seeds, |session, seeds| {
            Odds { session, outcome, goes_on, trouble }.count(step, seeds)
        });
        let mut point = parts.remove(0);
        parts.into_iter().for_each(|part| point.add(part));
        point
    };
    while curve.work(options.seeds.clone(), count) {}
    let elapsed = start.elapsed().as_secs_f64();
    for point in curve.points() {
        output.say(&point_json(point))?;
    }
    if let Some(((before, _), decision)) = curve.jump().zip(odds.decision(&curve)) {
        output.say(&jump_json(scenario, session, before, decision))?;
    }
    let futures: usize = curve.points().iter().map(|point| point.futures.len()).sum();
    let steps: u64 = curve.points().iter().map(|point| point.steps).sum();
    let shape = match curve.jump() {
        Some(_) => "jump",
        None if curve.is_flat() => "flat",
        None => "gradual",
    };
    output.say(&json!({
        // Row `result` of `fields/futures`: The last line of `lockstep odds`. A curve's `shape` is
        // `jump`, `flat` or `gradual`, and `script` says whether the futures made the script's
        // choices. `certain` has the `step` and `time_us` from which the outcome is settled, or is
        // `null`.
        "type": "result",
        "shape": shape,
        "script": goes_on,
        "certain": curve.certainty().map(|(_, point)| {
            json!({ "step": point.step, "time_us": point.moment.time_us })
        }),
        "points": curve.points().len(),
        "futures": futures,
        "next": options.seeds.end,
        "elapsed_ms": (elapsed * 1e3).round(),
        "futures_a_second": (futures as f64 / elapsed).round(),
        "steps_a_second": (steps as f64 / elapsed).round(),
    }))?;
    Ok(curve)
}

fn point_json(point: &Point) -> Value {
    let share = point.share();
    let (low, high) = share.limits();
    json!({
        // Row `point` of `fields/futures`: One moment of a curve, with the `share` of its futures
        // that reach the goal. `low` and `high` are the 95 % Wilson interval.
        "type": "point",
        "time_us": point.moment.time_us,
        "step": point.step,
        "hits": share.hits,
        "of": share.of,
        "share": share.hits as f64 / share.of as f64,
        "low": low as f64 / 1e3,
        "high": high as f64 / 1e3,
    })
}

/// Describes the deciding step: its events, the random draw that mattered most, and a future with
/// the other outcome.
fn jump_json(scenario: &Scenario, session: &Session, before: &Point, decision: Decision) -> Value {
    let names = session.names();
    let events = session.events(decision.step, decision.step);
    let decider = decision.decider.map(|decider| {
        let what = match decider.chance {
            Chance::Message(id) => names.message(id).to_string(),
            Chance::Timer(node, timer) => format!("{} {} timer", names.name(node), timer.name()),
        };
        json!({
            "what": what,
            "took_us": decider.own_us,
            "limit_us": decider.limit_us,
            "shorter": decider.shorter,
            "longer": decider.longer,
        })
    });
    json!({
        // Row `jump` of `fields/futures`: The deciding step, with its `events` and the `link` of
        // the other outcome. `decided_by` names the message or timer that mattered most, and in
        // `limit_us` the threshold at which the futures diverge. If the very first timers decided,
        // the link is a run with another seed.
        "type": "jump",
        "from": decision.before.hits,
        "to": decision.after.hits,
        "step": decision.step,
        "steps": decision.step - before.step.unwrap_or(0),
        "time_us": decision.time_us,
        "decided_by": decider,
        "events": events.iter().map(|event| event_json(event, names)).collect::<Vec<_>>(),
        "link": decision.other.and_then(|other| link(scenario, other, Future::OTHER_END)),
    })
}
