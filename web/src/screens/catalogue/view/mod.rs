//! The catalogue's frame: the search field, and below it the `overview` with its `index`, or the
//! `hits`. The list of `exercises` uses the same frame.
//!
//! All navigation is by real links, which can be opened in another tab and work in a saved PDF.

mod chapters;
mod entry;
mod exercises;
mod hits;
mod index;
mod logs;
mod manual;
mod named;
mod no_hits;
mod overview;
mod own_code;
mod progress;
mod section;

use yew::prelude::*;

use crate::screens::catalogue::view::index::Index;
use crate::screens::catalogue::{Action, BODY, FIELD, Find};
use crate::screens::chapters::pages::Pages;
use crate::screens::screen::LONGEST_SEARCH;
use crate::screens::screen::Screen;
use crate::shared::ui::icons::{icon, icon_button, paths};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{Text, tr};

const MAGNIFIER: &str = "M8.5 2.5a6 6 0 1 0 3.5 10.9l4.2 4.2 1.4-1.4-4.2-4.2A6 6 0 0 0 8.5 2.5z\
                         m0 1.9a4.1 4.1 0 1 1 0 8.2 4.1 4.1 0 0 1 0-8.2z";

/// The parts that other features add.
#[derive(Debug)]
pub(crate) struct Additions {
    /// The chapters' pages.
    pub(crate) pages: Pages,
    /// The preview of the chosen result, once it has loaded.
    pub(crate) picture: Option<Html>,
    pub(crate) notice: Html,
    /// The page's own address, for print.
    pub(crate) address: String,
}

/// The state and the controls that a list of entries is drawn with.
struct Context<'a> {
    find: &'a Find,
    page: &'a Page<Action>,
    pages: Pages,
}

/// Draws the view that is shown.
pub(crate) fn finder(find: &Find, shown: &Screen, page: &Page<Action>, added: Additions) -> Html {
    let Additions { pages, picture, notice, address } = added;
    let context = Context { find, page, pages };
    let (head, body) = match shown {
        Screen::Catalogue => (head(find, "", page), overview::overview(&context)),
        Screen::Search(text) => (head(find, text, page), hits::hits(&context, text, picture)),
        Screen::Exercises => (exercises::head(page), exercises::all(&find.progress, page)),
        // Other features draw the other screens.
        _ => return Html::default(),
    };
    let is_overview = *shown == Screen::Catalogue;
    let is_of_exercises = *shown == Screen::Exercises;
    let pages = is_overview.then(|| context.pages.clone());
    let has_index = is_overview || is_of_exercises;
    let class =
        classes!("finder", has_index.then_some("catalogue"), is_of_exercises.then_some("homework"));
    html! {
        <main {class}>
            <p class="printed own-address">{ page.language.opened_at(&address) }</p>
            { head }
            if has_index {
                <Index key={shown.name()} page={page.clone()} {pages} />
            }
            <div class="finder-body">
                // The key resets the scroll position for each screen.
                <div key={shown.fragment()} id={BODY} tabindex="-1">{ body }</div>
            </div>
            { notice }
        </main>
    }
}

/// Draws the search field. The overview and the search share the element, so it keeps the focus.
fn head(find: &Find, text: &str, page: &Page<Action>) -> Html {
    let language = page.language;
    let oninput = inputs::typed(page.dispatch.reform(Action::Type));
    let onsubmit = page.submit(Action::PlayChosen);
    let clear = tr!(language, "Clear the search");
    let is_typed = !text.is_empty();
    let found = if is_typed { language.found(find.count()) } else { String::new() };
    html! {
        <div class="finder-head search-head">
            <h2><label for={FIELD}>{ tr!(language, "What do you want to see?") }</label></h2>
            <div class="finder-field">
                <form role="search" {onsubmit}>
                    { icon(MAGNIFIER) }
                    <input
                        id={FIELD}
                        type="text"
                        inputmode="search"
                        enterkeyhint="go"
                        autocomplete="off"
                        autocapitalize="none"
                        spellcheck="false"
                        maxlength={LONGEST_SEARCH.to_string()}
                        // Translators: Each example must find a story in your language.
                        placeholder={tr!(language, "Search: deadlock, twice, split brain …")}
                        value={text.to_owned()}
                        {oninput}
                    />
                </form>
                <span class="finder-count" role="status">{ found }</span>
                if is_typed {
                    { icon_button(page, clear, paths::CLOSE, Action::Leave) }
                }
            </div>
        </div>
    }
}

/// Returns a handler that takes a plain click, and leaves one with a modifier key to the browser.
fn follow(page: &Page<Action>, action: Action) -> Callback<MouseEvent> {
    let send = page.on(action);
    Callback::from(move |event: MouseEvent| {
        if !(event.ctrl_key() || event.meta_key() || event.shift_key() || event.alt_key()) {
            event.prevent_default();
            send.emit(());
        }
    })
}

/// Draws a link to another screen.
fn to_view(page: &Page<Action>, class: &'static str, shown: Screen, content: Html) -> Html {
    let href = format!("#{}", shown.fragment());
    html! { <a {class} {href} onclick={follow(page, Action::Show(shown))}>{ content }</a> }
}

/// Draws a link to the search for a text.
fn to_search(page: &Page<Action>, class: &'static str, text: &str) -> Html {
    to_view(page, class, Screen::search(text), text.into())
}

fn button(page: &Page<Action>, class: &'static str, word: Text, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button {class} {onclick}>{ page.language.translate(word) }</button> }
}

fn item(key: &str, content: Html) -> Html {
    html! { <li {key}>{ content }</li> }
}
