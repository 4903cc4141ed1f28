//! The controls of a lie: who hears which copy, which edit the liar makes, and a write for a copy.

use lockstep_core::lab::view::LiarView;
use lockstep_core::lab::{Choice, Names};
use lockstep_core::sim::liar::Edit;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use super::{KEY, Sides, VALUES, copy_without_client, numbered, selected, sides};
use crate::player::interventions::Action;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::sending;
use crate::shared::words::liars::{COPIES, copy_name};
use crate::shared::words::{Language, say, sentences, tr};

/// Draws the controls that change a lie, folded away.
pub(crate) fn controls(run: &Run, page: &Page<Action>, liar: &LiarView) -> Html {
    let (language, names, node) = (page.language, run.session.names(), liar.node);
    let sides = sides(names, liar).map(|sides| {
        let change = page.dispatch.reform(move |sides| Action::Lie(Choice::Twin { node, sides }));
        side_switches(language, names, node, &sides, &change)
    });
    let edits = run.scene.lab.edits();
    html! {
        <details class="lie-controls">
            <summary>{ tr!(language, "Change the lie") }</summary>
            { sides.unwrap_or_default() }
            if !edits.is_empty() {
                { edit_switches(page, names, liar, edits) }
            }
        </details>
    }
}

/// Draws a row of peers for each copy. A peer can be switched on in both rows, or in neither.
fn side_switches(
    language: Language,
    names: Names,
    liar: NodeId,
    sides: &Sides,
    change: &Callback<Sides>,
) -> Html {
    let row = |copy: usize| {
        let (name, before) = (copy_name(names.name(liar), copy), sides.clone());
        let change = change.reform(move |side| {
            let mut sides = before.clone();
            sides[copy] = side;
            sides
        });
        let label = say!(language, "{name} talks to");
        switches(label, Some(COPIES[copy]), peers(names, (liar, NodeId(0)), &sides[copy], &change))
    };
    html! { <>{ row(0) }{ row(1) }</> }
}

/// Draws a switch for each edit and, while one is on, a switch for each receiver.
fn edit_switches(page: &Page<Action>, names: Names, liar: &LiarView, edits: &[Edit]) -> Html {
    let (language, node, towards) = (page.language, liar.node, numbered(names, &liar.towards));
    let current = liar.edit.filter(|_| !towards.is_empty());
    let tamper = move |edit, towards| Action::Lie(Choice::Tamper { node, edit, towards });
    let option = |edit: &Edit| {
        let receivers = match current {
            Some(current) if current == *edit => Vec::new(),
            _ if *edit == Edit::Censor => vec![NodeId(names.servers)],
            None | Some(Edit::Censor) => others(names, node).collect(),
            Some(_) => towards.clone(),
        };
        let onclick = page.on(tamper(*edit, receivers));
        switch(language.edit(*edit), current == Some(*edit), onclick)
    };
    let label = say!(language, "Altered messages");
    let receivers = current.map(|edit| {
        let change = page.dispatch.reform(move |towards| tamper(edit, towards));
        let (label, first) = match edit {
            Edit::Censor => (say!(language, "Ignored"), NodeId(names.servers)),
            _ => (say!(language, "Sent to"), NodeId(0)),
        };
        switches(label, None, peers(names, (node, first), &towards, &change))
    });
    let options = switches(label, None, edits.iter().map(option).collect());
    html! { <>{ options }{ receivers.unwrap_or_default() }</> }
}

/// Draws a switch for each of a liar's peers from `first` on. `change` gets the peers that are
/// then on.
fn peers(
    names: Names,
    (liar, first): (NodeId, NodeId),
    on: &[NodeId],
    change: &Callback<Vec<NodeId>>,
) -> Html {
    let peer = |peer: NodeId| {
        let toggled = others(names, liar).filter(|other| on.contains(other) != (*other == peer));
        let toggled: Vec<NodeId> = toggled.collect();
        let onclick = sending(change, toggled);
        switch(&names.name(peer).to_string(), on.contains(&peer), onclick)
    };
    others(names, liar).filter(|other| *other >= first).map(peer).collect()
}

fn others(names: Names, liar: NodeId) -> impl Iterator<Item = NodeId> {
    (0..names.count()).map(NodeId).filter(move |node| *node != liar)
}

/// Draws a labelled row of switches, in the colour of a copy if it is about one.
fn switches(label: String, copy: Option<&'static str>, switches: Html) -> Html {
    html! {
        <div class="lie-switches" data-copy={copy} role="group" aria-label={label.clone()}>
            <span aria-hidden="true">{ label }</span>
            <div>{ switches }</div>
        </div>
    }
}

fn switch(label: &str, is_on: bool, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button key={label} type="button" class="button" aria-pressed={is_on.to_string()} {onclick}>
            { label }
        </button>
    }
}

/// Draws the button that sends a write to one copy.
pub(crate) fn write_button(page: &Page<Action>, liar: &LiarView, copy: usize) -> Html {
    let (name, value) = (copy_name(liar.name, copy), VALUES[copy]);
    let label = say!(page.language, "Send {KEY} = {value} to {name}");
    html! {
        <button class="button" onclick={page.on::<MouseEvent>(Action::WriteTo(liar.node, copy))}>
            { label }
        </button>
    }
}

/// Draws the write button for a copy of the selected liar that has no client, if there is one.
pub(crate) fn missing_write(run: &Run, page: &Page<Action>) -> Option<Html> {
    let liar = selected(run)?;
    Some(write_button(page, liar, copy_without_client(run, liar)?))
}

/// Says who lies and how, and what is still needed to set the copies apart. Returns `None` if no
/// server lies.
pub(crate) fn remark(run: &Run, language: Language) -> Option<String> {
    let view = &run.scene.view;
    let liar = view.liars.last()?;
    let hint = match copy_without_client(run, liar) {
        Some(copy) if selected(run).is_some_and(|it| it.node == liar.node) => {
            let copy = copy_name(liar.name, copy);
            say!(language, "{copy} has no client: send it a write.")
        }
        Some(copy) => {
            let (copy, liar) = (copy_name(liar.name, copy), liar.name);
            say!(language, "{copy} has no client: select {liar} to send it a write.")
        }
        None if liar.sides.is_none() || !view.clients.is_empty() => String::new(),
        None if run.session.config().asks_store() => {
            say!(language, "Without clients, the copies get no commands to disagree on.")
        }
        None => say!(language, "Send each side a different request."),
    };
    Some(sentences([language.lies(&view.liars), hint]))
}
