//! The picture as text, for screen readers: a list with one line for each node or row.
//!
//! This module describes the parts that the shared stage draws. Each lab describes its own picture
//! from the same view, in its module `text`.

use lockstep_core::lab::view::{EntryView, ServerView};
use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::stage::divide::partition;
use crate::player::stage::server::{Label, command};
use crate::player::stage::{client, lost};
use crate::shared::run::Run;
use crate::shared::words::events::called;
use crate::shared::words::{Language, say, tr};

/// Draws the list. `labels` are the servers' labels in the picture, and `own` the lab's lines.
pub(crate) fn list(
    run: &Run,
    language: Language,
    labels: &[Label],
    own: Vec<String>,
    is_asking: bool,
) -> Html {
    let (view, layout) = (&*run.scene.view, &run.scene.layout);
    let servers = view.servers.iter().zip(labels).filter(|_| layout.lab == Lab::Raft);
    let mut lines: Vec<_> = servers.map(|(it, label)| server(run, language, it, label)).collect();
    lines.extend(own);
    for it in &view.clients {
        let name = it.name;
        lines.push(
            language.with_facts(&say!(language, "client {name}"), &client::lines(language, it)),
        );
    }
    lines.extend(lost::lines(run, language).filter(|_| !is_asking).map(|it| language.clauses(it)));
    lines.extend([cuts(run, language), language.lies(&view.liars)]);
    lines.retain(|line| !line.is_empty());
    html! {
        <ul class="unseen picture-text" aria-label={tr!(language, "The picture as text")}>
            { for lines.into_iter().map(|line| html! { <li>{ line }</li> }) }
        </ul>
    }
}

/// Describes a Raft server: its label, its term, its timer and its log.
fn server(run: &Run, language: Language, server: &ServerView, label: &Label) -> String {
    let term = server.current_term;
    let timer = server.election.filter(|_| server.up && !run.scene.view.manual).map(|timer| {
        let left_us = timer.due_us.saturating_sub(run.scene.view.time_us);
        let time = language.duration(left_us.next_multiple_of(1_000));
        say!(language, "times out in {time}")
    });
    let entry = |entry: &EntryView| match command(language, entry) {
        Some(command) => language.with_aside(&command, &language.log_entry(entry)),
        None => language.log_entry(entry),
    };
    let entries = language.enumerated(server.log.iter().map(entry));
    let log = match server.last_index {
        0 => say!(language, "empty log"),
        _ => language.with_label(tr!(language, "log"), &entries),
    };
    let role = label.text.clone();
    let facts = [role, say!(language, "term {term}"), timer.unwrap_or_default(), log];
    language.with_facts(&server.name, &facts)
}

/// Names the two sides of a partition, or else each link that is cut.
fn cuts(run: &Run, language: Language) -> String {
    let (view, names) = (&*run.scene.view, run.session.names());
    if let Some(partition) = partition(view, names, &run.scene.layout) {
        let named = |group: Vec<NodeId>| group.into_iter().map(|node| called(names.name(node)));
        let [one, other] = partition.groups().map(|group| language.enumerated(named(group)));
        return say!(language, "A partition separates {one} from {other}");
    }
    let link = |(index, (from, to)): (usize, &(NodeName, NodeName))| {
        let reverse = view.cuts.iter().position(|link| *link == (*to, *from));
        let (from, to) = (called(*from), called(*to));
        match reverse {
            Some(reverse) => (index < reverse).then(|| say!(language, "between {from} and {to}")),
            None => Some(say!(language, "from {from} to {to}")),
        }
    };
    let links = language.enumerated(view.cuts.iter().enumerate().filter_map(link));
    if links.is_empty() { links } else { say!(language, "Links are cut {links}") }
}
