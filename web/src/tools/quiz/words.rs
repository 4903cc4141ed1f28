//! The status and the hint of the quiz.

use lockstep_core::lab::numbered::AnyBug;

use crate::shared::words::{Language, append_sentence, say, tr, words};
use crate::tools::quiz::{End, Quiz};

impl Language {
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

    /// Names the part of the protocol that contains `bug`.
    #[must_use]
    pub fn quiz_hint(self, bug: AnyBug) -> String {
        let areas = words(bug.lab()).areas(self);
        let area =
            areas.into_iter().find(|(_, bugs)| bugs.contains(&bug)).map_or("", |(area, _)| area);
        // Translators: {area} is a part of the protocol.
        say!(self, "Look at: {area}.")
    }
}
