//! Servers that lie, drawn over any lab's picture: a split body, a line from each copy to its
//! peers, and a tag on each peer that names the copy it hears.

use lockstep_core::check::LaneState;
use lockstep_core::lab::LabView;
use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::{LiarView, ServerView};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::player::interventions::lie::{numbered, sides};
use crate::player::stage::server;
use crate::shared::geometry::{Area, Body, Layout, Point, RING_GAP, STAGES};
use crate::shared::picture::{
    Font, Item, Role, fitted, group, line, list, path, rect, signs, text,
};
use crate::shared::run::Run;
use crate::shared::words::liars::{COPIES, copy_name};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr, words};

/// The least width of a split body: each half has room for its name.
const MIN_WIDTH: f64 = 64.0;
/// The least size of a half that also shows its copy's state.
const MIN_STATE_SIZE: (f64, f64) = (46.0, 32.0);
/// The room for a key and its value below a server.
const VALUE_WIDTH: f64 = 60.0;

/// Returns the liars that this module draws: none if the lab's picture shows them itself.
fn liars(run: &Run) -> &[LiarView] {
    let liars = &run.scene.view.liars;
    if STAGES.of(run.scene.lab).draws_liars() && !run.scene.layout.is_map() { &[] } else { liars }
}

/// Draws the lines from each copy to its peers. They lie below the nodes.
pub(super) fn links(run: &Run) -> Item {
    let (layout, names) = (&*run.scene.layout, run.session.names());
    let mut lines = Vec::new();
    for liar in liars(run) {
        let Some(sides) = sides(names, liar) else { continue };
        for (copy, class) in ["copy-link a", "copy-link b"].into_iter().enumerate() {
            for peer in &sides[copy] {
                let (from, to) = (liar.node.index(), peer.index());
                // The lines to a peer that hears both copies lie side by side.
                let lane = match (sides[1 - copy].contains(peer), copy) {
                    (false, _) => layout.link(from, to),
                    (true, 0) => layout.lane(from, to),
                    (true, _) => layout.lane(to, from),
                };
                lines.push(line(class, lane));
            }
        }
    }
    list(lines)
}

/// Draws the split bodies and the tags. They lie above the nodes, and let clicks through.
pub(super) fn marks(run: &Run, language: Language) -> Item {
    if liars(run).is_empty() {
        return Item::default();
    }
    let split = liars(run).iter().filter(|liar| liar.sides.is_some());
    let nodes = run.session.names().nodes().filter(|(it, _)| run.scene.layout.shows(it.index()));
    let bodies = list(split.map(|liar| body(run, language, liar)));
    group("liars", [bodies, list(nodes.map(|(node, _)| tags(run, language, node)))])
        .with("role", "img")
        .named(language.lies(liars(run)))
}

/// Draws a split server over its usual shape.
fn body(run: &Run, language: Language, liar: &LiarView) -> Item {
    let (area, radius) = outline(&run.scene.layout, liar.node.index());
    let has_states = area.width / 2.0 >= MIN_STATE_SIZE.0 && area.height >= MIN_STATE_SIZE.1;
    let states = declared_states(run, language, liar.node).filter(|_| has_states);
    let half = |copy: u8| {
        let (part, index) = (area.column(copy, 2), usize::from(copy));
        let at = |down: f64| part.centre().shifted(0.0, if states.is_some() { down } else { 0.0 });
        let state =
            states.map(|it| fitted("", at(7.0), Font::PLAIN, &[it[index]], part.width - 4.0));
        let name = text("name", at(-6.5), Font::BOLD, &copy_name(liar.name, index));
        list([path("", half_path(area, radius, copy == 0)), name, state.into()])
            .with("data-copy", COPIES[index])
    };
    let whole = rect("hit", area, radius).role(Role::Replacement);
    group("split", [whole, half(0), half(1)])
}

/// Returns the area of a split body and the radius of its corners. It covers a disc with its ring,
/// and leaves a card's border in view, which shows the selection and the focus.
fn outline(layout: &Layout, node: usize) -> (Area, f64) {
    let (size, radius) = match layout.body(node) {
        Body::Disc { radius, .. } => {
            let radius = radius + RING_GAP - 1.0;
            ((2.0 * radius, 2.0 * radius), radius)
        }
        Body::Card { half_width, half_height, .. } => {
            // A card that is about as high as it is wide stands for a round node.
            let radius = if half_width < 1.5 * half_height { half_height } else { 8.0 };
            ((2.0 * half_width - 4.0, 2.0 * half_height - 4.0), radius.min(half_height) - 2.0)
        }
    };
    (Area::around(layout.place(node), (size.0.max(MIN_WIDTH), size.1)), radius)
}

/// Returns the outline of one half: down the crack, and back round the outer side.
fn half_path(area: Area, radius: f64, is_left: bool) -> String {
    let (outwards, sweep) = if is_left { (-1.0, 1) } else { (1.0, 0) };
    let (straight, tooth) = (area.width / 2.0 - radius, area.height / 5.0);
    let crack = [-2.5, 5.0, -5.0, 5.0, -2.5].map(|x| format!("l{x} {}", tenths(tooth))).concat();
    let corner = |x: f64| {
        let (radius, x) = (tenths(radius), tenths(x));
        format!("a{radius} {radius} 0 0 {sweep} {x} -{radius}")
    };
    format!(
        "M{} {}{crack}h{}{}v{}{}z",
        tenths(area.middle()),
        tenths(area.top),
        tenths(outwards * straight),
        corner(outwards * radius),
        tenths(2.0 * radius - area.height),
        corner(-outwards * radius),
    )
}

/// Returns both copies of a declared lab's node, if it is split.
pub(crate) fn declared_copies(view: &LabView, node: NodeId) -> Option<[&NodeView; 2]> {
    let view = view.declared()?;
    let [first, second] =
        [&view.nodes, &view.twins].map(|all| all.iter().find(|it| it.node == node));
    Some([first?, second?])
}

/// Returns the labels of both copies' states, in a declared lab.
fn declared_states(run: &Run, language: Language, node: NodeId) -> Option<[&'static str; 2]> {
    let copies = declared_copies(&run.scene.view, node)?;
    Some(copies.map(|copy| match copy.paused {
        true => language.lane_state(LaneState::Paused),
        false => words(run.scene.lab).term(language, copy.state.name),
    }))
}

/// Draws a node's tags in a row that ends at its upper right corner.
fn tags(run: &Run, language: Language, node: NodeId) -> Item {
    let (layout, names) = (&*run.scene.layout, run.session.names());
    let mut tags: Vec<(Option<&'static str>, String)> = Vec::new();
    for liar in liars(run) {
        for (copy, side) in liar.sides.iter().flatten().enumerate() {
            if numbered(names, side).contains(&node) {
                tags.push((Some(COPIES[copy]), format!("↔{}", copy_name(liar.name, copy))));
            }
        }
        if liar.node == node && (liar.sides.is_none() || !liar.towards.is_empty()) {
            tags.push((None, tr!(language, "alters").to_owned()));
        }
    }
    let card = layout.card(node.index());
    let is_disc = matches!(layout.body(node.index()), Body::Disc { .. });
    // Cards can stand close together, so a tag lies mostly on its own card.
    let (overhang, rise) = if is_disc { (24.0, 8.0) } else { (3.0, 3.0) };
    let mut right = (card.left + card.width + overhang).min(layout.width);
    let top = (card.top - rise).max(0.0);
    let tag = |(copy, words): (Option<&'static str>, String)| {
        let width = signs::tag_width(&words);
        right -= width + 1.0;
        signs::tag("copy-tag", Point::new(right + width / 2.0, top + 8.0), &words)
            .with_some("data-copy", copy)
    };
    list(tags.into_iter().rev().map(tag))
}

/// Returns the label below a Raft server while any server lies. A split one has both copies' roles.
/// An honest one has its value of a key on which the servers differ, unless its log shows commands.
pub(super) fn label(run: &Run, language: Language, server: &ServerView) -> Option<String> {
    let (view, layout) = (&run.scene.view, &run.scene.layout);
    view.liars.first()?;
    let role = language.lane_state(server::state(server));
    if let Some(twin) = run.session.twin_server(server.node, view.first_index) {
        return Some(match language.lane_state(server::state(&twin)) {
            other if other == role => format!("{role} · {}", language.lying()),
            other => format!("{role} | {other}"),
        });
    }
    if layout.log_table().is_some() {
        return None;
    }
    let running = || view.servers.iter().filter(|other| other.up);
    let is_disputed = |pair: &&(String, String)| running().any(|other| !other.store.contains(pair));
    let (key, value) = server.store.iter().find(is_disputed)?;
    Some(format!(
        "{role} · {}",
        Font::BOLD.fit(&[&format!("{key}={value}")], VALUE_WIDTH, 1).concat()
    ))
}

/// Draws the legend of the lines, while a server is split.
pub(crate) fn legend(run: &Run, language: Language) -> Html {
    if liars(run).iter().all(|liar| liar.sides.is_none()) {
        return Html::default();
    }
    let item = |letter: &'static str| {
        html! {
            <li>
                <svg class="mark" viewBox="0 0 15 15" aria-hidden="true">
                    <path class={classes!("copy-link", letter)} d="M0 8h15" />
                </svg>
                { say!(language, "hears copy {letter}") }
            </li>
        }
    };
    html! { <ul class="legend of-liars">{ item(COPIES[0]) }{ item(COPIES[1]) }</ul> }
}
