//! The conditions that are equal for all protocols.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

/// The clients, network, disks and timeouts of every run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Conditions {
    /// The number of clients. They take turns to write the key `x`, each time with a new value.
    pub clients: u8,
    /// The time between two writes of one client. A client that still waits skips its turn.
    pub write_interval_us: u64,
    /// The delay of a message, drawn uniformly.
    pub delay_us: Bounds,
    /// The duration of a disk sync.
    pub sync_us: u64,
    /// The time after which a server suspects its leader. Raft and Multi-Paxos add a random wait of
    /// up to as much again. PBFT counts it from when a backup learns of a request.
    pub leader_timeout_us: u64,
    /// The time between a leader's heartbeats, in the protocols that have them.
    pub heartbeat_us: u64,
    /// The time after which a client gives a write up. A longer wait counts as a gap.
    pub request_timeout_us: u64,
    /// The time after which PBFT's client sends its request again, to all servers. The other
    /// protocols' clients try the next server with their next write.
    pub resend_us: u64,
    /// The time for which a copy of the run continues beyond a phase, without further faults, to
    /// tell a protocol that has stopped from one that has not yet recovered. Slow links extend it.
    pub patience_us: u64,
}

/// The conditions of every comparison. Links depend on them, so they never change.
pub const CONDITIONS: Conditions = Conditions {
    clients: 2,
    write_interval_us: 200 * MILLISECOND_US,
    delay_us: Bounds::new(8 * MILLISECOND_US, 12 * MILLISECOND_US),
    sync_us: MILLISECOND_US,
    leader_timeout_us: 150 * MILLISECOND_US,
    heartbeat_us: 50 * MILLISECOND_US,
    request_timeout_us: 300 * MILLISECOND_US,
    resend_us: 150 * MILLISECOND_US,
    patience_us: 5 * SECOND_US,
};
