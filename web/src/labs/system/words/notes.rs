//! The sentences for the trace events of the tills and the post.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::protocol::note::Note;
use lockstep_core::labs::system::protocol::order::End;

use crate::shared::words::{Language, say};

impl Language {
    pub(crate) fn shop_note(self, node: NodeName, note: Note) -> String {
        let id = note.order();
        match note {
            Note::Began(_) => {
                say!(self, "{node} starts order {id}.")
            }
            Note::Priced(_, price) => {
                say!(self, "Order {id} costs {price}.")
            }
            Note::Ended(_, End::Sent) => {
                say!(self, "{node} completes order {id}.")
            }
            Note::Ended(_, End::SoldOut) => {
                say!(self, "Order {id} ends: sold out.")
            }
            Note::Ended(_, End::GivenUp) => {
                say!(self, "{node} abandons order {id}.")
            }
            Note::Ended(_, End::Forgotten) => {
                say!(self, "{node} has forgotten order {id}.")
            }
            Note::Shipped(_) => {
                say!(self, "The post office ships order {id}.")
            }
            Note::ShippedBefore(_) => say!(
                self,
                "The post office has already shipped order {id} and ignores the duplicate."
            ),
        }
    }
}
