//! The check that a client accepts only the right result, and only from enough replicas.

use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_raft::client::{Client, Outcome};
use lockstep_raft::store::{Answer, Operation};

use super::Oracle;
use crate::protocol::{Number, Reply};

/// The checker's record of one client.
#[derive(Clone, Debug, Default)]
pub(super) struct ClientWatch {
    /// The timestamp of its latest request.
    timestamp: u64,
    /// The time at which it began that request, until the request ends.
    pub(super) waiting_since_us: Option<u64>,
    /// The highest number that any answer had seen by then. The request must not see less.
    floor: Number,
    /// The different results that have reached it for that request, each with its senders.
    replies: Vec<(Answer, NodeSet)>,
}

/// The end of a request.
pub(super) enum End<'a> {
    /// The client has accepted this result.
    Answered(&'a Answer),
    /// The client has given up, or has crashed.
    Abandoned,
}

impl ClientWatch {
    /// Records a reply that reaches the client.
    pub(super) fn add_reply(&mut self, from: NodeId, reply: &Reply) {
        if reply.timestamp != self.timestamp || self.waiting_since_us.is_none() {
            return;
        }
        match self.replies.iter_mut().find(|(answer, _)| *answer == reply.answer) {
            Some((_, senders)) => *senders = senders.with(from),
            None => self.replies.push((reply.answer.clone(), NodeSet::of(from))),
        }
    }

    /// Returns the end of the request that the client was waiting for, if it has come.
    pub(super) fn end<'a>(&self, client: &'a Client<AnyStateMachine>) -> Option<End<'a>> {
        self.waiting_since_us?;
        match &client.record().get(usize::try_from(self.timestamp - 1).ok()?)?.outcome {
            Outcome::Pending => None,
            Outcome::Ok(answer) => Some(End::Answered(answer.of_store())),
            Outcome::Unknown => Some(End::Abandoned),
        }
    }

    /// Records the request that the client has just begun, if any.
    pub(super) fn read_new_request(
        &mut self,
        (id, client): (NodeId, &Client<AnyStateMachine>),
        floor: Number,
        oracle: &mut Oracle,
    ) {
        let Some(last) = client.record().last().filter(|last| last.request > self.timestamp) else {
            return;
        };
        (self.timestamp, self.floor) = (last.request, floor);
        self.waiting_since_us = Some(last.invoked_us);
        self.replies.clear();
        oracle.add_request((id, last.request), last.command.operation().clone());
    }

    /// Counts the replicas that have sent the client this result.
    pub(super) fn senders(&self, answer: &Answer) -> u32 {
        self.replies.iter().find(|(own, _)| own == answer).map_or(0, |(_, senders)| senders.len())
    }

    /// Returns the number at which the request of client `id` can have had this result. A fast read
    /// has no number of its own, and may have seen any from the floor on.
    pub(super) fn explain(&self, id: NodeId, answer: &Answer, oracle: &Oracle) -> Option<Number> {
        let request = (id, self.timestamp);
        if let (Operation::Get(key), Answer::Value(value)) = (oracle.operation(request)?, answer) {
            return (self.floor..=oracle.prefix())
                .find(|it| oracle.value(*it, key) == value.as_ref());
        }
        oracle.result(request).filter(|(_, right)| right == answer).map(|(number, _)| *number)
    }
}
