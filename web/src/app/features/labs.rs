//! The labs on the page: their requests.

use lockstep_core::scenario::Caption;
use lockstep_core::scenario::show::Elements;
use lockstep_core::sim::transaction::Transaction;

use crate::app::action::{Action as PageAction, Page};
use crate::app::effect::Effect;
use crate::app::features::{autoplay, interventions, script, story};
use crate::app::model::{Dialog, Model, Notice};
use crate::app::update::{open, say};
use crate::labs;
use crate::labs::{Action, Changed, Request, Shown, page};
use crate::shared::run::player::way::Way;
use crate::shared::run::{Origin, Selection};
use crate::shared::worker::Errand;
use crate::store::{self, Kind};
use crate::tools::inspect::Tab;

impl From<Action> for PageAction {
    /// Maps the actions that labs share with the rest of the page to the page's own.
    fn from(action: Action) -> Self {
        match action {
            Action::Search(action) => Self::Search(action),
            Action::Interventions(action) => Self::Interventions(action),
            Action::ShowTable => Self::Page(Page::Dialog(Dialog::Table)),
            own => Self::Labs(own),
        }
    }
}

impl Model {
    /// Collects the state that a lab draws from.
    #[must_use]
    pub fn shown(&self) -> Shown<'_> {
        let (telling, player) = (self.story.as_ref(), &self.run.player);
        Shown {
            run: &self.run,
            language: self.preferences.language,
            step: telling.and_then(|one| one.steps(&self.run).get(one.step(&self.run)?).copied()),
            is_still: !(player.is_moving() || player.is_led()),
            is_announced: player.way().is_some_and(Way::is_announced),
            interventions: &self.per_run.interventions,
            timeline_data: self.per_run.timeline.reading.timeline_data(),
            labs: &self.labs,
        }
    }

    /// Returns the highlighted transaction.
    #[must_use]
    pub fn lit_transaction(&self) -> Option<Transaction> {
        labs::lit_transaction(&self.run)
    }
}

/// Applies an action that only one lab has.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    if let Action::Plan(plan) = action {
        return autoplay::plan::carry_out(model, plan);
    }
    if let Action::Details(are_shown) = action {
        model.run.focus.without = are_shown.then_some(Elements::NONE);
        return Vec::new();
    }
    if let Action::Closeup(picture) = action {
        model.run.focus.picture = picture;
        return Vec::new();
    }
    if let Action::Sweep(action) = action {
        let asked = labs::sweep::update(&mut model.labs.sweep, action);
        return carry_out(model, asked);
    }
    let (run, interventions, labs) =
        (&mut model.run, &mut model.per_run.interventions, &mut model.labs);
    let mut changed = Changed { run, tool: &mut interventions.tool, labs };
    let asked = page(changed.run.scene.lab).act(&mut changed, action);
    carry_out(model, asked)
}

/// Confirms the intervention that a lab's own tool has put together.
pub(crate) fn confirm(model: &mut Model) -> Vec<Effect> {
    let asked =
        page(model.run.scene.lab).confirm(&model.run, &mut model.per_run.interventions.tool);
    carry_out(model, asked)
}

/// Shows the picture of the story's step. A reader who has left the story keeps the last one.
pub(crate) fn follow_story(model: &mut Model) {
    let is_told = model.story.as_ref().is_some_and(|telling| !telling.is_left(&model.run));
    if is_told && let Some(place) = model.shown().step.map(Caption::place) {
        labs::show_step(&mut model.run, place);
    }
}

/// Stores the table cells that the run has shown, after every action.
pub(crate) fn remember(model: &mut Model) -> Vec<Effect> {
    let lab = model.screen.shows_run().then(|| page(model.run.scene.lab));
    let asked = lab.and_then(|lab| lab.remember(&mut model.labs, &model.run));
    carry_out(model, asked)
}

fn carry_out(model: &mut Model, asked: impl IntoIterator<Item = Request>) -> Vec<Effect> {
    let one = |request| match request {
        Request::Make(choice) => interventions::make(model, choice),
        Request::Move(choices) => script::make_move(model, choices),
        Request::Play(node) => {
            autoplay::play_operation(model, node);
            Vec::new()
        }
        Request::Say(reason) => say(model, Notice::CannotDo(reason)),
        Request::Inspect => {
            model.tab = Tab::Inspect;
            model.shows_details |= model.story.is_none() && !model.has_sheet();
            Vec::new()
        }
        Request::Answer(answer) => story::guess(model, answer),
        Request::Open(scenario, story, focus, node) => {
            let effects = open::install(model, &scenario, Origin::Gallery(story));
            model.dialog = None;
            (model.run.selection, model.run.focus) = (Some(Selection::Node(node)), focus);
            effects
        }
        Request::Remember(cells) => {
            model.store.put(&Kind::Cells.slot(""), &cells);
            Vec::new()
        }
        Request::Forget => {
            model.store.remove(store::keys(model.store.all(Kind::Cells)));
            Vec::new()
        }
        Request::BeginSweep => {
            let link = model.scenario().encode();
            vec![Effect::Ask(Errand::Sweep { link }, model.preferences.language)]
        }
        Request::StopSweep => vec![Effect::DismissWorker],
    };
    asked.into_iter().flat_map(one).collect()
}
