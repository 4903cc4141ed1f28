//! An index from each cell of the cache's transition tables to a story that reaches it.
//!
//! When a user clicks a cell that the current run has not reached, the page offers a story that
//! does. A test generates the index. It plays every branch of every cache story, and picks for each
//! cell the shortest run that reaches it, preferring runs without a planted bug. It compares the
//! result with `cells.bin`, which the page includes. To regenerate the file, run:
//!
//! ```text
//! LOCKSTEP_REGENERATE=1 cargo test --test cache cells::
//! ```
//!
//! The tables of two variants differ in only a few cells. One example serves all variants that do
//! the same in its cell; variants that differ there have separate examples.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Moment;

use crate::protocol::event::CellLandmark;
use crate::protocol::table::{Variant, is_same_cell};

/// The examples, sorted by cell, each encoded by [`CellExample::bytes`].
const CELLS: &[u8] = include_bytes!("cells.bin");
/// The length of one encoded example, in bytes.
const LENGTH: usize = 12;

/// A moment in a story at which a cell of a table is executed or stalls an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CellExample {
    /// The cell.
    pub mark: CellLandmark,
    /// The protocol variant in use at that moment.
    pub variant: Variant,
    /// The index of the story among those of the lab.
    pub story: u8,
    /// The index of the story's branch.
    pub branch: u8,
    /// The moment just after the step that reaches the cell.
    pub at: Moment,
    /// The cache or home that reaches the cell.
    pub node: NodeId,
    /// The index of the line.
    pub line: u8,
}

impl CellExample {
    /// Encodes the example for `cells.bin`.
    ///
    /// # Panics
    /// Panics if a number does not fit its field. Stories are short enough that all do.
    #[must_use]
    pub fn bytes(&self) -> [u8; LENGTH] {
        let [row, column] = self.mark.bytes();
        let taken = u8::try_from(self.at.taken).expect("few steps at a time");
        let time_us = u32::try_from(self.at.time_us).expect("stories are short");
        let [one, two, three, four] = time_us.to_le_bytes();
        let variant = self.variant.number();
        let [node, line] = [self.node.0, self.line];
        [row, column, self.story, self.branch, variant, node, line, taken, one, two, three, four]
    }

    fn of_bytes(bytes: [u8; LENGTH]) -> Option<Self> {
        let [row, column, story, branch, variant, node, line, taken, time_us @ ..] = bytes;
        let mark = CellLandmark::of_bytes([row, column])?;
        let at = Moment { time_us: u32::from_le_bytes(time_us).into(), taken: taken.into() };
        let variant = Variant::numbered(variant);
        Some(Self { mark, variant, story, branch, at, node: NodeId(node), line })
    }

    /// Returns all examples, sorted by cell.
    pub fn all() -> impl Iterator<Item = Self> {
        CELLS.as_chunks::<LENGTH>().0.iter().filter_map(|bytes| Self::of_bytes(*bytes))
    }

    /// Finds an example of the behaviour of `variant` in the cell `mark`.
    #[must_use]
    pub fn of(variant: Variant, mark: CellLandmark) -> Option<Self> {
        let mut all = Self::all();
        all.find(|one| one.mark == mark && is_same_cell(mark, one.variant, variant))
    }
}
