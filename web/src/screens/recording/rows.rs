//! The list of events in the visible part of a recording.

use super::picture::period;
use super::{Item, Shown};
use crate::player::timeline::Frame;
use crate::shared::words::Language;

/// The number of rows that are listed at a time.
pub(super) const PAGE: usize = 50;

/// One page of the list.
#[derive(Debug)]
pub(super) struct Rows {
    pub items: Vec<Item>,
    /// The number of rows before this page.
    pub skipped: usize,
    /// The number of rows on all pages.
    pub total: usize,
}

impl Rows {
    /// Lists the events, operations and faults in a frame that contain the searched words.
    pub(super) fn of(shown: &Shown, frame: &Frame, language: Language) -> Self {
        let (excerpt, seen) = (&shown.excerpt, period(frame));
        let events =
            excerpt.events.iter().enumerate().map(|(index, it)| (it.time_us, Item::Event(index)));
        let faults =
            excerpt.faults.iter().enumerate().map(|(index, it)| (it.time_us, Item::Fault(index)));
        let operations =
            excerpt.operations.iter().enumerate().filter(|(_, it)| it.period.touches(seen));
        let operations = operations.map(|(index, it)| (it.period.from_us, Item::Operation(index)));
        let search = shown.search.to_ascii_lowercase();
        let is_found = |(_, item): &(u64, Item)| {
            search.trim().is_empty() || {
                let row = language.row(excerpt, *item);
                let text = [row.who, row.what, row.text].join(" ").to_ascii_lowercase();
                search.split_whitespace().all(|word| text.contains(word))
            }
        };
        let all =
            events.chain(faults).filter(|(time_us, _)| seen.contains(*time_us)).chain(operations);
        let mut all: Vec<(u64, Item)> = all.filter(is_found).collect();
        all.sort();
        let skipped = if shown.skipped_rows < all.len() { shown.skipped_rows } else { 0 };
        Self {
            items: all[skipped..].iter().take(PAGE).map(|(_, item)| *item).collect(),
            skipped,
            total: all.len(),
        }
    }
}
