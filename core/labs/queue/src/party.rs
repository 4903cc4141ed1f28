//! The protocol adapter that runs the queue's nodes in the lab framework.

use lockstep_framework::check::{First, LaneState};
use lockstep_framework::lab::machine::{
    AnyDurable, AnyRequest, AnyStateMachine, AnyTraceEvent, Payload, ProtocolAdapter, SharedDurable,
};
use lockstep_framework::raft::participant::{DurableState, Timer};
use lockstep_kernel::numbers::picked;

use crate::protocol::consumer::Outcome;
use crate::protocol::message::{Packet, Request};
use crate::protocol::node::Node;
use crate::protocol::note::TraceEvent;
use crate::protocol::setting::Setting;
use crate::protocol::store::File;

/// Returns the file on a node's disk, if the node belongs to the queue.
pub(super) fn file(stored: &DurableState<AnyStateMachine>) -> Option<&File> {
    let kept = stored.actor()?;
    kept.get().or_else(|| kept.get::<SharedDurable>()?.iter().flatten().find_map(AnyDurable::get))
}

impl ProtocolAdapter for Node {
    const TIMERS: &'static [Timer] = &[
        Timer::Heartbeat,
        Timer::Duty,
        Timer::Retry,
        Timer::Retransmission,
        Timer::Work,
        Timer::Renewal,
        Timer::RequestTimeout,
        Timer::Load,
    ];
    const FIRST: u16 = First::QUEUE;

    fn payload(packet: Packet) -> Payload {
        Payload::from(packet)
    }

    fn message(payload: Payload) -> Option<Packet> {
        payload.take()
    }

    fn wrap_event(note: TraceEvent) -> AnyTraceEvent {
        AnyTraceEvent::from(note)
    }

    fn operation(ask: AnyRequest) -> Option<Request> {
        ask.take()
    }

    fn feature(&self, setting: u16) -> Option<u64> {
        let setting = picked(&Setting::ALL, setting)?;
        Some(self.setup().features.get(setting))
    }

    /// Counts the puts and the processing attempts that the node has begun.
    fn begun(&self) -> u64 {
        let puts = self.producer().map_or(0, |producer| producer.puts().len());
        let runs = self.consumer().map_or(0, |consumer| consumer.runs().len());
        (puts + runs) as u64
    }

    fn completed(&self) -> u64 {
        let in_flight = self.producer().map_or(0, |producer| producer.in_flight().len());
        let is_working = self.consumer().is_some_and(|consumer| consumer.run().is_some());
        ProtocolAdapter::begun(self) - in_flight as u64 - u64::from(is_working)
    }

    /// Returns the node's state on the timeline. The keeper and the ledger always show as idle.
    fn lane(&self, _: u8) -> LaneState {
        match self {
            Self::Broker(broker) if !broker.is_settled() => LaneState::Settling,
            Self::Broker(broker) if broker.queue().ready_count() > 0 => LaneState::Lined,
            Self::Broker(broker) if broker.queue().in_flight_count() > 0 => LaneState::Working,
            Self::Consumer(consumer) if !consumer.is_subscribed() => LaneState::Away,
            Self::Consumer(consumer) => match consumer.run().map(|run| run.outcome) {
                Some(Outcome::Working) => LaneState::Working,
                _ => LaneState::Idle,
            },
            Self::Producer(producer) if producer.attempts().is_some() => LaneState::Working,
            Self::Broker(_) | Self::Keeper(_) | Self::Ledger(_) | Self::Producer(_) => {
                LaneState::Idle
            }
        }
    }
}
