//! The lab of failure detectors: nodes that know each other only by what arrives.

mod answers;
pub mod checks;
pub mod config;
mod faults;
pub mod fields;
mod json_codec;
mod link;
pub mod messages;
mod meter;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod situation;
pub mod stories;
pub mod sweep;
pub mod view;

pub use config::DetectorConfig;
pub(crate) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{PART, SETUP};
pub use view::DetectorsView;
