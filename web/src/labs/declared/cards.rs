//! Draws the nodes of a declared lab: their cards, the inspector and the legend.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::{Manifest, NodeView};
use yew::prelude::*;

use crate::labs::declared::geometry::{LINE, MAX_FIELDS, TITLE};
use crate::labs::declared::node::{card_of, clear_of_badge, tone};
use crate::labs::declared::shapes::{heading, strip, write};
use crate::labs::{Action, Shown, timers};
use crate::shared::picture::emblems::message_icon;
use crate::shared::picture::{Font, Item, list};
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_icon;
use crate::shared::words::{Language, say, tr, words};
use crate::tools::inspect::view as inspect;

/// The distance from a card's edge to its text.
const INSET: f64 = 10.0;
/// The most nodes that the summary names for one state. More are counted.
const MAX_NAMED: usize = 3;

/// Returns the look and the label of a node's state.
pub(crate) fn state(language: Language, lab: Lab, node: &NodeView) -> (LaneState, &'static str) {
    match (node.up, node.paused) {
        (false, _) => (LaneState::Down, language.lane_state(LaneState::Down)),
        (_, true) => (LaneState::Paused, language.lane_state(LaneState::Paused)),
        _ => (node.state.look.lane_state(), words(lab).term(language, node.state.name)),
    }
}

/// Lists the label and the value of each of a node's fields.
pub(super) fn fields(shown: &Shown<'_>, node: &NodeView) -> Vec<(&'static str, String)> {
    let (language, words) = (shown.language, words(shown.run.scene.lab));
    let field = |(name, value): (_, String)| {
        (words.term(language, name), words.translated(language, &value).to_owned())
    };
    node.fields.texts(shown.run.session.names()).into_iter().map(field).collect()
}

/// Says which nodes are in which state: "serving: n1, n2 · down: n3".
pub(super) fn states_in_words(language: Language, lab: Lab, nodes: &[NodeView]) -> String {
    let mut groups: Vec<(&str, Vec<String>)> = Vec::new();
    for node in nodes {
        let (label, name) = (state(language, lab, node).1, node.name.to_string());
        match groups.iter_mut().find(|(other, _)| *other == label) {
            Some((_, names)) => names.push(name),
            None => groups.push((label, vec![name])),
        }
    }
    let group = |(label, names): (_, Vec<String>)| match names.len() {
        ..=MAX_NAMED => language.with_label(&label, &language.enumerated(names)),
        // Translators: {label} is a state, such as "down".
        count => say!(language, "{label}: {count} nodes"),
    };
    groups.into_iter().map(group).collect::<Vec<_>>().join(" · ")
}

/// Draws a node on the stage: its name, its state and its first fields.
pub(super) fn card(shown: &Shown<'_>, page: &Page<Action>, node: &NodeView) -> Item {
    let (card, area) = card_of(shown, node.node);
    let (look, label) = state(page.language, shown.run.scene.lab, node);
    let row = |down| strip(area.inset(INSET, 0.0), down);
    let field = |(index, (name, value)): (u8, (&'static str, String))| {
        let row = row(TITLE + LINE * (f64::from(index) + 0.45));
        write("", row, Font::PLAIN.start(), &[&page.language.with_label(&name, &value)])
    };
    let title = heading(clear_of_badge(card, row(16.0)), 13.0, &node.name.to_string(), &[label]);
    let fields = list((0..MAX_FIELDS).zip(fields(shown, node)).map(field));
    shown.node(page, card, [title, fields]).class(tone(look))
}

/// Draws a node in the inspector: all its fields, the lab's `details`, and its timers.
pub(super) fn inspector(
    shown: &Shown<'_>,
    page: &Page<Action>,
    node: &NodeView,
    fields: Vec<(&'static str, String)>,
    details: Html,
) -> Html {
    let (look, label) = state(page.language, shown.run.scene.lab, node);
    let fact = |(name, value): (&'static str, String)| {
        html! { <div key={name}><dt>{ name }</dt><dd>{ value }</dd></div> }
    };
    html! {
        <div class="inspect">
            { inspect::title(page, state_icon(look), node.name.to_string(), label) }
            <dl class="facts words">{ for fields.into_iter().map(fact) }</dl>
            { details }
            { timers(shown.run, page, node.node) }
        </div>
    }
}

/// Draws the legend: every state, the kinds of message, and the lab's `own` items.
pub(super) fn legend(
    page: &Page<Action>,
    manifest: &Manifest,
    own: Vec<(Html, &'static str)>,
) -> Html {
    let term = |name| words(manifest.lab).term(page.language, name);
    let states = manifest.states.iter().map(|it| (state_icon(it.look.lane_state()), term(it.name)));
    let kinds = manifest.messages.iter().map(|it| (message_icon(it.look.kind(), 0), term(it.name)));
    let item = |(index, (icon, label)): (usize, (Html, &'static str))| {
        html! { <li key={index}>{ icon }{ label }</li> }
    };
    html! {
        <ul class="legend" aria-label={tr!(page.language, "Legend")}>
            { for states.chain(kinds).chain(own).enumerate().map(item) }
        </ul>
    }
}
