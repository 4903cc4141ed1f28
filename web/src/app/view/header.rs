//! The bar at the top of the laboratory, and the controls that it shares with a story's bar.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::model::{Dialog, Theme};
use crate::app::view::{Context, about, doors, picker, use_page};
use crate::exercise_editor;
use crate::run::Origin;
use crate::saved;
use crate::saved::SavedWord;
use crate::story;
use crate::story::words::TellWord;
use crate::tuning;
use crate::ui::dropdown::Dropdown;
use crate::ui::icons::{icon, paths};
use crate::ui::licenses;
use crate::words::{Language, Word, choose};

/// Three dots.
const MORE: &str = "M2 8.5h3v3H2zM8.5 8.5h3v3h-3zM15 8.5h3v3h-3z";

/// The state that the bar shows.
#[derive(Clone, Debug, PartialEq, Properties)]
pub(crate) struct Props {
    pub(crate) lab: Lab,
    pub(crate) origin: Origin,
    pub(crate) theme: Theme,
    /// Whether the user is to find a planted bug.
    pub(crate) quiz: bool,
    /// The planted bugs that may be named.
    pub(crate) bugs: Vec<AnyBug>,
}

/// Draws the bar: name, lab, scenario, files and the page's own settings.
#[component]
pub(crate) fn Header(props: &Props) -> Html {
    let page = use_page();
    let new_run = Action::Page(Page::Dialog(Dialog::NewRun));
    html! {
        <header class="bar laboratory-bar">
            { logo() }
            <h1 class="brand">{ "Lockstep" }</h1>
            <button
                class="lab stories"
                onclick={page.on::<MouseEvent>(Action::Story(story::Action::Tell(true)))}
            >
                { page.language.telling(TellWord::Story) }
            </button>
            { doors::chooser(&page, props.lab) }
            <div class="picker-box">
                { picker::list(&page, props.lab, props.origin, props.quiz) }
            </div>
            <button class="button new-run" onclick={page.on::<MouseEvent>(new_run)}>
                { page.word(Word::NewRun) }
            </button>
            { about::open_file(&page, choose!(page.language, "Open…", "Buka…")) }
            <button
                class="button new-run"
                title={page.word(Word::KeepTitle)}
                onclick={page.on::<MouseEvent>(Action::Saved(saved::Action::Show))}
            >
                { page.language.saved(SavedWord::Button) }
            </button>
            if props.lab.has_store() {
                { tuning::view::way_in(&page.of(Action::Tuning), "tuning-in-bar") }
            }
            <div class="page-tools">
                { language(&page) }
                { more(&page, props.theme) }
                <button
                    class="primary"
                    aria-label={page.word(Word::ShareMoment)}
                    onclick={page.on::<MouseEvent>(Action::Share)}
                >
                    { page.word(Word::Share) }
                </button>
            </div>
            if !props.bugs.is_empty() {
                { planted("planted", page.language, &props.bugs) }
            }
        </header>
    }
}

/// Draws the logo: three nodes, one of which leads.
pub(crate) fn logo() -> Html {
    html! {
        <svg class="logo" viewBox="0 0 28 28" aria-hidden="true">
            <path d="M14 6 5.5 21h17z" />
            <circle class="logo-top" cx="14" cy="6" r="4.5" />
            <circle cx="5.5" cy="21" r="4.5" />
            <circle cx="22.5" cy="21" r="4.5" />
        </svg>
    }
}

/// Draws the button that switches to the other language. A narrow bar shows a globe and the
/// language's tag in place of its name.
pub(crate) fn language(page: &Context) -> Html {
    let other = match page.language {
        Language::English => Language::Indonesian,
        Language::Indonesian => Language::English,
    };
    html! {
        <button
            class="language"
            lang={other.tag()}
            title={other.own_name()}
            onclick={page.click(|| Action::Page(Page::NextLanguage))}
        >
            <span>{ other.own_name() }</span>
        </button>
    }
}

/// Draws the menu of the page's own settings.
fn more(page: &Context, theme: Theme) -> Html {
    let theme = match theme.other() {
        Theme::Light => Word::ThemeLight,
        Theme::Dark => Word::ThemeDark,
    };
    let item = |class: Option<&'static str>, word, picture, action| {
        let onclick = page.on::<MouseEvent>(Action::Page(action));
        html! {
            <button class={classes!("button", class)} {onclick}>
                { page.word(word) }
                { picture }
            </button>
        }
    };
    let name = choose!(page.language, "More", "Lainnya");
    let make_exercise = page.click(|| Action::ExerciseEditor(exercise_editor::Action::Begin));
    let (wide_only, key) = (Some("wide-only"), html! { <kbd>{ "?" }</kbd> });
    html! {
        <Dropdown class="page-menu" {name} label={icon(MORE)}>
            { item(None, theme, icon(paths::THEME), Page::OtherTheme) }
            { item(wide_only, Word::Projector, icon(paths::PROJECTOR), Page::ToggleProjector) }
            { item(wide_only, Word::Keys, key, Page::Dialog(Dialog::Keys)) }
            { tuning::view::way_in(&page.of(Action::Tuning), "") }
            <button class="button" onclick={make_exercise}>
                { exercise_editor::words::MAKE.of(page.language) }
            </button>
            { licenses::link(page.language) }
        </Dropdown>
    }
}

/// Names the planted bugs, so that a failure is not taken for the protocol's own.
pub(crate) fn planted(class: &'static str, language: Language, bugs: &[AnyBug]) -> Html {
    let rules: Vec<&str> = bugs.iter().map(|bug| language.any_bug_rule(*bug)).collect();
    let label = match bugs.len() {
        1 => choose!(language, "Planted bug: ", "Bug yang ditanam: "),
        _ => choose!(language, "Planted bugs: ", "Bug yang ditanam: "),
    };
    let rules = rules.join(" · ");
    html! { <p {class} title={rules.clone()}><b>{ label }</b>{ rules }</p> }
}
