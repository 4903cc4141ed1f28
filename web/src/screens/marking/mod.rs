//! Marking: a lecturer chooses an exercise, a challenge or a list, adds the hand-ins, and gets a
//! table.
//!
//! The web worker reads the files and runs the links ([`crate::shared::worker::marking`]). The page
//! keeps the class and builds the table from it, with the same code as the command line. Nothing is
//! stored: the hand-ins are gone when the page closes.
//!
//! - `files`: reading of chosen and dropped files and folders;
//! - `list`: the marking of a list;
//! - `update`: action handling;
//! - `view`: rendering;
//! - `words`: the texts, in every language.

pub(crate) mod files;
mod list;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::exercise::{Assignment, BuiltIn};
use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;
use lockstep_core::list::List;
use lockstep_core::marking::read::{Layout, Pick, ReadError, Role};
use lockstep_core::marking::{
    Class, CodeTest, Group, ListRefusal, Refusal, Table, untranslated_scenario,
};

use crate::screens::marking::list::Listed;
use crate::shared::worker::Answer;
use crate::shared::worker::marking::{Job, Upload};

/// The id of the part that scrolls.
const BODY: &str = crate::screens::catalogue::BODY;
/// The id of the field for pasted hand-ins.
const PASTE_FIELD: &str = "marking-paste";
/// The id of the link that was watched last.
const WATCHED: &str = "marking-watched";

/// The start of a text that chooses a challenge, before its name.
const CHALLENGE_PREFIX: &str = "challenge=";

/// The state of marking one class.
#[derive(Debug, Default)]
pub struct Marking {
    /// The chosen task. For a list, it is that of the column that is shown alone.
    task: Option<Task>,
    list: Option<Listed>,
    /// The text in the field for the exercise's link.
    exercise_text: String,
    /// The reason why the last choice of an exercise was not taken.
    rejection: Option<Rejection>,
    /// The task that the hand-ins match, while none is chosen.
    proposal: Option<Proposal>,
    /// The text in the field for a challenge's first seed.
    seed_text: String,
    /// The text in the field for its number of runs.
    runs_text: String,
    /// The link whose code is being tested, and the number of runs that it has passed.
    tested: Option<(String, u64)>,
    /// The text in the field for hand-ins.
    pasted: String,
    paste_count: usize,
    /// Every file and pasted text, in the order given.
    inputs: Vec<Input>,
    class: Class,
    /// The table of `class`; empty while no task is chosen.
    table: Table,
    /// Whether the web worker has a batch of links.
    is_judging: bool,
    /// Whether the task or its seeds have changed since that batch was sent.
    is_batch_void: bool,
    is_stopped: bool,
    /// Whether the web worker's last job has failed.
    has_failed: bool,
    /// Whether the form for more hand-ins is open above the table.
    is_adding: bool,
    unfolded: Vec<Group>,
    /// The source of the row that was watched last.
    watched: Option<String>,
    /// Whether another view is shown.
    is_away: bool,
}

/// The thing that hand-ins are marked against.
#[derive(Debug)]
enum Task {
    Exercise(Box<Exercise>),
    Code(CodeTest),
}

/// A built-in task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Proposal {
    Exercise(BuiltIn),
    Challenge(Challenge),
}

/// The chosen exercise. Its lab is loaded.
#[derive(Debug)]
struct Exercise {
    assignment: Assignment,
    /// The link that is handed out, without `#`.
    link: String,
}

/// The reason why a link or file is not taken as the exercise.
#[derive(Debug, PartialEq, Eq)]
enum Rejection {
    Refused(Refusal),
    List(ListRefusal),
    /// The file is no scenario. The web worker has put the reason into words.
    BadFile(String),
}

/// A file, folder or pasted text.
#[derive(Debug, PartialEq, Eq)]
struct Input {
    name: String,
    status: Status,
    kept: Option<Kept>,
}

/// An input with tables. It is kept so that it can be read again with other columns.
#[derive(Debug, PartialEq, Eq)]
struct Kept {
    /// Its number among the class's files.
    file: usize,
    upload: Upload,
    bytes: Vec<u8>,
    layouts: Vec<Layout>,
}

/// The result of reading an input.
#[derive(Debug, PartialEq, Eq)]
enum Status {
    /// The web worker has not answered yet.
    Reading,
    /// It holds this many entries.
    Read(usize),
    /// The same file was added before.
    Repeated,
    /// It is an exercise's file, with this link.
    Exercise(String),
    Refused(ReadError),
    /// The browser or the web worker could not read it.
    Failed,
}

/// An input of marking.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Shows marking for an exercise, given by its link or built-in name, for a list's link, or for
    /// a [challenge](challenge_text). The hand-ins of another task are put away.
    Open(String),
    /// The text in the field for the exercise's link has changed.
    TypeExercise(String),
    /// An exercise is chosen, by its link or built-in name; or a list, or a
    /// [challenge](challenge_text).
    Choose(String),
    /// An exercise is chosen by the bytes of its file.
    ChooseFile(Vec<u8>),
    /// The first seed for a chosen challenge has been drawn.
    Drawn(Challenge, u64),
    /// The text in the field for the first seed has changed.
    TypeSeed(String),
    /// The text in the field for the number of runs has changed.
    TypeRuns(String),
    /// The code is tested again, with the numbers in these two fields.
    UseSeeds,
    /// Another exercise is to be chosen. The hand-ins stay.
    ChangeExercise,
    /// The text in the field for hand-ins has changed.
    TypeHandIns(String),
    /// The text in that field is added.
    AddPasted,
    /// A file is added: its name, and its bytes unless the browser cannot read it.
    AddFile(String, Option<Vec<u8>>),
    /// A folder is added: its name, the path and size of each file, and their bytes in that order.
    AddFolder(String, Vec<(String, usize)>, Vec<u8>),
    /// The folder with this name is too large to be added.
    RefuseFolder(String),
    /// A table's column is chosen.
    Correct {
        /// The number of the table's file among the class's.
        file: usize,
        /// The table's source.
        table: String,
        /// The thing that the column holds.
        role: Role,
        /// The column; `None` leaves the choice to the reader.
        pick: Option<Pick>,
    },
    /// The form for more hand-ins opens or closes.
    ToggleAdding,
    /// All hand-ins are removed.
    Clear,
    /// Marking stops, or continues.
    ToggleStop,
    /// A group shows all its rows, or only the first few.
    ToggleFold(Group),
    /// A list's column with this index is shown alone, or all are shown.
    ShowColumn(Option<usize>),
    /// The link of the row with this source is followed.
    Watch(String),
    /// The table is saved as CSV.
    Save,
    /// The table is printed.
    Print,
    /// The web worker has answered a job.
    Done(Box<Job>, Answer),
}

/// Work that marking needs from the rest of the page.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// Show marking in place of the run.
    Show,
    /// Send a job to the web worker.
    Work(Job),
    /// Apply [`Action::Choose`] to this link, once its lab is loaded.
    Choose(String),
    /// Draw a seed for [`Action::Drawn`].
    DrawSeed(Challenge),
    /// Offer a text as a file.
    Save { name: String, text: String },
    /// Print the page.
    Print,
    /// Put the focus on the element with this id.
    Focus(&'static str),
}

/// Returns the text with which [`Action::Open`] and [`Action::Choose`] name a challenge.
#[must_use]
pub fn challenge_text(challenge: Challenge) -> String {
    [CHALLENGE_PREFIX, challenge.name()].concat()
}

fn challenge_in(text: &str) -> Option<Challenge> {
    Challenge::named(text.strip_prefix(CHALLENGE_PREFIX)?)
}

impl Task {
    const fn is_code(&self) -> bool {
        matches!(self, Self::Code(_))
    }
}

impl Action {
    /// Lists the labs that must be loaded before this action: a goal cannot be parsed without one.
    pub(crate) fn labs(&self) -> Vec<Lab> {
        let (Self::Open(text) | Self::Choose(text)) = self else { return Vec::new() };
        let exercises = match List::read(text) {
            Some(Ok(list)) => {
                list.items.iter().filter_map(|it| it.target.untranslated_exercise()).collect()
            }
            _ => Vec::from_iter(untranslated_scenario(text)),
        };
        exercises.iter().map(|scenario| scenario.config.lab()).collect()
    }
}

impl Exercise {
    fn new(assignment: Assignment) -> Self {
        Self { link: assignment.handout().encode(), assignment }
    }
}

impl Marking {
    /// Tells whether the lecturer has left the table to watch a hand-in.
    pub(crate) const fn has_watched(&self) -> bool {
        self.watched.is_some()
    }

    fn exercise(&self) -> Option<&Exercise> {
        if let Some(Task::Exercise(exercise)) = &self.task { Some(exercise) } else { None }
    }

    const fn test(&self) -> Option<&CodeTest> {
        if let Some(Task::Code(test)) = &self.task { Some(test) } else { None }
    }

    /// Returns the list, if all its columns are shown.
    fn overview(&self) -> Option<&Listed> {
        self.list.as_ref().filter(|listed| listed.column.is_none())
    }

    /// Tells whether a task or a list is chosen.
    const fn has_choice(&self) -> bool {
        self.task.is_some() || self.list.is_some()
    }

    /// Counts the rows that are shown.
    fn student_count(&self) -> usize {
        self.list.as_ref().map_or(self.table.rows.len(), |listed| listed.table.rows.len())
    }

    /// Counts the results that are still to come, and all results. A list has one for each cell.
    fn progress(&self) -> (usize, usize) {
        let Some(listed) = &self.list else {
            return (self.table.group(Group::NotMarked).len(), self.table.rows.len());
        };
        let cells = || listed.table.rows.iter().flat_map(|row| &row.cells);
        (cells().filter(|cell| cell.group() == Group::NotMarked).count(), cells().count())
    }

    fn is_reading(&self) -> bool {
        self.inputs.iter().any(|input| input.status == Status::Reading)
    }
}
