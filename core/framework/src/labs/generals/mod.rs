//! The two generals lab: agreeing on an attack through messengers who may be captured.
//!
//! This folder has the lab's `protocol`, its `checks`, its `stories`, and the glue that connects
//! them to the lab framework (the other modules).

pub mod checks;
pub mod config;
mod faults;
mod json_codec;
mod meter;
mod monitor;
mod part;
mod party;
pub mod view;

#[doc(inline)]
pub use lockstep_protocols::generals as protocol;

pub use config::GeneralsConfig;
pub(crate) use faults::FAULT_MODEL;
pub(crate) use json_codec::JSON_CODEC;
pub use part::{RUNTIME, SCHEMA};
pub(crate) use party::message_kind;
pub use view::GeneralView;
