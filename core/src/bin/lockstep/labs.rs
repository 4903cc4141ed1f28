//! `lockstep labs`: lists the labs, or the planted bugs and the checks of one.

use std::process::ExitCode;

use clap::Args;
use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;

use crate::failure::Failure;
use crate::terminal::print;

/// The arguments of `lockstep labs`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// The lab whose bugs and checks are listed. Without it, all labs are listed.
    lab: Option<String>,
}

pub(crate) fn run(Arguments { lab }: Arguments) -> Result<ExitCode, Failure> {
    let Some(name) = lab else { return print(&Lab::ALL.map(summary).concat()) };
    let unknown = || Failure::Input(format!("unknown lab {name:?}; see `lockstep labs`"));
    let lab = Lab::named(&name).ok_or_else(unknown)?;
    let bugs = AnyBug::of_lab(lab).map(|bug| format!("bug    {}\n", bug.name()));
    let checks = lab.all_checks().map(|check| format!("check  {}\n", check.name()));
    print(&bugs.chain(checks).collect::<String>())
}

fn summary(lab: Lab) -> String {
    let (bugs, checks) = (AnyBug::of_lab(lab).count(), lab.all_checks().count());
    format!("{:9}  bugs: {bugs:3}  checks: {checks:3}\n", lab.name())
}
