//! Reads delimited text: a spreadsheet's export, or cells copied from one.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use csv::{ReaderBuilder, StringRecord};

use super::content::has_several_students;
use super::header::{self, Column};
use super::student::{self, Student};
use super::time::{self, Readings};
use super::{Content, MAX_SUBMISSIONS, ReadError, Source, Submission, html, links};

/// The delimiters that are tried. Of two that fit equally well, the later is taken.
const DELIMITERS: [u8; 4] = *b",|;\t";
/// The number of rows in which the delimiter and the header are looked for.
const SAMPLE_ROWS: usize = 20;
/// The length of the text that those rows are taken from.
const SAMPLE_BYTES: usize = 100_000;

/// A text that has been recognised as a table.
pub(super) struct Table {
    text: String,
    delimiter: u8,
    header: Option<Header>,
}

struct Header {
    row: usize,
    cells: StringRecord,
    columns: Vec<Column>,
    /// The number of different meanings among the columns.
    meanings: usize,
}

impl Table {
    /// Recognises a table by its header, or else by rows of equal length with a column of links.
    pub(super) fn recognise(text: &str) -> Option<Self> {
        let (text, delimiters) = match text.trim_start_matches('"').as_bytes() {
            // Excel hides this line, so it is not counted as a row.
            [b's' | b'S', b'e' | b'E', b'p' | b'P', b'=', delimiter @ 0..=0x7f, ..] => {
                (text.split_once('\n').map_or("", |(_, rest)| rest), vec![*delimiter])
            }
            _ => (text, DELIMITERS.to_vec()),
        };
        let text = with_closed_quotes(text);
        let start = &text[..text.floor_char_boundary(SAMPLE_BYTES)];
        let fits = delimiters.into_iter().filter_map(|delimiter| {
            let sample: Vec<_> = rows(start, delimiter).take(SAMPLE_ROWS).collect();
            let header = Header::find(&sample);
            let rank = match &header {
                Some(header) => (header.meanings, header.columns.len()),
                None => (0, regular_width(&sample)?),
            };
            Some((rank, delimiter, header))
        });
        let (_, delimiter, header) = fits.max_by_key(|(rank, ..)| *rank)?;
        Some(Self { text, delimiter, header })
    }

    /// Returns one submission for each row below the header.
    pub(super) fn read(&self, source: &Source) -> Result<Vec<Submission>, ReadError> {
        let columns = self.header.as_ref().map_or(&[][..], |header| &header.columns);
        let is_data = |(row, cells): &(usize, StringRecord)| {
            // Joined exports repeat the header.
            self.header.as_ref().is_none_or(|header| *row > header.row && *cells != header.cells)
        };
        let (mut submissions, mut dates) = (Vec::new(), Vec::new());
        for (row, cells) in rows(&self.text, self.delimiter).filter(is_data) {
            if submissions.len() == MAX_SUBMISSIONS {
                return Err(ReadError::TooManySubmissions);
            }
            let (student, date, content) = read_row(&cells, columns);
            submissions
                .push(student.submission(Source { row: Some(row), ..source.clone() }, content));
            dates.push(date);
        }
        for (submission, time) in submissions.iter_mut().zip(time::resolve(&dates)) {
            submission.time = time;
        }
        Ok(submissions)
    }
}

impl Header {
    /// Returns the row that looks most like a header. Only titles may stand above it.
    fn find(sample: &[(usize, StringRecord)]) -> Option<Self> {
        let has_link = |cell: &str| links::find(cell).next().is_some();
        let above_links = sample.iter().take_while(|(_, cells)| !cells.iter().any(has_link));
        let headers = above_links.filter_map(|(row, cells)| Self::of_row(*row, cells));
        let mut header = headers.min_by_key(|header| Reverse(header.meanings))?;
        // A column of links holds the answers, whatever its heading.
        for (_, cells) in sample {
            for (column, cell) in header.columns.iter_mut().zip(cells) {
                if *column == Column::Other && has_link(cell) {
                    *column = Column::Answer;
                }
            }
        }
        Some(header)
    }

    fn of_row(row: usize, cells: &StringRecord) -> Option<Self> {
        let columns: Vec<_> = cells.iter().map(Column::of_heading).collect();
        let known = columns.iter().filter(|column| **column != Column::Other);
        let meanings = known.collect::<BTreeSet<_>>().len();
        // One known heading is enough if it is a single word. "Link to follow" may be an answer.
        let is_plain = |(cell, column): (&str, &Column)| {
            *column != Column::Other && cell.chars().all(char::is_alphabetic)
        };
        let is_header = cells.len() > 1
            && (meanings > 1 || cells.iter().zip(&columns).any(is_plain))
            && !cells.iter().any(student::is_number);
        is_header.then(|| Self { row, cells: cells.clone(), columns, meanings })
    }
}

/// Closes the quotes of each line if the text has an unpaired one, which would otherwise swallow
/// the rows after it.
fn with_closed_quotes(text: &str) -> String {
    let is_open = |text: &str| text.matches('"').count() % 2 == 1;
    if !is_open(text) {
        return text.to_owned();
    }
    text.lines().flat_map(|line| [line, if is_open(line) { "\"\n" } else { "\n" }]).collect()
}

/// Returns the rows that are not blank, with trimmed cells, numbered as a spreadsheet shows them.
fn rows(text: &str, delimiter: u8) -> impl Iterator<Item = (usize, StringRecord)> {
    let mut builder = ReaderBuilder::new();
    builder.delimiter(delimiter).has_headers(false).flexible(true).trim(csv::Trim::All);
    let mut row = 0;
    // Flexible records of valid UTF-8 in memory cannot fail.
    let records = builder.from_reader(text.as_bytes()).into_records().flatten();
    let numbered = records.map(move |cells| {
        // The parser skips empty lines. A record's position is before them.
        let start = cells.position().and_then(|position| usize::try_from(position.byte()).ok());
        let rest = start.and_then(|start| text.get(start..)).unwrap_or_default();
        row += 1 + rest.bytes().take_while(|byte| *byte == b'\n').count();
        (row, cells)
    });
    numbered.filter(|(_, cells)| cells.as_slice().contains(char::is_alphanumeric))
}

/// Returns the number of columns, if rows without a header form a table: most are equally long, a
/// cell starts with a link, and no row is a list of several students' links.
fn regular_width(sample: &[(usize, StringRecord)]) -> Option<usize> {
    let starts_with_link = |cell: &str| {
        links::find(cell).next().is_some_and(|it| it.span.start == 0 || html::has_tags(cell))
    };
    let mut wide = sample.iter().map(|(_, cells)| cells).filter(|cells| cells.len() > 1);
    let first = wide.find(|cells| cells.iter().any(starts_with_link))?;
    let regular = sample.iter().filter(|(_, cells)| cells.len() == first.len()).count();
    let is_list = has_several_students(read_row(first, &[]).2.links());
    (regular * 3 >= sample.len() * 2 && !is_list).then_some(first.len())
}

fn read_row(cells: &StringRecord, columns: &[Column]) -> (Student, Readings, Content) {
    let is_named = columns.iter().any(|column| column.names_student());
    let has_answer_column = columns.contains(&Column::Answer);
    let mut content = Content::Nothing;
    let mut fields = Vec::new();
    for (index, cell) in cells.iter().enumerate().filter(|(_, cell)| !cell.is_empty()) {
        let mut column = columns.get(index).copied().unwrap_or(Column::Other);
        if column == Column::Feedback {
            continue;
        }
        let text = if html::has_tags(cell) { html::page(cell).text } else { cell.to_owned() };
        let found = Content::of_text(&text);
        if !found.links().is_empty() {
            // A row without delimiters has its name and its link in one cell.
            if let Some(first) = links::find(&text).next().filter(|_| column == Column::Name) {
                fields.push((column, text[..first.span.start].to_owned()));
            }
            column = Column::Answer;
        } else if column == Column::Other && !is_named {
            column = guess_column(&text, fields.iter().any(|(it, _)| *it == Column::Name));
        }
        if column == Column::Answer || column == Column::Other && !has_answer_column {
            content.merge(found);
        } else if column != Column::Other && fields.iter().all(|(known, _)| *known != column) {
            fields.push((column, text));
        }
    }
    let field = |column| fields.iter().find(|it| it.0 == column).map(|(_, text)| text.trim());
    let parts = [Column::FirstName, Column::LastName].map(|it| field(it).unwrap_or_default());
    let named = Student::named(field(Column::Name).unwrap_or(&parts.join(" ")));
    // Moodle writes "Participant 48101" here, and 48101 in its archives.
    let id = field(Column::Id).and_then(|id| id.split_whitespace().next_back());
    let student = Student {
        number: field(Column::Number).and_then(student::number_in_cell).or(named.number),
        id: id.or(field(Column::Email)).map(str::to_owned),
        is_late: field(Column::Status).is_some_and(header::is_late),
        name: named.name,
    };
    (student, field(Column::Time).map(time::parse).unwrap_or_default(), content)
}

/// Guesses the meaning of a cell without a known heading. The first text of a row is the name.
fn guess_column(cell: &str, has_name: bool) -> Column {
    if student::is_number(cell) || student::is_rounded(cell) {
        Column::Number
    } else if time::parse(cell).is_date() {
        Column::Time
    } else if cell.contains('@') && !cell.contains(' ') {
        Column::Email
    } else if !cell.contains(char::is_alphabetic) {
        // A running number or a grade.
        Column::Feedback
    } else if has_name {
        Column::Other
    } else {
        Column::Name
    }
}
