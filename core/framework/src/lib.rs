//! The framework in which a lab runs: its configuration, session, checks, views and analyses.
//!
//! Its modules, from bottom to top:
//!
//! - [`raft`]: the process type that joins Raft's servers and the other nodes of a cluster.
//! - [`registry`]: the enums and tables that have an entry for each lab.
//! - [`check`]: properties of runs, and their checkers.
//! - [`mod@format`]: parsing and formatting helpers for scenario files.
//! - [`lab`]: what all labs share.
//! - [`analysis`]: analyses of a run that work in every lab.
//!
//! A module imports only those before it, except that `registry` and `lab` need each other. The
//! labs are crates above this one.

#![deny(clippy::float_arithmetic, reason = "results must not depend on the platform")]
#![cfg_attr(
    not(feature = "test-support"),
    allow(unreachable_pub, reason = "`test_support` re-exports items of private modules")
)]

pub mod analysis;
pub mod check;
pub mod format;
pub mod lab;
pub mod raft;
pub mod registry;
#[cfg(feature = "test-support")]
pub mod test_support;
