//! `lockstep odds`: in how many futures something comes about, from any moment of a run on.

use std::ops::Range;
use std::process::ExitCode;
use std::time::Instant;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::analysis::futures::{
    Chance, Curve, Decision, Future, Kind, Odds, Outcome, Point,
};
use lockstep_core::lab::Session;
use lockstep_core::lab::faults::{Families, Family, Trouble};
use lockstep_core::scenario::{Scenario, event_json};
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use super::{Output, Threads, families, link, outcome, tally, trouble};
use crate::{Failure, HINT, cores, played, read, time_of};

/// How many futures each moment has where nobody says more.
const USUAL_FUTURES: u16 = 100;
/// How many moments there are, at most, where nobody says more.
const USUAL_POINTS: usize = 40;

#[derive(Default)]
pub(super) struct Options {
    run: Option<String>,
    until_us: Option<u64>,
    of: Option<String>,
    ask: Option<String>,
    pub(super) after_us: Option<u64>,
    pub(super) seeds: Range<u64>,
    points: Option<usize>,
    alone: bool,
    trouble: Option<u64>,
    families: Option<Families>,
    pub(super) jobs: usize,
    pub(super) output: Output,
}

fn options(mut parser: Parser) -> Result<Options, Failure> {
    let mut options = Options { jobs: cores(), ..Options::default() };
    let (mut from, mut futures) = (1_u64, USUAL_FUTURES);
    let time = |option, parser: &mut Parser| time_of(option, &parser.value()?.string()?).map(Some);
    while let Some(option) = parser.next()? {
        match option {
            Arg::Long("until") => options.until_us = time("--until", &mut parser)?,
            Arg::Long("after") => options.after_us = time("--after", &mut parser)?,
            Arg::Long("of") => options.of = Some(parser.value()?.string()?),
            Arg::Long("ask") => options.ask = Some(parser.value()?.string()?),
            Arg::Long("from") => from = parser.value()?.parse()?,
            Arg::Long("futures") => futures = parser.value()?.parse::<u16>()?.max(1),
            Arg::Long("points") => options.points = Some(parser.value()?.parse::<u16>()?.into()),
            Arg::Long("alone") => options.alone = true,
            Arg::Long("trouble") => options.trouble = Some(trouble("--trouble", &mut parser)?),
            Arg::Long("faults") => options.families = Some(families(&mut parser)?),
            Arg::Long("jobs") => options.jobs = parser.value()?.parse::<u8>()?.max(1).into(),
            Arg::Long("text") => options.output = Output::Text,
            Arg::Value(value) if options.run.is_none() => options.run = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let refuse = |what: &str| Err(Failure::Input(what.to_owned()));
    let is_curve = options.of.is_some() || options.points.is_some() || options.says_how();
    match from.checked_add(futures.into()) {
        None => refuse("--from: too large; not enough seeds follow it"),
        _ if options.ask.is_some() && is_curve => {
            refuse("--of, --points, --alone, --trouble and --faults cannot be used with --ask")
        }
        _ if options.ask.is_none() && options.after_us.is_some() => {
            refuse("--after requires --ask; a curve covers the whole run")
        }
        Some(end) => Ok(Options { seeds: from..end, ..options }),
    }
}

impl Options {
    /// Whether somebody says what befalls the futures.
    const fn says_how(&self) -> bool {
        self.alone || self.trouble.is_some() || self.families.is_some()
    }

    /// What is counted first.
    fn odds<'a>(&self, session: &'a Session, outcome: &'a Outcome) -> Odds<'a> {
        if !self.says_how() {
            return Odds::new(session, outcome, Kind::first(outcome));
        }
        let fragile = Odds::new(session, outcome, Kind::Faults);
        let usual = fragile.trouble.filter(|_| self.trouble.is_some() || self.families.is_some());
        let trouble = usual.map(|usual| Trouble {
            steps: self.trouble.unwrap_or(usual.steps),
            families: self.families.unwrap_or(usual.families),
        });
        Odds { goes_on: !self.alone, trouble: trouble.filter(|it| it.steps > 0), ..fragile }
    }
}

/// Prints a curve and where it jumps, or what futures answer.
pub(crate) fn run(parser: Parser) -> Result<ExitCode, Failure> {
    let options = options(parser)?;
    let nothing = || Failure::Input(format!("odds: missing FILE or LINK; {HINT}"));
    let scenario = read(options.run.as_deref().ok_or_else(nothing)?)?;
    let end = options.until_us.map_or_else(|| scenario.end(), Moment::after);
    if let Some(query) = &options.ask {
        return tally::run(&scenario, end, query, &options);
    }
    let outcome = outcome(&scenario, options.of.as_deref())?;
    let session = played(&scenario, end)?;
    let odds = options.odds(&session, &outcome);
    let is_flat = print_curve(&scenario, odds, &options)?.is_flat();
    if is_flat && odds.trouble.is_none() && !options.says_how() {
        // Luck had no part in it: when did it become fragile?
        print_curve(&scenario, Odds::new(&session, &outcome, Kind::Faults), &options)?;
    }
    Ok(ExitCode::SUCCESS)
}

fn print_curve(scenario: &Scenario, odds: Odds<'_>, options: &Options) -> Result<Curve, Failure> {
    let (Odds { session, outcome, goes_on, trouble }, output) = (odds, options.output);
    let (threads, start) = (Threads::new(session, options.jobs)?, Instant::now());
    let points = options.points.unwrap_or(USUAL_POINTS);
    let mut curve = Curve::new(&odds, points / 4, points);
    let faults = trouble.map(|it| it.families.iter().map(Family::name).collect::<Vec<_>>());
    output.say(&json!({
        "type": "odds",
        "of": outcome.text(session.names()),
        "in_the_run": curve.in_the_run(),
        "steps": session.steps(),
        "from": options.seeds.start,
        "faults": faults,
    }))?;
    let count = |step, seeds| {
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

/// What happened where it was decided, the draw on which most depended, and a future in which it
/// ends otherwise.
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
