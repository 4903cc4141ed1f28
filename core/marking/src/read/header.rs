//! Finds the header of a table: by its known headings, or by how it differs from the rows below.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use super::grid::Row;
use super::heading::Meaning;
use super::{MAX_COLUMNS, student, time};

/// The number of rows in which the header is looked for.
pub(super) const MAX_HEADER_ROWS: usize = 20;
/// The fewest columns of a table whose header may go on in the next rows.
const MIN_WIDE_COLUMNS: usize = 6;

/// The headings of a table.
pub(super) struct Header {
    /// The index of the header among the rows. Only titles stand above it.
    pub(super) first: usize,
    /// The number of its rows.
    pub(super) len: usize,
    /// The heading of each column that has one, and its meaning.
    pub(super) headings: BTreeMap<usize, (String, Meaning)>,
}

impl Header {
    /// Returns the row with the most known headings.
    pub(super) fn known(rows: &[Row]) -> Option<Self> {
        let headers = above_links(rows).filter_map(|(index, row)| {
            let header = Self::new(index, row);
            // One known heading is enough if it is one word. "Link to follow" may be an answer.
            let is_plain = |(text, meaning): &(String, Meaning)| {
                meaning.is_known() && text.chars().all(char::is_alphabetic)
            };
            let meanings = header.meaning_count();
            let is_header = (meanings > 1 || header.headings.values().any(is_plain))
                && !row.texts().any(|text| student::is_number(text) || student::is_email(text))
                && (meanings > 2 || !row.texts().any(time::is_stamp));
            is_header.then_some(header)
        });
        headers.min_by_key(|header| Reverse(header.meaning_count()))
    }

    /// Returns the header in any language: it has words where the rows below have values.
    pub(super) fn find(rows: &[Row]) -> Option<Self> {
        let data = rows.iter().find(|row| row.has_link());
        let data = data.or_else(|| rows.iter().rfind(|row| row.texts().any(is_value)));
        let values = data.into_iter().flat_map(|row| &row.cells).filter(|(_, it)| is_value(it));
        let values: BTreeSet<usize> = values.map(|(column, _)| *column).collect();
        let contrasts = |row: &Row| {
            let is_worded = |(column, text): &&(usize, String)| {
                values.contains(column) && text.contains(char::is_alphabetic)
            };
            if row.texts().any(is_value) { 0 } else { row.cells.iter().filter(is_worded).count() }
        };
        let mut header = Self::known(rows).or_else(|| {
            let worded = above_links(rows).filter(|(_, row)| contrasts(row) > 0);
            let (index, row) = worded.min_by_key(|(_, row)| Reverse(row.cells.len()))?;
            Some(Self::new(index, row))
        })?;
        // Some survey programs write a row of codes, and the questions below it.
        let width = header.headings.len();
        let goes_on = |row: &&Row| {
            row.cells.len() >= width.max(MIN_WIDE_COLUMNS) && contrasts(row) > 1 && !row.has_link()
        };
        for row in rows[header.first + 1..].iter().take(2).take_while(goes_on) {
            header.len += 1;
            for (column, text) in &row.cells {
                let known = header.headings.get_mut(column);
                if let Some(known) = known.filter(|(_, it)| *it == Meaning::Unknown)
                    && !text.starts_with('{')
                {
                    *known = (text.clone(), Meaning::of(text));
                }
            }
        }
        Some(header)
    }

    fn new(first: usize, row: &Row) -> Self {
        let headings = row.cells.iter().map(|(at, text)| (*at, (text.clone(), Meaning::of(text))));
        Self { first, len: 1, headings: headings.collect() }
    }

    /// Counts the different known meanings.
    pub(super) fn meaning_count(&self) -> usize {
        let meanings = self.headings.values().map(|(_, meaning)| *meaning);
        meanings.filter(|meaning| meaning.is_known()).collect::<BTreeSet<_>>().len()
    }

    /// Tells whether this is clearly the header of a list of students.
    pub(super) fn names_students(&self) -> bool {
        self.meaning_count() > 1 && self.headings.values().any(|(_, it)| it.names_student())
    }
}

/// Returns the rows that could be the header, with their indices.
fn above_links(rows: &[Row]) -> impl Iterator<Item = (usize, &Row)> {
    let top = rows.iter().take(MAX_HEADER_ROWS).take_while(|row| !row.has_link());
    top.enumerate().filter(|(_, row)| (2..=MAX_COLUMNS).contains(&row.cells.len()))
}

/// Tells whether a cell is a student number, an email address or a date.
fn is_value(text: &str) -> bool {
    student::is_number(text)
        || student::is_rounded(text)
        || student::is_digits(text) && text.len() > 3
        || student::is_email(text)
        || time::is_stamp(text)
}
