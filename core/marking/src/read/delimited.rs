//! Splits delimited text into cells: a spreadsheet's export, or cells copied from one.

use csv::{ReaderBuilder, StringRecord};

use super::archive::Budget;
use super::content::has_several_students;
use super::grid::{Grid, Row};
use super::header::{Header, MAX_HEADER_ROWS};
use super::{Content, MAX_CELLS, ReadError, html, links, student};

/// The delimiters that are tried. Of two that fit equally well, the later is taken.
const DELIMITERS: [u8; 4] = *b",|;\t";
/// The number of rows in which a table without known headings must have a link.
const SAMPLE_ROWS: usize = 500;
/// The length of the text that those rows are taken from.
const SAMPLE_BYTES: usize = 100_000;

/// A text that has been recognised as a table.
pub(super) struct Delimited {
    text: String,
    delimiter: u8,
    /// The number of different meanings among the headings.
    meanings: usize,
}

/// A record of the text.
struct Record<'a> {
    /// The number that a spreadsheet shows, from 1.
    number: usize,
    cells: StringRecord,
    /// The lines that it was parsed from.
    lines: &'a str,
}

impl Delimited {
    /// Recognises a table by its known headings, or else by its rows of equal length.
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
        let present = delimiters.into_iter().filter(|it| start.as_bytes().contains(it));
        let fits = present.filter_map(|delimiter| {
            let sample: Vec<_> = records(start, delimiter, true).take(SAMPLE_ROWS).collect();
            let top = Vec::from_iter(sample.iter().take(MAX_HEADER_ROWS).filter_map(Record::row));
            let rank = match Header::known(&top) {
                Some(header) => (header.meaning_count(), header.headings.len()),
                None => (0, regular_width(&sample).or_else(|| headed_width(&top, &sample))?),
            };
            Some((rank, delimiter))
        });
        let ((meanings, _), delimiter) = fits.max_by_key(|(rank, _)| *rank)?;
        Some(Self { text, delimiter, meanings })
    }

    /// Tells whether the header has more than one known heading, which prose is unlikely to have.
    pub(super) const fn has_clear_header(&self) -> bool {
        self.meanings > 1
    }

    /// Returns the cells.
    pub(super) fn grid(&self, budget: &mut Budget) -> Result<Grid, ReadError> {
        let (mut grid, mut recovered) = (Grid::default(), 0);
        for record in records(&self.text, self.delimiter, true) {
            if record.cells.len() > MAX_CELLS {
                return Err(ReadError::TooManyCells);
            }
            let first = record.number + recovered;
            if !record.has_swallowed_rows(self.delimiter) {
                let row = record.row().map(|row| Row { number: first, ..row });
                row.into_iter().try_for_each(|row| grid.push(row, budget))?;
                continue;
            }
            for line in records(record.lines, self.delimiter, false) {
                let cells = line.cells.iter().map(|cell| cell.trim_matches('"')).enumerate();
                let row = Row::new(first + line.number - 1, cells);
                row.into_iter().try_for_each(|row| grid.push(row, budget))?;
            }
            recovered += record.lines.matches('\n').count();
        }
        Ok(grid)
    }
}

impl Record<'_> {
    fn row(&self) -> Option<Row> {
        Row::new(self.number, self.cells.iter().enumerate())
    }

    /// Tells whether two stray quotes have made one record of several rows: its lines are equally
    /// wide, and hold the links of several students.
    fn has_swallowed_rows(&self, delimiter: u8) -> bool {
        let width = |line: &str| line.bytes().filter(|byte| *byte == delimiter).count();
        let mut widths = self.lines.lines().filter(|line| !line.is_empty()).map(width);
        self.lines.contains('\n')
            && self.lines.len() <= MAX_CELLS
            && widths.next().is_some_and(|first| first > 0 && widths.all(|it| it == first))
            && has_several_students(Content::of_text(self.lines).links())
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

/// Returns the records that are not blank.
fn records(text: &str, delimiter: u8, has_quotes: bool) -> impl Iterator<Item = Record<'_>> {
    let mut builder = ReaderBuilder::new();
    builder.delimiter(delimiter).quoting(has_quotes).has_headers(false).flexible(true);
    let (mut reader, mut number, mut start) = (builder.from_reader(text.as_bytes()), 0, 0);
    let all = std::iter::from_fn(move || {
        let mut cells = StringRecord::new();
        // Flexible records of valid UTF-8 in memory cannot fail.
        reader.read_record(&mut cells).ok().filter(|has_read| *has_read)?;
        let end = usize::try_from(reader.position().byte()).ok()?;
        let lines = text.get(std::mem::replace(&mut start, end)..end).unwrap_or_default();
        // The parser skips empty lines.
        number += 1 + lines.bytes().take_while(|byte| *byte == b'\n').count();
        Some(Record { number, cells, lines: lines.trim_matches('\n') })
    });
    all.filter(|record| record.cells.as_slice().contains(char::is_alphanumeric))
}

/// Returns the number of columns, if rows without known headings form a table: most are equally
/// long, a cell starts with a link, and no row is a list of several students' links.
fn regular_width(sample: &[Record<'_>]) -> Option<usize> {
    let starts_with_link = |cell: &str| {
        links::find(cell.trim()).next().is_some_and(|it| it.span.start == 0 || html::has_tags(cell))
    };
    let mut wide = sample.iter().filter(|record| record.cells.len() > 1);
    let first = wide.find(|record| record.cells.iter().any(starts_with_link))?;
    let regular = sample.iter().filter(|record| record.cells.len() == first.cells.len()).count();
    let has_header = sample[0].row().is_some_and(|row| row.cells.len() > 2 && !row.has_link());
    let is_list = !has_header && has_several_students(Content::of_text(first.lines).links());
    (regular * 3 >= sample.len() * 2 && !is_list).then_some(first.cells.len())
}

/// Returns the number of columns, if rows without links form a class list: all are equally long,
/// and the first is a header, or most have a student number.
fn headed_width(top: &[Row], sample: &[Record<'_>]) -> Option<usize> {
    let width = sample.first()?.cells.len();
    // The sample may end inside its last row.
    let is_regular = sample[..sample.len() - 1].iter().all(|record| record.cells.len() == width);
    let is_headed = || Header::find(top).is_some_and(|it| it.first == 0 && it.headings.len() > 2);
    let numbered = top.iter().filter(|row| row.texts().any(student::is_number)).count();
    let is_numbered = width > 1 && numbered > 1 && numbered * 2 > top.len();
    (is_regular && !top.iter().any(Row::has_link) && (is_numbered || is_headed())).then_some(width)
}
