//! What the page says around a story that is written.

use crate::shared::words::{Language, say, tr};

/// A fixed text around a story that is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AuthorWord {
    /// A button: the form opens.
    Write,
    /// A button: the form opens on an empty run.
    New,
    /// A button: the exercise editor opens.
    MakeExercise,
    /// How to inject a fault.
    FaultHint,
    /// In place of the questions of a received story.
    AnswersHidden,
    /// A button: the form shows the answers after all.
    ShowAnswers,
    /// A button: the form opens again, from the preview.
    WriteOn,
    /// A button: the story as the class will see it.
    Preview,
    /// A button: the questions for the class.
    Ask,
    /// A button: they close.
    Done,
    /// A button: the last change is taken back.
    Undo,
    /// The title of the story.
    Title,
    /// Beside the sentences on the timeline.
    Hint,
    /// The sentences on the timeline.
    Hung,
    /// A button: where the answer becomes so.
    Look,
    /// A button: back from there.
    LookBack,
    /// A button: the class is asked this no longer.
    AskNot,
    /// A button: the author writes a question.
    Own,
    /// A button: a question that the run can answer.
    OfRun,
    /// The author's question.
    Question,
    /// A button: one more answer.
    More,
    /// Which answer is right.
    Right,
    /// How to say that.
    MarkRight,
    /// What only the author sees.
    OnlyYou,
    /// When the run answers.
    When,
    /// How the class answers by tapping a server.
    TapsServer,
    /// The same with a client.
    TapsClient,
    /// The same with a button.
    Chooses,
}

impl Language {
    /// A fixed text around a story that is written.
    #[must_use]
    pub fn author(self, word: AuthorWord) -> &'static str {
        match word {
            AuthorWord::Write => tr!(self, "Write", context = "write a story"),
            AuthorWord::New => tr!(self, "New story"),
            AuthorWord::MakeExercise => tr!(self, "Make an exercise"),
            AuthorWord::FaultHint => tr!(self, "Tap a node to crash it, pause it or cut it off."),
            AuthorWord::AnswersHidden => tr!(
                self,
                "The answers are hidden, so that you can guess first. Show the answers to edit \
                 the questions.",
            ),
            AuthorWord::ShowAnswers => tr!(self, "Show the answers"),
            AuthorWord::WriteOn => tr!(self, "Back to writing"),
            AuthorWord::Preview => tr!(self, "Preview"),
            AuthorWord::Ask => tr!(self, "Ask the class"),
            AuthorWord::Done => tr!(self, "Done", context = "close the form"),
            AuthorWord::Undo => tr!(self, "Undo"),
            AuthorWord::Title => tr!(self, "Title"),
            AuthorWord::Hint => {
                tr!(self, "Tap a moment to add a caption.")
            }
            AuthorWord::Hung => {
                tr!(self, "Your captions and their times")
            }
            AuthorWord::Look => tr!(self, "Show me"),
            AuthorWord::LookBack => {
                tr!(self, "Back", context = "return from the answer")
            }
            AuthorWord::AskNot => tr!(self, "Do not ask"),
            AuthorWord::Own => tr!(self, "Write my own question"),
            AuthorWord::OfRun => {
                tr!(self, "Let the run give the answer")
            }
            AuthorWord::Question => tr!(self, "Your question"),
            AuthorWord::More => tr!(self, "Another answer"),
            AuthorWord::Right => tr!(self, "This one is right"),
            AuthorWord::MarkRight => {
                tr!(self, "Mark the right answer.")
            }
            AuthorWord::OnlyYou => tr!(self, "hidden in the story"),
            AuthorWord::When => tr!(self, "When the run answers"),
            AuthorWord::TapsServer => tr!(self, "The class taps a server, or “nobody”."),
            AuthorWord::TapsClient => tr!(self, "The class taps a client, or “nobody”."),
            AuthorWord::Chooses => {
                tr!(self, "The class chooses an answer.")
            }
        }
    }

    /// Where the sentence of a moment is written.
    #[must_use]
    pub fn say_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "What to say at {time} s")
    }

    /// Above the answers that the run will give.
    #[must_use]
    pub fn answer_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "Answer at {time} s")
    }

    /// Since when something has been so.
    #[must_use]
    pub fn since(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        // Translators: This stands below an answer, and says since when it has been true.
        say!(self, "since {time} s.")
    }

    /// Words a question that says when it is answered. Returns the texts before and after the time.
    #[must_use]
    pub fn asked_until(self, question: &str) -> [String; 2] {
        let (question, time) = (question.trim_end_matches(['?', '？']), '\0');
        // Translators: {question} has no question mark. {time} is a menu of times with their unit.
        let text = say!(self, "{question} at {time}?");
        let (before, after) = text.split_once(time).unwrap_or((&text, ""));
        [before, after].map(str::to_owned)
    }

    /// What will be so at a time.
    #[must_use]
    pub fn stated_at(self, statement: &str, time_us: u64) -> String {
        let time = self.brief(time_us);
        // Translators: {statement} is a clause such as "n3 leads".
        say!(self, "{statement} at {time} s")
    }

    /// A place among answers.
    #[must_use]
    pub fn answer_number(self, nth: usize) -> String {
        let number = nth + 1;
        say!(self, "Answer {number}")
    }
}
