//! The queue's settings. Links to saved runs store a setting as its index in `ALL`: **never reorder
//! them, and add new ones last.**

use lockstep_framework::lab::declared::{Number, declare};
use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::numbers::of_place;
use lockstep_kernel::time::MILLISECOND_US;

use super::ring::Placement;

/// The policy for flushing a broker's writes to disk, like Redis' `appendfsync`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Sync {
    /// Before each reply.
    #[default]
    Always,
    /// Once a second.
    EverySecond,
    /// When the operating system decides to: here, every 30 seconds.
    Never,
}

impl Sync {
    /// All policies, in the order of their numbers.
    pub const ALL: [Self; 3] = [Self::Always, Self::EverySecond, Self::Never];

    /// Returns the policy's name in a scenario file.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Always => "always",
            Self::EverySecond => "every_second",
            Self::Never => "never",
        }
    }

    /// Returns the delay before a write is flushed, in microseconds.
    #[must_use]
    pub const fn every_us(self) -> u64 {
        match self {
            Self::Always => 0,
            Self::EverySecond => 1_000 * MILLISECOND_US,
            Self::Never => 30_000 * MILLISECOND_US,
        }
    }
}

declare! {
    /// A setting of the queue.
    Setting: Number {
        /// The visibility timeout: how long a delivered message is hidden from other consumers, in
        /// milliseconds. Checked by `one_holder` and `delivered_again`.
        Visibility = Number::time_ms("visibility", 500, 20, 600_000),
        /// The number of deliveries after which a message becomes a dead letter. 0 means no limit.
        /// Checked by `deliveries_limited`.
        MostDeliveries = Number::new("most_deliveries", 5, 0, 100),
        /// The time for which repeated puts are deduplicated, in milliseconds. 0 disables
        /// deduplication. Checked by `put_once`.
        DedupWindow = Number::time_ms("dedup_window", 5_000, 0, 600_000),
        /// The time at which a broker's writes reach the disk: `"always"` is before each reply,
        /// `"every_second"` once a second, and `"never"` every 30 s. Checked by `message_kept` and
        /// `synced_in_time`.
        Sync = Number::one_of("sync", &[
            Sync::Always.name(),
            Sync::EverySecond.name(),
            Sync::Never.name(),
        ]),
        /// Whether an acknowledgement still counts after the visibility timeout. Checked by
        /// `acks_heeded`.
        LateAcks = Number::switch("late_acks", true),
        /// Whether a broker answers each acknowledgement. The consumer then repeats an
        /// acknowledgement until the answer arrives. Checked by `stays_done` and
        /// `clients_answered`.
        ConfirmedAcks = Number::switch("confirmed_acks", true),
        /// Whether a consumer extends the visibility timeout of the messages that it holds. After a
        /// ring change, the new owner does not know of the extension. Checked by `time_extended`.
        Extending = Number::switch("extending", false),
        /// Whether messages of one group are delivered one after the other. Checked by
        /// `group_in_order` and `put_in_order`.
        Ordered = Number::switch("ordered", true),
        /// The number of messages that a consumer may hold from each broker: RabbitMQ's prefetch
        /// count. A timed-out message counts until the broker hears from the consumer again.
        /// Checked by `credit_kept`.
        Credit = Number::new("credit", 1, 1, 100),
        /// The number of brokers that store each message. Checked by `in_place`.
        Copies = Number::new("copies", 2, 1, 5),
        /// The number of copies that must be on disk before a put is acknowledged. Checked by
        /// `message_kept`.
        Confirm = Number::new("confirm", 2, 1, 5),
        /// The time for which a broker may be silent before the others continue without it, in
        /// milliseconds. Checked by `ring_justified`.
        Grace = Number::time_ms("grace", 2_000, 0, 600_000),
        /// The assignment of messages to brokers: by consistent hashing, the same with bounded
        /// loads, jump consistent hashing, or the hash modulo the number of brokers. Checked by
        /// `few_moves` and `load_bounded`.
        Placement = Number::one_of("placement", &[
            Placement::Ring.name(),
            Placement::Bounded.name(),
            Placement::Jump.name(),
            Placement::Modulo.name(),
        ]),
        /// The number of points (virtual nodes) per broker on the ring. Checked by `one_ring`.
        Points = Number::new("points", 16, 1, 256),
        /// The delay before a rejected message is requeued, in milliseconds. Checked by
        /// `acks_heeded`.
        Rest = Number::time_ms("rest", 100, 0, 600_000),
        /// Whether the keeper (the membership controller) removes silent brokers from the ring, and
        /// adds them when they are back. Checked by `ring_justified`.
        Watched = Number::switch("watched", true),
        /// Whether the ledger, the consumers' database, records a message's effect only once. In
        /// the whole system, the post then ships each order only once, even if it arrives in two
        /// messages. Checked by `effect_once`.
        EffectsOnce = Number::switch("effects_once", false),
        /// Whether consumers act only on `take` and `ack`, and ignore `work` and `credit`. Each
        /// then holds at most one message.
        ManualConsumers = Number::switch("manual_consumers", false),
        /// The number of puts that a producer may have sent without a confirmation. The queue lab
        /// also accepts the name `window`, which in the whole system means the detectors' setting.
        /// Checked by `put_in_order`.
        Window = Number::new("put_window", 1, 1, 100),
        /// The time that a broker needs to store a message, from a put or a copy. With 0, brokers
        /// have no limit on their throughput. A file gives it with its unit, such as `"0.3ms"`.
        ServiceTime = Number::time_us("service_time", 0, 0, 1_000_000),
        /// The rate of `load`, in percent of the configured one. It applies from each producer's
        /// next message. The page's buttons for more and less load change it by 25.
        LoadPercent = Number::new("load_percent", 100, 25, 300),
    }
}

impl Setting {
    /// Returns the setting's number: its index in [`Setting::ALL`].
    #[must_use]
    pub const fn number(self) -> u16 {
        of_place(self as u8)
    }

    /// Tells whether the value is a time in milliseconds.
    #[must_use]
    pub const fn is_time(self) -> bool {
        self.row().is_time
    }

    /// Returns the minimum and maximum value.
    #[must_use]
    pub const fn bounds(self) -> Bounds {
        self.row().bounds
    }
}

/// The values of all settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct SettingValues {
    /// [`Setting::Visibility`], in microseconds.
    pub visibility_us: u64,
    /// [`Setting::MostDeliveries`].
    pub max_deliveries: u32,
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
    /// [`Setting::ManualConsumers`].
    pub manual_consumers: bool,
    /// [`Setting::Window`].
    pub window: u8,
    /// [`Setting::ServiceTime`], in microseconds.
    pub service_us: u64,
    /// [`Setting::LoadPercent`].
    pub load_percent: u16,
}

impl Default for SettingValues {
    /// Returns the defaults. They must never change, because links to saved runs omit settings that
    /// have these values. Times are a tenth or less of those in production systems, so that a user
    /// does not have to wait long to see a timeout.
    fn default() -> Self {
        Self {
            visibility_us: Setting::Visibility.row().default_us(),
            max_deliveries: Setting::MostDeliveries.row().default_as(),
            dedup_us: Setting::DedupWindow.row().default_us(),
            sync: Sync::Always,
            late_acks: Setting::LateAcks.row().default == 1,
            confirmed_acks: Setting::ConfirmedAcks.row().default == 1,
            extending: Setting::Extending.row().default == 1,
            ordered: Setting::Ordered.row().default == 1,
            credit: Setting::Credit.row().default_as(),
            copies: Setting::Copies.row().default_as(),
            confirm: Setting::Confirm.row().default_as(),
            grace_us: Setting::Grace.row().default_us(),
            placement: Placement::Ring,
            points: Setting::Points.row().default_as(),
            rest_us: Setting::Rest.row().default_us(),
            watched: Setting::Watched.row().default == 1,
            effects_once: Setting::EffectsOnce.row().default == 1,
            manual_consumers: Setting::ManualConsumers.row().default == 1,
            window: Setting::Window.row().default_as(),
            service_us: Setting::ServiceTime.row().default_us(),
            load_percent: Setting::LoadPercent.row().default_as(),
        }
    }
}

/// Narrows a value that is within its setting's bounds.
fn narrow<T: TryFrom<u64>>(value: u64) -> T {
    T::try_from(value).ok().expect("the setting's bounds fit the type")
}

impl SettingValues {
    /// Returns the value of `setting` as a number.
    #[must_use]
    pub const fn get(&self, setting: Setting) -> u64 {
        match setting {
            Setting::Visibility => self.visibility_us / MILLISECOND_US,
            Setting::MostDeliveries => self.max_deliveries as u64,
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
            Setting::ManualConsumers => self.manual_consumers as u64,
            Setting::Window => self.window as u64,
            Setting::ServiceTime => self.service_us,
            Setting::LoadPercent => self.load_percent as u64,
        }
    }

    /// Sets `setting` to `value`, clamped to its bounds.
    ///
    /// # Panics
    /// Never: the bounds are small.
    pub fn set(&mut self, setting: Setting, value: u64) {
        let value = setting.bounds().clamp(value);
        match setting {
            Setting::Visibility => self.visibility_us = value * MILLISECOND_US,
            Setting::MostDeliveries => self.max_deliveries = narrow(value),
            Setting::DedupWindow => self.dedup_us = value * MILLISECOND_US,
            Setting::Sync => self.sync = Sync::ALL[narrow::<usize>(value)],
            Setting::LateAcks => self.late_acks = value != 0,
            Setting::ConfirmedAcks => self.confirmed_acks = value != 0,
            Setting::Extending => self.extending = value != 0,
            Setting::Ordered => self.ordered = value != 0,
            Setting::Credit => self.credit = narrow(value),
            Setting::Copies => self.copies = narrow(value),
            Setting::Confirm => self.confirm = narrow(value),
            Setting::Grace => self.grace_us = value * MILLISECOND_US,
            Setting::Placement => self.placement = Placement::ALL[narrow::<usize>(value)],
            Setting::Points => self.points = narrow(value),
            Setting::Rest => self.rest_us = value * MILLISECOND_US,
            Setting::Watched => self.watched = value != 0,
            Setting::EffectsOnce => self.effects_once = value != 0,
            Setting::ManualConsumers => self.manual_consumers = value != 0,
            Setting::Window => self.window = narrow(value),
            Setting::ServiceTime => self.service_us = value,
            Setting::LoadPercent => self.load_percent = narrow(value),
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
