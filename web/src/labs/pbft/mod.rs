//! The page of the PBFT lab. It shows one sequence number at a time, as each replica sees it. The
//! reader sees who lies; the replicas do not.
//!
//! - `geometry`: the places of the nodes, and the lanes between them;
//! - `replica`, `twin`, `client`: the cards;
//! - `labels`: the labels of messages in flight;
//! - `request`: the letters and colours of requests;
//! - `situation`: the sentences that are derived from the run;
//! - `text`: the picture for screen readers;
//! - `dictionary`, `checks`, `sentences`: the words for the lab's table.

mod checks;
mod client;
mod dictionary;
mod geometry;
mod labels;
mod replica;
mod request;
mod rules;
mod sentences;
mod situation;
#[cfg(test)]
mod tests;
mod text;
mod twin;

use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabView, Session};
use lockstep_core::labs::pbft::phases::Beginning;
use lockstep_core::labs::pbft::picture::Board;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

pub use crate::labs::pbft::dictionary::WORDS;

use crate::labs::declared::shapes::{SMALL, centred, rounded};
use crate::labs::declared::{Drawing, fact_figures, selectable_node};
use crate::labs::pbft::geometry::SUMMARY_LINE;
use crate::labs::pbft::situation::Situation;
use crate::labs::{Action, Shown};
use crate::player::timeline::moments::KeyMoment;
use crate::shared::geometry::{Area, Lane, Layout, Room};
use crate::shared::picture::{Item, raw};
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr, words};
use crate::tools::branches::figures::Figure;

/// The picture of the PBFT lab.
#[derive(Debug)]
pub struct Seats;

impl Drawing for Seats {
    fn layout(&self, session: &Session, room: Room, _: bool) -> Layout {
        geometry::layout(session.names(), room)
    }

    fn lane(&self, layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
        geometry::lane(layout, from, to, beside)
    }

    fn head(&self, language: Language, _: Lab, view: &LabView) -> (String, String) {
        Situation::new(language, view).map(|it| (it.headline(), it.remark())).unwrap_or_default()
    }

    fn backdrop(&self, shown: &Shown<'_>, _: &Page<Action>) -> Item {
        let draw = || {
            let (view, layout) = (&shown.run.scene.view, &shown.run.scene.layout);
            let parts = Situation::new(shown.language, view).zip(geometry::places(layout));
            let Some((situation, places)) = parts else { return Html::default() };
            html! {
                <g class="pbft">
                    <g>{ for twin::arrows(situation, shown.run.session.names(), layout) }</g>
                    { summary(situation, places.summary) }
                </g>
            }
        };
        raw(draw())
    }

    fn nodes(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        let draw = || {
            let scene = &shown.run.scene;
            let Some(situation) = Situation::new(shown.language, &scene.view) else {
                return Html::default();
            };
            let area =
                |node: NodeId| Area { left: 0.0, top: 0.0, ..scene.layout.card(node.index()) };
            let replicas = situation.board.replicas.iter().zip(scene.view.declared_nodes());
            let replicas = replicas.map(|(card, it)| {
                (it.node, it.up, replica::card(situation, &shown.run.session, card, area(it.node)))
            });
            let clients = scene.view.clients.iter();
            let clients =
                clients.map(|it| (it.node, it.up, client::card(situation, it, area(it.node))));
            let node = |(node, is_up, content)| selectable_node(shown, page, node, is_up, content);
            html! { <g class="pbft">{ for clients.chain(replicas).map(node) }</g> }
        };
        raw(draw())
    }

    fn describe(&self, shown: &Shown<'_>) -> Vec<String> {
        let situation = Situation::new(shown.language, &shown.run.scene.view);
        situation.map(|it| text::lines(it, &shown.run.session)).unwrap_or_default()
    }

    fn draws_liars(&self) -> bool {
        true
    }

    fn label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        labels::label(Situation::new(shown.language, &shown.run.scene.view)?, message)
    }

    fn text(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        Some(labels::text(Situation::new(shown.language, &shown.run.scene.view)?, message))
    }

    fn legend(&self, language: Language) -> Vec<(Html, &'static str)> {
        let item = |(counts, label): (bool, _)| {
            let icon = html! {
                <svg class="mark pbft" viewBox="0 0 15 15" aria-hidden="true">
                    <g class={classes!("seat", "request-a", counts.then_some("counts"))}>
                        { rounded("cell", Area::new(1.0, 1.0, 13.0, 13.0), 2.0) }
                    </g>
                </svg>
            };
            (icon, label)
        };
        let items = [(true, tr!(language, "matching vote")), (false, tr!(language, "other vote"))];
        items.map(item).into()
    }

    fn signs(&self, language: Language) -> &'static str {
        tr!(language, "A, B: requests · solid: matching vote · hollow: other vote")
    }

    fn key_moments(&self, language: Language, view: &LabView) -> Vec<KeyMoment> {
        let moment = |&Beginning { time_us, node, kind }| {
            let label = words(Lab::Pbft).term(language, kind.name()).to_owned();
            KeyMoment { time_us, node, label }
        };
        view.picture::<Board>().iter().flat_map(|board| &board.phases).map(moment).collect()
    }

    fn figures(&self, language: Language, view: &LabView) -> Vec<Figure> {
        fact_figures(language, Lab::Pbft, view)
    }
}

/// Draws which number the seats are for, or the disagreement about it, and the quorum.
fn summary(situation: Situation<'_>, area: Area) -> Html {
    let (fork, quorum) = (situation.fork(), situation.quorum());
    let class = if fork.is_some() { "strong bad" } else { "strong" };
    if area.height <= SUMMARY_LINE {
        let line = fork.unwrap_or_else(|| format!("{} · {quorum}", situation.subject()));
        return centred(class, area, &line, SMALL);
    }
    let rule = format!("{quorum} · {}", situation.tolerance());
    let line = |top: f64| Area { top: area.top + top, height: SUMMARY_LINE, ..area };
    html! {
        <g>
            { centred(class, line(2.0), &fork.unwrap_or_else(|| situation.subject()), 17.0) }
            { centred("quiet", line(23.0), &rule, 13.0) }
        </g>
    }
}
