//! The link layer, which carries a node's messages.
//!
//! The protocol assumes that messages between two nodes arrive in order and exactly once. The link
//! layer adds the guarantees that the network lacks:
//!
//! - *Streams* lose messages in flight when a connection breaks.
//!   [Resumption](lockstep_kernel::resumption) resends them on the next connection. While nothing
//!   breaks, messages travel unchanged.
//! - *Datagrams* guarantee nothing. [Reliable links](lockstep_kernel::reliable) number, acknowledge
//!   and retransmit every message. They also work over streams.
//! - The layer can be turned off, so that a run's checks show what goes wrong without it.
//!
//! With resumption or reliable links, the protocol sees a partition of any length as a delay.
//! Neither layer can mask a crash: each restart begins a new *incarnation* of the node, and
//! messages to the previous one are dropped. The layer tells their sender. Recovery is then up to
//! the protocol's leases.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::reliable::{Action, ReliableLinks, ReliableSettings};
use lockstep_kernel::resumption::ResumableStreams;

use crate::protocol::message::Message;

/// The kind of link layer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub enum LinkLayer {
    /// No layer: messages have only the network's guarantees.
    #[default]
    Bare,
    /// Over streams: messages lost with a connection are resent on the next one.
    Resumption,
    /// Reliable links, over either transport.
    Reliable,
}

impl LinkLayer {
    /// Tells whether every message arrives eventually despite partitions and broken connections,
    /// provided that neither end crashes.
    #[must_use]
    pub const fn outlives_cuts(self) -> bool {
        matches!(self, Self::Resumption | Self::Reliable)
    }
}

/// The state of one node's link layer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) enum Links {
    Bare,
    Resumable(ResumableStreams<Message>),
    Reliable(ReliableLinks<Message>),
}

impl Links {
    /// Creates the layer for one incarnation of a node, in a run of `nodes` nodes.
    pub(super) fn new(layer: LinkLayer, nodes: u8, incarnation: u32) -> Self {
        match layer {
            LinkLayer::Bare => Self::Bare,
            LinkLayer::Resumption => Self::Resumable(ResumableStreams::new(nodes, incarnation)),
            LinkLayer::Reliable => {
                let settings = ReliableSettings::default();
                Self::Reliable(ReliableLinks::new(nodes, incarnation, settings))
            }
        }
    }

    /// Creates a fresh layer of the same kind for a restarted node.
    pub(super) fn recovered(&self, nodes: u8, incarnation: u32) -> Self {
        let layer = match self {
            Self::Bare => LinkLayer::Bare,
            Self::Resumable(_) => LinkLayer::Resumption,
            Self::Reliable(_) => LinkLayer::Reliable,
        };
        Self::new(layer, nodes, incarnation)
    }

    /// Passes an outgoing message to the layer. Returns `true` if the caller must send it now,
    /// unchanged. Reliable links append to `actions` instead.
    pub(super) fn send(
        &mut self,
        to: NodeId,
        message: Message,
        now_us: u64,
        actions: &mut Vec<Action<Message>>,
    ) -> bool {
        match self {
            Self::Bare => true,
            // Do not buffer a renewal: the cache sends a fresh one when it reconnects.
            Self::Resumable(streams)
                if matches!(message, Message::Renew { .. }) && !streams.is_open(to) =>
            {
                false
            }
            Self::Resumable(streams) => streams.say(to, message),
            Self::Reliable(links) => {
                links.send(to, message, now_us, actions);
                false
            }
        }
    }

    /// Returns the layer's next timeout, in microseconds of the node's clock.
    pub(super) fn next_wake_us(&self) -> Option<u64> {
        match self {
            Self::Bare | Self::Resumable(_) => None,
            Self::Reliable(links) => links.next_wake_us(),
        }
    }
}
