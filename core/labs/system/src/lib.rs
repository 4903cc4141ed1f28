//! The whole system: every machine runs Raft with the lock table, a broker, a cache with the home
//! of some lines, and failure detectors. A [shop](crate::protocol) needs them all.
//!
//! An order holds its item's lock while it takes a piece, so no piece is sold twice. It then puts a
//! message into the queue, which keeps it until a worker has shipped it. The store and the post
//! each recognise a repeated order. Each layer survives the loss of one machine, and so the shop
//! does.
//!
//! | | machines `n1`… | workers `w1`… | shops `c1`… | `store` | `post` |
//! |---|---|---|---|---|---|
//! | Raft and locks | servers | clients | clients | vault | |
//! | queue | brokers | consumers | producers | keeper | ledger |
//! | cache | caches and homes | caches | caches | memory | |
//! | detectors | nodes | | | | |
//!
//! Each *layer* is the code of its own lab, with that lab's configuration, checks and view. All
//! labs number their nodes alike, so node *i* here is node *i* of each. Only homes, which share a
//! machine with a cache, have numbers past all nodes.
//!
//! # Example
//!
//! An order is served while a machine is down.
//!
//! ```
//! use lockstep_kernel::run::Goal;
//! use lockstep_scenario::Scenario;
//!
//! lockstep_system::install();
//! let scenario = Scenario::from_json(
//!     "{ lockstep: 1, lab: 'system', until: '8s',
//!        choices: [{ at: '1s', crash: 'n3' },
//!                  { at: '4s', client: 'c1',
//!                    run: 'lock pen x; ask price pen; write below 10; ask send' }] }",
//! )?;
//! let mut session = scenario.open();
//! session.go(Goal::Moment(scenario.end()));
//! assert_eq!(session.answer("served c1"), "yes");
//! # Ok::<(), lockstep_scenario::InputError>(())
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

mod answers;
pub mod checks;
mod closing;
pub mod conditions;
pub mod config;
mod erased;
pub mod excuses;
pub mod ext;
mod faults;
mod history;
mod json_codec;
pub mod lanes;
mod layers;
pub(crate) mod log;
mod meter;
mod monitor;
mod part;
mod promises;
pub mod protocol;
pub mod route;
mod routes;
pub mod rules;
mod rush;
pub mod timing;
mod trade;
pub mod view;

pub use answers::lab_of_topic;
pub use config::SystemConfig;
pub use faults::FAULT_MODEL;
pub use history::HISTORIES;
pub use json_codec::{JSON_CODEC, serializable};
pub use part::{RUNTIME, SCHEMA};
pub use view::SystemView;

use lockstep_framework::lab::Lab;

/// The labs that the system is composed of, besides Raft.
const LAYERS: &[Lab] = Lab::System.layers();

lockstep_framework::typed_table! {
    System: checks::ShopCheck, protocol::rules::Bug, protocol::rules::Setting,
    rules: rules::Rule::ROWS,
    // Only the shops send to the queue.
    unused_settings: &[lockstep_queue::protocol::setting::Setting::LoadPercent.any()],
}

lockstep_framework::register_lab!(
    SCHEMA,
    RUNTIME,
    JSON_CODEC,
    FAULT_MODEL,
    serializable,
    HISTORIES
);
