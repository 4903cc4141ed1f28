//! Chooses the reader of each file, and collects the submissions.

use std::collections::BTreeMap;

use lockstep_text::Decoded;

use super::archive::{Archive, Budget, is_litter};
use super::content::has_several_students;
use super::delimited::Delimited;
use super::folders::{self, Loose};
use super::gradescope::{self, Metadata};
use super::grid::Grid;
use super::header::Header;
use super::office::{self, Office, Sheet};
use super::path::Owner;
use super::student::Student;
use super::{
    Content, Correction, MAX_NESTING, MAX_SUBMISSIONS, ReadError, Reading, Source, Submission,
    Unreadable, bytes, html, list, table,
};

/// The state of reading one file or folder.
pub(super) struct Reader<'a> {
    corrections: &'a [Correction],
    reading: Reading,
    /// The index of each submission in a course system's archive, by the start of its files' paths.
    owners: BTreeMap<String, usize>,
    /// The version that each submission's links are from, by its index.
    versions: BTreeMap<usize, u32>,
    /// The files that are one answer each, and whose paths follow no course system's form.
    loose: Vec<Loose>,
    gradescope: Metadata,
    budget: Budget,
}

/// The place of a file.
#[derive(Clone)]
struct Place {
    source: Source,
    /// The part of the path that may name the student.
    label: String,
    /// The labels of the archives around the file, each with a final `/`.
    outer: String,
    /// The number of archives and folders around the file.
    depth: usize,
    /// The encoding that the file's text was read in, if that is a guess.
    text_encoding: Option<&'static str>,
}

impl Place {
    fn given(name: &str) -> Self {
        let label = name.rsplit(['/', '\\']).next().unwrap_or(name).to_owned();
        let source = Source { file: name.to_owned(), ..Source::default() };
        Self { source, label, outer: String::new(), depth: 0, text_encoding: None }
    }

    /// Returns the place of a file in this archive. The first `folder_len` bytes of its path are
    /// those of all files there.
    fn inner(&self, path: &str, folder_len: usize) -> Self {
        let outer = match self.depth {
            0 => String::new(),
            _ => format!("{}{}/", self.outer, self.stem()),
        };
        let (source, label) = (self.source.inner(path), path[folder_len..].to_owned());
        Self { source, label, outer, depth: self.depth + 1, text_encoding: None }
    }

    fn is_script(&self) -> bool {
        bytes::has_extension(&self.label, &["js", "mjs"])
    }

    fn stem(&self) -> &str {
        self.label.rsplit_once('.').map_or(&self.label, |(stem, _)| stem)
    }

    fn owner(&self) -> Option<Owner<'_>> {
        Owner::of_path(self.source.entry.as_deref().unwrap_or(&self.label))
    }
}

impl<'a> Reader<'a> {
    pub(super) fn new(corrections: &'a [Correction]) -> Self {
        let (reading, owners, versions, loose, gradescope, budget) = Default::default();
        Self { corrections, reading, owners, versions, loose, gradescope, budget }
    }

    /// Reads a file that the lecturer has given.
    pub(super) fn file(mut self, name: &str, bytes: &[u8]) -> Result<Reading, ReadError> {
        let place = Place::given(name);
        match place.owner() {
            Some(_) => self.read_entry(Ok(bytes), &place)?,
            None => self.read_bytes(bytes, &place)?,
        }
        self.finish()
    }

    /// Reads a folder that the lecturer has given.
    pub(super) fn folder(
        mut self,
        name: &str,
        files: &[(&str, &[u8])],
    ) -> Result<Reading, ReadError> {
        let mut files = Vec::from_iter(files.iter().filter(|(path, _)| !is_litter(path)));
        // A browser lists a folder in any order.
        files.sort_by(|(one, _), (other, _)| one.split('/').cmp(other.split('/')));
        self.budget.take_entries(files.len())?;
        self.budget.take_bytes(files.iter().map(|(_, bytes)| bytes.len() as u64).sum())?;
        let folder_len = common_folder(files.iter().map(|(path, _)| *path)).len();
        let folder = Place::given(name);
        for (path, bytes) in files {
            self.read_entry(Ok(bytes), &folder.inner(path, folder_len))?;
        }
        self.finish()
    }

    fn finish(mut self) -> Result<Reading, ReadError> {
        folders::join(&mut self.reading.submissions, &self.loose);
        self.reading.submissions.iter_mut().for_each(Submission::choose_scripts);
        self.reading.submissions = self.gradescope.apply(self.reading.submissions)?;
        self.reading.submissions.iter_mut().for_each(Submission::prefer_linked_number);
        if self.reading.submissions.is_empty() { Err(ReadError::Empty) } else { Ok(self.reading) }
    }

    /// Reads a file of any format.
    fn read_bytes(&mut self, bytes: &[u8], place: &Place) -> Result<(), ReadError> {
        if !bytes::is_zip(bytes) {
            let Decoded { text, guess: text_encoding } =
                bytes::text(&place.label, bytes).map_err(ReadError::Unreadable)?;
            let place = &Place { text_encoding, ..place.clone() };
            let is_metadata = place.label.ends_with(gradescope::FILE) && place.owner().is_none();
            if is_metadata && self.gradescope.read(&text, &place.source).is_some() {
                return Ok(());
            }
            if place.is_script() {
                return self.add_file(place, "", "", Content::of_code(&text));
            }
            if let Some(answers) = Content::of_answers(&text) {
                return self.add_file(place, "", "", answers);
            }
            if !html::is_document(&place.label, &text) {
                return self.read_text(&text, None, place);
            }
            let page = html::page(&text);
            return self.read_text(&page.text, Some(&page.title), place);
        }
        let mut archive = Archive::open(bytes)?;
        match office::read(&mut archive, &mut self.budget)? {
            Some(Office::Document(text)) => self.read_text(&text, Some(""), place),
            Some(Office::Workbook(sheets)) => self.read_workbook(sheets, place),
            None => self.read_archive(archive, place),
        }
    }

    fn read_archive(&mut self, mut archive: Archive<'_>, place: &Place) -> Result<(), ReadError> {
        if place.depth > 0 && archive.files.is_empty() {
            return Err(ReadError::Unreadable(Unreadable::NotText));
        }
        if place.depth == 0 {
            archive.charge(&mut self.budget)?;
        } else if place.depth > MAX_NESTING || archive.charge(&mut self.budget).is_err() {
            return Err(ReadError::Unreadable(Unreadable::NestedArchive));
        }
        let files = std::mem::take(&mut archive.files);
        let folder_len = common_folder(files.iter().map(|(_, path)| &**path)).len();
        for (index, path) in &files {
            let bytes = archive.unpack(*index);
            let inner = place.inner(path, folder_len);
            self.read_entry(bytes.as_deref().map_err(|it| *it), &inner)?;
        }
        Ok(())
    }

    /// Reads one of a class's files. A bad one must not stop the whole class, so it gets a row that
    /// says why it was not read.
    fn read_entry(
        &mut self,
        bytes: Result<&[u8], Unreadable>,
        place: &Place,
    ) -> Result<(), ReadError> {
        let read = bytes.map_err(ReadError::Unreadable).and_then(|it| self.read_bytes(it, place));
        let cause = match read {
            Err(ReadError::Unreadable(cause)) => cause,
            Err(ReadError::TooManySubmissions) if place.owner().is_none() => return read,
            Err(_) => Unreadable::TooLarge,
            Ok(()) => return Ok(()),
        };
        self.add_file(place, "", "", Content::Unreadable(cause))
    }

    /// Reads a text, which holds one student's answer or a list of them. A page or a document has
    /// a `title`, though it may be empty.
    fn read_text(
        &mut self,
        text: &str,
        title: Option<&str>,
        place: &Place,
    ) -> Result<(), ReadError> {
        if place.owner().is_some() {
            return self.add_file(place, title.unwrap_or_default(), text, Content::of_text(text));
        }
        let table = if list::is_chat(text) { None } else { Delimited::recognise(text) };
        let may_be_one_answer = (title.is_some() || place.depth > 0)
            && !bytes::has_extension(&place.label, &["csv", "tsv"])
            && !table.as_ref().is_some_and(Delimited::has_clear_header);
        if may_be_one_answer {
            let content = Content::of_text(text);
            if !has_several_students(content.links()) {
                return self.add_file(place, title.unwrap_or_default(), text, content);
            }
        }
        let first = self.reading.submissions.len();
        match table {
            Some(table) => {
                let grid = table.grid(&mut self.budget)?;
                self.read_table(grid, &place.source)?;
            }
            None => self.extend(list::read(text, &place.source)?)?,
        }
        for submission in &mut self.reading.submissions[first..] {
            submission.note_encoding(place.text_encoding);
        }
        Ok(())
    }

    /// Reads the sheets that have links or a header that names students, or else the first.
    fn read_workbook(&mut self, mut sheets: Vec<Sheet>, place: &Place) -> Result<(), ReadError> {
        let names_students =
            |sheet: &Sheet| Header::known(&sheet.grid.rows).is_some_and(|it| it.names_students());
        if place.owner().is_some() || place.depth > 0 && !sheets.iter().any(names_students) {
            let text: String = sheets.iter().map(|sheet| sheet.grid.text()).collect();
            let content = Content::of_text(&text);
            if place.owner().is_some() || !has_several_students(content.links()) {
                return self.add_file(place, "", &text, content);
            }
        }
        let is_of_class = |sheet: &Sheet| names_students(sheet) || sheet.grid.has_link();
        if sheets.iter().any(is_of_class) {
            sheets.retain(is_of_class);
        } else {
            sheets.truncate(1);
        }
        let is_alone = sheets.len() == 1;
        for Sheet { name, grid, has_cut_hyperlink } in sheets {
            let first = self.reading.submissions.len();
            let source = if is_alone { place.source.clone() } else { place.source.inner(&name) };
            if grid.rows.iter().any(|row| row.cells.len() > 1) {
                self.read_table(grid, &source)?;
            } else {
                self.extend(list::read(&grid.text(), &source)?)?;
            }
            if has_cut_hyperlink {
                office::explain_cut_links(&mut self.reading.submissions[first..]);
            }
        }
        Ok(())
    }

    fn read_table(&mut self, grid: Grid, source: &Source) -> Result<(), ReadError> {
        let (submissions, layout) = table::read(grid, source, self.corrections)?;
        self.reading.layouts.extend((!submissions.is_empty()).then_some(layout));
        self.extend(submissions)
    }

    /// Adds the content of a file that belongs to one student.
    fn add_file(
        &mut self,
        place: &Place,
        title: &str,
        text: &str,
        content: Content,
    ) -> Result<(), ReadError> {
        let (source, next) = (place.source.clone(), self.reading.submissions.len());
        let script = content.links().first().filter(|_| place.is_script());
        let script = script.map(|link| (source.clone(), link.clone()));
        let Some(owner) = place.owner() else {
            self.loose.push(Loose { index: next, path: [&*place.outer, &place.label].concat() });
            let mut submission = Student::named(place.stem()).submission(source, content);
            submission.scripts.extend(script);
            return self.extend([submission]);
        };
        let index = *self.owners.entry(owner.prefix.to_owned()).or_insert(next);
        if index == next {
            let submission = owner.student.clone().submission(source.clone(), Content::Nothing);
            self.extend([Submission { time: owner.time, ..submission }])?;
        }
        let submission = &mut self.reading.submissions[index];
        if let Some(named) = owner.full_name(title, text) {
            submission.name = named.name;
            submission.note_encoding(place.text_encoding);
            if named.number.is_some() {
                (submission.student_number, submission.is_number_guessed) = (named.number, true);
            }
            if named.login.is_some() {
                (submission.id, submission.login) = (named.login.clone(), named.login);
            }
        }
        let newest = self.versions.get(&index).copied().unwrap_or(owner.version);
        if owner.is_of_lecturer() || owner.version < newest {
            return Ok(());
        }
        if !content.links().is_empty() {
            // A later version replaces the links of the earlier ones.
            if owner.version > newest {
                (submission.content, submission.has_rival_links) = (Content::Nothing, false);
                submission.scripts.clear();
            }
            self.versions.insert(index, owner.version);
        }
        submission.scripts.extend(script);
        if submission.merge(content) {
            submission.source = source;
        }
        Ok(())
    }

    fn extend(&mut self, more: impl IntoIterator<Item = Submission>) -> Result<(), ReadError> {
        self.reading.submissions.extend(more);
        if self.reading.submissions.len() > MAX_SUBMISSIONS {
            return Err(ReadError::TooManySubmissions);
        }
        Ok(())
    }
}

/// Returns the folder that holds all `paths`, with its final `/`.
fn common_folder<'a>(paths: impl Iterator<Item = &'a str>) -> &'a str {
    let mut paths = paths.peekable();
    let mut folder = paths.peek().copied().unwrap_or_default();
    for path in paths {
        let shared = folder.bytes().zip(path.bytes()).take_while(|(one, other)| one == other);
        let slash = folder.as_bytes()[..shared.count()].iter().rposition(|byte| *byte == b'/');
        folder = &folder[..slash.map_or(0, |slash| slash + 1)];
    }
    folder
}
