//! Draws each possible answer with its share of futures, as a list and inside the nodes.

use lockstep_core::analysis::futures::{Answered, Share};
use lockstep_core::lab::NodeName;
use lockstep_core::lab::query::{Answers, topic};
use lockstep_core::labs::raft::electable::Support;
use lockstep_core::labs::raft::ext::*;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::shared::geometry::{Body, Point};
use crate::shared::picture::{Font, Item, Role, disc, group, path, signs, text};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::number::{fraction, tenths};
use crate::tools::futures::{Action, Asked};

/// Lists the nodes that can answer the query, with their names.
pub(crate) fn candidates(asked: &Asked, run: &Run) -> Vec<(NodeId, String)> {
    let (lab, names) = (run.session.config().lab(), run.session.names());
    let topic = asked.query().and_then(|query| topic(lab, names, query, false).ok());
    let answers = topic.map(|topic| topic.answers);
    let can_be = |name: &NodeName| match name {
        NodeName::Server(_) => answers == Some(Answers::Server),
        NodeName::Client(_) | NodeName::Worker(_) => answers == Some(Answers::Client),
        _ => false,
    };
    names
        .nodes()
        .filter(|(_, name)| can_be(name))
        .map(|(node, it)| (node, it.to_string()))
        .collect()
}

/// Returns the votes that a server's log allows, if the query is `leader` and the server leads in
/// no future. Applies only while there is no leader, because a leader would change the logs first.
pub(crate) fn support(asked: &Asked, run: &Run, node: NodeId) -> Option<Support> {
    let is_open = asked.is_here(run) && run.scene.view.situation.leader.is_none();
    let never_leads = asked.tally()?.share(&run.session.names().name(node).to_string()).hits == 0;
    run.session.support(node).filter(|_| is_open && never_leads && asked.query() == Some("leader"))
}

/// Draws a button for each answer, which opens a future with that answer.
pub(crate) fn buttons(asked: &Asked, page: &Page<Action>) -> Html {
    let Some(tally) = asked.tally() else { return Html::default() };
    let button = |(nth, one): (usize, &Answered)| {
        let share = Share { hits: one.futures, of: tally.futures() };
        let width = format!("{}%", tenths(fraction(0, share.of, share.hits) * 100.0));
        let onclick = page.on::<MouseEvent>(Action::Show(nth));
        html! {
            <button key={one.answer.clone()} class="button" {onclick}>
                <svg aria-hidden="true"><rect class="level" {width} height="100%" /></svg>
                <b>{ page.language.told_answer(&one.answer) }</b>
                { " " }
                <span>{ page.language.share(share) }</span>
            </button>
        }
    };
    html! { <div class="tally">{ for tally.answers.iter().enumerate().map(button) }</div> }
}

/// Draws the answers for the side panel, with the votes of the servers that never lead.
pub(crate) fn list(asked: &Asked, run: &Run, page: &Page<Action>) -> Html {
    let reason = |(node, name): (NodeId, String)| {
        let text = page.language.support(&name, support(asked, run, node)?);
        Some(html! { <li key={name}>{ text }</li> })
    };
    html! {
        <>
            { buttons(asked, page) }
            <ul>{ for candidates(asked, run).into_iter().filter_map(reason) }</ul>
        </>
    }
}

/// Draws the reader's marks over the picture and, once revealed, fills each node to its share.
pub(crate) fn in_nodes(asked: &Asked, is_revealed: bool, run: &Run) -> Item {
    let layout = &run.scene.layout;
    let tally = asked.tally().filter(|_| is_revealed);
    let node = |(node, name): (NodeId, String)| {
        let share = tally.map(|tally| tally.share(&name));
        let can_be = |share: Share| {
            share.hits > 0 || support(asked, run, node).is_some_and(|votes| votes.is_enough)
        };
        let mark = match (asked.marked.contains(&name), share.map(can_be)) {
            (false, _) if !is_revealed => Some(("ask-mark", "?")),
            (true, Some(false)) => Some(("ask-mark wrong", "✕")),
            (true, _) => Some(("ask-mark marked", "✓")),
            (false, _) => None,
        };
        let level = share.map(|share| filled(layout.body(node.index()), &name, share));
        let corner = layout.corner(node.index());
        [level.into(), mark.map(|(class, sign)| signs::answer_mark(class, corner, sign)).into()]
    };
    let shown = candidates(asked, run).into_iter().filter(|(node, _)| layout.shows(node.index()));
    group("shares", shown.flat_map(node)).unspoken()
}

/// Draws a disc filled to a share, over a server or at the corner of a card.
fn filled(body: Body, name: &str, Share { hits, of }: Share) -> Item {
    const SMALL: f64 = 19.0;
    let (centre, radius) = match body {
        Body::Disc { centre, radius } => (centre, radius),
        Body::Card { centre, half_width, half_height } => {
            (Point::new(centre.x + half_width - SMALL, centre.y + half_height - SMALL), SMALL)
        }
    };
    // Draw the segment below the level. An arc needs distinct ends, so the disc is never quite
    // full.
    let level = radius * (1.0 - 2.0 * fraction(0, of, hits).min(0.999));
    let [x, y, r] = [(radius * radius - level * level).sqrt(), level, radius].map(tenths);
    let below = format!("M{x} {y}A{r} {r} 0 {} 1 -{x} {y}z", u8::from(level < 0.0));
    let class = classes!("share-of", (hits == 0).then_some("none"));
    let is_named = matches!(body, Body::Disc { .. });
    let count_at = Point::new(0.0, if is_named { 7.5 } else { 0.0 });
    let parts = [
        disc("", Point::ORIGIN, radius).role(Role::Replacement),
        path("level", below),
        is_named.then(|| text("", Point::new(0.0, -11.0), Font::BOLD.sized(14.0), name)).into(),
        text("hits", count_at, Font::BOLD.sized(17.0), &hits.to_string()),
    ];
    group(class, parts).at(centre)
}
