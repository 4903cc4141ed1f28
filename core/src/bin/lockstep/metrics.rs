//! `lockstep metrics`: the figures of a run, as a server would give them to Prometheus.

use std::process::ExitCode;

use lexopt::{Arg, Parser, ValueExt};
use lockstep_core::lab::metrics::{Survey, text};

use super::{Failure, HINT, played, print, read};
use crate::until::Until;

/// Prints what there is to measure of the run up to the scenario's moment.
pub(super) fn run(mut parser: Parser) -> Result<ExitCode, Failure> {
    let (mut argument, mut until) = (None, Until::default());
    while let Some(option) = parser.next()? {
        match option {
            Arg::Long("until") => until.read(&mut parser)?,
            Arg::Value(value) if argument.is_none() => argument = Some(value.string()?),
            other => return Err(other.unexpected().into()),
        }
    }
    let argument =
        argument.ok_or_else(|| Failure::Input(format!("metrics: missing FILE or LINK; {HINT}")))?;
    let scenario = read(&argument)?;
    let end = until.end(&scenario)?;
    let session = played(&scenario, end.moment)?;
    let mut survey = Survey::new(&session);
    while !survey.work(&session, u64::MAX) {}
    let code = print(&text(&session, survey.record()))?;
    Ok(if end.is_reached() { code } else { ExitCode::FAILURE })
}
