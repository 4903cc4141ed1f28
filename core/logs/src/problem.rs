//! The reasons why files give no recording.

use lockstep_histories::linearizability::format;
use serde::{Deserialize, Serialize};

/// A reason why files give no recording, with its place.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Problem {
    /// The file's name, if the problem lies in one file.
    pub file: Option<String>,
    /// The line, from 1, if it lies in one line.
    pub line: Option<usize>,
    /// The reason.
    pub cause: Cause,
}

/// A reason why a file, or a set of files, cannot be used.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Cause {
    /// The files have more than [`MAX_BYTES`](super::MAX_BYTES).
    TooLarge,
    /// A history or a line has more than [`MAX_WHOLE_BYTES`](super::MAX_WHOLE_BYTES).
    TooLargeAtOnce,
    /// The files have more than [`MAX_EVENTS`](super::MAX_EVENTS).
    TooManyEvents,
    /// The files name more than [`MAX_LANES`](super::MAX_LANES) nodes and clients.
    TooManyLanes,
    /// The file is empty.
    Empty,
    /// The file is a ZIP or tar archive.
    Archive,
    /// No reader knows the file's format.
    UnknownFormat,
    /// The file is binary, or UTF-16 without a byte order mark.
    NotText,
    /// The file is a trace, but in Python's notation instead of JSON.
    SingleQuotes,
    /// The files are of a known format, but hold no event and no operation.
    NoEvents,
    /// The logs are of two clusters, with these IDs.
    TwoClusters([String; 2]),
    /// The file's times cannot be put on the axis of the other files.
    OtherScale,
    /// The file is a history, and the named file already has one.
    SecondHistory(String),
    /// The file cannot be read, or breaks its format. The text is in English.
    Malformed(String),
    /// The logs are of two clusters: these nodes lead the same term, and no line connects them.
    TwoGroups([String; 2]),
    /// The file is the log of a test that has run no operation.
    NoOperations,
    /// The same, and the problem's line says that the test has crashed.
    TestCrashed,
}

impl Problem {
    /// Describes a line that breaks its format.
    pub(super) fn malformed(line: usize, what: impl Into<String>) -> Self {
        Self { file: None, line: Some(line), cause: Cause::Malformed(what.into()) }
    }

    /// Names the file in which the problem lies.
    #[must_use]
    pub fn in_file(self, name: &str) -> Self {
        Self { file: Some(name.to_owned()), ..self }
    }
}

impl From<Cause> for Problem {
    fn from(cause: Cause) -> Self {
        Self { file: None, line: None, cause }
    }
}

impl From<format::Problem> for Problem {
    fn from(format::Problem { line, what }: format::Problem) -> Self {
        Self {
            file: None,
            line: Some(line).filter(|line| *line > 0),
            cause: Cause::Malformed(what),
        }
    }
}

impl From<std::io::Error> for Problem {
    fn from(error: std::io::Error) -> Self {
        Cause::Malformed(error.to_string()).into()
    }
}
