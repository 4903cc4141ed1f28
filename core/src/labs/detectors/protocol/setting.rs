//! What can be switched in the detectors. Links name settings by their place in `ALL`: **never
//! reordered, new ones come last.**

use crate::sim::bounds::Bounds;
use crate::sim::numbers::of_place;
use crate::sim::time::MILLISECOND_US;

/// Who sends a node's heartbeats.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sender {
    /// A timer of their own: they come even when the work stands still.
    #[default]
    Timer,
    /// The worker, between two pieces of work, as in Kafka before KIP-62.
    Worker,
}

impl Sender {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 2] = [Self::Timer, Self::Worker];

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Timer => "timer",
            Self::Worker => "worker",
        }
    }
}

/// Something that can be switched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Setting {
    /// Whether nodes send heartbeats to each other.
    Heartbeats,
    /// Whether SWIM runs.
    Swim,
    /// Whether Lifeguard runs.
    Lifeguard,
    /// How often a heartbeat is sent, in milliseconds.
    Beat,
    /// After how long without one the fixed timeout is over, in milliseconds.
    Timeout,
    /// The φ from which on a node counts as failed.
    Threshold,
    /// Of how many intervals φ is computed.
    Window,
    /// The least standard deviation that Akka's φ goes by, in milliseconds.
    Floor,
    /// What Akka's φ allows for a pause of the sender, in milliseconds.
    Pause,
    /// Whether heartbeats have a connection of their own, where messages travel on streams.
    OwnConnection,
    /// Who sends heartbeats; [`Sender`] by number.
    SentBy,
    /// Whether any message counts as a sign of life, and not only heartbeats.
    AnyTraffic,
    /// SWIM: how often a node probes another one, in milliseconds.
    Period,
    /// SWIM: after how long without an answer helpers are asked, in milliseconds.
    PingTimeout,
    /// SWIM: how many helpers are asked.
    Helpers,
    /// SWIM: for how many periods a suspect may object, in a cluster of ten; 0: not at all.
    Suspicion,
    /// SWIM: how often a node exchanges all that it knows with another one, in milliseconds; 0:
    /// never.
    FullSync,
    /// SWIM: after how long a failed node is forgotten, in milliseconds; 0: never.
    Forget,
    /// SWIM: whether a node keeps its incarnation number on disk.
    KeptNumber,
}

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; 19] = [
        Self::Heartbeats,
        Self::Swim,
        Self::Lifeguard,
        Self::Beat,
        Self::Timeout,
        Self::Threshold,
        Self::Window,
        Self::Floor,
        Self::Pause,
        Self::OwnConnection,
        Self::SentBy,
        Self::AnyTraffic,
        Self::Period,
        Self::PingTimeout,
        Self::Helpers,
        Self::Suspicion,
        Self::FullSync,
        Self::Forget,
        Self::KeptNumber,
    ];

    /// Its number: its place in [`Setting::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Heartbeats => "heartbeats",
            Self::Swim => "swim",
            Self::Lifeguard => "lifeguard",
            Self::Beat => "beat",
            Self::Timeout => "timeout",
            Self::Threshold => "threshold",
            Self::Window => "window",
            Self::Floor => "floor",
            Self::Pause => "allowed_pause",
            Self::OwnConnection => "own_connection",
            Self::SentBy => "sent_by",
            Self::AnyTraffic => "any_traffic",
            Self::Period => "period",
            Self::PingTimeout => "ping_timeout",
            Self::Helpers => "helpers",
            Self::Suspicion => "suspicion",
            Self::FullSync => "full_sync",
            Self::Forget => "forget",
            Self::KeptNumber => "kept_number",
        }
    }

    /// Whether it is a time, whose number counts milliseconds.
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

    /// The names of what it can be, in the order of their numbers, if they have names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::SentBy => Sender::ALL.map(Sender::name).to_vec(),
            _ => Vec::new(),
        }
    }

    /// The least and the greatest that it may be.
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

/// How the detectors are set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Features {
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

impl Default for Features {
    /// Never changes: links leave out what is as here. Times are a tenth of what Akka, Cassandra
    /// and memberlist have, so that one can wait for them.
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

/// A number that is within the bounds of its setting, which are small.
fn small<T: TryFrom<u64>>(value: u64) -> T {
    T::try_from(value).ok().expect("the bounds are small")
}

impl Features {
    /// The number that a setting is set to.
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

    /// Sets a setting. Where the number is out of bounds, it is brought within them.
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
            Setting::Threshold => self.threshold = small(value),
            Setting::Window => self.window = small(value),
            Setting::Floor => self.floor_us = value * MILLISECOND_US,
            Setting::Pause => self.pause_us = value * MILLISECOND_US,
            Setting::OwnConnection => self.own_connection = value != 0,
            Setting::SentBy => self.sent_by = Sender::ALL[small::<usize>(value)],
            Setting::AnyTraffic => self.any_traffic = value != 0,
            Setting::Period => self.period_us = value * MILLISECOND_US,
            Setting::PingTimeout => self.ping_timeout_us = value * MILLISECOND_US,
            Setting::Helpers => self.helpers = small(value),
            Setting::Suspicion => self.suspicion = small(value),
            Setting::FullSync => self.full_sync_us = value * MILLISECOND_US,
            Setting::Forget => self.forget_us = value * MILLISECOND_US,
            Setting::KeptNumber => self.kept_number = value != 0,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::settable::assert_settable;

    #[test]
    fn what_is_set_is_what_is_there_and_nothing_else_changes() {
        let numbered = |setting: Setting| (setting.number(), setting.bounds());
        assert_settable(&Setting::ALL, numbered, Features::get, Features::set);
    }
}
