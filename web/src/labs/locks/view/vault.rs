//! What the locks protect, and the collector.

use std::rc::Rc;

use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::protocol::client::transaction::Why;
use lockstep_core::labs::locks::protocol::payload::Verdict;
use lockstep_core::labs::locks::view::{CollectorView, RefusalView, ShelfView, VaultView};
use yew::prelude::*;

use crate::labs::Action;
use crate::player::stage::drawn::{fitted, letters, shortened};
use crate::player::stage::message::translate;
use crate::shared::geometry::{Layout, Point};
use crate::shared::run;
use crate::shared::ui::Page;
use crate::shared::words::number::{real, tenths};
use crate::shared::words::{Language, columns, say, text, tr};

/// The vault, selected or not, part of an intervention or not.
pub(crate) fn card(
    page: &Page<Action>,
    vault: &VaultView,
    layout: Rc<Layout>,
    counts_sales: bool,
    flags: (bool, bool),
) -> Html {
    let (selected, armed) = flags;
    let (page, vault) = (page.clone(), vault.clone());
    html! { <VaultCard key="vault" {page} {vault} {layout} {counts_sales} {selected} {armed} /> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct Props {
    page: Page<Action>,
    vault: VaultView,
    layout: Rc<Layout>,
    /// Whether a value is the number of items sold, as in the whole system's shop.
    counts_sales: bool,
    selected: bool,
    armed: bool,
}

/// The vault: a shelf for each thing that can be locked.
#[component]
fn VaultCard(props: &Props) -> Html {
    let Props { page, vault, layout, counts_sales, selected, armed } = props;
    let Some(places) = layout.locks() else { return Html::default() };
    let area = places.vault;
    let fencing = page.language.translate(if vault.fencing {
        text!("fencing on")
    } else {
        text!("fencing off")
    });
    let state = match (vault.up, vault.paused) {
        (false, _) => Some(("down", tr!(page.language, "down"))),
        (_, true) => Some(("paused", tr!(page.language, "paused"))),
        _ => None,
    };
    let refusal = vault.refusal.filter(|_| vault.fencing && state.is_none());
    let (status_class, status) = match refusal {
        Some(refusal) => ("fencing refusal", refused(page.language, refusal)),
        None => ("fencing", state.map_or(fencing, |(_, state)| state).to_owned()),
    };
    let status_at = Point::new(area.left + area.width - 12.0, area.top + 18.0);
    let unfenced = (!vault.fencing).then_some("unfenced");
    let lost: u64 = vault.shelves.iter().map(|shelf| shelf.lost).sum();
    let loses = (lost > 0 || refusal.is_some()).then_some("alarming");
    let flags = classes!(selected.then_some("selected"), armed.then_some("armed"), loses);
    let class = classes!("client", "vault", state.map(|(class, _)| class), unfenced, flags);
    let name = tr!(page.language, "Store", context = "noun: the fenced store");
    let width = (area.width - 16.0) / real(vault.shelves.len().max(1) as u64);
    let shelf = |(nth, one): (u32, &ShelfView)| {
        let left = area.left + 12.0 + width * f64::from(nth);
        shelf(page, one, *counts_sales, [left, area.top, width])
    };
    html! {
        <g
            {class}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node="vault"
            onclick={page.act::<MouseEvent>(run::Action::Touch(vault.node))}
            onkeydown={page.act_on_key(run::Action::Touch(vault.node))}
        >
            <rect
                class="body"
                x={tenths(area.left)}
                y={tenths(area.top)}
                width={tenths(area.width)}
                height={tenths(area.height)}
                rx="8"
            />
            <text class="name" x={tenths(area.left + 12.0)} y={tenths(area.top + 18.0)}>
                { format!("{name} ") }
            </text>
            { fitted(status_class, status_at, &status, area.width - 130.0) }
            <g>{ for (0..).zip(&vault.shelves).map(shelf) }</g>
        </g>
    }
}

/// Says whose access the store refused, and why.
pub(crate) fn refused(language: Language, refusal: RefusalView) -> String {
    let RefusalView { client, token, verdict } = refusal;
    let why = match verdict {
        Verdict::Stale { seen } if token < seen => {
            say!(language, "token {token} < {seen}")
        }
        _ => language.mishap(Why::Judged(verdict)).to_owned(),
    };
    say!(language, "✕ refused {client}: {why}")
}

/// Draws one resource: its value, and its lost updates or else the highest token seen.
fn shelf(
    page: &Page<Action>,
    one: &ShelfView,
    is_sales: bool,
    [left, top, width]: [f64; 3],
) -> Html {
    let (language, room, ShelfView { seen, lost, .. }) = (page.language, width - 8.0, one);
    let (full, short) = match (lost, seen) {
        (0, 0) => (tr!(language, "no token seen").to_owned(), "–".to_owned()),
        (0, _) => (say!(language, "highest token seen: {seen}"), say!(language, "token {seen}")),
        _ => (
            language.updates_lost(*lost),
            say!(language, "{lost} lost", context = "number of lost updates"),
        ),
    };
    let remark = if columns(&full) > letters(room * 1.15) { short } else { full };
    let name = shortened(&one.resource, letters(room).saturating_sub(1));
    let is_long = name.chars().count() + 5 > letters(room);
    let value = match (is_sales, one.value) {
        (true, count) => say!(language, "{name}: {count} sold"),
        (false, value) if is_long => format!("{name}={value}"),
        (false, value) => format!("{name} = {value}"),
    };
    let class = if *lost > 0 { "tokens lost" } else { "tokens" };
    html! {
        <g key={one.resource.clone()} class="shelf">
            { fitted("value", Point::new(left, top + 36.0), &value, room) }
            { fitted(class, Point::new(left, top + 52.0), &remark, room) }
        </g>
    }
}

/// The collector, selected or not, part of an intervention or not.
pub(crate) fn collector(
    page: &Page<Action>,
    one: &CollectorView,
    layout: Rc<Layout>,
    flags: (bool, bool),
) -> Html {
    let (selected, armed) = flags;
    let (up, paused, node) = (one.up, one.paused, one.node);
    let edges = one.gathered.iter().map(|(_, edges)| edges.len() as u64).sum::<u64>();
    html! {
        <CollectorCard
            key="collector"
            page={page.clone()}
            {up}
            {paused}
            number={node.0}
            {edges}
            {layout}
            {selected}
            {armed}
        />
    }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct CollectorProps {
    page: Page<Action>,
    up: bool,
    paused: bool,
    number: u8,
    edges: u64,
    layout: Rc<Layout>,
    selected: bool,
    armed: bool,
}

/// The collector: how many edges it knows of.
#[component]
fn CollectorCard(props: &CollectorProps) -> Html {
    let CollectorProps { page, up, paused, number, edges, layout, selected, armed } = props;
    let node = lockstep_core::sim::process::NodeId(*number);
    let state = match (up, paused) {
        (false, _) => Some("down"),
        (_, true) => Some("paused"),
        _ => None,
    };
    let flags = classes!(selected.then_some("selected"), armed.then_some("armed"));
    let word = tr!(page.language, "collector");
    let status = say!(page.language, "edges: {edges}", context = "of a graph");
    html! {
        <g
            class={classes!("client", "collector", state, flags)}
            transform={translate(layout.place(node.index()))}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={NodeName::Collector.to_string()}
            onclick={page.act::<MouseEvent>(run::Action::Touch(node))}
            onkeydown={page.act_on_key(run::Action::Touch(node))}
        >
            <rect class="body" x="-46" y="-18" width="92" height="36" rx="8" />
            <text class="name" x="0" y="-2">{ format!("{word} ") }</text>
            <text class="status" x="0" y="12">
                { format!("{status} ") }
            </text>
        </g>
    }
}
