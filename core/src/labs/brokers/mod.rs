//! The queue lab: brokers on a ring, those who put messages, and those who work on them.

mod answers;
pub mod checks;
pub mod config;
mod faults;
pub mod fields;
mod json_codec;
mod link;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod situation;
pub mod stories;
pub mod view;

pub use config::BrokerConfig;
pub(crate) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{PART, SETUP};
pub use view::QueueView;
