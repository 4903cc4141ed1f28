//! The columns of a table, and what their cells show.

use std::collections::{BTreeMap, BTreeSet};

use super::grid::{Row, is_filler};
use super::header::Header;
use super::heading::Meaning;
use super::{Content, MAX_COLUMNS, ReadError, html, links};

/// A column with at least one cell.
pub(super) struct Column {
    /// The index in the table, from 0.
    pub(super) index: usize,
    /// The heading; empty if there is none.
    pub(super) heading: String,
    pub(super) meaning: Meaning,
    /// The cells with text, from the top.
    pub(super) cells: Vec<Cell>,
}

/// A cell with text.
pub(super) struct Cell {
    /// The index of its row among those below the header.
    pub(super) row: usize,
    /// The text, unless it belongs to a link.
    pub(super) text: String,
    pub(super) content: Content,
}

/// Sorts the cells of the rows below the header into columns. A heading alone makes a column too.
pub(super) fn columns(rows: Vec<Row>, header: Option<Header>) -> Result<Vec<Column>, ReadError> {
    let new = |index, (heading, meaning)| Column { index, heading, meaning, cells: Vec::new() };
    let headings = header.into_iter().flat_map(|header| header.headings);
    let mut columns: BTreeMap<_, _> = headings.map(|(at, it)| (at, new(at, it))).collect();
    for (row, Row { cells, .. }) in rows.into_iter().enumerate() {
        for (index, text) in cells {
            let unheaded = || new(index, (String::new(), Meaning::Unknown));
            let column = columns.entry(index).or_insert_with(unheaded);
            column.cells.push(Cell::new(row, text, column.meaning));
        }
        if columns.len() > MAX_COLUMNS {
            return Err(ReadError::TooManyCells);
        }
    }
    Ok(columns.into_values().collect())
}

impl Cell {
    fn new(row: usize, text: String, meaning: Meaning) -> Self {
        let mut text = if html::has_tags(&text) { html::page(&text).text } else { text };
        let content = Content::of_text(&text);
        if !content.links().is_empty() {
            // A row without delimiters has its name and its link in one cell.
            let first = (meaning == Meaning::Name).then(|| links::find(&text).next()).flatten();
            text.truncate(first.map_or(0, |found| found.span.start));
        }
        Self { row, text: text.trim().to_owned(), content }
    }
}

impl Column {
    /// Returns the text in a row, if there is any.
    pub(super) fn text(&self, row: usize) -> Option<&str> {
        let index = self.cells.binary_search_by_key(&row, |cell| cell.row).ok()?;
        Some(&*self.cells[index].text).filter(|text| !text.is_empty())
    }

    /// Returns the rows and texts of the cells, without those such as `-` that stand for nothing.
    pub(super) fn values(&self) -> impl Iterator<Item = (usize, &str)> {
        let cells = self.cells.iter().map(|cell| (cell.row, &*cell.text));
        cells.filter(|(_, text)| !is_filler(text))
    }

    /// Counts the different values.
    pub(super) fn variety(&self) -> usize {
        self.values().map(|(_, text)| text).collect::<BTreeSet<_>>().len()
    }

    /// Tells whether the column has values, and at least half of them pass a test.
    pub(super) fn is_mostly(&self, test: impl Fn(&str) -> bool) -> bool {
        let passed = self.values().filter(|(_, text)| test(text)).count();
        passed > 0 && passed * 2 >= self.values().count()
    }

    pub(super) fn has_links(&self) -> bool {
        self.cells.iter().any(|cell| !cell.content.links().is_empty())
    }

    /// Returns the word before the number, if all values are like Moodle's `Participant 48101`.
    /// Some translations have no space there.
    pub(super) fn numbered_word(&self) -> Option<&str> {
        let mut words = self.values().map(|(_, text)| {
            let word = text.trim_end_matches(|letter: char| letter.is_ascii_digit());
            (word.len() < text.len()).then_some(word)
        });
        let word = words.next()??;
        let is_word = word.starts_with(|it: char| it.is_alphabetic() && !it.is_lowercase())
            && word.chars().skip(1).any(|it| it.is_alphabetic() && !it.is_uppercase())
            && !word.contains(|letter: char| letter.is_ascii_digit());
        (is_word && words.all(|other| other == Some(word))).then_some(word)
    }
}
