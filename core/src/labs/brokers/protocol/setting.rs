//! What can be switched in the queue. Links name settings by their place in `ALL`: **never
//! reordered, new ones come last.**

use super::ring::Placement;
use crate::sim::bounds::Bounds;
use crate::sim::numbers::of_place;
use crate::sim::time::MILLISECOND_US;

/// When what a broker has written reaches its disk: Redis calls it `appendfsync`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sync {
    /// Before anybody is answered.
    #[default]
    Always,
    /// Once a second.
    EverySecond,
    /// When the operating system decides to: here, every 30 seconds.
    Never,
}

impl Sync {
    /// Every one, in the order of its number.
    pub const ALL: [Self; 3] = [Self::Always, Self::EverySecond, Self::Never];

    /// Its name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Always => "always",
            Self::EverySecond => "every_second",
            Self::Never => "never",
        }
    }

    /// How long it takes until a write is sent to the disk, in microseconds.
    #[must_use]
    pub const fn every_us(self) -> u64 {
        match self {
            Self::Always => 0,
            Self::EverySecond => 1_000 * MILLISECOND_US,
            Self::Never => 30_000 * MILLISECOND_US,
        }
    }
}

/// Something that can be switched.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Setting {
    /// The visibility timeout: for how long a message that was delivered is hidden from other
    /// consumers, in milliseconds.
    Visibility,
    /// After how many deliveries a message becomes a dead letter; 0: never.
    MostDeliveries,
    /// For how long repeated puts are recognised, in milliseconds; 0: not at all.
    DedupWindow,
    /// When a write reaches the disk; [`Sync`] by number.
    Sync,
    /// Whether an acknowledgement counts that comes when the visibility timeout is over.
    LateAcks,
    /// Whether acknowledgements are answered, and repeated until they are.
    ConfirmedAcks,
    /// Whether a consumer extends the visibility timeout of what it works on.
    Extending,
    /// Whether messages of one group are delivered one after the other.
    Ordered,
    /// How many messages of one broker a consumer may have at once: RabbitMQ's prefetch count.
    Credit,
    /// On how many brokers each message is stored.
    Copies,
    /// How many of these must have it on disk before its producer hears that it is stored.
    Confirm,
    /// For how long a broker may be silent before the others go on without it, in milliseconds.
    Grace,
    /// How messages are placed on brokers; [`Placement`] by number.
    Placement,
    /// How many points a broker has on the ring.
    Points,
    /// For how long a message that a consumer has rejected waits until it is requeued, in
    /// milliseconds.
    Rest,
    /// Whether the keeper removes silent brokers from the ring, and adds them when they are back.
    Watched,
    /// Whether the ledger books a repeated effect only once.
    EffectsOnce,
}

impl Setting {
    /// Every setting, in the order of its number.
    pub const ALL: [Self; 17] = [
        Self::Visibility,
        Self::MostDeliveries,
        Self::DedupWindow,
        Self::Sync,
        Self::LateAcks,
        Self::ConfirmedAcks,
        Self::Extending,
        Self::Ordered,
        Self::Credit,
        Self::Copies,
        Self::Confirm,
        Self::Grace,
        Self::Placement,
        Self::Points,
        Self::Rest,
        Self::Watched,
        Self::EffectsOnce,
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
            Self::Visibility => "visibility",
            Self::MostDeliveries => "most_deliveries",
            Self::DedupWindow => "dedup_window",
            Self::Sync => "sync",
            Self::LateAcks => "late_acks",
            Self::ConfirmedAcks => "confirmed_acks",
            Self::Extending => "extending",
            Self::Ordered => "ordered",
            Self::Credit => "credit",
            Self::Copies => "copies",
            Self::Confirm => "confirm",
            Self::Grace => "grace",
            Self::Placement => "placement",
            Self::Points => "points",
            Self::Rest => "rest",
            Self::Watched => "watched",
            Self::EffectsOnce => "effects_once",
        }
    }

    /// Whether it is a time, whose number counts milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        matches!(self, Self::Visibility | Self::DedupWindow | Self::Grace | Self::Rest)
    }

    /// The names of what it can be, in the order of their numbers, if they have names.
    #[must_use]
    pub fn options(self) -> Vec<&'static str> {
        match self {
            Self::Sync => Sync::ALL.map(Sync::name).to_vec(),
            Self::Placement => Placement::ALL.map(Placement::name).to_vec(),
            _ => Vec::new(),
        }
    }

    /// The least and the greatest that it may be.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        match self {
            Self::Visibility => Bounds::new(20, 600_000),
            Self::MostDeliveries => Bounds::new(0, 100),
            Self::DedupWindow | Self::Grace | Self::Rest => Bounds::new(0, 600_000),
            Self::Sync => Bounds::new(0, Sync::ALL.len() as u64 - 1),
            Self::LateAcks
            | Self::ConfirmedAcks
            | Self::Extending
            | Self::Ordered
            | Self::Watched
            | Self::EffectsOnce => Bounds::SWITCH,
            Self::Credit => Bounds::new(1, 100),
            Self::Copies | Self::Confirm => Bounds::new(1, 5),
            Self::Placement => Bounds::new(0, Placement::ALL.len() as u64 - 1),
            Self::Points => Bounds::new(1, 256),
        }
    }
}

/// How the queue is set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Features {
    /// [`Setting::Visibility`], in microseconds.
    pub visibility_us: u64,
    /// [`Setting::MostDeliveries`].
    pub most_deliveries: u32,
    /// [`Setting::DedupWindow`], in microseconds.
    pub dedup_us: u64,
    /// [`Setting::Sync`].
    pub sync: Sync,
    /// [`Setting::LateAcks`].
    pub late_acks: bool,
    /// [`Setting::ConfirmedAcks`].
    pub confirmed_acks: bool,
    /// [`Setting::Extending`].
    pub extending: bool,
    /// [`Setting::Ordered`].
    pub ordered: bool,
    /// [`Setting::Credit`].
    pub credit: u32,
    /// [`Setting::Copies`].
    pub copies: u8,
    /// [`Setting::Confirm`].
    pub confirm: u8,
    /// [`Setting::Grace`], in microseconds.
    pub grace_us: u64,
    /// [`Setting::Placement`].
    pub placement: Placement,
    /// [`Setting::Points`].
    pub points: u16,
    /// [`Setting::Rest`], in microseconds.
    pub rest_us: u64,
    /// [`Setting::Watched`].
    pub watched: bool,
    /// [`Setting::EffectsOnce`].
    pub effects_once: bool,
}

impl Default for Features {
    /// Never changes: links leave out settings that have these values. Times are a tenth or less of
    /// what is usual in production, so that one can wait for them.
    fn default() -> Self {
        Self {
            visibility_us: 500 * MILLISECOND_US,
            most_deliveries: 5,
            dedup_us: 5_000 * MILLISECOND_US,
            sync: Sync::Always,
            late_acks: true,
            confirmed_acks: true,
            extending: false,
            ordered: true,
            credit: 1,
            copies: 2,
            confirm: 2,
            grace_us: 2_000 * MILLISECOND_US,
            placement: Placement::Ring,
            points: 16,
            rest_us: 100 * MILLISECOND_US,
            watched: true,
            effects_once: false,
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
            Setting::Visibility => self.visibility_us / MILLISECOND_US,
            Setting::MostDeliveries => self.most_deliveries as u64,
            Setting::DedupWindow => self.dedup_us / MILLISECOND_US,
            Setting::Sync => self.sync as u64,
            Setting::LateAcks => self.late_acks as u64,
            Setting::ConfirmedAcks => self.confirmed_acks as u64,
            Setting::Extending => self.extending as u64,
            Setting::Ordered => self.ordered as u64,
            Setting::Credit => self.credit as u64,
            Setting::Copies => self.copies as u64,
            Setting::Confirm => self.confirm as u64,
            Setting::Grace => self.grace_us / MILLISECOND_US,
            Setting::Placement => self.placement as u64,
            Setting::Points => self.points as u64,
            Setting::Rest => self.rest_us / MILLISECOND_US,
            Setting::Watched => self.watched as u64,
            Setting::EffectsOnce => self.effects_once as u64,
        }
    }

    /// Sets a setting. Where the number is out of bounds, it is brought within them.
    ///
    /// # Panics
    /// Never: the bounds are small.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = setting.bounds().clamp(value);
        match setting {
            Setting::Visibility => self.visibility_us = value * MILLISECOND_US,
            Setting::MostDeliveries => self.most_deliveries = small(value),
            Setting::DedupWindow => self.dedup_us = value * MILLISECOND_US,
            Setting::Sync => self.sync = Sync::ALL[small::<usize>(value)],
            Setting::LateAcks => self.late_acks = value != 0,
            Setting::ConfirmedAcks => self.confirmed_acks = value != 0,
            Setting::Extending => self.extending = value != 0,
            Setting::Ordered => self.ordered = value != 0,
            Setting::Credit => self.credit = small(value),
            Setting::Copies => self.copies = small(value),
            Setting::Confirm => self.confirm = small(value),
            Setting::Grace => self.grace_us = value * MILLISECOND_US,
            Setting::Placement => self.placement = Placement::ALL[small::<usize>(value)],
            Setting::Points => self.points = small(value),
            Setting::Rest => self.rest_us = value * MILLISECOND_US,
            Setting::Watched => self.watched = value != 0,
            Setting::EffectsOnce => self.effects_once = value != 0,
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
