//! The chunk of "Write your own": the editor beside a run of the user's code, and its test.
//!
//! It loads before such a run opens (see [`parts`](crate::app::parts)). The lazy UI only knows the
//! ways that lead here, and calls the rest through [`Workshop`].

use lockstep_core::lab::Lab;
use lockstep_core::labs::code::Challenge;
use lockstep_core::scenario::{LONGEST_NAME, Problem, Wrong};
use web_sys::File;
use yew::Html;

use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::{Model, Notice};
use crate::app::parts::{Part, workshop};
use crate::app::update::{arrival, say};
use crate::app::view::{self, Context};
use crate::screens::catalogue::{self, Shown};
use crate::screens::code_editor::{Action, list};

/// The interface through which earlier chunks call this one.
pub trait Workshop: Sync {
    /// Applies an action.
    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect>;

    /// Follows the open run, after every action.
    fn settle(&self, model: &mut Model) -> Vec<Effect>;

    /// Draws the whole page, if the open run is one of the user's code.
    fn view(&self, model: &Model, page: &Context) -> Option<Html>;
}

/// The implementation of the chunk.
#[derive(Debug)]
pub struct WholeWorkshop;

impl Workshop for WholeWorkshop {
    fn act(&self, model: &mut Model, action: Action) -> Vec<Effect> {
        features::code_editor::update(model, action)
    }

    fn settle(&self, model: &mut Model) -> Vec<Effect> {
        features::code_editor::keep_up(model)
    }

    fn view(&self, model: &Model, page: &Context) -> Option<Html> {
        view::code_editor::page(model, page)
    }
}

/// The lab whose runs have the editor.
pub(crate) const LAB: Lab = Lab::Code;

/// Returns the challenge whose editor is to be shown.
pub(crate) fn shown(model: &Model) -> Option<Challenge> {
    let is_covered = model.story.is_some() || model.exercise.is_some();
    let has_room = model.run.window.embed.is_none() && model.exercise_editor.is_none();
    Challenge::of(model.run.session.config()).filter(|_| has_room && !is_covered)
}

/// Applies an action. It has waited for the chunk.
pub(crate) fn act(model: &mut Model, action: Action) -> Vec<Effect> {
    workshop().map(|chunk| chunk.act(model, action)).unwrap_or_default()
}

/// Lets the chunk look at the model, or fetches it.
pub(crate) fn settle(model: &mut Model) -> Vec<Effect> {
    match workshop() {
        Some(chunk) => chunk.settle(model),
        None if shown(model).is_none() || model.arrivals.missed.is_some() => Vec::new(),
        None => arrival::fetch(model, Part::Write),
    }
}

/// Opens the challenge with this name, or without a name the first that has not been passed.
pub(crate) fn open(model: &mut Model, name: &str) -> Vec<Effect> {
    let is_open = |challenge: &_| !model.find.progress.is_solved(&list::record(*challenge));
    let challenge =
        if name.is_empty() { list::in_order().find(is_open) } else { Challenge::named(name) };
    if challenge.is_some() || name.is_empty() {
        return act(model, Action::Choose(challenge.unwrap_or(Challenge::Blank)));
    }
    let mut effects = features::catalogue::update(model, catalogue::Action::Show(Shown::Exercises));
    let wrong = Wrong::NoSuchName(name.chars().take(LONGEST_NAME).collect());
    effects.extend(say(model, Notice::BadLink(Problem::new(list::ADDRESS, wrong))));
    effects
}

/// Returns the name of a chosen file, if it is a program and the only one.
pub(crate) fn program_in(files: &[File]) -> Option<String> {
    let [file] = files else { return None };
    Some(file.name()).filter(|name| list::is_program(name))
}

/// Makes a file the draft of the open challenge, else of the one that it is named after, else of
/// the blank one.
pub(crate) fn load(model: &mut Model, name: &str, bytes: Vec<u8>) -> Vec<Effect> {
    model.dialog = None;
    let mut effects = Vec::new();
    if shown(model).is_none() {
        let named = Challenge::ALL.into_iter().find(|it| name.starts_with(it.name()));
        effects = act(model, Action::Choose(named.unwrap_or(Challenge::Blank)));
    }
    effects.extend(act(model, Action::Load(bytes)));
    effects
}
