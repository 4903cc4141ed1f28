//! The controls that the catalogue places, and the parts that all views share.
//!
//! - `bar`: the navigation through a list, in the top bar;
//! - `hand_in`: the student number, and the link with the student's work;
//! - `page`: a list as its student sees it;
//! - `panel`: "My list".

pub(crate) mod bar;
pub(crate) mod hand_in;
pub(crate) mod page;
mod panel;

use lockstep_core::list::Target;
use yew::prelude::*;

use crate::screens::list::{Action, Edit, Lists, words};
use crate::shared::ui::{Page, inputs};
use crate::shared::words::{say, tr};

/// The ids of the elements that take the focus.
pub(super) const NAME: &str = "list-name";
pub(super) const UNDO: &str = "list-undo";
pub(super) const UP: &str = "list-up";
pub(super) const DOWN: &str = "list-down";
pub(super) const ADD_LINK: &str = "list-add-link";
pub(super) const LINK_FIELD: &str = "list-link";

/// The controls of "My list", for the catalogue.
#[derive(Clone, Debug)]
pub(crate) struct Picker<'a> {
    pub(crate) lists: &'a Lists,
    pub(crate) page: Page<Action>,
    /// The page's own address, without a fragment.
    pub(crate) address: &'a str,
}

impl Picker<'_> {
    /// Draws the box that adds or removes an item. Its label has the item's title.
    pub(crate) fn tick(&self, target: Target) -> Html {
        let (language, is_listed) = (self.page.language, self.lists.own().position(&target));
        let title = words::title(language, &target);
        let label = say!(language, "Add to my list: {title}");
        let onclick = self.page.on::<MouseEvent>(Action::Edit(Edit::Toggle(target)));
        html! {
            <button
                class="list-tick"
                role="checkbox"
                aria-checked={is_listed.is_some().to_string()}
                aria-label={label}
                {onclick}
            />
        }
    }

    /// Draws the button that appends several items.
    pub(crate) fn add_all(&self, targets: Vec<Target>) -> Html {
        let label = tr!(self.page.language, "Add all to my list");
        button(&self.page, "list-text-button", label, Action::Edit(Edit::AddAll(targets)))
    }

    /// Draws the button that replaces the list by a named one, which can be undone. Without
    /// targets, it only shows the panel.
    pub(crate) fn start(&self, name: &str, targets: Vec<Target>) -> Html {
        let label = match targets.len() {
            0 => words::my_list(self.page.language),
            _ => tr!(self.page.language, "Use as my list"),
        };
        button(&self.page, "button", label, Action::Edit(Edit::Start(name.to_owned(), targets)))
    }

    /// Draws the list, once it has an item.
    pub(crate) fn panel(&self) -> Html {
        html! { if self.lists.draft.is_shown() { { panel::panel(self) } } }
    }
}

fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    let onclick = page.on::<MouseEvent>(action);
    html! { <button type="button" {class} {onclick}>{ label }</button> }
}

/// Draws the button that opens marking for the list at `link`.
fn mark_button(page: &Page<Action>, link: String) -> Html {
    let label = tr!(page.language, "Mark a class");
    button(page, "list-text-button", label, Action::Mark(link))
}

/// Returns the `oninput` callback of a text field.
fn typed(page: &Page<Action>, action: impl Fn(String) -> Action + 'static) -> Callback<InputEvent> {
    inputs::typed(page.dispatch.reform(action))
}
