//! The columns that were taken of a table, and the lecturer's corrections to them.

use std::fmt;

use lockstep_kernel::enums::{variant_name, variants};
use serde::{Deserialize, Serialize};
use strum::VariantArray;

/// A thing that is read from a table's columns.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Role {
    /// The student's name. Several columns are joined.
    Name,
    /// The student number.
    Number,
    /// The student's ID in the course system.
    Id,
    /// The student's email address or username.
    Email,
    /// The time of submission.
    Time,
    /// The hand-in's link. Several columns are all searched.
    Link,
}

/// The reason why a column was taken.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Basis {
    /// Its heading says so, or its cells leave no doubt.
    Stated,
    /// Its cells look like it.
    Guessed,
    /// The lecturer has chosen it.
    Chosen,
}

/// The columns that were taken for one role.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Taken {
    /// The role.
    pub role: Role,
    /// The columns' indices, from 0. Empty if the table has no such column.
    pub columns: Vec<usize>,
    /// The reason for taking them.
    pub basis: Basis,
}

/// The columns of one table, and what they were taken for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Layout {
    /// The file, and the table's place in it.
    pub source: String,
    /// The index and the shortened heading of each column. A heading may be empty.
    pub headings: Vec<(usize, String)>,
    /// The columns of each role, in the order of [`Role::ALL`].
    pub taken: Vec<Taken>,
}

/// The lecturer's choice of a column. Several for one role add up.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Correction {
    /// The [source](Layout::source) of the table; `None` for each table that has the column.
    pub table: Option<String>,
    /// The role.
    pub role: Role,
    /// The column.
    pub pick: Pick,
}

/// A way to name a column.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Pick {
    /// By its heading in any case, or else by its letters.
    Named(String),
    /// By its index, from 0.
    Index(usize),
    /// No column has the role.
    Nothing,
}

/// The most characters that a [`Layout`] keeps of a heading.
const MAX_HEADING_CHARS: usize = 60;

impl Role {
    /// All roles, in the order in which they are shown.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the role's word, as in the flag `--name-column`.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

impl Pick {
    /// Returns the index of the column among these [headings](Layout::headings).
    #[must_use]
    pub fn column(&self, headings: &[(usize, String)]) -> Option<usize> {
        let found = match self {
            Self::Named(name) => {
                let name = short_heading(name).to_lowercase();
                let by_heading = headings.iter().find(|(_, it)| it.to_lowercase() == name);
                let has_letters = |index| column_letters(index).eq_ignore_ascii_case(&name);
                by_heading.or_else(|| headings.iter().find(|(index, _)| has_letters(*index)))
            }
            Self::Index(wanted) => headings.iter().find(|(index, _)| index == wanted),
            Self::Nothing => None,
        };
        found.map(|(index, _)| *index)
    }
}

/// Returns the start of a heading, on one line and without control characters.
pub(super) fn short_heading(heading: &str) -> String {
    let words = heading.split(|letter: char| letter.is_whitespace() || letter.is_control());
    let line = Vec::from_iter(words.filter(|word| !word.is_empty())).join(" ");
    match line.char_indices().nth(MAX_HEADING_CHARS) {
        Some((end, _)) => format!("{}…", &line[..end]),
        None => line,
    }
}

/// Returns the letters that a spreadsheet shows above the column with this index: `A` for 0.
#[must_use]
pub fn column_letters(index: usize) -> String {
    let places = std::iter::successors(Some(index), |rest| (rest / 26).checked_sub(1));
    let letters: Vec<char> = places.filter_map(|place| ('A'..='Z').nth(place % 26)).collect();
    letters.into_iter().rev().collect()
}

impl Layout {
    /// Names a column by its letters and its heading, such as `B "Nama"`.
    #[must_use]
    pub fn label(&self, column: usize) -> String {
        let found = self.headings.binary_search_by_key(&column, |(index, _)| *index);
        match found.map_or("", |at| &self.headings[at].1) {
            "" => column_letters(column),
            heading => format!("{} \"{heading}\"", column_letters(column)),
        }
    }

    /// Lists the roles with their columns. The name, number, time and link are always listed.
    fn listed(&self, label: impl Fn(usize) -> String) -> String {
        let is_listed =
            |it: &&Taken| !it.columns.is_empty() || !matches!(it.role, Role::Id | Role::Email);
        let item = |Taken { role, columns, basis }: &Taken| {
            let labels = Vec::from_iter(columns.iter().map(|column| label(*column))).join(" + ");
            let remark = if *basis == Basis::Guessed { " (guessed)" } else { "" };
            format!("{} {}{remark}", role.name(), if labels.is_empty() { "none" } else { &labels })
        };
        Vec::from_iter(self.taken.iter().filter(is_listed).map(item)).join(", ")
    }

    /// Lists the roles with their columns' letters, such as `name B, number C, time none, link D`.
    pub(super) fn brief(&self) -> String {
        self.listed(column_letters)
    }
}

impl fmt::Display for Layout {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}: {}", self.source, self.listed(|column| self.label(column)))
    }
}
