//! What tills and the post say of themselves.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::protocol::note::Note;
use lockstep_core::labs::system::protocol::order::End;

use crate::words::{Language, say};

impl Language {
    /// What has happened to an order, in a sentence.
    pub(crate) fn shop_note(self, node: NodeName, note: Note) -> String {
        let id = note.order();
        match note {
            Note::Began(_) => {
                say!(self, "{node} begins order {id}.", "{node} memulai pesanan {id}.")
            }
            Note::Priced(_, price) => {
                say!(self, "Order {id} costs {price}.", "Harga pesanan {id} adalah {price}.")
            }
            Note::Ended(_, End::Sent) => {
                say!(self, "{node} is done with order {id}.", "{node} selesai dengan pesanan {id}.")
            }
            Note::Ended(_, End::SoldOut) => {
                say!(self, "Order {id} ends: sold out.", "Pesanan {id} berakhir: barang habis.")
            }
            Note::Ended(_, End::GivenUp) => {
                say!(self, "{node} gives order {id} up.", "{node} membatalkan pesanan {id}.")
            }
            Note::Ended(_, End::Forgotten) => {
                say!(self, "{node} has forgotten order {id}.", "{node} melupakan pesanan {id}.")
            }
            Note::Shipped(_) => {
                say!(self, "The post ships order {id}.", "Pos mengirim pesanan {id}.")
            }
            Note::ShippedBefore(_) => say!(
                self,
                "The post knows order {id} already, and ships nothing.",
                "Pos sudah mengenal pesanan {id}, dan tidak mengirim lagi."
            ),
        }
    }
}
