//! Draws the nodes of a declared lab: their cards, the inspector and the legend.

use lockstep_core::check::LaneState;
use lockstep_core::lab::Lab;
use lockstep_core::lab::declared::{Manifest, NodeView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::labs::declared::geometry::{LINE, MAX_FIELDS, TITLE};
use crate::labs::{Action, Shown, timers};
use crate::player::stage::drawn::shortened;
use crate::shared::run::{self, Selection};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{message_icon, state_class, state_icon};
use crate::shared::words::number::{tenths, whole};
use crate::shared::words::{Language, say, tr, words};
use crate::tools::inspect::view as inspect;

/// The average width of a letter on a card.
const LETTER: f64 = 6.4;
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

/// Shortens a text to the width of a card. The trailing space keeps texts apart for screen readers.
fn fitted(text: &str, card_width: f64) -> String {
    let room = usize::try_from(whole((card_width - 2.0 * INSET) / LETTER)).unwrap_or(usize::MAX);
    format!("{} ", shortened(text, room))
}

/// Makes `content` a node that can be selected, by pointer and by keyboard. Its origin is the upper
/// left corner of the node's card in the layout. A shape of class `body` in it shows the selection.
pub(crate) fn selectable(
    shown: &Shown<'_>,
    page: &Page<Action>,
    node: &NodeView,
    content: Html,
) -> Html {
    selectable_node(shown, page, node.node, node.up, content)
}

/// Works like [`selectable`] for any node, such as a client of the store.
pub(crate) fn selectable_node(
    shown: &Shown<'_>,
    page: &Page<Action>,
    node: NodeId,
    is_up: bool,
    content: Html,
) -> Html {
    let area = shown.run.scene.layout.card(node.index());
    let name = shown.run.session.names().name(node).to_string();
    let selected = shown.run.selection == Some(Selection::Node(node));
    let armed = shown.interventions.concerns(shown.run, node);
    let flags = classes!(selected.then_some("selected"), armed.then_some("armed"));
    let touch = run::Action::Touch(node);
    html! {
        <g
            key={name.clone()}
            class={classes!("client", "node-card", (!is_up).then_some("down"), flags)}
            transform={format!("translate({} {})", tenths(area.left), tenths(area.top))}
            role="button"
            tabindex="0"
            aria-pressed={selected.to_string()}
            data-node={name}
            onclick={page.act::<MouseEvent>(touch)}
            onkeydown={page.act_on_key(touch)}
        >
            { content }
        </g>
    }
}

/// Draws a node on the stage: its name, its state and its first fields.
pub(super) fn card(shown: &Shown<'_>, page: &Page<Action>, node: &NodeView) -> Html {
    let area = shown.run.scene.layout.card(node.node.index());
    let (look, label) = state(page.language, shown.run.scene.lab, node);
    let (width, height, x) = (tenths(area.width), tenths(area.height), tenths(INSET));
    let line = |(index, (name, value)): (u8, (&'static str, String))| {
        let y = tenths(TITLE + LINE * (f64::from(index) + 0.7));
        let text = fitted(&page.language.with_label(&name, &value), area.width);
        html! { <text key={index} class="status" x={x.clone()} {y}>{ text }</text> }
    };
    let content = html! {
        <>
            <g class={classes!("toned", state_class(look))}>
                <rect class="body" {width} {height} rx="9" />
                <text class="name" x={x.clone()} y="19">
                    { fitted(&format!("{} · {label}", node.name), area.width) }
                </text>
            </g>
            <g>{ for (0..MAX_FIELDS).zip(fields(shown, node)).map(line) }</g>
        </>
    };
    selectable(shown, page, node, content)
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
