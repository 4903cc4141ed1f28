//! The sentences for the trace events and requests of the queue lab.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::brokers::fields::id_name;
use lockstep_core::labs::brokers::protocol::message::Order;
use lockstep_core::labs::brokers::protocol::note::Note;
use lockstep_core::labs::brokers::protocol::record::Draft;
use lockstep_core::labs::brokers::protocol::ring::Ring;

use crate::shared::words::{Language, say, tr};

impl Language {
    pub(in crate::labs::brokers) fn queue_note(
        self,
        names: Names,
        node: NodeName,
        note: &Note,
    ) -> String {
        let message = note.id().map(|id| id_name(id, names)).unwrap_or_default();
        match note {
            Note::Accepted(_) => {
                say!(self, "{node} accepts {message}.")
            }
            Note::Deduplicated(_) => say!(
                self,
                "{node} recognises {message} as a duplicate and does not store it again.",
            ),
            Note::PassedOn(_, to) => {
                let to = names.name(*to);
                say!(self, "{node} is at its load limit and forwards {message} to {to}.")
            }
            Note::Delivered(_, to, 1) => {
                let to = names.name(*to);
                say!(self, "{node} delivers {message} to {to}.")
            }
            Note::Delivered(_, to, delivery) => {
                let to = names.name(*to);
                say!(self, "{node} redelivers {message} to {to} (delivery {delivery}).")
            }
            Note::TimedOut(_) => {
                say!(self, "{message}'s visibility timeout expires, so it can be redelivered.")
            }
            Note::Requeued(_) => {
                say!(self, "{node} requeues {message}.")
            }
            Note::DeadLettered(_) => {
                say!(self, "{message} reaches the delivery limit and becomes a dead letter.")
            }
            Note::Done(_) => say!(self, "{node} learns that {message} is done."),
            Note::TooLate(_) => {
                say!(self, "The ack for {message} arrives too late, so {node} rejects it.")
            }
            Note::RingChanged(Ring { epoch, members, .. }) => {
                let members: Vec<String> =
                    members.iter().map(|node| names.name(node).to_string()).collect();
                let members = self.enumerated(&members);
                say!(self, "{node} switches to ring {epoch}: {members}.")
            }
            Note::Settled => say!(self, "{node} now has all the messages it owns."),
            Note::Missed(broker) => {
                let broker = names.name(*broker);
                say!(self, "{broker} has been silent for too long and is removed from the ring.")
            }
            Note::Joined(broker) => {
                let broker = names.name(*broker);
                say!(self, "{node} adds {broker} to the ring.")
            }
            Note::Removed(broker) => {
                let broker = names.name(*broker);
                say!(self, "{node} removes {broker} from the ring.")
            }
            Note::Began(_) => {
                say!(self, "{node} starts processing {message}.")
            }
            Note::Worked(_) => {
                say!(self, "{node} finishes processing {message}.")
            }
            Note::Failed(_) => say!(self, "{node} fails to process {message} and rejects it."),
            Note::Killed(_) => {
                say!(self, "{node} crashes on {message} and restarts with an empty buffer.")
            }
            Note::Put(_) => say!(self, "{node} sends {message}."),
            Note::Stored(_) => say!(self, "{node} is told that {message} is stored."),
            Note::Booked(_) => {
                say!(self, "The ledger records {message}.")
            }
            Note::BookedBefore(_) => {
                say!(self, "The ledger has already recorded {message} and ignores the duplicate.")
            }
        }
    }

    /// Describes a request to a node.
    pub(in crate::labs::brokers) fn queue_asked(self, node: NodeName, order: &Order) -> String {
        match order {
            Order::Put(Draft { body, group, .. }, times) => match (times, group) {
                (1, None) => say!(self, "{node} is told to send “{body}”."),
                (1, Some(group)) => {
                    say!(self, "{node} is told to send “{body}”, in group {group}.")
                }
                (_, None) => say!(self, "{node} is told to send “{body}” {times} times."),
                (_, Some(group)) => {
                    say!(self, "{node} is told to send “{body}” {times} times, in group {group}.")
                }
            },
            Order::Leave => say!(self, "{node} is told to leave."),
            Order::Join => say!(self, "{node} is told to rejoin."),
            Order::Add(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(self, "{node} is told to add {broker} to the ring.")
            }
            Order::Remove(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(self, "{node} is told to remove {broker} from the ring.")
            }
        }
    }

    /// Groups the planted bugs by area, for the bug hunt.
    pub(in crate::labs::brokers) fn queue_areas(self) -> [&'static str; 3] {
        [tr!(self, "Copies"), tr!(self, "Delivery"), tr!(self, "Order and duplicates")]
    }
}
