//! Paxos.

pub mod synod;
