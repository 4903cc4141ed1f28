//! The lab of the two generals: the smallest one, to be read first by whoever adds another.

pub mod config;
mod faults;
mod json_codec;
mod meter;
mod monitor;
mod part;
mod party;
pub mod stories;
#[cfg(test)]
mod tests;
pub mod view;

pub use config::GeneralsConfig;
pub(in crate::lab) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{PART, SETUP};
pub(in crate::lab) use party::message_kind;
pub use view::GeneralView;
