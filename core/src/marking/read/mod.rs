//! Readers that turn pasted text, tables, HTML and ZIP archives into a list of submissions.
//!
//! The format is recognised from the content. Every row, line or file that could be a student's
//! yields a submission, even without a link, so that nobody is dropped unnoticed.

mod archive;
mod bytes;
mod content;
mod header;
mod html;
mod links;
mod list;
mod student;
mod submission;
mod table;
mod time;

use std::collections::BTreeMap;

pub use submission::{Content, Link, ReadError, Source, Submission, Timestamp, Unreadable};

use archive::{Archive, Budget};
use content::has_several_students;
use student::Student;
use table::Table;

/// The largest file, in bytes.
pub const MAX_FILE_BYTES: usize = 64 << 20;
/// The largest total size of an archive's unpacked entries, in bytes.
pub const MAX_UNPACKED_BYTES: usize = 128 << 20;
/// The most entries of an archive, including those of nested archives.
pub const MAX_ENTRIES: usize = 20_000;
/// The most submissions in one file.
pub const MAX_SUBMISSIONS: usize = 5_000;
/// The most links that are kept of one submission.
pub const MAX_LINKS: usize = 20;
/// The most levels of archives inside an archive that are opened.
pub const MAX_NESTING: usize = 1;

/// Reads the submissions in a file or in pasted text, in the order found.
///
/// # Errors
/// If the file as a whole cannot be read, holds no submission, or exceeds a limit.
pub fn read(file_name: &str, bytes: &[u8]) -> Result<Vec<Submission>, ReadError> {
    if bytes.len() > MAX_FILE_BYTES {
        return Err(ReadError::TooLarge);
    }
    let mut reader = Reader::default();
    let source = Source { file: file_name.to_owned(), ..Source::default() };
    if bytes::is_zip(bytes) {
        let archive = Archive::open(bytes, &mut reader.budget)?;
        reader.read_archive(archive, &source, 0)?;
    } else {
        let text = bytes::text(file_name, bytes).map_err(ReadError::Unreadable)?;
        let base_name = file_name.rsplit(['/', '\\']).next().unwrap_or(file_name);
        reader.read_text(text, source, base_name)?;
    }
    if reader.submissions.is_empty() { Err(ReadError::Empty) } else { Ok(reader.submissions) }
}

/// The state of reading one file.
#[derive(Default)]
struct Reader {
    submissions: Vec<Submission>,
    /// The index of each Moodle or Canvas student's submission, by the start of their files' paths.
    owners: BTreeMap<String, usize>,
    budget: Budget,
}

impl Reader {
    /// Reads the files of an archive that is nested `depth` levels deep.
    fn read_archive(
        &mut self,
        mut archive: Archive<'_>,
        outer: &Source,
        depth: usize,
    ) -> Result<(), ReadError> {
        let files = std::mem::take(&mut archive.files);
        let folder_len = common_folder(&files).len();
        for (index, path) in &files {
            let entry =
                outer.entry.as_ref().map_or(path.clone(), |outer| format!("{outer}/{path}"));
            let source = Source { entry: Some(entry), ..outer.clone() };
            let label = &path[folder_len..];
            let cause = match archive.unpack(*index) {
                Ok(bytes) if bytes::is_zip(&bytes) => {
                    match Archive::open(&bytes, &mut self.budget) {
                        Ok(inner) if inner.files.is_empty() => Unreadable::NotText,
                        Ok(inner) if depth < MAX_NESTING => {
                            self.read_archive(inner, &source, depth + 1)?;
                            continue;
                        }
                        Err(ReadError::Unreadable(cause)) => cause,
                        // One student's oversized archive must not stop the whole class.
                        _ => Unreadable::NestedArchive,
                    }
                }
                unpacked => match unpacked.and_then(|bytes| bytes::text(path, &bytes)) {
                    Ok(text) => {
                        self.read_text(text, source, label)?;
                        continue;
                    }
                    Err(cause) => cause,
                },
            };
            self.add_file(source, label, "", Content::Unreadable(cause))?;
        }
        Ok(())
    }

    /// Reads a text or HTML file, which holds one student's answer or a list of them. `label` is
    /// the part of its path that may name the student.
    fn read_text(&mut self, text: String, source: Source, label: &str) -> Result<(), ReadError> {
        let is_html = html::is_document(label, &text);
        let html::Page { title, text } =
            if is_html { html::page(&text) } else { html::Page { title: String::new(), text } };
        if Student::of_path(source.entry.as_deref().unwrap_or(label)).is_some() {
            return self.add_file(source, label, &title, Content::of_text(&text));
        }
        let table = if list::is_chat(&text) { None } else { Table::recognise(&text) };
        let is_one_answer = is_html || source.entry.is_some();
        if table.is_none() && is_one_answer && !bytes::has_extension(label, &["csv", "tsv"]) {
            let content = Content::of_text(&text);
            if !has_several_students(content.links()) {
                return self.add_file(source, label, &title, content);
            }
        }
        let submissions = match table {
            Some(table) => table.read(&source)?,
            None => list::read(&text, &source)?,
        };
        submissions.into_iter().try_for_each(|submission| self.push(submission))
    }

    /// Adds the content of a file that belongs to one student. `title` is its HTML title, if any.
    fn add_file(
        &mut self,
        source: Source,
        label: &str,
        title: &str,
        content: Content,
    ) -> Result<(), ReadError> {
        let path = source.entry.as_deref().unwrap_or(label);
        let Some((student, owner)) = Student::of_path(path) else {
            let stem = label.rsplit_once('.').map_or(label, |(stem, _)| stem);
            return self.push(Student::named(stem).submission(source, content));
        };
        // Canvas has the full name only in the title of its own pages, after the assignment's.
        let is_canvas_page = matches!(&path[owner.len()..], "text.html" | "link.html");
        let full_name = title.rsplit_once(": ").filter(|_| is_canvas_page);
        let index = *self.owners.entry(owner.to_owned()).or_insert(self.submissions.len());
        if index == self.submissions.len() {
            self.push(student.submission(source.clone(), Content::Nothing))?;
        }
        let submission = &mut self.submissions[index];
        if let Some((_, full_name)) = full_name {
            let Student { name, number, .. } = Student::named(full_name);
            (submission.name, submission.student_number) = (name, number);
        }
        if submission.content.merge(content) {
            submission.source = source;
        }
        Ok(())
    }

    fn push(&mut self, submission: Submission) -> Result<(), ReadError> {
        if self.submissions.len() == MAX_SUBMISSIONS {
            return Err(ReadError::TooManySubmissions);
        }
        self.submissions.push(submission);
        Ok(())
    }
}

/// Returns the folder that holds all `files`, with its final `/`.
fn common_folder(files: &[(usize, String)]) -> &str {
    let mut folder = files.first().map_or("", |(_, path)| path);
    for (_, path) in files {
        let shared = folder.bytes().zip(path.bytes()).take_while(|(one, other)| one == other);
        let slash = folder.as_bytes()[..shared.count()].iter().rposition(|byte| *byte == b'/');
        folder = &folder[..slash.map_or(0, |slash| slash + 1)];
    }
    folder
}
