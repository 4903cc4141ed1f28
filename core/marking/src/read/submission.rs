//! The results of reading: submissions, and the reasons why a file cannot be read.

use std::fmt;

use lockstep_scenario::{InputError, Scenario};
use lockstep_words::{English, text};
use serde::{Deserialize, Serialize};

use crate::wording;

/// One row of a table, one line of a list, or one student's files in an archive.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Submission {
    /// The student's name as given. Empty if there is none.
    pub name: String,
    /// The student's ID in the course system, or else an email address. Not a student number.
    pub id: Option<String>,
    /// The student number given beside the link: in a column, or as part of the name.
    pub student_number: Option<String>,
    /// The place where the submission was found.
    pub source: Source,
    /// Whether the course system marks it as late; `None` if it does not tell.
    pub is_late: Option<bool>,
    /// The time of submission, if the file gives one that is not ambiguous.
    pub time: Option<Timestamp>,
    /// The links, or the reason why there are none.
    pub content: Content,
    /// The student's email address or username.
    pub login: Option<String>,
    /// Whether the student number only looks like one, as a number in a file's name does.
    pub is_number_guessed: bool,
    /// The time under each reading that the file allows: day or month first, and one column or
    /// another. The submissions of one table list the readings in the same order.
    pub possible_times: Vec<Option<Timestamp>>,
    /// Whether several of its cells or files hold different hand-ins for one task.
    pub has_rival_links: bool,
    /// The letters of the columns that it was read from; empty unless it is a table's row.
    pub columns: String,
    /// Whether one of its files cannot be searched for links.
    pub has_unread_file: bool,
    /// The precision of each of the possible times. A time without one is exact.
    pub precisions: Vec<Precision>,
    /// The encoding that the name was read in, if its file states none and is not UTF-8.
    pub guessed_encoding: Option<&'static str>,
    /// The JavaScript files among its links.
    pub scripts: Vec<(Source, Link)>,
    /// Whether it is a line of a class list, whose numbers are not the students' own claims.
    pub is_listed: bool,
    /// The cells of that line that may hold the student number instead, after their columns.
    pub other_numbers: Vec<(usize, String)>,
}

/// The facts of a date's text that its [`Timestamp`] does not hold.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Precision {
    /// The seconds by which the time may be later: 59 for `11:20`.
    pub span_s: u32,
    /// The offset from UTC, if the text states a zone.
    pub offset_minutes: Option<i16>,
    /// Whether a part of the text was not understood, or was guessed.
    pub is_guessed: bool,
}

/// The place of a submission.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Source {
    /// The file's name, as passed to [`read`](super::read).
    pub file: String,
    /// The path inside the archive or folder, or the name of a sheet.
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
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Content {
    /// The distinct links, in the order found: at least one, and at most the last
    /// [`MAX_LINKS`](super::MAX_LINKS).
    Links(Vec<Link>),
    /// Text without a link.
    NoLink,
    /// The student is listed, but has handed in nothing.
    #[default]
    Nothing,
    /// A file that cannot be searched for links.
    Unreadable(Unreadable),
    /// Text with an address of the site, but no link with work.
    Address(crate::Named),
}

/// A link in a submission.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    /// The link's code: the part after `#`, repaired where possible.
    pub text: String,
    /// The decoded link, or the reason why it does not open. For a list's hand-in, this is its
    /// first part.
    pub scenario: Result<Scenario, InputError>,
}

/// The reason why a file cannot be searched for links.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unreadable {
    /// A PDF document.
    Pdf,
    /// A picture, such as a screenshot.
    Picture,
    /// A workbook in a binary format, such as `.xls`, or one that needs a password.
    Workbook,
    /// Any other file that is not text.
    NotText,
    /// An archive's entry that needs a password.
    Encrypted,
    /// An archive or entry that is cut short, corrupt, or compressed by an unsupported method.
    Damaged,
    /// An archive inside another that is not opened: it is nested too deeply, or exceeds a limit.
    NestedArchive,
    /// A workbook, document or table inside an archive that exceeds a limit.
    TooLarge,
}

/// The reason why a whole file is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadError {
    /// The file has more than [`MAX_FILE_BYTES`](super::MAX_FILE_BYTES).
    TooLarge,
    /// The archive unpacks to more than [`MAX_UNPACKED_BYTES`](super::MAX_UNPACKED_BYTES).
    UnpacksTooLarge,
    /// The archive has more than [`MAX_ENTRIES`](super::MAX_ENTRIES).
    TooManyEntries,
    /// The archive has a file whose path is not in UTF-8.
    PathsNotUtf8,
    /// The file has more than [`MAX_SUBMISSIONS`](super::MAX_SUBMISSIONS).
    TooManySubmissions,
    /// The file holds no submission.
    Empty,
    /// The file is neither text nor an intact ZIP archive.
    Unreadable(Unreadable),
    /// The tables have more than [`MAX_CELLS`](super::MAX_CELLS), or one has more than
    /// [`MAX_COLUMNS`](super::MAX_COLUMNS).
    TooManyCells,
    /// The folder has more than [`MAX_ENTRIES`](super::MAX_ENTRIES) or
    /// [`MAX_FILE_BYTES`](super::MAX_FILE_BYTES).
    FolderTooLarge,
}

impl Submission {
    /// Records the encoding that the name was read in. All encodings agree on ASCII.
    pub(super) fn note_encoding(&mut self, encoding: Option<&'static str>) {
        self.guessed_encoding = encoding.filter(|_| !self.name.is_ascii());
    }
}

impl Source {
    /// Returns the place of an entry or sheet inside this one.
    pub(super) fn inner(&self, path: &str) -> Self {
        let entry = self.entry.as_ref().map_or(path.to_owned(), |outer| format!("{outer}/{path}"));
        Self { entry: Some(entry), ..self.clone() }
    }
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

impl Unreadable {
    pub(crate) const fn english(self) -> &'static str {
        match self {
            Self::Pdf => text!("this is a PDF, which is not read; copy the link from it as text"),
            Self::Picture => text!("this is a picture; the link is needed as text"),
            Self::Workbook => {
                text!("this workbook has a binary format or a password; save it as CSV")
            }
            Self::NotText => {
                text!(
                    "this is not text, HTML, CSV, .xlsx, .ods, .docx, .odt or a ZIP archive; if it \
                     is text, save it as UTF-8"
                )
            }
            Self::Encrypted => text!("this file needs a password; unpack it first"),
            Self::Damaged => {
                text!("the file is damaged, or uses an unsupported compression method")
            }
            Self::NestedArchive => {
                text!("this archive inside another was not opened; unpack it first")
            }
            Self::TooLarge => text!("this file is too large to be read along with the others"),
        }
    }
}

impl fmt::Display for Unreadable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(self.english())
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str(&wording::read_error(English, *self))
    }
}

impl std::error::Error for ReadError {}
