//! The cells of the transition tables that the user has seen, across all runs.
//!
//! One run shows only a few cells, so the page keeps the set in local storage, for each variant of
//! the tables. A cell also counts in another variant where it does exactly the same. Cells reached
//! only through a planted bug do not count, because they are not part of the protocol.

use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark, DirectoryEvent};
use lockstep_core::labs::cache::protocol::state::{CacheState, DirectoryState};
use lockstep_core::labs::cache::protocol::table::{Variant, is_same_cell};
use lockstep_core::labs::cache::view::SeenView;

const VARIANTS: usize = 16;
/// The number of rows of both tables: the cache states, then the directory states.
const ROWS: usize = CacheState::ALL.len() + DirectoryState::ALL.len();

/// The cells seen: one bit per column, for each row of each variant.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Seen([[u16; ROWS]; VARIANTS]);

impl Seen {
    /// Adds the cells that a run has reached without a bug. Returns whether any was new.
    pub fn add(&mut self, variant: Variant, seen: &SeenView) -> bool {
        let rows = &mut self.0[usize::from(variant.number())];
        let (caches, directories) = rows.split_at_mut(CacheState::ALL.len());
        add(caches, &seen.sound_cache) | add(directories, &seen.sound_directory)
    }

    /// Adds the cells of another set.
    pub fn join(&mut self, other: &Self) {
        let rows = self.0.iter_mut().flatten();
        rows.zip(other.0.iter().flatten()).for_each(|(row, more)| *row |= more);
    }

    /// Returns whether a cell was seen, in this variant or in one where it does the same.
    #[must_use]
    pub fn has(&self, variant: Variant, mark: CellLandmark) -> bool {
        let (state, event) = mark.numbers();
        let row = match mark {
            CellLandmark::Cache(..) => usize::from(state),
            CellLandmark::Directory(..) => CacheState::ALL.len() + usize::from(state),
        };
        (0..).zip(&self.0).any(|(number, rows)| {
            rows[row] & 1 << event != 0 && is_same_cell(mark, Variant::numbered(number), variant)
        })
    }

    /// Formats the set for storage: `2:1f,0,…` for each non-empty variant, separated by spaces.
    #[must_use]
    pub fn text(&self) -> String {
        let variants = (0..VARIANTS).zip(&self.0).filter(|(_, rows)| **rows != [0; ROWS]);
        let texts = variants.map(|(number, rows)| {
            let rows: Vec<String> = rows.iter().map(|row| format!("{row:x}")).collect();
            format!("{number:x}:{}", rows.join(","))
        });
        texts.collect::<Vec<_>>().join(" ")
    }

    /// Parses a stored text. It is untrusted, so malformed parts are skipped.
    #[must_use]
    pub fn of_text(text: &str) -> Self {
        let mut seen = Self::default();
        for part in text.split(' ') {
            let Some((number, rows)) = part.split_once(':') else { continue };
            let number = usize::from_str_radix(number, 16).ok();
            let Some(kept) = number.and_then(|number| seen.0.get_mut(number)) else { continue };
            for (place, row) in rows.split(',').enumerate().take(ROWS) {
                // Drop the bits of columns that do not exist.
                let columns = if place < CacheState::ALL.len() {
                    CacheEvent::ALL.len()
                } else {
                    DirectoryEvent::ALL.len()
                };
                let there_are = u16::MAX >> (16 - columns);
                kept[place] |= u16::from_str_radix(row, 16).unwrap_or(0) & there_are;
            }
        }
        seen
    }
}

/// Sets the bits of `more` in `rows`. Returns whether any was new.
fn add(rows: &mut [u16], more: &[u32]) -> bool {
    let mut is_new = false;
    for (row, more) in rows.iter_mut().zip(more) {
        let more = u16::try_from(*more).unwrap_or(u16::MAX);
        is_new |= more & !*row != 0;
        *row |= more;
    }
    is_new
}

#[cfg(test)]
mod tests {
    use super::*;

    fn view(row: u32, directory: u32) -> SeenView {
        let (sound_cache, sound_directory) = (vec![row], vec![directory]);
        SeenView { sound_cache, sound_directory, ..SeenView::default() }
    }

    #[test]
    fn what_was_seen_counts_where_the_same_is_done() {
        let mut seen = Seen::default();
        assert!(seen.add(Variant::MESI, &view(0b11, 1)));
        assert!(!seen.add(Variant::MESI, &view(0b01, 1)), "nothing new");
        let store = CellLandmark::Cache(CacheState::I, CacheEvent::Store);
        let read = CellLandmark::Directory(DirectoryState::I, DirectoryEvent::GetS);
        assert!([store, read].into_iter().all(|mark| seen.has(Variant::MESI, mark)));
        assert!(seen.has(Variant::MSI, store));
        assert!(!seen.has(Variant::MSI, read), "MSI's home answers otherwise");
        assert!(!seen.has(Variant::MESI, CellLandmark::Cache(CacheState::S, CacheEvent::Store)));
    }

    #[test]
    fn it_is_kept_as_a_text_and_what_is_wrong_in_one_is_passed_over() {
        let mut seen = Seen::default();
        assert_eq!(seen.text(), "");
        seen.add(Variant::MESI, &view(0b11, 1));
        seen.add(Variant::numbered(11), &view(0x8000, 0));
        assert_eq!(Seen::of_text(&seen.text()), seen);
        let mut other = Seen::of_text("2:4 z:1 77:1 3 2:,zz,-1 :");
        assert!(!other.has(Variant::MESI, CellLandmark::Cache(CacheState::I, CacheEvent::Store)));
        other.join(&seen);
        assert!(other.has(Variant::MESI, CellLandmark::Cache(CacheState::I, CacheEvent::Store)));
    }
}
