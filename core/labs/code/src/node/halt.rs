//! The reasons for which a server's code stops. A stopped server ignores events until it restarts.

use lockstep_sandbox::{Cause, Stop};
use lockstep_words::{English, Translator, say, text};

use super::Hint;
use crate::names;

/// The stop of a server's code.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Halt {
    /// The reason.
    pub reason: Reason,
    /// The line of the error. For a limit, it may be the first line of the handler that ran.
    pub line: Option<u32>,
    /// The file of that line, in a Go program.
    pub file: Option<&'static str>,
    /// The lines of the calls that led there, innermost first.
    pub callers: Vec<u32>,
    /// The cause behind the engine's words, if the error and its line show one.
    pub hint: Option<Hint>,
}

/// The reason for a [`Halt`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reason {
    /// An error, or a limit on one event.
    Sandbox(Cause),
    /// A limit on the server as a whole.
    Limit(Limit),
}

/// A limit on a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Limit {
    /// The fuel of recent events.
    Work,
    /// The fuel of the whole run.
    TotalWork,
    /// The number and size of recent messages.
    Messages,
    /// The size of the disk.
    Disk,
    /// The number of running timers.
    Timers,
    /// The number of fields, or of the log's entries.
    Fields,
}

impl From<Stop> for Halt {
    fn from(Stop { cause, line, file, callers }: Stop) -> Self {
        let file = file.as_deref().map(names::stored);
        Self { line, file, callers, ..Self::new(Reason::Sandbox(cause)) }
    }
}

impl From<Limit> for Reason {
    fn from(limit: Limit) -> Self {
        Self::Limit(limit)
    }
}

impl Halt {
    pub(super) const fn new(reason: Reason) -> Self {
        Self { reason, line: None, file: None, callers: Vec::new(), hint: None }
    }

    /// Tells whether both are the same error at the same line. The numbers in its text may differ.
    #[must_use]
    pub fn is_like(&self, other: &Self) -> bool {
        let words = |halt: &Self| halt.reason.predicate().replace(char::is_numeric, "");
        (self.file, self.line) == (other.file, other.line) && words(self) == words(other)
    }

    /// Says how the code has stopped, as the rest of a sentence that begins with the server's name.
    #[must_use]
    pub fn wording(&self, language: impl Translator) -> String {
        let wording = |line| Self::wording_of(language, &self.reason.predicate(), line);
        match self.file.zip(self.line) {
            Some((file, line)) => format!("{} ({file}:{line})", wording(None)),
            None => wording(self.line.map(u64::from)),
        }
    }

    /// Does the same for a [predicate](Reason::predicate), which is all that a trace event has.
    #[must_use]
    pub fn wording_of(language: impl Translator, predicate: &str, line: Option<u64>) -> String {
        let stopped = match predicate.strip_prefix(&thrown(English, "")) {
            Some(error) => thrown(language, error),
            None => language.translate(predicate).to_owned(),
        };
        match line {
            Some(line) => say!(language, "{stopped} (line {line})", stopped, line),
            None => stopped,
        }
    }
}

impl Reason {
    /// Says in English what a server did, as the rest of a sentence that begins with its name.
    #[must_use]
    pub fn predicate(&self) -> String {
        match self {
            Self::Sandbox(Cause::Thrown(error)) => return thrown(English, error),
            Self::Sandbox(Cause::Fuel) => {
                text!("did not finish one event within its limit on work")
            }
            Self::Sandbox(Cause::Depth) => text!("nested its calls or values too deeply"),
            Self::Sandbox(Cause::Memory) => text!("used up its 16 MB of memory"),
            Self::Sandbox(Cause::Output) => {
                text!("sent, saved and printed over 256 KB in one event")
            }
            Self::Sandbox(Cause::Trap) => text!("broke the JavaScript engine or the node API"),
            Self::Sandbox(Cause::NoEngine) => {
                text!("could not start: the JavaScript engine is missing")
            }
            Self::Sandbox(Cause::Busy) => {
                text!("kept running without waiting, and time passes only while goroutines wait")
            }
            Self::Sandbox(Cause::GoMemory) => text!("used up its 64 MB of memory"),
            Self::Sandbox(Cause::NoFile) => text!("could not start: its .wasm file is not open"),
            Self::Limit(Limit::Work) => text!("kept computing for too many events in a row"),
            Self::Limit(Limit::TotalWork) => text!("used up the work that a node has for one run"),
            Self::Limit(Limit::Messages) => {
                text!("kept sending over 1,000 messages or 1 MB a second")
            }
            Self::Limit(Limit::Disk) => text!("saved more than the 1 MB that its disk holds"),
            Self::Limit(Limit::Timers) => text!("had more than 1,000 timers running"),
            Self::Limit(Limit::Fields) => {
                text!("showed more than 32 fields or 100,000 log entries")
            }
        }
        .to_owned()
    }
}

fn thrown(language: impl Translator, error: &str) -> String {
    // Translators: This follows a server's name. {error} is a JavaScript error message.
    say!(language, "stopped with {error}", error)
}
