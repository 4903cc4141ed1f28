//! Raft: a consensus algorithm for managing a replicated log.
//!
//! Based on Diego Ongaro and John Ousterhout, "In Search of an Understandable Consensus Algorithm
//! (Extended Version)", 2014, and on Ongaro's dissertation, "Consensus: Bridging Theory and
//! Practice", 2014. Comments cite the paper as "Raft §5.2" or "figure 2", and the dissertation as
//! "dissertation §4.1".
//!
//! # Example
//!
//! A [server](server::Server) is a process of [`lockstep_kernel`]. Here three servers elect one
//! leader.
//!
//! ```
//! use lockstep_kernel::process::NodeId;
//! use lockstep_kernel::world::{WorldConfig, World};
//! use lockstep_raft::server::{Durable, Server, Settings};
//! use lockstep_raft::setting::SettingValues;
//! use lockstep_raft::store::Store;
//!
//! let settings = Settings {
//!     servers: 3,
//!     first: 0,
//!     voters: 3,
//!     election_min_us: 150_000,
//!     election_max_us: 300_000,
//!     heartbeat_us: 50_000,
//!     max_entries: 8,
//!     features: SettingValues::default(),
//! };
//! let servers = (0..3).map(|id| Server::<Store>::new(NodeId(id), settings, Durable::default()));
//! let mut world = World::new(servers.collect(), WorldConfig::default(), false);
//! while world.next_time_us().is_some_and(|time_us| time_us < 2_000_000) {
//!     world.step();
//! }
//! assert_eq!(world.nodes().iter().filter(|node| node.process.is_leader()).count(), 1);
//! ```
//!
//! To run servers and clients together, use `raft::ClusterNode` of `lockstep-framework`. That
//! crate also has Raft's checks, stories and fault injection.
//!
//! # Modules
//!
//! - [`log`]: entries, terms and indexes; which log is more up-to-date.
//! - [`server`] and `role`: a server's state and its transitions between follower, candidate and
//!   leader.
//! - `election`, `replication` with [`progress`], `follower` and `apply`: the rules of §5.2, §5.3
//!   and §5.4.
//! - [`leadership`] and [`reads`]: confirming leadership, transferring it, and serving reads.
//! - [`configuration`] and [`quorum`]: cluster members and their majorities; [`membership`]:
//!   membership changes.
//! - [`tuning`] and [`round_trips`]: election timeouts tuned to measured round-trip times.
//! - [`snapshot`] and `install`: log compaction.
//! - [`message`]: figure 2's remote procedure calls as datagrams.
//! - [`client`] and [`session`]: clients, and the sessions that detect their duplicate commands.
//! - [`state_machine`] and [`party`]: the replicated state machine and the non-server nodes;
//!   [`store`]: a key-value state machine.
//! - [`host`]: a server and a non-server node on one machine; [`timer`] and [`stored`]: the timers
//!   and the disk contents of all nodes.
//! - [`setting`], [`instruction`] and [`bug`]: optional features, administrator commands, and
//!   planted bugs; `overrule`: a reader's decisions for a server.
//!
//! # Reading the code
//!
//! A *planted bug* breaks one rule on purpose, to show what the rule is for; skip the branches
//! under `bugs.has(…)` to read correct Raft. A *check* tests a property of a simulated run, such as
//! one leader per term. `context.note` records a trace event for display, and changes no state.
//!
//! Differences from the paper:
//!
//! - An RPC is a pair of datagrams, which can arrive late or twice. So each reply says which
//!   request it answers.
//! - By default, a leader has at most one unanswered batch of entries per follower.
//! - By default, a new leader appends no no-op entry (Raft §8), so that the scenario of figure 8
//!   can be reproduced.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod apply;
pub mod bug;
pub mod caller;
pub mod client;
pub mod configuration;
mod election;
pub mod exchange;
mod follower;
pub mod host;
mod install;
pub mod instruction;
pub mod leadership;
pub mod log;
pub mod membership;
pub mod message;
pub mod note;
pub mod old;
mod overrule;
pub mod party;
pub mod progress;
pub mod quorum;
pub mod reads;
mod replication;
mod role;
pub mod round_trips;
pub mod server;
pub mod session;
pub mod setting;
pub mod snapshot;
pub mod state_machine;
pub mod store;
pub mod stored;
pub mod timer;
pub mod tuning;
