//! Writing: one makes a story where one tells it.
//!
//! One goes to a moment and writes: the strip is the form, and each sentence hangs on the timeline
//! at its time. What is written is in the run at once, so it is kept, shared and told like any
//! other story. The run answers before its author asks: beside each question stands what it will
//! say.
//!
//! - `update`: what an action does;
//! - `notes`: changes to what is said, which keep it whole;
//! - `asking`: what the run can be asked, and what it answers;
//! - `faults`: faults that become part of the story's run;
//! - `view`: the strip as a form, and what stands below the picture;
//! - `course`: the timeline, on which the sentences hang;
//! - `panel`: what the class can be asked;
//! - `words`: what is said around that, in every language.

pub(crate) mod asking;
pub(crate) mod course;
pub(crate) mod faults;
pub(crate) mod notes;
pub(crate) mod panel;
#[cfg(test)]
mod tests;
pub(crate) mod update;
pub(crate) mod view;
pub(crate) mod words;

use std::rc::Rc;

use lockstep_core::lab::Timed;
use lockstep_core::scenario::{Caption, Scenario, Wording};
use lockstep_core::sim::time::Moment;

use crate::screens::story_editor::asking::Asking;
use crate::screens::story_editor::notes::Slot;
use crate::shared::run::Run;
use crate::shared::words::Language;

/// The id of the field for the sentence.
pub(crate) const SENTENCE_FIELD: &str = "write-sentence";

/// What somebody is writing.
#[derive(Clone, Debug, Default)]
pub struct Author {
    /// What the page shows of it.
    pub stage: Stage,
    /// The language in which it was begun. A text that is not written in the other one yet is this
    /// one's.
    pub first: Language,
    /// What is being asked of the class.
    pub asking: Option<Asking>,
    /// The sentence that is in hand.
    pub dragged: Option<Dragged>,
    /// What was there before each change, the last one at the end.
    pub undo: Vec<Draft>,
    /// What is being typed: that is one change.
    pub typing: Option<Typing>,
    /// Whether somebody else has written the story that was begun with. Where a sentence of it is
    /// changed, what it said in the other language is no longer meant.
    pub is_borrowed: bool,
    /// What the author has written in the other language.
    pub translated: Vec<(Field, Moment)>,
    /// Where the author was before the preview.
    pub left_at: Option<Moment>,
    /// Whether the form shows the answers to the story's questions.
    pub answers: Answers,
}

/// The visibility of answers in the form. It lasts until another run is opened.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Answers {
    /// The form has not been opened for this run.
    #[default]
    Undecided,
    /// The story was received and asks questions, so its reader may still want to guess.
    Hidden,
    /// The story is the user's own, or the user has asked for its answers.
    Shown,
}

/// What the page shows of what is written.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Stage {
    /// Nothing is written.
    #[default]
    Closed,
    /// The form.
    Form,
    /// The story, as the class will see it.
    Preview,
}

/// A sentence that is dragged along the timeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Dragged {
    /// Its place in the list.
    pub nth: usize,
    /// Where the pointer took it, in microseconds.
    pub held_us: u64,
    /// Where it is now.
    pub at_us: u64,
}

/// A text that is typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Typing {
    /// Which.
    pub field: Field,
    /// At which moment of the run.
    pub at: Moment,
    /// In which language.
    pub language: Language,
}

/// A text of the form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Field {
    /// The title of the story.
    Title,
    /// The sentence at this moment.
    Sentence,
    /// The author's own question.
    Question,
    /// One of the answers to it.
    Answer(usize),
}

/// All that an author has written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Draft {
    title: Wording,
    captions: Rc<[Caption]>,
    /// The whole run, if the change was a fault.
    run: Option<Box<Scenario>>,
}

/// Something that an author does.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// The form opens, or closes.
    Write(bool),
    /// The form opens on an empty run of the same lab.
    New,
    /// The exercise editor opens on this run.
    MakeExercise,
    /// The form stops hiding the answers of a received story.
    ShowAnswers,
    /// The story is shown as the class will see it.
    Preview,
    /// A text, as it stands.
    Type(Field, String),
    /// The cursor goes to a time, in microseconds.
    Seek(u64),
    /// The cursor goes to a sentence.
    GoTo(usize),
    /// The cursor goes there too, and the sentence is taken in hand, by a pointer that is at a
    /// time.
    Hold(usize, u64),
    /// The pointer is at another time.
    Drag {
        /// In microseconds.
        time_us: u64,
        /// What times are rounded to.
        step_us: u64,
    },
    /// It is let go.
    Let,
    /// A sentence goes so many microseconds on, or back.
    Shift(usize, i64),
    /// A sentence is taken away.
    Drop(usize),
    /// The last change is taken back.
    Undo,
    /// The questions for the class open, or close.
    Ask(bool),
    /// The form for the author's own question opens.
    AskOwn,
    /// The class is asked this query; once more: no longer.
    Choose(String),
    /// The question is answered at another time, in microseconds.
    Answer(u64),
    /// The cursor goes to where the answer becomes so, and back.
    Look,
    /// The author writes a question, or chooses one again.
    Own(bool),
    /// Another answer is the right one.
    Right(usize),
    /// There is one more answer to write.
    More,
}

/// What only the page can do.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
    /// Tell the run as a story, from where it is.
    Tell,
    /// Put the focus into the sentence.
    Focus,
    /// Open this run as a new story.
    Open(Box<Scenario>),
    /// Replace the story's run, and keep the form as it is.
    Replace(Box<Scenario>),
    /// Open the exercise editor. These are the choices from before the author's first fault.
    MakeExercise(Vec<Timed>),
}

impl Author {
    /// Whether the form is open.
    #[must_use]
    pub fn writes(&self) -> bool {
        self.stage == Stage::Form
    }

    /// Tells whether the form must not give away how the story goes on.
    #[must_use]
    pub fn hides_answers(&self) -> bool {
        self.answers == Answers::Hidden
    }

    /// Closes the form. Opening it again does not reveal hidden answers.
    pub fn close(&mut self) {
        *self = Self { answers: self.answers, ..Self::default() };
    }

    /// Returns a field's value and its grey placeholder. The placeholder is the text in the other
    /// stored language, if this one has none yet. A language without a slot edits the shown text.
    #[must_use]
    pub fn shown<'a>(
        &self,
        run: &Run,
        field: Field,
        text: &'a Wording,
        language: Language,
    ) -> (&'a str, &'a str) {
        if self.typing == Some(Typing { field, at: run.scene.moment, language }) {
            return (notes::as_typed(text, language), "");
        }
        let own = language.text(text);
        let slots = [language, self.first].map(Slot::of);
        let is_translating = slots[0] != slots[1] && !slots.contains(&Slot::Both);
        let is_own = !is_translating || text.english != text.indonesian || own != text.english;
        if is_own { (own, "") } else { ("", own) }
    }
}
