//! A broker's service time: the work that it needs to store a message.
//!
//! The broker stores one message at a time, whether that comes as a put or as a copy. Each takes
//! the time of the setting `service_time`, and the others wait in the broker's *inbox*. A broker
//! that stores a share *p* of all messages thus limits the queue to 1 / (*p* × `service_time`)
//! messages a second. This is a single-server queue in the sense of queueing theory, and no model
//! of any real product.
//!
//! All other packets take no time and do not wait: heartbeats, acknowledgements, and puts or
//! copies of a message that the broker has. A busy broker is therefore not mistaken for a dead one.

use std::collections::VecDeque;

use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::kernel::{RawContext, Timer, set_timer};
use super::member::Broker;
use super::message::{Packet, Replica};
use super::record::{Id, Record, State};

/// A packet, after its sender.
type Arrival = (NodeId, Packet);

/// The packets that wait for a broker's service. A crash loses them.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Inbox {
    /// The packet that is being served.
    serving: Option<Arrival>,
    copies: VecDeque<Arrival>,
    puts: VecDeque<Arrival>,
    /// The time since which the broker has been busy, in microseconds of true time.
    busy_since_us: Option<u64>,
}

/// A time in which a broker was busy. It is kept for the metrics; no rule of the protocol reads it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct BusyPeriod {
    began_us: u64,
    ended_us: u64,
    /// The length of all earlier periods.
    earlier_us: u64,
}

/// A broker's busy periods that have ended, in order.
pub(super) type BusyPeriods = SharedList<BusyPeriod>;

impl Broker {
    /// Returns the number of puts that wait for the broker's service.
    #[must_use]
    pub fn unserved_puts(&self) -> usize {
        self.inbox.puts.len()
    }

    /// Tells whether a put of a message waits for the broker's service, or is being served.
    #[must_use]
    pub fn has_unserved_put(&self, id: Id) -> bool {
        self.inbox.serving.iter().chain(&self.inbox.puts).any(|(_, packet)| {
            matches!(packet, Packet::Put { content, .. }
                if (content.producer, content.number) == (id.producer(), id.number()))
        })
    }

    /// Returns the time for which the broker has been busy up to `time_us`, which must not lie in
    /// the future. Both are in microseconds of true time.
    #[must_use]
    pub fn busy_until_us(&self, time_us: u64) -> u64 {
        let begun = self.busy_periods.partition_point(|period| period.began_us < time_us);
        let last = begun.checked_sub(1).and_then(|index| self.busy_periods.get(index));
        let ended_us = last.map_or(0, |it| it.earlier_us + it.ended_us.min(time_us) - it.began_us);
        ended_us + self.inbox.busy_since_us.map_or(0, |since_us| time_us.saturating_sub(since_us))
    }

    /// Returns the time that the broker needs for a packet: its service time for each message that
    /// it would store for the first time.
    pub(super) fn work_us(&self, packet: &Packet) -> u64 {
        let service_us = self.setup.features.service_us;
        if service_us == 0 || !self.is_active {
            return 0;
        }
        match packet {
            Packet::Put { content, passing, .. } => {
                let (producer, number) = (content.producer, content.number);
                let is_own = self.places(content.key, passing.shift).owner == self.setup.node;
                let is_new = self.store.of_put(producer, number).is_none()
                    && self.store.passed(producer, number).is_none();
                service_us * u64::from(is_own && is_new)
            }
            Packet::Copy { ring, replicas, .. } if ring.epoch >= self.table.ring().epoch => {
                // A handover also brings finished messages, only so that they stay deduplicated.
                let is_history = |record: &Record| {
                    record.state != State::Waiting && record.turn.epoch < ring.epoch
                };
                let is_new = |replica: &&Replica| {
                    self.store.get(replica.id).is_none() && !is_history(&replica.record)
                };
                service_us * replicas.iter().filter(is_new).count() as u64
            }
            _ => 0,
        }
    }

    /// Puts a packet that needs work into the inbox.
    pub(super) fn await_service(
        &mut self,
        from: NodeId,
        packet: Packet,
        kernel: &mut RawContext<'_>,
    ) {
        let is_copy = matches!(packet, Packet::Copy { .. });
        let Inbox { copies, puts, .. } = &mut self.inbox;
        if is_copy { copies } else { puts }.push_back((from, packet));
        if self.inbox.serving.is_none() {
            self.serve_next(kernel);
        }
    }

    /// Handles the packet whose service has ended, and goes on with the next.
    pub(super) fn end_service(&mut self, kernel: &mut RawContext<'_>) {
        if let Some((from, packet)) = self.inbox.serving.take() {
            self.handle(from, packet, kernel);
            self.serve_next(kernel);
        }
    }

    /// Starts the current service again, after the service time has changed.
    pub(super) fn restart_service(&self, kernel: &mut RawContext<'_>) {
        if let Some((_, packet)) = &self.inbox.serving {
            set_timer(kernel, Timer::Work, self.work_us(packet));
        }
    }

    /// Begins to serve the next packet that still needs work, or becomes idle.
    fn serve_next(&mut self, kernel: &mut RawContext<'_>) {
        let now_us = kernel.true_now_us();
        // Copies go first: they complete puts on which other brokers have already spent their time.
        while let Some((from, packet)) =
            self.inbox.copies.pop_front().or_else(|| self.inbox.puts.pop_front())
        {
            match self.work_us(&packet) {
                // An earlier packet has brought the same messages meanwhile.
                0 => self.handle(from, packet, kernel),
                work_us => {
                    self.inbox.serving = Some((from, packet));
                    self.inbox.busy_since_us.get_or_insert(now_us);
                    return set_timer(kernel, Timer::Work, work_us);
                }
            }
        }
        if let Some(began_us) = self.inbox.busy_since_us.take() {
            let earlier_us = self.busy_until_us(now_us);
            self.busy_periods.push(BusyPeriod { began_us, ended_us: now_us, earlier_us });
        }
    }
}
