//! A Go program in place of the editor's text. Its test and its failures are the editor's.
//!
//! A file is read by the page, metered by the web worker and compiled by the browser. The page
//! keeps one program, and stores none. A link has only its hash, and so asks for the file.
//!
//! `update` and `view` are in a chunk of their own.

pub(crate) mod update;
pub(crate) mod view;

use std::rc::Rc;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::labs::code::part::Selection;
use lockstep_core::scenario::Scenario;
use web_sys::File;

use crate::shared::worker::Answer;

#[derive(Debug, Default)]
pub struct State {
    /// The program of the open run, if that is in Go.
    pub(super) running: Option<Program>,
    /// The links of failed runs. They outlast a program, so that its next build is tried on them.
    pub(super) failures: Vec<String>,
    /// The file of source code that the user has chosen, and the step at which they did.
    pub(super) chosen_file: Option<(&'static str, u64)>,
    /// The parts of a course's lab that are tested. The choice outlasts a program too.
    selection: Selection,
    loaded: Option<Binary>,
    /// The file that is being metered or compiled.
    arriving: Option<Binary>,
    /// The name of the last file, if it was refused, and the reason.
    refused: Option<(String, Problem)>,
}

/// A program's file.
#[derive(Debug, Default)]
struct Binary {
    name: String,
    hash: String,
    /// The file without its run.
    bytes: Vec<u8>,
    /// Each file of its source code, by the name that a run gives it.
    sources: Vec<(&'static str, Rc<str>)>,
    /// The link of the run that it opens with.
    link: Option<String>,
    /// The challenge that it is tested in otherwise.
    challenge: Option<Challenge>,
    /// Whether it is a course's Raft that can be tested part by part.
    has_parts: bool,
}

#[derive(Debug)]
enum Problem {
    /// The meter has given this reason.
    Refused(String),
    NoWorker,
    NotCompiled,
    /// The run is not one of this program, whose hash this is.
    OtherProgram(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Open(File),
    /// The file of this name has been read.
    Read(String, Vec<u8>),
    /// The web worker has answered for this file.
    Metered(Vec<u8>, Answer),
    /// The browser has compiled the program, or has failed to.
    Compiled(bool),
    /// Opens a run of the same program in another challenge.
    Choose(Challenge),
    /// Tests these parts of a course's lab.
    Select(Selection),
    /// Shows a file of the source code, while the run is at this step.
    ShowFile(&'static str, u64),
    /// Saves the program with the open run.
    Save,
    /// Saves it with the run of this link.
    SaveWith(String),
}

/// An effect for the browser to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    Read(File),
    Compile { hash: String, metered: Vec<u8> },
    Download { name: String, bytes: Vec<u8> },
}

/// A request to the rest of the page.
#[derive(Debug)]
pub(crate) enum Request {
    Browser(Task),
    /// Show that a file is being opened, and give it to the web worker.
    Meter(Vec<u8>),
    /// Open the run of a link.
    Replay(String),
    /// Open a run without faults, and with `true` begin the test.
    Begin(Box<Scenario>, bool),
    /// Answer with [`Action::SaveWith`].
    Link,
}

impl State {
    /// Tells whether the program with this hash is loaded.
    pub(crate) fn has(&self, hash: &str) -> bool {
        self.loaded.as_ref().is_some_and(|binary| binary.hash == hash)
    }

    pub(crate) const fn has_files(&self) -> bool {
        self.loaded.is_some()
    }

    /// Returns the chosen parts, if the program of the open run has parts.
    pub(super) fn parts(&self) -> Option<Selection> {
        self.running.as_ref().and(self.loaded_parts())
    }

    fn loaded_parts(&self) -> Option<Selection> {
        self.loaded.as_ref()?.has_parts.then_some(self.selection)
    }

    /// Returns a file of the source code, or an empty text.
    pub(super) fn source(&self, file: &str) -> &str {
        let mut sources = self.loaded.iter().flat_map(|binary| &binary.sources);
        sources.find(|(name, _)| *name == file).map_or("", |(_, text)| text)
    }
}
