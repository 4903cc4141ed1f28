//! The queue lab: brokers on a ring, producers that put messages, and consumers that process them.
//!
//! A put is confirmed only once enough brokers have it on disk. Its owner keeps the message until a
//! consumer acknowledges it, and delivers it again when its visibility timeout expires. So no crash
//! loses a confirmed message while one of those disks is left. The price is that a message may be
//! processed twice.
//!
//! # Example
//!
//! A consumer crashes while it works, and the other one gets the message.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_queue::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'queue', until: '3s',
//!        config: { brokers: 1, consumers: 2, work: '200ms' },
//!        choices: [{ at: '20ms', crash: 'c2' },
//!                  { at: '100ms', client: 'p1', put: 'job' },
//!                  { at: '200ms', crash: 'c1' },
//!                  { at: '300ms', restart: 'c2' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("deliveries p1-1"), "2");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod bottleneck;
pub mod checks;
pub mod config;
pub mod contents;
mod erased;
pub mod ext;
mod faults;
pub mod fields;
mod json_codec;
pub(crate) mod log;
pub mod messages;
mod meter;
pub mod metrics;
mod monitor;
mod part;
mod party;
pub mod placement;
pub mod protocol;
pub mod rates;
pub mod rules;
pub mod situation;
pub mod view;

pub use config::QueueConfig;
pub use faults::FAULT_MODEL;
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};
pub use view::QueueView;

lockstep_framework::typed_table! {
    Queue: checks::QueueCheck, protocol::bug::Bug, protocol::setting::Setting,
    rules: rules::Rule::ROWS,
    short_names: &[("window", protocol::setting::Setting::Window.name())],
}

lockstep_framework::register_lab!(SCHEMA, RUNTIME, JSON_CODEC, FAULT_MODEL, serializable);
