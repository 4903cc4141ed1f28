//! The strip with a story's sentence.

use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};
use yew::prelude::*;

use crate::screens::story::source::source;
use crate::screens::story::{Action, Telling, answers};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, columns, is_wide, say, tr};

/// The width in columns above which a sentence gets a smaller font, so that the strip keeps its
/// height.
pub(crate) const LONG: usize = 125;

#[derive(Clone, Debug)]
pub(crate) struct Texts {
    pub(crate) title: String,
    pub(crate) sentence: String,
    /// The sentence with its terms marked, if it is a built-in caption.
    pub(crate) marked: Option<Html>,
    /// The question, if it has a separate line.
    pub(crate) question: Option<String>,
    /// Whether the sentence reports a broken property.
    pub(crate) has_failed: bool,
    /// The notes on planted bugs and changed settings.
    pub(crate) notes: Html,
    /// The links after the notes, such as "Show the code".
    pub(crate) links: Html,
    /// The strip of the beats.
    pub(crate) beats: Html,
    /// The buttons beside the sentence.
    pub(crate) ways: Html,
}

/// Draws the strip, which is above the picture, or below it on a phone.
pub(crate) fn strip(telling: &Telling, run: &Run, page: &Page<Action>, texts: Texts) -> Html {
    let Texts { title, sentence, marked, question, has_failed, notes, links, beats, ways } = texts;
    let failed = has_failed.then_some("failed");
    let verdict = telling.verdict.as_ref().filter(|_| !is_leaving(run)).map(|verdict| {
        let class = match verdict.said == verdict.found || verdict.said.is_empty() {
            true => "right",
            false => "wrong",
        };
        let is_caption = telling.sentence(run, page.language) == Some(sentence.as_str());
        let english = telling.sentence(run, Language::ENGLISH).filter(|_| is_caption);
        let (lab, english) = (run.scene.lab, english.unwrap_or_default());
        (class, page.language.verdict_before_caption(lab, verdict, &sentence, english))
    });
    let caption = run.caption().filter(|caption| caption.english == sentence);
    let lang = caption.and_then(|it| page.language.foreign_tag(&it.english, &it.indonesian));
    let page_lang = lang.map(|_| page.language.tag());
    let said = verdict.as_ref().map_or(0, |(_, verdict)| columns(verdict));
    let long = (said + columns(&sentence) > LONG).then_some("long");
    let is_busy = is_leaving(run).then_some("true");
    // A step may have a question but no sentence.
    let is_silent = verdict.is_none() && sentence.is_empty();
    let class = classes!("sentence", long, failed);
    let asks = question.is_some().then_some("questioning");
    html! {
        <section class={classes!("strip", asks)} aria-labelledby="sentence">
            <div
                class="saying"
                onpointerdown={finger(page, Action::Press)}
                onpointerup={finger(page, Action::Lift)}
            >
                <div class="above">
                    if !telling.has_sheet(run) {
                        <p class="asked">{ title }</p>
                    }
                    { for run.source.as_ref().map(|report| source(report, page.language)) }
                    { notes }
                    { links }
                </div>
                // One region, so that a step is one announcement: the setting, then its question.
                <div aria-live="polite" aria-atomic="true" aria-busy={is_busy}>
                    if !is_silent {
                        <h2 id="sentence" {class} {lang}>
                            if let Some((class, verdict)) = verdict {
                                <span {class} lang={page_lang}>{ &verdict }</span>
                                { if verdict.ends_with(is_wide) { "" } else { " " } }
                            }
                            { marked.unwrap_or_else(|| with_whole_formulas(&sentence)) }
                        </h2>
                    }
                    if let Some(question) = question {
                        <div class="question">
                            <h2 id={is_silent.then_some("sentence")}>{ question }</h2>
                            { answers::beside(telling, run, page) }
                        </div>
                    }
                </div>
                if telling.is_at_desk(run) {
                    { answers::row(telling, run, page).unwrap_or_default() }
                }
                { beats }
            </div>
            <div class="ways">{ ways }</div>
        </section>
    }
}

/// Draws a sentence so that no line breaks inside a formula such as `x = 1`.
pub(super) fn with_whole_formulas(sentence: &str) -> Html {
    let Some((left, right)) = sentence.split_once(" = ") else { return html! { sentence } };
    html! { <>{ left }<span class="equals">{ " = " }</span>{ with_whole_formulas(right) }</> }
}

/// Tells whether the run is playing towards a step.
pub(crate) fn is_leaving(run: &Run) -> bool {
    run.player.way().is_some_and(|way| way.step().is_some())
}

/// Returns a callback for swipes. It ignores the mouse, which selects text instead.
pub(crate) fn finger(page: &Page<Action>, tell: fn(i32) -> Action) -> Callback<PointerEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: PointerEvent| {
        if event.pointer_type() == "touch" {
            dispatch.emit(tell(event.client_x()));
        }
    })
}

/// Returns the line above the sentence: the story's title, the name of another branch, or a note
/// that the reader has changed the run.
pub(crate) fn above(telling: &Telling, run: &Run, page: &Page<Action>, title: String) -> String {
    let is_left = telling.is_left(run);
    let changed = tr!(page.language, "You changed the run. The original story is unchanged.");
    if is_left && run.session.has_acted(Moment::START, Moment::after(LONGEST_RUN_US)) {
        return changed.to_owned();
    }
    if is_left || telling.came_from.is_some() {
        return branch_name(run, page, run.scene.branch);
    }
    title
}

/// Returns a branch's label, such as "Branch B".
pub(crate) fn branch_name(run: &Run, page: &Page<Action>, branch: usize) -> String {
    let name = run.branch_names(page.language)[branch];
    say!(page.language, "Branch {name}")
}
