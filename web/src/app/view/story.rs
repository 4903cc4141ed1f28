//! The page as a story: a sentence, and a picture that fills the rest.

use lockstep_core::lab::Choice;
use lockstep_core::scenario::{Question, Words};
use yew::prelude::*;

use crate::app::action::Action;
use crate::app::features::chapters;
use crate::app::model::Model;
use crate::app::parts::{demo, lazy_ui, viewer};
use crate::app::view::main_doors::main_doors;
use crate::app::view::story_frame::{self, Parts};
use crate::app::view::{Context, header, stage_card};
use crate::labs;
use crate::screens::screen::Screen;
use crate::screens::story::course::Drawn;
use crate::screens::story::strip::Texts;
use crate::screens::story::{Telling, answers, course, strip};
use crate::shared::run::{Origin, Run};
use crate::shared::words::joining::stated;
use crate::shared::words::{Language, tr};

/// Draws a story, its editor, the demo, or the screen that covers them.
pub(crate) fn page(model: &Model, telling: &Telling, page: &Context) -> Html {
    if let Some(finder) = lazy_ui().and_then(|lazy_ui| lazy_ui.finder(model, page)) {
        // `asking`: a preview does not give its story's answer away.
        let bar = header::bar(model, page);
        let explains = matches!(model.screen, Screen::Practice)
            && model.practice.as_ref().is_some_and(|practice| practice.is_answered());
        let class = if explains { "page told" } else { "page told asking" };
        return html! { <div {class}>{ bar }{ finder }</div> };
    }
    let editor = lazy_ui().and_then(|lazy_ui| lazy_ui.story_editor(model, telling, page));
    if let Some(other) = editor.or_else(|| demo()?.page(model, page)) {
        return other;
    }
    let (run, own) = (&model.run, page.of(Action::Story));
    let class = classes!(
        telling.is_home().then_some("home"),
        // The picture must not show the answer.
        telling.asked(run).is_some().then_some("asking"),
        telling.shows_controls.then_some("controlled"),
    );
    let (names, language) = (run.session.names(), page.language);
    let say = |choice: &Choice| Some(viewer()?.choice(language, names, choice));
    let doors = || lazy_ui().map(|lazy_ui| lazy_ui.doors(page)).unwrap_or_default();
    let cards = || viewer()?.cards(model, page);
    let picture = || cards().unwrap_or_else(|| stage_card::drawing(model, page));
    let lanes = || lazy_ui().map(|lazy_ui| lazy_ui.lanes(model, page)).unwrap_or_default();
    let asked = asked(run, telling, language);
    let instead = viewer().and_then(|viewer| viewer.instead(model, page)).unwrap_or_default();
    let drawn = || Drawn {
        lanes: telling.is_tall.then(lanes),
        legend: viewer().map(|viewer| viewer.lane_legend(model, language)).unwrap_or_default(),
        say: &say,
        asked: telling.answered_at_us(run).zip(asked.clone()),
    };
    let bottom = if telling.is_home() {
        let main = main_doors(model, language);
        html! { <nav class="doors" aria-label={tr!(language, "Labs")}>{ main }{ doors() }</nav> }
    } else if run.window.is_figure() || telling.has_sheet(run) && !telling.shows_controls {
        instead.course.unwrap_or_default()
    } else {
        let player = viewer().map(|viewer| viewer.player(model, telling, page));
        html! {
            <div class="story-bar">
                <div class="story-player">{ player.unwrap_or_default() }</div>
                { instead.course.unwrap_or_else(|| course::course(telling, run, &own, drawn())) }
            </div>
        }
    };
    let title = strip::above(telling, run, &own, title(model, telling, language));
    let sentence = instead.sentence.unwrap_or_else(|| sentence(run, telling, language));
    let texts = Texts {
        title: title.clone(),
        marked: viewer().and_then(|viewer| viewer.terms(model, page, &sentence)),
        sentence,
        question: asked.map(|question| at_its_time(telling, run, language, question)),
        has_failed: instead.has_failed,
        notes: instead.notes,
        code: viewer().and_then(|viewer| viewer.code_button(model, page)),
        onward: chapters::after_welcome(model, telling, language),
    };
    let foot =
        (!telling.is_home()).then(|| instead.foot.unwrap_or_else(|| foot(model, telling, page)));
    let head = [strip::strip(telling, run, &own, texts), foot.unwrap_or_default()];
    let sizer = viewer().filter(|_| telling.has_sheet(run));
    let reserve = sizer.map(|viewer| viewer.reserve(model, telling, page)).unwrap_or_default();
    let parts = Parts { class, title, head, picture: picture(), bottom, reserve };
    match viewer().filter(|_| run.window.is_figure()) {
        Some(viewer) => viewer.figure(model, page, parts),
        None => story_frame::page(model, telling, page, parts),
    }
}

/// Returns the title, or else the story's question. The first story's is known before other texts
/// have loaded.
pub(crate) fn title(model: &Model, telling: &Telling, language: Language) -> String {
    let title = language.text(&model.run.title);
    if !title.is_empty() {
        return title.to_owned();
    }
    let origin = telling.story.map_or(model.run.origin, Origin::Gallery);
    let first = || tr!(language, "How does a cluster get its first leader?").to_owned();
    viewer().map_or_else(first, |viewer| viewer.question(language, origin))
}

/// Returns the question that has a line of its own.
fn asked(run: &Run, telling: &Telling, language: Language) -> Option<String> {
    worded(run, telling.asked(run).filter(|_| !telling.defers_question(run))?, language)
}

/// Returns a question's own line, if it has one.
pub(crate) fn worded(run: &Run, question: &Question, language: Language) -> Option<String> {
    match question {
        Question { words: Words::Written(words), .. } => Some(language.text(words).to_owned()),
        Question { words: Words::Usual, answer } => {
            let lab = run.session.config().lab();
            viewer().map(|viewer| viewer.asks(language, lab, answer))
        }
        _ => None,
    }
}

/// Adds the time of the answer to a generated question.
fn at_its_time(telling: &Telling, run: &Run, language: Language, question: String) -> String {
    let is_usual = telling.asked(run).is_some_and(|asked| asked.words == Words::Usual);
    match telling.answered_at_us(run).filter(|_| is_usual) {
        Some(at_us) => language.asked_at(&question, at_us),
        None => question,
    }
}

/// Returns the story's caption at this step, or else the report's sentence. Until the viewer has
/// loaded, the report has only the situation.
pub(crate) fn sentence(run: &Run, telling: &Telling, language: Language) -> String {
    let reported = viewer().and_then(|viewer| viewer.report(run, telling, language));
    reported.or_else(|| telling.sentence(run, language).map(str::to_owned)).unwrap_or_else(|| {
        let (headline, remark) = labs::head(run.scene.layout.lab, language, &run.scene);
        stated(language, &headline, &remark)
    })
}

/// Returns the sentence and the question at the cursor.
pub(crate) fn texts(run: &Run, telling: &Telling, language: Language) -> (String, Option<String>) {
    let question = asked(run, telling, language);
    let question = question.map(|question| at_its_time(telling, run, language, question));
    (sentence(run, telling, language), question)
}

/// Draws the row beside the picture: the question's answers, and the actions for the selection.
fn foot(model: &Model, telling: &Telling, page: &Context) -> Html {
    let answers = answers::row(telling, &model.run, &page.of(Action::Story));
    let is_free = telling.asked(&model.run).is_none() || model.run.selection.is_some();
    html! {
        <div class="foot">
            { for answers }
            if is_free {
                <div class="foot-row">
                    { viewer().map(|viewer| viewer.story_row(model, page)).unwrap_or_default() }
                </div>
            }
        </div>
    }
}
