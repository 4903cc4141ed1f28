//! The Raft lab: servers that replicate a key-value store, and the store's clients.
//!
//! Three labs run Raft, so its [protocol](lockstep_raft), [checks](lockstep_framework::check::raft)
//! and [views](lockstep_framework::lab::cluster) are shared layers. This folder has only the lab's
//! `stories` and the glue that connects it to the lab framework.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod advice;
pub mod electable;
pub mod ext;
mod faults;
mod history;
pub(crate) mod json_codec;
pub mod operation_outcome;
mod part;
pub mod planted;

pub use faults::FAULT_MODEL;
pub use history::{HISTORIES, judge_operations};
pub use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, HISTORIES);
