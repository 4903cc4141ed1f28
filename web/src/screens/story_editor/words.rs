//! The story editor's texts.

use crate::shared::words::{Language, say};

impl Language {
    /// Labels the field for a moment's sentence.
    #[must_use]
    pub fn say_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "What to say at {time} s")
    }

    /// Returns the heading above the run's answers.
    #[must_use]
    pub fn answer_at(self, time_us: u64) -> String {
        let time = self.brief(time_us);
        say!(self, "Answer at {time} s")
    }

    /// Says since when an answer has held.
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

    /// States what holds at a time.
    #[must_use]
    pub fn stated_at(self, statement: &str, time_us: u64) -> String {
        let time = self.brief(time_us);
        // Translators: {statement} is a clause such as "n3 leads".
        say!(self, "{statement} at {time} s")
    }

    /// Labels an answer by its position.
    #[must_use]
    pub fn answer_number(self, nth: usize) -> String {
        let number = nth + 1;
        say!(self, "Answer {number}")
    }
}
