//! Finding the right story: by lab and topic, by a search, or by the week of a course.
//!
//! Pressing a topic in the catalogue is the same as typing its name. Each view has an address of
//! its own.
//!
//! - `catalogue`: labs, topics and stories, in teaching order;
//! - `entry`: a story, exercise, challenge or comparison as a line of a list;
//! - `register`: the registry of catalogue and course entries, lab by lab;
//! - `subjects`: the catalogue in the units that a student revises;
//! - `practised`: a story's question as practice asks it;
//! - `query`: the typed query, and the texts that it matches;
//! - `hits`: the search results and their order;
//! - `links`: the results that lead to the editor and to the view of logs;
//! - `absent`: the subjects that no story covers;
//! - `hints`: suggestions for a search without results;
//! - `progress`: the stories that the reader has seen, and their guesses;
//! - `update`: action handling;
//! - `view`: rendering;
//! - `words`: the texts, in every language.

mod absent;
mod entry;
mod hints;
mod hits;
mod links;
pub mod practised;
pub mod progress;
mod query;
mod register;
mod shelves;
mod subjects;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
mod words;

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::Story;

use crate::screens::catalogue::hits::Hits;
use crate::screens::catalogue::progress::Progress;
pub(crate) use crate::screens::catalogue::register::PRACTISED;
pub(crate) use crate::screens::catalogue::subjects::{Subject, SubjectName, subjects};
use crate::shared::words::Language;

/// The id of the search field.
pub(crate) const FIELD: &str = "find";
/// The id of what scrolls below it.
pub(crate) const BODY: &str = "found";
/// The most characters of a search.
const LONGEST_SEARCH: usize = 80;

/// Returns the name of the real outages' topic. A search for it lists them.
pub(crate) fn outages(language: Language) -> &'static str {
    language.translate(register::INCIDENTS.name)
}

/// What a person is looking for.
#[derive(Debug, Default)]
pub struct Find {
    /// What is shown in place of the story; `None`: the story is.
    pub shown: Option<Shown>,
    /// What the search has found.
    hits: Hits,
    /// Whether a link's search has found nothing, and is still to be repeated in Indonesian.
    /// Released versions searched both languages, so their links can have Indonesian words.
    pub(crate) awaits_indonesian: bool,
    /// The hit that is previewed, and that Enter plays.
    pub chosen: Option<Story>,
    /// The story that was opened from here last. Who comes back finds the focus on it.
    played: Option<Story>,
    /// The story that the reader returned from. If it has a planted bug, its list is expanded.
    returned_from: Option<Story>,
    /// The stories that the reader has seen, and their guesses.
    pub progress: Progress,
}

/// A view that takes the place of the run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Shown {
    /// The catalogue: every lab with its stories and exercises.
    Overview,
    /// What this text finds.
    Search(String),
    /// The weeks of a course.
    Course,
    /// The exercises, with the ways to practice and marking.
    Exercises,
    /// Practice questions.
    Practice,
    /// The marking of hand-ins.
    Marking,
    /// The comparison of protocols whose address has this fragment.
    Comparison(String),
    /// The logs of a real system.
    Logs,
    /// The list whose address has this fragment.
    List(String),
}

impl Shown {
    /// The search for a text; the overview if there is none.
    #[must_use]
    pub fn search(text: &str) -> Self {
        if text.trim().is_empty() {
            return Self::Overview;
        }
        Self::Search(text.chars().take(LONGEST_SEARCH).collect())
    }

    /// Its address, without `#`.
    #[must_use]
    pub fn fragment(&self) -> String {
        match self {
            Self::Overview => "find".to_owned(),
            Self::Search(text) => {
                format!(
                    "find={}",
                    String::from_iter(form_urlencoded::byte_serialize(text.as_bytes()))
                )
            }
            Self::Course => "course".to_owned(),
            Self::Exercises => "exercises".to_owned(),
            Self::Practice => "practice".to_owned(),
            Self::Marking => "marking".to_owned(),
            Self::Comparison(fragment) | Self::List(fragment) => fragment.clone(),
            Self::Logs => "logs".to_owned(),
        }
    }

    /// The view at such an address, if it is one.
    #[must_use]
    pub fn of_fragment(fragment: &str) -> Option<Self> {
        let (key, text) = form_urlencoded::parse(fragment.as_bytes()).next()?;
        match &*key {
            "find" => Some(Self::search(&text)),
            "course" => Some(Self::Course),
            "exercises" => Some(Self::Exercises),
            "practice" => Some(Self::Practice),
            "marking" => Some(Self::Marking),
            "logs" => Some(Self::Logs),
            "list" => Some(Self::List(fragment.to_owned())),
            "compare" => Some(Self::Comparison(fragment.to_owned())),
            _ => None,
        }
    }
}

/// Something that a person does to find a story.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// A link or the browser leads to a view.
    Show(Shown),
    /// The text in the search field has changed.
    Type(String),
    /// From a search or the course to the overview, and from there back to the story.
    Leave,
    /// A hit is pointed at, or has the focus.
    Choose(Story),
    /// A story is to be told.
    Play(Story),
    /// The chosen story is to be told. Without one, the first other result is opened.
    PlayChosen,
    /// The story that one learns after this one is to be told.
    PlayNext(Story),
    /// The link to a story is to be copied.
    CopyLink(Story),
    /// A story is to be told, and printed as a handout.
    PrintHandout(Story),
    /// The course is to be copied as text, with a link for each story and exercise.
    CopyCourse,
    /// What is shown is to be printed.
    Print,
    /// A new story is to be written.
    Write,
    /// A new exercise is to be made.
    MakeExercise,
    /// The search for a planted bug is to begin in this lab.
    FindBug(Lab),
    /// The reader's progress is to be forgotten.
    Forget,
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Tell a story.
    Play(Story),
    /// Go to the address with this fragment, as a click on a link does.
    GoTo(String),
    /// Put the focus on the element of this id.
    Focus(&'static str),
    /// Copy lines of text, some of them followed by a link with this fragment.
    Copy(Vec<(String, Option<String>)>),
    /// Print the page.
    Print,
    /// Open the editor on an empty run.
    Write,
    /// Open the exercise editor on a new run.
    MakeExercise,
    /// Begin the search for a planted bug in this lab.
    FindBug(Lab),
    /// Remove the reader's progress from the browser.
    Forget,
}
