//! A client of the lock manager, the vault, the collector, or a table, from the inside.

use lockstep_core::check::LaneState;
use lockstep_core::lab::NodeName;
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::locks::operation_outcome::Turn;
use lockstep_core::labs::locks::protocol::client::ClientStatus;
use lockstep_core::labs::locks::view::{
    BeliefView, CollectorView, EdgeView, LockerView, ResourceView, ShelfView, VaultView,
};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::locks::view::{card, held_lock, mode_name};
use crate::labs::{Action, Shown, timers};
use crate::shared::run;
use crate::shared::run::Play;
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::{Text, say, text, tr};
use crate::tools::inspect::view as inspect;

/// A client, the vault or the collector.
pub(crate) fn of_node(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    node: NodeId,
) -> Option<Html> {
    if let Some(client) = locks.clients.iter().find(|client| client.node == node) {
        return Some(of_client(shown, page, locks, client));
    }
    if locks.vault.node == node {
        return Some(of_vault(page, &locks.vault));
    }
    let collector = locks.collector.as_ref().filter(|one| one.node == node)?;
    Some(of_collector(shown, page, locks, collector))
}

/// What a lane says of who is up, or not.
const fn condition(up: bool, paused: bool, else_: LaneState) -> LaneState {
    match (up, paused) {
        (false, _) => LaneState::Down,
        (_, true) => LaneState::Paused,
        _ => else_,
    }
}

/// A line of facts: a name in words, and a value.
fn fact(page: &Page<Action>, word: Text, value: String) -> Html {
    let name = page.language.translate(word);
    html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
}

fn of_client(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    client: &LockerView,
) -> Html {
    let state = condition(
        client.up,
        client.paused,
        match client.doing {
            ClientStatus::Waiting => LaneState::Waiting,
            ClientStatus::BackingOff => LaneState::BackingOff,
            _ if !client.holds.is_empty() => LaneState::Holding,
            _ => LaneState::Client,
        },
    );
    let now_us = shown.run.scene.view.time_us;
    let sessions: Vec<String> = client
        .sessions
        .iter()
        .map(|(session, open)| format!("{session}{}", if *open { "" } else { " –" }))
        .collect();
    let targets: Vec<String> = client.targets.iter().map(ToString::to_string).collect();
    let mut facts = Vec::new();
    if client.transaction > 0 {
        let LockerView { transaction, attempt, .. } = client;
        let text = say!(page.language, "{transaction} · attempt {attempt}");
        facts.push(fact(page, text!("transaction"), text));
    }
    facts.push(fact(page, text!("session"), sessions.join(" · ")));
    if let Some(waits) = &client.waits {
        let ahead = waits
            .ahead
            .map(|ahead| say!(page.language, "{ahead} ahead", context = "clients in a queue"));
        let since = page.language.duration(now_us.saturating_sub(waits.since_us));
        let lock = format!("{} {}", waits.resource, mode_name(page.language, waits.mode));
        let text = [lock].into_iter().chain(ahead).chain([since]).collect::<Vec<_>>().join(" · ");
        facts.push(fact(page, text!("waits for"), text));
    }
    if let Some(mishap) = &client.mishap {
        let text = format!(
            "{} · {} s",
            page.language.mishap(mishap.why),
            page.language.seconds(mishap.at_us)
        );
        facts.push(fact(page, text!("last failure"), text));
    }
    if client.queued > 0 {
        facts.push(fact(page, text!("queued scripts"), client.queued.to_string()));
    }
    let target = tr!(page.language, "sends to");
    facts.push(
        html! { <div key="target"><dt>{ target }</dt><dd>{ targets.join(" · ") }</dd></div> },
    );
    html! {
        <div class="inspect">
            { inspect::title(
                page,
                state_icon(state),
                client.name.to_string(),
                card::doing(page.language, client),
            ) }
            { script(page, client) }
            { held(page, client) }
            { operation_outcome(shown, page, client.name) }
            <dl class="facts words">{ for facts }</dl>
            { waits_for(page, locks, client.name) }
            { timers(shown.run, page, client.node) }
        </div>
    }
}

/// Its script, with the step that it is at.
fn script(page: &Page<Action>, client: &LockerView) -> Html {
    let at = usize::try_from(client.step).unwrap_or(usize::MAX);
    let ends = matches!(
        client.doing,
        ClientStatus::LettingGo | ClientStatus::BackingOff | ClientStatus::Resting
    );
    let step = |(nth, step): (usize, &String)| {
        let class = match nth.cmp(&at) {
            std::cmp::Ordering::Less => "passed",
            std::cmp::Ordering::Equal if ends => "passed",
            std::cmp::Ordering::Equal => "now",
            std::cmp::Ordering::Greater => "ahead",
        };
        let current = (class == "now").then_some("step");
        let failed = client.mishap.as_ref().filter(|mishap| {
            let same = (mishap.transaction, mishap.attempt) == (client.transaction, client.attempt);
            same && mishap.step == nth as u64
        });
        html! {
            <li key={nth} {class} aria-current={current}>
                <code>{ step }</code>
                if let Some(mishap) = failed {
                    <span class="bad">{ format!("✕ {}", page.language.mishap(mishap.why)) }</span>
                }
            </li>
        }
    };
    let none = client.script.is_empty();
    html! {
        <div class="lock-script">
            <h3 class="section">{ tr!(page.language, "Script") }</h3>
            if none {
                <p class="nothing">{ tr!(page.language, "nothing") }</p>
            }
            <ol>{ for client.script.iter().enumerate().map(step) }</ol>
        </div>
    }
}

/// What it believes to hold.
fn held(page: &Page<Action>, client: &LockerView) -> Html {
    let item = |held: &BeliefView| {
        let text = held_lock(page.language, &held.resource, held.mode, held.token);
        let class = if held.valid { "valid" } else { "void" };
        html! {
            <li key={held.resource.clone()} {class}>
                <span class="pill-text">{ text }</span>
                if !held.valid {
                    <span class="bad">{ format!("✕ {}", tr!(page.language, "stale")) }</span>
                }
            </li>
        }
    };
    html! {
        <div class="lock-held">
            <h3 class="section">{ tr!(page.language, "Thinks it holds") }</h3>
            if client.holds.is_empty() {
                <p class="nothing">{ tr!(page.language, "nothing") }</p>
            }
            <ul>{ for client.holds.iter().map(item) }</ul>
        </div>
    }
}

/// What became of what it wanted in its last transaction, and ways there.
fn operation_outcome(shown: &Shown<'_>, page: &Page<Action>, client: NodeName) -> Html {
    let turns = shown.run.session.lock_outcome(client);
    let item = |(place, turn): (usize, &Turn)| {
        let go = run::Action::Play(Play::Seek(turn.at_us));
        html! {
            <li key={place}>
                <button class="plain" onclick={page.act::<MouseEvent>(go)}>
                    <span class="when">{ page.language.seconds(turn.at_us) }</span>
                    { page.language.lock_became(&turn.became) }
                </button>
            </li>
        }
    };
    if turns.is_empty() {
        return Html::default();
    }
    html! {
        <div class="fate">
            <h3 class="section">{ page.language.its_locks() }</h3>
            <ol>{ for turns.iter().enumerate().map(item) }</ol>
        </div>
    }
}

/// For whom it waits.
fn waits_for(page: &Page<Action>, locks: &LocksView, client: NodeName) -> Html {
    let own = locks.edges.iter().filter(|edge| edge.from == client);
    let text = |edge: &EdgeView| {
        let word = if edge.soft { text!("queued behind") } else { text!("waits for a holder") };
        let lit = edge.on_cycle.then_some("bad");
        let arrow = if edge.soft { "⇢" } else { "→" };
        html! {
            <li key={format!("{}{}", edge.to, edge.soft)} class={classes!(lit)}>
                { format!("{arrow} {} · {}", edge.to, page.language.translate(word)) }
            </li>
        }
    };
    html! { <ul class="waits-for">{ for own.map(text) }</ul> }
}

fn of_vault(page: &Page<Action>, vault: &VaultView) -> Html {
    let state = condition(vault.up, vault.paused, LaneState::Serving);
    let fencing = if vault.fencing { text!("fencing on") } else { text!("fencing off") };
    let row = |shelf: &ShelfView| {
        let lost = (shelf.lost > 0).then_some("bad");
        html! {
            <tr key={shelf.resource.clone()}>
                <th scope="row">{ &shelf.resource }</th>
                <td>{ shelf.value }</td>
                <td>{ shelf.writes }</td>
                <td class={classes!(lost)}>{ shelf.lost }</td>
                <td>{ format!("#{}", shelf.seen) }</td>
                <td>{ format!("#{}", shelf.told) }</td>
            </tr>
        }
    };
    let heads = [
        text!("Resource"),
        text!("value"),
        text!("writes", context = "number of writes"),
        text!("lost", context = "number of lost updates"),
        text!("seen", context = "highest token"),
        text!("announced", context = "highest token"),
    ];
    let accepted = text!("accepted", context = "operations at the fenced store");
    let refused = text!("refused", context = "operations at the fenced store");
    html! {
        <div class="inspect">
            { inspect::title(
                page,
                state_icon(state),
                tr!(page.language, "Fenced store").to_owned(),
                page.language.translate(fencing),
            ) }
            <table class="peers figures">
                <thead>
                    <tr>{ for heads.into_iter().map(|head| th(page, head)) }</tr>
                </thead>
                <tbody>{ for vault.shelves.iter().map(row) }</tbody>
            </table>
            <dl class="facts words">
                { fact(page, accepted, vault.accepted.to_string()) }
                { fact(page, refused, vault.refused.to_string()) }
            </dl>
        </div>
    }
}

/// The head of a column.
pub(crate) fn th(page: &Page<Action>, word: Text) -> Html {
    let text = page.language.translate(word);
    html! { <th key={text} scope="col">{ text }</th> }
}

fn of_collector(
    shown: &Shown<'_>,
    page: &Page<Action>,
    locks: &LocksView,
    collector: &CollectorView,
) -> Html {
    let now_us = shown.run.scene.view.time_us;
    let state = condition(collector.up, collector.paused, LaneState::Serving);
    let item = |(nth, (at_us, edges)): (usize, &(Option<u64>, Vec<EdgeView>))| {
        let age = at_us.map_or_else(
            || tr!(page.language, "never").to_owned(),
            |at_us| page.language.duration(now_us.saturating_sub(at_us)),
        );
        let server =
            locks.tables.get(nth).map_or_else(String::new, |table| table.server.to_string());
        let arrow = |edge: &EdgeView| {
            format!("{}{}{}", edge.from, if edge.soft { "⇢" } else { "→" }, edge.to)
        };
        let edges = edges.iter().map(arrow).collect::<Vec<_>>().join(" ");
        let name = say!(page.language, "graph of {server}");
        html! {
            <div key={nth}>
                <dt>{ name }</dt>
                <dd>{ if edges.is_empty() { "–".to_owned() } else { edges } }</dd>
                <dd class="remark">{ age }</dd>
            </div>
        }
    };
    html! {
        <div class="inspect">
            { inspect::title(
                page,
                state_icon(state),
                tr!(page.language, "collector").to_owned(),
                "",
            ) }
            <dl class="facts three words">
                { for collector.gathered.iter().enumerate().map(item) }
                { fact(page, text!("Aborts by cause"), collector.found.to_string()) }
            </dl>
        </div>
    }
}

/// The table of a server's cluster.
pub(crate) fn of_table(page: &Page<Action>, locks: &LocksView, server: NodeName) -> Html {
    let group = locks.tables.iter().position(|table| table.servers.contains(&server));
    let of_group = |one: &&ResourceView| Some(usize::from(one.group)) == group;
    let row = |one: &ResourceView| {
        let holders = one
            .holders
            .iter()
            .map(|held| held_lock(page.language, held.client, held.mode, held.token));
        let queue = one.queue.iter().map(|waiter| {
            format!(
                "{} {}{}",
                waiter.client,
                mode_name(page.language, waiter.mode),
                if waiter.upgrade {
                    page.language.with_aside("", &tr!(page.language, "upgrade"))
                } else {
                    String::new()
                }
            )
        });
        let (holders, queue): (Vec<_>, Vec<_>) = (holders.collect(), queue.collect());
        html! {
            <tr key={one.name.clone()}>
                <th scope="row">{ &one.name }</th>
                <td>{ page.language.enumerated(&holders) }</td>
                <td>{ page.language.enumerated(&queue) }</td>
            </tr>
        }
    };
    let heads = [text!("Resource"), text!("Held by"), text!("Waiting, in order")];
    html! {
        <table class="peers figures left">
            <thead><tr>{ for heads.into_iter().map(|head| th(page, head)) }</tr></thead>
            <tbody>{ for locks.resources.iter().filter(of_group).map(row) }</tbody>
        </table>
    }
}
