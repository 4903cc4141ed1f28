//! How long it takes until a crashed leader has a successor, beside what was published.
//!
//! Raft's author has simulated elections over a wide area network: D. Ongaro, *Consensus: Bridging
//! Theory and Practice*, Stanford 2014, §9.4. Here the same elections are held by this project's
//! own Raft. As there, every election timer is fresh when the leader crashes, and neither a
//! processor nor a disk takes any time. So an election is the beginning of a run in which some
//! servers are down.

use lockstep_framework::lab::LabConfig;
use lockstep_framework::raft::server::Role;
use lockstep_kernel::choice::Choice;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{LONGEST_RUN_US, MILLISECOND_US, Moment};

use super::unwatched;

/// What was published of elections among five servers.
#[derive(Clone, Copy, Debug)]
pub struct Published {
    /// How many of them are down, the old leader included.
    pub down: u8,
    /// How long it takes on average until there is a new leader, in microseconds.
    pub mean_us: u64,
    /// Within which time 999 of 1,000 elections are over, in microseconds.
    pub most_us: u64,
}

/// The figures of §9.4.
pub const PUBLISHED: [Published; 2] = [
    Published { down: 1, mean_us: 475 * MILLISECOND_US, most_us: 1_500 * MILLISECOND_US },
    Published { down: 2, mean_us: 650 * MILLISECOND_US, most_us: 3_000 * MILLISECOND_US },
];

/// How many elections each of the published figures sums up.
pub const ELECTIONS: u64 = 10_000;

/// Five servers that span a continent.
fn config() -> LabConfig {
    let network = LinkSettings {
        delay_min_us: 30 * MILLISECOND_US,
        delay_max_us: 40 * MILLISECOND_US,
        ..LinkSettings::default()
    };
    LabConfig {
        servers: 5,
        clients: 0,
        election_min_us: 300 * MILLISECOND_US,
        election_max_us: 600 * MILLISECOND_US,
        network,
        sync_min_us: 0,
        sync_max_us: 0,
        ..LabConfig::default()
    }
}

/// How long so many elections take with so many servers down, in microseconds: the shortest first.
#[must_use]
pub fn times_us(down: u8, elections: u64) -> Vec<u64> {
    let mut times_us: Vec<u64> = (0..elections).map(|seed| time_us(down, seed)).collect();
    times_us.sort_unstable();
    times_us
}

/// How long the election of a seed takes.
fn time_us(down: u8, seed: u64) -> u64 {
    let mut run = unwatched(config().begin(seed, false));
    for node in 0..down {
        run.world.apply(&Choice::Crash(NodeId(node)));
    }
    let end = Goal::Moment(Moment::before(LONGEST_RUN_US));
    while let Some(stepped) = run.step(&[], end) {
        let server = stepped.node.and_then(|node| run.world.node(node).process.server());
        if server.is_some_and(|server| matches!(server.role(), Role::Leader { .. })) {
            break;
        }
    }
    run.world.now_us()
}
