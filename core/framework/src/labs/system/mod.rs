//! The whole system: every machine runs Raft with the lock table, a broker, a cache with the home
//! of some lines, and failure detectors. A [shop](crate::labs::system::protocol) needs them all.
//!
//! This folder has the shop's `protocol` and `checks`, the lab's `stories`, and the glue that
//! connects the layers to each other and to the lab framework (the other modules).
//!
//! | | machines `n1`… | workers `w1`… | shops `c1`… | `store` | `post` |
//! |---|---|---|---|---|---|
//! | Raft and locks | servers | clients | clients | vault | |
//! | queue | brokers | consumers | producers | keeper | ledger |
//! | cache | caches and homes | caches | caches | memory | |
//! | detectors | nodes | | | | |
//!
//! Each *layer* is the code of its own lab, with that lab's configuration, checks and view. All
//! labs number their nodes alike, so node *i* here is node *i* of each. Only homes, which share a
//! machine with a cache, have numbers past all nodes.

mod answers;
pub mod checks;
mod closing;
pub mod conditions;
pub mod config;
pub(crate) mod excuses;
mod faults;
mod history;
mod json_codec;
pub mod lanes;
mod layers;
mod link;
pub(crate) mod log;
mod meter;
mod monitor;
mod part;
mod promises;
pub mod route;
mod routes;
pub mod rules;
mod rush;
pub mod timing;
mod trade;
pub mod view;

#[doc(inline)]
pub use lockstep_protocols::system as protocol;

pub use answers::lab_of_topic;
pub use config::SystemConfig;
pub(crate) use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::SystemView;

use crate::lab::Lab;

/// The labs that the system is composed of, besides Raft.
const LAYERS: &[Lab] = Lab::System.layers();
