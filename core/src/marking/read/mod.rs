//! Readers that turn pasted text, tables, HTML and ZIP archives into a list of submissions.

mod submission;

pub use submission::{Content, Link, ReadError, Source, Submission, Timestamp, Unreadable};

use crate::scenario::Scenario;

/// The largest file, in bytes.
pub const MAX_FILE_BYTES: usize = 64 << 20;
/// The largest total size of an archive's unpacked entries, in bytes.
pub const MAX_UNPACKED_BYTES: usize = 128 << 20;
/// The most entries of an archive, including those of nested archives.
pub const MAX_ENTRIES: usize = 20_000;
/// The most submissions in one file.
pub const MAX_SUBMISSIONS: usize = 5_000;

/// Reads the submissions in a file or in pasted text, in the order found.
///
/// # Errors
/// If the file as a whole cannot be read, holds no submission, or exceeds a limit.
pub fn read(file_name: &str, bytes: &[u8]) -> Result<Vec<Submission>, ReadError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ReadError::TooLarge);
    }
    let text = String::from_utf8_lossy(bytes);
    let lines = (1..).zip(text.lines()).filter(|(_, line)| !line.trim().is_empty());
    let submission = |(row, line): (usize, &str)| {
        let (name, link) = line.trim().rsplit_once(' ').unwrap_or(("", line));
        let code = link.rsplit('#').next().unwrap_or(link);
        let link = Link { text: code.to_owned(), scenario: Scenario::decode(code) };
        Submission {
            name: name.to_owned(),
            id: None,
            student_number: None,
            source: Source { file: file_name.to_owned(), entry: None, row: Some(row) },
            is_late: false,
            time: None,
            content: Content::Links(vec![link]),
        }
    };
    Ok(lines.map(submission).collect())
}
