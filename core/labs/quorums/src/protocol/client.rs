//! The client. It asks one coordinator, and remembers the context of each key that it has read.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::caller::{Call, Caller};
use lockstep_raft::store::{Answer, Operation, Text};

use super::{Cluster, Message, Put, Server, Vector};

/// The request that a client waits for.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Pending {
    number: u64,
    coordinator: NodeId,
    /// The key, if the request is a read.
    read: Option<Text>,
}

/// A client's way to call the servers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    cluster: Cluster,
    /// The coordinator of its next request.
    target: NodeId,
    pending: Option<Pending>,
    /// The version vector of its last read of each key (Dynamo 4.4).
    contexts: SharedMap<Text, Vector>,
}

impl Client {
    /// Creates client `id` of `cluster`. The first client asks the first server, and so on.
    #[must_use]
    pub fn of(id: NodeId, cluster: Cluster) -> Self {
        let target = NodeId(id.0 % cluster.servers.iter().fold(0, |count, _| count + 1));
        Self { cluster, target, pending: None, contexts: SharedMap::default() }
    }

    /// Returns the coordinator of the request that it waits for.
    #[must_use]
    pub fn coordinator(&self) -> Option<NodeId> {
        self.pending.as_ref().map(|pending| pending.coordinator)
    }
}

impl Caller for Client {
    type Server = Server;
    const CAN_CONNECT: bool = true;

    fn target(&self) -> NodeId {
        self.target
    }

    fn connect(&mut self, server: NodeId) {
        self.target = server;
    }

    fn call(&mut self, number: u64, attempt: u32, operation: &Operation) -> Call<Message> {
        let key = operation.key().clone();
        let put = match operation {
            Operation::Put(_, value) => {
                let context = self.contexts.get(&key).cloned().unwrap_or_default();
                Some(Put { value: value.clone(), context })
            }
            _ => None,
        };
        // A retry goes to the same coordinator. Another one would give the write a second version.
        let coordinator = self.coordinator().filter(|_| attempt > 1).unwrap_or(self.target);
        let read = put.is_none().then(|| key.clone());
        self.pending = Some(Pending { number, coordinator, read });
        let (message, to) = (Message::Request { number, key, put }, NodeSet::of(coordinator));
        Call { message, to, retry_us: self.cluster.client_retry_us() }
    }

    fn receive(&mut self, _: NodeId, message: Message) -> Option<Answer> {
        let Message::Answer { number, object } = message else { return None };
        let pending = self.pending.take_if(|pending| pending.number == number)?;
        let Some(key) = pending.read else { return Some(Answer::Done) };
        self.contexts.insert(key, object.vector());
        Some(Answer::Value(object.value()))
    }

    fn give_up(&mut self) {
        // The outcome stays unknown, and the next request tries the next server.
        if self.pending.take().is_some_and(|pending| pending.coordinator == self.target) {
            let next = NodeId(self.target.0 + 1);
            self.target = if self.cluster.servers.contains(next) { next } else { NodeId(0) };
        }
    }
}
