//! The named parts of the labs' pictures, which a story's step can leave out.

use lockstep_kernel::enums::variants;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use super::Lab;

/// A part of a picture. Links store its index: **never reordered.**
/// Table: `parts`.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "snake_case")]
pub enum Element {
    /// The terms of servers and of entries (Raft, whole system).
    Terms,
    /// Election timers, and the queue's visibility timeouts (Raft, queue, whole system).
    Timers,
    /// The role of every server (Raft).
    Roles,
    /// The roles of all servers but the leader, and the votes (Raft, whole system).
    Followers,
    /// Heartbeats, and the followers' replies (Raft, whole system).
    Heartbeats,
    /// The count of an entry's copies, such as "2 of 3" (Raft).
    Copies,
    /// The column of the values that servers have applied (Raft).
    Applied,
    /// The machines' logs (whole system).
    Logs,
    /// The Raft servers that keep the locks (locks).
    Servers,
    /// The time that is left of leases (locks, whole system).
    Leases,
    /// Fencing tokens, and with them the store of the lease's picture (locks).
    Tokens,
    /// The arrows of the wait-for graph (locks).
    Graph,
    /// The clients' steps in their scripts (locks).
    Scripts,
    /// The store that the locks protect (locks).
    Store,
    /// The diagram of a line's states (cache).
    StateDiagram,
    /// The letters of a cache line's states (cache, whole system).
    States,
    /// Hits and misses (cache).
    Hits,
    /// The messages that a transient copy awaits (cache).
    Awaited,
    /// The node that tracks the brokers, and below the ring all nodes but the brokers (queue).
    Keeper,
    /// The ticks of a time axis, clocks, timeouts and durations (commit, locks, two generals,
    /// detectors, whole system).
    Times,
    /// The numbers of a ring or behind a verdict, the sizes of quorums, versions, and the words
    /// "stored", "replaced" and "replied" (quorums, queue, detectors).
    Readings,
    /// Idle clients, unused cache lines, and the indexes of empty columns (Raft, quorums, cache).
    Unused,
    /// The legend, and the shop's count of parcels (Raft, Paxos, commit, cache, queue, whole
    /// system).
    Key,
    /// The switches between pictures (locks, cache, queue, detectors).
    Switches,
    /// The row "Who knows?" of the servers that have learned the chosen value (Paxos).
    Learners,
    /// The records of a transaction in memory and on disk (commit).
    Records,
    /// The messages in flight (Paxos).
    Messages,
}

impl Element {
    /// All parts.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns its name in scenario files.
    #[must_use]
    pub fn name(self) -> &'static str {
        self.into()
    }
}

/// A set of parts.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Elements(u32);

const _: () = assert!(Element::ALL.len() <= u32::BITS as usize, "each part needs a bit");

impl Elements {
    /// The empty set.
    pub const NONE: Self = Self(0);

    /// Tells whether the set has a part.
    #[must_use]
    pub const fn contains(self, part: Element) -> bool {
        self.0 & 1 << part as u32 != 0
    }

    /// Tells whether the set has no part.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// Adds a part.
    pub const fn insert(&mut self, part: Element) {
        self.0 |= 1 << part as u32;
    }

    /// Lists the parts, in the order of their declaration.
    pub fn members(self) -> impl Iterator<Item = Element> {
        Element::ALL.into_iter().filter(move |part| self.contains(*part))
    }
}

impl FromIterator<Element> for Elements {
    fn from_iter<I: IntoIterator<Item = Element>>(parts: I) -> Self {
        let mut set = Self::NONE;
        parts.into_iter().for_each(|part| set.insert(part));
        set
    }
}

impl Lab {
    /// Lists the parts that the lab's pictures can leave out.
    #[must_use]
    pub const fn parts(self) -> &'static [Element] {
        use Element::{
            Applied, Awaited, Copies, Followers, Graph, Heartbeats, Hits, Keeper, Key, Learners,
            Leases, Logs, Messages, Readings, Records, Roles, Scripts, Servers, StateDiagram,
            States, Store, Switches, Terms, Timers, Times, Tokens, Unused,
        };
        match self {
            Self::Raft => {
                &[Terms, Timers, Roles, Followers, Heartbeats, Copies, Applied, Unused, Key]
            }
            Self::Locks => &[Servers, Leases, Tokens, Graph, Scripts, Store, Times, Switches],
            Self::Cache => &[StateDiagram, States, Hits, Awaited, Unused, Key, Switches],
            Self::Queue => &[Timers, Keeper, Readings, Key, Switches],
            Self::Detectors => &[Times, Readings, Switches],
            Self::System => {
                &[Terms, Timers, Followers, Heartbeats, Logs, Leases, States, Times, Key]
            }
            Self::Generals => &[Times],
            Self::Paxos => &[Learners, Key, Messages],
            Self::Commit => &[Records, Times, Key],
            Self::Quorums => &[Readings, Unused],
            _ => &[],
        }
    }
}
