//! The side panel: a node with all its layers, and the shop's books.

use lockstep_core::lab::Lab;
use lockstep_core::lab::system::view::{ItemView, OrderView, ShopView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs;
use crate::labs::system::words::SystemWord;
use crate::labs::{Action, Shown};
use crate::ui::Page;
use crate::words::Language;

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

/// What is in stock, and what became of the last orders.
pub(crate) fn shop(language: Language, shop: &ShopView) -> Html {
    use SystemWord::{Item, Line, Order, Price, Sold, State};
    let item = |item: &ItemView| {
        [
            item.name.clone(),
            item.line.clone(),
            item.price.to_string(),
            format!("{} / {}", item.sold, item.pieces),
        ]
    };
    let order = |order: &OrderView| {
        [
            order.name.clone(),
            order.item.clone().unwrap_or_default(),
            order.price.map(|price| price.to_string()).unwrap_or_default(),
            language.order_state(order).1,
        ]
    };
    let orders = shop.orders.iter().map(order).collect();
    html! {
        <div class="books">
            { table(language, [Item, Line, Price, Sold], shop.stock.iter().map(item).collect()) }
            { table(language, [Order, Item, Price, State], orders) }
            <p class="hint">{ language.system(SystemWord::HowToOrder) }</p>
        </div>
    }
}

fn table(language: Language, heads: [SystemWord; 4], rows: Vec<[String; 4]>) -> Html {
    let head = |word| html! { <th scope="col">{ language.system(word) }</th> };
    let cell = |text: String| html! { <td>{ text }</td> };
    let row = |cells: [String; 4]| html! { <tr>{ for cells.map(cell) }</tr> };
    html! {
        <table class="peers">
            <thead><tr>{ for heads.map(head) }</tr></thead>
            <tbody>{ for rows.into_iter().map(row) }</tbody>
        </table>
    }
}
