//! The queue lab: brokers on a ring, producers that put messages, and consumers that process them.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod bottleneck;
pub mod checks;
pub mod config;
pub mod contents;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod json_codec;
pub(crate) mod log;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod placement;
pub mod protocol;
pub mod rates;
pub mod rules;
pub mod situation;
pub mod view;

pub use config::QueueConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::QueueView;

lockstep_framework::typed_table! {
    Queue: checks::QueueCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
    short_names: &[("window", protocol::setting::Setting::Window.name())],
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL);
