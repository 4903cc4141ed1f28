//! The Paxos lab.

pub mod protocol;
