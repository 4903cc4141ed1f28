//! Reads free text: a list of links with or without names, or a chat log.

use std::collections::BTreeSet;

use super::content::has_several_students;
use super::links::{self, Found};
use super::student::{self, Student};
use super::time::{self, Readings};
use super::{Content, MAX_LINKS, MAX_SUBMISSIONS, ReadError, Source, Submission, class_list};

/// The most words of a name. A longer line without a link is prose.
const MAX_NAME_WORDS: usize = 8;
/// The length of a line's start in which a name is looked for.
const MAX_LABEL_BYTES: usize = 400;
/// Words that introduce a field, as in `Nama: Ayu`, and are no part of a name.
const FIELDS: &str =
    "nama lengkap|nama|full name|name|nim|npm|nrp|student number|link|tautan|url|jawaban|answer";

/// The submissions of a text, while it is read line by line.
struct List<'a> {
    text: &'a str,
    source: &'a Source,
    submissions: Vec<Submission>,
    dates: Vec<Readings>,
    /// A student whose link may follow on a later line, and the line that names them.
    pending: Option<(Student, usize)>,
    /// The sender and time of the current chat message.
    message: Option<(Student, Readings)>,
    /// The names and numbers of all chat senders so far.
    senders: BTreeSet<(String, Option<String>)>,
}

/// Tells whether a chat message starts in one of the first lines.
pub(super) fn is_chat(text: &str) -> bool {
    text.lines().take(5).any(|line| chat_message(line).is_some())
}

/// Returns a submission for each line with links, and for each name without a link.
pub(super) fn read(text: &str, source: &Source) -> Result<Vec<Submission>, ReadError> {
    if !is_chat(text)
        && let Some(lines) = class_list::of_text(text, source)
    {
        return Ok(lines);
    }
    let mut list = List {
        text,
        source,
        submissions: Vec::new(),
        dates: Vec::new(),
        pending: None,
        message: None,
        senders: BTreeSet::new(),
    };
    let line_end = |from: usize| text[from..].find('\n').map_or(text.len(), |len| from + len);
    let mut links = links::find(text).peekable();
    let (mut start, mut row) = (0, 1);
    while start < text.len() {
        let (mut end, mut found) = (line_end(start), Vec::new());
        while let Some(link) = links.next_if(|link| link.span.start < end) {
            // A wrapped link extends its line.
            if link.span.end > end {
                end = line_end(link.span.end);
            }
            found.push(link);
            if found.len() > 2 * MAX_SUBMISSIONS {
                return Err(ReadError::TooManySubmissions);
            }
        }
        list.read_line(start, end, row, found);
        if list.submissions.len() > MAX_SUBMISSIONS + list.senders.len().min(MAX_SUBMISSIONS) {
            return Err(ReadError::TooManySubmissions);
        }
        row += 1 + text[start..end].matches('\n').count();
        start = end + 1;
    }
    Ok(list.finish())
}

impl List<'_> {
    fn read_line(&mut self, start: usize, end: usize, row: usize, found: Vec<Found>) {
        let head = &self.text[start..found.first().map_or(end, |link| link.span.start)];
        if let Some((sender, date)) = chat_message(head) {
            self.flush();
            // Every sender is listed. `finish` removes this entry if they send a link.
            if self.senders.insert((sender.name.clone(), sender.number.clone())) {
                self.push(sender.clone(), row, date, Content::NoLink);
            }
            self.message = Some((sender, date));
        }
        let Some(last) = found.last() else { return self.read_name(head, row) };
        let tail = &self.text[last.span.end..end];
        let is_list = self.message.is_none()
            && (found.len() > MAX_LINKS || has_several_students(found.iter().map(|it| &it.link)));
        if is_list {
            // The line breaks of a list were lost.
            let mut label_start = start;
            let mut previous = String::new();
            for Found { span, link } in found {
                let label = self.text.get(label_start..span.start).unwrap_or_default();
                label_start = span.end;
                if std::mem::replace(&mut previous, link.text.clone()) != link.text {
                    self.read_links(labelled(label), "", row, Content::Links(vec![link]));
                }
            }
        } else {
            let mut content = Content::NoLink;
            found.into_iter().for_each(|found| content.add(found.link));
            self.read_links(labelled(head), tail, row, content);
        }
    }

    /// Reads a line without links, which may name a student.
    fn read_name(&mut self, line: &str, row: usize) {
        let student = labelled(line);
        let is_prose = student.name.split(' ').count() > MAX_NAME_WORDS && student.number.is_none();
        if self.message.is_none() && !student.is_unknown() && !is_prose {
            self.pending = Some(self.with_pending(student, row));
        }
    }

    /// Adds a submission with links. Its author is the chat message's sender, or is named before
    /// the links, on the lines above, or in `tail`, the text after the links.
    fn read_links(&mut self, student: Student, tail: &str, row: usize, content: Content) {
        if let Some((sender, date)) = self.message.clone() {
            return self.push(sender, row, date, content);
        }
        let (student, _) = self.with_pending(student, row);
        let student = if student.is_unknown() { labelled(tail) } else { student };
        self.push(student, row, Readings::default(), content);
    }

    /// Joins `student` with the pending one, unless both have a name or both have a number.
    fn with_pending(&mut self, student: Student, row: usize) -> (Student, usize) {
        let is_same = |(pending, _): &mut (Student, usize)| {
            (pending.name.is_empty() || student.name.is_empty())
                && (pending.number.is_none() || student.number.is_none())
        };
        if let Some((pending, first_row)) = self.pending.take_if(is_same) {
            return (pending.or(student), first_row);
        }
        self.flush();
        (student, row)
    }

    /// Lists the pending student, for whom no link has followed.
    fn flush(&mut self) {
        if let Some((student, row)) = self.pending.take() {
            self.push(student, row, Readings::default(), Content::NoLink);
        }
    }

    fn push(&mut self, student: Student, row: usize, date: Readings, content: Content) {
        let source = Source { row: Some(row), ..self.source.clone() };
        self.submissions.push(student.submission(source, content));
        self.dates.push(date);
    }

    fn finish(mut self) -> Vec<Submission> {
        self.flush();
        let sender = |it: &Submission| (it.name.clone(), it.student_number.clone());
        let has_link = |it: &Submission| it.content != Content::NoLink;
        time::assign(&mut self.submissions, &self.dates);
        let with_links: BTreeSet<_> =
            self.submissions.iter().filter(|it| has_link(it)).map(sender).collect();
        let answered: BTreeSet<_> = self.senders.intersection(&with_links).collect();
        self.submissions.retain(|it| has_link(it) || !answered.contains(&sender(it)));
        self.submissions
    }
}

/// Parses the start of a chat message: `[time] Sender:` or `time - Sender:`.
fn chat_message(line: &str) -> Option<(Student, Readings)> {
    let line = line[..line.floor_char_boundary(MAX_LABEL_BYTES)].trim_start_matches('\u{200e}');
    let (stamp, rest) = match line.strip_prefix('[') {
        Some(line) => line.split_once("] ")?,
        None => line.split_once(" - ")?,
    };
    let (sender, _) = rest.split_once(':').filter(|(_, message)| !message.starts_with("//"))?;
    let date = time::parse(stamp);
    let is_stamp = (stamp.starts_with(|letter: char| letter.is_ascii_digit())
        || date.is_understood())
        && !stamp.contains(['\t', ';', '|'])
        && stamp.matches(',').count() <= 1
        && (date.is_date() || time::is_time_of_day(stamp));
    is_stamp.then(|| (Student::named(sender), date))
}

/// Returns the student that a label names: `3. Ayu (2301140001):`, `Nama: Ayu, NIM: 2301140001` or
/// `Ayu: here is my link`.
pub(super) fn labelled(label: &str) -> Student {
    let label = &label[..label.floor_char_boundary(MAX_LABEL_BYTES)];
    let mut words: Vec<_> = label.split_whitespace().filter(|it| !it.contains("://")).collect();
    let is_list_number = |word: &&str| {
        let digits = word.trim_end_matches(['.', ')']);
        digits.len() <= 4 && student::is_digits(digits)
    };
    if words.first().is_some_and(is_list_number) {
        words.remove(0);
    }
    let label = words.join(" ");
    let parts = label.split(": ").flat_map(|part| part.split('['));
    let students = parts.map(|part| Student::named(without_field(part.trim_end_matches(':'))));
    let student = students.fold(Student::default(), Student::or);
    let has_letters = student.name.contains(char::is_alphanumeric);
    Student { name: if has_letters { student.name } else { String::new() }, ..student }
}

/// Removes one of the [`FIELDS`] from the end of `part`.
fn without_field(part: &str) -> &str {
    let part = part.trim_end();
    let without = |field: &str| {
        let (rest, end) = part.split_at_checked(part.len().checked_sub(field.len())?)?;
        (end.eq_ignore_ascii_case(field) && !rest.ends_with(char::is_alphanumeric)).then_some(rest)
    };
    FIELDS.split('|').find_map(without).unwrap_or(part)
}
