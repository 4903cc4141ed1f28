//! The verbs of the whole system: Order, Raise the price, and the switch of the rush.

use lockstep_core::lab::Session;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::labs::cache::protocol::address::{Address, Line};
use lockstep_core::labs::cache::protocol::operation::Operation;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::system::protocol::rules::Setting;
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::form::{ScriptForm, orders};
use crate::labs::page;
use crate::labs::system::own;
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

pub(super) const RUSH: AnySetting = Setting::Rush.any();

/// Lists the verbs of a node. A layer without Raft that is shown alone has its own lab's verbs.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let layer = run.scene.layout.lab;
    if !layer.has_raft() {
        return page(layer).verbs(run, language, node).unwrap_or_default();
    }
    let price = (node.0 < run.session.names().servers).then(|| raise_price(run, language, node));
    order(run, language, Some(node)).into_iter().chain(price).collect()
}

pub(super) fn order_label(language: Language) -> &'static str {
    tr!(language, "Order", context = "button: place an order")
}

pub(super) fn price_label(language: Language) -> &'static str {
    tr!(language, "Raise the price")
}

/// Returns the index of the item that the verbs concern: the first that is in stock.
fn item(run: &Run) -> u8 {
    let mut stock = (0..).zip(&own(&run.scene.view).shop.stock);
    stock.find(|(_, it)| it.sold < it.pieces).map_or(0, |(index, _)| index)
}

/// Returns the verb that orders at `node` if that is a shop, and else at the first shop that runs.
pub(super) fn order(run: &Run, language: Language, node: Option<NodeId>) -> Option<Verb> {
    let shops = own(&run.scene.view).queue.producers.iter().filter(|it| it.up && !it.paused);
    let shop = shops.map(|shop| shop.node).min_by_key(|shop| Some(*shop) != node)?;
    let script = orders(&run.session, shop).into_iter().nth(item(run).into())?;
    let name = script.item()?.to_string();
    let form = ScriptForm { client: shop, text: script.to_string() };
    let verb = Verb::new(order_label(language), shop, Request::Run(script));
    Some(verb.changed_by(name, Tool::of_lab(shop, form)))
}

/// Returns the verb with which a machine raises the item's price by one, through its cache.
pub(super) fn raise_price(run: &Run, language: Language, machine: NodeId) -> Verb {
    let item = item(run);
    let price = own(&run.scene.view).shop.stock[usize::from(item)].price.saturating_add(1);
    let write = Operation::Write(Address { line: Line(item), word: 0 }, price);
    Verb::new(price_label(language), machine, write)
}

/// Returns the label that starts or ends the rush, with the setting and its new value.
pub(super) fn rush(run: &Run, language: Language) -> (&'static str, AnySetting, u64) {
    match has_rush(&run.session) {
        true => (tr!(language, "End the rush"), RUSH, 0),
        false => (tr!(language, "Start a rush"), RUSH, 1),
    }
}

/// Tells whether orders come by themselves at the cursor.
pub(super) fn has_rush(session: &Session) -> bool {
    matches!(session.setting(RUSH), Some(1..))
}
