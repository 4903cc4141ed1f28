//! Renders the page to HTML without a browser, for tests of its text and classes.
//!
//! The result has no layout and no listeners. Send actions to the model instead of clicking.

use std::cell::RefCell;
use std::rc::Rc;

use scraper::{Html as Document, Selector};
use tokio::runtime;
use tokio::task::LocalSet;
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::model::Model;
use crate::app::view::{Context, page};
use crate::shared::ui::offered;

/// The page of a model, as HTML.
pub(crate) struct Rendered(Document);

impl Rendered {
    /// Renders the whole page.
    pub(crate) fn of(model: &Model) -> Self {
        Self(Document::parse_fragment(&render(model, Callback::noop())))
    }

    /// Returns the text of each element that matches a CSS selector.
    pub(crate) fn texts(&self, selector: &str) -> Vec<String> {
        let selector = Selector::parse(selector).expect("the selector is valid");
        self.0.select(&selector).map(|element| element.text().collect()).collect()
    }

    /// Returns the text of the only element that matches a CSS selector.
    pub(crate) fn text(&self, selector: &str) -> String {
        let mut texts = self.texts(selector);
        assert_eq!(texts.len(), 1, "`{selector}` matches {texts:?}");
        texts.remove(0)
    }

    /// Returns the words of all elements that match a CSS selector, with one space between them.
    pub(crate) fn words(&self, selector: &str) -> String {
        let selector = Selector::parse(selector).expect("the selector is valid");
        let texts = self.0.select(&selector).flat_map(|element| element.text());
        texts.flat_map(str::split_whitespace).collect::<Vec<_>>().join(" ")
    }

    /// Returns an attribute of each element that matches a CSS selector and has it.
    pub(crate) fn attributes(&self, selector: &str, name: &str) -> Vec<String> {
        let selector = Selector::parse(selector).expect("the selector is valid");
        self.0.select(&selector).filter_map(|it| Some(it.attr(name)?.to_owned())).collect()
    }
}

/// Lists the action of each button, option and field that the page draws. `text` gives what is
/// typed into a field.
pub(crate) fn offered_actions(
    model: &Model,
    mut text: impl FnMut() -> &'static str,
) -> Vec<Action> {
    let actions = Rc::new(RefCell::new(Vec::new()));
    let sent = Rc::clone(&actions);
    let dispatch = Callback::from(move |action| sent.borrow_mut().push(action));
    for operate in offered::record(|| _ = render(model, dispatch)) {
        operate(text());
    }
    actions.take()
}

fn render(model: &Model, dispatch: Callback<Action>) -> String {
    let context = context(model, dispatch);
    markup(page(model, &context), context)
}

/// Returns the handle that a model's views get.
pub(crate) fn context(model: &Model, dispatch: Callback<Action>) -> Context {
    let (language, run) = (model.preferences.language, dispatch.reform(Action::from));
    Context { language, dispatch, run, is_whole: true }
}

/// Renders any part of the page.
pub(crate) fn markup(content: Html, context: Context) -> String {
    let props = Props { context, content };
    let renderer = LocalServerRenderer::<Provided>::with_props(props).hydratable(false);
    let runtime = runtime::Builder::new_current_thread().build().expect("a runtime starts");
    LocalSet::new().block_on(&runtime, renderer.render())
}

#[derive(PartialEq, Properties)]
struct Props {
    context: Context,
    content: Html,
}

/// Gives the page's components their context, as the root component does.
#[component]
fn Provided(props: &Props) -> Html {
    html! {
        <ContextProvider<Context> context={props.context.clone()}>
            { props.content.clone() }
        </ContextProvider<Context>>
    }
}
