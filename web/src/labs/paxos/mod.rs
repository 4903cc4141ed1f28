//! The page of the Paxos lab: a grid of ballots for a single decree, and aligned logs for
//! Multi-Paxos. Both tell a vote from a chosen value, and a chosen value from a learned one.
//! In the manual mode each node is a row, and the ballots are columns.

mod by_hand;
#[cfg(test)]
mod by_hand_tests;
mod cells;
mod checks;
mod columns;
mod decree;
mod dictionary;
mod geometry;
mod log;
mod notes;
mod rows;
mod rules;
mod sentences;
mod steppers;
#[cfg(test)]
mod tests;
mod text;
mod verbs;

use lockstep_core::lab::declared::NodeView;
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabView, Session};
use lockstep_core::labs::paxos::picture::{Board, Decree};
use lockstep_core::labs::paxos::{MessageKind, State};
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

pub use crate::labs::paxos::dictionary::WORDS;

use crate::labs::declared::shapes::{rounded, two_lines};
use crate::labs::declared::steppers::above_row;
use crate::labs::declared::{Drawing, fact_figures, selectable, selectable_node, state};
use crate::labs::paxos::rows::Rows;
use crate::labs::{Action, Shown};
use crate::player::interventions::Verb;
use crate::player::stage::links::line;
use crate::player::timeline::moments::KeyMoment;
use crate::shared::geometry::inbox::{Inboxes, Label};
use crate::shared::geometry::stepper::Stepper;
use crate::shared::geometry::{Area, Form, Lane, Layout, Room};
use crate::shared::picture::{Item, raw};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::state_class;
use crate::shared::ui::kinds::is_routine;
use crate::shared::words::{Language, say, tr};
use crate::tools::branches::figures::Figure;

/// The most messages in flight that carry a label.
const MAX_LABELS: usize = 2;

/// The picture of the Paxos lab.
#[derive(Debug)]
pub struct PaxosDrawing;

impl Drawing for PaxosDrawing {
    fn layout(&self, session: &Session, room: Room, is_told: bool) -> Layout {
        let has_log = session.config().asks_store();
        // A phone has no room for messages beside the logs.
        if session.is_manual() && (room.form == Form::Wide || !has_log) {
            return rows::layout(session.names(), room);
        }
        above_row(room, is_told, &|room| match session.names() {
            names if has_log => geometry::log(names, room),
            names => geometry::decree(names, room),
        })
    }

    fn lane(&self, layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
        geometry::lane(layout, from, to, beside)
    }

    fn head(&self, language: Language, _: Lab, view: &LabView) -> (String, String) {
        match view.picture() {
            Some(Board::Decree(decree)) => notes::decree_head(language, decree),
            Some(Board::Log(log)) => notes::log_head(language, view, log),
            None => Default::default(),
        }
    }

    fn backdrop(&self, shown: &Shown<'_>, _: &Page<Action>) -> Item {
        let draw = || {
            let (language, layout) = (shown.language, &*shown.run.scene.layout);
            if let Some(rows) = Rows::of(layout) {
                return by_hand::backdrop(shown, rows);
            }
            let draw = || {
                let parts = layout.own.as_ref()?;
                Some(match shown.run.scene.view.picture()? {
                    Board::Decree(decree) => {
                        decree::Scene { language, layout, grid: *parts.get()?, decree }.draw()
                    }
                    Board::Log(log) => log::draw(language, layout, *parts.get()?, log),
                })
            };
            // The shared links would also join every client to every server, across the logs.
            let servers = usize::from(shown.run.session.names().servers);
            let pairs = (0..servers).flat_map(|to| (0..to).map(move |from| (from, to)));
            let arcs =
                pairs.map(|(from, to)| line("arc", layout.link(from, to), format!("{from}-{to}")));
            html! {
                <g aria-hidden="true">
                    { draw().unwrap_or_default() }
                    <g class="paxos">{ for arcs }</g>
                </g>
            }
        };
        raw(draw())
    }

    fn describe(&self, shown: &Shown<'_>) -> Vec<String> {
        text::lines(shown)
    }

    fn nodes(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        raw({
            let scene = &shown.run.scene;
            let servers = scene.view.declared_nodes().iter();
            let servers = servers.map(|node| selectable(shown, page, node, server(shown, node)));
            let clients = scene.view.clients.iter().filter(|_| Rows::of(&scene.layout).is_some());
            let clients = clients
                .map(|it| selectable_node(shown, page, it.node, it.up, by_hand::client(shown, it)));
            html! { <>{ for servers.chain(clients) }</> }
        })
    }

    fn inboxes(&self, shown: &Shown<'_>) -> Option<Inboxes> {
        Rows::of(&shown.run.scene.layout).map(|rows| rows.inboxes.clone())
    }

    fn waiting_label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<Label> {
        by_hand::label(shown, message)
    }

    /// Labels one message of each kind, with the value that it carries in a single decree. The arcs
    /// lie close together, so only the first few kinds get a label.
    fn label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        let run = shown.run;
        let mut labelled: Vec<&MessageView> = Vec::new();
        for next in run.scene.view.messages.iter().filter(|it| !is_routine(it.kind)) {
            match labelled.iter_mut().find(|other| other.kind == next.kind) {
                Some(other) if other.breaks_us.is_some() => *other = next,
                Some(_) => {}
                None => labelled.push(next),
            }
        }
        labelled.iter().take(MAX_LABELS).find(|other| other.id == message.id)?;
        // A promise that is held up may be for an earlier ballot.
        let is_late = message.held && message.kind_name == MessageKind::Promise.name();
        Some(message_text(shown, message, if is_late { &["ballot"] } else { &[] }))
    }

    fn text(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        Some(message_text(shown, message, &["ballot", "promised"]))
    }

    fn legend(&self, language: Language) -> Vec<(Html, &'static str)> {
        let item = |(class, label)| {
            let cell = rounded("cell", Area::new(1.0, 2.0, 13.0, 11.0), 3.0);
            let icon = html! {
                <svg class="mark paxos" viewBox="0 0 15 15" aria-hidden="true">
                    <g {class}>{ cell }</g>
                </svg>
            };
            (icon, label)
        };
        let items = [
            ("vote", tr!(language, "vote", context = "noun: a server's vote")),
            ("chosen", tr!(language, "chosen value")),
            ("learned", tr!(language, "learned")),
        ];
        items.map(item).into()
    }

    fn signs(&self, language: Language) -> &'static str {
        tr!(language, "Ballot 2.3 means round 2 of n3 · pale: a vote · solid: chosen · ✓ learned")
    }

    fn verbs(&self, run: &Run, language: Language, node: NodeId) -> Vec<Verb> {
        verbs::of(run, language, node)
    }

    fn key_moments(&self, language: Language, view: &LabView) -> Vec<KeyMoment> {
        let Some(Board::Decree(Decree { milestones, .. })) = view.picture() else {
            return Vec::new();
        };
        let moments = [
            (milestones.chosen, tr!(language, "chosen")),
            (milestones.learned, tr!(language, "learned")),
        ];
        let moment = |(place, label): (Option<_>, &str)| {
            place.map(|(time_us, node)| KeyMoment { time_us, node, label: label.to_owned() })
        };
        moments.into_iter().filter_map(moment).collect()
    }

    fn steppers(&self, shown: &Shown<'_>) -> Vec<Stepper> {
        let layout = &shown.run.scene.layout;
        match Rows::of(layout) {
            Some(rows) => rows.steppers(shown.language, layout).into(),
            None => steppers::of(shown),
        }
    }

    fn figures(&self, language: Language, view: &LabView) -> Vec<Figure> {
        fact_figures(language, Lab::Paxos, view)
    }
}

/// Draws a server: round in a single decree, and as a card with its promise beside a log.
fn server(shown: &Shown<'_>, node: &NodeView) -> Html {
    let (language, scene) = (shown.language, &shown.run.scene);
    let area = Area { left: 0.0, top: 0.0, ..scene.layout.card(node.node.index()) };
    let (look, label) = state(language, Lab::Paxos, node);
    let is_running = node.up && !node.paused;
    let is_in = |state: State| is_running && node.state == state.row();
    let (radius, title, below) = if let Some(Board::Decree(decree)) = scene.view.picture() {
        let below = match label {
            _ if is_running && decree.overlap().contains(node.node) => {
                tr!(language, "in both", context = "in both quorums")
            }
            _ if is_in(State::Idle) => "",
            label => label,
        };
        // Rows without a column of learners show the learned value at the node.
        let is_crowded = Rows::of(&scene.layout).is_some_and(|rows| rows.learners.is_none());
        let learned = decree.learned[node.node.index()].as_ref();
        let learned = learned.filter(|_| is_crowded && is_running).map(|it| format!("✓ {it}"));
        (area.height / 2.0, node.name.to_string(), learned.unwrap_or_else(|| below.to_owned()))
    } else {
        let name = node.name;
        let title = match label {
            _ if is_in(State::Idle) => name.to_string(),
            _ if is_in(State::Leading) => say!(language, "{name} · leader"),
            label => format!("{name} · {label}"),
        };
        let promised =
            node.fields.get("promised").and_then(|it| it.text(shown.run.session.names()));
        let promised = promised.map(|ballot| say!(language, "promised {ballot}"));
        let below = match scene.view.picture() {
            Some(Board::Log(log))
                if let Some(Some(value)) = log.diverged.get(node.node.index()) =>
            {
                Some(say!(language, "store: {value}"))
            }
            Some(Board::Log(log))
                if let Some((count, needed)) = log.promises[node.node.index()] =>
            {
                Some(say!(language, "promises: {count}/{needed}"))
            }
            _ => promised,
        };
        (8.0, title, below.unwrap_or_default())
    };
    let style = if !node.up && scene.view.clients.is_empty() { "fault" } else { "" };
    html! {
        <g class={classes!("paxos", "toned", state_class(look))}>
            { rounded("body", area, radius) }
            { two_lines(area, &title, (style, &below)) }
        </g>
    }
}

/// Returns a message's kind, the `named` fields, and the value that it carries in a single decree.
fn message_text(shown: &Shown<'_>, message: &MessageView, named: &[&str]) -> AttrValue {
    let is_promise = message.kind_name == MessageKind::Promise.row().name;
    let is_decree = shown.run.scene.view.clients.is_empty();
    let value = is_decree.then_some(if is_promise { "votes" } else { "value" });
    let mut text = shown.language.message_kind_in(Lab::Paxos, message.kind).to_owned();
    if is_decree || !named.is_empty() {
        for (name, field) in shown.run.session.message_fields(message.id).into_iter().flatten() {
            if (named.contains(&name) || value == Some(name)) && field != "—" {
                text = format!("{text} {field}");
            }
        }
    }
    text.into()
}
