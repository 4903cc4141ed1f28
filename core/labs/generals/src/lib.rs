//! The two generals lab: agreeing on an attack through messengers who may be captured.
//!
//! No protocol works here. If one did, its last message could be lost without its sender knowing,
//! so that message cannot matter; nor then can the one before it. Each confirmation only passes the
//! doubt to the other general.
//!
//! # Example
//!
//! The last confirmation is lost, and n2 stays back.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_generals::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'generals', until: '1.2s',
//!        config: { network: { delay: ['80ms', '80ms'] } },
//!        choices: [{ at: '200ms', lose: 'n1>n2#2' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("attacks n2"), "no");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod checks;
pub mod config;
mod erased;
pub mod ext;
mod faults;
mod json_codec;
mod meter;
mod monitor;
mod part;
mod party;
pub mod protocol;
pub mod view;

pub use config::GeneralsConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};
pub use view::GeneralView;

lockstep_framework::typed_table! {
    Generals: checks::GeneralsCheck, protocol::rules::Bug, protocol::rules::Setting,
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, serializable);
