//! The outputs of controllers.
//!
//! The controllers of caches, homes and the bus do no I/O: they take an input, update their state,
//! and pass their outputs to an outlet. In a run, the outlet passes them to the simulation kernel.
//! In tests and in the exhaustive search of the protocol's states, the outlet is a list
//! ([`Effects`]).

use lockstep_kernel::process::NodeId;

use super::message::Message;
use super::note::TraceEvent;
use super::operation::Outcome;
use super::store::StoreMessage;

/// A controller's interface to its environment.
pub trait Outlet {
    /// Returns the time on the node's clock, in microseconds.
    fn now_us(&self) -> u64;

    /// Sends a message.
    fn send(&mut self, to: NodeId, message: Message);

    /// Sends a message to or from the store, without retransmission or ordering. The default drops
    /// it: only simulated runs have a store.
    fn send_unlinked(&mut self, _to: NodeId, _message: StoreMessage) {}

    /// Emits a trace event.
    fn trace(&mut self, note: TraceEvent);

    /// Returns the outcome of the pending operation to the processor.
    fn answer(&mut self, outcome: Outcome);
}

/// An output of a controller.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// A message to send.
    Send(NodeId, Message),
    /// A trace event.
    TraceEvent(TraceEvent),
    /// The outcome of the processor's operation.
    Answer(Outcome),
}

/// An outlet that collects outputs in a list.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Effects {
    /// The time on the node's clock, in microseconds.
    pub now_us: u64,
    /// The outputs since the list was last cleared, in order.
    pub list: Vec<Effect>,
}

impl Effects {
    /// Lists the messages sent, in order.
    pub fn sent(&self) -> impl Iterator<Item = (NodeId, Message)> {
        self.list.iter().filter_map(|effect| match effect {
            Effect::Send(to, message) => Some((*to, *message)),
            Effect::TraceEvent(_) | Effect::Answer(_) => None,
        })
    }

    /// Returns the outcome given to the processor, if any.
    #[must_use]
    pub fn answered(&self) -> Option<Outcome> {
        self.list.iter().find_map(|effect| match effect {
            Effect::Answer(outcome) => Some(*outcome),
            Effect::Send(..) | Effect::TraceEvent(_) => None,
        })
    }
}

impl Outlet for Effects {
    fn now_us(&self) -> u64 {
        self.now_us
    }

    fn send(&mut self, to: NodeId, message: Message) {
        self.list.push(Effect::Send(to, message));
    }

    fn trace(&mut self, note: TraceEvent) {
        self.list.push(Effect::TraceEvent(note));
    }

    fn answer(&mut self, outcome: Outcome) {
        self.list.push(Effect::Answer(outcome));
    }
}
