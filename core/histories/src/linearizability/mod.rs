//! Linearizability: whether a history could have come from one object that executes one operation
//! at a time.
//!
//! A *history* lists the operations that clients observed, each with its call time, return time and
//! answer. It is *linearizable* (Herlihy and Wing, "Linearizability: a correctness condition for
//! concurrent objects", TOPLAS 1990) if every operation can be assigned an instant between its call
//! and its return, such that a sequential object that executes them in that order gives the same
//! answers. Deciding this is NP-complete (Gibbons and Korach 1997), so every check has a budget of
//! steps and may end with [`Verdict::Undecided`].
//!
//! **The search** is Wing and Gong's ("Testing and verifying concurrent objects", JPDC 1993). It
//! picks an operation that no remaining one must precede, applies it to the sequential object and
//! compares the answer. If no operation fits, it backtracks. Lowe ("Testing for linearizability",
//! CCPE 2017) adds memoization: two orders that linearised the same set of operations and reached
//! the same state have the same continuations, so only the first is explored.
//!
//! **Zones.** If an object has only reads and writes, and each value is written once, [`judge()`]
//! usually needs no search. It compares the *zones* of the values (Gibbons and Korach): the
//! intervals between the first return and the last call of each value's operations. This needs
//! [`Model::access`]. A [`Judge`] always searches.
//!
//! **Partition.** Linearizability is local (Herlihy and Wing §3.1): a history of many objects is
//! linearizable if and only if the history of each is. A store's keys are such objects.
//!
//! **Open operations.** An operation that never returned may take effect at any time after its
//! call, or never. An operation that definitely failed had no effect, and is left out of the
//! history.
//!
//! **Time.** Two events at the same instant are concurrent, since the history does not order them.
//! The exception is an operation that is called at the instant when its client's previous one in
//! the history returned: it takes effect after that one. Otherwise only the times order operations.
//!
//! **A violation** ([`Violation`]) is minimal. The checker narrows it down in three steps, which
//! [`mod@judge`] describes. The last two are not in the papers above.
//!
//! 1. Find the shortest prefix of the history that has no valid order.
//! 2. Find the shortest time window at the end of that prefix that has none either, starting from
//!    any state that the object could ever have held.
//! 3. Find the operations in that window that cannot be ordered even if all others are
//!    unconstrained.
//!
//! The code is pure and deterministic, and needs no deep stack. A [`Judge`] runs a few steps at a
//! time, so that a web page stays responsive during a check.

pub mod format;
pub mod history;
pub mod judge;
pub mod model;
pub mod origin;
mod search;
mod whole;
mod zones;

pub use history::Operation;
pub use judge::{Judge, Verdict, Violation};
pub use model::{Bag, Keyed, Kv, Model, Mutex, Queue, Register};
pub use whole::{default_budget, judge, judge_beginning_with};
