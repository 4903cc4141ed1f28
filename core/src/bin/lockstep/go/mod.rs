//! `lockstep go`: builds a Go program for the sandbox, and tests it.
//!
//! - `binary`: a built program's file;
//! - `build`: calls Go, with an overlay that leaves the user's files as they are;
//! - `course`: the overlay for a Raft of MIT 6.5840;
//! - `kit/`: the Go files that the overlays add.

mod binary;
mod build;
mod course;

use std::fmt::Display;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Args;
use lockstep_core::labs::code::Challenge;
use lockstep_sandbox::go::file::{ABOUT, About, with_section};

pub(crate) use binary::Binary;

use crate::failure::Failure;
use crate::{challenge, terminal};
use build::Plan;

/// The arguments of `lockstep go`.
#[derive(Args)]
pub(crate) struct Arguments {
    /// The course's repository or its Raft package; with --challenge, a main package.
    #[arg(value_name = "FOLDER")]
    folder: PathBuf,
    /// Test a main package that speaks lines of JSON, in this challenge.
    #[arg(long, value_name = "NAME", value_parser = challenge::named)]
    challenge: Option<Challenge>,
    /// The file to write (default: raft.wasm, or the challenge's name).
    #[arg(long, value_name = "FILE.wasm")]
    out: Option<String>,
    /// Write the file without testing it.
    #[arg(long)]
    build_only: bool,
    /// Leave the source code out of the file. The page then cannot show it.
    #[arg(long)]
    no_source: bool,
    #[command(flatten)]
    options: challenge::Options,
}

pub(crate) fn run(arguments: Arguments) -> Result<ExitCode, Failure> {
    let Arguments { folder, challenge, out, build_only, no_source, options } = arguments;
    let out = out.unwrap_or_else(|| format!("{}.wasm", challenge.map_or("raft", Challenge::name)));
    if !Binary::is_named(&out) {
        return Err(Failure::Input("--out: the name must end in .wasm".to_owned()));
    }
    let folder = dunce::canonicalize(&folder).map_err(|error| at(&folder, error))?;
    let plan = if challenge.is_some() { Plan::of_main(&folder) } else { course::plan(&folder) }?;
    let has_parts = challenge.is_none();
    let (module, challenge) = (plan.build()?, challenge.unwrap_or(Challenge::RaftStore));

    let sources = if no_source { Vec::new() } else { plan.sources };
    let mut about = About { challenge: challenge.name().to_owned(), sources, has_parts };
    about.truncate();
    let about = serde_json::to_string(&about).expect("texts can be written");
    std::fs::write(&out, with_section(&module, ABOUT, &about)).map_err(|error| at(&out, error))?;
    terminal::note(format_args!("built {out}; to test it in the page, drop it there"));
    if build_only {
        return Ok(ExitCode::SUCCESS);
    }
    let binary = Binary::load(&out)?;
    challenge::test(challenge, &binary.program(), Some(&binary), &options)
}

/// Reports a problem with a file or a folder.
fn at(path: impl AsRef<Path>, problem: impl Display) -> Failure {
    Failure::Input(format!("{}: {problem}", path.as_ref().display()))
}
