//! Measures the cost of each write by following the causes of events.
//!
//! A message belongs to a write if a chain of deliveries and disk syncs leads to it from the
//! client's request. A timer breaks the chain, which leaves out heartbeats, their replies and
//! retransmissions without knowing any protocol's messages.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::figures::Spread;
use crate::lab::{Choice, Event, What};
use crate::raft::note::Note;
use crate::sim::event::EventId;
use crate::sim::time::Window;

/// The cost of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Cost {
    /// The number of messages that it causes, including the request and the replies.
    pub messages: u64,
    /// The number of messages in the chain from the request to the answer.
    pub delays: u64,
    /// The time from the request to the answer.
    pub latency_us: u64,
}

/// The progress of one write.
#[derive(Clone, Copy, Debug)]
struct Trace {
    begun_us: u64,
    messages: u64,
    /// The time of the answer, and the number of messages in the chain that led to it.
    answer: Option<(u64, u64)>,
}

/// The costs of all writes of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Costs {
    writes: Vec<Trace>,
    /// For each event that follows from a write: the write's index, and the messages on the way.
    chains: BTreeMap<EventId, (usize, u64)>,
}

impl Costs {
    /// Extends the chains with the next event.
    pub(super) fn observe(&mut self, event: &Event) {
        if let What::Chosen(Choice::Operate { .. }) = event.what {
            self.chains.insert(event.id, (self.writes.len(), 0));
            self.writes.push(Trace { begun_us: event.time_us, messages: 0, answer: None });
        }
        let chain = event.causes.first().and_then(|cause| self.chains.get(cause));
        let Some(&(write, mut delays)) = chain else { return };
        match event.what {
            What::Sent { .. } => self.writes[write].messages += 1,
            What::Delivered { .. } => delays += 1,
            What::Persisted | What::Synced => {}
            What::Noted(Note::Completed { .. }) => {
                self.writes[write].answer = Some((event.time_us, delays));
                return;
            }
            _ => return,
        }
        self.chains.insert(event.id, (write, delays));
    }

    /// Returns the medians over the writes that were begun and answered in `window`.
    pub(super) fn median(&self, window: Window) -> Option<Cost> {
        let cost = |&Trace { begun_us, messages, answer }: &Trace| {
            let (answered_us, delays) = answer?;
            let is_within = begun_us >= window.from_us && answered_us < window.to_us;
            is_within.then(|| Cost { messages, delays, latency_us: answered_us - begun_us })
        };
        let costs: Vec<Cost> = self.writes.iter().filter_map(cost).collect();
        let median = |of: fn(&Cost) -> u64| Some(Spread::of(costs.iter().map(of))?.median);
        Some(Cost {
            messages: median(|cost| cost.messages)?,
            delays: median(|cost| cost.delays)?,
            latency_us: median(|cost| cost.latency_us)?,
        })
    }
}
