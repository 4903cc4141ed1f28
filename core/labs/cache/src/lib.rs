//! The cache lab: nodes with caches, kept coherent by homes or by a bus.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod answers;
pub mod cells;
pub mod checks;
pub mod config;
mod copies;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod history;
mod json_codec;
pub(crate) mod log;
mod memory;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod planted;
pub mod protocol;
pub mod rules;
pub mod seated;
pub mod situation;
pub mod tally;
pub mod view;

pub use config::CacheConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::JSON_CODEC;
pub use monitor::CacheWatch;
pub use part::{RUNTIME, SCHEMA};
pub use view::{CacheView, cache_view};

lockstep_framework::typed_table! {
    Cache: checks::CacheCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, HISTORIES);
