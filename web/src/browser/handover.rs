//! The hand-over from a static picture, which the build has drawn: see `web/runtime/handover.js`.
//!
//! While the picture is *held*, the program draws for its room and with its widths of text,
//! so that nothing moves. The hold ends when the reader goes on.

use js_sys::Array;
use wasm_bindgen::prelude::*;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::parts::lazy_ui;
use crate::browser::address;
use crate::shared::run::Origin;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = lockstepHandover, js_name = isHeld)]
    fn is_held() -> bool;

    #[wasm_bindgen(js_namespace = lockstepHandover)]
    fn room() -> Option<Array>;

    /// Reports that the step which a fragment names is drawn.
    #[wasm_bindgen(js_namespace = lockstepHandover)]
    fn drawn(fragment: &str);

    /// Ends the hold, unless the picture is on the screen.
    #[wasm_bindgen(js_namespace = lockstepHandover)]
    pub(super) fn release();
}

/// Returns the width and the height in pixels for which a held picture was drawn.
pub(super) fn room_px() -> Option<[f64; 2]> {
    let room = room()?;
    Some([room.get(0).as_f64()?, room.get(1).as_f64()?])
}

/// The facts whose change shows that the reader has gone on.
#[derive(Clone, Copy, Debug, PartialEq)]
struct Place {
    origin: Origin,
    screen: &'static str,
    step: Option<usize>,
    is_on_its_way: bool,
}

impl Place {
    fn of(model: &Model) -> Self {
        let telling = model.story.as_ref();
        Self {
            origin: model.run.origin,
            screen: model.screen.name(),
            step: telling.and_then(|it| it.step(&model.run)),
            is_on_its_way: model.run.player.is_on_its_way(),
        }
    }
}

/// The program's side of a held picture.
#[derive(Debug)]
pub(super) struct Hold {
    /// The fragment that was opened last.
    fragment: String,
    /// The place at which that fragment was first drawn.
    place: Option<Place>,
}

impl Hold {
    /// Begins the hold, if the page shows a static picture.
    pub(super) fn begin() -> Option<Self> {
        is_held().then(|| Self { fragment: address::fragment(), place: None })
    }

    /// Follows a reader who steps through the static page.
    pub(super) fn follow(&mut self, action: &Action) {
        if let Action::Open(Open::Visit(_, fragment)) = action {
            *self = Self { fragment: fragment.clone(), place: None };
        }
    }

    /// Reports a render to the page's script. Returns whether the hold goes on.
    pub(super) fn rendered(&mut self, model: &Model) -> bool {
        match self.place {
            Some(place) if place != Place::of(model) => release(),
            None if is_complete(model) => {
                self.place = Some(Place::of(model));
                drawn(&self.fragment);
            }
            _ => {}
        }
        is_held()
    }
}

/// Tells whether the program shows all of a story's step.
fn is_complete(model: &Model) -> bool {
    let Some(telling) = &model.story else { return false };
    let needs_lazy_ui = model.per_run.metrics.in_story.is_some()
        || model.run.scene.view.manual
        || crate::player::closeups::wanted(&model.run).is_some()
        || telling.asks_futures(&model.run);
    let waits = model.arrivals.is_visited() || model.run.session.is_travelling();
    !waits && (!needs_lazy_ui || lazy_ui().is_some())
}
