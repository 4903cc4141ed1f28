//! The foot of the picture: where an order's time went, and what it waits for now.
//!
//! Below the table, each stage is a bar. Below a layer in a story there is only text, which relates
//! that layer to the shop.

use lockstep_core::lab::Lab;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;
use yew::prelude::*;

use crate::labs::Shown;
use crate::labs::system::geometry::{self, LINE};
use crate::labs::system::view::table::{rectangle, text};
use crate::labs::system::{orders, own};
use crate::shared::geometry::{Area, Form};
use crate::shared::words::number::{fraction, tenths};
use crate::shared::words::{Language, say, tr};

/// The height of a bar, and the least width of one that is not empty.
const BAR: f64 = 8.0;
/// The gap between the columns of two stages.
const GAP: f64 = 8.0;

/// Draws the footer, if the layout has room for one.
pub(crate) fn footer(shown: &Shown<'_>) -> Html {
    let (scene, language) = (&shown.run.scene, shown.language);
    let Some(area) = geometry::footer(&scene.layout) else { return Html::default() };
    let (layer, order) = (scene.layout.lab, orders::featured(shown));
    let below = |lines: f64| Area { top: area.top + lines * LINE, ..area };
    let content = match order {
        _ if layer != Lab::System => {
            let key = language.layer_key(layer, own(&scene.view));
            let status = order.map(|order| status(shown, order, below(1.0))).unwrap_or_default();
            html! { <>{ text("minor", area.left, area.top + 13.0, &key) }{ status }</> }
        }
        Some(order) => {
            let is_wide = scene.layout.form == Form::Wide;
            let bars = bars(shown, order, below(if is_wide { 1.0 } else { 2.0 }), is_wide);
            html! { <>{ status(shown, order, area) }{ bars }</> }
        }
        None if scene.layout.told => Html::default(),
        None => text("minor", area.left, area.top + 13.0, hint(language)),
    };
    // On a phone the store's card has no room for the stock, but the line of a cause may be free.
    let is_free = order.is_none_or(|order| language.order_cause(&scene.view, order).is_none());
    let stock = (layer == Lab::System && scene.layout.form == Form::Narrow && is_free).then(|| {
        text("minor", area.left, area.top + LINE + 13.0, &language.stock(own(&scene.view)))
    });
    html! { <g class="system order-footer">{ content }<g>{ for stock }</g></g> }
}

fn hint(language: Language) -> &'static str {
    tr!(language, "Place an order to see where its time goes.")
}

/// Draws an order's name, its state and the cause of its wait. On a phone the cause has a line of
/// its own.
fn status(shown: &Shown<'_>, order: &OrderView, area: Area) -> Html {
    let (scene, language) = (&shown.run.scene, shown.language);
    let (tone, state) = language.order_state(order);
    let cause = language.order_cause(&scene.view, order);
    let is_wide = scene.layout.form == Form::Wide;
    let (beside, beneath) = match cause {
        Some(cause) if is_wide => (say!(language, "{state}: {cause}"), None),
        Some(cause) => (say!(language, "{state}:"), Some(cause)),
        None => (state, None),
    };
    html! {
        <g class="order-status">
            <text class="label" x={tenths(area.left)} y={tenths(area.top + 13.0)}>
                { format!("{} · ", language.order_title(order)) }
                <tspan class={tone}>{ format!("{beside} ") }</tspan>
            </text>
            if let Some(cause) = beneath {
                { text(tone, area.left, area.top + LINE + 13.0, &cause) }
            }
        </g>
    }
}

/// Draws a column for each stage. Its bar shows the stage's share of the order's time so far.
fn bars(shown: &Shown<'_>, order: &OrderView, area: Area, is_wide: bool) -> Html {
    let language = shown.language;
    let spent_us = order.timing.spent_us(shown.run.scene.view.time_us);
    let total_us = spent_us.iter().sum();
    let bar = |(nth, stage): (u8, Stage)| {
        let column = Area { width: area.width + GAP, ..area }.column(nth, 5);
        let (time_us, is_current) = (spent_us[stage as usize], order.timing.stage == Some(stage));
        // A cache hit takes no time.
        let is_reached =
            time_us > 0 || is_current || stage == Stage::Price && order.price.is_some();
        let name = language.order_stage(stage);
        let time = if is_reached { language.duration(time_us) } else { "–".to_owned() };
        let time_top = if is_wide { area.top } else { area.top + LINE };
        let track = Area::new(column.left, time_top + LINE, column.width - GAP, BAR);
        let width = (track.width * fraction(0, total_us, time_us)).max(BAR / 2.0);
        let label = if is_wide { format!("{name} {time}") } else { name.to_owned() };
        let bar = Area { width: if is_reached { width } else { 0.0 }, ..track };
        html! {
            <g key={nth} class={classes!("order-stage", is_current.then_some("busy"))}>
                { text("", track.left, area.top + 13.0, &label) }
                if !is_wide {
                    { text("", track.left, time_top + 13.0, &time) }
                }
                { rectangle("order-track", track) }
                { rectangle("order-bar", bar) }
            </g>
        }
    };
    html! { <g>{ for (0..).zip(Stage::ALL).map(bar) }</g> }
}
