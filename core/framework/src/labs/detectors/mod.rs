//! The failure detector lab: nodes that know each other only through the messages they receive.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

mod answers;
pub mod checks;
pub mod config;
mod faults;
pub mod fields;
mod json_codec;
mod link;
pub(crate) mod log;
pub mod messages;
mod meter;
mod monitor;
mod part;
mod party;
pub mod rules;
pub mod situation;
pub mod sweep;
pub mod view;

#[doc(inline)]
pub use lockstep_protocols::detectors as protocol;

pub use config::DetectorConfig;
pub(crate) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::DetectorsView;
