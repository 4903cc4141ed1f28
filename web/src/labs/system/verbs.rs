//! The verbs of the whole system: Order, and the switch of the rush.

use lockstep_core::lab::NodeName;
use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::labs::locks::protocol::payload::Order;
use lockstep_core::labs::locks::protocol::script::Script;
use lockstep_core::labs::system::protocol::rules::Setting;
use lockstep_core::sim::process::NodeId;

use crate::labs::locks::form::{ScriptForm, orders};
use crate::labs::page;
use crate::labs::system::own;
use crate::player::interventions::{Tool, Verb};
use crate::shared::run::Run;
use crate::shared::words::{Language, tr};

/// Lists the verbs of a node: an order for the first item, at the node if it is a shop and else at
/// the first shop that runs. A layer without Raft that is shown alone has its own lab's verbs.
pub(super) fn of(run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
    let layer = run.scene.layout.lab;
    if !layer.has_raft() {
        return page(layer).verbs(run, language, node).unwrap_or_default();
    }
    let clients = own(&run.scene.view).locks.clients.iter();
    let shops = clients.filter(|it| it.up && !it.paused && matches!(it.name, NodeName::Client(_)));
    let Some(shop) = shops.map(|shop| shop.node).min_by_key(|shop| *shop != node) else {
        return Vec::new();
    };
    let order = |script: Script| {
        let item = script.steps().iter().find_map(|step| step.locks())?.to_string();
        let form = ScriptForm { client: shop, text: script.to_string() };
        let verb = Verb::new(
            tr!(language, "Order", context = "button: place an order"),
            shop,
            Order::Run(script),
        );
        Some(verb.changed_by(item, Tool::of_lab(shop, form)))
    };
    orders(&run.session, shop).into_iter().take(1).filter_map(order).collect()
}

/// Returns the entry of a shop's menu that starts or ends the rush, with the setting's new value.
pub(super) fn rush(
    run: &Run,
    language: Language,
    node: NodeId,
) -> Option<(&'static str, AnySetting, u64)> {
    let NodeName::Client(_) = run.session.names().name(node) else { return None };
    let rush = AnySetting::Shop(Setting::Rush);
    Some(match run.session.setting(rush)? {
        0 => (tr!(language, "Start a rush"), rush, 1),
        _ => (tr!(language, "End the rush"), rush, 0),
    })
}
