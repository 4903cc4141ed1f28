//! The file of a built Go program.

use std::fs::{self, File};
use std::io::Read;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::go::refusal;
use lockstep_sandbox::go::file::{RUN, with_section};
use lockstep_sandbox::go::{FILE_BYTES, meter};
use lockstep_sandbox::native;
use lockstep_words::English;

use super::at;
use crate::failure::Failure;
use crate::terminal;

const EXTENSION: &str = ".wasm";

/// A program that the sandbox has loaded.
pub(crate) struct Binary {
    name: String,
    hash: String,
    /// The file without its run.
    bytes: Vec<u8>,
    /// Whether it is a course's Raft that can be tested part by part.
    pub(crate) has_parts: bool,
    /// The link of the run, if the file holds one.
    pub(crate) run: Option<String>,
}

impl Binary {
    /// Tells whether a file's name is that of a Go program.
    pub(crate) fn is_named(name: &str) -> bool {
        name.to_ascii_lowercase().ends_with(EXTENSION)
    }

    pub(crate) fn load(name: &str) -> Result<Self, Failure> {
        terminal::progress(format_args!("loading {name}"));
        let mut bytes = Vec::new();
        let read = |file: File| file.take(FILE_BYTES as u64 + 1).read_to_end(&mut bytes);
        File::open(name).and_then(read).map_err(|error| at(name, error))?;
        let refused = |reason| at(name, refusal(English, &reason));
        let contents = meter::read(&bytes).map_err(refused)?;
        native::go::load(&contents).map_err(refused)?;
        bytes.truncate(contents.program_bytes);
        let (has_parts, run) = (contents.about.has_parts, contents.run);
        Ok(Self { name: name.to_owned(), hash: contents.hash, bytes, has_parts, run })
    }

    pub(crate) fn program(&self) -> Program {
        Program::go(&self.hash)
    }

    /// Writes the program with a run beside its file, and returns the new file's name. A failure is
    /// only a warning, since the link is printed too.
    pub(crate) fn save_with(&self, link: &str) -> Option<String> {
        let stem = self.name.rsplit_once('.').map_or(&*self.name, |(stem, _)| stem);
        let name = format!("{stem}-failure{EXTENSION}");
        let written = fs::write(&name, with_section(&self.bytes, RUN, link));
        written.map_err(|error| terminal::note(format_args!("warning: {name}: {error}"))).ok()?;
        Some(name)
    }
}
