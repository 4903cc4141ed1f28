//! The adapter that runs the cache protocol's nodes in the lab framework.

use lockstep_framework::check::{First, LaneState};
use lockstep_framework::lab::machine::{
    AnyRequest, AnyStateMachine, AnyTraceEvent, Payload, ProtocolAdapter,
};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::numbers::picked;

use crate::protocol::address::Line;
use crate::protocol::node::{Node, Packet};
use crate::protocol::note::TraceEvent;
use crate::protocol::operation::Operation;
use crate::protocol::setting::Setting;

/// The lab's methods for a `ClusterNode`.
#[easy_ext::ext(NodeExt)]
pub impl ClusterNode<AnyStateMachine> {
    /// Returns the cache protocol's node, if this participant is one.
    fn cache_node(&self) -> Option<&Node> {
        self.own()
    }

    /// Returns the cache protocol's node, preferring the home if this participant has both a cache
    /// and a home.
    fn home_node(&self) -> Option<&Node> {
        self.lodger(1).or_else(|| self.own())
    }
}

impl ProtocolAdapter for Node {
    const TIMERS: &'static [Timer] =
        &[Timer::Load, Timer::Renewal, Timer::Duty, Timer::Retransmission];
    const FIRST: u16 = First::CACHE;

    #[inline]
    fn payload(packet: Packet) -> Payload {
        Payload::from(packet)
    }

    #[inline]
    fn message(payload: Payload) -> Option<Packet> {
        payload.take()
    }

    fn wrap_event(note: TraceEvent) -> AnyTraceEvent {
        AnyTraceEvent::from(note)
    }

    fn operation(ask: AnyRequest) -> Option<Operation> {
        ask.take()
    }

    fn feature(&self, setting: u16) -> Option<u64> {
        let setting = picked(&Setting::ALL, setting)?;
        Some(self.setup().features.get(setting))
    }

    fn begun(&self) -> u64 {
        self.cache().map_or(0, |cache| cache.processor().record().len() as u64)
    }

    fn completed(&self) -> u64 {
        let Some(cache) = self.cache() else { return 0 };
        let record = cache.processor().record();
        // Only the newest operation can be pending: a processor runs one at a time.
        let pending = record.last().is_some_and(|last| last.completed_us.is_none());
        (record.len() - usize::from(pending)) as u64
    }

    /// Returns the number of lines. A timeline lane shows one line at a time.
    fn aspects(&self) -> u8 {
        self.lines()
    }

    fn touched(&self) -> u64 {
        Self::touched(self)
    }

    /// Returns the state of the line `aspect` on this node, or `Serving` if the node is neither a
    /// cache nor the line's home.
    fn lane(&self, aspect: u8) -> LaneState {
        let line = Line(aspect);
        if let Some(cache) = self.cache() {
            return cache.controller().line(line).state.into();
        }
        let home = self.home().filter(|home| home.serves(line));
        home.map_or(LaneState::Serving, |home| home.line(line).state.into())
    }
}
