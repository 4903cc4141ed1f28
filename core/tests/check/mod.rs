//! The record of a run's findings, and parts of Raft's checks.

mod findings;
mod heartbeats;
mod ledger;
mod majority;
