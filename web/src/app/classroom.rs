//! The classroom chunk: the student's page, the exercise editor and marking.
//!
//! Most visits need none of them, so their updates and views load on first use (see
//! [`parts`](crate::app::parts)). The lazy UI opens their state, and calls the rest through
//! [`Classroom`].

use lockstep_core::sim::process::NodeId;
use yew::Html;

use crate::app::action::Action;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::parts::{Part, classroom};
use crate::app::update::arrival;
use crate::app::view::Context;
use crate::app::{features, view};
use crate::player::interventions::Verb;
use crate::player::interventions::node_menu::Entry;
use crate::screens::catalogue::Shown;
use crate::screens::exercise;

/// The interface through which the lazy UI calls the classroom chunk.
pub trait Classroom: Sync {
    /// Applies an action of one of its features.
    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect>;

    /// Lets its features look at the model, after every action.
    fn settle(&self, model: &mut Model) -> Vec<Effect>;

    /// Draws the open exercise or editor as a whole page, or marking below the bar.
    fn view(&self, model: &Model, page: &Context) -> Option<Html>;

    /// Lists the entries of a node's menu that the open exercise allows.
    fn allowed_moves(
        &self,
        model: &Model,
        page: &Context,
        node: NodeId,
        verbs: &[Verb],
    ) -> Vec<Entry>;
}

/// The implementation of the classroom chunk.
#[derive(Debug)]
pub struct WholeClassroom;

impl Classroom for WholeClassroom {
    fn allowed_moves(
        &self,
        model: &Model,
        page: &Context,
        node: NodeId,
        verbs: &[Verb],
    ) -> Vec<Entry> {
        let page = page.of(Action::Exercise);
        let entries = |solving| exercise::menu::entries(solving, &model.run, &page, node, verbs);
        model.exercise.as_deref().map(entries).unwrap_or_default()
    }

    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect> {
        match action {
            Action::Exercise(action) => features::exercise::update(model, action),
            Action::ExerciseEditor(action) => features::exercise_editor::update(model, action),
            Action::Marking(action) => features::marking::update(model, action),
            _ => Vec::new(),
        }
    }

    fn settle(&self, model: &mut Model) -> Vec<Effect> {
        let mut effects = Vec::from_iter(features::exercise::keep_work(model));
        effects.extend(features::exercise_editor::keep_up(model));
        effects.extend(features::marking::keep_up(model));
        effects.extend(features::list::gather(model));
        effects
    }

    fn view(&self, model: &Model, page: &Context) -> Option<Html> {
        match (&model.find.shown, &model.exercise, &model.exercise_editor) {
            (Some(Shown::Marking), ..) => Some(features::marking::view(model, page)),
            (Some(_), ..) => None,
            (None, Some(solving), _) => Some(view::exercise::page(model, solving, page)),
            (None, None, editor) => {
                Some(view::exercise_editor::page(model, editor.as_ref()?, page))
            }
        }
    }
}

/// Tells whether an action needs the chunk.
pub(crate) const fn takes(action: &Action) -> bool {
    matches!(action, Action::Exercise(_) | Action::ExerciseEditor(_) | Action::Marking(_))
}

/// Lets the chunk look at the model, or fetches it once a view needs it or leads to it.
pub(crate) fn settle(model: &mut Model) -> Vec<Effect> {
    let is_needed = model.exercise.is_some()
        || model.exercise_editor.is_some()
        || features::list::shows_work(model)
        || matches!(model.find.shown, Some(Shown::Exercises | Shown::Marking));
    match classroom() {
        Some(classroom) => classroom.settle(model),
        None if is_needed && model.arrivals.missed.is_none() => {
            arrival::fetch(model, Part::Classroom)
        }
        None => Vec::new(),
    }
}

/// Draws the chunk's view, or says that it is loading.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    let drawn = classroom().and_then(|classroom| classroom.view(model, page));
    drawn.unwrap_or_else(|| view::notice::loading(model, page))
}
