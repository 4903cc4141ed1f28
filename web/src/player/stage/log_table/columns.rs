//! The columns of a log table, and a server's entries in them.

use std::ops::RangeInclusive;

use lockstep_core::lab::view::{EntryView, ServerView};

use crate::player::stage::server::{command, term_class};
use crate::shared::geometry::log_table::TWO_LINES_HEIGHT;
use crate::shared::geometry::{Area, Point};
use crate::shared::picture::{Font, Item, Role, fitted, group, list, rect, signs, text};
use crate::shared::words::number::real;
use crate::shared::words::{Language, say, tr};

/// The space between two entries.
const GAP: f64 = 3.0;
/// The space between an entry's outline and its text.
const PADDING: f64 = 3.0;

/// The text of an entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Wording {
    /// Only its term, as in the paper's figures.
    Term,
    /// Only its command.
    Command,
    /// Its command, and beside that its term: "x=1 t2".
    OneLine,
    /// Its command, and below that its term.
    TwoLines,
}

impl Wording {
    /// Returns the wording with commands for rows of this height.
    pub(super) fn with_commands(row_height: f64) -> Self {
        if row_height >= TWO_LINES_HEIGHT { Self::TwoLines } else { Self::OneLine }
    }

    /// Returns the width of a column that has room for an entry.
    pub(super) fn width(self, language: Language, entry: &EntryView) -> f64 {
        let (command, term) = (command(language, entry).unwrap_or_default(), entry.term);
        let (command, term) = (Font::BOLD.width(&command), self.term(language, term));
        let inner = match self {
            Self::Term => Font::BOLD.width(&term),
            Self::Command => command,
            Self::OneLine => command + PADDING + Font::PLAIN.width(&term),
            Self::TwoLines => command.max(Font::PLAIN.width(&term)),
        };
        inner + 2.0 * PADDING + GAP
    }

    fn term(self, language: Language, term: u64) -> String {
        match self {
            Self::Term | Self::Command => term.to_string(),
            Self::OneLine => format!("t{term}"),
            Self::TwoLines => say!(language, "term {term}"),
        }
    }

    /// Draws an entry.
    fn draw(self, language: Language, entry: &EntryView, area: Area) -> Item {
        let (term, inner) = (self.term(language, entry.term), area.inset(PADDING, 0.0));
        let (middle, command) = (area.centre(), command(language, entry).unwrap_or_default());
        let command = |at, font, room| fitted("", at, font, &[&command], room);
        let content = match self {
            Self::Term => {
                let font = Font::BOLD.sized(if area.height < 19.0 { 12.0 } else { 14.0 });
                text("entry-term", middle, font.shrunk(&term, inner.width), &term)
            }
            Self::Command => command(middle, Font::BOLD, inner.width),
            Self::OneLine => {
                let room = inner.width - PADDING - Font::PLAIN.width(&term);
                let [left, right] = [inner.left + room / 2.0, inner.right()];
                list([
                    command(Point::new(left, middle.y), Font::BOLD, room),
                    text("entry-term", Point::new(right, middle.y), Font::PLAIN.end(), &term),
                ])
            }
            Self::TwoLines => {
                let half = (area.height / 5.0).max(6.5);
                list([
                    command(middle.shifted(0.0, -half), Font::BOLD, inner.width),
                    text("entry-term", middle.shifted(0.0, half), Font::PLAIN, &term),
                ])
            }
        };
        signs::entry(area, entry.committed, content).class(term_class(entry.term))
    }
}

/// The columns of the table at one moment.
pub(super) struct Columns {
    /// The log indexes that are shown: the newest ones, or all of them and some empty columns.
    pub(super) indexes: RangeInclusive<u64>,
    pub(super) left: f64,
    pub(super) width: f64,
    pub(super) wording: Wording,
}

impl Columns {
    /// Returns the box of an index in a row.
    pub(super) fn cell(&self, row: Area, index: u64) -> Area {
        let left = self.left + self.width * (real(index) - real(*self.indexes.start()));
        Area { left, width: self.width, ..row }.inset(GAP / 2.0, GAP / 2.0)
    }

    /// Lists a server's entries that have a column.
    pub(super) fn shown<'a>(&self, server: &'a ServerView) -> impl Iterator<Item = &'a EntryView> {
        server.log.iter().filter(|entry| self.indexes.contains(&entry.index))
    }

    /// Draws a server's snapshot and entries in a row. They have no keys, so that no elements are
    /// created when the log moves on.
    pub(super) fn entries(&self, language: Language, server: &ServerView, row: Area) -> Item {
        let (first, last) = (*self.indexes.start(), *self.indexes.end());
        let up_to = |index: u64| self.cell(row, first).union(self.cell(row, index.min(last)));
        let before = if server.first_index > first {
            // Translators: Short for "snapshot", at most 7 letters or 3 wide characters.
            let short = tr!(language, "snap.");
            let forms = [tr!(language, "snapshot"), short, "≡"];
            compacted(up_to(server.first_index - 1), &forms)
        } else if (1..first).contains(&server.last_index) {
            // A log that ends before the first column must not look empty.
            let (area, end) = (up_to(last), server.last_index);
            let forms: [&str; 2] = [&language.log_ends_at(end), &format!("← {end}")];
            let at = Point::new(area.left, area.centre().y);
            fitted("title", at, Font::PLAIN.start(), &forms, area.width)
        } else {
            Item::default()
        };
        let entry = |it: &EntryView| self.wording.draw(language, it, self.cell(row, it.index));
        list([before, list(self.shown(server).map(entry))])
    }
}

/// Draws a grey bar that stands for several entries.
pub(super) fn compacted(area: Area, forms: &[&str]) -> Item {
    let name = fitted("", area.centre(), Font::PLAIN, forms, area.width - 2.0);
    group("compacted", [rect("", area, 3.0).role(Role::Sign), name])
}
