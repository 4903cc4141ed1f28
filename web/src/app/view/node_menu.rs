//! Fills the menu of a node with the entries that apply on this page.

use lockstep_core::lab::Choice;
use lockstep_core::sim::process::NodeId;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::features::interventions::{offer, verbs};
use crate::app::model::Model;
use crate::app::screen::lazy;
use crate::app::view::{Context, stage_card};
use crate::player::interventions::node_menu::{self, Entry};
use crate::player::interventions::update::cut_off;
use crate::player::interventions::view::offered;
use crate::player::interventions::{self, Command, Tool, Verb, condition, leads};
use crate::screens::screen::Screen;
use crate::screens::story;
use crate::shared::geometry::Form;
use crate::shared::run::Selection;
use crate::shared::run::embed::{Control, shows};
use crate::shared::words::{Language, say, tr};
use crate::tools::inspect::Tab;

/// Draws the open menu beside its node, in a wide picture.
pub(crate) fn in_drawing(model: &Model, page: &Context) -> Option<Html> {
    let (node, entries) = open(model, page, Form::Wide)?;
    Some(node_menu::beside(&model.run, node, entries))
}

/// Draws the open menu as a sheet, on a phone.
pub(crate) fn sheet(model: &Model, page: &Context) -> Option<Html> {
    let (node, entries) = open(model, page, Form::Narrow)?;
    Some(node_menu::sheet(&model.run, page, node, entries))
}

/// Draws the row of the intervention that is being put together, for a page that has no toolbar.
pub(crate) fn tool(model: &Model, page: &Context) -> Option<Html> {
    (model.per_run.interventions.tool != Tool::None).then(|| stage_card::actions(model, page))
}

/// Names the first verb of a run that has neither choices nor a workload. After a request in a
/// paused run, names Play, unless the request has its outcome already.
pub(crate) fn invitation(model: &Model, language: Language) -> Option<String> {
    let run = &model.run;
    let is_idle = run.session.choices().is_empty() && run.session.config().load_us.is_none();
    let is_now = run.applied().last().is_some_and(|it| it.0.time_us == run.scene.moment.time_us);
    let is_paused = is_now && run.rests_at_step() && !run.scene.view.manual;
    let is_open = || crate::app::view::lab_page(model).outcome(language, &run.scene).is_none();
    if is_paused && matches!(run.own_moves().last(), Some(Choice::Operate { .. })) && is_open() {
        return Some(say!(language, "Press Play to go on."));
    }
    if !is_idle || !shows(run.window.embed, Control::Act) {
        return None;
    }
    run.session.names().nodes().find_map(|(node, name)| {
        let label = verbs(run, language, node).into_iter().next()?.label;
        Some(say!(language, "Select a node such as {name}, and choose “{label}”."))
    })
}

/// Returns the node whose menu is open in a picture of this form, and the menu's entries.
fn open(model: &Model, page: &Context, form: Form) -> Option<(NodeId, Vec<Entry>)> {
    let (run, node) = (&model.run, model.per_run.interventions.node_menu?);
    let is_shown = run.scene.layout.form == form
        && run.selection == Some(Selection::Node(node))
        && node.index() < run.scene.layout.bodies()
        && model.per_run.interventions.tool == Tool::None
        && model.dialog.is_none()
        && model.screen.shows_run()
        && !run.window.prints
        && (model.is_told() || shows(run.window.embed, Control::Act));
    if !is_shown {
        return None;
    }
    let verbs = verbs(run, page.language, node);
    let entries = if model.screen == Screen::Exercise {
        lazy::open(model)?.node_menu(model, page, node, &verbs)
    } else {
        entries(model, page, node, verbs)
    };
    (!entries.is_empty()).then_some((node, entries))
}

/// Lists the verbs, the faults that apply now, and the way to the node's details.
fn entries(model: &Model, page: &Context, node: NodeId, mut verbs: Vec<Verb>) -> Vec<Entry> {
    let (language, view) = (page.language, &model.run.scene.view);
    let own = page.of(Action::Interventions);
    let is_drafting = model.screen == Screen::ExerciseEditor;
    // An exercise cannot allow the `connect` that sends a request to one server.
    verbs.retain(|verb| !is_drafting || verb.call.server.is_none());
    let verb = |Verb { label, call, change }| {
        let change = change.map(|(text, form)| (text, own.on(interventions::Action::Take(form))));
        Entry::of_verb(language, &label, own.on(interventions::Action::Call(call)), change)
    };
    let mut entries: Vec<Entry> = verbs.into_iter().map(verb).collect();
    let switch = crate::app::view::lab_page(model).switch(&model.run, language, node);
    entries.extend(switch.map(|(label, setting, value)| {
        Entry::new(label, own.on(interventions::Action::Set(setting, value)))
    }));

    let (is_up, is_paused) = condition(view, node);
    let is_leader = view.servers.get(node.index()).is_some_and(leads);
    let of_leader = Command::OF_LEADERS.into_iter().filter(|_| is_leader);
    // A leader's only timer sends the next heartbeat.
    let faults = Command::OF_NODES.into_iter().filter(|it| !is_leader || *it != Command::TimeOut);
    let offers = of_leader.chain(faults).map(|command| offer(model, command, language));
    for offer in offers.filter(|offer| offer.reason.is_none()) {
        if offer.command == Command::CutLink && is_up && cut_off(&model.run, node).is_ok() {
            let onclick = own.on(interventions::Action::CutOff(node));
            entries
                .push(Entry::new(tr!(language, "Cut off", context = "button in a story"), onclick));
        }
        let label = offer.name.unwrap_or_else(|| language.command(offer.command));
        entries.push(Entry::of_button(label, offered(&own, offer, is_paused)));
    }

    let look = match model.screen {
        Screen::Story => Some(Action::Story(story::Action::LookInside)),
        Screen::Laboratory | Screen::CodeEditor if model.run.window.embed.is_none() => {
            Some(Action::Page(Page::Tab(Tab::Inspect)))
        }
        _ => None,
    };
    let label = tr!(language, "Look inside");
    entries.extend(look.map(|action| Entry::new(label, page.on(action))));
    entries
}
