//! The comparison chunk: one script of faults under several protocols.
//!
//! It loads on first use, together with the protocols' labs (see [`parts`](crate::app::parts)). The
//! lazy UI knows only the comparison's address, and calls the rest through [`Comparing`].

use lockstep_core::comparison::CONTENDERS;
use yew::Html;

use crate::app::action::{Action, Page};
use crate::app::effect::Effect;
use crate::app::features;
use crate::app::model::Model;
use crate::app::parts::{Part, comparing, is_here};
use crate::app::update::arrival;
use crate::app::view::{Context, notice};
use crate::screens::catalogue::Shown;
use crate::screens::comparison::{self, Board};

/// The parts that a comparison needs. The list is computed at compile time, because reading
/// [`CONTENDERS`] at run time would pull their code into the lazy UI chunk.
const PARTS: [Part; CONTENDERS.len() + 1] = {
    let mut parts = [Part::Comparison; CONTENDERS.len() + 1];
    let mut index = 0;
    while index < CONTENDERS.len() {
        parts[index] = Part::Lab(CONTENDERS[index].lab);
        index += 1;
    }
    parts
};

/// The interface through which the lazy UI calls the comparison chunk.
pub trait Comparing: Sync {
    /// Applies an action.
    fn act(&self, model: &mut Model, action: comparison::Action) -> Vec<Effect>;

    /// Shows the comparison at `address`, after every action. `frame_ms` is the browser's clock if
    /// the action was a frame.
    fn settle(&self, model: &mut Model, address: &str, frame_ms: Option<f64>) -> Vec<Effect>;

    /// Draws everything below the bar, once the comparison has run.
    fn view(&self, model: &Model, page: &Context) -> Option<Html>;
}

/// The implementation of the comparison chunk.
#[derive(Debug)]
pub struct WholeComparing;

impl Comparing for WholeComparing {
    fn act(&self, model: &mut Model, action: comparison::Action) -> Vec<Effect> {
        features::comparison::update(model, action)
    }

    fn settle(&self, model: &mut Model, address: &str, frame_ms: Option<f64>) -> Vec<Effect> {
        features::comparison::keep_up(model, address, frame_ms)
    }

    fn view(&self, model: &Model, page: &Context) -> Option<Html> {
        let (board, own) = (model.comparison.as_ref()?, page.of(Action::Comparison));
        Some(comparison::view::view(board, model.run.window, &own, notice::shown(model, page)))
    }
}

/// Returns the fragment of the comparison that is shown, if one is.
pub(crate) fn address(model: &Model) -> Option<&str> {
    match &model.find.shown {
        Some(Shown::Comparison(address)) => Some(address),
        _ => None,
    }
}

/// Applies an action, if the chunk has loaded.
pub(crate) fn act(model: &mut Model, action: comparison::Action) -> Vec<Effect> {
    comparing().map(|chunk| chunk.act(model, action)).unwrap_or_default()
}

/// Handles the page's actions that mean something else while a comparison is shown.
pub(crate) fn intercept(model: &mut Model, action: &Action) -> Option<Vec<Effect>> {
    address(model)?;
    let is_editing = model.comparison.as_deref().is_some_and(Board::is_editing);
    match action {
        Action::Share => Some(act(model, comparison::Action::Share)),
        Action::Page(Page::Escape) if is_editing => {
            Some(act(model, comparison::Action::ToggleEditor))
        }
        _ => None,
    }
}

/// Lets the chunk look at the model, or fetches the parts that it still needs.
pub(crate) fn settle(model: &mut Model, frame_ms: Option<f64>) -> Vec<Effect> {
    let Some(address) = address(model).map(str::to_owned) else { return Vec::new() };
    let missing = PARTS.into_iter().filter(|part| !is_here(*part));
    match comparing().filter(|_| missing.clone().next().is_none()) {
        Some(chunk) => chunk.settle(model, &address, frame_ms),
        None if model.arrivals.missed.is_some() => Vec::new(),
        None => missing.flat_map(|part| arrival::fetch(model, part)).collect(),
    }
}

/// Draws the chunk's view, or says that it is loading.
pub(crate) fn view(model: &Model, page: &Context) -> Html {
    let drawn = comparing().and_then(|chunk| chunk.view(model, page));
    drawn.unwrap_or_else(|| notice::loading(model, page))
}
