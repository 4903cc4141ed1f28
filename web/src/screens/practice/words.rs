//! The texts of practice.

use crate::shared::words::{Language, say, tr};

/// A fixed text of practice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum PracticeWord {
    Title,
    Introduction,
    Privacy,
    Start,
    Topics,
    /// The name of the region with a question's texts.
    Context,
    PlantedBug,
    /// The text in place of a picture that is shown only after the answer.
    HeldBack,
    YourAnswer,
    Watch,
    Next,
    ShowScore,
    RepeatMistakes,
    AnotherRound,
    /// The button in a story that was opened from a round.
    Return,
}

impl Language {
    pub(super) fn practice(self, word: PracticeWord) -> &'static str {
        match word {
            PracticeWord::Title => {
                tr!(self, "Practice", context = "noun: practice questions")
            }
            PracticeWord::Introduction => tr!(
                self,
                "Choose a topic and answer ten questions. Each can be reasoned out, and a run \
                 shows the answer.",
            ),
            PracticeWord::Privacy => tr!(
                self,
                "Your latest answer to each question counts, here or in its story. Results are \
                 stored only in this browser.",
            ),
            PracticeWord::Start => tr!(self, "Start", context = "verb"),
            PracticeWord::Topics => tr!(self, "Topics"),
            PracticeWord::Context => tr!(self, "Situation and question"),
            PracticeWord::PlantedBug => tr!(self, "This run has a planted bug."),
            PracticeWord::HeldBack => tr!(
                self,
                "The picture would give the answer away. It appears once you have answered.",
            ),
            PracticeWord::YourAnswer => tr!(self, "Your answer"),
            PracticeWord::Watch => tr!(self, "Watch the run"),
            PracticeWord::Next => tr!(self, "Next question"),
            PracticeWord::ShowScore => tr!(self, "Show my score"),
            PracticeWord::RepeatMistakes => {
                tr!(self, "Repeat my mistakes")
            }
            PracticeWord::AnotherRound => tr!(self, "Another round"),
            PracticeWord::Return => tr!(self, "Back to practice"),
        }
    }

    /// Says how many of a topic's questions were last answered right, and how many wrongly.
    pub(super) fn topic_standing(self, right: usize, wrong: usize, all: usize) -> String {
        match (right, wrong) {
            (0, 0) => say!(self, "{all} questions"),
            _ => say!(self, "{all} questions: {right} right, {wrong} wrong"),
        }
    }

    pub(super) fn question_number(self, number: usize, all: usize) -> String {
        say!(self, "Question {number} of {all}")
    }

    pub(super) fn round_score(self, right: usize, all: usize) -> String {
        say!(self, "{right} of {all} right")
    }
}
