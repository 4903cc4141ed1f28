//! Renders the page to HTML without a browser, for tests of its text and classes.
//!
//! The result has no layout and no listeners. Send actions to the model instead of clicking.

use scraper::{Html as Document, Selector};
use tokio::runtime;
use tokio::task::LocalSet;
use yew::LocalServerRenderer;
use yew::prelude::*;

use crate::app::model::Model;
use crate::app::view::{Context, page};

/// The page of a model, as HTML.
pub(crate) struct Rendered(Document);

impl Rendered {
    /// Renders the whole page.
    pub(crate) fn of(model: &Model) -> Self {
        let context = Context {
            language: model.preferences.language,
            dispatch: Callback::noop(),
            run: Callback::noop(),
            is_whole: true,
        };
        let props = Props { content: page(model, &context), context };
        let renderer = LocalServerRenderer::<Provided>::with_props(props).hydratable(false);
        let runtime = runtime::Builder::new_current_thread().build().expect("a runtime starts");
        Self(Document::parse_fragment(&LocalSet::new().block_on(&runtime, renderer.render())))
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
