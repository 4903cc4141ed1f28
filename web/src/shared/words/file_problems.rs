//! Error messages for scenario files: what is wrong, where, and what was expected. Only the web
//! worker reads files, so the page loads without these texts.

use lockstep_core::recording::{Cause, wording};
use lockstep_core::scenario::{ErrorKind, InputError, Kind, Position, Syntax};

use crate::shared::words::{Language, say, tr};

impl Language {
    /// Says what is wrong with a file, and where.
    #[must_use]
    pub fn file_problem(self, problem: &InputError) -> String {
        let InputError { place, wrong, position, instead } = problem;
        let wrong = match wrong {
            ErrorKind::NotText => self.not_text(),
            ErrorKind::NotJson(syntax) => self.syntax(*syntax).to_owned(),
            ErrorKind::UnknownField => tr!(self, "unknown field").to_owned(),
            ErrorKind::BelongsInFeatures => {
                self.translate_marked(ErrorKind::IN_FEATURES_TEXT).to_owned()
            }
            ErrorKind::NotA(kind) => {
                let kind = self.kind(*kind);
                // Translators: {kind} is a noun phrase, such as "a whole number".
                say!(self, "must be {kind}")
            }
            other => self.wrong(other),
        };
        let wrong = self.suggesting(&wrong, instead);
        let problem = if place == "file" { wrong } else { self.with_label(place, &wrong) };
        match position {
            Some(Position { line, column }) => {
                say!(self, "line {line}, column {column}: {problem}")
            }
            None => problem,
        }
    }

    /// Says that a file cannot be decoded, and what to do about it.
    pub(crate) fn not_text(self) -> String {
        wording::cause(self, &Cause::NotText)
    }

    fn syntax(self, syntax: Syntax) -> &'static str {
        match syntax {
            Syntax::Colon => tr!(self, "a field name must be followed by a colon and a value"),
            Syntax::Capital => tr!(self, "true, false and null must be lowercase"),
            Syntax::More => tr!(self, "unexpected text after the scenario; a file holds only one"),
            Syntax::Unexpected => {
                tr!(self, "unexpected text here")
            }
            Syntax::Empty
            | Syntax::OpenObject
            | Syntax::OpenList
            | Syntax::OpenText
            | Syntax::OpenComment
            | Syntax::Comma
            | Syntax::Value
            | Syntax::Unquoted
            | Syntax::CurlyQuote
            | Syntax::Escape
            | Syntax::Number
            | Syntax::TooDeep => self.translate_marked(syntax.english()),
        }
    }

    fn kind(self, kind: Kind) -> &'static str {
        match kind {
            Kind::Version => {
                tr!(self, "1, the format version")
            }
            Kind::Milliseconds => {
                tr!(self, "a whole number of milliseconds, such as 500 or “500ms”")
            }
            Kind::Clock => tr!(self, "either rate, such as 1.5, or jump, such as “-20ms”"),
            Kind::Time => tr!(self, "a time with its unit, such as “150ms” or “1.2s”"),
            Kind::Moment => tr!(
                self,
                "a time with its unit, such as “1.2s”, or “1.2s+3” (after three steps at that \
                 time)",
            ),
            Kind::TimeRange => tr!(self, "two times such as [“5ms”, “15ms”]"),
            Kind::Node => {
                tr!(self, "the name of a node, such as “n1”")
            }
            Kind::Message => tr!(self, "the name of a message, such as “n1>n3#17”"),
            Kind::Link => {
                tr!(self, "two nodes such as [“n1”, “n3”]")
            }
            Kind::Place => tr!(
                self,
                "a place such as “jakarta”, or a name of at most 24 letters from a to z, digits, - \
                 and _",
            ),
            Kind::Sides => tr!(self, "two lists of nodes such as [[“n2”], [“n3”, “c1”]]"),
            Kind::Operation => tr!(self, "one of put, get, append, cas, with its arguments"),
            Kind::Date => {
                tr!(self, "a date such as “2020-11-02”")
            }
            Kind::WebPage => tr!(self, "a web address, such as “https://example.org/report”"),
            Kind::Line => tr!(self, "a cache line such as “x”"),
            Kind::Address => {
                tr!(self, "a word such as “x”, or “x.1” for the second word of line x")
            }
            Kind::Object
            | Kind::List
            | Kind::Text
            | Kind::Number
            | Kind::Boolean
            | Kind::Probability
            | Kind::Choice
            | Kind::Factor
            | Kind::Digest
            | Kind::Order
            | Kind::Task
            | Kind::Access => self.translate_marked(kind.english()),
        }
    }
}
