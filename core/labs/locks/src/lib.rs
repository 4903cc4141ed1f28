//! The lock lab: the Raft lab's servers, replicating a lock table; clients that run scripts; a
//! vault (a fenced store) that the locks protect; and, if the table is split over two clusters, a
//! collector.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
mod clients;
pub mod config;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod history;
mod json_codec;
pub mod landmarks;
pub mod leases;
pub(crate) mod log;
mod machine;
mod meter;
pub mod metrics;
mod monitor;
pub mod operation_outcome;
mod part;
pub mod protocol;
pub mod rules;
pub mod situation;
mod standing;
mod victim;
pub mod view;

pub use config::LockConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::{LocksView, locks_view};

lockstep_framework::typed_table! {
    Locks: checks::LockCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
    landmarks: &landmarks::LockLandmark::ROWS,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, HISTORIES);
