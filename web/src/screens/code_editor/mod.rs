//! "Write your own": the editor beside a run of the user's code, and the test of that code.
//!
//! The editor's text and the run's program are two things. Typing changes only the text; Run and
//! Test open a run of it. The code of somebody's link is shown in place of the draft, and becomes
//! the draft only when it is edited.
//!
//! - `drafts`: the drafts with their earlier versions, and their place in the browser's storage;
//! - `hand_in`: the form that hands the code in;
//! - `list`: the challenges' names and addresses, for the doors that lead here;
//! - `marks`: the lines that the run is about;
//! - `test`: the dealing of a test's runs to web workers;
//! - `update`, `view`, `words`: as in every feature. `web/editor` has the editor itself.

pub mod drafts;
pub mod hand_in;
pub(crate) mod list;
mod marks;
mod test;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::{Challenge, Finding};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::sim::process::NodeId;

use crate::screens::code_editor::drafts::Record;
use crate::screens::code_editor::test::Test;
use crate::shared::run::Run;
use crate::shared::worker::Answer;
use crate::shared::worker::test::{Job, Subject, Tally};

/// The state of the editor. It stays when a run of another lab is opened.
#[derive(Debug)]
pub struct Writing {
    /// The challenge of the open run.
    pub challenge: Challenge,
    /// The user's work on each challenge.
    records: [Record; Challenge::ALL.len()],
    storage: Storage,
    /// The actions that wait for the storage to be read.
    waiting: Vec<Action>,
    /// The code of a link or a file, while it is shown in place of the draft.
    foreign: Option<String>,
    /// A number that grows whenever the text is replaced other than by typing.
    edition: u64,
    /// The finding with which the text stops as its nodes start.
    start_failure: Option<Finding>,
    /// The facts about the open run. `None` until it has been looked at.
    opened: Option<Opened>,
    test: Option<Test>,
    /// The number of tests so far. It tells a late reply from a current one.
    tests: u64,
    problem: Option<Problem>,
    drawer: Option<Drawer>,
    /// The node whose console is shown, or `None` for all.
    console: Option<NodeId>,
    /// The student number and the explanation for a hand-in. They are not stored.
    hand_in: HandIn,
    /// Whether a phone shows the run, and not the code.
    pub shows_run: bool,
}

/// The state of the browser's storage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Storage {
    Unread,
    Asked,
    Read,
}

/// The facts about the open run.
#[derive(Clone, Debug, Default)]
struct Opened {
    /// The session's revision and branch, for which the other fields hold.
    version: (u64, usize),
    /// The result of the test that opened it.
    outcome: Option<Outcome>,
    /// Its first failure, once the cursor has reached that.
    failure: Option<Failure>,
}

/// The first failed check of a run.
#[derive(Clone, Debug)]
struct Failure {
    finding: Finding,
    step: u64,
}

/// The result of a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// No run has failed.
    Passed(Tally),
    /// A run has failed.
    Failed {
        /// The run.
        subject: Subject,
        /// The number of its moves before it was shrunk.
        moves: usize,
    },
}

/// Something that went wrong, and is said above the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Problem {
    /// The editor's script could not be loaded.
    NoEditor,
    /// A web worker could not be started, or has failed.
    NoWorker,
    /// A file has more bytes than a program may have.
    LongFile(usize),
    /// A file is not UTF-8.
    NotText,
}

/// A panel below the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawer {
    /// The challenge's task.
    Task,
    /// The node API and its limits.
    Api,
    /// The nodes' consoles.
    Console,
}

/// An input to the editor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A challenge is opened with its draft.
    Choose(Challenge),
    /// The user has edited the text.
    Edit(String),
    /// The user has stopped typing.
    Rest,
    /// A file's bytes replace the draft.
    Load(Vec<u8>),
    /// The starter code replaces the draft.
    Reset,
    /// The earlier version with this index replaces the draft.
    Restore(usize),
    /// The editor shows the code of the open run, and not the draft.
    ShowRunCode,
    /// The editor shows the draft again.
    ShowDraft,
    /// The text is saved as a file.
    Save,
    /// A link to a run of the text is copied.
    CopyLink,
    /// Something about handing the text in.
    HandIn(hand_in::Action),
    /// A fault-free run of the text is opened and played.
    Run,
    /// A test begins.
    Test,
    /// A test that has passed goes on with further seeds.
    TestMore,
    /// The test ends.
    Stop,
    /// A web worker has done a job.
    Done(Box<Job>, Answer),
    /// The cursor goes to a step.
    GoTo(u64),
    /// The run plays from its start.
    Replay,
    /// A drawer opens, or closes if it is open.
    Toggle(Drawer),
    /// The console shows one node, or all.
    Console(Option<NodeId>),
    /// A phone shows the run, or the code.
    ShowRun(bool),
    /// Another tab has written to the storage.
    ChangedElsewhere,
    /// The storage has been read: at first, and after another tab has written to it.
    Recalled(Vec<Record>),
    /// The drafts have been written, as far as the browser allowed.
    Stored(Challenge, Record),
    /// The drafts that have just been read replace the starter code in the open run.
    Reopen,
    /// The editor's script could not be loaded.
    EditorMissed,
    /// The editor's script is requested again.
    LoadEditor,
}

/// Work for the browser.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    /// Load the editor's script.
    LoadEditor,
    /// Read all records, and report from now on when another tab writes one.
    Recall,
    /// Write a record.
    Store(Challenge, Record),
    /// Send [`Action::Rest`] after a while, unless this is asked for again.
    AwaitRest,
    /// Give a job to a web worker.
    Work(Box<Job>),
    /// End the web workers that are busy.
    StopWork,
}

/// Work for the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    Browser(Task),
    /// Open a run.
    Open(Box<Scenario>),
    /// Open a run in place of the open one, also in the browser's history.
    Replace(Box<Scenario>),
    /// Open the run of a link, and show a test's result with it.
    Report(String, Outcome),
    Play,
    Share,
    /// Offer a text as a file of this name.
    Download(String, String),
    /// Record that a challenge has been passed.
    Tick(Challenge),
    /// Copy the address of a hand-in's link.
    CopyHandIn(String),
    /// Offer a file of this name, with the address of a hand-in's link.
    SaveHandIn(String, String),
    /// Open marking for a challenge.
    Mark(Challenge),
}

impl Default for Writing {
    fn default() -> Self {
        Self {
            challenge: Challenge::Echo,
            records: Default::default(),
            storage: Storage::Unread,
            waiting: Vec::new(),
            foreign: None,
            edition: 0,
            start_failure: None,
            opened: None,
            test: None,
            tests: 0,
            problem: None,
            drawer: Some(Drawer::Task),
            console: None,
            hand_in: HandIn::default(),
            shows_run: false,
        }
    }
}

impl Writing {
    /// Returns the editor's text.
    #[must_use]
    pub fn text(&self) -> &str {
        self.foreign.as_deref().unwrap_or_else(|| self.draft())
    }

    /// Returns the editor's text as a program, unless it is too long.
    #[must_use]
    pub fn program(&self) -> Option<Program> {
        Some(Program::new(self.text())).filter(|program| program.check().is_ok())
    }

    /// Forgets the open run, because another takes its place.
    pub(crate) fn forget_run(&mut self) {
        self.opened = None;
    }

    fn draft(&self) -> &str {
        self.record().draft.as_deref().unwrap_or_else(|| self.challenge.starter())
    }

    const fn record(&self) -> &Record {
        &self.records[self.challenge as usize]
    }

    const fn record_mut(&mut self) -> &mut Record {
        &mut self.records[self.challenge as usize]
    }

    /// Tells whether the editor's text is the program of `run`.
    fn is_text_of(&self, run: &Run) -> bool {
        source_of(run) == self.text()
    }
}

/// Returns the code of a run.
fn source_of(run: &Run) -> &str {
    run.session.config().program().map_or("", |program| &program.source)
}
