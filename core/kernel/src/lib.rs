//! The kernel: a deterministic simulator that is independent of any protocol.
//!
//! # Example
//!
//! A protocol is a [`Process`](process::Process), and a [`World`](world::World) runs one for each
//! node. Here node 0 repeats a number until node 1 has stored it and acknowledged it.
//!
//! ```
//! use std::convert::Infallible;
//!
//! use lockstep_kernel::choice::Choice;
//! use lockstep_kernel::digest::{Digest, Encode};
//! use lockstep_kernel::process::{Context, NodeId, Process};
//! use lockstep_kernel::world::{WorldConfig, World};
//!
//! const SENDER: NodeId = NodeId(0);
//! const RECEIVER: NodeId = NodeId(1);
//!
//! #[derive(Clone, Debug, PartialEq, Eq, Hash)]
//! enum Message {
//!     Store(u32),
//!     Stored,
//! }
//!
//! impl Encode for Message {
//!     fn encode(&self, digest: &mut Digest) {
//!         digest.word(match self {
//!             Self::Store(value) => 1 + u64::from(*value),
//!             Self::Stored => 0,
//!         });
//!     }
//! }
//!
//! #[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
//! struct Node {
//!     value: u32,
//! }
//!
//! impl Process for Node {
//!     type Message = Message;
//!     type Timer = ();
//!     type Durable = u32;
//!     type Operation = Infallible;
//!     type TraceEvent = ();
//!
//!     fn start(&mut self, context: &mut Context<'_, Self>) {
//!         if context.node() == SENDER {
//!             self.timeout((), context);
//!         }
//!     }
//!
//!     fn timeout(&mut self, (): (), context: &mut Context<'_, Self>) {
//!         context.send(RECEIVER, Message::Store(7));
//!         context.set_timer((), 100_000);
//!     }
//!
//!     fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
//!         match message {
//!             Message::Store(value) => {
//!                 self.value = value;
//!                 context.persist(value);
//!                 // The kernel holds this message until the write is on disk.
//!                 context.send(from, Message::Stored);
//!             }
//!             Message::Stored => context.cancel_timer(()),
//!         }
//!     }
//!
//!     fn durable(&self) -> u32 {
//!         self.value
//!     }
//!
//!     fn recover(&self, disk: &u32) -> Self {
//!         Self { value: *disk }
//!     }
//! }
//!
//! let run = |seed| {
//!     let surroundings = WorldConfig { seed, ..WorldConfig::default() };
//!     let mut world = World::new(vec![Node::default(); 2], surroundings, false);
//!     // The receiver is down for the first quarter of a second.
//!     world.apply(&Choice::Crash(RECEIVER));
//!     while world.next_time_us().is_some_and(|next_us| next_us < 250_000) {
//!         world.step();
//!     }
//!     world.idle_until(250_000);
//!     world.apply(&Choice::Restart(RECEIVER));
//!     while world.step().is_some() {}
//!     // The acknowledged value survives another crash.
//!     world.apply(&Choice::Crash(RECEIVER));
//!     assert_eq!(world.node(RECEIVER).process.value, 7);
//!     world.digest()
//! };
//! assert_eq!(run(1), run(1));
//! assert_ne!(run(1), run(2));
//! ```
//!
//! A client gets its requests through [`Choice::Operate`](choice::Choice::Operate). If it records
//! each request and answer with [`true_now_us`](process::RawContext::true_now_us), the crate
//! `lockstep-histories` can check those records for linearizability. Record a request once, at its
//! first attempt, however often it is retried. If no answer arrives, keep the record and leave its
//! `returned` and `answer` as `None`. If clients can crash, copy the records out of the world after
//! each step, or keep them in [`recover`](process::Process::recover).
//!
//! # Modules
//!
//! A run is a pure function of its seed, its configuration and its choices (interventions such as
//! crashes and client requests). The basic types guarantee this:
//!
//! - Time is an integer ([`time`]), and events are totally ordered ([`queue`], [`timers`]).
//! - A random number is a function of its address, not of earlier draws ([`random`]).
//! - Processes are plain values ([`process`]), and a set of nodes is one word ([`node_set`]).
//! - One hash tells whether two runs took the same steps ([`digest`]).
//! - Copies of a run share memory where they can ([`shared`], [`shared_map`]).
//!
//! A process runs with a network of datagrams ([`network`]) or streams ([`connection`]), a disk
//! that loses unsynced writes in a crash ([`disk`]) and a clock that may be wrong ([`clock`]).
//! Protocols can add reliable delivery on top of datagrams ([`reliable`]) or of streams that break
//! ([`resumption`]). The [`world`] holds all of this and executes steps, and a [`monitor`] observes
//! it from outside. Protocol rules can be broken on purpose ([`planted`]), and saved runs keep the
//! rules they were recorded with ([`rules`]). Any node can be made to lie ([`liar`]), and a reader
//! can make a [`decision`] for one.
//! In the [`manual`] mode, messages and timers wait for the user.
//! Nodes can be far apart ([`place`], [`geography`]), and connections can take a [`detour`].
//!
//! The [`history`] is a tree of branches in which any moment can be reached. A [`reader`]
//! regenerates the events of any range of steps, [`density`] indexes step counts over time, and
//! [`mod@compare`] finds where two branches first diverge. [`mod@order`] provides sorting, and
//! [`numbers`] defines how share links (URLs that encode a run) identify bugs, settings and checks.
//! [`enums`] lists the variants of an enum with their names.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod bounds;
pub mod choice;
pub mod clock;
pub mod compare;
pub mod connection;
pub mod decision;
pub mod density;
pub mod detour;
pub mod digest;
pub mod disk;
pub mod enums;
pub mod event;
pub mod geography;
mod handling;
pub mod history;
mod intervening;
pub mod liar;
pub mod manual;
pub mod monitor;
pub mod network;
pub mod node_set;
pub mod numbers;
pub mod old;
pub mod order;
pub mod place;
pub mod planted;
pub mod process;
pub mod queue;
pub mod random;
mod ranking;
pub mod reader;
pub mod reliable;
pub mod resumption;
pub mod rules;
pub mod run;
pub mod settable;
pub mod shared;
pub mod shared_map;
mod streaming;
pub mod time;
pub mod timers;
pub mod transaction;
pub mod world;
