//! The orders of reading: the whole book in its parts, and the shorter ways through it.

use crate::Chapter;

/// The first chapter of each part. `web/build/chapters/words.mjs` has the parts' titles.
const PARTS: [&str; 3] = ["one-server", "failures", "paxos"];

/// A selection of chapters that uses no term of the others.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// The protocols of consensus, and their limits.
    Consensus,
    /// The whole system, with as much of Raft as it needs.
    System,
}

impl Way {
    /// All ways, in the order of their names in `web/build/chapters/words.mjs`.
    pub const ALL: [Self; 2] = [Self::Consensus, Self::System];

    const fn slugs(self) -> &'static [&'static str] {
        match self {
            Self::Consensus => &[
                "one-server",
                "election",
                "log",
                "safe-writes",
                "clients",
                "membership",
                "paxos",
                "limits",
                "liars",
            ],
            Self::System => {
                &["one-server", "election", "log", "failures", "locks", "queue", "caches", "system"]
            }
        }
    }
}

impl Chapter {
    /// Returns the index of the part that begins with this chapter.
    #[must_use]
    pub fn begins_part(&self) -> Option<usize> {
        PARTS.iter().position(|slug| *slug == self.slug)
    }

    /// Tells whether a way includes this chapter.
    #[must_use]
    pub fn is_on(&self, way: Way) -> bool {
        way.slugs().contains(&self.slug.as_str())
    }
}
