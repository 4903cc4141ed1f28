//! The practice chunk: the updates and the view of practice rounds.
//!
//! It loads on first use (see [`parts`](crate::app::parts)), apart from the classroom, because a
//! student with homework needs none of it.

use yew::Html;

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::parts::{Part, practising};
use crate::app::update::arrival;
use crate::app::view::Context;
use crate::app::{features, view};
use crate::screens::catalogue::Shown;
use crate::screens::practice;

/// The interface through which the lazy UI calls the practice chunk.
pub trait Practising: Sync {
    /// Applies an action.
    fn act(&self, model: &mut Model, action: practice::Action) -> Vec<Effect>;

    /// Lets practice look at the model, after every action.
    fn settle(&self, model: &mut Model) -> Vec<Effect>;

    /// Draws practice below the bar.
    fn view(&self, model: &Model, page: &Context) -> Option<Html>;
}

/// The implementation of the practice chunk.
#[derive(Debug)]
pub struct WholePractising;

impl Practising for WholePractising {
    fn act(&self, model: &mut Model, action: practice::Action) -> Vec<Effect> {
        features::practice::update(model, action)
    }

    fn settle(&self, model: &mut Model) -> Vec<Effect> {
        features::practice::keep_up(model)
    }

    fn view(&self, model: &Model, page: &Context) -> Option<Html> {
        view::practice::view(model, page)
    }
}

/// Applies an action. It has waited for the chunk.
pub(crate) fn act(model: &mut Model, action: practice::Action) -> Vec<Effect> {
    practising().map(|chunk| chunk.act(model, action)).unwrap_or_default()
}

/// Lets the chunk look at the model, or fetches it once practice is shown.
pub(crate) fn settle(model: &mut Model) -> Vec<Effect> {
    match practising() {
        Some(chunk) => chunk.settle(model),
        None if model.find.shown == Some(Shown::Practice) && model.arrivals.missed.is_none() => {
            arrival::fetch(model, Part::Practice)
        }
        None => Vec::new(),
    }
}

/// Draws the chunk's view, or says that it is loading.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    let drawn = practising().and_then(|chunk| chunk.view(model, page));
    drawn.unwrap_or_else(|| view::notice::loading(model, page))
}
