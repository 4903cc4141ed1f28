//! A leader's replication progress for each server: `nextIndex` and `matchIndex` (Raft figure 2).
//!
//! Until the leader knows where a follower's log matches its own, it *probes*: it sends one message
//! at a time. After that, if [`Setting::Pipeline`] is above 1, it *streams*: it sends each batch of
//! entries without waiting for the previous reply (dissertation §10.2.2). The follower's
//! consistency check (Raft §5.3) makes this safe: it refuses a batch that arrives out of order, and
//! the leader returns to probing. The *window* is the maximum number of batches in flight. It
//! limits how much the leader must send again after a refusal.
//!
//! [`Setting::Pipeline`]: super::setting::Setting::Pipeline

use lockstep_kernel::event::EventId;

use super::log::Index;
use super::setting::MAX_IN_FLIGHT;

/// The largest window.
const MAX: usize = 8;
const _: () = assert!(MAX as u64 == MAX_IN_FLIGHT);

/// A leader's replication progress for one server.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Progress {
    /// The next entry to send to it.
    pub next_index: Index,
    /// The last index up to which it has confirmed the leader's log.
    pub match_index: Index,
    /// While probing: whether entries or a snapshot are in flight and unanswered.
    pub awaiting: bool,
    /// The time of the server's last reply in this term, in microseconds on the leader's clock; 0
    /// if it has not replied. For a newly added member, it starts as the time of joining.
    pub heard_us: u64,
    /// The number of the latest round of heartbeats that the server answered. The leader uses these
    /// numbers to confirm that it still leads (dissertation §6.4).
    pub round: u64,
    /// The simulation event in which the match index was last updated. The trace cites it as a
    /// cause of a commit.
    pub event: EventId,
    /// Whether the leader streams to this server (`true`) or probes it (`false`).
    pub streaming: bool,
    /// While streaming: the batches in flight.
    pub in_flight: InFlight,
}

/// The batches in flight to a server, each identified by its last index.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct InFlight {
    ends: [Index; MAX],
    count: u8,
}

impl InFlight {
    /// Returns the number of batches in flight.
    #[must_use]
    pub const fn len(&self) -> u64 {
        self.count as u64
    }

    /// Tells whether no batch is in flight.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.count == 0
    }

    /// Records a sent batch whose last index is `end`.
    ///
    /// # Panics
    /// If the window is full. The sender must check first.
    pub fn push(&mut self, end: Index) {
        assert!(self.len() < MAX_IN_FLIGHT, "the window is looked at before");
        self.ends[usize::from(self.count)] = end;
        self.count += 1;
    }

    /// Removes the batches that end at or before `index`.
    pub fn arrived(&mut self, index: Index) {
        let mut left = Self::default();
        for end in &self.ends[..usize::from(self.count)] {
            if *end > index {
                left.push(*end);
            }
        }
        *self = left;
    }
}

impl Progress {
    /// Creates a new leader's progress for a server. The leader first assumes that the server lacks
    /// nothing, so the next index is one past the end of its own log (Raft §5.3).
    #[must_use]
    pub fn unknown(last_index: Index) -> Self {
        Self { next_index: last_index + 1, ..Self::default() }
    }

    /// Returns the last index sent, acknowledged or not. While probing, an unanswered batch is
    /// assumed to hold `max_entries` entries.
    #[must_use]
    pub fn sent_index(&self, max_entries: u32) -> Index {
        let under_way = if self.awaiting { max_entries.into() } else { 0 };
        self.match_index.max(self.next_index - 1 + under_way)
    }

    /// Switches to streaming, once the logs are known to match.
    pub fn stream(&mut self) {
        assert!(!self.streaming && self.in_flight.is_empty());
        self.streaming = true;
        self.awaiting = false;
        self.next_index = self.match_index + 1;
    }

    /// Switches back to probing, for example after a lost or reordered batch.
    pub fn probe(&mut self) {
        self.streaming = false;
        self.awaiting = false;
        self.in_flight = InFlight::default();
        assert!(self.in_flight.is_empty());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn batches_arrive_in_any_order_and_one_answer_speaks_for_all_before_it() {
        let mut in_flight = InFlight::default();
        [3, 6, 9].into_iter().for_each(|end| in_flight.push(end));
        in_flight.arrived(2);
        assert_eq!(in_flight.len(), 3);
        in_flight.arrived(6);
        assert_eq!(in_flight.len(), 1);
        in_flight.push(12);
        in_flight.arrived(20);
        assert!(in_flight.is_empty());
    }

    #[test]
    fn streaming_begins_after_what_is_known_to_agree() {
        let mut peer = Progress::unknown(7);
        (peer.match_index, peer.awaiting) = (5, true);
        peer.stream();
        assert_eq!((peer.next_index, peer.awaiting, peer.streaming), (6, false, true));
        peer.in_flight.push(8);
        peer.probe();
        assert_eq!((peer.in_flight.len(), peer.streaming), (0, false));
    }
}
