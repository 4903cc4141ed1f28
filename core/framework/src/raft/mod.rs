//! Raft. This module re-exports the crate [`lockstep_raft`], whose docs give an overview. It adds
//! [`ClusterNode`], the process type of a cluster's nodes.
//!
//! `ClusterNode` is defined here because the labs add methods to it, and Rust allows inherent
//! methods only in the crate that defines the type.

pub mod participant;

#[doc(inline)]
pub use lockstep_raft::*;
pub use participant::ClusterNode;
