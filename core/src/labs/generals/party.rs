//! How the generals take part in a world of the laboratory.

use crate::check::{First, LaneState};
use crate::lab::machine::{Own, Payload, ProtocolAdapter};
use crate::lab::view::kind::MessageKind;
use crate::labs::generals::protocol::{General, Message, Note};
use crate::raft::participant::Timer;

/// Which kind a message is, so that it is drawn as one.
pub(crate) const fn message_kind(message: Message) -> MessageKind {
    if message.0 == 1 { MessageKind::Request } else { MessageKind::Answer }
}

impl ProtocolAdapter for General {
    /// The hour at which they have agreed to attack.
    const TIMERS: &'static [Timer] = &[Timer::Work];
    const FIRST: u16 = First::GENERALS;

    fn parcel(message: Message) -> Payload {
        Payload::Generals(message)
    }

    fn message(payload: Payload) -> Option<Message> {
        if let Payload::Generals(message) = payload { Some(message) } else { None }
    }

    fn own_note(note: Note) -> Own {
        Own::Generals(note)
    }

    /// There is one: how many confirmations they want.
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
