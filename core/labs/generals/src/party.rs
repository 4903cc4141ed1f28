//! The protocol adapter that runs the generals in the lab framework.

use lockstep_framework::check::{First, LaneState};
use lockstep_framework::lab::machine::{AnyTraceEvent, Payload, ProtocolAdapter};
use lockstep_framework::lab::view::kind::MessageKind;
use lockstep_framework::raft::participant::Timer;

use crate::protocol::{General, Message, TraceEvent};

/// Returns the kind that a message is drawn as: the plan is a request, a confirmation an answer.
pub(crate) const fn message_kind(message: Message) -> MessageKind {
    if message.0 == 1 { MessageKind::Request } else { MessageKind::Answer }
}

impl ProtocolAdapter for General {
    /// The only timer expires at the hour of attack.
    const TIMERS: &'static [Timer] = &[Timer::Work];
    const FIRST: u16 = First::GENERALS;

    fn payload(message: Message) -> Payload {
        Payload::from(message)
    }

    fn message(payload: Payload) -> Option<Message> {
        payload.take()
    }

    fn wrap_event(note: TraceEvent) -> AnyTraceEvent {
        AnyTraceEvent::from(note)
    }

    /// Returns the only setting: the number of confirmations.
    fn feature(&self, setting: u16) -> Option<u64> {
        (setting == 0).then(|| self.confirmations().into())
    }

    fn lane(&self, _: u8) -> LaneState {
        match self.attacked() {
            None => LaneState::Waiting,
            Some(true) => LaneState::Attacking,
            Some(false) => LaneState::StayingBack,
        }
    }
}
