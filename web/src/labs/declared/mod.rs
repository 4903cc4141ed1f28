//! The page of a [declared lab](lockstep_core::lab::declared).
//!
//! It builds the form, the inspector and the legend from the lab's manifest. A lab adds its
//! [`Dictionary`], and a [`Drawing`] if a card for each node is not enough.

pub(crate) mod canvas;
mod cards;
pub mod dictionary;
mod drawing;
pub(super) mod form;
mod geometry;
pub(crate) mod keys;
pub(crate) mod node;
pub(crate) mod reach;
mod request;
pub(crate) mod shapes;
pub(crate) mod steppers;
pub(crate) mod store;
#[cfg(test)]
mod tests;
pub(crate) mod words;

use lockstep_core::lab::declared::{Label, Manifest, Shape};
use lockstep_core::lab::view::MessageView;
use lockstep_core::lab::{Lab, LabConfig, LabView, Session};
use lockstep_core::scenario::show::Element;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::transaction::Transaction;
use yew::prelude::*;

pub(crate) use crate::labs::declared::cards::state;
pub use crate::labs::declared::dictionary::Dictionary;
pub(crate) use crate::labs::declared::drawing::fact_figures;
pub use crate::labs::declared::drawing::{Cards, Drawing};
pub use crate::labs::declared::request::RequestForm;
pub use crate::labs::declared::words::{DeclaredUi, Sentences};

use crate::labs::play::{Answer, Key, Moved};
use crate::labs::{Action, Changed, LabPage, Request, Shown, fault_words};
use crate::player::interventions::{Command, Deed, Tool, Verb, fire, selected_node};
use crate::player::timeline::moments::KeyMoment;
use crate::shared::geometry::inbox::{self, Inboxes};
use crate::shared::geometry::stepper::Stepper;
use crate::shared::geometry::{Form, LabStage, Lane, Layout, Room};
use crate::shared::picture::emblems::message_icon;
use crate::shared::picture::{Item, svg};
use crate::shared::run::{Reason, Run, Scene};
use crate::shared::table::Own;
use crate::shared::ui::Page;
use crate::shared::ui::kinds::Group;
use crate::shared::words::Language;
use crate::tools::branches::figures::Figure;
use crate::tools::inspect::Tab;

/// The stage and the inspector of a declared lab.
#[derive(Debug)]
pub struct DeclaredPage<D>(pub Lab, pub D);

fn manifest(lab: Lab) -> &'static Manifest {
    lab.manifest().expect("a declared lab's manifest is loaded before it is shown")
}

impl<D: Drawing> LabStage for DeclaredPage<D> {
    fn lab(&self) -> Lab {
        self.0
    }

    fn layout(&self, session: &Session, room: Room) -> Layout {
        // On a phone, the room below a program follows its picture.
        let room =
            if room.form == Form::Narrow && self.0.has_program() { room.form.into() } else { room };
        Layout { lab: self.0, ..self.1.layout(session, room, false) }
    }

    fn told_layout(&self, session: &Session, room: Room) -> Layout {
        Layout { lab: self.0, told: true, ..self.1.layout(session, room, true) }
    }

    fn lane(&self, layout: &Layout, from: usize, to: usize, beside: f64) -> Option<Lane> {
        self.1.lane(layout, from, to, beside)
    }

    fn fine_parts(&self) -> &'static [Element] {
        self.1.fine_parts()
    }

    fn prefers_diagram(&self) -> bool {
        self.1.prefers_diagram()
    }

    fn draws_liars(&self) -> bool {
        self.1.draws_liars()
    }

    fn allows_partition_line(&self) -> bool {
        self.1.allows_partition_line()
    }
}

impl<D: Drawing> LabPage for DeclaredPage<D> {
    fn head(&self, language: Language, view: &LabView) -> (String, String) {
        self.1.head(language, self.0, view)
    }

    fn outcome(&self, language: Language, scene: &Scene) -> Option<(String, String)> {
        self.1.outcome(language, &scene.view)
    }

    fn first_config(&self) -> Option<LabConfig> {
        self.1.first_config()
    }

    fn opening(&self, language: Language, view: &LabView) -> Option<String> {
        self.1.opening(language, view)
    }

    fn keys(&self, run: &Run, language: Language) -> Vec<Key> {
        if self.0.has_program() { Vec::new() } else { self.1.keys(run, language) }
    }

    fn answer(&self, language: Language, moved: &Moved<'_>) -> Option<Answer> {
        fault_words::lone_client(language, moved).or_else(|| self.1.answer(language, moved))
    }

    fn facts(&self, moved: &Moved<'_>) -> Vec<u64> {
        self.1.facts(moved)
    }

    fn legend(&self, run: &Run, page: &Page<Action>) -> Html {
        let kind = |it: &Label<Shape>| (message_icon(it.look.kind(), 0), it.name);
        let own = |(icon, label)| {
            let icon = html! {
                <svg class="mark" viewBox="0 0 15 15" aria-hidden="true">{ svg(icon) }</svg>
            };
            (icon, label)
        };
        let kinds = self.1.message_kinds(run).into_iter().map(kind);
        cards::legend(
            page,
            manifest(self.0),
            kinds.chain(self.1.legend(page.language).into_iter().map(own)).collect(),
        )
    }

    fn signs(&self, language: Language) -> &'static str {
        self.1.signs(language)
    }

    fn describe(&self, shown: &Shown<'_>) -> Vec<String> {
        self.1.describe(shown)
    }

    fn key_moments(&self, language: Language, view: &LabView) -> Vec<KeyMoment> {
        self.1.key_moments(language, view)
    }

    fn arrange(&self, run: &mut Run) {
        self.1.arrange(run);
    }

    fn backdrop(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        self.1.backdrop(shown, page).class("declared")
    }

    fn cast(&self, shown: &Shown<'_>, page: &Page<Action>) -> Item {
        self.1.nodes(shown, page).class("declared")
    }

    fn steppers(&self, shown: &Shown<'_>) -> Vec<Stepper> {
        self.1.steppers(shown)
    }

    fn says(
        &self,
        shown: &Shown<'_>,
        message: &MessageView,
        _: Option<Transaction>,
    ) -> Option<AttrValue> {
        self.1.label(shown, message)
    }

    fn list_text(&self, shown: &Shown<'_>, message: &MessageView) -> Option<AttrValue> {
        self.1.text(shown, message)
    }

    fn inboxes(&self, shown: &Shown<'_>) -> Option<Inboxes> {
        self.1.inboxes(shown)
    }

    fn waiting_label(&self, shown: &Shown<'_>, message: &MessageView) -> Option<inbox::Label> {
        self.1.waiting_label(shown, message)
    }

    fn figures(&self, language: Language, view: &LabView) -> Vec<Figure> {
        self.1.figures(language, view)
    }

    fn groups(&self) -> &'static [Group] {
        let has_heartbeats = manifest(self.0).messages.iter().any(|it| it.look == Shape::Dot);
        if has_heartbeats { &[Group::Beats] } else { &[] }
    }

    /// Leaves out the tabs that the lab has nothing for.
    fn tab(&self, language: Language, tab: Tab) -> Option<&'static str> {
        let is_shown = match tab {
            Tab::Logs => false,
            Tab::Rules => !manifest(self.0).rules.is_empty(),
            Tab::Clients => manifest(self.0).has_store,
            _ => true,
        };
        is_shown.then(|| language.tab(tab))
    }

    fn inspect(&self, shown: &Shown<'_>, page: &Page<Action>, node: NodeId) -> Option<Html> {
        let view = shown.run.scene.view.declared_nodes().iter().find(|view| view.node == node)?;
        let (fields, details) = (self.1.fields(shown, view), self.1.details(shown, page, node));
        Some(cards::inspector(shown, page, view, fields, details))
    }

    fn deed(&self, run: &Run, command: Command) -> Option<Result<Deed, Reason>> {
        match command {
            Command::TimeOut => Some(fire_next_timer(run)),
            Command::Operate if !run.session.config().asks_store() => {
                Some(request::begin(run, &request::kinds(run, &self.1)))
            }
            _ => None,
        }
    }

    fn verbs(&self, run: &Run, language: Language, node: NodeId) -> Option<Vec<Verb>> {
        (!run.session.config().asks_store()).then(|| self.1.verbs(run, language, node))
    }

    fn tool(&self, shown: &Shown<'_>, page: &Page<Action>, form: &Own) -> Html {
        let kinds = request::kinds(shown.run, &self.1);
        form.get().map(|form| request::bar(shown, page, form, &kinds)).unwrap_or_default()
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
