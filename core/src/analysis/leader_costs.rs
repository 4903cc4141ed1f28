//! Leader costs: the latency of a client's write with each server as the leader, measured by
//! running the protocol.

use super::write_path::WritePath;
use crate::lab::{LabConfig, NodeName};
use crate::sim::place::Place;

/// The cost of a write under one leader.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LeaderCost {
    /// The server that leads.
    pub leader: NodeName,
    /// Its place.
    pub place: Option<Place>,
    /// The write with the median latency, or `None` if no write was answered under this leader.
    pub write: Option<WritePath>,
}

/// Measures what a write of `client` costs with each voting server as the leader, in the order of
/// the servers. Returns nothing if the lab's leader costs cannot be measured or it has no such
/// client. The configuration must be valid. This takes a few thousand steps per server.
///
/// For the places at a session's cursor, pass a configuration with
/// [`Session::places`](crate::lab::Session::places).
#[must_use]
pub fn leader_costs(config: &LabConfig, seed: u64, client: NodeName) -> Vec<LeaderCost> {
    todo!()
}
