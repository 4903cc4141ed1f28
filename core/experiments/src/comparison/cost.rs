//! Measures the cost of each write by following the causes of events.
//!
//! A message belongs to a write if a chain of deliveries and disk syncs leads to it from the
//! client's request. A timer breaks the chain, which leaves out heartbeats, their replies and
//! retransmissions without knowing any protocol's messages.

use std::collections::BTreeMap;

use lockstep_framework::lab::{Choice, Event, EventKind};
use lockstep_kernel::event::EventId;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Window;
use serde::{Deserialize, Serialize};

use super::{Spread, Write};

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

/// The messages that follow from one write.
#[derive(Clone, Debug)]
struct Trace {
    client: NodeId,
    messages: u64,
    /// For each message that has reached the client: its time, and the length of its chain.
    replies: Vec<(u64, u64)>,
}

/// The costs of all writes of a run.
#[derive(Clone, Debug, Default)]
pub(super) struct Costs {
    /// The writes, by the time at which they began. No two begin at the same time.
    traces: BTreeMap<u64, Trace>,
    /// For each event that follows from a write: the write, and the messages on the way.
    chains: BTreeMap<EventId, (u64, u64)>,
}

impl Costs {
    /// Extends the chains with the next event.
    pub(super) fn observe(&mut self, event: &Event) {
        if let EventKind::Chosen(Choice::Operate { node, .. }) = event.what {
            self.chains.insert(event.id, (event.time_us, 0));
            let trace = Trace { client: node, messages: 0, replies: Vec::new() };
            self.traces.insert(event.time_us, trace);
            return;
        }
        let chain = event.causes.first().and_then(|cause| self.chains.get(cause));
        let Some(&(write, mut delays)) = chain else { return };
        let Some(trace) = self.traces.get_mut(&write) else { return };
        match event.what {
            EventKind::Sent { .. } => trace.messages += 1,
            EventKind::Delivered { .. } => {
                delays += 1;
                trace
                    .replies
                    .extend((event.node == trace.client).then_some((event.time_us, delays)));
            }
            EventKind::Persisted | EventKind::Synced => {}
            _ => return,
        }
        self.chains.insert(event.id, (write, delays));
    }

    /// Returns a write's cost, if an unbroken chain leads to its answer.
    fn of(&self, write: &Write) -> Option<Cost> {
        let (Trace { messages, replies, .. }, answered_us) =
            (self.traces.get(&write.begun_us)?, write.answered_us?);
        let (_, delays) = replies.iter().find(|(time_us, _)| *time_us == answered_us)?;
        Some(Cost {
            messages: *messages,
            delays: *delays,
            latency_us: answered_us - write.begun_us,
        })
    }

    /// Returns the medians over the writes that were begun and answered in `window`.
    pub(super) fn median(&self, writes: &[Vec<Write>], window: Window) -> Option<Cost> {
        let is_within = |write: &&Write| {
            write.begun_us >= window.from_us
                && write.answered_us.is_some_and(|it| it < window.to_us)
        };
        let within = writes.iter().flatten().filter(is_within);
        let costs: Vec<Cost> = within.filter_map(|write| self.of(write)).collect();
        let median = |of: fn(&Cost) -> u64| Some(Spread::of(costs.iter().map(of))?.median);
        Some(Cost {
            messages: median(|cost| cost.messages)?,
            delays: median(|cost| cost.delays)?,
            latency_us: median(|cost| cost.latency_us)?,
        })
    }
}
