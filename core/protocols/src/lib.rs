//! The protocols of six of Lockstep's labs, as processes of [`lockstep_kernel`].
//!
//! - [`cache`]: MSI and MESI, over a directory or a bus.
//! - [`brokers`]: a replicated message queue on a consistent-hash ring.
//! - [`detectors`]: failure detection by a timeout, φ accrual, SWIM and Lifeguard.
//! - [`generals`]: the problem of the two generals.
//! - [`locks`]: a lock manager, as a state machine of [`lockstep_raft`].
//! - [`system`]: a shop that uses the locks, the cache, the queue and the detectors.
//!
//! Their checks, stories and fault injection are in the crate `lockstep-core`.
//!
//! # Example
//!
//! The two generals attack together if all messages arrive. If the last one is lost, one of them
//! attacks alone.
//!
//! ```
//! use lockstep_kernel::choice::Choice;
//! use lockstep_kernel::process::NodeId;
//! use lockstep_kernel::world::{Surroundings, World};
//! use lockstep_protocols::generals::General;
//!
//! let attackers = |choices: &[Choice<_>]| {
//!     // The hour of the attack is after one second, and the plan gets one confirmation.
//!     let generals = vec![General::new(1_000_000, 1); 2];
//!     let mut world = World::new(generals, Surroundings::default(), false);
//!     for choice in choices {
//!         world.apply(choice);
//!     }
//!     while world.step().is_some() {}
//!     world.nodes().iter().filter(|node| node.process.attacked() == Some(true)).count()
//! };
//! assert_eq!(attackers(&[]), 2);
//! assert_eq!(attackers(&[Choice::Cut { from: NodeId(1), to: NodeId(0), both_ways: false }]), 1);
//! ```

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]

pub mod cache;
pub mod detectors;
pub mod generals;
pub mod locks;
pub mod queue;
pub mod system;
