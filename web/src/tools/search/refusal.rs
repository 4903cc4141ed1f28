//! The error messages for invalid conditions, with suggested alternatives.

use lockstep_core::scenario::{Kind, Problem, Wrong};

use crate::shared::words::{Language, say};

impl Language {
    /// Explains why a condition or a query is invalid, as a clause without a full stop.
    #[must_use]
    pub fn why_refused(self, Problem { wrong, instead, .. }: &Problem) -> String {
        let why = match wrong {
            Wrong::NeverAnswered(answer) => {
                say!(self, "the answer is never “{answer}”")
            }
            Wrong::NeverHappens(event) => say!(self, "“{event}” never happens in this lab"),
            Wrong::NotComparable(query) => {
                say!(self, "the answer to “{query}” is not a number")
            }
            Wrong::AfterCondition(rest) => {
                say!(self, "the condition ends before “{rest}”")
            }
            Wrong::NotA(Kind::Time) => say!(self, "the answer must be a time, such as 500ms"),
            Wrong::NotA(_) => {
                say!(self, "the answer must be a number")
            }
            other => self.wrong(other),
        };
        self.suggesting(&why, instead)
    }
}
