//! A cache coherence protocol whose nodes communicate over a network.
//!
//! Each node caches lines of a shared memory for its processor. A write must not leave a stale copy
//! behind. *Coherence* means two things. At any time, a line has either one writer or any number of
//! readers. And a read returns the latest write (Nagarajan, Sorin, Hill and Wood, "A Primer on
//! Memory Consistency and Cache Coherence", 2nd edition, 2020, §2.3; cited as "Primer").
//!
//! The stable states are those of Papamarcos and Patel (1984). A copy is *modified* (the only copy;
//! memory is stale), *exclusive* (the only copy; memory is up to date), *shared* or *invalid*.
//! Messages take time, so *transient* states lie between these: `IM_AD` is going from invalid to
//! modified, and waits for acknowledgements and data. Most races happen in transient states.
//!
//! Either the *home* of a line tracks its copies in a directory and keeps its memory (Primer,
//! chapter 8), or all caches snoop on a *bus* (chapter 7). A hash of the line's number chooses its
//! home. A cache with a shared copy is a *sharer*; a cache with the only copy is the *owner*.
//!
//! **Assumptions.** Messages between two nodes arrive in order and exactly once. Messages between
//! different pairs may be reordered, and any delay is allowed. The simulation kernel offers three
//! ways to send messages. TCP-like streams meet these assumptions as long as no connection breaks.
//! Reliable links retransmit, so they meet them even after a break. Datagrams do not meet them, and
//! the checks show what goes wrong. The protocol tolerates crashes only with leases
//! ([`Setting::Lease`](setting::Setting::Lease)).
//!
//! - [`address`]: lines, words, and the mapping from lines to homes.
//! - [`state`]: the states of a copy and of a directory entry.
//! - [`event`]: the events of caches and directories, which are the columns of the tables.
//! - [`message`]: messages and transactions.
//! - [`operation`]: a processor's operations and their outcomes.
//! - [`setting`], [`bug`], [`note`]: settings, planted bugs and trace events.
//! - [`table`]: the tables of the protocol, as data.
//! - [`controller`], [`home`]: the cache and directory controllers, which execute the tables;
//!   [`recency`]: LRU replacement; [`placement`], [`setup`]: the nodes' roles and settings;
//!   [`outlet`]: the controllers' outputs; [`bus`]: the snooping alternative to homes.
//! - [`lease`]: how a home reclaims lines from a silent cache.
//! - [`store`], [`assignment`]: how a line moves to another home when its home fails.
//! - [`processor`], [`workload`]: the source of reads and writes.
//! - [`node`]: the processes that the kernel runs.

pub mod address;
pub mod assignment;
pub mod bug;
pub mod bus;
pub mod controller;
pub mod event;
pub mod home;
pub mod lease;
pub mod message;
pub mod node;
pub mod note;
pub mod old;
pub mod operation;
pub mod outlet;
pub mod placement;
pub mod processor;
pub mod recency;
pub mod setting;
pub mod setup;
pub mod state;
pub mod store;
pub mod table;
pub mod workload;
