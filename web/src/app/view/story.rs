//! The page as a story: a sentence, and a picture that fills the rest.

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
use crate::screens::story::strip::Texts;
use crate::screens::story::{Telling, answers, buttons, strip};
use crate::shared::run::{Origin, Run};
use crate::shared::words::joining::stated;
use crate::shared::words::{Language, tr};

/// Draws a story, its editor, the demo, or the screen that covers them.
pub(crate) fn page(model: &Model, telling: &Telling, page: &Context) -> Html {
    if let Some(finder) = lazy_ui().and_then(|lazy_ui| lazy_ui.finder(model, page)) {
        // `asking`: a preview does not give its story's answer away.
        let bar = header::bar(model, page);
        let explains = model.screen.is_practice()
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
        model.per_run.timeline.is_asked_for.then_some("controlled"),
    );
    let (language, has_sheet) = (page.language, telling.has_sheet(run));
    let doors = || lazy_ui().map(|lazy_ui| lazy_ui.doors(page)).unwrap_or_default();
    let cards = || viewer()?.cards(model, page);
    let picture = || cards().unwrap_or_else(|| stage_card::drawing(model, page));
    let asked = asked(run, telling, language);
    let instead = viewer().and_then(|viewer| viewer.instead(model, page)).unwrap_or_default();
    let onward = chapters::after_welcome(model, telling, language);
    let (links, ways, in_bar) =
        placed(model, telling, page, buttons::draw(telling, run, &own, onward));
    let bottom = if telling.is_home() {
        let main = main_doors(model, language);
        html! { <nav class="doors" aria-label={tr!(language, "Labs")}>{ main }{ doors() }</nav> }
    } else if let Some(viewer) = viewer().filter(|_| !run.window.is_figure()) {
        viewer.story_bar(model, page, in_bar, instead.course)
    } else {
        in_bar
    };
    let title = strip::above(telling, run, &own, title(model, telling, language));
    let (beats, line) = viewer().map(|viewer| viewer.beats(model, page)).unwrap_or_default();
    // On the way to a step, the last caption would soon be untrue.
    let has_left = || strip::is_leaving(run).then(|| "…".to_owned());
    let sentence = line.or_else(has_left).or(instead.sentence);
    let sentence = sentence.unwrap_or_else(|| self::sentence(run, telling, language));
    let [beats, below] = with_room(model, telling, beats);
    let texts = Texts {
        title: title.clone(),
        marked: viewer().and_then(|viewer| viewer.terms(model, page, &sentence)),
        sentence,
        question: asked.map(|question| at_its_time(telling, run, language, question)),
        has_failed: instead.has_failed,
        notes: instead.notes,
        links,
        beats,
        ways,
    };
    let foot =
        (!telling.is_home()).then(|| instead.foot.unwrap_or_else(|| foot(model, telling, page)));
    let foot = html! { <>{ below }{ foot.unwrap_or_default() }</> };
    let head = [strip::strip(telling, run, &own, texts), foot];
    let sizer = viewer().filter(|_| has_sheet);
    let reserve = sizer.map(|viewer| viewer.reserve(model, page)).unwrap_or_default();
    let parts = Parts { class, title, head, picture: picture(), bottom, reserve };
    match viewer().filter(|_| run.window.is_figure()) {
        Some(viewer) => viewer.figure(model, page, parts),
        None => story_frame::page(model, telling, page, parts),
    }
}

/// Puts the strip of the beats into its room, which stays while it is empty: with the caption, or
/// below it in a phone's sheet. The first page has no room for it.
pub(crate) fn with_room(model: &Model, telling: &Telling, beats: Html) -> [Html; 2] {
    let room = html! { if !telling.is_home() { <div class="beats-room">{ beats }</div> } };
    if telling.has_sheet(&model.run) { [Html::default(), room] } else { [room, Html::default()] }
}

/// Puts Next and the links into their places: above the sentence, beside it, and in the bottom
/// bar. A phone has them all in the bar.
pub(crate) fn placed(
    model: &Model,
    telling: &Telling,
    page: &Context,
    buttons: Html,
) -> (Html, Html, Html) {
    let links = viewer().map(|viewer| viewer.links(model, page)).unwrap_or_default();
    match telling.has_sheet(&model.run) {
        true => (Html::default(), Html::default(), html! { <>{ buttons }{ links }</> }),
        false => {
            let dots = viewer().map(|viewer| viewer.dots(model, page)).unwrap_or_default();
            (links, html! { <>{ dots }{ buttons }</> }, Html::default())
        }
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

/// Draws the row below the picture: the keys, or the actions for a selection. A question has no
/// keys, and on a phone its answers stand here.
fn foot(model: &Model, telling: &Telling, page: &Context) -> Html {
    let (run, own) = (&model.run, page.of(Action::Story));
    let answers = answers::row(telling, run, &own).filter(|_| !telling.is_at_desk(run));
    let is_free = telling.asked(run).is_none() || run.selection.is_some();
    let row = viewer().filter(|_| is_free).map(|viewer| viewer.story_row(model, page));
    html! { <div class="foot">{ answers.unwrap_or_default() }{ row.unwrap_or_default() }</div> }
}
