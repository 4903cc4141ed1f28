//! The laboratory chunk: the sentence, stage and timeline of a run that is not told as a story.
//!
//! With it and the [viewer](super::viewer), a shared run can be played and scrubbed. The side
//! panel's pages, the node menu and the dialogs come with the [lazy UI](super::lazy_ui).

use yew::Html;

use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::view::Context;
use crate::app::{features, view};
use crate::labs::raft::playground::{Playground, WholePlayground};
use crate::player::timeline;

/// The interface through which the first chunk and the viewer call the laboratory chunk.
pub trait Laboratory: Sync {
    /// Returns the answers of the Raft lab, which has no chunk of its own.
    fn raft(&self) -> &'static dyn Playground;

    /// Applies a gesture on the timeline.
    fn act(&self, model: &mut Model, action: timeline::Action) -> Vec<Effect>;

    /// Reads a slice of the run for the timeline. Returns `true` if there is more to read.
    fn settle(&self, model: &mut Model) -> bool;

    /// Draws the whole page.
    fn view(&self, model: &Model, page: &Context) -> Html;
}

/// The implementation of the laboratory chunk.
#[derive(Debug)]
pub struct WholeLaboratory;

impl Laboratory for WholeLaboratory {
    fn raft(&self) -> &'static dyn Playground {
        &WholePlayground
    }

    fn act(&self, model: &mut Model, action: timeline::Action) -> Vec<Effect> {
        features::timeline::update(model, action)
    }

    fn settle(&self, model: &mut Model) -> bool {
        features::timeline::keep_up(model)
    }

    fn view(&self, model: &Model, page: &Context) -> Html {
        view::laboratory(model, page)
    }
}
