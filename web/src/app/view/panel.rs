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
use crate::player::playback::view::replay_state;
use crate::shared::run::{Run, Selection};
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::words::liars::failure_by_liars;
use crate::shared::words::number::{digest, grouped, rest_of_seconds};
use crate::shared::words::tr;
use crate::tools::branches::{compare, figures, notes};
use crate::tools::cards;
use crate::tools::futures;
use crate::tools::inspect::group::Group;
use crate::tools::inspect::{Tab, checks, clients, liar, logs, rules, view as inspect};
use crate::tools::quiz;
use crate::tools::search::{events, view as breakpoints};

/// Draws the panel, or the log lines or the code in its place.
pub(crate) fn card(model: &Model, page: &Context) -> Html {
    if let Some(other) = lazy_ui().and_then(|lazy_ui| lazy_ui.instead_of_details(model, page)) {
        return other;
    }
    let (current, alarms) = (shown_tab(model), alarms(model));
    let close = tr!(page.language, "Close details");
    let loading = || html! { <p class="hint">{ tr!(page.language, "Loading …") }</p> };
    html! {
        <aside class="panel" aria-label={tr!(page.language, "Details")}>
            <div class="panel-head">
                { tabs(model, page, Group::of(current), &alarms) }
                { icon_button(&page.of(Action::Page), close, paths::CLOSE, Page::Details(false)) }
            </div>
            { sections(model, page, current, &alarms) }
            <div
                key={current.name()}
                class="panel-body"
                role="tabpanel"
                id="panel"
                aria-labelledby={Group::of(current).id()}
                tabindex="0"
            >
                { lazy_ui().map_or_else(loading, |lazy_ui| lazy_ui.panel(model, page)) }
            </div>
            { position(&model.run, page) }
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
        Tab::Rules => {
            let (open, excerpts) = (model.per_run.card_line, &model.excerpts);
            let cards = cards::view::Shown { run, firings: &run.firings(), open, excerpts };
            rules::panel(&own, &cards, lab.reference(&shown, &of_labs))
        }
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

/// Draws the exact time, the number of steps, and the digest with the verdict on a link's replay.
fn position(run: &Run, page: &Context) -> Html {
    let (language, time_us) = (page.language, run.scene.moment.time_us);
    let (steps, digest) = (grouped(run.scene.steps()), digest(run.scene.digest));
    html! {
        <div class="panel-foot">
            <span class="exact-time">
                { format!("{} {} s", language.seconds(time_us), rest_of_seconds(time_us)) }
            </span>
            <span class="steps">{ format!("{} {steps}", tr!(language, "step")) }</span>
            <span class="digest">{ format!("{} {digest}", tr!(language, "digest")) }</span>
            { replay_state(run, page) }
        </div>
    }
}

/// Draws the buttons for the sections of the open tab.
fn sections(model: &Model, page: &Context, current: Tab, alarms: &[Tab]) -> Html {
    let mut sections = model.tabs(page.language);
    // The log lines lead to the events, and the picture may have the table of logs.
    let has_table = model.run.scene.layout.log_table().is_some();
    let is_elsewhere =
        |it: Tab| it != current && (it == Tab::Events || it == Tab::Logs && has_table);
    sections.retain(|(it, _)| Group::of(*it) == Group::of(current) && !is_elsewhere(*it));
    let button = |(section, name): (Tab, &'static str)| {
        html! {
            <button
                key={section.name()}
                id={format!("section-{}", section.name())}
                class={classes!(alarms.contains(&section).then_some("alarm"))}
                aria-pressed={(section == current).to_string()}
                onclick={page.on::<MouseEvent>(Action::Page(Page::Tab(section)))}
            >
                { name }
            </button>
        }
    };
    html! { <div class="panel-sections">{ for sections.into_iter().map(button) }</div> }
}

/// Draws the tabs. The left and right arrows move between them.
fn tabs(model: &Model, page: &Context, current: Group, alarms: &[Tab]) -> Html {
    let has_rules = model.has_tab(Tab::Rules);
    let tab = |(index, group): (usize, Group)| {
        let count = Group::ALL.len();
        let beside = [count - 1, 1].map(|step| Group::ALL[(index + step) % count]);
        let selected = group == current;
        let alarm = alarms.iter().any(|section| Group::of(*section) == group);
        html! {
            <button
                key={group.id()}
                id={group.id()}
                class={classes!("tab", alarm.then_some("alarm"))}
                role="tab"
                aria-selected={selected.to_string()}
                aria-controls="panel"
                tabindex={if selected { "0" } else { "-1" }}
                onclick={page.on::<MouseEvent>(Action::Page(Page::Tab(group.first(has_rules))))}
                onkeydown={neighbours(page, beside, has_rules)}
            >
                { group.name(page.language) }
            </button>
        }
    };
    html! {
        <div class="tabs" role="tablist" aria-label={tr!(page.language, "Details")}>
            { for Group::ALL.into_iter().enumerate().map(tab) }
        </div>
    }
}

/// Returns the handler that moves to a neighbouring tab, and moves the focus with it.
fn neighbours(
    page: &Context,
    [left, right]: [Group; 2],
    has_rules: bool,
) -> Callback<KeyboardEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" => right,
            "ArrowLeft" => left,
            _ => return,
        };
        event.prevent_default();
        dispatch.emit(Action::Page(Page::Tab(next.first(has_rules))));
        let document =
            event.target_dyn_into().and_then(|tab: web_sys::Element| tab.owner_document());
        let neighbour = document.and_then(|document| document.get_element_by_id(next.id()));
        if let Some(neighbour) = neighbour.as_ref().and_then(wasm_bindgen::JsCast::dyn_ref) {
            let _ = web_sys::HtmlElement::focus(neighbour);
        }
    })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use super::{Action, Group, Page, Tab, digest};
    use crate::app::action::Open;
    use crate::app::update::tests::{act, page, seek};
    use crate::app::view::rendered::Rendered;
    use crate::shared::words::Language;

    #[test]
    fn every_section_of_every_lab_is_under_one_of_four_tabs() {
        for lab in Lab::with_protocol() {
            let mut model = page();
            act(&mut model, [Action::Open(Open::FirstRun(lab))]);
            let first = Group::ALL.map(|group| group.first(model.has_tab(Tab::Rules)));
            assert!(first.into_iter().all(|section| model.has_tab(section)), "{lab:?}");
            for (section, name) in model.tabs(Language::ENGLISH) {
                act(&mut model, [Action::Page(Page::Tab(section))]);
                let drawn = Rendered::of(&model);
                assert_eq!(drawn.texts(".panel .tab"), ["State", "Protocol", "Results", "Explore"]);
                assert_eq!(drawn.text(".panel-sections [aria-pressed=true]"), name);
            }
        }
    }

    #[test]
    fn the_details_have_the_exact_time_the_steps_and_the_digest() {
        let mut model = page();
        seek(&mut model, 211_758);
        act(&mut model, [Action::Page(Page::Details(true))]);
        let (drawn, scene) = (Rendered::of(&model), &model.run.scene);
        assert_eq!(drawn.text(".exact-time"), "0.211 758 s");
        assert_eq!(drawn.text(".panel .steps"), format!("step {}", scene.steps()));
        assert!(drawn.text(".panel .digest").ends_with(&digest(scene.digest)));
    }
}
