//! Draws the model, and turns clicks into actions.
//!
//! A large part that rarely changes, such as a server's log or the lanes, is a component, so Yew
//! skips it while its properties are equal. Everything else is a plain function: a component adds
//! two kilobytes to the program, and drawing a few texts again costs no measurable time.
//!
//! Some criteria of WCAG do not apply (docs/accessibility.md), as long as the page has no audio or
//! video (1.2.1 to 1.2.5, 1.4.2), reads no motion sensor (2.5.4), offers no contact or support
//! (3.2.6), submits nothing (3.3.4) and has no login (3.3.8). WCAG lists no input purpose for a
//! student number (1.3.5).
//!
//! Others are judged from the source, and rest on these rules:
//!
//! - A caption that gives a colour names its object too (1.3.3).
//! - Text in a drawing is SVG text (1.4.5).
//! - Hovering highlights or replaces content in place, and tooltips are the browser's (1.4.13).
//! - Swiping and pinching have buttons (2.5.1).
//! - Buttons act on release. A press on a timeline moves the cursor, which another press reverses
//!   (2.5.2).
//! - Nothing needs dragging. A double click changes the timeline's height, and a move or a note
//!   can be removed and made again (2.5.7).
//! - A sheet asks for the student number once (3.3.7).

pub(crate) mod about;
pub(crate) mod beats;
pub(crate) mod by_hand;
#[cfg(test)]
mod caption_tests;
pub(crate) mod code_editor;
#[cfg(test)]
mod controls_tests;
pub(crate) mod diagram;
#[cfg(test)]
mod diagram_tests;
pub(crate) mod dialogs;
pub(crate) mod doors;
mod example;
pub(crate) mod exercise;
pub(crate) mod exercise_editor;
pub(crate) mod figure;
#[cfg(test)]
mod figure_label_tests;
#[cfg(test)]
mod figure_tests;
pub(crate) mod finder;
pub(crate) mod header;
#[cfg(test)]
mod laboratory_tests;
pub(crate) mod language_menu;
pub(crate) mod lesson;
mod main_doors;
pub(crate) mod metrics;
pub(crate) mod move_keys;
pub(crate) mod node_menu;
pub(crate) mod notice;
pub(crate) mod page_menu;
pub(crate) mod panel;
pub(crate) mod paper;
pub(crate) mod picker;
#[cfg(test)]
mod picture_tests;
pub(crate) mod practice;
#[cfg(test)]
pub(crate) mod rendered;
#[cfg(test)]
mod report_tests;
pub(crate) mod run_bar;
pub(crate) mod sentence;
pub(crate) mod settings;
pub(crate) mod stage_card;
pub(crate) mod steppers;
pub(crate) mod steps;
pub(crate) mod story;
pub(crate) mod story_controls;
pub(crate) mod story_editor;
pub(crate) mod story_frame;
pub(crate) mod story_futures;
pub(crate) mod story_trouble;
pub(crate) mod timeline_card;
pub(crate) mod what_if;

use lockstep_core::lab::Choice;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::scenario::show::Element;
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::steps::show_me;
use crate::app::features::steps::what_if::shown as what_if_shown;
use crate::app::model::Model;
use crate::app::parts::{self, lazy_ui, viewer};
use crate::app::screen::lazy;
use crate::labs::report::Report;
use crate::labs::{LabPage, page as page_of};
use crate::player::diagram::staged::Staged;
use crate::screens::screen::Screen;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, tr, words};

/// The language and the callbacks that every view gets.
pub type Context = Page<Action>;

/// Returns the views of the lab on the stage, which may be a layer of the run's lab.
pub(crate) fn lab_page(model: &Model) -> &'static dyn LabPage {
    page_of(model.run.scene.layout.lab)
}

/// Explains the letters and numbers in a story's picture.
pub(crate) fn signs(run: &Run, lab: &dyn LabPage, language: Language) -> &'static str {
    match Staged::of(run) {
        Some(staged) => staged.key(language),
        None if lab.has_signs(run) && run.draws(Element::Key) => lab.signs(language),
        None => "",
    }
}

/// Returns the one text for this moment: a caption, or the report's headline.
pub(crate) fn said(model: &Model, language: Language) -> String {
    let run = &model.run;
    if let Some(telling) = &model.story {
        return story::sentence(run, telling, language);
    }
    let report = Report::of(run, language);
    match run.caption().zip(run.said(language)) {
        Some((caption, text)) => report
            .under_caption(caption.at.time_us)
            .map_or_else(|| text.to_owned(), |it| it.headline),
        None => report.sentence().headline,
    }
}

/// Returns the page's context within a component.
#[hook]
pub fn use_page() -> Context {
    use_context().expect("every component is drawn within the page")
}

/// Draws the whole page.
pub fn page(model: &Model, page: &Context) -> Html {
    let printer = lazy_ui().filter(|_| model.run.window.prints);
    if let Some(handout) = printer.and_then(|lazy_ui| lazy_ui.handout(model, page)) {
        return handout;
    }
    if let Some(telling) = &model.story {
        return story::page(model, telling, page);
    }
    // A visitor who opens a link should not see another run first.
    match parts::laboratory().filter(|_| !model.arrivals.is_visited()) {
        Some(laboratory) => laboratory.view(model, page),
        None => opening(model, page),
    }
}

/// Draws the page while the chunks for its address load. It goes on from the shell in index.html,
/// whose bar shows the first of the stages: the shell, the first chunk, the viewer and the lab.
fn opening(model: &Model, page: &Context) -> Html {
    let stage = if viewer().is_some() { "3" } else { "2" };
    html! {
        <div class="page told unopened">
            <header class="bar">
                { header::logo() }
                <div class="product"><h1>{ "Lockstep" }</h1></div>
            </header>
            <main class="telling">
                if model.arrivals.missed.is_some() {
                    { notice::shown(model, page) }
                } else {
                    <label class="progress">
                        { tr!(page.language, "Loading …") }
                        <progress max="4" value={stage} />
                    </label>
                }
            </main>
        </div>
    }
}

/// Draws the laboratory: a sentence, the picture and the bottom bar, with details on request.
pub(crate) fn laboratory(model: &Model, page: &Context) -> Html {
    if matches!(model.screen, Screen::Exercise | Screen::ExerciseEditor) {
        return lazy::view(model, page);
    }
    if model.run.window.embed.is_some() {
        return embedded(model, page);
    }
    if let Some(editor) = lazy::open(model).and_then(|chunk| chunk.view(model, page)) {
        return editor;
    }
    let window = &model.run.window;
    let class = classes!(
        "page",
        if has_lab_sheet(model) { "lab-sheet" } else { "lab-desk" },
        window.projector.then_some("large"),
        (!model.run.captions.is_empty()).then_some("captioned"),
        (!model.per_run.timeline.is_folded(&model.run)).then_some("has-lanes"),
        (what_if_shown(model).is_some() || show_me::is_due(model)).then_some("has-difference"),
    );
    let menus = has_lab_sheet(model).then(|| run_bar::in_top_bar(model, page));
    html! {
        <div {class}>
            { header::with_menus(model, page, menus) }
            <main class="layout">
                { stage_card::card(model, page) }
                if model.shows_panel() || window.prints {
                    { panel::card(model, page) }
                }
                { timeline_card::card(model, page) }
            </main>
            { spoken(model) }
            { lazy_ui().map(|lazy_ui| lazy_ui.dialog(model, page)).unwrap_or_default() }
        </div>
    }
}

/// Tells whether the laboratory has a phone's frame: see `web/style/lab-sheet.css`.
pub(crate) fn has_lab_sheet(model: &Model) -> bool {
    let is_alone = model.run.window.embed.is_none() && !model.run.window.prints;
    is_alone && model.has_sheet() && matches!(model.screen, Screen::Laboratory)
}

/// Returns the bugs that are planted now, unless the user is still to guess them.
pub(crate) fn named_bugs(model: &Model) -> Vec<AnyBug> {
    if model.per_run.quiz.as_ref().is_some_and(|quiz| quiz.end.is_none()) {
        return Vec::new();
    }
    let session = &model.run.session;
    let mut bugs: Vec<AnyBug> = session.config().all_bugs().collect();
    for (at, choice) in session.choices() {
        if let Choice::Plant { bug, planted } = choice
            && *at <= session.moment()
        {
            bugs.retain(|other| other.number() != *bug);
            let is_named = |bug: &AnyBug| *planted && words(bug.lab()).names_bugs();
            bugs.extend(AnyBug::numbered(*bug).filter(is_named));
        }
    }
    bugs
}

/// Draws the live region for screen readers: see [`speech`](crate::app::speech).
pub(crate) fn spoken(model: &Model) -> Html {
    html! { <p class="unseen spoken" aria-live="polite">{ &model.speech.text }</p> }
}

/// Draws an embedded page, which has only the stage and the timeline.
pub(crate) fn embedded(model: &Model, page: &Context) -> Html {
    html! {
        <div class="page">
            <main class="layout">
                <h1 class="unseen">{ "Lockstep" }</h1>
                { stage_card::card(model, page) }
                { timeline_card::card(model, page) }
            </main>
            { spoken(model) }
        </div>
    }
}
