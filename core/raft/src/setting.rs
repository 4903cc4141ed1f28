//! Settings for Raft's optional features.
//!
//! The rules of Raft §5 are enough for safety. A practical cluster needs more: it tolerates a
//! server that rejoins with a high term, compacts its log, changes its members, serves reads
//! cheaply, and executes a retried command once. Each feature is a [`Setting`] that is off by
//! default, so that a student can compare runs with and without it.
//!
//! A setting is a number in [`SettingValues`]: 0 or 1 for a switch, a count for a limit, or the
//! number of an option, as for reads. A setting applies to all servers and clients, and may change
//! during a run. If a setting affects how an entry is applied, the proposing leader writes its
//! decision into the entry, so that all servers agree.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::enums::{variant_name, variants};
use lockstep_kernel::numbers::of_place;
use strum::VariantArray;

/// A setting. Share links (URLs that encode a run) store settings by position: **never reorder
/// them, and add new ones at the end.**
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Setting {
    /// A server asks whether it would be elected before it raises its term (dissertation §9.6;
    /// checked by `pre_vote_first`). Benefit: a partitioned server does not depose the leader when
    /// it rejoins. Cost: one more round of messages per election.
    PreVote,
    /// A leader that does not hear from a majority steps down, and a server that hears from a
    /// leader refuses vote requests (dissertation §6.2, §4.2.3; checked by `leader_resigns` and
    /// `leader_stickiness`). Benefit: a partitioned leader stops accepting requests, a removed
    /// server cannot disrupt the cluster, and leases are safe. Cost: a leader steps down needlessly
    /// if the majority is only slow.
    CheckQuorum,
    /// A new leader commits a no-op entry (Raft §8; checked by `read_freshness` and
    /// `configuration_safety`). Benefit: entries of earlier terms commit at once, and reads and
    /// membership changes need not wait for a client's command. Cost: one entry per term.
    BlankEntry,
    /// A membership change replaces any number of voters at once, by joint consensus (dissertation
    /// §4.3), instead of one at a time (§4.1). Checked by `configuration_safety` and
    /// `change_finished`.
    JointConsensus,
    /// A new server joins as a learner (a non-voting member), and votes once it has caught up
    /// (dissertation §4.2.1; checked by `change_as_asked`). Benefit: commits do not wait for the
    /// new server. Cost: a second entry, and a slower change.
    CatchUp,
    /// The number of applied entries after which a server takes a snapshot and compacts its log, or
    /// 0 for never (dissertation §5.1; checked by `state_machine_safety`). Benefit: the log stays
    /// short. Cost: a follower that lags further behind must receive the whole state.
    SnapshotEvery,
    /// The maximum number of batches in flight to a follower (dissertation §10.2.2; checked by
    /// `log_matching`). Benefit: throughput when round trips are long. Cost: more to resend after a
    /// loss.
    Pipeline,
    /// The method for reads: through the `log`, after a round of heartbeats (`read_index`), or at
    /// once under a `lease` (dissertation §6.4; checked by `read_freshness` and `read_confirmed`).
    /// Each is cheaper than the one before, but a lease relies on clocks. A `local` read comes from
    /// any member's own state, needs no leader, majority or disk, and may be stale.
    Reads,
    /// Servers remember each client's last command and its answer (dissertation §6.3; checked by
    /// `session_exactness`). Benefit: a duplicate command is executed once. Cost: a replicated
    /// table, which snapshots must include.
    Sessions,
    /// A client resends a request that times out (checked by `requests_answered`). Benefit: fewer
    /// unknown outcomes. Cost: without sessions, some commands are executed twice.
    Retries,
    /// The leader tunes each follower's election timeout to the measured round trips, which implies
    /// `pre_vote` (checked by `timeout_follows_network`). Benefit: a crash is noticed sooner. Cost:
    /// more heartbeats, needless elections when the network slows down, and unsafe leases.
    TunedTimeouts,
}

/// The maximum number of batches in flight to one follower.
pub const MAX_IN_FLIGHT: u64 = 8;
/// The largest snapshot interval, in entries.
pub const MAX_BETWEEN_SNAPSHOTS: u64 = 10_000;

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the setting's number: its position in [`Setting::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Returns the setting's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Returns the setting with this name, if any.
    #[must_use]
    pub fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|setting| setting.name() == name)
    }

    /// Tells whether the setting is only on or off.
    #[must_use]
    pub const fn is_switch(self) -> bool {
        matches!(self.bounds(), Bounds { low: 0, high: 1 })
    }

    /// Returns the names of the setting's values in numeric order, if they have names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        if self == Self::Reads { Reads::ALL.map(Reads::name).to_vec() } else { Vec::new() }
    }

    /// Returns the setting's range. A switch goes from 0 (off) to 1 (on).
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::SnapshotEvery => Bounds::new(0, MAX_BETWEEN_SNAPSHOTS),
            Self::Pipeline => Bounds::new(1, MAX_IN_FLIGHT),
            Self::Reads => Bounds::new(0, 3),
            _ => Bounds::SWITCH,
        }
    }
}

/// A method for serving reads.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum Reads {
    /// The read is a log entry like any other command.
    #[default]
    Log,
    /// The leader first confirms its leadership with a majority (dissertation §6.4).
    ReadIndex,
    /// The leader answers at once while its lease is valid (dissertation §6.4.1).
    Lease,
    /// Any member answers from its own state, which may be stale: etcd's serializable reads.
    Local,
}

impl Reads {
    /// Tells whether this method needs leases.
    #[must_use]
    pub const fn uses_leases(self) -> bool {
        matches!(self, Self::Lease)
    }

    /// All methods, in numeric order.
    pub const ALL: [Self; 4] = [Self::Log, Self::ReadIndex, Self::Lease, Self::Local];

    /// Returns the method's name in scenario files.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Log => "log",
            Self::ReadIndex => "read_index",
            Self::Lease => "lease",
            Self::Local => "local",
        }
    }
}

/// The values of all settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SettingValues {
    /// [`Setting::PreVote`].
    pub pre_vote: bool,
    /// [`Setting::CheckQuorum`].
    pub check_quorum: bool,
    /// [`Setting::BlankEntry`].
    pub blank_entry: bool,
    /// [`Setting::JointConsensus`].
    pub joint_consensus: bool,
    /// [`Setting::CatchUp`].
    pub catch_up: bool,
    /// [`Setting::SnapshotEvery`], in entries.
    pub snapshot_every: u64,
    /// [`Setting::Pipeline`], in batches.
    pub pipeline: u64,
    /// [`Setting::Reads`].
    pub reads: Reads,
    /// [`Setting::Sessions`].
    pub sessions: bool,
    /// [`Setting::Retries`].
    pub retries: bool,
    /// [`Setting::TunedTimeouts`].
    pub tuned_timeouts: bool,
}

impl Default for SettingValues {
    /// Returns the settings of plain Raft (§5). They must never change, because share links omit
    /// default values.
    fn default() -> Self {
        Self {
            pre_vote: false,
            check_quorum: false,
            blank_entry: false,
            joint_consensus: false,
            catch_up: false,
            snapshot_every: 0,
            pipeline: 1,
            reads: Reads::Log,
            sessions: false,
            retries: false,
            tuned_timeouts: false,
        }
    }
}

impl SettingValues {
    /// Returns the dissertation's features all switched on, as in a production cluster.
    #[must_use]
    pub const fn full() -> Self {
        Self {
            pre_vote: true,
            check_quorum: true,
            blank_entry: true,
            joint_consensus: true,
            catch_up: true,
            snapshot_every: 50,
            pipeline: 4,
            reads: Reads::ReadIndex,
            sessions: true,
            retries: true,
            tuned_timeouts: false,
        }
    }

    /// Tells whether servers ask for pre-votes, which tuned timeouts need.
    #[must_use]
    pub const fn uses_pre_vote(&self) -> bool {
        self.pre_vote || self.tuned_timeouts
    }

    /// Returns the value of a setting.
    #[must_use]
    pub const fn get(&self, setting: Setting) -> u64 {
        match setting {
            Setting::PreVote => self.pre_vote as u64,
            Setting::CheckQuorum => self.check_quorum as u64,
            Setting::BlankEntry => self.blank_entry as u64,
            Setting::JointConsensus => self.joint_consensus as u64,
            Setting::CatchUp => self.catch_up as u64,
            Setting::SnapshotEvery => self.snapshot_every,
            Setting::Pipeline => self.pipeline,
            Setting::Reads => self.reads as u64,
            Setting::Sessions => self.sessions as u64,
            Setting::Retries => self.retries as u64,
            Setting::TunedTimeouts => self.tuned_timeouts as u64,
        }
    }

    /// Changes a setting, clamping the value to its range.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = setting.bounds().clamp(value);
        let on = value != 0;
        match setting {
            Setting::PreVote => self.pre_vote = on,
            Setting::CheckQuorum => self.check_quorum = on,
            Setting::BlankEntry => self.blank_entry = on,
            Setting::JointConsensus => self.joint_consensus = on,
            Setting::CatchUp => self.catch_up = on,
            Setting::SnapshotEvery => self.snapshot_every = value,
            Setting::Pipeline => self.pipeline = value,
            Setting::Reads => {
                let index = usize::try_from(value).unwrap_or(usize::MAX);
                self.reads = Reads::ALL.get(index).copied().unwrap_or_default();
            }
            Setting::Sessions => self.sessions = on,
            Setting::Retries => self.retries = on,
            Setting::TunedTimeouts => self.tuned_timeouts = on,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::settable::assert_settable;

    #[test]
    fn what_is_set_is_what_is_there_and_nothing_else_changes() {
        let numbered = |setting: Setting| (setting.number(), setting.bounds());
        assert_settable(&Setting::ALL, numbered, SettingValues::get, SettingValues::set);
    }
}
