//! The whole system: every machine runs Raft with the lock table, a broker, a cache with the home
//! of some lines, and failure detectors. A [shop](crate::protocol) needs them all.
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

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
mod closing;
pub mod conditions;
pub mod config;
mod erased;
pub mod excuses;
pub mod ext;
mod faults;
mod history;
mod json_codec;
pub mod lanes;
mod layers;
pub(crate) mod log;
mod meter;
mod monitor;
mod part;
mod promises;
pub mod protocol;
pub mod route;
mod routes;
pub mod rules;
mod rush;
pub mod timing;
mod trade;
pub mod view;

pub use answers::lab_of_topic;
pub use config::SystemConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::SystemView;

use lockstep_framework::lab::Lab;

/// The labs that the system is composed of, besides Raft.
const LAYERS: &[Lab] = Lab::System.layers();

lockstep_framework::typed_table! {
    System: checks::ShopCheck, protocol::rules::Bug, protocol::rules::Setting,
    rules: rules::Rule::ROWS,
    // Only the shops send to the queue.
    unused_settings: &[lockstep_queue::protocol::setting::Setting::LoadPercent.any()],
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, HISTORIES);
