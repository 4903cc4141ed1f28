//! The error messages for invalid conditions, with suggested alternatives.

use lockstep_core::scenario::{ErrorKind, InputError, Kind};

use crate::shared::words::{Language, say};

impl Language {
    /// Explains why a condition or a query is invalid, as a clause without a full stop.
    #[must_use]
    pub fn why_refused(self, InputError { wrong, instead, .. }: &InputError) -> String {
        let why = match wrong {
            ErrorKind::NeverAnswered(answer) => {
                say!(self, "the answer is never “{answer}”")
            }
            ErrorKind::NeverHappens(event) => say!(self, "“{event}” never happens in this lab"),
            ErrorKind::NotComparable(query) => {
                say!(self, "the answer to “{query}” is not a number")
            }
            ErrorKind::AfterCondition(rest) => {
                say!(self, "the condition ends before “{rest}”")
            }
            ErrorKind::NotA(Kind::Time) => say!(self, "the answer must be a time, such as 500ms"),
            ErrorKind::NotA(_) => {
                say!(self, "the answer must be a number")
            }
            other => self.wrong(other),
        };
        self.suggesting(&why, instead)
    }
}
