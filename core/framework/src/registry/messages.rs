//! The lab-specific messages and trace events of all labs.
//!
//! Each lab wraps its own values, and other code asks for the types that it understands.

use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;

use super::Lab;
use super::erased::{Printable, Value, erased};
use crate::lab::about::Field;
use crate::lab::declared::{DeclaredEvent, Packet, Rule};
use crate::lab::machine::AnyStateMachine;
use crate::lab::view::kind::MessageKind;
use crate::lab::{EventKind, Names, TraceEvent};
use crate::raft::message::Message;
use crate::raft::state_machine::NamedEvent;

/// A message of a typed lab.
pub trait LabPayload: Value + Printable + Encode {
    /// Returns the lab that it belongs to.
    fn lab(&self) -> Lab;

    /// Returns its kind.
    fn kind(&self) -> MessageKind;

    /// Tells whether it bypasses the others on the stream transport.
    fn is_apart(&self) -> bool {
        false
    }
}

erased!(LabPayload in Payload: Eq, Hash);

/// A lab-specific message to an actor (non-server node), from another actor or from a server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Payload {
    /// A message of a typed lab.
    Typed(Rc<dyn LabPayload>),
    /// A message of a declared lab.
    Declared(Packet),
}

impl Payload {
    /// Returns the lab that the message belongs to.
    #[must_use]
    pub fn lab(&self) -> Lab {
        match self {
            Self::Typed(payload) => payload.lab(),
            Self::Declared(packet) => packet.lab,
        }
    }

    /// Returns the kind of the message.
    #[must_use]
    pub fn kind(&self) -> MessageKind {
        match self {
            Self::Typed(payload) => payload.kind(),
            Self::Declared(packet) => packet.kind().look.kind(),
        }
    }

    /// Tells whether the message bypasses the others on the stream transport.
    #[inline]
    #[must_use]
    pub fn is_apart(&self) -> bool {
        match self {
            Self::Typed(payload) => payload.is_apart(),
            Self::Declared(packet) => packet.is_apart,
        }
    }
}

impl Encode for Payload {
    #[inline]
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Typed(payload) => payload.encode(digest),
            Self::Declared(packet) => packet.encode(digest),
        }
    }
}

/// Returns the payload of a message, if it has one of type `T`.
#[inline]
#[must_use]
pub fn payload_of<T: LabPayload>(message: &Message<AnyStateMachine>) -> Option<&T> {
    if let Message::Payload(payload) = message { payload.get() } else { None }
}

/// A trace event of a typed lab.
pub trait LabTraceEvent: Value + Printable {
    /// Returns the lab that it belongs to.
    fn lab(&self) -> Lab;

    /// Returns its name in results.
    fn name(&self) -> &'static str;

    /// Returns its fields in results, apart from the name.
    fn fields(&self, _: Names) -> Vec<Field> {
        Vec::new()
    }

    /// Returns the fields of its log line, which names things as the lab's picture does.
    fn log_fields(&self, names: Names) -> Vec<Field> {
        self.fields(names)
    }

    /// Returns the words of its log line, with the names of fields in braces. Returns `None` if its
    /// name says enough.
    fn log_phrase(&self) -> Option<&'static str> {
        None
    }

    /// Tells whether it is too frequent for an operator's log.
    fn is_routine(&self) -> bool {
        false
    }

    /// Returns the rule that fires in it at `node`, if any.
    fn rule(&self, _node: NodeId) -> Option<&'static Rule> {
        None
    }

    /// Tells whether it matches the lab's [landmark](super::AnyLandmark) with this number.
    fn is_landmark(&self, _number: u16) -> bool {
        false
    }
}

erased!(LabTraceEvent in AnyTraceEvent: Eq, Hash);

/// A lab-specific trace event, emitted by a state machine or an actor. Its methods are those of
/// [`LabTraceEvent`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AnyTraceEvent {
    /// An event of a typed lab.
    Typed(Rc<dyn LabTraceEvent>),
    /// An event of a declared lab.
    Declared(Box<DeclaredEvent>),
}

#[allow(missing_docs, reason = "the trait that it stands for says it")]
impl AnyTraceEvent {
    #[must_use]
    pub fn lab(&self) -> Lab {
        match self {
            Self::Typed(event) => event.lab(),
            Self::Declared(event) => event.lab,
        }
    }

    #[must_use]
    pub fn fields(&self, names: Names) -> Vec<Field> {
        match self {
            Self::Typed(event) => event.fields(names),
            Self::Declared(event) => event.fields.texts(names),
        }
    }

    #[must_use]
    pub fn log_fields(&self, names: Names) -> Vec<Field> {
        if let Self::Typed(event) = self { event.log_fields(names) } else { self.fields(names) }
    }

    #[must_use]
    pub fn log_phrase(&self) -> Option<&'static str> {
        if let Self::Typed(event) = self { event.log_phrase() } else { None }
    }

    #[must_use]
    pub fn is_routine(&self) -> bool {
        match self {
            Self::Typed(event) => event.is_routine(),
            Self::Declared(event) => event.name == "timer_expired",
        }
    }

    #[must_use]
    pub fn rule(&self, node: NodeId) -> Option<&'static Rule> {
        match self {
            Self::Typed(event) => event.rule(node),
            Self::Declared(event) => event.rule,
        }
    }
}

impl NamedEvent for AnyTraceEvent {
    fn name(&self) -> &'static str {
        match self {
            Self::Typed(event) => event.name(),
            Self::Declared(event) => event.name,
        }
    }
}

/// Returns the trace event that an event holds, if it has type `T`.
#[must_use]
pub fn traced<T: LabTraceEvent>(event: &EventKind) -> Option<&T> {
    if let EventKind::Noted(TraceEvent::Own(event)) = event { event.get() } else { None }
}
