//! Locks: a distributed lock manager, as a state machine that Raft replicates.
//!
//! Clients share resources: one writer at a time, or any number of readers. A lock table decides
//! which clients may use a resource. Every server builds the same table from Raft's log, so the
//! table survives the crash of a server. Modes and the wait-for graph follow Gray and Reuter
//! ("Transaction Processing", 1992, chapter 7). Sessions, leases and sequencers follow Chubby
//! (Burrows, "The Chubby Lock Service for Loosely-Coupled Distributed Systems", 2006).
//!
//! Three things are harder here than in one process:
//!
//! - *Holders crash.* A client's locks belong to its session, which lasts as long as its lease is
//!   renewed. Only the leader's clock decides when a lease has expired. The leader then puts the
//!   expiry into the log ([`leader_task`]), so that all tables end the session at the same entry.
//! - *Holders miss their own expiry.* A client that was paused past its lease still believes that
//!   it holds the lock. So every grant carries a *fencing token*, a number that only grows. The
//!   store that the locks protect (the [`vault`]) rejects requests with a stale token.
//! - *Holders wait for each other.* A cycle in the wait-for graph ([`graph`]) is a deadlock. It is
//!   either detected and broken, or prevented ([`policy`]).
//!
//! The modules:
//!
//! - [`mode`] and [`command`]: lock modes, requests and answers.
//! - [`table`]: the state machine, with [`session`], [`queue`], [`journal`] and [`effects`].
//! - [`graph`], [`resolution`] and [`policy`]: the wait-for graph and the handling of deadlocks.
//! - [`leader_task`]: the commands that the leader proposes by itself.
//! - [`script`] and [`client`]: a client's program, and the client that runs it.
//! - [`vault`]: the fenced store that the locks protect.
//! - [`collector`]: deadlock detection across several tables.
//! - [`setting`], [`bug`] and [`note`]: settings, planted bugs and trace events.

pub mod bug;
pub mod client;
pub mod collector;
pub mod command;
mod display;
pub mod effects;
pub mod graph;
pub mod journal;
pub mod leader_task;
mod locking;
mod machine;
pub mod mode;
pub mod note;
pub mod old;
pub mod party;
pub mod payload;
pub mod policy;
mod prevention;
pub mod queue;
pub mod resolution;
pub mod script;
pub mod session;
pub mod setting;
mod step;
pub mod table;
pub mod vault;

use std::rc::Rc;

use lockstep_kernel::process::NodeId;

/// The name of a lockable resource.
pub type Resource = Rc<str>;

/// The index of a resource in the configuration's list.
pub type Place = u16;

/// A fencing token. Each grant of a table has a higher token than all earlier ones. 0 means none.
pub type Token = u64;

/// A client that holds or waits for locks: a simulated node, or one of many in a benchmark.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Owner(pub u32);

impl From<NodeId> for Owner {
    fn from(node: NodeId) -> Self {
        Self(node.0.into())
    }
}

impl Owner {
    /// Returns the owner's node in a simulation, or `None` if its number is too large for a node.
    #[must_use]
    pub fn node(self) -> Option<NodeId> {
        u8::try_from(self.0).ok().map(NodeId)
    }
}
