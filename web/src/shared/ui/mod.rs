//! Shared controls, and the [`Page`] handle through which views send actions.

pub(crate) mod dropdown;
pub(crate) mod file;
pub mod form;
pub(crate) mod icons;
pub(crate) mod inputs;
pub(crate) mod kinds;
pub(crate) mod licenses;
pub(crate) mod manual;
#[cfg(test)]
pub(crate) mod offered;
pub(crate) mod scale;
pub(crate) mod site;
pub(crate) mod slots;
pub(crate) mod text_area;

use yew::prelude::*;

use crate::shared::run;
use crate::shared::words::Language;

/// The key that confirms a form, as it is printed on buttons.
pub const ENTER: &str = "Enter";
/// The key that cancels a form.
pub const ESCAPE: &str = "Esc";

/// A view's handle on the page. `A` is the feature's action type, so a view can send only its own
/// feature's actions and those on the run.
#[derive(Clone, Debug)]
pub struct Page<A> {
    pub language: Language,
    /// The receiver of the feature's actions.
    pub dispatch: Callback<A>,
    /// The receiver of actions on the run.
    pub run: Callback<run::Action>,
    /// Whether the lazy UI chunk has loaded. Views that show more with it are then redrawn.
    pub is_whole: bool,
}

impl<A> PartialEq for Page<A> {
    /// Ignores the callbacks, because they always lead to the same place.
    fn eq(&self, other: &Self) -> bool {
        (self.language, self.is_whole) == (other.language, other.is_whole)
    }
}

impl<A: 'static> Page<A> {
    /// Returns a click handler that creates its action. Unlike [`on`](Self::on) it clones nothing,
    /// which keeps the `Clone` code of all actions out of the first chunk.
    pub fn click(&self, make: fn() -> A) -> Callback<MouseEvent> {
        #[cfg(test)]
        offered::values(&self.dispatch.reform(move |()| make()), [()]);
        self.dispatch.reform(move |_| make())
    }
}

impl<A: Clone + 'static> Page<A> {
    /// Returns a handler that sends `action` on any event.
    pub fn on<E: 'static>(&self, action: A) -> Callback<E> {
        sending(&self.dispatch, action)
    }

    /// Returns a handler that sends `action` on a click. It ignores the second click of a double
    /// click, which would hit whatever has taken the button's place.
    pub fn once(&self, action: A) -> Callback<MouseEvent> {
        let send = self.on(action);
        Callback::from(move |event: MouseEvent| {
            if event.detail() < 2 {
                send.emit(());
            }
        })
    }

    /// Returns a form's handler, which sends `action` instead of leaving the page.
    pub fn submit(&self, action: A) -> Callback<SubmitEvent> {
        self.on(action).reform(|event: SubmitEvent| event.prevent_default())
    }

    /// Returns a handler that sends `action` on Enter or Space.
    pub fn on_key(&self, action: A) -> Callback<KeyboardEvent> {
        keyed(&self.dispatch, action)
    }

    /// Returns the handle for a feature, whose actions `wrap` converts to `A`.
    pub fn of<B: 'static>(&self, wrap: fn(B) -> A) -> Page<B> {
        let Self { language, is_whole, .. } = *self;
        Page { language, dispatch: self.dispatch.reform(wrap), run: self.run.clone(), is_whole }
    }
}

/// Handlers for actions on the open run.
impl<A> Page<A> {
    /// Returns a handler that sends `action` to the run on any event.
    pub fn act<E: 'static>(&self, action: run::Action) -> Callback<E> {
        sending(&self.run, action)
    }

    /// Returns a handler that sends `action` to the run on Enter or Space.
    pub fn act_on_key(&self, action: run::Action) -> Callback<KeyboardEvent> {
        keyed(&self.run, action)
    }
}

/// Returns a handler that sends `value` on any event.
pub(crate) fn sending<V: Clone + 'static, E: 'static>(to: &Callback<V>, value: V) -> Callback<E> {
    #[cfg(test)]
    offered::values(to, [value.clone()]);
    to.reform(move |_| value.clone())
}

fn keyed<A: Clone + 'static>(dispatch: &Callback<A>, action: A) -> Callback<KeyboardEvent> {
    let dispatch = dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        if matches!(event.key().as_str(), "Enter" | " ") {
            event.prevent_default();
            dispatch.emit(action.clone());
        }
    })
}
