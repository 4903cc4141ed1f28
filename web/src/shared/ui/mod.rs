//! What a view needs of the page around it.

pub(crate) mod dropdown;
pub(crate) mod file;
pub mod form;
pub(crate) mod icons;
pub(crate) mod kinds;
pub(crate) mod licenses;
pub(crate) mod scale;
pub(crate) mod slots;

use yew::prelude::*;

use crate::shared::run;
use crate::shared::words::Language;

/// The key that confirms what is put together, as it is printed on buttons.
pub const ENTER: &str = "Enter";
/// The key that puts it away.
pub const ESCAPE: &str = "Esc";

/// The page as a view sees it. `A` is what can happen there: a feature's view sends the feature's
/// own actions, and knows no others.
#[derive(Clone, Debug)]
pub struct Page<A> {
    /// The language.
    pub language: Language,
    /// Where actions go.
    pub dispatch: Callback<A>,
    /// Where goes what every view may do to the run.
    pub run: Callback<run::Action>,
    /// Whether the lazy UI chunk has loaded. Views that show more with it are then redrawn.
    pub is_whole: bool,
}

impl<A> PartialEq for Page<A> {
    /// Actions have one way to go, and never another.
    fn eq(&self, other: &Self) -> bool {
        (self.language, self.is_whole) == (other.language, other.is_whole)
    }
}

impl<A: 'static> Page<A> {
    /// Makes an action at each click. Unlike [`on`](Self::on) it copies none, so that the first
    /// program does without the code that copies every action of the page.
    pub fn click(&self, make: fn() -> A) -> Callback<MouseEvent> {
        self.dispatch.reform(move |_| make())
    }
}

impl<A: Clone + 'static> Page<A> {
    /// Does something whenever it is called, whatever it is called with.
    pub fn on<E: 'static>(&self, action: A) -> Callback<E> {
        self.dispatch.reform(move |_| action.clone())
    }

    /// Does something with Enter or Space, where the focus is.
    pub fn on_key(&self, action: A) -> Callback<KeyboardEvent> {
        keyed(&self.dispatch, action)
    }

    /// The page as a feature sees it: `wrap` makes its actions the page's.
    pub fn of<B: 'static>(&self, wrap: fn(B) -> A) -> Page<B> {
        let Self { language, is_whole, .. } = *self;
        Page { language, dispatch: self.dispatch.reform(wrap), run: self.run.clone(), is_whole }
    }
}

/// What any view may do to the run that is shown.
impl<A> Page<A> {
    /// Does something to the run whenever it is called, whatever it is called with.
    pub fn act<E: 'static>(&self, action: run::Action) -> Callback<E> {
        self.run.reform(move |_| action)
    }

    /// Does something to the run with Enter or Space, where the focus is.
    pub fn act_on_key(&self, action: run::Action) -> Callback<KeyboardEvent> {
        keyed(&self.run, action)
    }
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
