//! The stage of the cache lab in words.
//!
//! States, events and messages are called what the primer calls them, in every language.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::protocol::event::CellLandmark;
use lockstep_core::labs::cache::view::CacheView;

use crate::shared::ui::kinds::Group;
use crate::shared::words::{Language, Word, plural, say, tr};

/// A fixed text of the cache lab's stage.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum StageWord {
    /// A head.
    Directory,
    /// A head.
    Memory,
    /// Before the requests that the home lets wait.
    Waits,
    /// In the legend.
    Modified,
    /// In the legend.
    Exclusive,
    /// In the legend.
    Shared,
    /// In the legend.
    Invalid,
    /// In the legend.
    Transient,
    /// In the legend: a word that somebody has written since.
    Stale,
    /// The head of the list of transactions.
    Underway,
    /// A head in the list of transactions: those that are over.
    Finished,
    /// Nothing is under way.
    Nothing,
    /// The processor does nothing.
    Idle,
    /// The copy served it.
    Hit,
    /// The copy did not serve it.
    Miss,
    /// A swap found another value than it expected.
    Differed,
    /// A swap found the value that it expected.
    Swapped,
    /// A message that renews a lease.
    Renewal,
    /// A directory entry waits for the former owner's data.
    AwaitsData,
    /// Something has to wait for another state.
    Stalled,
    /// The next to make room.
    NextOut,
    /// Its lease is over.
    LeaseOver,
    /// On the bus.
    Serves,
    /// Not yet heard from.
    Unanswered,
    /// The table of caches.
    OfCaches,
    /// The table of directories.
    OfDirectories,
    /// A head.
    State,
    /// How a cell looks.
    Seen,
    /// How a cell looks.
    Unseen,
    /// How a cell looks: what came has to wait.
    Stall,
    /// How a cell looks: it does not come to this.
    Never,
    /// Open the table in large.
    Large,
    /// Where a cell comes from.
    Primer,
    /// Where a cell comes from.
    Own,
    /// Go to one.
    EarlierExample,
    /// Go to one.
    LaterExample,
    /// What is done in a cell that does nothing.
    NoAction,
    /// A head: what can be asked of the processor.
    AskIt,
    /// A head.
    Copies,
    /// A head.
    Lease,
    /// A head of figures.
    Accesses,
    /// A figure.
    HitRate,
    /// A figure.
    Misses,
    /// A figure.
    Cold,
    /// A figure.
    Capacity,
    /// A figure.
    Dropped,
    /// A figure.
    Coherence,
    /// A figure.
    FalseSharing,
    /// A figure.
    SilentUpgrades,
    /// A figure.
    Invalidations,
    /// A figure.
    Messages,
    /// A figure.
    WriteBacks,
    /// A head of figures.
    Latency,
    /// A row: all accesses.
    AllAccesses,
    /// A row: those that missed.
    Missed,
    /// A node's last operation.
    Last,
    /// How many operations wait.
    Queued,
    /// How the cache is built.
    Variant,
    /// What a click does.
    Hint,
    /// A page of the side panel.
    TableTab,
    /// A page of the side panel.
    FiguresTab,
}

impl Language {
    /// A fixed text of the cache lab's stage.
    #[must_use]
    pub fn stage(self, word: StageWord) -> &'static str {
        use StageWord as W;
        match word {
            W::Directory => tr!(self, "directory"),
            W::Memory => tr!(self, "memory"),
            W::Waits => tr!(self, "waiting"),
            W::Modified => tr!(self, "modified", context = "MESI state"),
            W::Exclusive => tr!(self, "exclusive", context = "MESI state"),
            W::Shared => tr!(self, "shared", context = "MESI state"),
            W::Invalid => tr!(self, "invalid", context = "MESI state"),
            W::Transient => tr!(self, "transient"),
            W::Stale => tr!(self, "stale"),
            W::Underway => tr!(self, "in progress"),
            W::Finished => tr!(self, "finished"),
            W::Nothing => tr!(self, "nothing"),
            W::Idle => tr!(self, "idle", context = "a processor or bus"),
            W::Hit => tr!(self, "hit", context = "cache access"),
            W::Miss => tr!(self, "miss", context = "cache access"),
            W::Differed => tr!(self, "not swapped"),
            W::Swapped => tr!(self, "swapped"),
            W::Renewal => tr!(self, "renewal"),
            W::AwaitsData => tr!(self, "awaits data"),
            W::Stalled => tr!(self, "stalled"),
            W::NextOut => tr!(self, "next to evict"),
            W::LeaseOver => tr!(self, "lease expired"),
            W::Serves => tr!(self, "serving"),
            W::Unanswered => tr!(self, "not yet answered"),
            W::OfCaches => tr!(self, "Cache"),
            W::OfDirectories => tr!(self, "Directory"),
            W::State => tr!(self, "state"),
            W::Seen => {
                tr!(self, "seen", context = "a transition that has occurred")
            }
            W::Unseen => tr!(self, "not yet seen"),
            W::Stall => tr!(self, "stall"),
            W::Never => tr!(self, "never happens"),
            W::Large => tr!(self, "Enlarge"),
            W::Primer => tr!(self, "from the textbook"),
            W::Own => tr!(self, "our addition"),
            W::EarlierExample => tr!(self, "Earlier example"),
            W::LaterExample => tr!(self, "Later example"),
            W::NoAction => tr!(self, "nothing is sent"),
            W::AskIt => tr!(self, "Run an operation"),
            W::Copies => tr!(self, "Copies"),
            W::Lease => tr!(self, "lease"),
            W::Accesses => tr!(self, "Accesses"),
            W::HitRate => tr!(self, "hit rate"),
            W::Misses => tr!(self, "Misses by cause"),
            W::Cold => tr!(self, "cold", context = "cause of a cache miss"),
            W::Capacity => {
                tr!(self, "capacity", context = "cause of a cache miss")
            }
            W::Dropped => tr!(self, "dropped", context = "cause of a cache miss"),
            W::Coherence => {
                tr!(self, "coherence", context = "cause of a cache miss")
            }
            W::FalseSharing => tr!(self, "false sharing"),
            W::SilentUpgrades => tr!(self, "silent upgrades"),
            W::Invalidations => tr!(self, "invalidations"),
            W::Messages => tr!(self, "messages, incl. leases"),
            W::WriteBacks => tr!(self, "write-backs"),
            W::Latency => tr!(self, "Latency"),
            W::AllAccesses => tr!(self, "all accesses"),
            W::Missed => tr!(self, "misses"),
            W::Last => tr!(self, "last", context = "the last operation"),
            W::Queued => tr!(self, "queued"),
            W::Variant => tr!(self, "protocol"),
            W::Hint => tr!(
                self,
                "Select a cache, a home or a message to inspect it. Select a line to follow it.",
            ),
            W::TableTab => tr!(self, "Table"),
            W::FiguresTab => tr!(self, "Figures"),
        }
    }

    /// A group of kinds of messages.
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

    /// How many acknowledgements a copy still waits for.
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

    /// Labels the memory of a line that holds the price of an item in the shop.
    #[must_use]
    pub fn price_of(self, item: &str) -> String {
        say!(self, "{item} price")
    }

    /// Labels a directory that runs on the same machine as a cache.
    #[must_use]
    pub fn directory_on(self, machine: NodeName) -> String {
        say!(self, "directory on {machine}")
    }

    /// That an operation is not done yet, and how many wait behind it.
    #[must_use]
    pub fn under_way(self, queued: u64) -> String {
        match queued {
            0 => say!(self, "waiting …"),
            _ => say!(self, "{queued} more queued"),
        }
    }

    /// How much of a table has been seen: in this run, and in all.
    #[must_use]
    pub fn cells_seen(self, here: usize, seen: usize, all: usize) -> String {
        say!(self, "You have seen {seen} of {all} transitions, {here} of them in this run.")
    }

    /// That a card leaves so many lines out, with where they are and without.
    #[must_use]
    pub fn left_out(self, count: usize) -> (String, String) {
        let short = say!(self, "+{count} more");
        let tab = self.word(Word::Inspect);
        // Translators: {tab} is the name of a tab of the side panel.
        (say!(self, "+{count} more, under {tab}"), short)
    }

    /// How a cell looks that another run has shown.
    #[must_use]
    pub fn seen_elsewhere(self) -> &'static str {
        tr!(self, "seen in another run")
    }

    /// How a cell looks that was seen where it does not count.
    #[must_use]
    pub fn seen_astray(self) -> &'static str {
        tr!(self, "seen with a planted bug or another protocol: does not count")
    }

    /// What other runs have shown is to be forgotten.
    #[must_use]
    pub fn forget_cells(self) -> &'static str {
        tr!(self, "Forget other runs")
    }

    /// No story shows a cell.
    #[must_use]
    pub fn no_story(self) -> &'static str {
        tr!(self, "No story reaches this transition. Other runs may.")
    }

    /// The way to a moment of another story.
    #[must_use]
    pub fn shown_in(self, story: &str, time: &str) -> String {
        say!(self, "In “{story}”, at {time} s")
    }

    /// What the table is good for.
    #[must_use]
    pub fn press_a_cell(self) -> &'static str {
        tr!(
            self,
            "Select a cell to see its actions and where it occurs in this run. Dashed: not yet \
             seen. ‖: stall.",
        )
    }

    /// How the cache is built, in a few words.
    #[must_use]
    pub fn variant_name(self, view: &CacheView) -> String {
        let variant = &view.variant;
        let protocol = if variant.exclusive { "MESI" } else { "MSI" };
        let over = if variant.bus { tr!(self, "bus") } else { tr!(self, "directory") };
        format!("{protocol} · {over}")
    }
}

/// The name of a cell of a table: a state, and what happens in it.
#[must_use]
pub fn cell_name(mark: CellLandmark) -> String {
    match mark {
        CellLandmark::Cache(state, event) => format!("{} × {}", state.name(), event.name()),
        CellLandmark::Directory(state, event) => format!("{} × {}", state.name(), event.name()),
    }
}
