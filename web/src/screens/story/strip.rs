//! The strip with a story's sentence, progress dots and navigation buttons.

use lockstep_core::sim::time::{LONGEST_RUN_US, Moment};
use yew::prelude::*;

use crate::screens::chapters::ends_path;
use crate::screens::story::source::source;
use crate::screens::story::{Action, Detour, Telling, answers, code, controls};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{Language, columns, is_wide, say, text, tr};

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
    /// The button that shows the code, if the step has any.
    pub(crate) code: Option<Html>,
    /// The link that takes the place of Next, if the way on leaves the page.
    pub(crate) onward: Option<Html>,
}

/// Draws the strip, which is above the picture, or below it on a phone.
pub(crate) fn strip(telling: &Telling, run: &Run, page: &Page<Action>, texts: Texts) -> Html {
    let Texts { title, sentence, marked, question, has_failed, notes, code, onward } = texts;
    let [code_above, code_in_row] = code::placed(code, telling.has_sheet(run));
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
    let past = is_leaving(run).then_some("past");
    // A step may have a question but no sentence.
    let is_silent = verdict.is_none() && sentence.is_empty();
    let class = classes!("sentence", long, past, failed);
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
                    { code_above }
                </div>
                // One region, so that a step is one announcement: the setting, then its question.
                <div aria-live="polite" aria-atomic="true" aria-busy={past.map(|_| "true")}>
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
            </div>
            <div class="ways">
                { dots(telling, run, page) }
                { buttons(telling, run, page, code_in_row, onward) }
            </div>
        </section>
    }
}

/// Draws a sentence so that no line breaks inside a formula such as `x = 1`.
pub(super) fn with_whole_formulas(sentence: &str) -> Html {
    let Some((left, right)) = sentence.split_once(" = ") else { return html! { sentence } };
    html! { <>{ left }<span class="equals">{ " = " }</span>{ with_whole_formulas(right) }</> }
}

/// Tells whether the run is playing towards a step, so that the sentence shown is outdated.
fn is_leaving(run: &Run) -> bool {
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

/// Draws a dot for each step. The dots of past steps are filled.
fn dots(telling: &Telling, run: &Run, page: &Page<Action>) -> Html {
    let step = telling.step(run).filter(|_| !telling.is_left(run) && !telling.is_home());
    let Some(current) = step else { return Html::default() };
    let steps = telling.range(run);
    let first = steps.start;
    let dot = |nth: usize| {
        let class = match nth.cmp(&current) {
            std::cmp::Ordering::Less => "dot past",
            std::cmp::Ordering::Equal => "dot now",
            std::cmp::Ordering::Greater => "dot",
        };
        html! {
            <li key={nth}>
                <button
                    {class}
                    aria-label={(nth - first + 1).to_string()}
                    aria-current={(nth == current).then_some("step")}
                    // The keyboard has Back and Next, so one stop is enough.
                    tabindex={(nth != current).then_some("-1")}
                    onclick={page.on::<MouseEvent>(Action::To(nth))}
                />
            </li>
        }
    };
    html! {
        <ol class="dots" aria-label={tr!(page.language, "Steps")}>
            { for steps.map(dot) }
        </ol>
    }
}

/// Tells whether the Next button is toned down to invite a guess. On the home page it stays
/// prominent, because it starts the story.
pub(crate) fn asks_quietly(telling: &Telling, run: &Run) -> bool {
    let asks = telling.asked(run).is_some() && !telling.defers_question(run);
    asks && !telling.is_home() && telling.detour != Detour::Guessed
}

/// Returns the callback for Next. It ignores the second click of a double click, which would skip a
/// sentence.
pub(crate) fn next_once(page: &Page<Action>) -> Callback<MouseEvent> {
    let dispatch = page.dispatch.clone();
    Callback::from(move |event: MouseEvent| {
        if event.detail() < 2 {
            dispatch.emit(Action::Next);
        }
    })
}

/// Draws Back and Next, each labelled with its current effect.
fn buttons(
    telling: &Telling,
    run: &Run,
    page: &Page<Action>,
    code: Html,
    onward: Option<Html>,
) -> Html {
    let (is_left, at_end) = (telling.is_left(run), telling.is_at_end(run));
    let asks = asks_quietly(telling, run);
    let next = match is_left || telling.steps(run).is_empty() {
        _ if run.player.is_on_its_way() && run.player.is_moving() => text!("Skip ahead"),
        _ if run.player.is_on_its_way() => text!("Go on"),
        _ if telling.detour == Detour::Guessed => text!("Check my guess"),
        _ if telling.detour == Detour::Ahead => text!("Show the other outcome"),
        _ if telling.detour == Detour::Taken => text!("Next", context = "button in a story"),
        _ if asks => text!("Just show me"),
        true => text!("Go on"),
        false if telling.ends_figure(run) => text!("Start again"),
        false if telling.is_home() => text!("Start the election"),
        false if at_end && telling.came_from.is_some() => text!("Back to the story"),
        false if at_end && telling.is_last_item() => text!("Back to the list"),
        false if at_end && telling.is_listed() => text!("Next in the list"),
        false if at_end && telling.of_gallery(run).is_some_and(ends_path) => {
            text!("Finish", context = "end a list")
        }
        false if at_end && telling.of_gallery(run).is_some() => text!("Next story"),
        false if at_end => text!("Go on"),
        false => text!("Next", context = "button in a story"),
    };
    // Avoid labelling both buttons "Back to the story".
    let is_away = is_left || telling.detour == Detour::Taken;
    let returns = is_away || telling.is_at_parting(run) && next != text!("Back to the story");
    let back = match returns {
        true if run.window.is_figure() => text!("Undo"),
        true => text!("Back to the story"),
        false => text!("Back", context = "button in a story"),
    };
    let is_quiet = asks || next == text!("Start again");
    let at_start = telling.step(run).unwrap_or(0) == telling.range(run).start && !returns;
    html! {
        <div class="on">
            if !telling.is_home() {
                <button
                    class="button back"
                    aria-disabled={at_start.to_string()}
                    onclick={page.on::<MouseEvent>(Action::Back)}
                >
                    { page.language.translate(back) }
                </button>
            }
            if let Some(link) = onward {
                { link }
            } else {
                <button
                    class={classes!("primary", "next", is_quiet.then_some("quiet"))}
                    onclick={next_once(page)}
                >
                    { page.language.translate(next) }
                </button>
            }
            { code }
            if telling.has_sheet(run) {
                { controls::toggle(telling, page) }
            }
        </div>
    }
}
