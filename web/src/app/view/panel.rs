//! The details: a panel that opens beside the picture, one section at a time. On a phone it is a
//! sheet over the page.

use lockstep_core::check::Verdict;
use lockstep_core::lab::session::CheckReport;
use yew::prelude::*;

use crate::app::action::{Action, Page};
use crate::app::model::Model;
use crate::app::parts::lazy_ui;
use crate::app::view::{Context, about, lab_page};
use crate::player::interventions::lie;
use crate::shared::run::Selection;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::words::liars::failure_by_liars;
use crate::shared::words::tr;
use crate::tools::branches::{compare, figures, notes};
use crate::tools::futures;
use crate::tools::inspect::{Tab, checks, clients, liar, logs, rules, view as inspect};
use crate::tools::quiz;
use crate::tools::search::{events, view as breakpoints};

/// Draws the panel.
pub(crate) fn card(model: &Model, page: &Context) -> Html {
    let current = shown_tab(model);
    let close = tr!(page.language, "Close details");
    let loading = || html! { <p class="hint">{ tr!(page.language, "Loading …") }</p> };
    html! {
        <aside class="panel" aria-label={tr!(page.language, "Details")}>
            <div class="panel-head">
                { tabs(page, current, &alarms(model), &model.tabs(page.language)) }
                { icon_button(&page.of(Action::Page), close, paths::CLOSE, Page::Details(false)) }
            </div>
            <div
                key={tab_id(current)}
                class="panel-body"
                role="tabpanel"
                id="panel"
                aria-labelledby={tab_id(current)}
                tabindex="0"
            >
                { lazy_ui().map_or_else(loading, |lazy_ui| lazy_ui.panel(model, page)) }
            </div>
        </aside>
    }
}

/// Returns the page to show. A tab that an earlier run left open may not exist in this one.
fn shown_tab(model: &Model) -> Tab {
    if model.has_tab(model.tab) { model.tab } else { Tab::Inspect }
}

/// Draws the open tab.
pub(crate) fn content(model: &Model, page: &Context) -> Html {
    let (run, search, timeline) = (&model.run, &model.per_run.search, &model.per_run.timeline);
    // Print shows the checks, because paper has no tabs.
    let tab = if run.window.prints { Tab::Checks } else { shown_tab(model) };
    let lab = lab_page(model);
    let (shown, of_labs) = (model.shown(), page.of(Action::from));
    let (own, searches) = (page.of(Action::from), page.of(Action::Search));
    let shared = || match tab {
        Tab::Inspect => {
            let selected = inspect::selected(run, timeline, search, of_lab(model, page), &own);
            let lie = lie::selected(run)
                .map(|liar| liar::section(run, &page.of(Action::Interventions), liar));
            html! {
                <>
                    <div class="inspected">
                        { lab.followed(&shown, &of_labs) }
                        { lie.unwrap_or_default() }
                        { selected.unwrap_or_else(|| about::run(model, page)) }
                    </div>
                    { checks::summary(run, &own) }
                </>
            }
        }
        Tab::Logs => logs::matrix(&own, &run.scene.view),
        Tab::Events => events::panel(&search.listing, run, &searches),
        Tab::Notes => notes::panel(run, &page.of(Action::Branches)),
        Tab::Futures => {
            futures::panel::page(&model.per_run.futures, run, &page.of(Action::Futures))
        }
        Tab::Rules => rules::panel(run, &own),
        Tab::Checks => html! {
            <>
                if let Some(quiz) = &model.per_run.quiz {
                    { quiz::view::card(quiz, &page.of(Action::Quiz)) }
                }
                { checks::reports(run, search, &own) }
                { breakpoints::list(search, run, &searches) }
            </>
        },
        Tab::Clients => clients::list(run, search.operation_outcome.as_deref(), &own),
    };
    let language = page.language;
    let beside = model.per_run.branches.compared.as_ref().map(|compared| {
        let figures = || figures::table(compared, run, language, &|it| lab.figures(language, it));
        let details = || compare::details(compared, &model.per_run.metrics, run, language);
        match tab {
            Tab::Inspect if model.has_tab(Tab::Clients) => details(),
            Tab::Inspect => html! { <>{ figures() }{ details() }</> },
            Tab::Clients => figures(),
            _ => Html::default(),
        }
    });
    let content = lab.panel(&shown, &of_labs, tab).unwrap_or_else(shared);
    html! { <>{ beside.unwrap_or_default() }{ content }</> }
}

/// Draws the lab's own details of the selected node.
fn of_lab(model: &Model, page: &Context) -> Option<Html> {
    let Some(Selection::Node(node)) = model.run.selection else { return None };
    let lab = lab_page(model);
    match model.run.scene.view.servers.get(node.index()) {
        Some(server) => Some(lab.carried(&model.shown(), &page.of(Action::from), server)),
        None => lab.inspect(&model.shown(), &page.of(Action::from), node),
    }
}

/// Lists the tabs that have a failure to show.
pub(crate) fn alarms(model: &Model) -> Vec<Tab> {
    let fails = |CheckReport { verdict, .. }: &CheckReport| {
        matches!(verdict, Verdict::Fails(_)) || failure_by_liars(verdict).is_some()
    };
    let checks = model.run.scene.checks.iter().any(fails).then_some(Tab::Checks);
    // Only the store's clients have their history drawn.
    let has_store = model.run.session.config().lab().has_store_clients();
    let shown = if has_store { Tab::Clients } else { Tab::Checks };
    let clients = model.run.violation().map(|_| shown);
    checks.into_iter().chain(clients).collect()
}

const fn tab_id(tab: Tab) -> &'static str {
    match tab {
        Tab::Inspect => "tab-inspect",
        Tab::Logs => "tab-logs",
        Tab::Events => "tab-events",
        Tab::Checks => "tab-checks",
        Tab::Clients => "tab-clients",
        Tab::Rules => "tab-rules",
        Tab::Notes => "tab-notes",
        Tab::Futures => "tab-futures",
    }
}

/// Draws the tabs. The left and right arrows move between them.
fn tabs(page: &Context, current: Tab, alarms: &[Tab], shown: &[(Tab, &'static str)]) -> Html {
    let tab = |(index, &(tab, name)): (usize, &(Tab, &'static str))| {
        let beside = [shown.len() - 1, 1].map(|step| shown[(index + step) % shown.len()].0);
        let selected = tab == current;
        let alarm = alarms.contains(&tab);
        html! {
            <button
                key={tab_id(tab)}
                id={tab_id(tab)}
                class={classes!("tab", alarm.then_some("alarm"))}
                role="tab"
                aria-selected={selected.to_string()}
                aria-controls="panel"
                tabindex={if selected { "0" } else { "-1" }}
                onclick={page.on::<MouseEvent>(Action::Page(Page::Tab(tab)))}
                onkeydown={neighbours(page, beside)}
            >
                { name }
            </button>
        }
    };
    html! {
        <div class="tabs" role="tablist" aria-label={tr!(page.language, "Details")}>
            { for shown.iter().enumerate().map(tab) }
        </div>
    }
}

/// Returns the handler that moves to a neighbouring tab, and moves the focus with it.
fn neighbours(page: &Context, [left, right]: [Tab; 2]) -> Callback<KeyboardEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => right,
            "ArrowLeft" => left,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(Action::Page(Page::Tab(next)));
        let document =
            event.target_dyn_into().and_then(|tab: web_sys::Element| tab.owner_document());
        let neighbour = document.and_then(|document| document.get_element_by_id(tab_id(next)));
        if let Some(neighbour) = neighbour.as_ref().and_then(wasm_bindgen::JsCast::dyn_ref) {
            let _ = web_sys::HtmlElement::focus(neighbour);
        }
    })
}
