//! The quiz in words.

use lockstep_core::lab::numbered::AnyBug;

use crate::quiz::{End, Quiz};
use crate::words::{Language, append_sentence, choose, say, words};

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
    pub const fn quiz(self, word: QuizWord) -> &'static str {
        match word {
            QuizWord::Title => choose!(self, "Find the planted bug", "Temukan bug yang ditanam"),
            QuizWord::Which => choose!(self, "Which bug is it?", "Bug yang mana?"),
            QuizWord::Choose => choose!(self, "choose…", "pilih…"),
            QuizWord::Answer => choose!(self, "Submit", "Jawab", context = "give an answer"),
            QuizWord::Hint => choose!(self, "Hint", "Petunjuk"),
            QuizWord::GiveUp => choose!(self, "Give up", "Menyerah"),
            QuizWord::Again => choose!(self, "Another bug", "Bug lain"),
            QuizWord::Name => choose!(self, "Name the bug", "Tebak bug-nya"),
            QuizWord::Broken => {
                choose!(self, "A check fails: something is broken.", "Ada uji yang dilanggar.",)
            }
        }
    }

    /// How the search stands.
    #[must_use]
    pub fn quiz_status(self, quiz: &Quiz) -> String {
        let tries = quiz.tries;
        match (quiz.end, &quiz.broken) {
            (Some(End::Found), _) => {
                say!(self, "Right! Tries: {tries}.", "Benar! Percobaan: {tries}.")
            }
            (Some(End::GivenUp), _) => {
                choose!(self, "This was the bug:", "Inilah bug-nya:").to_owned()
            }
            (None, None) => {
                choose!(self, "No check has failed yet.", "Belum ada uji yang dilanggar.")
                    .to_owned()
            }
            (None, Some((check, _))) => {
                let check = check.map_or(self.linearizability(), |check| self.check(check));
                let time = self.seconds(quiz.broken_at_us().unwrap_or_default());
                let mut text =
                    say!(self, "{check} fails at {time} s.", "{check} dilanggar di {time} s.");
                if quiz.wrong.is_some() {
                    let no = choose!(self, "No, it is a different bug.", "Bukan bug itu.");
                    append_sentence(&mut text, no);
                }
                if tries > 0 {
                    append_sentence(
                        &mut text,
                        &say!(self, "Tries: {tries}.", "Percobaan: {tries}."),
                    );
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
        say!(self, "Look at: {area}.", "Perhatikan: {area}.")
    }
}
