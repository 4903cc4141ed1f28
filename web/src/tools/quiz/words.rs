//! The quiz in words.

use lockstep_core::lab::numbered::AnyBug;

use crate::shared::words::{Language, append_sentence, say, tr, words};
use crate::tools::quiz::{End, Quiz};

/// A fixed text about the bug that is to be found.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuizWord {
    /// What it is called.
    Title,
    /// The list of rules.
    Which,
    /// Nothing is chosen.
    Choose,
    /// Gives the answer.
    Answer,
    /// Tells what the rule is about.
    Hint,
    /// Tells everything.
    GiveUp,
    /// Begins anew.
    Again,
    /// To where the answer is given.
    Name,
    /// A check has failed.
    Broken,
}

impl Language {
    /// A fixed text about the bug that is to be found.
    #[must_use]
    pub fn quiz(self, word: QuizWord) -> &'static str {
        match word {
            QuizWord::Title => tr!(self, "Find the planted bug"),
            QuizWord::Which => tr!(self, "Which bug is it?"),
            QuizWord::Choose => tr!(self, "choose…"),
            QuizWord::Answer => tr!(self, "Submit", context = "give an answer"),
            QuizWord::Hint => tr!(self, "Hint"),
            QuizWord::GiveUp => tr!(self, "Give up"),
            QuizWord::Again => tr!(self, "Another bug"),
            QuizWord::Name => tr!(self, "Name the bug"),
            QuizWord::Broken => {
                tr!(self, "A check fails: something is broken.")
            }
        }
    }

    /// How the search stands.
    #[must_use]
    pub fn quiz_status(self, quiz: &Quiz) -> String {
        let tries = quiz.tries;
        match (quiz.end, &quiz.broken) {
            (Some(End::Found), _) => {
                say!(self, "Right! Tries: {tries}.")
            }
            (Some(End::GivenUp), _) => tr!(self, "This was the bug:").to_owned(),
            (None, None) => tr!(self, "No check has failed yet.").to_owned(),
            (None, Some((check, _))) => {
                let check = check.map_or(self.linearizability(), |check| self.check(check));
                let time = self.seconds(quiz.broken_at_us().unwrap_or_default());
                let mut text = say!(self, "{check} fails at {time} s.");
                if quiz.wrong.is_some() {
                    let no = tr!(self, "No, it is a different bug.");
                    append_sentence(&mut text, no);
                }
                if tries > 0 {
                    append_sentence(&mut text, &say!(self, "Tries: {tries}."));
                }
                text
            }
        }
    }

    /// A hint.
    #[must_use]
    pub fn quiz_hint(self, bug: AnyBug) -> String {
        let areas = words(bug.lab()).areas(self);
        let area =
            areas.into_iter().find(|(_, bugs)| bugs.contains(&bug)).map_or("", |(area, _)| area);
        // Translators: {area} is a part of the protocol.
        say!(self, "Look at: {area}.")
    }
}
