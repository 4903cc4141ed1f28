//! The sentences for the trace events and requests of the queue lab.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::queue::fields::id_name;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::protocol::note::TraceEvent;
use lockstep_core::labs::queue::protocol::record::Draft;
use lockstep_core::labs::queue::protocol::ring::Ring;
use lockstep_core::sim::process::NodeId;

use crate::labs::queue::view::short;
use crate::shared::words::{Language, say, tr};

impl Language {
    pub(in crate::labs::queue) fn queue_note(
        self,
        names: Names,
        node: NodeName,
        note: &TraceEvent,
    ) -> String {
        let message = note.id().map(|id| short(names, &id_name(id, names))).unwrap_or_default();
        match note {
            TraceEvent::Accepted(_) => {
                say!(self, "{node} accepts message {message}.")
            }
            TraceEvent::Deduplicated(_) => say!(
                self,
                "{node} recognises message {message} as a duplicate, and stores it only once.",
            ),
            TraceEvent::PassedOn(_, to) => {
                let to = names.name(*to);
                say!(self, "{node} is at its load limit and forwards message {message} to {to}.")
            }
            TraceEvent::Delivered(_, to, 1) => {
                let to = names.name(*to);
                say!(self, "{node} delivers message {message} to {to}.")
            }
            TraceEvent::Delivered(_, to, delivery) => {
                let to = names.name(*to);
                say!(self, "{node} redelivers message {message} to {to} (delivery {delivery}).")
            }
            TraceEvent::TimedOut(_) => {
                say!(self, "The timeout of message {message} expires, so it can be redelivered.")
            }
            TraceEvent::Requeued(_) => {
                say!(self, "{node} requeues message {message}.")
            }
            TraceEvent::DeadLettered(_) => {
                say!(
                    self,
                    "Message {message} reaches the delivery limit and becomes a dead letter."
                )
            }
            TraceEvent::Done(_) => say!(self, "{node} learns that message {message} is done."),
            TraceEvent::TooLate(_) => {
                say!(self, "The ack for message {message} arrives too late, so {node} rejects it.")
            }
            TraceEvent::RingChanged(Ring { epoch, members, .. }) => {
                let members: Vec<String> =
                    members.iter().map(|node| names.name(node).to_string()).collect();
                let members = self.enumerated(&members);
                say!(self, "{node} switches to ring {epoch}: {members}.")
            }
            TraceEvent::Skipped => {
                say!(self, "{node} holds too many messages back, and skips new ones.")
            }
            TraceEvent::Settled => say!(self, "{node} now has all the messages it owns."),
            TraceEvent::Missed(broker) => {
                let broker = names.name(*broker);
                say!(self, "{broker} has been silent for too long and is removed from the ring.")
            }
            TraceEvent::Joined(broker) => {
                let broker = names.name(*broker);
                say!(self, "{node} adds {broker} to the ring.")
            }
            TraceEvent::Removed(broker) => {
                let broker = names.name(*broker);
                say!(self, "{node} removes {broker} from the ring.")
            }
            TraceEvent::Began(_) => {
                say!(self, "{node} starts processing message {message}.")
            }
            TraceEvent::Worked(_) => {
                say!(self, "{node} finishes processing message {message}.")
            }
            TraceEvent::Failed(_) => {
                say!(self, "{node} fails to process message {message} and rejects it.")
            }
            TraceEvent::Killed(_) => {
                say!(self, "{node} crashes on message {message} and restarts with an empty buffer.")
            }
            TraceEvent::Put(_) => say!(self, "{node} sends message {message}."),
            TraceEvent::Stored(_) => say!(self, "{node} is told that message {message} is stored."),
            TraceEvent::Booked(_) => {
                say!(self, "The ledger records message {message}.")
            }
            TraceEvent::BookedBefore(_) => {
                say!(
                    self,
                    "The ledger has already recorded message {message} and ignores the duplicate."
                )
            }
        }
    }

    /// Describes a request to a node.
    pub(in crate::labs::queue) fn queue_asked(self, node: NodeName, order: &Request) -> String {
        match order {
            Request::Put(Draft { body, group, .. }, times) => match (times, group) {
                (1, None) => say!(self, "{node} is told to send “{body}”."),
                (1, Some(group)) => {
                    say!(self, "{node} is told to send “{body}”, in group {group}.")
                }
                (_, None) => say!(self, "{node} is told to send “{body}” {times} times."),
                (_, Some(group)) => {
                    say!(self, "{node} is told to send “{body}” {times} times, in group {group}.")
                }
            },
            Request::Leave => say!(self, "{node} is told to leave."),
            Request::Join => say!(self, "{node} is told to rejoin."),
            Request::Take(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(self, "{node} is told to take a message from {broker}.")
            }
            Request::Ack => say!(self, "{node} is told to ack its message."),
            Request::Add(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(self, "{node} is told to add {broker} to the ring.")
            }
            Request::Remove(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(self, "{node} is told to remove {broker} from the ring.")
            }
        }
    }

    /// Labels a request on the timeline, with the word of its key.
    pub(in crate::labs::queue) fn queue_asked_briefly(
        self,
        node: NodeName,
        order: &Request,
    ) -> String {
        let name = |broker: NodeId| NodeName::Server(broker.0 + 1);
        match *order {
            Request::Put(_, 1) => say!(self, "{node} sends"),
            Request::Put(_, count) => say!(self, "{node} sends ×{count}"),
            Request::Take(_) => say!(self, "{node} takes"),
            Request::Ack => say!(self, "{node} acks"),
            Request::Leave => say!(self, "{node} leaves"),
            Request::Join => say!(self, "{node} rejoins"),
            Request::Add(broker) => self.queue_membership(name(broker), true),
            Request::Remove(broker) => self.queue_membership(name(broker), false),
        }
    }

    /// Says briefly that a broker was added to the ring, or removed.
    pub(in crate::labs::queue) fn queue_membership(
        self,
        broker: NodeName,
        is_added: bool,
    ) -> String {
        if is_added { say!(self, "{broker} added") } else { say!(self, "{broker} removed") }
    }

    /// Groups the planted bugs by area, for the bug hunt.
    pub(in crate::labs::queue) fn queue_areas(self) -> [&'static str; 3] {
        [tr!(self, "Copies"), tr!(self, "Delivery"), tr!(self, "Order and duplicates")]
    }
}
