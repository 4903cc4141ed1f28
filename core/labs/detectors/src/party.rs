//! The protocol adapter that runs a detector node in the lab framework.

use lockstep_framework::check::{First, LaneState};
use lockstep_framework::lab::machine::{AnyRequest, AnyTraceEvent, Payload, ProtocolAdapter};
use lockstep_framework::raft::participant::Timer;
use lockstep_kernel::numbers::picked;

use crate::protocol::message::{Packet, Request};
use crate::protocol::node::Node;
use crate::protocol::note::TraceEvent;
use crate::protocol::opinion::{Detector, Votes};
use crate::protocol::setting::Setting;

impl ProtocolAdapter for Node {
    const TIMERS: &'static [Timer] =
        &[Timer::Heartbeat, Timer::Silence, Timer::Probe, Timer::OtherProbe, Timer::Load];
    const FIRST: u16 = First::DETECTOR;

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

    /// Returns the number of job requests sent.
    fn begun(&self) -> u64 {
        self.worker().asked().0.into()
    }

    fn completed(&self) -> u64 {
        self.worker().asked().1.into()
    }

    /// Returns the number of aspects: one for all detectors together, and one for each.
    fn aspects(&self) -> u8 {
        1 + u8::try_from(Detector::ALL.len()).unwrap_or(0)
    }

    fn touched(&self) -> u64 {
        u64::MAX
    }

    /// Returns the lane state for this node's worst opinion of any other node.
    fn lane(&self, aspect: u8) -> LaneState {
        let by = usize::from(aspect).checked_sub(1).map(|place| Detector::ALL[place]);
        let mut lane = LaneState::Trusting;
        for about in self.setup().others() {
            let opinions = Detector::ALL.into_iter();
            let opinions = opinions.filter_map(|by| Some((by, self.opinion(about, by)?)));
            let Votes { all, bad, gone } = Votes::of(opinions, by);
            if all > 0 && gone == all {
                return LaneState::Missing;
            }
            if bad > 0 {
                lane = LaneState::Doubting;
            }
        }
        lane
    }
}
