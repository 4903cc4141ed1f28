//! `lockstep run`: runs a scenario, compares it with its expectations, and prints the result.

mod summary;

use std::io::{self, IsTerminal, Write};
use std::process::ExitCode;

use clap::Args;
use lockstep_core::check::{Assumption, Check, Overdue, Work};
use lockstep_core::lab::Session;
use lockstep_core::scenario::{
    ENGINE_VERSION, Expectations, Origin, RunResult, Scenario, event_json, text, untrue_json,
};
use lockstep_core::sim::rules::Rules;
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use crate::failure::Failure;
use crate::playback::{SLICE, played};
use crate::until::Until;
use crate::{latency, source, terminal};

/// The arguments of `lockstep run`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A scenario file, a story's name or a link.
    #[arg(value_name = "FILE|STORY|LINK")]
    source: String,
    #[command(flatten)]
    until: Until,
    #[command(flatten)]
    seed: source::Seed,
    /// Use the rules of this engine version.
    #[arg(long, value_name = "N", value_parser = known_engine)]
    engine: Option<Rules>,
    /// Print each event as a line of JSON before the result.
    #[arg(long)]
    events: bool,
    /// Add the path of each client's last write, and its cost under each leader.
    #[arg(long)]
    latency: bool,
    /// Print a readable summary instead of JSON.
    #[arg(long, conflicts_with_all = ["events", "latency"])]
    text: bool,
}

/// Parses the value of `--engine`, which must be a version whose rules this program knows.
fn known_engine(text: &str) -> Result<Rules, Failure> {
    let engine = text.parse().ok().filter(|engine| (1..=ENGINE_VERSION).contains(engine));
    let wrong = || format!("--engine: must be a version from 1 to {ENGINE_VERSION}");
    engine.map(Rules::of).ok_or_else(|| Failure::Input(wrong()))
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { source, until, seed, engine, events, latency, text: is_text } = arguments;
    let source::Loaded { mut scenario, mut origin, file } = source::read_with_origin(&source)?;
    scenario = seed.apply(scenario);
    if let Some(engine) = engine {
        (scenario, origin) = (scenario.by_rules(engine), Origin::Versioned);
    }
    let end = until.end(&scenario)?;
    if latency {
        latency::check(&scenario.config)?;
    }
    let session = played(&scenario, end.moment)?;
    let unmade = scenario.choices.iter().filter(|(at, _)| at.time_us > scenario.until_us).count();
    if unmade > 0 && scenario.cursor.is_none() && end.moment == scenario.end() {
        let until = text::duration(scenario.until_us);
        terminal::note(format_args!(
            "warning: choices after `until` ({until}) are not made: {unmade}"
        ));
    }
    let rules = scenario.config.rules;
    if rules < Rules::TODAY && io::stderr().is_terminal() {
        terminal::note(format_args!(
            "made with engine {}, so it runs with that version's rules; use --engine \
             {ENGINE_VERSION} for the current rules",
            rules.engine()
        ));
    }
    let mut output = io::BufWriter::new(terminal::output());
    if events {
        write_events(&session, &mut output)?;
    }
    // Compare first, so that two copies of a long history are never in memory at once.
    let expectations = Expectations::of(&scenario, origin).with_file(file);
    let mismatches = match end.moment == scenario.end() {
        true => expectations.judge(&scenario, &session),
        // `--until` asks for the verdicts at another moment.
        false => expectations.compare(&scenario.expect, &session),
    };
    let mut result = RunResult::of(&session);
    result.set("replay", replay(&scenario, &session, end.moment).into());
    if let Some(awaited) = end.json() {
        result.set("until", awaited);
    }
    if latency {
        result.set("latency", latency::json(&session));
    }
    let overdue = session.overdue();
    if !overdue.is_empty() {
        result.set("overdue", overdue.into_iter().map(|it| overdue_json(it, &session)).collect());
    }
    let untrue = scenario.untrue_as(origin, end.moment);
    if !untrue.is_empty() {
        result.set("untrue", untrue.iter().map(untrue_json).collect());
    }
    if !mismatches.excused.is_empty() {
        let names: Vec<&str> = mismatches.excused.iter().map(|check| check.name()).collect();
        terminal::note(format_args!(
            "ignoring checks added or changed since this scenario's version: {}; \
             --engine {ENGINE_VERSION} counts every check",
            names.join(", ")
        ));
        result.set("excused", names.into());
    }
    let is_met = untrue.is_empty() && end.is_reached() && mismatches.real.is_empty();
    if is_text {
        summary::write((&scenario, &session), result, &mismatches.real, is_met, &mut output)?;
    } else {
        serde_json::to_writer(&mut output, &result).map_err(io::Error::from)?;
        writeln!(output)?;
    }
    output.flush()?;
    Ok(if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn overdue_json((check, overdue): (Check, Overdue), session: &Session) -> Value {
    let (work, node) = match overdue.work {
        Work::Request(client) => ("request", Some(client)),
        Work::Order(client) => ("order", Some(client)),
        Work::Turn(client) => ("turn", Some(client)),
        Work::Backlog => ("backlog", None),
        Work::Repeated => ("repeated", None),
        Work::Outage => ("outage", None),
        Work::Other => ("other", None),
    };
    json!({
        "check": check.name(),
        "work": work,
        "node": node.map(|node| session.names().name(node).to_string()),
        "since_us": overdue.since_us,
        "cause": overdue.cause.map(Assumption::name),
    })
}

fn write_events(session: &Session, output: &mut impl Write) -> io::Result<()> {
    let mut reader = session.reader(session.current_branch(), 0);
    loop {
        for event in session.read(&mut reader, session.steps(), SLICE) {
            writeln!(output, "{}", event_json(&event, session.names()))?;
        }
        if reader.steps() >= session.steps() {
            return Ok(());
        }
    }
}

/// Compares the run's digest with the scenario's. Returns `None` if the scenario has no digest for
/// this moment.
fn replay(scenario: &Scenario, session: &Session, end: Moment) -> Option<&'static str> {
    let digest = scenario.digest.filter(|_| end == scenario.end())?;
    Some(match digest == session.digest() {
        true => "verified",
        false if scenario.config.rules > Rules::TODAY => "other engine",
        false => "differs",
    })
}
