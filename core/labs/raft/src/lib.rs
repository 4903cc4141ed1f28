//! The Raft lab: servers that replicate a key-value store, and the store's clients.
//!
//! A server votes once in a term, so a term has at most one leader. An entry is committed once a
//! majority has it in the leader's term. A voter refuses a candidate whose log is behind its own,
//! so every later leader has all committed entries.
//!
//! Three labs run Raft, so its [protocol](lockstep_raft), [checks](lockstep_framework::check::raft)
//! and [views](lockstep_framework::lab::cluster) lie below this crate.
//!
//! # Example
//!
//! Two of three servers commit a write.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_raft_lab::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'raft', until: '2s',
//!        config: { servers: 3 },
//!        choices: [{ at: '0s', crash: 'n3' },
//!                  { at: '1s', client: 'c1', put: ['x', 'A'] }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("value x"), "A");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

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
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};

lockstep_framework::register_lab!(
    SCHEMA,
    RUNTIME,
    JSON_CODEC,
    FAULT_MODEL,
    serializable,
    HISTORIES
);
