//! The cache lab: nodes with caches, kept coherent by homes or by a bus.
//!
//! A line has one writer, or any number of readers. Its home or the bus puts all requests for it in
//! one order. A cache may write only once every other copy is invalid, and a later reader gets the
//! data from that owner. So each read returns the latest write.
//!
//! # Example
//!
//! n2 reads what n1 has written into its own cache.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_cache::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'cache', until: '1s',
//!        choices: [{ at: '10ms', client: 'n1', write: ['x', 7] },
//!                  { at: '200ms', client: 'n2', read: 'x' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("copy n2 x"), "7");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod answers;
pub mod cells;
pub mod checks;
pub mod config;
mod copies;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod history;
mod json_codec;
pub(crate) mod log;
mod memory;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod planted;
pub mod protocol;
pub mod rules;
pub mod seated;
pub mod situation;
pub mod tally;
pub mod view;

pub use config::CacheConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::{JSON_CODEC, serializable};
pub use monitor::CacheWatch;
pub use part::{RUNTIME, SCHEMA};
pub use view::{CacheView, cache_view};

lockstep_framework::typed_table! {
    Cache: checks::CacheCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
}

lockstep_framework::register_lab!(
    SCHEMA,
    RUNTIME,
    JSON_CODEC,
    FAULT_MODEL,
    serializable,
    HISTORIES
);
