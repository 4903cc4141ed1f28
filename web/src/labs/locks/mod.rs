//! The lock lab's part of the page.

pub mod form;
pub mod geometry;
#[cfg(test)]
mod key_tests;
pub(crate) mod keys;
pub(crate) mod new_run;
mod playing;
mod route;
pub(crate) mod said;
#[cfg(test)]
pub(crate) mod tests;
pub mod update;
mod verbs;
pub(crate) mod view;
pub mod words;

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::ServerView;
use lockstep_core::lab::{Event, Lab, LabConfig, Session};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use crate::labs::locks::form::ScriptForm;
use crate::labs::locks::geometry::Cast;
use crate::labs::{Action, Changed, LabPage, Request, Shown};
use crate::player::interventions::{Command, Deed, Tool, Verb, selected_node};
use crate::shared::geometry::{LabStage, Layout, Room};
use crate::shared::run::{Reason, Run};
use crate::shared::table::Own;
use crate::shared::ui::Page;
use crate::shared::words::Language;
use crate::tools::branches::figures::Figure;
use crate::tools::inspect::Tab;

pub(crate) use crate::labs::locks::form::FORM;
pub(crate) use crate::labs::locks::said::WORDS;

#[derive(Debug)]
pub struct LocksPage;

/// The lock lab's entry in the registry.
pub static LOCKS: LocksPage = LocksPage;

fn own(view: &LabView) -> &LocksView {
    view.locks().expect("it is a lock lab")
}

fn cast(session: &Session) -> Cast {
    let (names, config) = (session.names(), session.config().locks());
    let resources = config.map_or(0, |locks| locks.resources.len());
    Cast {
        servers: names.servers,
        groups: session.config().groups(),
        clients: names.clients,
        resources: u8::try_from(resources).unwrap_or(u8::MAX),
        collector: names.collector,
    }
}

impl LabStage for LocksPage {
    fn lab(&self) -> Lab {
        Lab::Locks
    }

    fn layout(&self, session: &Session, room: Room) -> Layout {
        Layout::of_locks(cast(session), room)
    }

    fn told_layout(&self, session: &Session, room: Room) -> Layout {
        Layout { told: true, ..self.layout(session, room) }
    }
}

impl LabPage for LocksPage {
    fn head(&self, language: Language, view: &LabView) -> (String, String) {
        let view = own(view);
        (language.lock_headline(view), language.lock_remark(view))
    }

    fn legend(&self, _: &Run, page: &Page<Action>) -> Html {
        view::legend(page)
    }

    fn backdrop(&self, shown: &Shown<'_>, page: &Page<Action>) -> Html {
        view::backdrop(shown, page, own(&shown.run.scene.view))
    }

    fn cast(&self, shown: &Shown<'_>, page: &Page<Action>) -> Html {
        view::cast(shown, page, own(&shown.run.scene.view))
    }

    fn panel(&self, shown: &Shown<'_>, page: &Page<Action>, tab: Tab) -> Option<Html> {
        (tab == Tab::Clients).then(|| view::panel(page, own(&shown.run.scene.view)))
    }

    fn figures(&self, language: Language, view: &LabView) -> Vec<Figure> {
        view::figures::all(language, own(view))
    }

    fn inspect(&self, shown: &Shown<'_>, page: &Page<Action>, node: NodeId) -> Option<Html> {
        view::of_node(shown, page, own(&shown.run.scene.view), node)
    }

    fn carried(&self, shown: &Shown<'_>, page: &Page<Action>, server: &ServerView) -> Html {
        html! { <>{ view::of_table(page, own(&shown.run.scene.view), server.name) }</> }
    }

    fn act(&self, changed: &mut Changed<'_>, action: Action) -> Vec<Request> {
        if let Action::Script(ordered) = action {
            update::ordered(changed.run, changed.tool, ordered)
        } else {
            Vec::new()
        }
    }

    fn confirm(&self, run: &Run, tool: &mut Tool) -> Vec<Request> {
        update::start(run, tool, true)
    }

    fn tool(&self, shown: &Shown<'_>, page: &Page<Action>, form: &Own) -> Html {
        let Some(form) = form.get::<ScriptForm>() else { return Html::default() };
        view::script::bar(shown, page, shown.run.session.names(), form)
    }

    /// Renames "Operate", because a client of the lock manager takes a script.
    fn command(&self, language: Language, command: Command) -> Option<&'static str> {
        (command == Command::Operate).then(|| language.script())
    }

    fn verbs(&self, run: &Run, language: Language, node: NodeId) -> Option<Vec<Verb>> {
        Some(verbs::of(run, language, node))
    }

    fn first_config(&self) -> Option<LabConfig> {
        Some(LabConfig { clients: 4, ..LabConfig::usual(Lab::Locks) })
    }

    fn start(&self, scenario: &Scenario) -> Option<Moment> {
        playing::first_leader(scenario)
    }

    fn is_under_way(&self, view: &LabView, node: NodeId) -> bool {
        playing::is_under_way(own(view), node)
    }

    fn stop(&self) -> Option<fn(&Event) -> bool> {
        Some(playing::finds_cycle)
    }

    fn is_head_urgent(&self, run: &Run) -> bool {
        playing::is_at_deadlock(run)
    }

    fn deed(&self, run: &Run, command: Command) -> Option<Result<Deed, Reason>> {
        (command == Command::Operate).then(|| give_script(run))
    }
}

/// Opens the script form for the selected client, or the first.
fn give_script(run: &Run) -> Result<Deed, Reason> {
    let clients = &own(&run.scene.view).clients;
    let selected = selected_node(run).ok();
    let chosen = clients.iter().find(|client| selected == Some(client.node)).or(clients.first());
    let chosen = chosen.ok_or(Reason::NoClients)?;
    let form = ScriptForm::of(&run.session, chosen);
    if chosen.up { Ok(Deed::Ask(Tool::of_lab(form.client, form))) } else { Err(Reason::IsDown) }
}
