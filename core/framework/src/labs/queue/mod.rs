//! The queue lab: brokers on a ring, producers that put messages, and consumers that process them.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

mod answers;
pub mod bottleneck;
pub mod checks;
pub mod config;
pub mod contents;
mod faults;
pub mod fields;
mod json_codec;
mod link;
pub(crate) mod log;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod placement;
pub mod rates;
pub mod rules;
pub mod situation;
pub mod view;

#[doc(inline)]
pub use lockstep_protocols::queue as protocol;

pub use config::QueueConfig;
pub(crate) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub use view::QueueView;
