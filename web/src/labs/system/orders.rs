//! Maps messages to orders, so that one order can be followed through all layers.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::view::MessageView;
use lockstep_core::labs::system::view::OrderView;
use lockstep_core::sim::transaction::Transaction;

use crate::labs::Shown;
use crate::labs::system::{layers, own};
use crate::shared::run::{Run, Selection};

/// Returns the transaction that identifies an order: its shop and its number.
pub(super) fn id(run: &Run, order: &OrderView) -> Option<Transaction> {
    let requester = run.session.names().id(order.shop)?;
    Some(Transaction { requester, number: order.number.try_into().ok()? })
}

/// Returns the followed order, while it is among its shop's latest.
pub(super) fn followed(run: &Run) -> Option<&OrderView> {
    let followed = run.focus.traced?;
    own(&run.scene.view).shop.orders.iter().find(|order| id(run, order) == Some(followed))
}

/// Returns the order whose line is drawn: the one that the user follows, or else the latest order
/// of the shop that the selection or a question names, or else the one that the run follows.
pub(super) fn featured<'a>(shown: &Shown<'a>) -> Option<&'a OrderView> {
    let (run, shop) = (shown.run, &own(&shown.run.scene.view).shop);
    let of_shop = |name: NodeName| shop.orders.iter().find(|order| order.shop == name);
    let selected = || match run.selection? {
        Selection::Node(node) => of_shop(run.session.names().name(node)),
        _ => None,
    };
    let asked = || of_shop(shown.step?.ask.as_ref()?.query()?.split(' ').nth(1)?.parse().ok()?);
    followed(run).or_else(selected).or_else(asked).or(shop.followed.as_ref())
}

/// Returns the order that a message advances. A queue message names it. Any other belongs to its
/// shop's latest order at the time of sending.
pub(super) fn of(run: &Run, message: &MessageView) -> Option<Transaction> {
    let system = own(&run.scene.view);
    // Newest first.
    let mut orders = system.shop.orders.iter();
    let is_shop = |name: NodeName| name == message.from || name == message.to;
    let order = match layers::carried(message) {
        Some(name) => orders.find(|order| order.name == layers::order_in(&system.queue, name)),
        None if layers::is_of_order(message) => {
            orders.find(|order| is_shop(order.shop) && order.began_us <= message.sent_us)
        }
        None => None,
    };
    id(run, order?)
}
