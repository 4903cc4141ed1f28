//! The sentences for the trace events of the tills and the post.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::protocol::note::TraceEvent;
use lockstep_core::labs::system::protocol::order::End;

use crate::shared::words::{Language, say};

impl Language {
    pub(crate) fn shop_note(self, node: NodeName, note: TraceEvent) -> String {
        let id = note.order();
        match note {
            TraceEvent::Began(_) => {
                say!(self, "{node} starts order {id}.")
            }
            TraceEvent::Priced(_, price) => {
                say!(self, "Order {id} costs {price}.")
            }
            TraceEvent::Ended(_, End::Sent) => {
                say!(self, "{node} completes order {id}.")
            }
            TraceEvent::Ended(_, End::SoldOut) => {
                say!(self, "Order {id} ends: sold out.")
            }
            TraceEvent::Ended(_, End::GivenUp) => {
                say!(self, "{node} abandons order {id}.")
            }
            TraceEvent::Ended(_, End::Forgotten) => {
                say!(self, "{node} has forgotten order {id}.")
            }
            TraceEvent::Shipped(_) => {
                say!(self, "The post office ships order {id}.")
            }
            TraceEvent::ShippedBefore(_) => say!(
                self,
                "The post office has already shipped order {id} and ignores the duplicate."
            ),
        }
    }
}
