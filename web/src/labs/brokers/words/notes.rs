//! What the nodes of a queue say of what they do: one sentence for each kind of note.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::brokers::fields::id_name;
use lockstep_core::labs::brokers::protocol::message::Order;
use lockstep_core::labs::brokers::protocol::note::Note;
use lockstep_core::labs::brokers::protocol::record::Draft;
use lockstep_core::labs::brokers::protocol::ring::Ring;

use crate::words::{Language, choose, say};

impl Language {
    /// What a node says of itself.
    pub(in crate::labs::brokers) fn queue_note(
        self,
        names: Names,
        node: NodeName,
        note: &Note,
    ) -> String {
        let message = note.id().map(|id| id_name(id, names)).unwrap_or_default();
        match note {
            Note::Accepted(_) => {
                say!(self, "{node} takes {message} in.", "{node} menerima {message}.")
            }
            Note::Deduplicated(_) => say!(
                self,
                "{node} knows {message} already, and does not store it again.",
                "{node} sudah mengenal {message}, dan tak menyimpannya lagi.",
            ),
            Note::PassedOn(_, to) => {
                let to = names.name(*to);
                say!(
                    self,
                    "{node} has enough to do: it passes {message} on to {to}.",
                    "{node} sudah cukup sibuk: {message} diteruskan ke {to}.",
                )
            }
            Note::Delivered(_, to, 1) => {
                let to = names.name(*to);
                say!(
                    self,
                    "{node} gives {message} to {to}.",
                    "{node} memberikan {message} ke {to}."
                )
            }
            Note::Delivered(_, to, delivery) => {
                let to = names.name(*to);
                say!(
                    self,
                    "{node} gives {message} to {to}: delivery {delivery}.",
                    "{node} memberikan {message} ke {to}: pemberian ke-{delivery}.",
                )
            }
            Note::TimedOut(_) => say!(
                self,
                "{message}'s visibility timeout is over: it can be delivered again.",
                "Visibility timeout {message} habis: pesan ini bisa diberikan lagi.",
            ),
            Note::Requeued(_) => {
                say!(self, "{message} comes back to {node}.", "{message} kembali ke {node}.")
            }
            Note::DeadLettered(_) => say!(
                self,
                "{message} was delivered too often: it is a dead letter now.",
                "{message} terlalu sering diberikan: kini menjadi dead letter.",
            ),
            Note::Done(_) => say!(
                self,
                "{node} hears that {message} is done.",
                "{node} tahu bahwa {message} selesai.",
            ),
            Note::TooLate(_) => say!(
                self,
                "{message}'s ack comes too late: {node} refuses it.",
                "Ack {message} terlambat: {node} menolaknya.",
            ),
            Note::RingChanged(_)
            | Note::Settled
            | Note::Missed(_)
            | Note::Joined(_)
            | Note::Removed(_) => self.queue_ring_note(names, node, note),
            _ => self.queue_client_note(node, &message, note),
        }
    }

    fn queue_ring_note(self, names: Names, node: NodeName, note: &Note) -> String {
        match note {
            Note::RingChanged(Ring { epoch, members, .. }) => {
                let members: Vec<String> =
                    members.iter().map(|node| names.name(node).to_string()).collect();
                let members = members.join(", ");
                say!(
                    self,
                    "{node} goes by ring {epoch}: {members}.",
                    "{node} memakai ring {epoch}: {members}.",
                )
            }
            Note::Settled => say!(
                self,
                "{node} has all that belongs to it now.",
                "{node} kini punya semua yang menjadi miliknya.",
            ),
            Note::Missed(broker) => {
                let broker = names.name(*broker);
                say!(
                    self,
                    "{broker} has been silent for too long: the ring goes on without it.",
                    "{broker} terlalu lama diam: ring berjalan tanpanya.",
                )
            }
            Note::Joined(broker) => {
                let broker = names.name(*broker);
                say!(
                    self,
                    "{node} takes {broker} into the ring.",
                    "{node} memasukkan {broker} ke ring."
                )
            }
            Note::Removed(broker) => {
                let broker = names.name(*broker);
                say!(
                    self,
                    "{node} takes {broker} out of the ring.",
                    "{node} mengeluarkan {broker} dari ring.",
                )
            }
            _ => String::new(),
        }
    }

    fn queue_client_note(self, node: NodeName, message: &str, note: &Note) -> String {
        match note {
            Note::Began(_) => {
                say!(
                    self,
                    "{node} begins to work on {message}.",
                    "{node} mulai mengerjakan {message}."
                )
            }
            Note::Worked(_) => {
                say!(
                    self,
                    "{node} has worked on {message}.",
                    "{node} selesai mengerjakan {message}."
                )
            }
            Note::Failed(_) => say!(
                self,
                "{node} fails at {message}, and refuses it.",
                "{node} gagal mengerjakan {message}, dan menolaknya.",
            ),
            Note::Killed(_) => say!(
                self,
                "{node} crashes over {message}, and begins anew with empty hands.",
                "{node} mati karena {message}, lalu mulai lagi dengan tangan kosong.",
            ),
            Note::Put(_) => say!(self, "{node} puts {message}.", "{node} mengirim {message}."),
            Note::Stored(_) => say!(
                self,
                "{node} hears that {message} is stored.",
                "{node} diberi tahu bahwa {message} tersimpan.",
            ),
            Note::Booked(_) => {
                say!(self, "The ledger books {message}.", "Ledger mencatat {message}.")
            }
            Note::BookedBefore(_) => say!(
                self,
                "The ledger knows {message} already: there is no second effect.",
                "Ledger sudah mengenal {message}: tak ada efek kedua.",
            ),
            _ => String::new(),
        }
    }

    /// That a node is asked for something.
    pub(in crate::labs::brokers) fn queue_asked(self, node: NodeName, order: &Order) -> String {
        match order {
            Order::Put(Draft { body, group, .. }, times) => {
                let group = group.as_ref().map(|group| match self {
                    Self::English => format!(", of group {group}"),
                    Self::Indonesian => format!(", dari grup {group}"),
                });
                let group = group.unwrap_or_default();
                match times {
                    1 => say!(
                        self,
                        "{node} is to put “{body}”{group}.",
                        "{node} disuruh mengirim “{body}”{group}.",
                    ),
                    _ => say!(
                        self,
                        "{node} is to put “{body}” {times} times{group}.",
                        "{node} disuruh mengirim “{body}” {times} kali{group}.",
                    ),
                }
            }
            Order::Leave => say!(self, "{node} is told to leave.", "{node} disuruh pergi."),
            Order::Join => say!(self, "{node} is told to come back.", "{node} disuruh kembali."),
            Order::Add(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(
                    self,
                    "{node} is to take {broker} into the ring.",
                    "{node} disuruh memasukkan {broker} ke ring.",
                )
            }
            Order::Remove(broker) => {
                let broker = NodeName::Server(broker.0 + 1);
                say!(
                    self,
                    "{node} is to take {broker} out of the ring.",
                    "{node} disuruh mengeluarkan {broker} dari ring.",
                )
            }
        }
    }

    /// What the rules are about that are to be found.
    pub(in crate::labs::brokers) const fn queue_areas(self) -> [&'static str; 3] {
        [
            choose!(self, "Copies", "Salinan"),
            choose!(self, "Delivery", "Pemberian"),
            choose!(self, "Order and repeats", "Urutan dan pengulangan"),
        ]
    }
}
