//! The Raft lab: servers that replicate a key-value store, and the store's clients.
//!
//! Three labs run Raft, so its [protocol](crate::raft), [checks](crate::check::raft) and
//! [views](crate::lab::cluster) are shared layers. This folder has only the lab's `stories` and the
//! glue that connects it to the lab framework.

pub mod advice;
pub mod electable;
mod faults;
mod history;
pub(crate) mod json_codec;
pub mod operation_outcome;
mod part;
pub mod planted;

pub(crate) use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
