//! The events of caches and directories: the columns of the protocol's transition tables.
//!
//! "The primer" is Nagarajan et al., "A Primer on Memory Consistency and Cache Coherence", 2020.

use lockstep_kernel::enums::variants;
use strum::VariantArray;

use super::state::{CacheState, DirectoryState};

/// An event for a line in a cache.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum CacheEvent {
    /// The processor reads.
    Load,
    /// The processor writes.
    Store,
    /// The cache evicts the copy.
    Replacement,
    /// The home forwards another cache's request to read.
    ForwardGetS,
    /// The home forwards another cache's request to write.
    ForwardGetM,
    /// The home invalidates the copy.
    Invalidate,
    /// The home acknowledges an eviction.
    PutAck,
    /// Data from the home, with no acknowledgements outstanding.
    Data,
    /// Data from the home, with acknowledgements still outstanding.
    DataWithAcks,
    /// Data from the home, when no other cache has a copy.
    ExclusiveData,
    /// Data from the previous owner.
    DataFromOwner,
    /// A sharer's acknowledgement, not the last.
    InvalidateAck,
    /// The last acknowledgement.
    LastInvalidateAck,
    /// The session with the line's home has ended, or the cache abandons its request for the line.
    LeaseOver,
    /// The bus broadcasts another cache's request to read.
    SnoopGetS,
    /// The bus broadcasts another cache's request to write.
    SnoopGetM,
}

impl CacheEvent {
    /// Every event, in column order.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the event's index in [`Self::ALL`].
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Returns the event's name. Events from the primer's directory protocol are named after its
    /// columns.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Load => "load",
            Self::Store => "store",
            Self::Replacement => "replacement",
            Self::ForwardGetS => "Fwd-GetS",
            Self::ForwardGetM => "Fwd-GetM",
            Self::Invalidate => "Inv",
            Self::PutAck => "Put-Ack",
            Self::Data => "Data (ack = 0)",
            Self::DataWithAcks => "Data (ack > 0)",
            Self::ExclusiveData => "Exclusive data",
            Self::DataFromOwner => "Data from owner",
            Self::InvalidateAck => "Inv-Ack",
            Self::LastInvalidateAck => "Last Inv-Ack",
            Self::LeaseOver => "lease over",
            Self::SnoopGetS => "snooped GetS",
            Self::SnoopGetM => "snooped GetM",
        }
    }
}

/// An event for a line in its home's directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray)]
pub enum DirectoryEvent {
    /// A request to read.
    GetS,
    /// A request to write.
    GetM,
    /// A sharer evicts its copy, and other sharers remain.
    PutSNotLast,
    /// The last sharer evicts its copy.
    PutSLast,
    /// The owner writes its copy back.
    PutMFromOwner,
    /// A former owner writes its copy back.
    PutMFromOther,
    /// The owner evicts an unmodified exclusive copy.
    PutEFromOwner,
    /// A former owner evicts an exclusive copy.
    PutEFromOther,
    /// The previous owner sends its data.
    Data,
    /// The owner's lease has expired.
    OwnerLost,
    /// A sharer's lease has expired.
    SharerLost,
}

impl DirectoryEvent {
    /// Every event, in column order.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the event's index in [`Self::ALL`].
    #[must_use]
    pub const fn number(self) -> u8 {
        self as u8
    }

    /// Returns the event's name. Events from the primer's directory protocol are named after its
    /// columns.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::GetS => "GetS",
            Self::GetM => "GetM",
            Self::PutSNotLast => "PutS, not last",
            Self::PutSLast => "PutS, last",
            Self::PutMFromOwner => "PutM, owner",
            Self::PutMFromOther => "PutM, other",
            Self::PutEFromOwner => "PutE, owner",
            Self::PutEFromOther => "PutE, other",
            Self::Data => "Data",
            Self::OwnerLost => "owner lost",
            Self::SharerLost => "sharer lost",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn events_are_numbered_by_their_index() {
        assert!((0..).zip(CacheEvent::ALL).all(|(index, event)| event.number() == index));
        assert!((0..).zip(DirectoryEvent::ALL).all(|(index, event)| event.number() == index));
    }
}

/// The position of a cell in a table: a state and an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum CellLandmark {
    /// A cell of the cache table.
    Cache(CacheState, CacheEvent),
    /// A cell of the directory table.
    Directory(DirectoryState, DirectoryEvent),
}

impl CellLandmark {
    /// Returns the numbers of the cell's row and column.
    #[must_use]
    pub const fn numbers(self) -> (u8, u8) {
        match self {
            Self::Cache(state, event) => (state.number(), event.number()),
            Self::Directory(state, event) => (state.number(), event.number()),
        }
    }
}
