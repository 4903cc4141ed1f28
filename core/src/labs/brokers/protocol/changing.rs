//! What a setting has to reach that changes in the middle of a run: what was worked out by its old
//! value, or was set to run out by it. All other settings are read when they are needed.
//!
//! A node that is paused sends nothing. So a timer is set to run out at once where something has to
//! be said.

use super::consumer::Consumer;
use super::kernel::{Kernel, Timer, set_timer};
use super::member::Broker;
use super::node::Node;
use super::setting::Features;

impl Node {
    /// `before`: how it was set.
    pub(super) fn work_out_anew(&mut self, before: &Features, kernel: &mut Kernel<'_>) {
        match self {
            Self::Broker(broker) => broker.work_out_anew(before, kernel),
            Self::Consumer(consumer) => consumer.work_out_anew(before, kernel),
            // It makes a ring by the new settings, or without who is silent for too long by them.
            Self::Keeper(_) => set_timer(kernel, Timer::Heartbeat, 0),
            Self::Producer(_) | Self::Ledger(_) => {}
        }
    }
}

/// How much longer a length of time is now.
const fn longer_us(before_us: u64, now_us: u64) -> i64 {
    now_us.cast_signed() - before_us.cast_signed()
}

impl Broker {
    fn work_out_anew(&mut self, before: &Features, kernel: &mut Kernel<'_>) {
        let features = self.setup().features;
        let visible_us = longer_us(before.visibility_us, features.visibility_us);
        self.queue.shift_hidden(visible_us, longer_us(before.rest_us, features.rest_us));
        for (id, until_us) in self.in_flight_until.clone().iter() {
            self.in_flight_until.insert(*id, until_us.saturating_add_signed(visible_us));
        }
        // One that is cut off has no credit until it subscribes again.
        let connected = self.subscriptions.iter_mut().filter(|one| one.credit > 0);
        connected.for_each(|one| one.credit = features.credit);
        if self.has_flush_timer {
            set_timer(kernel, Timer::Flush, features.sync.every_us());
        }
        // Then it delivers what can be delivered now.
        self.visibility_timer_us = Some(self.now_us(kernel));
        set_timer(kernel, Timer::Visibility, 0);
    }
}

impl Consumer {
    fn work_out_anew(&mut self, before: &Features, kernel: &mut Kernel<'_>) {
        let features = self.setup().features;
        let visible_us = longer_us(before.visibility_us, features.visibility_us);
        for held in &mut self.prefetched {
            held.until_us = held.until_us.saturating_add_signed(visible_us);
        }
        self.is_extending = features.extending && !self.prefetched.is_empty();
        if self.is_extending {
            set_timer(kernel, Timer::Visibility, 0);
        } else {
            kernel.cancel_timer(Timer::Visibility);
        }
        // It says how many messages it takes.
        set_timer(kernel, Timer::Renewal, 0);
    }
}
