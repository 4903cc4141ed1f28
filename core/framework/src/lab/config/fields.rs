//! The numeric fields of the shared configuration, with their names, units and bounds.
//!
//! Validation, the file reader and the page's forms all use this table, so they agree on the valid
//! values.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::enums::variants;
use lockstep_kernel::random::Probability;
use lockstep_kernel::time::{LONGEST_RUN_US, SECOND_US};
use strum::VariantArray;

use super::{ConfigProblem, Constraint, MAX_CLIENTS, MAX_ENTRIES, SHORTEST_TIMER_US};
use crate::lab::LabConfig;
use crate::raft::server::MAX_SERVERS;

/// The longest delay of a message, in microseconds: a minute each way is enough.
pub const LONGEST_DELAY_US: u64 = 60 * SECOND_US;

/// A numeric field of a configuration.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray)]
pub enum Field {
    /// The number of servers.
    Servers,
    /// The number of clients.
    Clients,
    /// The shortest election timeout.
    ElectionMin,
    /// The longest election timeout.
    ElectionMax,
    /// The time between heartbeats.
    Heartbeat,
    /// The maximum number of entries per message.
    MostEntries,
    /// The shortest delay of a message.
    DelayMin,
    /// The longest delay of a message that is not reordered.
    DelayMax,
    /// The probability that a message is lost.
    Loss,
    /// The probability that a message is duplicated.
    Duplicate,
    /// The probability that a message gets an extra delay, which reorders it.
    Reorder,
    /// The shortest duration of a disk sync.
    SyncMin,
    /// The longest duration of a disk sync.
    SyncMax,
    /// The time that a client waits for an answer.
    RequestTimeout,
    /// The time that a client waits after a refusal that names no leader.
    Retry,
    /// Under load, the mean time from an answer to the client's next operation.
    Load,
}

/// The unit of a field.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// A plain count.
    Count,
    /// Microseconds.
    Time,
    /// Parts of 2³².
    Probability,
}

impl Field {
    /// All fields.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the field's name in scenario files. Both ends of a range have the same name.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Servers => "servers",
            Self::Clients => "clients",
            Self::ElectionMin | Self::ElectionMax => "election_timeout",
            Self::Heartbeat => "heartbeat",
            Self::MostEntries => "most_entries",
            Self::DelayMin | Self::DelayMax => "network.delay",
            Self::Loss => "network.loss",
            Self::Duplicate => "network.duplicate",
            Self::Reorder => "network.reorder",
            Self::SyncMin | Self::SyncMax => "disk.sync",
            Self::RequestTimeout => "request_timeout",
            Self::Retry => "retry",
            Self::Load => "load.every",
        }
    }

    /// Returns the field's unit.
    #[must_use]
    pub const fn unit(self) -> Unit {
        match self {
            Self::Servers | Self::Clients | Self::MostEntries => Unit::Count,
            Self::Loss | Self::Duplicate | Self::Reorder => Unit::Probability,
            _ => Unit::Time,
        }
    }

    /// Returns the field's minimum and maximum.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Servers => Bounds::new(1, MAX_SERVERS as u64),
            Self::Clients => Bounds::new(0, MAX_CLIENTS as u64),
            Self::MostEntries => Bounds::new(1, MAX_ENTRIES as u64),
            // A zero delay could keep a run at the same time forever.
            Self::DelayMin | Self::DelayMax => Bounds::new(1, LONGEST_DELAY_US),
            Self::Loss | Self::Duplicate | Self::Reorder => {
                Bounds::new(0, Probability::ALWAYS.parts())
            }
            Self::SyncMin | Self::SyncMax => Bounds::new(0, LONGEST_RUN_US),
            _ => Bounds::new(SHORTEST_TIMER_US, LONGEST_RUN_US),
        }
    }

    /// Checks that `value` is within the field's bounds.
    ///
    /// # Errors
    /// The bounds that it violates.
    pub fn check(self, value: u64) -> Result<(), ConfigProblem> {
        let Bounds { low, high } = self.bounds();
        let must = match self.unit() {
            Unit::Time => Constraint::LastBetween(low, high),
            Unit::Count | Unit::Probability => Constraint::LieBetween(low, high),
        };
        let problem = ConfigProblem { field: self.name(), must };
        if self.bounds().contains(value) { Ok(()) } else { Err(problem) }
    }

    /// Returns the field's value, or `None` for `Load` if there is no load.
    #[must_use]
    pub fn get(self, config: &LabConfig) -> Option<u64> {
        let network = &config.network;
        Some(match self {
            Self::Servers => config.servers.into(),
            Self::Clients => config.clients.into(),
            Self::ElectionMin => config.election_min_us,
            Self::ElectionMax => config.election_max_us,
            Self::Heartbeat => config.heartbeat_us,
            Self::MostEntries => config.max_entries.into(),
            Self::DelayMin => network.delay_min_us,
            Self::DelayMax => network.delay_max_us,
            Self::Loss => network.loss.parts(),
            Self::Duplicate => network.duplicate.parts(),
            Self::Reorder => network.reorder.parts(),
            Self::SyncMin => config.sync_min_us,
            Self::SyncMax => config.sync_max_us,
            Self::RequestTimeout => config.request_timeout_us,
            Self::Retry => config.retry_us,
            Self::Load => return config.load_us,
        })
    }

    /// Sets the field to `value`, clamped to its bounds.
    pub fn set(self, config: &mut LabConfig, value: u64) {
        let value = self.bounds().clamp(value);
        let small = || u8::try_from(value).unwrap_or(u8::MAX);
        let chance = || Probability::from_parts(value).unwrap_or_default();
        let network = &mut config.network;
        match self {
            Self::Servers => config.servers = small(),
            Self::Clients => config.clients = small(),
            Self::ElectionMin => config.election_min_us = value,
            Self::ElectionMax => config.election_max_us = value,
            Self::Heartbeat => config.heartbeat_us = value,
            Self::MostEntries => config.max_entries = small().into(),
            Self::DelayMin => network.delay_min_us = value,
            Self::DelayMax => network.delay_max_us = value,
            Self::Loss => network.loss = chance(),
            Self::Duplicate => network.duplicate = chance(),
            Self::Reorder => network.reorder = chance(),
            Self::SyncMin => config.sync_min_us = value,
            Self::SyncMax => config.sync_max_us = value,
            Self::RequestTimeout => config.request_timeout_us = value,
            Self::Retry => config.retry_us = value,
            Self::Load => config.load_us = Some(value),
        }
    }
}
