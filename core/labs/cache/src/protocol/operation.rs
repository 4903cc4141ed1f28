//! A processor's operations and their outcomes.
//!
//! A processor executes its operations one at a time, in *program order*. It records each with its
//! times and outcome, and the history check reads that record.

use std::fmt;

use lockstep_kernel::digest::{Digest, Encode};
use serde::{Deserialize, Serialize};

use super::address::{Address, Line, Word};

/// A processor's operation. Shared URLs store a variant by its position: **never reorder them, and
/// add new ones last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Operation {
    /// Read a word.
    Read(Address),
    /// Write a word.
    Write(Address, Word),
    /// `CompareAndSwap(address, old, new)`: atomically write `new` if the word equals `old`.
    CompareAndSwap(Address, Word, Word),
    /// Get the only copy, to write it later: a read for ownership.
    Own(Line),
    /// Evict this node's copy.
    Evict(Line),
    /// Write the line back and evict it, if this node's copy is modified.
    Flush(Line),
    /// Get the only copy and evict it, so that no cache has one and memory is up to date.
    Invalidate(Line),
}

impl Operation {
    /// Returns the line that the operation accesses.
    #[must_use]
    pub const fn line(self) -> Line {
        match self {
            Self::Read(address) | Self::Write(address, _) | Self::CompareAndSwap(address, _, _) => {
                address.line
            }
            Self::Own(line) | Self::Evict(line) | Self::Flush(line) | Self::Invalidate(line) => {
                line
            }
        }
    }

    /// Returns the word that the operation reads or writes, if any.
    #[must_use]
    pub const fn address(self) -> Option<Address> {
        match self {
            Self::Read(address) | Self::Write(address, _) | Self::CompareAndSwap(address, _, _) => {
                Some(address)
            }
            Self::Own(_) | Self::Evict(_) | Self::Flush(_) | Self::Invalidate(_) => None,
        }
    }

    /// Returns the operation's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Read(_) => "read",
            Self::Write(..) => "write",
            Self::CompareAndSwap(..) => "cas",
            Self::Own(_) => "own",
            Self::Evict(_) => "evict",
            Self::Flush(_) => "flush",
            Self::Invalidate(_) => "invalidate",
        }
    }
}

impl fmt::Display for Operation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let name = self.name();
        match self {
            Self::Read(address) => write!(formatter, "{name} {address}"),
            Self::Write(address, value) => write!(formatter, "{name} {address} {value}"),
            Self::CompareAndSwap(address, old, new) => {
                write!(formatter, "{name} {address} {old} {new}")
            }
            Self::Own(line) | Self::Evict(line) | Self::Flush(line) | Self::Invalidate(line) => {
                write!(formatter, "{name} {line}")
            }
        }
    }
}

impl Encode for Operation {
    fn encode(&self, digest: &mut Digest) {
        let (number, old, new) = match self {
            Self::Read(_) => (1, 0, 0),
            Self::Write(_, value) => (2, 0, *value),
            Self::CompareAndSwap(_, old, new) => (3, *old, *new),
            Self::Own(_) => (4, 0, 0),
            Self::Evict(_) => (5, 0, 0),
            Self::Flush(_) => (6, 0, 0),
            Self::Invalidate(_) => (7, 0, 0),
        };
        let word = self.address().map_or(0, |address| address.word);
        digest.word(number | u64::from(self.line().0) << 8 | u64::from(word) << 16);
        digest.word(u64::from(old) << 32 | u64::from(new));
    }
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Outcome {
    /// The operation has not completed yet.
    Pending,
    /// A read returned this value.
    Read(Word),
    /// The operation completed.
    Done,
    /// A compare-and-swap found the expected value, and replaced it.
    Swapped,
    /// A compare-and-swap found this other value.
    Differed(Word),
    /// The node crashed before the operation completed, or lost its session during an eviction. The
    /// operation may have taken effect.
    Unknown,
}

/// An entry in a processor's record of operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct HistoryEntry {
    /// The operation.
    pub operation: Operation,
    /// The start time, in microseconds of true time.
    pub invoked_us: u64,
    /// The time for which it waited behind earlier operations before that, in microseconds.
    pub held_back_us: u64,
    /// The completion time, in microseconds of true time.
    pub completed_us: Option<u64>,
    /// The outcome.
    pub outcome: Outcome,
    /// Whether the local copy served the operation, or there was nothing to evict or write back.
    pub hit: bool,
}

impl HistoryEntry {
    /// Returns the time from when the operation was asked for until it completed, if it has.
    #[must_use]
    pub fn took_us(&self) -> Option<u64> {
        Some(self.completed_us? - self.invoked_us + self.held_back_us)
    }
}
