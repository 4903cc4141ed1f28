//! The named parts of the labs' pictures, which a story's step can leave out.

use lockstep_kernel::enums::variants;
use serde::{Deserialize, Serialize};
use strum::{IntoStaticStr, VariantArray};

use super::Lab;

/// A part of a picture. Links store its index: **never reordered.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr, VariantArray,
)]
#[strum(serialize_all = "snake_case")]
pub enum Element {
    /// The terms of servers and of entries.
    Terms,
    /// Election timers, and the queue's visibility timeouts.
    Timers,
    /// The role of every server.
    Roles,
    /// The roles of all servers but the leader.
    Followers,
    /// Heartbeats, and the followers' replies.
    Heartbeats,
    /// The count of an entry's copies.
    Copies,
    /// The values that servers have applied.
    Applied,
    /// The logs of the whole system's machines.
    Logs,
    /// The Raft servers that keep the locks.
    Servers,
    /// The time that is left of leases.
    Leases,
    /// Fencing tokens.
    Tokens,
    /// The arrows of the wait-for graph.
    Graph,
    /// The clients' steps in their scripts.
    Scripts,
    /// The store that the locks protect.
    Store,
    /// The diagram of a cache line's states.
    StateDiagram,
    /// The letters of those states.
    States,
    /// Hits and misses.
    Hits,
    /// The messages that a transient copy awaits.
    Awaited,
    /// The node that tracks the brokers.
    Keeper,
    /// The ticks of a time axis, clocks, timeouts and durations.
    Times,
    /// The numbers behind a verdict, the sizes of quorums, and versions.
    Readings,
    /// Idle clients, unused cache lines, and the indexes of empty columns.
    Unused,
    /// The legend.
    Key,
    /// The switches between pictures.
    Switches,
    /// The row of the servers that have learned the chosen value.
    Learners,
    /// The records of a transaction in memory and on disk.
    Records,
    /// The messages in flight.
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
