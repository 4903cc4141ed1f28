//! The labs that there are.

/// A lab: what its clusters carry, if it has any. Links name it by its place: **never reordered,
/// new ones come last.**
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Lab {
    /// A key-value store.
    #[default]
    Raft,
    /// A lock table.
    Locks,
    /// Nothing: caches that keep each other coherent, without Raft.
    Cache,
    /// Nothing: two generals, without Raft.
    Generals,
    /// Nothing: brokers of a queue, without Raft.
    Brokers,
    /// Nothing: nodes with failure detectors, without Raft.
    Detectors,
    /// A lock table, on machines that also run a queue, a cache and failure detectors.
    System,
}

impl Lab {
    /// Every lab.
    pub const ALL: [Self; 7] = [
        Self::Raft,
        Self::Locks,
        Self::Cache,
        Self::Generals,
        Self::Brokers,
        Self::Detectors,
        Self::System,
    ];

    /// Its name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Raft => "raft",
            Self::Locks => "locks",
            Self::Cache => "cache",
            Self::Generals => "generals",
            Self::Brokers => "queue",
            Self::Detectors => "detectors",
            Self::System => "system",
        }
    }

    /// Whether it has servers that run Raft.
    #[must_use]
    pub const fn has_raft(self) -> bool {
        matches!(self, Self::Raft | Self::Locks | Self::System)
    }

    /// Whether these servers carry a key-value store, which has clients of its own.
    #[must_use]
    pub const fn has_store(self) -> bool {
        matches!(self, Self::Raft)
    }

    /// The other labs whose protocols run in it, besides Raft. Their parts must be loaded with it.
    #[must_use]
    pub const fn layers(self) -> &'static [Self] {
        match self {
            Self::System => &[Self::Locks, Self::Cache, Self::Brokers, Self::Detectors],
            _ => &[],
        }
    }

    /// The lab of a name.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|lab| lab.name() == name)
    }
}
