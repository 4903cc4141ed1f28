//! The detectors' settings. Links to saved runs store a setting's index in `ALL`: **never reorder
//! the settings, and add new ones last.**

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::enums::{variant_name, variants};
use lockstep_kernel::numbers::of_place;
use lockstep_kernel::time::MILLISECOND_US;
use strum::VariantArray;

/// The part of a node that sends its heartbeats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sender {
    /// A separate timer. Heartbeats continue while the worker is stalled.
    #[default]
    Timer,
    /// The worker that runs jobs, as in Kafka before KIP-62. Heartbeats stop while it is stalled.
    Worker,
}

impl Sender {
    /// Every sender, in numerical order.
    pub const ALL: [Self; 2] = [Self::Timer, Self::Worker];

    /// Returns the sender's name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Timer => "timer",
            Self::Worker => "worker",
        }
    }
}

/// A setting of the detectors.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, VariantArray, strum::VariantNames,
)]
#[strum(serialize_all = "snake_case")]
pub enum Setting {
    /// Whether nodes send heartbeats to each other.
    Heartbeats,
    /// Whether SWIM runs.
    Swim,
    /// Whether Lifeguard runs.
    Lifeguard,
    /// The heartbeat interval, in milliseconds.
    Beat,
    /// The time without a heartbeat after which the fixed timeout expires, in milliseconds.
    Timeout,
    /// The value of φ at which a node is declared failed.
    Threshold,
    /// The number of heartbeat intervals from which φ is computed.
    Window,
    /// The minimum standard deviation in Akka's φ, in milliseconds.
    Floor,
    /// The sender pause that Akka's φ tolerates, in milliseconds.
    #[strum(serialize = "allowed_pause")]
    Pause,
    /// Whether heartbeats use a separate connection. Applies only if the network has connections.
    OwnConnection,
    /// The sender of the heartbeats: the number of a [`Sender`].
    SentBy,
    /// Whether any message counts as a sign of life, and not only heartbeats.
    AnyTraffic,
    /// SWIM: the interval between a node's probes, in milliseconds.
    Period,
    /// SWIM: the time that a node waits for an ack before it asks helpers, in milliseconds.
    PingTimeout,
    /// SWIM: the number of helpers per indirect probe.
    Helpers,
    /// SWIM: the number of periods that a suspect has to refute the suspicion. Clusters of more
    /// than ten nodes scale it up. With 0, a failed probe declares its target failed at once.
    Suspicion,
    /// SWIM: the interval at which a node exchanges its whole membership list with another node, in
    /// milliseconds. 0 means never.
    FullSync,
    /// SWIM: the time after which a failed node is forgotten, in milliseconds. 0 means never.
    Forget,
    /// SWIM: whether a node keeps its incarnation number on disk.
    KeptNumber,
}

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the setting's index in [`Setting::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Returns the setting's name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Tells whether the setting is a time in milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(
            self,
            Self::Beat
                | Self::Timeout
                | Self::Floor
                | Self::Pause
                | Self::Period
                | Self::PingTimeout
                | Self::FullSync
                | Self::Forget
        )
    }

    /// Returns the names of the setting's values in numerical order, if they have names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::SentBy => Sender::ALL.map(Sender::name).to_vec(),
            _ => Vec::new(),
        }
    }

    /// Returns the setting's minimum and maximum.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Heartbeats
            | Self::Swim
            | Self::Lifeguard
            | Self::OwnConnection
            | Self::AnyTraffic
            | Self::KeptNumber => Bounds::SWITCH,
            Self::SentBy => Bounds::new(0, Sender::ALL.len() as u64 - 1),
            Self::Beat | Self::Period => Bounds::new(10, 60_000),
            Self::Timeout | Self::PingTimeout => Bounds::new(1, 600_000),
            Self::Threshold => Bounds::new(1, 16),
            Self::Window => Bounds::new(4, 1_000),
            Self::Floor | Self::Pause | Self::FullSync | Self::Forget => Bounds::new(0, 600_000),
            Self::Helpers => Bounds::new(0, 8),
            Self::Suspicion => Bounds::new(0, 20),
        }
    }
}

/// The values of all settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SettingValues {
    /// [`Setting::Heartbeats`].
    pub heartbeats: bool,
    /// [`Setting::Swim`].
    pub swim: bool,
    /// [`Setting::Lifeguard`].
    pub lifeguard: bool,
    /// [`Setting::Beat`], in microseconds.
    pub beat_us: u64,
    /// [`Setting::Timeout`], in microseconds.
    pub timeout_us: u64,
    /// [`Setting::Threshold`].
    pub threshold: u8,
    /// [`Setting::Window`].
    pub window: u16,
    /// [`Setting::Floor`], in microseconds.
    pub floor_us: u64,
    /// [`Setting::Pause`], in microseconds.
    pub pause_us: u64,
    /// [`Setting::OwnConnection`].
    pub own_connection: bool,
    /// [`Setting::SentBy`].
    pub sent_by: Sender,
    /// [`Setting::AnyTraffic`].
    pub any_traffic: bool,
    /// [`Setting::Period`], in microseconds.
    pub period_us: u64,
    /// [`Setting::PingTimeout`], in microseconds.
    pub ping_timeout_us: u64,
    /// [`Setting::Helpers`].
    pub helpers: u8,
    /// [`Setting::Suspicion`].
    pub suspicion: u8,
    /// [`Setting::FullSync`], in microseconds.
    pub full_sync_us: u64,
    /// [`Setting::Forget`], in microseconds.
    pub forget_us: u64,
    /// [`Setting::KeptNumber`].
    pub kept_number: bool,
}

impl Default for SettingValues {
    /// Returns the defaults. They must never change, because links to saved runs omit default
    /// values. Times are a tenth of those in Akka, Cassandra and memberlist, to keep runs short
    /// enough to watch.
    fn default() -> Self {
        Self {
            heartbeats: true,
            swim: true,
            lifeguard: false,
            beat_us: 100 * MILLISECOND_US,
            timeout_us: 500 * MILLISECOND_US,
            threshold: 8,
            window: 100,
            floor_us: 10 * MILLISECOND_US,
            pause_us: 300 * MILLISECOND_US,
            own_connection: true,
            sent_by: Sender::Timer,
            any_traffic: false,
            period_us: 100 * MILLISECOND_US,
            ping_timeout_us: 50 * MILLISECOND_US,
            helpers: 3,
            suspicion: 4,
            full_sync_us: 3_000 * MILLISECOND_US,
            forget_us: 3_000 * MILLISECOND_US,
            kept_number: false,
        }
    }
}

/// Narrows a value that is within its setting's bounds, and therefore fits.
fn narrow<T: TryFrom<u64>>(value: u64) -> T {
    T::try_from(value).ok().expect("the setting's bounds fit the type")
}

impl SettingValues {
    /// Returns the value of a setting as a number.
    #[must_use]
    pub const fn get(&self, setting: Setting) -> u64 {
        match setting {
            Setting::Heartbeats => self.heartbeats as u64,
            Setting::Swim => self.swim as u64,
            Setting::Lifeguard => self.lifeguard as u64,
            Setting::Beat => self.beat_us / MILLISECOND_US,
            Setting::Timeout => self.timeout_us / MILLISECOND_US,
            Setting::Threshold => self.threshold as u64,
            Setting::Window => self.window as u64,
            Setting::Floor => self.floor_us / MILLISECOND_US,
            Setting::Pause => self.pause_us / MILLISECOND_US,
            Setting::OwnConnection => self.own_connection as u64,
            Setting::SentBy => self.sent_by as u64,
            Setting::AnyTraffic => self.any_traffic as u64,
            Setting::Period => self.period_us / MILLISECOND_US,
            Setting::PingTimeout => self.ping_timeout_us / MILLISECOND_US,
            Setting::Helpers => self.helpers as u64,
            Setting::Suspicion => self.suspicion as u64,
            Setting::FullSync => self.full_sync_us / MILLISECOND_US,
            Setting::Forget => self.forget_us / MILLISECOND_US,
            Setting::KeptNumber => self.kept_number as u64,
        }
    }

    /// Sets a setting to `value`, clamped to the setting's bounds.
    ///
    /// # Panics
    /// Never: the bounds are small.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = setting.bounds().clamp(value);
        match setting {
            Setting::Heartbeats => self.heartbeats = value != 0,
            Setting::Swim => self.swim = value != 0,
            Setting::Lifeguard => self.lifeguard = value != 0,
            Setting::Beat => self.beat_us = value * MILLISECOND_US,
            Setting::Timeout => self.timeout_us = value * MILLISECOND_US,
            Setting::Threshold => self.threshold = narrow(value),
            Setting::Window => self.window = narrow(value),
            Setting::Floor => self.floor_us = value * MILLISECOND_US,
            Setting::Pause => self.pause_us = value * MILLISECOND_US,
            Setting::OwnConnection => self.own_connection = value != 0,
            Setting::SentBy => self.sent_by = Sender::ALL[narrow::<usize>(value)],
            Setting::AnyTraffic => self.any_traffic = value != 0,
            Setting::Period => self.period_us = value * MILLISECOND_US,
            Setting::PingTimeout => self.ping_timeout_us = value * MILLISECOND_US,
            Setting::Helpers => self.helpers = narrow(value),
            Setting::Suspicion => self.suspicion = narrow(value),
            Setting::FullSync => self.full_sync_us = value * MILLISECOND_US,
            Setting::Forget => self.forget_us = value * MILLISECOND_US,
            Setting::KeptNumber => self.kept_number = value != 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use lockstep_kernel::settable::assert_settable;

    #[test]
    fn a_setting_reads_back_and_changes_no_other() {
        let numbered = |setting: Setting| (setting.number(), setting.bounds());
        assert_settable(&Setting::ALL, numbered, SettingValues::get, SettingValues::set);
    }
}
