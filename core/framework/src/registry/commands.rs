//! The commands and answers of all state machines, and the requests that users make to nodes.

use std::fmt;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::NodeId;
use serde::{Deserialize, Serialize, Serializer};

use super::Lab;
use crate::lab::declared::Request;
use crate::labs::cache::protocol as cache;
use crate::labs::detectors::protocol as detector;
use crate::labs::locks::protocol as lock;
use crate::labs::locks::protocol::table::LockTable;
use crate::labs::queue::protocol as broker;
use crate::raft::state_machine::StateMachine;
use crate::raft::store::{self, Operation, Store, Text};

/// A command for any state machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Command {
    /// A command for the key-value store.
    Store(Operation),
    /// A command for a lock table.
    Lock(lock::command::Command),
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
            Self::Lock(command) => unreachable!("a store is not asked for {command:?}"),
        }
    }

    /// Returns the lab whose machine executes the command.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Store(_) => Lab::Raft,
            Self::Lock(_) => Lab::Locks,
        }
    }

    /// Returns the name that results use for this kind of command, if it is not for a store.
    #[must_use]
    pub const fn kind(&self) -> &'static str {
        match self {
            Self::Store(_) => "operation",
            Self::Lock(_) => "lock",
        }
    }

    /// Tells whether the command is read-only.
    #[must_use]
    pub fn is_read(&self) -> bool {
        match self {
            Self::Store(operation) => Store::is_read(operation),
            Self::Lock(command) => LockTable::is_read(command),
        }
    }

    /// Tells whether the machine detects duplicates of this command by itself.
    #[must_use]
    pub fn is_remembered(&self) -> bool {
        match self {
            Self::Store(operation) => Store::remembers(operation),
            Self::Lock(command) => LockTable::remembers(command),
        }
    }
}

impl fmt::Display for Command {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(operation) => write!(formatter, "{operation}"),
            Self::Lock(command) => write!(formatter, "{command}"),
        }
    }
}

impl Encode for Command {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(operation) => operation.encode(digest),
            Self::Lock(command) => command.encode(digest),
        }
    }
}

/// An answer of any state machine.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum Answer {
    /// An answer of the key-value store.
    Store(store::Answer),
    /// An answer of a lock table, serialised as text.
    #[serde(serialize_with = "in_words")]
    Lock(lock::command::Answer),
}

fn in_words<S: Serializer>(
    answer: &lock::command::Answer,
    serializer: S,
) -> Result<S::Ok, S::Error> {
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
            Self::Lock(answer) => unreachable!("a store does not say {answer:?}"),
        }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(answer) => write!(formatter, "{answer}"),
            Self::Lock(answer) => write!(formatter, "{answer}"),
        }
    }
}

impl Encode for Answer {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(answer) => answer.encode(digest),
            Self::Lock(answer) => answer.encode(digest),
        }
    }
}

/// A request that the user or a script makes to a node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
#[serde(from = "Wire", into = "Wire")]
pub enum AnyRequest {
    /// An operation of the store.
    Store(Operation),
    /// A request to a client of the lock manager.
    Lock(lock::payload::Request),
    /// An operation of a processor.
    Cache(cache::operation::Operation),
    /// A request to a node of the queue.
    Queue(broker::message::Request),
    /// A request to a node with failure detectors.
    Detector(detector::message::Request),
    /// A request to a node of a declared lab.
    Declared(Request),
    /// A request to a client of the store to talk to this server from now on.
    Connect(NodeId),
}

impl AnyRequest {
    /// Says in English what a node needs to take the request, if its lab says so.
    pub const fn requirement(&self) -> Option<&'static str> {
        if let Self::Queue(order) = self { Some(order.requirement()) } else { None }
    }

    /// Returns the lab that the request belongs to.
    #[must_use]
    pub const fn lab(&self) -> Lab {
        match self {
            Self::Store(_) | Self::Connect(_) => Lab::Raft,
            Self::Lock(_) => Lab::Locks,
            Self::Cache(_) => Lab::Cache,
            Self::Queue(_) => Lab::Queue,
            Self::Detector(_) => Lab::Detectors,
            Self::Declared(request) => request.lab(),
        }
    }
}

impl From<Operation> for AnyRequest {
    fn from(operation: Operation) -> Self {
        Self::Store(operation)
    }
}

impl From<lock::payload::Request> for AnyRequest {
    fn from(order: lock::payload::Request) -> Self {
        Self::Lock(order)
    }
}

impl From<cache::operation::Operation> for AnyRequest {
    fn from(operation: cache::operation::Operation) -> Self {
        Self::Cache(operation)
    }
}

impl From<broker::message::Request> for AnyRequest {
    fn from(order: broker::message::Request) -> Self {
        Self::Queue(order)
    }
}

impl From<detector::message::Request> for AnyRequest {
    fn from(order: detector::message::Request) -> Self {
        Self::Detector(order)
    }
}

impl fmt::Display for AnyRequest {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Store(operation) => write!(formatter, "{operation}"),
            Self::Lock(lock::payload::Request::Run(script)) => write!(formatter, "{script}"),
            Self::Lock(lock::payload::Request::Stop) => formatter.write_str("stop"),
            Self::Lock(lock::payload::Request::Extend(steps)) => {
                write!(formatter, "extend {steps}")
            }
            Self::Cache(operation) => write!(formatter, "{operation}"),
            Self::Queue(order) => write!(formatter, "{order}"),
            Self::Detector(order) => write!(formatter, "{order}"),
            Self::Declared(request) => write!(formatter, "{request}"),
            Self::Connect(server) => write!(formatter, "connect n{}", u64::from(server.0) + 1),
        }
    }
}

impl Encode for AnyRequest {
    fn encode(&self, digest: &mut Digest) {
        match self {
            Self::Store(operation) => operation.encode(digest),
            Self::Lock(order) => order.encode(digest),
            Self::Cache(operation) => operation.encode(digest),
            Self::Queue(order) => order.encode(digest),
            Self::Detector(order) => order.encode(digest),
            Self::Declared(request) => request.encode(digest),
            // The tag follows those of the store's operations.
            Self::Connect(server) => digest.word(6 | u64::from(server.0) << 8),
        }
    }
}

/// The encoding of an [`AnyRequest`] in links, where store operations are top-level variants.
/// **Never reordered: new variants come last.**
#[derive(Serialize, Deserialize)]
enum Wire {
    Put(Text, Text),
    Get(Text),
    Append(Text, Text),
    CompareAndSet(Text, Text, Text),
    Lock(lock::payload::Request),
    Cache(cache::operation::Operation),
    Queue(broker::message::Request),
    Detector(detector::message::Request),
    Add(Text, u32),
    Declared(Request),
    Connect(NodeId),
}

impl From<Wire> for AnyRequest {
    fn from(wire: Wire) -> Self {
        match wire {
            Wire::Put(key, value) => Operation::Put(key, value).into(),
            Wire::Get(key) => Operation::Get(key).into(),
            Wire::Append(key, value) => Operation::Append(key, value).into(),
            Wire::CompareAndSet(key, old, new) => Operation::CompareAndSet(key, old, new).into(),
            Wire::Lock(order) => order.into(),
            Wire::Cache(operation) => operation.into(),
            Wire::Queue(order) => order.into(),
            Wire::Detector(order) => order.into(),
            Wire::Add(key, amount) => Operation::Add(key, amount).into(),
            Wire::Declared(request) => Self::Declared(request),
            Wire::Connect(server) => Self::Connect(server),
        }
    }
}

impl From<AnyRequest> for Wire {
    fn from(ask: AnyRequest) -> Self {
        match ask {
            AnyRequest::Store(Operation::Put(key, value)) => Self::Put(key, value),
            AnyRequest::Store(Operation::Get(key)) => Self::Get(key),
            AnyRequest::Store(Operation::Append(key, value)) => Self::Append(key, value),
            AnyRequest::Store(Operation::CompareAndSet(key, old, new)) => {
                Self::CompareAndSet(key, old, new)
            }
            AnyRequest::Store(Operation::Add(key, amount)) => Self::Add(key, amount),
            AnyRequest::Lock(order) => Self::Lock(order),
            AnyRequest::Cache(operation) => Self::Cache(operation),
            AnyRequest::Queue(order) => Self::Queue(order),
            AnyRequest::Detector(order) => Self::Detector(order),
            AnyRequest::Declared(request) => Self::Declared(request),
            AnyRequest::Connect(server) => Self::Connect(server),
        }
    }
}

impl AnyRequest {
    /// Tells whether the request extends a transaction by a `repeat` that `rules` refuse.
    pub fn repeats_wrongly(&self, rules: lockstep_kernel::rules::EngineVersion) -> bool {
        matches!(self, Self::Lock(order) if order.repeats_wrongly(rules))
    }
}
