//! Views, queries and metrics of Raft clusters, shared by the labs that run one.

pub mod answers;
pub mod clients;
pub(crate) mod commits;
pub(crate) mod leader;
pub mod members;
pub mod meter;
pub mod rules;
pub mod server;
pub mod situation;
pub(crate) mod stalls;

pub use rules::Rule;
