//! The cache lab: nodes with caches, kept coherent by homes or by a bus.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

pub(crate) mod answers;
pub mod cells;
pub mod checks;
pub mod config;
mod copies;
mod faults;
pub mod fields;
pub(crate) mod history;
mod json_codec;
mod link;
pub(crate) mod log;
mod memory;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod planted;
pub mod rules;
pub mod seated;
pub mod situation;
pub mod tally;
pub mod view;

#[doc(inline)]
pub use lockstep_protocols::cache as protocol;

pub use config::CacheConfig;
pub(crate) use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub(crate) use json_codec::JSON_CODEC;
pub use monitor::CacheWatch;
pub use part::{RUNTIME, SCHEMA};
pub use view::{CacheView, cache_view};
