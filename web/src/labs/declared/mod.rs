//! The default page of a [declared lab](lockstep_core::lab::declared).
//!
//! It draws each node as a card, and builds the form, the inspector and the legend from the lab's
//! manifest. A lab adds only its [`Dictionary`].

mod cards;
pub mod dictionary;
mod form;
mod geometry;
mod request;
#[cfg(test)]
mod tests;
mod words;

use lockstep_core::lab::declared::{Manifest, Shape};
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabView, Session};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

pub use crate::labs::declared::dictionary::Dictionary;
pub use crate::labs::declared::request::RequestForm;
pub use crate::labs::declared::words::DeclaredUi;

use crate::geometry::{LabStage, Layout, Room};
use crate::inspect::Tab;
use crate::interventions::{Command, Deed, Tool, fire, selected_node};
use crate::labs::{Action, Changed, LabPage, Request, Shown};
use crate::run::{Reason, Run};
use crate::table::Own;
use crate::ui::Page;
use crate::ui::kinds::{Group, is_routine};
use crate::words::{Language, words};

/// The most messages in flight that all carry a label. Above it, one of each kind does.
const MAX_LABELLED: usize = 4;

/// The stage and the inspector of a declared lab.
#[derive(Debug)]
pub struct DeclaredPage(pub Lab);

fn manifest(lab: Lab) -> &'static Manifest {
    lab.manifest().expect("a declared lab's manifest is loaded before it is shown")
}

impl LabStage for DeclaredPage {
    fn lab(&self) -> Lab {
        self.0
    }

    fn layout(&self, session: &Session, room: Room) -> Layout {
        let view = session.view(0);
        let fields = view.declared_nodes().iter().map(|node| node.fields.iter().count());
        geometry::layout(self.0, session.names(), fields.max().unwrap_or(0), room)
    }

    fn told_layout(&self, session: &Session, room: Room) -> Layout {
        Layout { told: true, ..self.layout(session, room) }
    }
}

impl LabPage for DeclaredPage {
    fn head(&self, language: Language, view: &LabView) -> (String, String) {
        let states = cards::states_in_words(language, self.0, view.declared_nodes());
        (language.lab_subject(self.0).to_owned(), states)
    }

    fn legend(&self, page: &Page<Action>) -> Html {
        cards::legend(page, manifest(self.0))
    }

    fn cast(&self, shown: &Shown<'_>, page: &Page<Action>) -> Html {
        let nodes = shown.run.scene.view.declared_nodes().iter();
        html! { <>{ for nodes.map(|node| cards::card(shown, page, node)) }</> }
    }

    fn says(
        &self,
        shown: &Shown<'_>,
        message: &MessageView,
        _: Option<Transaction>,
    ) -> Option<AttrValue> {
        let all = &shown.run.scene.view.messages;
        let is_first = all.iter().find(|other| other.kind == message.kind)?.id == message.id;
        let label = shown.language.message_kind_in(self.0, message.kind);
        let is_labelled = !is_routine(message.kind) && (all.len() <= MAX_LABELLED || is_first);
        is_labelled.then(|| label.into())
    }

    fn groups(&self) -> &'static [Group] {
        let has_heartbeats = manifest(self.0).messages.iter().any(|it| it.look == Shape::Dot);
        if has_heartbeats { &[Group::Beats] } else { &[] }
    }

    /// Leaves out the tabs that are about Raft.
    fn tab(&self, language: Language, tab: Tab) -> Option<&'static str> {
        let is_shown = match tab {
            Tab::Logs | Tab::Rules => false,
            Tab::Clients => manifest(self.0).has_store,
            _ => true,
        };
        is_shown.then(|| language.tab(tab))
    }

    fn inspect(&self, shown: &Shown<'_>, page: &Page<Action>, node: NodeId) -> Option<Html> {
        Some(cards::inspector(
            shown,
            page,
            shown.run.scene.view.declared_nodes().get(node.index())?,
        ))
    }

    fn deed(&self, run: &Run, command: Command) -> Option<Result<Deed, Reason>> {
        match command {
            Command::TimeOut => Some(fire_next_timer(run)),
            Command::Operate if !run.session.config().asks_store() => {
                Some(request::begin(run, manifest(self.0)))
            }
            _ => None,
        }
    }

    fn tool(&self, shown: &Shown<'_>, page: &Page<Action>, form: &Own) -> Html {
        form.get().map(|form| request::bar(shown, page, form)).unwrap_or_default()
    }

    fn act(&self, changed: &mut Changed<'_>, action: Action) -> Vec<Request> {
        if let Action::Request(form) = action {
            *changed.tool = form.into_tool();
        }
        Vec::new()
    }

    fn confirm(&self, _: &Run, tool: &mut Tool) -> Vec<Request> {
        let Some(choice) = tool.own().and_then(RequestForm::choice) else { return Vec::new() };
        *tool = Tool::None;
        vec![Request::Make(choice)]
    }
}

/// Makes the selected node's next timer expire now.
fn fire_next_timer(run: &Run) -> Result<Deed, Reason> {
    let node = selected_node(run)?;
    let timers = run.session.timers(node).into_iter();
    let (timer, _) = timers.min_by_key(|(_, countdown)| countdown.due_us).ok_or(Reason::NoTimer)?;
    fire(run, node, timer).map(Deed::Make)
}
