//! "Write your own": the editor beside a run of the user's code, and the test of that code.
//!
//! The editor's text is separate from the run's program. Typing changes only the text; Run and Test
//! open a run of it. The code of somebody's link is shown in place of the draft, and becomes the
//! draft only when it is edited. That of a hand-in does so only under its own student number.
//!
//! - `drafts`: the student's work in the store;
//! - `go`: the file and the source code of a Go program, which take the place of the editor;
//! - `hand_in`: the form that hands the code in;
//! - `list`: the challenges' names and addresses, for the links that open the editor;
//! - `marks`: the line markers that link the code to the run;
//! - `test`: the distribution of a test's runs among web workers;
//! - `update`, `view`, `words`: as in every feature. `web/editor` has the editor itself.

pub(crate) mod drafts;
pub mod go;
pub mod hand_in;
pub(crate) mod list;
mod marks;
mod test;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::exercise::student_key;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::moments::KeyMoment;
use lockstep_core::labs::code::part::{Selection, Verdicts};
use lockstep_core::labs::code::{Challenge, Finding, Part};
use lockstep_core::raft::store::Text;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::sim::process::NodeId;

use crate::screens::code_editor::drafts::Record;
use crate::screens::code_editor::test::Test;
use crate::shared::run::Run;
use crate::shared::words::Language;
use crate::shared::worker::Answer;
use crate::shared::worker::test::{Job, Subject, Tally};

/// The state of the editor. It is kept when a run of another lab opens.
#[derive(Debug)]
pub struct Writing {
    /// The challenge of the open run.
    pub challenge: Challenge,
    record: Record,
    /// The store's revision and the challenge for which `record` was read.
    source: Option<(u64, Challenge)>,
    /// Whether the editor's script has been asked for.
    has_asked_for_editor: bool,
    /// The code of a link or a file, while it is shown in place of the draft.
    foreign: Option<String>,
    /// The hand-in that was opened last.
    handed_in: Option<HandedIn>,
    /// A counter that is incremented when the text is replaced other than by typing.
    edition: u64,
    /// The error that halts a node at startup with the current text.
    start_failure: Option<Finding>,
    /// Derived data about the open run. `None` until `keep_up` has seen the run.
    opened: Option<Opened>,
    test: Option<Test>,
    /// The number of tests started so far, which identifies replies to an earlier test.
    tests: u64,
    problem: Option<Problem>,
    drawer: Option<Drawer>,
    /// The node whose console is shown, or `None` for all.
    console: Option<NodeId>,
    /// The text in the hand-in's field for the student number, while none is in use.
    number: String,
    /// Whether a phone shows the run instead of the code.
    pub shows_run: bool,
    pub go: go::State,
}

/// The code of a hand-in, and its author.
#[derive(Clone, Debug)]
struct HandedIn {
    own: HandIn,
    code: String,
    /// The code with the changes that were made under another number. They are not stored.
    edited: String,
    /// The version of it that has passed the test here, until that is stored.
    passed: Option<String>,
}

impl HandedIn {
    /// Tells whether a text is the code, with or without the changes.
    fn has_text(&self, text: &str) -> bool {
        text == self.code || text == self.edited
    }
}

/// Derived data about the open run.
#[derive(Clone, Debug, Default)]
struct Opened {
    /// The session's revision and branch for which the other fields are valid.
    version: (u64, usize),
    /// The result of the test that opened the run.
    outcome: Option<Outcome>,
    /// The run's first failure, once the cursor has reached it.
    failure: Option<Failure>,
    /// Whether the run is still on its way to the moment at which it opens.
    is_arriving: bool,
}

/// The first failed check of a run.
#[derive(Clone, Debug)]
struct Failure {
    finding: Finding,
    step: u64,
    /// The fields whose values the RPCs of a Raft in Go have dropped until then.
    dropped: Vec<Text>,
    /// The moments that lead to it, once they have been asked for.
    moments: Vec<KeyMoment>,
    /// The index of the selected one, while they are shown in place of the run.
    selected: Option<usize>,
}

/// The result of a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Outcome {
    Passed(Tally),
    /// The test of a Raft in Go was stopped, after so many of its first runs had all passed.
    PassedInParts(Tally, u64),
    Failed {
        subject: Subject,
        /// The number of the run's moves before shrinking.
        moves: usize,
    },
}

/// An error that is shown above the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Problem {
    NoEditor,
    /// A web worker has failed, or could not be started.
    NoWorker,
    /// A file of this many bytes exceeds the size limit for programs.
    LongFile(usize),
    /// A file is not text in a known encoding.
    NotText,
    /// The web worker has failed to decode a file.
    NotRead,
}

/// A panel. The console opens below the editor, and the others in place of the run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Drawer {
    Task,
    Api,
    Console,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Choose(Challenge),
    Edit(String),
    /// The user has stopped typing.
    Rest,
    /// Has the web worker decode a file's contents.
    Load(Vec<u8>),
    /// Replaces the draft with that file's text.
    Loaded(Answer),
    Reset,
    /// Replaces the draft with the earlier version at this index.
    Restore(usize),
    /// Deletes all earlier versions but the recent ones.
    DeleteOldVersions,
    /// Makes the code that was written without a number the student's own.
    Claim,
    /// Uses the number of the hand-in that is shown, and makes the text that student's draft.
    AddToMyWork,
    /// Shows the code of the open run instead of the draft.
    ShowRunCode,
    ShowDraft,
    Save,
    CopyLink,
    HandIn(hand_in::Action),
    Go(go::Action),
    /// Opens and plays a fault-free run of the text.
    Run,
    Test,
    /// Continues a passed test with further seeds.
    TestMore,
    Stop,
    /// A web worker has finished a job.
    Done(Box<Job>, Answer),
    /// Pauses, and shows the run at this step.
    GoTo(u64),
    Replay,
    /// Shows the failure's moments, and selects the one with this index, or else its key moment.
    Moment(Option<usize>),
    /// Opens a drawer, or closes it if it is open.
    Toggle(Drawer),
    /// Filters the console by node. `None` shows all nodes.
    Console(Option<NodeId>),
    /// Switches a phone between the run and the code.
    ShowRun(bool),
    EditorMissed,
    LoadEditor,
}

/// An effect for the browser to perform.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Task {
    LoadEditor,
    /// Send [`Action::Rest`] after a delay. Each request restarts the delay.
    AwaitRest,
    Work(Box<Job>),
    /// Terminate the busy web workers.
    StopWork,
    /// Meter a Go program's file in a web worker of the test, which can then reuse that memory.
    Meter(Vec<u8>, Language),
    Go(go::Task),
}

/// A request to the rest of the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    Browser(Task),
    /// Have the web worker decode a file, for [`Action::Loaded`].
    Decode(Vec<u8>),
    Open(Box<Scenario>),
    /// Open a run, replacing the current entry of the browser's history.
    Replace(Box<Scenario>),
    /// Open the run of a link, and show a test's result with it.
    Report(String, Outcome),
    Play,
    Share,
    /// Download a file, given its name and contents.
    Download(String, String),
    /// Copy the address of this hand-in link.
    CopyHandIn(String),
    /// Download a file with this name that holds the address of this hand-in link.
    SaveHandIn(String, String),
    Mark(Challenge),
}

impl Default for Writing {
    fn default() -> Self {
        Self {
            challenge: Challenge::Echo,
            record: Record::default(),
            source: None,
            has_asked_for_editor: false,
            foreign: None,
            handed_in: None,
            edition: 0,
            start_failure: None,
            opened: None,
            test: None,
            tests: 0,
            problem: None,
            drawer: Some(Drawer::Task),
            console: None,
            number: String::new(),
            shows_run: false,
            go: go::State::default(),
        }
    }
}

impl Writing {
    /// Returns the text in the editor: a link's code if one is shown, or else the draft.
    #[must_use]
    pub fn text(&self) -> &str {
        self.foreign.as_deref().unwrap_or_else(|| self.draft())
    }

    /// Returns the number of the student whose hand-in is shown, unless it is the one in use.
    pub(crate) fn other_author(&self) -> Option<&str> {
        let (text, it) = self.foreign.as_ref().zip(self.handed_in.as_ref())?;
        let is_other = student_key(&it.own.student) != student_key(&self.record.student);
        (it.has_text(text) && is_other).then_some(&it.own.student)
    }

    /// Returns the open run's Go program, or else the editor's text, unless that is too long.
    #[must_use]
    pub fn program(&self) -> Option<Program> {
        // A link's run may be of an older version, but a test is always of the newest.
        let hash = self.go.running.as_ref().and_then(|program| program.wasm.as_deref());
        let program = hash.map_or_else(|| Program::new(self.text()), Program::go);
        Some(program).filter(|program| program.check().is_ok())
    }

    /// Lists the versions of the code and of the explanation that the editor shows or offers.
    #[cfg(test)]
    pub(crate) fn texts_on_offer(&self) -> Vec<&String> {
        let Record { draft, earlier, explanations, .. } = &self.record;
        draft.iter().chain(earlier).chain(explanations).collect()
    }

    /// Tells whether the open run's choices are those of a test, and none is the user's.
    pub(crate) fn shows_tested_run(&self) -> bool {
        self.opened.as_ref().is_some_and(|it| it.outcome.is_some()) || self.explained().is_some()
    }

    /// Returns the parts in which the open program is tested, if it has parts.
    fn parts(&self) -> Option<Selection> {
        self.go.parts().filter(|_| self.challenge == Challenge::RaftStore)
    }

    /// Returns the verdicts of the parts: so far in the running test, or in the one whose result is
    /// open.
    fn verdicts(&self) -> Option<Verdicts> {
        let parts = self.parts()?;
        let (passed, subject, finding) = match (&self.test, self.opened.as_ref()) {
            (Some(test), _) => {
                let (found, finding) = (test.found.as_ref(), test.finding.as_ref());
                (test.passed_in_order(), found.map(|it| &it.subject), finding.map(|it| &it.0))
            }
            (_, Some(Opened { outcome: Some(Outcome::PassedInParts(_, passed)), .. })) => {
                (*passed, None, None)
            }
            (_, Some(Opened { outcome: Some(Outcome::Failed { subject, .. }), failure, .. })) => {
                let finding = failure.as_ref().map(|failure| &failure.finding);
                (parts.runs_before(subject.seed()?), Some(subject), finding)
            }
            _ => return None,
        };
        let part = subject.and_then(Subject::seed).map(|seed| Part::of_seed(seed).0);
        Some(parts.verdicts(0, passed, part.zip(finding)))
    }

    /// Discards the data derived from the open run. Called when another run opens.
    pub(crate) fn forget_run(&mut self) {
        self.opened = None;
    }

    /// Returns the failure whose moments are shown, with the index of the selected one.
    fn explained(&self) -> Option<(&Failure, usize)> {
        let failure = self.opened.as_ref()?.failure.as_ref()?;
        Some((failure, failure.selected?))
    }

    fn failure_mut(&mut self) -> Option<&mut Failure> {
        self.opened.as_mut()?.failure.as_mut()
    }

    /// Brings the run's side of the page into view.
    fn show_run(&mut self) {
        self.shows_run = true;
        self.drawer.take_if(|drawer| *drawer != Drawer::Console);
    }

    fn draft(&self) -> &str {
        self.record.draft.as_deref().unwrap_or_else(|| self.challenge.starter())
    }

    /// Tells whether the editor's text is the program of `run`.
    fn is_text_of(&self, run: &Run) -> bool {
        source_of(run) == self.text()
    }
}

fn source_of(run: &Run) -> &str {
    run.session.config().program().map_or("", |program| &program.source)
}
