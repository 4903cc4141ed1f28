//! Measures the timeline and the stage, which are drawn to fit their elements.

use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use web_sys::{Element, ResizeObserver};
use yew::Callback;

use crate::app::action::{Action, Page, Window};
use crate::browser::handover;
use crate::player::timeline;
use crate::shared::ui::scale::text_scale;
use crate::shared::words::number::whole;

/// The selector of the full timeline or a story's thin one. Only one exists at a time, apart from
/// those of a story's static page.
const TIMELINE: &str = "#app :is(.scrubber, .thin)";
const ROOM: &str = "#app .room";

/// An observer that reports an element's size whenever it changes.
#[derive(Debug)]
pub struct Measure {
    selector: &'static str,
    observer: Option<ResizeObserver>,
    observed: Option<Element>,
    _changed: Closure<dyn FnMut()>,
}

fn element(selector: &str) -> Option<Element> {
    web_sys::window()?.document()?.query_selector(selector).ok()?
}

pub(super) fn pixels(length: f64) -> u32 {
    u32::try_from(whole(length)).unwrap_or(0)
}

impl Drop for Measure {
    /// Stops the observer, which would otherwise call a closure that is gone.
    fn drop(&mut self) {
        self.observer.iter().for_each(ResizeObserver::disconnect);
    }
}

impl Measure {
    /// Creates the observers of the timeline and the stage.
    #[must_use]
    pub fn all(dispatch: &Callback<Action>) -> [Self; 2] {
        // Round down, so that the lanes never have to be scaled to fit.
        let timeline = |[width, _]: [f64; 2]| {
            Action::Timeline(timeline::Action::Measured(pixels((width / text_scale()).floor())))
        };
        let stage = |size: [f64; 2]| {
            let size = handover::room_px().unwrap_or_else(|| size.map(|px| px / text_scale()));
            Action::Page(Page::Window(Window::Stage(size.map(pixels))))
        };
        [Self::new(TIMELINE, dispatch, timeline), Self::new(ROOM, dispatch, stage)]
    }

    fn new(
        selector: &'static str,
        dispatch: &Callback<Action>,
        action: fn([f64; 2]) -> Action,
    ) -> Self {
        let dispatch = dispatch.clone();
        let changed = Closure::new(move || {
            let Some(element) = element(selector) else { return };
            let area = element.get_bounding_client_rect();
            dispatch.emit(action([area.width(), area.height()]));
        });
        let observer = ResizeObserver::new(Closure::as_ref(&changed).unchecked_ref()).ok();
        Self { selector, observer, observed: None, _changed: changed }
    }

    /// Observes the current element. Call it after each render, which may have replaced the
    /// element.
    pub fn watch(&mut self) {
        if self.observed.as_ref().is_some_and(|element| element.is_connected()) {
            return;
        }
        let element = element(self.selector);
        if element == self.observed {
            return;
        }
        if let Some(observer) = &self.observer {
            observer.disconnect();
            if let Some(element) = &element {
                observer.observe(element);
            }
        }
        self.observed = element;
    }
}
