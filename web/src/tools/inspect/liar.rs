//! The inspector's section about a server that lies: its two copies side by side, and its controls.

use lockstep_core::lab::view::{LiarView, ServerView};
use lockstep_core::lab::{Choice, NodeName};
use yew::prelude::*;

use crate::player::interventions::Action;
use crate::player::interventions::lie::view::{controls, write_button};
use crate::player::stage::liars::declared_copies;
use crate::player::stage::server::{command, state};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::liars::{COPIES, copy_name};
use crate::shared::words::{Language, say, tr, words};

/// The number of entries that are shown from the end of a Raft log.
const LAST_ENTRIES: usize = 3;
/// The placeholder for a missing value. A row with only placeholders is omitted.
const NO_VALUE: &str = "—";

/// The labels and values that describe one copy.
type Facts = Vec<(&'static str, String)>;

pub(crate) fn section(run: &Run, page: &Page<Action>, liar: &LiarView) -> Html {
    let (language, name) = (page.language, liar.name);
    let can_write = liar.sides.is_some() && !run.scene.view.clients.is_empty();
    let edit = liar.edit.filter(|_| !liar.towards.is_empty());
    let stop = page.on::<MouseEvent>(Action::Lie(Choice::StopLying(liar.node)));
    html! {
        <section class="lie">
            <header>
                <h3>{ say!(language, "{name} is lying") }</h3>
                <button class="button small" onclick={stop}>{ language.lie_button(true) }</button>
            </header>
            if let Some(sides) = &liar.sides {
                { comparison(run, language, liar, sides) }
            }
            if let Some(edit) = edit {
                <p>{ language.tamper(name, edit, &liar.towards) }</p>
            }
            if can_write {
                <div class="dialog-tools">
                    { write_button(page, liar, 0) }
                    { write_button(page, liar, 1) }
                </div>
            }
            { controls(run, page, liar) }
            if liar.sides.is_some() {
                <p class="meaning">{ explanation(language, name) }</p>
            }
        </section>
    }
}

fn explanation(language: Language, liar: NodeName) -> String {
    let first = copy_name(liar, 0);
    say!(
        language,
        "Each copy follows the protocol and calls itself {liar}. The details below are {first}'s.",
    )
}

/// Draws a table with a column for each copy, and highlights the rows that differ.
fn comparison(run: &Run, language: Language, liar: &LiarView, sides: &[Vec<NodeName>; 2]) -> Html {
    let facts = raft_facts(run, language, liar).or_else(|| declared_facts(run, language, liar));
    let [first, second] = facts.unwrap_or_default();
    let row = |label: &'static str, first: &str, second: &str| {
        html! {
            <tr key={label} class={classes!((first != second).then_some("unlike"))}>
                <th scope="row">{ label }</th>
                <td>{ first }</td>
                <td>{ second }</td>
            </tr>
        }
    };
    // The fields of a declared lab's node can depend on its state.
    let value = |facts: &Facts, label: &str| {
        facts
            .iter()
            .find(|(other, _)| *other == label)
            .map_or(NO_VALUE.to_owned(), |it| it.1.clone())
    };
    let only_second = second.iter().filter(|(label, _)| first.iter().all(|it| it.0 != *label));
    let labels = first.iter().chain(only_second).map(|(label, _)| *label);
    let labels =
        labels.filter(|label| [&first, &second].iter().any(|it| value(it, label) != NO_VALUE));
    let rows = labels.map(|label| row(label, &value(&first, label), &value(&second, label)));
    let peers = sides.each_ref().map(|side| language.side(side));
    let peers = row(tr!(language, "talks to"), &peers[0], &peers[1]);
    let title = |copy: usize| {
        html! { <th scope="col" data-copy={COPIES[copy]}>{ copy_name(liar.name, copy) }</th> }
    };
    html! {
        <table>
            <thead><tr><td />{ title(0) }{ title(1) }</tr></thead>
            <tbody>{ for [peers].into_iter().chain(rows) }</tbody>
        </table>
    }
}

fn raft_facts(run: &Run, language: Language, liar: &LiarView) -> Option<[Facts; 2]> {
    let first = run.scene.view.servers.get(liar.node.index())?;
    let second = run.session.twin_server(liar.node, run.scene.view.first_index)?;
    let facts = |server: &ServerView| {
        let last = &server.log[server.log.len().saturating_sub(LAST_ENTRIES)..];
        let entries = last.iter().map(|entry| {
            format!("{}: {}", entry.index, command(language, entry).unwrap_or_default())
        });
        let store = server.store.iter().map(|(key, value)| format!("{key}={value}"));
        let lines = |lines: Vec<String>| match lines.is_empty() {
            true => tr!(language, "empty").to_owned(),
            false => lines.join("\n"),
        };
        vec![
            (tr!(language, "role"), language.lane_state(state(server)).to_owned()),
            ("currentTerm", server.current_term.to_string()),
            ("votedFor", server.voted_for.map_or(NO_VALUE.to_owned(), |name| name.to_string())),
            ("log", lines(entries.collect())),
            ("commitIndex", server.commit_index.to_string()),
            (tr!(language, "Store"), lines(store.collect())),
        ]
    };
    Some([facts(first), facts(&second)])
}

fn declared_facts(run: &Run, language: Language, liar: &LiarView) -> Option<[Facts; 2]> {
    let words = words(run.scene.lab);
    Some(declared_copies(&run.scene.view, liar.node)?.map(|copy| {
        let state = words.term(language, copy.state.name).to_owned();
        let fields = copy.fields.texts(run.session.names()).into_iter().map(|(name, value)| {
            (words.term(language, name), words.translated(language, &value).to_owned())
        });
        [(tr!(language, "state"), state)].into_iter().chain(fields).collect()
    }))
}
