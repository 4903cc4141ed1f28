//! The side panel: a node with all its layers, and the shop's books.

use lockstep_core::lab::Lab;
use lockstep_core::lab::LabView;
use lockstep_core::labs::system::view::{ItemView, OrderView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs;
use crate::labs::system::own;
use crate::labs::system::view::order::button;
use crate::labs::{Action, Shown};
use crate::shared::ui::Page;
use crate::shared::words::{Language, Text, text, tr};
use crate::tools::branches::figures::Figure;

/// What each layer knows of a node: the first as in its lab, the others folded. `first`: what
/// stands first instead.
pub(crate) fn inside(
    shown: &Shown<'_>,
    page: &Page<Action>,
    node: NodeId,
    first: Option<Html>,
) -> Html {
    let of_layer = |lab: &Lab| Some((*lab, labs::page(*lab).inspect(shown, page, node)?));
    let mut layers = Lab::System.layers().iter().filter_map(of_layer);
    let first = first.or_else(|| Some(layers.next()?.1));
    let folded = |(lab, inside): (Lab, Html)| {
        html! {
            <details class="layer-inside">
                <summary>{ page.language.lab(lab) }</summary>
                { inside }
            </details>
        }
    };
    first.into_iter().chain(layers.map(folded)).collect()
}

/// How much of each item is sold, and the figures of all layers.
pub(crate) fn all_figures(language: Language, view: &LabView) -> Vec<Figure> {
    let sold = |item: &ItemView| {
        (language.with_label(&item.name, &tr!(language, "Sold")), item.sold.to_string())
    };
    let of_layer = |lab: &Lab| {
        let figures = labs::page(*lab).figures(language, view).into_iter();
        let layer = language.lab(*lab);
        figures.map(move |(name, value)| (format!("{layer} · {name}"), value))
    };
    let stock = own(view).shop.stock.iter().map(sold);
    stock.chain(Lab::System.layers().iter().flat_map(of_layer)).collect()
}

/// What is in stock, and what became of the last orders.
pub(crate) fn shop(shown: &Shown<'_>, page: &Page<Action>) -> Html {
    let (language, shop) = (page.language, &own(&shown.run.scene.view).shop);
    let item = |item: &ItemView| {
        [
            item.name.clone(),
            item.line.clone(),
            item.price.to_string(),
            format!("{} / {}", item.sold, item.pieces),
        ]
        .map(Html::from)
    };
    let order = |order: &OrderView| {
        [
            button(shown, page, order),
            order.item.clone().unwrap_or_default().into(),
            order.price.map(|price| price.to_string()).unwrap_or_default().into(),
            language.order_state(order).1.into(),
        ]
    };
    let orders = shop.orders.iter().map(order).collect();
    let item_heads = [text!("Item"), text!("Cache line"), text!("Price"), text!("Sold")];
    let order_heads = [
        text!("Order", context = "noun: a purchase"),
        text!("Item"),
        text!("Price"),
        text!("State"),
    ];
    html! {
        <div class="books">
            { table(language, item_heads, shop.stock.iter().map(item).collect()) }
            { table(language, order_heads, orders) }
            <p class="hint">
                { tr!(
                    language,
                    "Use Script to place an order, and select the order's name to follow it. To \
                     change a price, write to its line in Cache.",
                ) }
            </p>
        </div>
    }
}

fn table(language: Language, heads: [Text; 4], rows: Vec<[Html; 4]>) -> Html {
    let head = |word| html! { <th scope="col">{ language.translate(word) }</th> };
    let cell = |content: Html| html! { <td>{ content }</td> };
    let row = |cells: [Html; 4]| html! { <tr>{ for cells.map(cell) }</tr> };
    html! {
        <table class="peers">
            <thead><tr>{ for heads.map(head) }</tr></thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
