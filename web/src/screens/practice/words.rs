//! The texts of practice.

use crate::shared::words::{Language, say};

impl Language {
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
