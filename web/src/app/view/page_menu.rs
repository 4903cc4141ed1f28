//! The top bar's menu: the page's own settings and tools.

use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::model::{Dialog, Model, Theme};
use crate::app::view::Context;
use crate::app::view::header::{Place, language, place};
use crate::author;
use crate::exercise_editor;
use crate::paper::words::PaperWord;
use crate::ui::dropdown::Dropdown;
use crate::ui::icons::{icon, paths};
use crate::ui::licenses;
use crate::words::{Word, choose};

/// Draws the menu.
pub(crate) fn menu(model: &Model, page: &Context) -> Html {
    let is_embedded = model.run.window.embed.is_some();
    html! { <Menu page={page.clone()} theme={model.theme()} place={place(model)} {is_embedded} /> }
}

#[derive(Clone, Debug, PartialEq, Properties)]
struct Props {
    page: Context,
    theme: Theme,
    place: Place,
    is_embedded: bool,
}

/// Draws the items that apply to this part of the page. As a component, it is skipped in frames.
#[component]
fn Menu(props: &Props) -> Html {
    let Props { page, theme, place, is_embedded } = props;
    let item = |class: &'static str, label: &'static str, picture: Html, action: Action| {
        html! {
            <button class={classes!("button", class)} onclick={page.on::<MouseEvent>(action)}>
                { label }
                { picture }
            </button>
        }
    };
    let of_page = |class, label, picture, action| item(class, label, picture, Action::Page(action));
    let theme = match theme.other() {
        Theme::Light => Word::ThemeLight,
        Theme::Dark => Word::ThemeDark,
    };
    let has_run = matches!(place, Place::Story | Place::Laboratory) && !is_embedded;
    let can_project = has_run || *place == Place::Comparison;
    let print = if *place == Place::Story { PaperWord::PrintHandout } else { PaperWord::Print };
    let (projector, editor) =
        (page.word(Word::Projector), choose!(page.language, "Story editor", "Editor cerita"));
    let (write, key) = (Action::Author(author::Action::Write(true)), html! { <kbd>{ "?" }</kbd> });
    let make_exercise = Action::ExerciseEditor(exercise_editor::Action::Begin);
    let make = page.language.translate(exercise_editor::words::MAKE);
    let name = choose!(page.language, "More", "Lainnya");
    html! {
        <Dropdown class="page-menu" {name} label={icon(paths::MORE)}>
            if *place != Place::Home {
                <span class="narrow-only">{ language(page) }</span>
            }
            { of_page("", page.word(theme), icon(paths::THEME), Page::OtherTheme) }
            if can_project {
                { of_page("wide-only", projector, icon(paths::PROJECTOR), Page::ToggleProjector) }
            }
            if has_run {
                { of_page("", page.language.paper(print), icon(paths::PRINTER), Page::Print) }
                { item("", editor, icon(paths::EDIT), write) }
                if *place == Place::Laboratory {
                    { item("", make, Html::default(), make_exercise) }
                }
                { of_page("wide-only", page.word(Word::Keys), key, Page::Dialog(Dialog::Keys)) }
            }
            { licenses::link(page.language) }
        </Dropdown>
    }
}
