//! Settings that change during a run: nodes recompute the values and timers that depend on them.
//! All other settings are read when they are needed.
//!
//! A node may be paused when a setting changes, and must then send nothing. So a node that has to
//! announce a change sets a timer with no delay, and sends when that timer fires.

use super::consumer::Consumer;
use super::kernel::{RawContext, Timer, set_timer};
use super::member::Broker;
use super::node::Node;
use super::setting::SettingValues;

impl Node {
    /// Recomputes derived values and timers after the settings have changed from `before`.
    pub(super) fn apply_settings(&mut self, before: &SettingValues, kernel: &mut RawContext<'_>) {
        match self {
            Self::Broker(broker) => broker.apply_settings(before, kernel),
            Self::Consumer(consumer) => consumer.apply_settings(before, kernel),
            // The keeper (the membership controller) applies the new ring settings and grace period
            // when this timer fires.
            Self::Keeper(_) => set_timer(kernel, Timer::Heartbeat, 0),
            // Messages that were held back may have room in the window now.
            Self::Producer(producer) if producer.has_room() => set_timer(kernel, Timer::Retry, 0),
            Self::Producer(_) | Self::Ledger(_) => {}
        }
    }
}

/// Returns by how much a duration has grown. The result is negative if it has shrunk.
const fn increase_us(before_us: u64, now_us: u64) -> i64 {
    now_us.cast_signed() - before_us.cast_signed()
}

impl Broker {
    fn apply_settings(&mut self, before: &SettingValues, kernel: &mut RawContext<'_>) {
        let features = self.setup().features;
        let visible_us = increase_us(before.visibility_us, features.visibility_us);
        self.queue.shift_hidden(visible_us, increase_us(before.rest_us, features.rest_us));
        for (id, until_us) in self.in_flight_until.clone().iter() {
            self.in_flight_until.insert(*id, until_us.saturating_add_signed(visible_us));
        }
        // Apply the new credit (prefetch limit). Skip consumers with credit 0: they are
        // disconnected, and must get nothing until they subscribe again.
        let connected = self.subscriptions.iter_mut().filter(|one| one.credit > 0);
        // A manual consumer that waits for a message says so again when it renews.
        let credit = if features.manual_consumers { 0 } else { features.credit };
        connected.for_each(|one| one.credit = credit);
        if self.has_flush_timer {
            set_timer(kernel, Timer::Flush, features.sync.every_us());
        }
        if features.service_us != before.service_us {
            self.restart_service(kernel);
        }
        // When this timer fires, the broker delivers the messages that have become deliverable.
        self.visibility_timer_us = Some(self.now_us(kernel));
        set_timer(kernel, Timer::Visibility, 0);
    }
}

impl Consumer {
    fn apply_settings(&mut self, before: &SettingValues, kernel: &mut RawContext<'_>) {
        let features = self.setup().features;
        let visible_us = increase_us(before.visibility_us, features.visibility_us);
        for held in &mut self.prefetched {
            held.until_us = held.until_us.saturating_add_signed(visible_us);
        }
        self.is_extending = features.extending && !self.prefetched.is_empty();
        if self.is_extending {
            set_timer(kernel, Timer::Visibility, 0);
        } else {
            kernel.cancel_timer(Timer::Visibility);
        }
        if features.manual_consumers != before.manual_consumers {
            self.asked = None;
            self.schedule_work(kernel);
        }
        // Renew the subscriptions, which tells the brokers the new credit.
        set_timer(kernel, Timer::Renewal, 0);
    }
}
