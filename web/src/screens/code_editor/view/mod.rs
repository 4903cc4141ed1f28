//! Draws the column with the editor, and what stands beside it in place of the run.
//!
//! - `banner`: the result of a test;
//! - `drawers`: the task, the API and the console;
//! - `foot`: the row below the editor, with the menu of files and versions;
//! - `moments`, `lanes`: the moments that lead to a failure, and their picture.

pub(crate) mod banner;
pub(super) mod drawers;
mod foot;
mod lanes;
mod moments;

use js_sys::Reflect;
use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use yew::prelude::*;

use crate::player::timeline::Timeline;
use crate::screens::code_editor::marks::{Handler, Marks, Ran};
use crate::screens::code_editor::{Action, Drawer, Problem, Writing, go, list, words};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::words::number::whole;
use crate::shared::words::{say, tr};

/// The parts that other features add to the page.
pub(crate) struct Additions<'a> {
    /// The timeline, which still has the fields of a selected message after its delivery.
    pub(crate) timeline: &'a Timeline,
    /// The control that hands the code in.
    pub(crate) hand_in: Html,
    /// The student number, if one is in use or the challenge is on a list.
    pub(crate) student: Option<Html>,
    /// Tells whether the user's progress has this record.
    pub(crate) is_solved: &'a dyn Fn(&str) -> bool,
    /// Whether the window shows either the code or the run.
    pub(crate) is_narrow: bool,
}

/// A function that draws the column beside the run.
pub(crate) type Pane = fn(&Writing, &Run, &Page<Action>, Additions<'_>) -> Html;

/// Draws the menu of challenges.
fn challenges(writing: &Writing, page: &Page<Action>, is_solved: &dyn Fn(&str) -> bool) -> Html {
    let language = page.language;
    let passed = tr!(language, "passed", context = "state of a challenge");
    let label = |challenge: Challenge| {
        let is_passed = is_solved(&list::record(challenge));
        let sign = match challenge as usize {
            _ if is_passed => "✓".to_owned(),
            0 => "+".to_owned(),
            number => number.to_string(),
        };
        html! {
            <>
                <i class={classes!(is_passed.then_some("passed"))} aria-hidden="true">{ sign }</i>
                <span>{ list::title(challenge, language) }</span>
                if is_passed {
                    <span class="unseen">{ language.with_clause("", &passed) }</span>
                }
            </>
        }
    };
    let item = |challenge: Challenge| {
        let choose = match writing.go.running {
            Some(_) => Action::Go(go::Action::Choose(challenge)),
            None => Action::Choose(challenge),
        };
        html! {
            <button
                key={challenge.name()}
                class="button"
                aria-current={(challenge == writing.challenge).then_some("step")}
                onclick={page.on::<MouseEvent>(choose)}
            >
                { label(challenge) }
            </button>
        }
    };
    html! {
        <nav aria-label={tr!(language, "Challenges")}>
            <Dropdown class="challenges" label={label(writing.challenge)}>
                { for list::in_order().map(item) }
            </Dropdown>
        </nav>
    }
}

/// Draws what takes the place of the run, if anything does: the task or the API, a failure that is
/// being shrunk, or the moments of one. A narrow window has the task and the API below the editor.
pub(crate) fn instead_of_run(
    writing: &Writing,
    run: &Run,
    page: &Page<Action>,
    banner: Option<&Html>,
    is_narrow: bool,
) -> Option<Html> {
    if writing.drawer.is_some_and(|drawer| drawer != Drawer::Console) && !is_narrow {
        return Some(drawers::open(writing, run, page));
    }
    let is_shrinking = writing.test.as_ref().is_some_and(|test| test.finding.is_some());
    let body = match writing.explained() {
        _ if is_shrinking => Html::default(),
        Some((failure, index)) => {
            moments::list(writing, &failure.moments, index, run, page, is_narrow)
        }
        None => return None,
    };
    Some(html! {
        <section class="failure-pane" aria-labelledby="headline">
            { for banner.cloned() }{ body }
        </section>
    })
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
    Additions { timeline, hand_in, student, is_solved, is_narrow }: Additions<'_>,
) -> Html {
    let dispatch = page.dispatch.clone();
    let onkeydown = move |event: KeyboardEvent| {
        if event.key() == "Enter" && (event.ctrl_key() || event.meta_key()) {
            event.prevent_default();
            dispatch.emit(Action::Test);
        }
    };
    html! {
        <section class="code-pane" aria-label={list::door(page.language)[0]} {onkeydown}>
            { head(writing, page, is_solved) }
            if let Some(number) = writing.other_author() {
                { author(number, page) }
            } else if let Some(student) = student {
                <div class="code-note">{ student }</div>
            }
            <div role="alert">{ for troubles(writing, page) }</div>
            <div class="code-box">{ editor(writing, run, timeline, page) }</div>
            { whose_code(writing, run, page) }
            if is_narrow || writing.drawer == Some(Drawer::Console) {
                { drawers::open(writing, run, page) }
            }
            { foot::row(writing, page, hand_in) }
        </section>
    }
}

pub(super) fn button(
    page: &Page<Action>,
    class: &'static str,
    label: &str,
    action: Action,
) -> Html {
    html! { <button {class} onclick={page.on::<MouseEvent>(action)}>{ label }</button> }
}

/// Draws the button that opens and closes a drawer.
pub(super) fn toggle(
    writing: &Writing,
    page: &Page<Action>,
    class: &'static str,
    drawer: Drawer,
) -> Html {
    html! {
        <button
            {class}
            aria-expanded={(writing.drawer == Some(drawer)).to_string()}
            onclick={page.on::<MouseEvent>(Action::Toggle(drawer))}
        >
            { words::drawer(page.language, drawer) }
        </button>
    }
}

/// Draws the challenge and its task, a test's progress, and Run and Test.
pub(super) fn head(
    writing: &Writing,
    page: &Page<Action>,
    is_solved: &dyn Fn(&str) -> bool,
) -> Html {
    let language = page.language;
    let run = tr!(language, "Run", context = "verb");
    let test = tr!(language, "Test", context = "verb");
    let stop = tr!(language, "Stop");
    // Test and Stop share one button, so that it keeps the focus.
    let (label, action) =
        if writing.test.is_some() { (stop, Action::Stop) } else { (test, Action::Test) };
    html! {
        <div class="code-head">
            { challenges(writing, page, is_solved) }
            if writing.go.running.is_none() {
                { toggle(writing, page, "button", Drawer::Task) }
            }
            if let Some(test) = &writing.test {
                <label>
                    if let Some(all) = test.all_seeds() {
                        <progress max={all.to_string()} value={test.tally.seeds.to_string()} />
                    }
                    { words::progress(language, test) }
                </label>
            }
            { button(page, "button runs", run, Action::Run) }
            <button class="primary" onclick={page.once(action)}>{ label }</button>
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
    let unsaved = writing.record.is_unsaved.then(|| {
        let text = tr!(
            language,
            "This browser's storage is full or blocked. Your code lasts only until you close \
             the last Lockstep tab.",
        );
        trouble(text, Some(foot::save(page)))
    });
    [problem, long, unsaved].into_iter().flatten()
}

/// Draws the number of the student whose hand-in is shown, in place of the number in use.
fn author(number: &str, page: &Page<Action>) -> Html {
    let whose = say!(page.language, "Hand-in of student {number}");
    let add = button(page, "button", tr!(page.language, "Add to my work"), Action::AddToMyWork);
    html! { <div class="code-note"><p><b>{ whose }</b></p>{ add }</div> }
}

/// Draws a note if the editor's text differs from the draft or from the run's code.
fn whose_code(writing: &Writing, run: &Run, page: &Page<Action>) -> Html {
    let (text, label, action) = if writing.foreign.is_some() {
        let text = if writing.other_author().is_some() {
            tr!(page.language, "Changes to this hand-in are not stored.")
        } else {
            tr!(page.language, "This is not your draft. If you edit it, yours is kept under File.")
        };
        let label = tr!(page.language, "Show my draft");
        (text.to_owned(), label, Action::ShowDraft)
    } else if writing.record.has_offer && writing.record.draft.is_none() {
        (list::offer(page.language, writing.challenge), list::claim(page.language), Action::Claim)
    } else if writing.is_text_of(run) {
        return Html::default();
    } else {
        let text = tr!(page.language, "The run shows an earlier version of this code.");
        let label = tr!(page.language, "Show that version");
        (text.to_owned(), label, Action::ShowRunCode)
    };
    html! { <div class="code-note"><p>{ text }</p>{ button(page, "button", label, action) }</div> }
}

/// Draws the custom element from `web/editor/editor.js`. A new key makes it reload the text.
fn editor(writing: &Writing, run: &Run, timeline: &Timeline, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, run.session.names());
    let Marks { handler, sent, selected, error, moments, moment } =
        Marks::of(writing, run, timeline);
    let badge = handler.map(|Handler { node, ran, .. }| {
        let node = names.name(node);
        match ran {
            Ran::Now => say!(language, "{node} just ran this"),
            Ran::Earlier => say!(language, "{node} last ran this"),
            Ran::At(time_us) => {
                let time = moments::time(time_us);
                say!(language, "{node} ran this at {time}")
            }
        }
    });
    let numbers = |lines: &[u32]| Vec::from_iter(lines.iter().map(u32::to_string)).join(" ");
    let onselect = page.dispatch.reform(|event: Event| {
        let index =
            event.target().and_then(|it| Reflect::get(&it, &"chosen".into()).ok()?.as_f64());
        Action::Moment(index.and_then(|index| usize::try_from(whole(index)).ok()))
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
            sent={numbers(&sent)}
            moments={numbers(&moments)}
            moment={moment.map(|index| index.to_string())}
            sender={selected.map(|line| line.to_string())}
            error={error.as_ref().map(|(line, _)| line.to_string())}
            error-text={error.as_ref().map(|(_, it)| it.wording(language, names))}
            follows={(!run.player.is_playing() && writing.is_text_of(run)).then_some("")}
            {onchange}
            {onselect}
        >
            { writing.text() }
        </code-editor>
    }
}
