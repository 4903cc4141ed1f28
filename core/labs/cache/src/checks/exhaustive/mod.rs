//! An exhaustive search through all interleavings of a small configuration.
//!
//! Random runs find the likely bugs. This search finds the rest by trying every event in every
//! order, with three caches, one home, one line and two values (the *small scope hypothesis*: most
//! bugs show in small instances). Only the network and the processors are modelled; the
//! [controllers], the [home] and the [bus] are the code that runs in the lab.
//!
//! **Models.**
//!
//! - The *directory*, MSI or MESI: three caches, one line ([`Model::of`]).
//! - The *snooping bus*, of the same size ([`Model::on_bus`]).
//! - *Two competing lines* ([`Model::of_two_lines`]): two caches that hold one line each, so that a
//!   miss evicts the other line. A write-back, a request and a forward can then be in flight
//!   together. The lines are symmetric too.
//! - *Failure* ([`Model::with_failures`]): with leases, a cache may crash or lose its lease at any
//!   moment. `failure` explains how time is abstracted away.
//!
//! **Actions.** The first message of a channel is delivered; an idle processor reads, or writes
//! either value; or a copy is evicted. Each ordered pair of nodes has one FIFO channel, like the
//! kernel's streams ([`Channels::Pairs`]). Alternatively, as in the primer (§8.2.1), each pair has
//! three independent channels, for requests, forwards and responses ([`Channels::Networks`]), which
//! reaches cells that streams never reach. Lockstep's MESI is incorrect over three channels,
//! because a forward may find `IS_D`. It needs all messages from a home to a cache to arrive in
//! order, which streams and reliable links guarantee.
//!
//! **Checks.** In every state: each line has one writer or only readers; every readable copy, and
//! the memory of a line with no owner, holds the latest write; every message has a table entry; and
//! if a node waits, a message is in flight (no deadlock). At the end: from every state, deliveries
//! alone can lead to one with no unfinished work. So there is no livelock that only a new request
//! could break.
//!
//! **States.** The search is breadth first, so it finds a shortest path to a violation. It stores a
//! 128-bit fingerprint of each state (*hash compaction*, Stern and Dill 1995); the chance of a
//! collision among ten million states is below one in 10²⁴. Of the states that differ only in the
//! numbering of caches, it follows one (*symmetry*, Ip and Dill 1996). This is sound because
//! messages to different caches use different channels, so the order in which a home sends them is
//! invisible. States that differ only in transaction numbers are merged too.
//!
//! **Speed.** Millions of global states are built from a few hundred or thousand node states, and
//! as few messages. Each of these is stored once, and a global state is a list of their numbers
//! (*collapse compression*, as in the model checker SPIN). A node's transition depends only on that
//! node, so it is memoized: the protocol's code runs once per node state and event. A state's
//! fingerprint is composed from those of its nodes and messages.
//!
//! - `search`: the search itself; `table`: the set of visited states.
//! - `global`: a global state and its violations; `initial`: the initial state; `state`: a public
//!   state for stepping without the search.
//! - `step`: the actions and their effects; `failure`: the actions that model failures.
//! - `local`: the state of one node, where the protocol's code runs; `known`: the memoized results.
//! - `encoding`: the fingerprint of a state; `fingerprint`: the hash function.
//!
//! [controllers]: crate::protocol::controller
//! [home]: crate::protocol::home
//! [bus]: crate::protocol::bus

mod encoding;
mod failure;
mod fingerprint;
mod global;
mod initial;
mod known;
mod local;
mod search;
mod state;
mod step;
mod table;

pub use global::Violation;
pub use search::{Report, explore};
pub use state::State;
pub use step::Action;

use lockstep_kernel::time::SECOND_US;

use crate::protocol::address::{Address, Line};
use crate::protocol::bug::Bugs;
use crate::protocol::event::{CacheEvent, DirectoryEvent};
use crate::protocol::operation::Operation;
use crate::protocol::setting::SettingValues;
use crate::protocol::state::{CacheState, DirectoryState};
use crate::protocol::table::Interconnect;

/// The maximum number of caches.
pub const MAX_CACHES: usize = 3;
/// The maximum number of lines.
pub const LINES: usize = 2;

/// The channels between nodes, which determine how messages may be reordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Channels {
    /// One channel for each ordered pair of nodes.
    Pairs,
    /// Three channels for each pair: requests, forwards and responses.
    Networks,
}

/// The configuration to search.
#[derive(Clone, Debug)]
pub struct Model {
    /// The connection between caches and memory.
    pub interconnect: Interconnect,
    /// The number of caches: two or three.
    pub caches: u8,
    /// The number of lines in memory: one or two.
    pub lines: u8,
    /// The protocol's settings. Only the presence of leases matters, not their duration.
    pub features: SettingValues,
    /// The planted bugs.
    pub bugs: Bugs,
    /// The channels between nodes.
    pub channels: Channels,
    /// The operations that an idle processor may begin.
    pub operations: Vec<Operation>,
    /// Whether a cache may evict a copy at any time.
    pub replacements: bool,
    /// The maximum number of failures. Failures require leases.
    pub failures: u8,
    /// Whether to merge states that differ only in the numbering of caches or lines.
    pub symmetry: bool,
}

impl Model {
    /// Returns the model of the directory protocol on streams, with three caches, one line and no
    /// planted bugs.
    #[must_use]
    pub fn of(features: SettingValues) -> Self {
        Self {
            interconnect: Interconnect::Directory,
            caches: 3,
            lines: 1,
            features,
            bugs: Bugs::default(),
            channels: Channels::Pairs,
            operations: Self::reads_and_writes(1),
            replacements: true,
            failures: 0,
            symmetry: true,
        }
    }

    /// Returns the model of [`Self::of`] on a bus.
    #[must_use]
    pub fn on_bus(features: SettingValues) -> Self {
        Self { interconnect: Interconnect::Bus, ..Self::of(features) }
    }

    /// Returns a model of two lines and two caches that hold one line each. A cache evicts only
    /// when it is full.
    #[must_use]
    pub fn of_two_lines(features: SettingValues) -> Self {
        let features = SettingValues { capacity: 1, ..features };
        let operations = Self::reads_and_writes(2);
        Self { caches: 2, lines: 2, operations, replacements: false, ..Self::of(features) }
    }

    /// Returns a model with leases and up to `failures` failures at any moment.
    #[must_use]
    pub fn with_failures(features: SettingValues, failures: u8) -> Self {
        Self { failures, ..Self::of(SettingValues { lease_us: SECOND_US, ..features }) }
    }

    /// Lists a read, and a write of either value, for each line.
    #[must_use]
    pub fn reads_and_writes(lines: u8) -> Vec<Operation> {
        let of = |line| {
            let address = Address { line: Line(line), word: 0 };
            let writes = [0, 1].map(move |value| Operation::Write(address, value));
            [Operation::Read(address)].into_iter().chain(writes)
        };
        (0..lines).flat_map(of).collect()
    }
}

/// The table cells reached: one bit set of events per state, both indexed by number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cells {
    /// The cells of the cache table.
    pub cache: [u32; CacheState::ALL.len()],
    /// The cells of the directory table.
    pub directory: [u32; DirectoryState::ALL.len()],
}

impl Cells {
    /// Marks a cell of the cache table as reached.
    pub(super) const fn sees_cache(&mut self, state: CacheState, event: CacheEvent) {
        self.cache[state.number() as usize] |= 1 << event.number();
    }

    /// Marks a cell of the directory table as reached.
    pub(super) const fn sees_directory(&mut self, state: DirectoryState, event: DirectoryEvent) {
        self.directory[state.number() as usize] |= 1 << event.number();
    }

    /// Tells whether a cell of the cache table was reached.
    #[must_use]
    pub const fn has_cache(&self, state: CacheState, event: CacheEvent) -> bool {
        self.cache[state.number() as usize] & (1 << event.number()) != 0
    }

    /// Tells whether a cell of the directory table was reached.
    #[must_use]
    pub const fn has_directory(&self, state: DirectoryState, event: DirectoryEvent) -> bool {
        self.directory[state.number() as usize] & (1 << event.number()) != 0
    }

    /// Returns the cells reached in either set.
    #[must_use]
    pub fn union(mut self, other: &Self) -> Self {
        self.add(other);
        self
    }

    /// Adds the cells reached in `other`.
    fn add(&mut self, other: &Self) {
        self.cache.iter_mut().zip(other.cache).for_each(|(own, other)| *own |= other);
        self.directory.iter_mut().zip(other.directory).for_each(|(own, other)| *own |= other);
    }
}
