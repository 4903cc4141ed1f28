//! `lockstep link` and `lockstep decode`: convert between scenario files and links.

use std::process::ExitCode;

use clap::Args;
use lockstep_core::scenario::Scenario;

use crate::failure::Failure;
use crate::source;
use crate::terminal::print;

/// The arguments of `lockstep link` and `lockstep decode`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// A scenario file, a story's name or a link.
    #[arg(value_name = "FILE|STORY|LINK")]
    source: String,
}

pub(crate) fn link(arguments: Arguments) -> Result<ExitCode, Failure> {
    print(&format!("#{}\n", read(&arguments)?.encode()))
}

pub(crate) fn decode(arguments: Arguments) -> Result<ExitCode, Failure> {
    print(&read(&arguments)?.to_json())
}

/// Reads the scenario without loading the JavaScript engine, which a conversion does not need.
fn read(arguments: &Arguments) -> Result<Scenario, Failure> {
    source::load(&arguments.source).map(|loaded| loaded.scenario).inspect(source::warn)
}
