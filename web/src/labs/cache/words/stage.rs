//! The stage of the cache lab in words.
//!
//! States, events and messages are called what the primer calls them, in every language.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::cache::protocol::event::CellLandmark;
use lockstep_core::labs::cache::view::CacheView;

use crate::ui::kinds::Group;
use crate::words::{Language, Word, choose, plural, say};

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
    pub const fn stage(self, word: StageWord) -> &'static str {
        use StageWord as W;
        match word {
            W::Directory => choose!(self, "directory", "direktori"),
            W::Memory => choose!(self, "memory", "memori"),
            W::Waits => choose!(self, "waiting", "menunggu"),
            W::Modified => choose!(self, "modified", "modified", context = "MESI state"),
            W::Exclusive => choose!(self, "exclusive", "exclusive", context = "MESI state"),
            W::Shared => choose!(self, "shared", "shared", context = "MESI state"),
            W::Invalid => choose!(self, "invalid", "invalid", context = "MESI state"),
            W::Transient => choose!(self, "transient", "transisi"),
            W::Stale => choose!(self, "stale", "usang"),
            W::Underway => choose!(self, "in progress", "sedang berjalan"),
            W::Finished => choose!(self, "finished", "selesai"),
            W::Nothing => choose!(self, "nothing", "tidak ada"),
            W::Idle => choose!(self, "idle", "diam", context = "a processor or bus"),
            W::Hit => choose!(self, "hit", "hit", context = "cache access"),
            W::Miss => choose!(self, "miss", "miss", context = "cache access"),
            W::Differed => choose!(self, "not swapped", "tak ditukar"),
            W::Swapped => choose!(self, "swapped", "ditukar"),
            W::Renewal => choose!(self, "renewal", "perpanjangan"),
            W::AwaitsData => choose!(self, "awaits data", "tunggu data"),
            W::Stalled => choose!(self, "stalled", "ditunda"),
            W::NextOut => choose!(self, "next to evict", "di-evict berikutnya"),
            W::LeaseOver => choose!(self, "lease expired", "lease habis"),
            W::Serves => choose!(self, "serving", "melayani"),
            W::Unanswered => choose!(self, "not yet answered", "belum menjawab"),
            W::OfCaches => choose!(self, "Cache", "Cache"),
            W::OfDirectories => choose!(self, "Directory", "Direktori"),
            W::State => choose!(self, "state", "status"),
            W::Seen => {
                choose!(self, "seen", "sudah terlihat", context = "a transition that has occurred")
            }
            W::Unseen => choose!(self, "not yet seen", "belum terlihat"),
            W::Stall => choose!(self, "stall", "stall"),
            W::Never => choose!(self, "never happens", "tak pernah terjadi"),
            W::Large => choose!(self, "Enlarge", "Perbesar"),
            W::Primer => choose!(self, "from the textbook", "dari buku teks"),
            W::Own => choose!(self, "our addition", "tambahan kami"),
            W::EarlierExample => choose!(self, "Earlier example", "Contoh sebelumnya"),
            W::LaterExample => choose!(self, "Later example", "Contoh berikutnya"),
            W::NoAction => choose!(self, "nothing is sent", "tak ada yang dikirim"),
            W::AskIt => choose!(self, "Run an operation", "Jalankan operasi"),
            W::Copies => choose!(self, "Copies", "Salinan"),
            W::Lease => choose!(self, "lease", "lease"),
            W::Accesses => choose!(self, "Accesses", "Akses"),
            W::HitRate => choose!(self, "hit rate", "rasio hit"),
            W::Misses => choose!(self, "Misses by cause", "Penyebab miss"),
            W::Cold => choose!(self, "cold", "pertama kali", context = "cause of a cache miss"),
            W::Capacity => {
                choose!(self, "capacity", "kapasitas", context = "cause of a cache miss")
            }
            W::Dropped => choose!(self, "dropped", "dilepas", context = "cause of a cache miss"),
            W::Coherence => {
                choose!(self, "coherence", "koherensi", context = "cause of a cache miss")
            }
            W::FalseSharing => choose!(self, "false sharing", "false sharing"),
            W::SilentUpgrades => choose!(self, "silent upgrades", "silent upgrade"),
            W::Invalidations => choose!(self, "invalidations", "invalidasi"),
            W::Messages => choose!(self, "messages, incl. leases", "pesan, termasuk lease"),
            W::WriteBacks => choose!(self, "write-backs", "write-back"),
            W::Latency => choose!(self, "Latency", "Latensi"),
            W::AllAccesses => choose!(self, "all accesses", "semua akses"),
            W::Missed => choose!(self, "misses", "miss"),
            W::Last => choose!(self, "last", "terakhir", context = "the last operation"),
            W::Queued => choose!(self, "queued", "antre"),
            W::Variant => choose!(self, "protocol", "protokol"),
            W::Hint => choose!(
                self,
                "Select a cache, a home or a message to inspect it. Select a line to follow it.",
                "Pilih cache, home, atau pesan untuk melihat isinya. Pilih baris untuk \
                 mengikutinya.",
            ),
            W::TableTab => choose!(self, "Table", "Tabel"),
            W::FiguresTab => choose!(self, "Figures", "Angka"),
        }
    }

    /// A group of kinds of messages.
    #[must_use]
    pub const fn coherence_group(self, group: Group) -> &'static str {
        match group {
            Group::Clients => choose!(self, "requests", "permintaan"),
            Group::Votes => choose!(self, "forwards, Inv", "forward, Inv"),
            Group::Entries => choose!(self, "data", "data"),
            Group::Acks => choose!(self, "acks", "ack", context = "kind of cache message"),
            Group::Beats => choose!(self, "leases", "lease"),
        }
    }

    /// How many acknowledgements a copy still waits for.
    #[must_use]
    pub fn acks_left(self, acks: u8) -> String {
        plural!(self, acks, "{acks} ack left", "{acks} acks left", "sisa {acks} ack")
    }

    /// Says how many accesses of a cache hit and how many missed.
    #[must_use]
    pub fn hits_and_misses(self, hits: u64, misses: u64) -> String {
        let hits = plural!(self, hits, "{hits} hit", "{hits} hits", "{hits} hit");
        let misses = plural!(self, misses, "{misses} miss", "{misses} misses", "{misses} miss");
        // Translators: joins "3 hits" and "2 misses".
        say!(self, "{hits}, {misses}", "{hits}, {misses}")
    }

    /// Says how many lines a cache holds, and how many it has room for.
    #[must_use]
    pub fn slots_used(self, used: usize, capacity: u8) -> String {
        plural!(
            self,
            capacity,
            "{used} of {capacity} slot",
            "{used} of {capacity} slots",
            "{used} dari {capacity} slot"
        )
    }

    /// Names the owner of a line.
    #[must_use]
    pub fn line_owner(self, owner: NodeName) -> String {
        say!(self, "owner {owner}", "pemilik {owner}", context = "of a cache line")
    }

    /// Labels the memory of a line that holds the price of an item in the shop.
    #[must_use]
    pub fn price_of(self, item: &str) -> String {
        say!(self, "{item} price", "harga {item}")
    }

    /// Labels a directory that runs on the same machine as a cache.
    #[must_use]
    pub fn directory_on(self, machine: NodeName) -> String {
        say!(self, "directory on {machine}", "direktori di {machine}")
    }

    /// That an operation is not done yet, and how many wait behind it.
    #[must_use]
    pub fn under_way(self, queued: u64) -> String {
        match queued {
            0 => say!(self, "waiting …", "menunggu …"),
            _ => say!(self, "{queued} more queued", "{queued} lagi antre"),
        }
    }

    /// How much of a table has been seen: in this run, and in all.
    #[must_use]
    pub fn cells_seen(self, here: usize, seen: usize, all: usize) -> String {
        say!(
            self,
            "You have seen {seen} of {all} transitions, {here} of them in this run.",
            "Anda sudah melihat {seen} dari {all} transisi, {here} di antaranya di simulasi ini.",
        )
    }

    /// That a card leaves so many lines out, with where they are and without.
    #[must_use]
    pub fn left_out(self, count: usize) -> (String, String) {
        let short = say!(self, "+{count} more", "+{count} lagi");
        let tab = self.word(Word::Inspect);
        // Translators: {tab} is the name of a tab of the side panel.
        (say!(self, "+{count} more, under {tab}", "+{count} lagi, di {tab}"), short)
    }

    /// How a cell looks that another run has shown.
    #[must_use]
    pub const fn seen_elsewhere(self) -> &'static str {
        choose!(self, "seen in another run", "terlihat di simulasi lain")
    }

    /// How a cell looks that was seen where it does not count.
    #[must_use]
    pub const fn seen_astray(self) -> &'static str {
        choose!(
            self,
            "seen with a planted bug or another protocol: does not count",
            "terlihat dengan bug yang ditanam atau protokol lain: tak dihitung",
        )
    }

    /// What other runs have shown is to be forgotten.
    #[must_use]
    pub const fn forget_cells(self) -> &'static str {
        choose!(self, "Forget other runs", "Lupakan simulasi lain")
    }

    /// No story shows a cell.
    #[must_use]
    pub const fn no_story(self) -> &'static str {
        choose!(
            self,
            "No story reaches this transition. Other runs may.",
            "Tidak ada cerita yang mencapai transisi ini. Simulasi lain mungkin bisa.",
        )
    }

    /// The way to a moment of another story.
    #[must_use]
    pub fn shown_in(self, story: &str, time: &str) -> String {
        say!(self, "In “{story}”, at {time} s", "Di “{story}”, pada {time} s")
    }

    /// What the table is good for.
    #[must_use]
    pub const fn press_a_cell(self) -> &'static str {
        choose!(
            self,
            "Select a cell to see its actions and where it occurs in this run. Dashed: not yet \
             seen. ‖: stall.",
            "Pilih sel untuk melihat aksinya dan kapan terjadi di simulasi ini. Putus-putus: belum \
             terlihat. ‖: stall (ditunda).",
        )
    }

    /// How the cache is built, in a few words.
    #[must_use]
    pub fn variant_name(self, view: &CacheView) -> String {
        let variant = &view.variant;
        let protocol = if variant.exclusive { "MESI" } else { "MSI" };
        let over = if variant.bus {
            choose!(self, "bus", "bus")
        } else {
            choose!(self, "directory", "direktori")
        };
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
