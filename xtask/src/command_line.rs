//! Builds the command line, `lockstep`.

use crate::shell::{cargo, command, run, target_folder};
use anyhow::Result;
use std::path::PathBuf;
use std::process::Command;

/// A way to build the command line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Build {
    /// The build of `cargo test`, so that continuous integration compiles the core only once. It
    /// has the example lab and the tests' assertions.
    Tests,
    Release,
}

impl Build {
    /// Returns the path of the compiled program.
    pub(crate) fn program(self) -> Result<PathBuf> {
        let profile = if self == Self::Tests { "debug" } else { "release" };
        Ok(target_folder()?.join(profile).join("lockstep"))
    }

    pub(crate) fn compile(self) -> Result<()> {
        run(&mut self.command()?)
    }

    /// Compiles the program as continuous integration does, so that its instructions can be
    /// compared with a budget. An incremental build inlines less.
    pub(crate) fn compile_for_counting(self) -> Result<()> {
        run(self.command()?.env("CARGO_INCREMENTAL", "0"))
    }

    fn command(self) -> Result<Command> {
        let arguments = match self {
            Self::Tests => "test --no-run --test core",
            Self::Release => "build --release -p lockstep-core --features cli --bin lockstep",
        };
        cargo(&arguments.split(' ').collect::<Vec<_>>())
    }
}

/// Runs a story and a challenge with the release build.
///
/// The challenge runs wasmi, which overflows its stack if a profile has the wrong settings.
pub(crate) fn try_release() -> Result<()> {
    for arguments in
        ["run leader-crash --text", "challenge echo tests/challenges/echo/right-async.js"]
    {
        run(command(Build::Release.program()?)?.args(arguments.split(' ')))?;
    }
    Ok(())
}
