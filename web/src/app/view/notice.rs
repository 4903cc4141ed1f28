//! The page's notice.

use yew::prelude::*;

use crate::app::action::{Action, Open, Page};
use crate::app::languages;
use crate::app::model::{Model, Notice, SAFE_LINK};
use crate::app::parts::viewer;
use crate::app::view::{Context, about, steps};
use crate::screens::backup::{self, Report};
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::tr;
use crate::tools::quiz;
use crate::tools::saved;
use crate::tools::search;
use crate::tools::search::Finding;
use crate::tools::tuning;

/// Draws the notice, or reports a chunk that has failed to load.
pub(crate) fn shown(model: &Model, page: &Context) -> Html {
    let Some(part) = model.arrivals.missed else {
        if model.arrivals.is_awaited() {
            return awaited(page);
        }
        let nothing = || html! { <div class="notices" role="status" /> };
        return viewer().map_or_else(nothing, |viewer| viewer.notice(model, page));
    };
    html! {
        <div class="notices" role="alert">
            <div class="notice trouble">
                <p>
                    { tr!(
                        page.language,
                        "Part of the page could not be loaded. Check your connection.",
                    ) }
                </p>
                <button class="button" onclick={page.of(Action::Fetch).on::<MouseEvent>(part)}>
                    { tr!(page.language, "Try again") }
                </button>
            </div>
        </div>
    }
}

/// Draws the place of a view whose chunk has not loaded.
pub(crate) fn loading(model: &Model, page: &Context) -> Html {
    let notice = if model.arrivals.missed.is_some() { shown(model, page) } else { awaited(page) };
    html! { <main>{ notice }</main> }
}

fn awaited(page: &Context) -> Html {
    html! {
        <div class="notices" role="status">
            <p class="notice awaited">{ tr!(page.language, "Loading …") }</p>
        </div>
    }
}

/// Draws the notice's bar. Its live region always exists, so that screen readers announce new text.
pub(crate) fn bar(model: &Model, notice: Option<&Notice>, page: &Context) -> Html {
    let event = match notice {
        Some(Notice::Search(Finding::Found(event) | Finding::Stopped(_, Some(event)))) => {
            Some(Action::Search(search::Action::Why(event.id)))
        }
        _ => None,
    };
    let reload_in = |name| Action::Page(Page::Language(languages::Action::ReloadIn(name)));
    let undo = || Action::Page(Page::Backup(backup::Action::Undo));
    let trouble = notice.is_some_and(Notice::is_trouble);
    let (lab, names) = (model.run.scene.lab, model.run.session.names());
    html! {
        <div class="notices" role={if trouble { "alert" } else { "status" }}>
            if let Some(notice) = notice {
                <div class={classes!("notice", trouble.then_some("trouble"))}>
                    <p>{ page.language.notice(lab, names, notice) }</p>
                    if let Notice::LinkCopied { characters } = notice {
                        if *characters > SAFE_LINK {
                            { about::save_file(page) }
                        }
                        <button
                            class="button"
                            onclick={page.on::<MouseEvent>(Action::Saved(saved::Action::Details))}
                        >
                            { tr!(page.language, "Story, embed and more") }
                        </button>
                    }
                    if let Notice::NoLanguage(name) = notice {
                        <button class="button reload" onclick={page.on(reload_in(name.clone()))}>
                            { tr!(page.language, "Load again") }
                        </button>
                    }
                    if let Notice::Backup(Report::AtRisk | Report::Refused) = notice {
                        { about::back_up(page) }
                    }
                    if let Notice::Backup(Report::Removed | Report::Cleared) = notice {
                        <button class="button" onclick={page.click(undo)}>
                            { tr!(page.language, "Undo") }
                        </button>
                    }
                    if let Notice::Lesson(_) = notice {
                        { steps::from_the_start(page, "button tell") }
                    }
                    if let Notice::Broken = notice {
                        <button
                            class="button"
                            onclick={page.on::<MouseEvent>(Action::Quiz(quiz::Action::Show))}
                        >
                            { tr!(page.language, "Name the bug") }
                        </button>
                    }
                    if let Notice::OlderRules | Notice::Warning { is_older: true, .. } = notice {
                        <button
                            class="button"
                            onclick={page.on::<MouseEvent>(Action::Open(Open::TodaysRules))}
                        >
                            { tr!(page.language, "Use current rules") }
                        </button>
                    }
                    if let Notice::Tuning(_) = notice {
                        { tuning::view::way_back(&page.of(Action::Tuning)) }
                    }
                    if let Some(why) = event {
                        <button class="button" onclick={page.on::<MouseEvent>(why)}>
                            { tr!(page.language, "Why?") }
                        </button>
                    }
                    <button
                        class="icon-button"
                        aria-label={tr!(page.language, "Dismiss")}
                        onclick={page.on::<MouseEvent>(Action::Page(Page::Dismiss))}
                    >
                        { icon(paths::CLOSE) }
                    </button>
                </div>
            }
        </div>
    }
}
