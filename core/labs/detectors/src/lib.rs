//! The failure detector lab: nodes that know each other only through the messages they receive.
//!
//! A crashed node falls silent for ever, so any detector that waits for a bounded time finds it. A
//! slow or partitioned node is silent too, so none is always right. Each detector here errs less in
//! its own way: φ accrual learns the usual gaps, SWIM asks other nodes to try and lets the suspect
//! object, and Lifeguard waits longer if the observer itself is slow.
//!
//! # Example
//!
//! SWIM declares a crashed node failed.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_detectors::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'detectors', until: '3s',
//!        config: { nodes: 3 },
//!        choices: [{ at: '500ms', crash: 'n2' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("opinion n1 n2 swim"), "failed");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
pub mod config;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod json_codec;
pub(crate) mod log;
pub mod messages;
mod meter;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod rules;
pub mod situation;
pub mod sweep;
pub mod view;

pub use config::DetectorConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};
pub use view::DetectorsView;

lockstep_framework::typed_table! {
    Detectors: checks::DetectorCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, serializable);
