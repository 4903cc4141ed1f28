//! Detects misspelt field names.
//!
//! Some fields are optional, and extra fields are allowed. Without this module a misspelt optional
//! field would be ignored, and the history checked without the value that shows a violation.
//! Any other unknown field of an operation that lacks an optional one is named on standard error.

/// An optional field, and the other names that people give it.
pub(super) struct Optional {
    /// The correct name.
    pub name: &'static str,
    synonyms: &'static [&'static str],
}

/// The answer of an operation in JSON.
pub(super) const ANSWER: Optional = Optional {
    name: "answer",
    synonyms: &["output", "out", "result", "response", "reply", "return", "returned", "value"],
};

/// The outcome of an operation in JSON.
pub(super) const OUTCOME: Optional =
    Optional { name: "outcome", synonyms: &["status", "state", "result", "ok", "success"] };

/// The value of one of Jepsen's events.
#[cfg(feature = "formats")]
pub(super) const VALUE: Optional =
    Optional { name: "value", synonyms: &["v", "val", "input", "output", "result", "answer"] };

impl Optional {
    /// Tells whether `field` is this name, ignoring case and up to one typo per three letters.
    pub(super) fn is_misspelt_as(&self, field: &str) -> bool {
        let typos = self.name.len() / 3;
        let field = field.trim().to_lowercase();
        field.len() <= 2 * self.name.len() && strsim::osa_distance(&field, self.name) <= typos
    }

    /// Tells whether `field` is another common name for this one.
    pub(super) fn has_synonym(&self, field: &str) -> bool {
        self.synonyms.iter().any(|synonym| synonym.eq_ignore_ascii_case(field))
    }

    /// Describes the error of writing `field` in place of this one.
    pub(super) fn error_message(&self, field: &str) -> String {
        let name = self.name;
        format!("unknown field `{}`, and no `{name}`: did you mean `{name}`?", field.escape_debug())
    }
}
