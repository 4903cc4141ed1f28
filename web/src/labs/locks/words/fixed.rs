//! Fixed texts of the lock lab.

use crate::words::{Language, choose};

/// A fixed text of the lock lab.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LockWord {
    /// A head of a column.
    Resource,
    /// A head of a column.
    HeldBy,
    /// A head of a column.
    WaitingInOrder,
    /// The head of the graph.
    Graph,
    /// What the locks protect.
    Vault,
    /// Whether the vault looks at tokens.
    FencingOn,
    /// Whether the vault looks at tokens.
    FencingOff,
    /// Who waits holds a shared lock meanwhile.
    Upgrade,
    /// Nobody holds it.
    Free,
    /// The head line above the servers.
    Servers,
    /// How many writes.
    Writes,
    /// How many writes were lost.
    Lost,
    /// The highest token that has come.
    Seen,
    /// The highest token that was heard of.
    Told,
    /// Who joins graphs.
    Collector,
    /// In the legend.
    Holds,
    /// In the legend.
    Waits,
    /// In the legend: who waits for whom, because it holds something.
    HardEdge,
    /// In the legend: who waits for whom, because it stands before it.
    SoftEdge,
    /// In the legend.
    Cycle,
    /// What it is to do.
    Script,
    /// What it believes to hold.
    Believes,
    /// A belief that the table does not share.
    Void,
    /// What it waits for.
    Awaits,
    /// Its session.
    Session,
    /// Its transaction.
    Transaction,
    /// What went wrong last.
    Mishap,
    /// Scripts that wait.
    Queued,
    /// A head of a column.
    Done,
    /// A head of a column.
    GivenUp,
    /// A head of a column.
    Aborted,
    /// A head of a column.
    LostLocks,
    /// The head of the figures.
    Figures,
    /// The head of the clients' figures.
    Transactions,
    /// A row.
    FreeLock,
    /// A row.
    ContendedLock,
    /// A row.
    Detection,
    /// A row.
    Grants,
    /// A row.
    WaitingNow,
    /// A row.
    LongestQueue,
    /// A row.
    Expired,
    /// A row.
    Overtakes,
    /// The head of the aborts, by cause.
    Aborts,
    /// The head of a server's table.
    Table,
    /// What the vault has taken.
    Accepted,
    /// What the vault has refused.
    Refused,
    /// Its value.
    Value,
    /// On the card of a client that holds no lock.
    NoLocks,
    /// Nothing.
    Nothing,
}

impl Language {
    /// A fixed text of the lock lab.
    #[must_use]
    pub const fn lock(self, word: LockWord) -> &'static str {
        match word {
            LockWord::Resource => choose!(self, "Resource", "Resource"),
            LockWord::HeldBy => choose!(self, "Held by", "Dipegang"),
            LockWord::WaitingInOrder => choose!(self, "Waiting, in order", "Antrean"),
            LockWord::Graph => choose!(self, "Wait-for graph", "Graf tunggu"),
            LockWord::Vault => choose!(self, "Fenced store", "Penyimpanan ber-fencing"),
            LockWord::FencingOn => choose!(self, "fencing on", "fencing aktif"),
            LockWord::FencingOff => choose!(self, "fencing off", "fencing mati"),
            LockWord::Upgrade => choose!(self, "upgrade", "upgrade"),
            LockWord::Servers => choose!(self, "Servers", "Server"),
            LockWord::Free => choose!(self, "free", "bebas", context = "a lock that nobody holds"),
            LockWord::Writes => choose!(self, "writes", "penulisan", context = "number of writes"),
            LockWord::Lost => choose!(self, "lost", "hilang", context = "number of lost updates"),
            LockWord::Seen => choose!(self, "seen", "terlihat", context = "highest token"),
            LockWord::Told => choose!(self, "announced", "diumumkan", context = "highest token"),
            LockWord::Collector => choose!(self, "collector", "kolektor"),
            LockWord::Holds => choose!(self, "holds", "memegang", context = "legend of locks"),
            LockWord::Waits => choose!(self, "waits", "menunggu", context = "legend of locks"),
            LockWord::HardEdge => choose!(self, "waits for a holder", "menunggu pemegang"),
            LockWord::SoftEdge => choose!(self, "queued behind", "antre di belakang"),
            LockWord::Cycle => choose!(self, "deadlock", "deadlock"),
            LockWord::Script => choose!(self, "Script", "Skrip"),
            LockWord::Believes => choose!(self, "Thinks it holds", "Merasa memegang"),
            LockWord::Void => choose!(self, "stale", "usang"),
            LockWord::Awaits => choose!(self, "waits for", "menunggu"),
            LockWord::Session => choose!(self, "session", "sesi"),
            LockWord::Transaction => choose!(self, "transaction", "transaksi"),
            LockWord::Mishap => choose!(self, "last failure", "gagal terakhir"),
            LockWord::Queued => choose!(self, "queued scripts", "skrip berikutnya"),
            LockWord::Done => choose!(self, "done", "selesai"),
            LockWord::GivenUp => choose!(self, "given up", "menyerah"),
            LockWord::Aborted => {
                choose!(self, "aborted", "dibatalkan", context = "a lock client's transaction")
            }
            LockWord::LostLocks => choose!(self, "locks lost", "lock hilang"),
            LockWord::Figures => choose!(self, "Time to grant", "Waktu sampai dapat"),
            LockWord::Transactions => choose!(self, "Transactions", "Transaksi"),
            LockWord::FreeLock => choose!(self, "free lock", "lock bebas"),
            LockWord::ContendedLock => choose!(self, "after waiting", "setelah menunggu"),
            LockWord::Detection => choose!(self, "deadlock broken", "deadlock diputus"),
            LockWord::Grants => {
                choose!(self, "grants", "pemberian", context = "number of locks granted")
            }
            LockWord::WaitingNow => choose!(self, "waiting now", "kini menunggu"),
            LockWord::LongestQueue => choose!(self, "longest queue now", "antrean terpanjang"),
            LockWord::Expired => choose!(self, "sessions expired", "sesi kedaluwarsa"),
            LockWord::Overtakes => choose!(self, "reordered, no victim", "disalip, tanpa korban"),
            LockWord::Aborts => choose!(self, "Aborts by cause", "Pembatalan menurut sebab"),
            LockWord::Table => choose!(self, "Lock table", "Tabel lock"),
            LockWord::Accepted => {
                choose!(self, "accepted", "diterima", context = "operations at the fenced store")
            }
            LockWord::Refused => {
                choose!(self, "refused", "ditolak", context = "operations at the fenced store")
            }
            LockWord::Value => choose!(self, "value", "nilai"),
            LockWord::NoLocks => choose!(self, "no locks", "tanpa lock"),
            LockWord::Nothing => choose!(self, "nothing", "tidak ada"),
        }
    }
}
