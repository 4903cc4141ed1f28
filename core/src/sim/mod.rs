//! The kernel: a deterministic simulator that is independent of any protocol.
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
//! rules they were recorded with ([`rules`]). Any node can be made to lie ([`liar`]).
//! In the [`manual`] mode, messages and timers wait for the user.
//! Nodes can be far apart ([`place`], [`geography`]), and connections can take a [`detour`].
//!
//! The [`history`] is a tree of branches in which any moment can be reached. A [`reader`]
//! regenerates the events of any range of steps, [`density`] indexes step counts over time, and
//! [`mod@compare`] finds where two branches first diverge. [`mod@order`] provides sorting, and
//! [`numbers`] defines how share links (URLs that encode a run) identify bugs, settings and checks.

pub mod bounds;
pub mod choice;
pub mod clock;
pub mod compare;
pub mod connection;
pub mod density;
pub mod detour;
pub mod digest;
pub mod disk;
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
#[cfg(test)]
pub mod settable;
pub mod shared;
pub mod shared_map;
mod streaming;
pub mod time;
pub mod timers;
pub mod transaction;
pub mod world;
