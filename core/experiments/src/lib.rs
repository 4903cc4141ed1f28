//! Experiments that consist of many runs.
//!
//! - [`comparison`]: one script of faults, run under Raft, Multi-Paxos and PBFT.
//! - [`tuning`]: a search for better election timeouts and heartbeats.
//! - [`mod@bench`]: benchmark workloads.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]
#![cfg_attr(
    not(feature = "test-support"),
    allow(unreachable_pub, reason = "`test_support` re-exports items of private modules")
)]

pub mod bench;
pub mod comparison;
mod contenders;
#[cfg(feature = "test-support")]
pub mod test_support;
pub mod tuning;
