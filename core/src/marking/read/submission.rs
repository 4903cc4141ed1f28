//! The results of reading: submissions, and the reasons why a file cannot be read.

use std::fmt;

use serde::{Deserialize, Serialize};

use super::{MAX_ENTRIES, MAX_FILE_BYTES, MAX_SUBMISSIONS, MAX_UNPACKED_BYTES};
use crate::scenario::{Problem, Scenario};

/// One row of a table, one line of a list, or one student's files in an archive.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Submission {
    /// The student's name as given. Empty if there is none.
    pub name: String,
    /// The student's ID in the course system, or else an email address. Not a student number.
    pub id: Option<String>,
    /// The student number given beside the link: in a column, or as part of the name.
    pub student_number: Option<String>,
    /// The place where the submission was found.
    pub source: Source,
    /// Whether the course system marks it as late.
    pub is_late: bool,
    /// The time of submission, if the file gives one that is not ambiguous.
    pub time: Option<Timestamp>,
    /// The links, or the reason why there are none.
    pub content: Content,
}

/// The place of a submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// The file's name, as passed to [`read`](super::read).
    pub file: String,
    /// The path inside the archive.
    pub entry: Option<String>,
    /// The row of a table or the line of a text, from 1.
    pub row: Option<usize>,
}

/// A local date and time. Later times compare greater.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct Timestamp {
    /// The year, with its century.
    pub year: u16,
    /// The month, from 1.
    pub month: u8,
    /// The day, from 1.
    pub day: u8,
    /// The hour, from 0 to 23.
    pub hour: u8,
    /// The minute.
    pub minute: u8,
    /// The second.
    pub second: u8,
}

/// The content of a submission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    /// The distinct links, in the order found: at least one, and at most the last
    /// [`MAX_LINKS`](super::MAX_LINKS).
    Links(Vec<Link>),
    /// Text without a link.
    NoLink,
    /// The student is listed, but has handed in nothing.
    Nothing,
    /// A file that cannot be searched for links.
    Unreadable(Unreadable),
}

/// A link in a submission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The link's code: the part after `#`, repaired where possible.
    pub text: String,
    /// The decoded link, or the reason why it does not open.
    pub scenario: Result<Scenario, Problem>,
}

/// The reason why a file cannot be searched for links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unreadable {
    /// A PDF document.
    Pdf,
    /// A picture, such as a screenshot.
    Picture,
    /// A workbook of a spreadsheet program: `.xlsx`, `.xls` or `.ods`.
    Workbook,
    /// A word processor's document, or any other file that is not text.
    NotText,
    /// An archive's entry that needs a password.
    Encrypted,
    /// An archive or entry that is cut short, corrupt, or compressed by an unsupported method.
    Damaged,
    /// An archive inside another that is not opened: it is nested too deeply, or exceeds a limit.
    NestedArchive,
}

/// The reason why a whole file is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadError {
    /// The file has more than [`MAX_FILE_BYTES`].
    TooLarge,
    /// The archive unpacks to more than [`MAX_UNPACKED_BYTES`].
    UnpacksTooLarge,
    /// The archive has more than [`MAX_ENTRIES`].
    TooManyEntries,
    /// The file has more than [`MAX_SUBMISSIONS`].
    TooManySubmissions,
    /// The file holds no submission.
    Empty,
    /// The file is neither text nor an intact ZIP archive.
    Unreadable(Unreadable),
}

impl fmt::Display for Source {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&self.file)?;
        self.entry.iter().try_for_each(|entry| write!(formatter, "/{entry}"))?;
        self.row.iter().try_for_each(|row| write!(formatter, ":{row}"))
    }
}

impl fmt::Display for Timestamp {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Self { year, month, day, hour, minute, second } = self;
        write!(formatter, "{year:04}-{month:02}-{day:02} {hour:02}:{minute:02}:{second:02}")
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::Pdf => "this is a PDF; copy the link from it as text",
            Self::Picture => "this is a picture; the link is needed as text",
            Self::Workbook => "this is a spreadsheet workbook; save it as CSV",
            Self::NotText => "this is not text, HTML, CSV or a ZIP archive",
            Self::Encrypted => "this file needs a password; unpack it first",
            Self::Damaged => "the archive is damaged, or uses an unsupported compression method",
            Self::NestedArchive => "this archive inside another was not opened; unpack it first",
        })
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooLarge => {
                write!(formatter, "the file is larger than {} MiB", MAX_FILE_BYTES >> 20)
            }
            Self::UnpacksTooLarge => {
                let max_mib = MAX_UNPACKED_BYTES >> 20;
                write!(formatter, "the archive unpacks to more than {max_mib} MiB")
            }
            Self::TooManyEntries => {
                write!(formatter, "the archive has more than {MAX_ENTRIES} entries")
            }
            Self::TooManySubmissions => {
                write!(formatter, "the file has more than {MAX_SUBMISSIONS} hand-ins")
            }
            Self::Empty => formatter.write_str("the file holds no hand-ins"),
            Self::Unreadable(cause) => cause.fmt(formatter),
        }
    }
}

impl std::error::Error for ReadError {}
