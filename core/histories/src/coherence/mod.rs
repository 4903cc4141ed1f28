//! Coherence: whether the values that clients observed at each location could have come from one
//! memory.
//!
//! A coherent cache hides that a word has several copies. Each location then has **one order of all
//! its reads and writes** that respects every process's program order, and in which every read
//! returns the latest write, or 0 if there is none. This is *sequential consistency per location*
//! (Primer §2.4, its second definition of coherence; the axiom *SC per location* in Alglave,
//! Maranget and Tautschnig, "Herding cats", TOPLAS 2014). It does not order operations on different
//! locations, and it ignores real time: a read may return an old value, as long as the same process
//! has not read or written a newer one. Every linearizable history ([`super::linearizability`]) is
//! coherent, but a coherent history need not be linearizable.
//!
//! **Blocks.** If each value is written once, every read identifies its write. A write and its
//! reads are then adjacent in any valid order: they form a *block*, which no other write can enter.
//! So the checker orders blocks rather than operations. Block A must precede block B if some
//! process accessed A before B, and the history is coherent if these constraints have no cycle.
//! That takes linear time (Gibbons and Korach, "Testing shared memories", SIAM J. Comput.
//! 1997, §4.2: with the read-mapping given, verifying memory coherence is easy). A successful
//! compare-and-swap reads one block and begins the next, with nothing in between. The two blocks
//! form a *chain*, which is ordered as a unit.
//!
//! **Ambiguity** makes the problem NP-complete. It arises if a value that was read has two possible
//! sources (two writes, or a write and the initial value), or if a compare-and-swap failed, which
//! reveals only a value that it did not read. If the graph shows no contradiction without these
//! operations, a search decides. It ends with [`Verdict::Undecided`] if its budget runs out.
//!
//! **Open operations.** An unanswered read constrains nothing. An unanswered write may take effect
//! at any time after its process's previous operation, or never. If its value was read, it took
//! effect.
//!
//! **A violation** ([`Violation`]) is the shortest cycle: each operation must precede the next, and
//! the last must precede the first. Its shape (Herding cats, fig. 6: CoWW, CoRW, CoWR, CoRR) is
//! named after the cycle's latest pair of operations of one process, which contradicts the earlier
//! observations.

mod blocks;
mod cycle;
mod judge;
mod location;
pub mod memory;
mod search;
mod verdict;

pub use judge::{Judge, judge};
pub use memory::{Memory, MemoryAction, MemoryAnswer};
pub use verdict::{Link, Shape, Tie, Verdict, Violation};
