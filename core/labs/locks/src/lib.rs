//! The lock lab: the Raft lab's servers, replicating a lock table; clients that run scripts; a
//! vault (a fenced store) that the locks protect; and, if the table is split over two clusters, a
//! collector.
//!
//! Every server builds the same table from Raft's log, so no two of them grant conflicting locks. A
//! lease frees the locks of a client that has died. That client may only be paused, so each grant
//! has a token that grows, and the vault refuses a stale one. Clients that wait for each other form
//! a cycle, which the table finds and breaks.
//!
//! # Example
//!
//! Two clients lock in opposite orders, and the younger is aborted.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_locks::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'locks', until: '600ms',
//!        config: { servers: 3, clients: 2, resources: ['a', 'b'] },
//!        choices: [{ at: '20ms', timeout: 'n1' },
//!                  { at: '100ms', client: 'c1', run: 'lock a x; work 60ms; lock b x' },
//!                  { at: '110ms', client: 'c2', run: 'lock b x; work 60ms; lock a x' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("victim"), "c2");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
mod clients;
pub mod config;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod history;
mod json_codec;
pub mod landmarks;
pub mod leases;
pub(crate) mod log;
mod machine;
mod meter;
pub mod metrics;
mod monitor;
pub mod operation_outcome;
mod part;
pub mod protocol;
pub mod rules;
pub mod situation;
mod standing;
mod victim;
pub mod view;

pub use config::LockConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};
pub use view::{LocksView, locks_view};

lockstep_framework::typed_table! {
    Locks: checks::LockCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
    landmarks: &landmarks::LockLandmark::ROWS,
}

lockstep_framework::register_lab!(
    SCHEMA,
    RUNTIME,
    JSON_CODEC,
    FAULT_MODEL,
    serializable,
    HISTORIES
);
