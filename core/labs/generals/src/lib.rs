//! The two generals lab: agreeing on an attack through messengers who may be captured.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
pub mod config;
mod erased;
pub mod ext;
mod faults;
mod json_codec;
mod meter;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod view;

pub use config::GeneralsConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::GeneralView;

lockstep_framework::typed_table! {
    Generals: checks::GeneralsCheck, protocol::rules::Bug, protocol::rules::Setting,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL);
