//! Presets that make a Raft cluster behave like a real system.
//!
//! A preset only fills in a configuration. Links and written files hold the resulting values, so
//! changing a preset changes no saved run.

use lockstep_kernel::network::Transport;
use lockstep_kernel::time::{MILLISECOND_US, SECOND_US};

use super::LabConfig;
use crate::raft::setting::{Reads, SettingValues};

/// A real system whose settings a cluster can take.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Like {
    /// Three etcd members with their default settings, in one data centre. Pre-vote is on, as it is
    /// from etcd 3.5.
    Etcd,
}

impl Like {
    /// Every preset.
    pub const ALL: [Self; 1] = [Self::Etcd];

    /// Returns the preset's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Etcd => "etcd",
        }
    }

    /// Sets the number of servers, the timeouts, the network's delays and transport, and all
    /// features. Clients, disks, losses and bugs stay as they are.
    pub fn apply(self, config: &mut LabConfig) {
        let Self::Etcd = self;
        config.servers = 3;
        (config.election_min_us, config.election_max_us) = (SECOND_US, 2 * SECOND_US);
        config.heartbeat_us = 100 * MILLISECOND_US;
        config.network.delay_min_us = MILLISECOND_US / 2;
        config.network.delay_max_us = 5 * MILLISECOND_US;
        config.transport = Transport::Streams;
        config.features = SettingValues {
            pre_vote: true,
            check_quorum: true,
            blank_entry: true,
            reads: Reads::ReadIndex,
            pipeline: 8,
            ..SettingValues::default()
        };
    }
}
