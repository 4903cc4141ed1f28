//! A node's packets and timers.

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::TimerKind;
use lockstep_kernel::reliable::Frame;
use lockstep_kernel::resumption::Resume;

use crate::protocol::message::Message;
use crate::protocol::store::StoreMessage;

/// A packet on the network.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Packet {
    /// A message without framing.
    Plain(Message),
    /// A frame of reliable links.
    Framed(Frame<Message>),
    /// The first packet on a new connection. It says how many of the receiver's messages the sender
    /// has handled, so that the receiver can resend the rest.
    Resume(Resume),
    /// The total number of messages that the sender has handled.
    Handled(u32),
    /// A message to or from the store.
    Store(Rc<StoreMessage>),
}

impl Packet {
    /// Returns the protocol message, or `None` for link control packets and store messages.
    #[must_use]
    pub const fn message(&self) -> Option<&Message> {
        match self {
            Self::Plain(message) | Self::Framed(Frame { content: Some((_, message)), .. }) => {
                Some(message)
            }
            Self::Framed(Frame { content: None, .. })
            | Self::Resume(_)
            | Self::Handled(_)
            | Self::Store(_) => None,
        }
    }
}

impl Encode for Packet {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Plain(message) => message.encode(digest),
            Self::Framed(frame) => {
                // No message's encoding begins with 0.
                digest.word(0);
                frame.encode(digest);
            }
            // No message's encoding begins with 4, 5 or 6 either.
            Self::Resume(resume) => {
                digest.word(4);
                resume.encode(digest);
            }
            Self::Handled(handled) => digest.word(5 | u64::from(*handled) << 32),
            Self::Store(message) => {
                digest.word(6);
                message.encode(digest);
            }
        }
    }
}

/// The timers of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Timer {
    /// The processor's pause between operations is over: generate the next one.
    Load,
    /// A lease renewal is due: from a cache to the homes, or from a home to the store.
    Renewal,
    /// A cache's write-back is due, or a home or the store has to check leases.
    Duty,
    /// Reliable links have a retransmission or a delayed frame to send.
    Retransmission,
}

impl TimerKind for Timer {
    const ALL: &'static [Self] = &[Self::Load, Self::Renewal, Self::Duty, Self::Retransmission];

    fn number(self) -> u8 {
        self as u8
    }
}
