//! The mouse wheel over the timeline.

use std::cell::RefCell;
use std::rc::Rc;

use gloo_events::{EventListener, EventListenerOptions};
use wasm_bindgen::JsCast;
use web_sys::{Element, WheelEvent};
use yew::Callback;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::parts::{self, Part};
use crate::player::timeline;
use crate::player::timeline::update::wheel_factor;
use crate::player::timeline::view::SURFACE;
use crate::screens::screen::Screen;
use crate::shared::ui::scale::text_scale;

/// Zooms on vertical wheel movement and pans on horizontal. The page scrolls instead if the
/// timeline is at its limit.
pub fn wheel(model: &Rc<RefCell<Model>>, dispatch: &Callback<Action>) -> Option<EventListener> {
    let (model, dispatch) = (Rc::clone(model), dispatch.clone());
    let options = EventListenerOptions::enable_prevent_default();
    let turned = move |event: &web_sys::Event| {
        let Some(event) = event.dyn_ref::<WheelEvent>() else { return };
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let Some(surface) = target.and_then(|target| target.closest(SURFACE).ok()?) else { return };
        let area = surface.get_bounding_client_rect();
        // Firefox may count in lines.
        let scale = if event.delta_mode() == WheelEvent::DOM_DELTA_LINE { 33.0 } else { 1.0 };
        let (mut x, mut y) = (event.delta_x() * scale, event.delta_y() * scale);
        if event.shift_key() && x == 0.0 {
            (x, y) = (y, 0.0);
        }
        let by = wheel_factor(y);
        let (action, has_room) = if x.abs() > y.abs() {
            let pan = timeline::Action::Pan(x / area.width().max(1.0));
            // Only lanes that can be zoomed out can be panned.
            (pan, can_zoom(&model.borrow(), 2.0))
        } else {
            let place = (f64::from(event.client_x()) - area.left()) / text_scale();
            (timeline::Action::Zoom(by, Some(place)), can_zoom(&model.borrow(), by))
        };
        // Once a gesture scrolls the page, its events cannot be cancelled until it ends.
        if has_room && event.cancelable() {
            event.prevent_default();
            dispatch.emit(Action::Timeline(action));
        }
    };
    let window = web_sys::window()?;
    Some(EventListener::new_with_options(&window, "wheel", options, turned))
}

fn can_zoom(model: &Model, by: f64) -> bool {
    match parts::screen(Part::Recordings).filter(|_| matches!(model.screen, Screen::Logs)) {
        Some(chunk) => chunk.can_zoom(model, by),
        None => {
            !model.per_run.timeline.is_folded(&model.run)
                && model.per_run.timeline.can_zoom(&model.run, by)
        }
    }
}
