//! `lockstep metrics`: prints a run's metrics in the Prometheus text format.

use std::process::ExitCode;

use clap::Args;
use lockstep_core::lab::metrics::{Survey, text};

use crate::failure::Failure;
use crate::playback::played;
use crate::source::{Seed, read};
use crate::terminal::print;
use crate::until::Until;

/// The arguments of `lockstep metrics`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A scenario file, a story's name or a link.
    #[arg(value_name = "FILE|STORY|LINK")]
    source: String,
    #[command(flatten)]
    until: Until,
    #[command(flatten)]
    seed: Seed,
}

pub(crate) fn run(Arguments { source, until, seed }: Arguments) -> Result<ExitCode, Failure> {
    let scenario = seed.apply(read(&source)?);
    let end = until.end(&scenario)?;
    let session = played(&scenario, end.moment)?;
    let mut survey = Survey::new(&session);
    while !survey.work(&session, u64::MAX) {}
    let code = print(&text(&session, survey.record()))?;
    Ok(if end.is_reached() { code } else { ExitCode::FAILURE })
}
