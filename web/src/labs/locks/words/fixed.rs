//! Fixed texts of the lock lab.

use crate::shared::words::{Language, tr};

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
    pub fn lock(self, word: LockWord) -> &'static str {
        match word {
            LockWord::Resource => tr!(self, "Resource"),
            LockWord::HeldBy => tr!(self, "Held by"),
            LockWord::WaitingInOrder => tr!(self, "Waiting, in order"),
            LockWord::Graph => tr!(self, "Wait-for graph"),
            LockWord::Vault => tr!(self, "Fenced store"),
            LockWord::FencingOn => tr!(self, "fencing on"),
            LockWord::FencingOff => tr!(self, "fencing off"),
            LockWord::Upgrade => tr!(self, "upgrade"),
            LockWord::Servers => tr!(self, "Servers"),
            LockWord::Free => tr!(self, "free", context = "a lock that nobody holds"),
            LockWord::Writes => tr!(self, "writes", context = "number of writes"),
            LockWord::Lost => tr!(self, "lost", context = "number of lost updates"),
            LockWord::Seen => tr!(self, "seen", context = "highest token"),
            LockWord::Told => tr!(self, "announced", context = "highest token"),
            LockWord::Collector => tr!(self, "collector"),
            LockWord::Holds => tr!(self, "holds", context = "legend of locks"),
            LockWord::Waits => tr!(self, "waits", context = "legend of locks"),
            LockWord::HardEdge => tr!(self, "waits for a holder"),
            LockWord::SoftEdge => tr!(self, "queued behind"),
            LockWord::Cycle => tr!(self, "deadlock"),
            LockWord::Script => tr!(self, "Script"),
            LockWord::Believes => tr!(self, "Thinks it holds"),
            LockWord::Void => tr!(self, "stale"),
            LockWord::Awaits => tr!(self, "waits for"),
            LockWord::Session => tr!(self, "session"),
            LockWord::Transaction => tr!(self, "transaction"),
            LockWord::Mishap => tr!(self, "last failure"),
            LockWord::Queued => tr!(self, "queued scripts"),
            LockWord::Done => tr!(self, "done"),
            LockWord::GivenUp => tr!(self, "given up"),
            LockWord::Aborted => {
                tr!(self, "aborted", context = "a lock client's transaction")
            }
            LockWord::LostLocks => tr!(self, "locks lost"),
            LockWord::Figures => tr!(self, "Time to grant"),
            LockWord::Transactions => tr!(self, "Transactions"),
            LockWord::FreeLock => tr!(self, "free lock"),
            LockWord::ContendedLock => tr!(self, "after waiting"),
            LockWord::Detection => tr!(self, "deadlock broken"),
            LockWord::Grants => {
                tr!(self, "grants", context = "number of locks granted")
            }
            LockWord::WaitingNow => tr!(self, "waiting now"),
            LockWord::LongestQueue => tr!(self, "longest queue now"),
            LockWord::Expired => tr!(self, "sessions expired"),
            LockWord::Overtakes => tr!(self, "reordered, no victim"),
            LockWord::Aborts => tr!(self, "Aborts by cause"),
            LockWord::Table => tr!(self, "Lock table"),
            LockWord::Accepted => {
                tr!(self, "accepted", context = "operations at the fenced store")
            }
            LockWord::Refused => {
                tr!(self, "refused", context = "operations at the fenced store")
            }
            LockWord::Value => tr!(self, "value"),
            LockWord::NoLocks => tr!(self, "no locks"),
            LockWord::Nothing => tr!(self, "nothing"),
        }
    }
}
