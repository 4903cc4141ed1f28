//! The failure detector lab: nodes that know each other only through the messages they receive.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
pub mod config;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod json_codec;
pub(crate) mod log;
pub mod messages;
mod meter;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod rules;
pub mod situation;
pub mod sweep;
pub mod view;

pub use config::DetectorConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::DetectorsView;

lockstep_framework::typed_table! {
    Detectors: checks::DetectorCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL);
