//! The encoding of requests in links.

use lockstep_cache::protocol as cache;
use lockstep_detectors::protocol as detector;
use lockstep_framework::lab::machine::AnyRequest;
use lockstep_framework::lab::{Lab, declared};
use lockstep_framework::raft::store::{Operation, Text};
use lockstep_kernel::process::NodeId;
use lockstep_locks::protocol as lock;
use lockstep_queue::protocol as queue;
use serde::{Deserialize, Serialize};

/// The encoding of an [`AnyRequest`] in links, where store operations are top-level variants.
/// **Never reordered: new variants come last.**
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) enum Wire {
    Put(Text, Text),
    Get(Text),
    Append(Text, Text),
    CompareAndSet(Text, Text, Text),
    Lock(lock::payload::Request),
    Cache(cache::operation::Operation),
    Queue(queue::message::Request),
    Detector(detector::message::Request),
    Add(Text, u32),
    Declared(declared::Request),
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
            AnyRequest::Declared(request) => Self::Declared(request),
            AnyRequest::Connect(server) => Self::Connect(server),
            AnyRequest::Typed(_) => match ask.lab() {
                Lab::Locks => ask.take().map(Self::Lock),
                Lab::Cache => ask.take().map(Self::Cache),
                Lab::Queue => ask.take().map(Self::Queue),
                _ => ask.take().map(Self::Detector),
            }
            .expect("links know the requests of each typed lab"),
        }
    }
}
