//! The order that is followed: what it asks of each layer, and how far it has come.

use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;
use yew::prelude::*;

use crate::labs::system::orders;
use crate::labs::system::update::Sight;
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::{Text, say, text, tr};

/// Its name, as a button that follows it.
pub(super) fn button(shown: &Shown<'_>, page: &Page<Action>, order: &OrderView) -> Html {
    let id = orders::id(shown.run, order);
    html! {
        <button
            class="plain"
            aria-pressed={(id == shown.run.focus.traced).to_string()}
            title={tr!(page.language, "Follow this order")}
            onclick={id.map(|id| page.on::<MouseEvent>(Action::System(Sight::Order(id))))}
        >
            { order.name.clone() }
        </button>
    }
}

/// What is known of it at this moment. It stands above whatever is inspected.
pub(crate) fn followed(shown: &Shown<'_>, page: &Page<Action>) -> Option<Html> {
    let (id, order) = (shown.run.focus.traced?, orders::followed(shown.run)?);
    let language = page.language;
    let time = |time_us| format!("{} s", language.seconds(time_us));
    let facts = [
        (text!("Item"), order.item.clone()),
        (text!("Started"), Some(time(order.began_us))),
        (text!("Price"), order.price.map(|price| price.to_string())),
        (text!("Sold"), Some(format!("{}×", order.sales))),
        (text!("Message stored"), order.sent_us.map(time)),
        (text!("Parcels"), Some(order.parcels.to_string())),
    ];
    let spent_us = order.timing.spent_us(shown.run.scene.view.time_us);
    let stage = |stage: Stage| {
        let (name, time) = (language.order_stage(stage), spent_us[stage as usize]);
        html! { <div key={name}><dt>{ name }</dt><dd>{ language.duration(time) }</dd></div> }
    };
    let cause = language.order_cause(&shown.run.scene.view, order);
    let (_, state) = language.order_state(order);
    let state = match cause {
        Some(cause) => say!(language, "{state}: {cause}"),
        None => state,
    };
    let fact = |(word, value): (Text, Option<String>)| {
        let (name, value) = (language.translate(word), value.unwrap_or_else(|| "–".to_owned()));
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    Some(html! {
        <div class="inspect trail" data-transaction={order.name.clone()}>
            <div class="inspect-title">
                <h3>{ order.name.clone() }</h3>
                <span class="remark">{ state }</span>
                <button
                    class="icon-button"
                    aria-label={tr!(page.language, "Clear selection")}
                    onclick={page.on::<MouseEvent>(Action::System(Sight::Order(id)))}
                >
                    { icon(paths::CLOSE) }
                </button>
            </div>
            <dl class="facts words">{ for facts.map(fact) }</dl>
            <dl class="facts words">{ for Stage::ALL.map(stage) }</dl>
        </div>
    })
}
