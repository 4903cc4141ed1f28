//! Draws the row of challenges, and the column with the editor.
//!
//! - `banner`: the result of a test, above the picture;
//! - `drawers`: the task, the API and the console;
//! - `foot`: the row below the editor, with the menu of files and versions.

pub(crate) mod banner;
mod drawers;
mod foot;

use js_sys::Reflect;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use yew::prelude::*;

use crate::player::timeline::Timeline;
use crate::screens::code_editor::marks::{Handler, Marks};
use crate::screens::code_editor::{Action, Problem, Writing, list, words};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::words::{say, tr};

/// The parts that other features add to the page.
#[derive(Debug)]
pub(crate) struct Additions<'a> {
    /// The timeline, which still has the fields of a selected message after its delivery.
    pub(crate) timeline: &'a Timeline,
    /// The control that hands the code in.
    pub(crate) hand_in: Html,
}

pub(crate) fn challenges(
    writing: &Writing,
    page: &Page<Action>,
    is_solved: &dyn Fn(&str) -> bool,
) -> Html {
    let language = page.language;
    let passed = tr!(language, "passed", context = "state of a challenge");
    let item = |challenge: Challenge| {
        let is_passed = is_solved(&list::record(challenge));
        let sign = match challenge as usize {
            _ if is_passed => "✓".to_owned(),
            0 => "+".to_owned(),
            number => number.to_string(),
        };
        html! {
            <li key={challenge.name()}>
                <button
                    class={classes!(is_passed.then_some("passed"))}
                    aria-current={(challenge == writing.challenge).then_some("step")}
                    onclick={page.on::<MouseEvent>(Action::Choose(challenge))}
                >
                    <i aria-hidden="true">{ sign }</i>
                    <span>{ list::title(challenge, language) }</span>
                    if is_passed {
                        <span class="unseen">{ language.with_clause("", &passed) }</span>
                    }
                </button>
            </li>
        }
    };
    html! {
        <nav class="challenges" aria-label={tr!(language, "Challenges")}>
            <ol>{ for list::in_order().map(item) }</ol>
        </nav>
    }
}

/// Draws a phone's switch between the code and the run.
pub(crate) fn switch(writing: &Writing, page: &Page<Action>) -> Html {
    let button = |label: &'static str, shows_run: bool| {
        let onclick = page.on::<MouseEvent>(Action::ShowRun(shows_run));
        let pressed = (writing.shows_run == shows_run).to_string();
        html! { <button class="button" aria-pressed={pressed} {onclick}>{ label }</button> }
    };
    let code = tr!(page.language, "Code", context = "noun");
    let run = tr!(page.language, "Picture", context = "picture of a run");
    html! { <div class="code-switch">{ button(code, false) }{ button(run, true) }</div> }
}

/// Draws the column with the editor.
pub(crate) fn pane(
    writing: &Writing,
    run: &Run,
    page: &Page<Action>,
    Additions { timeline, hand_in }: Additions<'_>,
) -> Html {
    let dispatch = page.dispatch.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            dispatch.emit(Action::Test);
        }
    };
    html! {
        <section class="code-pane" aria-labelledby="goal" {onkeydown}>
            { head(writing, page) }
            <div role="alert">{ for troubles(writing, page) }</div>
            <div class="code-box">{ editor(writing, run, timeline, page) }</div>
            { whose_code(writing, run, page) }
            { drawers::open(writing, run, page) }
            { foot::row(writing, page, hand_in) }
        </section>
    }
}

fn button(page: &Page<Action>, class: &'static str, label: &str, action: Action) -> Html {
    html! { <button {class} onclick={page.on::<MouseEvent>(action)}>{ label }</button> }
}

/// Draws the goal with Run and Test, and a test's progress.
fn head(writing: &Writing, page: &Page<Action>) -> Html {
    let language = page.language;
    let run = tr!(language, "Run", context = "verb");
    let test = tr!(language, "Test", context = "verb");
    let stop = tr!(language, "Stop");
    let keys = tr!(language, "Run has no faults. Test (Ctrl+Enter) searches for a failure.");
    // Test and Stop share one button, so that it keeps the focus.
    let (label, action) =
        if writing.test.is_some() { (stop, Action::Stop) } else { (test, Action::Test) };
    html! {
        <div class="code-head">
            <h2 id="goal">{ list::goal(writing.challenge, language) }</h2>
            if let Some(test) = &writing.test {
                <label>
                    <progress
                        max={test.all_seeds().to_string()}
                        value={test.tally.seeds.to_string()}
                    />
                    { words::progress(language, test) }
                </label>
            } else {
                <p>{ keys }</p>
            }
            { button(page, "button", run, Action::Run) }
            { button(page, "primary", label, action) }
        </div>
    }
}

/// Draws the errors that prevent editing, running or storing the code.
fn troubles(writing: &Writing, page: &Page<Action>) -> impl Iterator<Item = Html> {
    let language = page.language;
    let trouble = |text: &str, remedy: Option<Html>| {
        html! { <div class="code-note trouble"><p>{ text }</p>{ for remedy }</div> }
    };
    let problem = writing.problem.map(|problem| {
        let again = || button(page, "button", tr!(page.language, "Try again"), Action::LoadEditor);
        trouble(&words::problem(language, problem), (problem == Problem::NoEditor).then(again))
    });
    let bytes = writing.text().len();
    let long =
        (bytes > Program::MAX_BYTES).then(|| trouble(&words::too_long(language, bytes), None));
    let unsaved = writing.record().is_unsaved.then(|| {
        let text = tr!(
            language,
            "This browser's storage is full or blocked. Your code lasts only until you close \
             this page.",
        );
        trouble(text, Some(foot::save(page)))
    });
    [problem, long, unsaved].into_iter().flatten()
}

/// Draws a note if the editor's text differs from the draft or from the run's code.
fn whose_code(writing: &Writing, run: &Run, page: &Page<Action>) -> Html {
    let (text, label, action) = if writing.foreign.is_some() {
        let text =
            tr!(page.language, "This is not your draft. If you edit it, yours is kept under File.");
        let label = tr!(page.language, "Show my draft");
        (text, label, Action::ShowDraft)
    } else if writing.is_text_of(run) {
        return Html::default();
    } else {
        let text = tr!(page.language, "The run shows an earlier version of this code.");
        let label = tr!(page.language, "Show that version");
        (text, label, Action::ShowRunCode)
    };
    html! { <div class="code-note"><p>{ text }</p>{ button(page, "button", label, action) }</div> }
}

/// Draws the custom element from `web/editor/editor.js`. A new key makes it reload the text.
fn editor(writing: &Writing, run: &Run, timeline: &Timeline, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, run.session.names());
    let Marks { handler, sent, selected, error } = Marks::of(writing, run, timeline);
    let badge = handler.map(|Handler { node, is_current, .. }| {
        let node = names.name(node);
        if is_current {
            say!(language, "{node} just ran this")
        } else {
            say!(language, "{node} last ran this")
        }
    });
    let dispatch = page.dispatch.clone();
    let onchange = move |event: Event| {
        let value = event.target().and_then(|editor| Reflect::get(&editor, &"value".into()).ok());
        if let Some(text) = value.and_then(|value| value.as_string()) {
            dispatch.emit(Action::Edit(text));
        }
    };
    let label = tr!(language, "Your node's code. Press Escape and then Tab to leave the editor.");
    html! {
        <code-editor
            key={writing.edition}
            {label}
            api={words::api::completions(language)}
            handler={handler.map(|handler| handler.line.to_string())}
            {badge}
            sent={sent.iter().map(u32::to_string).collect::<Vec<_>>().join(" ")}
            sender={selected.map(|line| line.to_string())}
            error={error.as_ref().map(|(line, _)| line.to_string())}
            error-text={error.as_ref().map(|(_, it)| it.wording(language, names))}
            follows={(!run.player.playing && writing.is_text_of(run)).then_some("")}
            {onchange}
        >
            { writing.text() }
        </code-editor>
    }
}
