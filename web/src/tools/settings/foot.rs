//! The buttons that put the form's values to use, and the line that explains them.

use yew::prelude::*;

use crate::shared::ui::Page;
use crate::shared::words::{Language, tr};
use crate::tools::settings::edit::Edit;
use crate::tools::settings::{Action, Pane};

/// The inputs of the foot.
pub(crate) struct Foot<'a> {
    pub(crate) page: &'a Page<Action>,
    pub(crate) pane: Pane,
    /// The form's changes, or `None` while an entry is invalid.
    pub(crate) edit: Option<Edit>,
    /// The number of warnings about the form's values.
    pub(crate) warnings: usize,
    /// Begins a new run.
    pub(crate) begin: Callback<MouseEvent>,
}

impl Foot<'_> {
    /// Draws the foot. The button of the pane's purpose submits the form.
    pub(crate) fn draw(self) -> Html {
        let Self { page, pane, ref edit, .. } = self;
        let language = page.language;
        let allows = |test: fn(&Edit) -> bool| edit.as_ref().is_some_and(test);
        let button = |label: &'static str, is_possible: bool, is_main: bool, onclick| {
            html! {
                <button
                    type={if is_main { "submit" } else { "button" }}
                    class={if is_main { "primary" } else { "button" }}
                    aria-disabled={(!is_possible).to_string()}
                    onclick={(!is_main).then_some(onclick)}
                >
                    { label }
                </button>
            }
        };
        let of_edit = |label, action, test| {
            let is_main = action == Action::Apply && pane != Pane::NewRun;
            button(label, allows(test), is_main, page.on::<MouseEvent>(action))
        };
        let (class, status) = self.status(language);
        let begin = self.begin.clone();
        let is_move: fn(&Edit) -> bool = |edit| edit.choices().is_some();
        html! {
            <div class="dialog-foot">
                <p {class} role="status">{ status }</p>
                { button(tr!(language, "New run"), edit.is_some(), pane == Pane::NewRun, begin) }
                { of_edit(tr!(language, "Compare"), Action::Compare, Edit::can_compare) }
                { of_edit(tr!(language, "From now on"), Action::FromNowOn, is_move) }
                { of_edit(tr!(language, "Apply"), Action::Apply, Edit::changes_run) }
            </div>
        }
    }

    /// Returns the class and the text of the line above the buttons.
    fn status(&self, language: Language) -> (&'static str, String) {
        let text = match &self.edit {
            None => return ("effect wrong", tr!(language, "Fix the marked fields first.").into()),
            Some(_) if self.warnings > 0 => {
                return ("effect unwise", language.unwise(self.warnings));
            }
            Some(edit) if !edit.changes_run() => tr!(language, "These values are in force."),
            Some(edit) if edit.choices().is_some() => tr!(
                language,
                "“Apply” replays this run with these values. “From now on” keeps its past.",
            ),
            Some(_) => tr!(
                language,
                "“Apply” replays this run with these values. “New run” starts without its moves.",
            ),
        };
        ("effect", text.to_owned())
    }
}
