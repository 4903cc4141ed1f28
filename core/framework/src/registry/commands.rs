//! The commands and answers of all state machines, and the requests that users make to nodes.

use std::fmt;
use std::rc::Rc;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::rules::EngineVersion;
use serde::de::{DeserializeOwned, Error as _};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::Lab;
use super::erased::{Ordered, Printable, Value, erased};
use crate::lab::declared::Request;
use crate::raft::state_machine::StateMachine;
use crate::raft::store::{self, Operation, Store};

/// A command for a lab's own state machine.
pub trait LabCommand: Ordered + Printable + Encode + fmt::Display {
    /// Returns the lab whose machine executes it.
    fn lab(&self) -> Lab;

    /// Returns the name that results use for this kind of command.
    fn kind(&self) -> &'static str;

    /// Tells whether it is read-only.
    fn is_read(&self) -> bool;

    /// Tells whether the machine detects its duplicates by itself.
    fn is_remembered(&self) -> bool;
}

erased!(LabCommand in Command: Eq, Hash, Ord);

/// An answer of a lab's own state machine.
pub trait LabAnswer: Ordered + Printable + Encode + fmt::Display {}

erased!(LabAnswer in Answer: Eq, Hash, Ord);

/// Encoding of a typed lab's request. Its [runtime](crate::lab::parts::Runtime) decodes it.
pub trait ToBytes {
    /// Encodes the value.
    fn to_bytes(&self) -> Vec<u8>;
}

impl<T: Serialize> ToBytes for T {
    fn to_bytes(&self) -> Vec<u8> {
        postcard::to_vec(self).expect("a request is plain data")
    }
}

/// Decodes a request of type `T` from [its bytes](ToBytes).
#[must_use]
pub fn decoded<T: LabRequest + DeserializeOwned>(bytes: &[u8]) -> Option<Rc<dyn LabRequest>> {
    Some(Rc::new(postcard::from_bytes::<T>(bytes).ok()?))
}

fn as_bytes<S: Serializer>(request: &Rc<dyn LabRequest>, serializer: S) -> Result<S::Ok, S::Error> {
    (request.lab() as u8, (**request).to_bytes()).serialize(serializer)
}

fn of_bytes<'a, D: Deserializer<'a>>(deserializer: D) -> Result<Rc<dyn LabRequest>, D::Error> {
    let (lab, bytes) = <(u8, Vec<u8>)>::deserialize(deserializer)?;
    let request = Lab::ALL.get(usize::from(lab)).and_then(|lab| lab.runtime().request_of(&bytes));
    request.ok_or_else(|| D::Error::custom("no request of this lab"))
}

/// A request to a node of a typed lab.
pub trait LabRequest: Value + Printable + Encode + fmt::Display + ToBytes {
    /// Returns the lab that it belongs to.
    fn lab(&self) -> Lab;

    /// Returns its verb, if its text leaves that out.
    fn implied_verb(&self) -> Option<&'static str> {
        None
    }

    /// Says in English what a node needs to take it.
    fn requirement(&self) -> Option<&'static str> {
        None
    }

    /// Tells whether it extends a transaction by a `repeat` that `rules` refuse.
    fn repeats_wrongly(&self, _rules: EngineVersion) -> bool {
        false
    }
}

erased!(LabRequest in AnyRequest: Eq, Hash);

/// A command for any state machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// A command for the key-value store.
    Store(Operation),
    /// A command for a lab's own machine.
    Typed(Rc<dyn LabCommand>),
}

impl Command {
    /// Returns the store operation.
    ///
    /// # Panics
    /// If the command is not for a store. That is a bug: a cluster runs one kind of machine.
    #[must_use]
    pub fn operation(&self) -> &Operation {
        match self {
            Self::Store(operation) => operation,
            Self::Typed(command) => unreachable!("a store is not asked for {command:?}"),
        }
    }

    /// Returns the lab whose machine executes the command.
    #[must_use]
    pub fn lab(&self) -> Lab {
        match self {
            Self::Store(_) => Lab::Raft,
            Self::Typed(command) => command.lab(),
        }
    }

    /// Returns the name that results use for this kind of command, if it is not for a store.
    #[must_use]
    pub fn kind(&self) -> &'static str {
        match self {
            Self::Store(_) => "operation",
            Self::Typed(command) => command.kind(),
        }
    }

    /// Tells whether the command is read-only.
    #[must_use]
    pub fn is_read(&self) -> bool {
        match self {
            Self::Store(operation) => Store::is_read(operation),
            Self::Typed(command) => command.is_read(),
        }
    }

    /// Tells whether the machine detects duplicates of this command by itself.
    #[must_use]
    pub fn is_remembered(&self) -> bool {
        match self {
            Self::Store(operation) => Store::remembers(operation),
            Self::Typed(command) => command.is_remembered(),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(operation) => write!(formatter, "{operation}"),
            Self::Typed(command) => write!(formatter, "{command}"),
        }
    }
}

impl Encode for Command {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(operation) => operation.encode(digest),
            Self::Typed(command) => command.encode(digest),
        }
    }
}

/// An answer of any state machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum Answer {
    /// An answer of the key-value store.
    Store(store::Answer),
    /// An answer of a lab's own machine, serialised as text.
    #[serde(serialize_with = "in_words")]
    Typed(Rc<dyn LabAnswer>),
}

fn in_words<S: Serializer>(answer: &Rc<dyn LabAnswer>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.collect_str(answer)
}

impl Answer {
    /// Returns the store's answer.
    ///
    /// # Panics
    /// If the answer is from another machine. That is a bug: a cluster runs one kind of machine.
    #[must_use]
    pub fn of_store(&self) -> &store::Answer {
        match self {
            Self::Store(answer) => answer,
            Self::Typed(answer) => unreachable!("a store does not say {answer:?}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(answer) => write!(formatter, "{answer}"),
            Self::Typed(answer) => write!(formatter, "{answer}"),
        }
    }
}

impl Encode for Answer {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(answer) => answer.encode(digest),
            Self::Typed(answer) => answer.encode(digest),
        }
    }
}

/// A request that the user or a script makes to a node. Its serde form is for the web worker: links
/// have one of their own.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum AnyRequest {
    /// An operation of the store.
    Store(Operation),
    /// A request to a node of a typed lab.
    #[serde(serialize_with = "as_bytes", deserialize_with = "of_bytes")]
    Typed(Rc<dyn LabRequest>),
    /// A request to a node of a declared lab.
    Declared(Request),
    /// A request to a client of the store to talk to this server from now on.
    Connect(NodeId),
}

impl AnyRequest {
    /// Says in English what a node needs to take the request, if its lab says so.
    pub fn requirement(&self) -> Option<&'static str> {
        if let Self::Typed(request) = self { request.requirement() } else { None }
    }

    /// Returns the lab that the request belongs to.
    #[must_use]
    pub fn lab(&self) -> Lab {
        match self {
            Self::Store(_) | Self::Connect(_) => Lab::Raft,
            Self::Typed(request) => request.lab(),
            Self::Declared(request) => request.lab(),
        }
    }
}

impl From<Operation> for AnyRequest {
    fn from(operation: Operation) -> Self {
        Self::Store(operation)
    }
}

impl fmt::Display for AnyRequest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(operation) => write!(formatter, "{operation}"),
            Self::Typed(request) => write!(formatter, "{request}"),
            Self::Declared(request) => write!(formatter, "{request}"),
            Self::Connect(server) => write!(formatter, "connect n{}", u64::from(server.0) + 1),
        }
    }
}

impl Encode for AnyRequest {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(operation) => operation.encode(digest),
            Self::Typed(request) => request.encode(digest),
            Self::Declared(request) => request.encode(digest),
            // The tag follows those of the store's operations.
            Self::Connect(server) => digest.word(6 | u64::from(server.0) << 8),
        }
    }
}

impl AnyRequest {
    /// Tells whether the request extends a transaction by a `repeat` that `rules` refuse.
    pub fn repeats_wrongly(&self, rules: EngineVersion) -> bool {
        matches!(self, Self::Typed(request) if request.repeats_wrongly(rules))
    }
}
