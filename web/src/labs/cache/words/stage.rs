//! The texts of the cache lab's picture.
//!
//! States, events and messages keep the primer's names in every language.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::protocol::event::{CacheEvent, CellLandmark};
use lockstep_core::labs::cache::view::CacheView;

use crate::labs::cache::words::bus::shown_name;
use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, plural, say, tr};

impl Language {
    /// Names a group of message kinds.
    #[must_use]
    pub fn coherence_group(self, group: Group) -> &'static str {
        match group {
            Group::Clients => tr!(self, "requests"),
            Group::Votes => tr!(self, "forwards, Inv"),
            Group::Entries => tr!(self, "data"),
            Group::Acks => tr!(self, "acks", context = "kind of cache message"),
            Group::Beats => tr!(self, "leases"),
        }
    }

    /// Counts the acknowledgements that a copy still waits for.
    #[must_use]
    pub fn acks_left(self, acks: u8) -> String {
        plural!(self, acks, "{acks} ack left", "{acks} acks left")
    }

    /// Says how many accesses of a cache hit and how many missed.
    #[must_use]
    pub fn hits_and_misses(self, hits: u64, misses: u64) -> String {
        let hits = plural!(self, hits, "{hits} hit", "{hits} hits");
        let misses = plural!(self, misses, "{misses} miss", "{misses} misses");
        // Translators: joins "3 hits" and "2 misses".
        say!(self, "{hits}, {misses}")
    }

    /// Says how many lines a cache holds, and how many it has room for.
    #[must_use]
    pub fn slots_used(self, used: usize, capacity: u8) -> String {
        plural!(self, capacity, "{used} of {capacity} slot", "{used} of {capacity} slots")
    }

    /// Names the owner of a line.
    #[must_use]
    pub fn line_owner(self, owner: NodeName) -> String {
        say!(self, "owner {owner}", context = "of a cache line")
    }

    /// Counts the caches and the homes that a picture leaves out.
    #[must_use]
    pub fn folded_cards(self, caches: usize, homes: usize) -> String {
        let counts = [
            (caches > 0)
                .then(|| plural!(self, caches, "{caches} other cache", "{caches} other caches")),
            (homes > 0).then(|| plural!(self, homes, "{homes} other home", "{homes} other homes")),
        ];
        self.with_label(tr!(self, "Not shown"), &self.enumerated(counts.into_iter().flatten()))
    }

    /// Says that an operation is in progress, and how many wait behind it.
    #[must_use]
    pub fn under_way(self, queued: u64) -> String {
        match queued {
            0 => say!(self, "waiting …"),
            _ => say!(self, "{queued} more queued"),
        }
    }

    /// Counts the cells of a table that were seen in this run, and in all runs.
    #[must_use]
    pub fn cells_seen(self, here: usize, seen: usize, all: usize) -> String {
        say!(self, "You have seen {seen} of {all} transitions, {here} of them in this run.")
    }

    /// Counts the lines that a card leaves out, with and without their location.
    #[must_use]
    pub fn left_out(self, count: usize) -> (String, String) {
        let short = say!(self, "+{count} more");
        let tab = tr!(self, "Inspect");
        // Translators: {tab} is the name of a tab of the side panel.
        (say!(self, "+{count} more, under {tab}"), short)
    }

    /// Explains the look of a cell that another run has reached.
    #[must_use]
    pub fn seen_elsewhere(self) -> &'static str {
        tr!(self, "seen in another run")
    }

    /// Explains the look of a cell that was reached in a run that does not count.
    #[must_use]
    pub fn seen_astray(self) -> &'static str {
        tr!(self, "seen with a planted bug or another protocol: does not count")
    }

    /// Labels the button that forgets the cells of other runs.
    #[must_use]
    pub fn forget_cells(self) -> &'static str {
        tr!(self, "Forget other runs")
    }

    /// Says that no story reaches a cell.
    #[must_use]
    pub fn no_story(self) -> &'static str {
        tr!(self, "No story reaches this transition. Other runs may.")
    }

    /// Labels the link to a moment of another story.
    #[must_use]
    pub fn shown_in(self, story: &str, time: &str) -> String {
        say!(self, "In “{story}”, at {time} s")
    }

    /// Says how to use the table.
    #[must_use]
    pub fn press_a_cell(self) -> &'static str {
        tr!(
            self,
            "Select a cell to see its actions and where it occurs in this run. Dashed: not yet \
             seen. ‖: stall.",
        )
    }

    /// Describes the cache's configuration in a few words.
    #[must_use]
    pub fn variant_name(self, view: &CacheView) -> String {
        let variant = &view.variant;
        let protocol = if variant.exclusive { "MESI" } else { "MSI" };
        let over = if variant.bus { tr!(self, "bus") } else { tr!(self, "directory") };
        format!("{protocol} · {over}")
    }
}

/// Names a cell of a table by its state and event.
#[must_use]
pub fn cell_name(mark: CellLandmark) -> String {
    match mark {
        CellLandmark::Cache(state, event) => {
            let is_snoop = matches!(event, CacheEvent::SnoopGetS | CacheEvent::SnoopGetM);
            format!("{} × {}", state.name(), shown_name(event.name(), is_snoop))
        }
        CellLandmark::Directory(state, event) => format!("{} × {}", state.name(), event.name()),
    }
}
