//! Draws the screen that asks for a file, and the column beside a Go program's run.

use lockstep_core::labs::code::{Challenge, Check};
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::screens::code_editor::go::source::{Source, place};
use crate::screens::code_editor::go::update::hash_in;
use crate::screens::code_editor::go::{Action, Binary, Problem, State};
use crate::screens::code_editor::view::{Additions, button, drawers, head, toggle};
use crate::screens::code_editor::{self, Drawer, Writing, list, words};
use crate::shared::run::Run;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::words::{Language, say, tr};

type Page = crate::shared::ui::Page<code_editor::Action>;

/// The method that switches the checks of the log on.
const LOG_METHOD: &str = "\
func (rf *Raft) LockstepLog(entry func(int, interface{})) int {
\tfor _, e := range rf.log[1:] {
\t\tentry(e.Term, e.Command)
\t}
\treturn rf.commitIndex
}";

/// Returns the digits by which a person tells two hashes apart.
fn short(hash: &str) -> &str {
    hash.get(..12).unwrap_or(hash)
}

/// Draws the screen that asks for the program of `link`, or for any.
pub(crate) fn request(state: Option<&State>, link: &str, page: &Page, notice: Html) -> Html {
    let language = page.language;
    let arriving = state.and_then(|state| state.arriving.as_ref());
    let status = arriving.map(|Binary { name, .. }| say!(language, "Opening {name} …"));
    let refused = state.and_then(|state| state.refused.as_ref());
    let refused = refused.map(|(name, it)| language.with_label(name, &problem(language, it)));
    let reason = hash_in(link).map_or_else(|| steps(language), |it| awaited(language, short(&it)));
    let private = tr!(language, "The file stays on this computer.");
    html! {
        <main class="go-request">
            <div>
                { reason }
                <div class="go-drop">
                    { chooser(page, "button strong") }
                    <p>{ tr!(language, "Or drop it anywhere on this page.") }{ " " }{ private }</p>
                    <p role="status">{ status.unwrap_or_default() }</p>
                    <p role="alert">{ refused.unwrap_or_default() }</p>
                </div>
            </div>
            { notice }
        </main>
    }
}

fn steps(language: Language) -> Html {
    let build =
        tr!(language, "Build it with Lockstep's command line. Your files stay as they are.");
    let test = tr!(language, "Open the .wasm file here. It runs under faults until a check fails.");
    let study = tr!(language, "Step through the failure beside your code and your prints.");
    html! {
        <>
            <h2>{ list::go_title(language) }</h2>
            <p>{ list::go_goal(language) }</p>
            <ol>
                <li>{ build }<pre>{ "lockstep go 6.5840/ --build-only" }</pre></li>
                <li>{ test }</li>
                <li>{ study }</li>
            </ol>
        </>
    }
}

fn awaited(language: Language, hash: &str) -> Html {
    let reason = say!(
        language,
        "A link is too short for a Go program. Open the .wasm file whose SHA-256 hash begins with \
         {hash}."
    );
    html! {
        <>
            <h2>{ tr!(language, "This run needs its program") }</h2>
            <p>{ reason }</p>
            <p><a href="#go">{ tr!(language, "Test another program instead") }</a></p>
        </>
    }
}

fn problem(language: Language, problem: &Problem) -> String {
    match problem {
        Problem::Refused(reason) => reason.clone(),
        Problem::NoWorker => words::problem(language, code_editor::Problem::NoWorker),
        Problem::NotCompiled => {
            say!(language, "This browser cannot run the program. The command line may.")
        }
        Problem::OtherProgram(hash) => {
            let hash = short(hash);
            say!(language, "The run is not one of this program, whose hash begins with {hash}.")
        }
    }
}

fn chooser(page: &Page, class: &'static str) -> Html {
    let dispatch = page.dispatch.clone();
    let onchange = move |event: Event| {
        let Some(input) = event.target_dyn_into::<HtmlInputElement>() else { return };
        if let Some(file) = input.files().and_then(|files| files.get(0)) {
            dispatch.emit(code_editor::Action::Go(Action::Open(file)));
        }
        // The next build has the same name, and would be no change.
        input.set_value("");
    };
    html! {
        <label class={classes!(class, "file-button")}>
            { tr!(page.language, "Open a .wasm file…") }
            <input type="file" accept=".wasm" {onchange} />
        </label>
    }
}

/// Draws the column beside the run.
pub(crate) fn pane(writing: &Writing, run: &Run, page: &Page, _: Additions<'_>) -> Html {
    let (language, Some(binary)) = (page.language, &writing.go.loaded) else {
        return Html::default();
    };
    let trouble = writing.problem.filter(|it| *it == code_editor::Problem::NoWorker);
    let file = tr!(language, "File", context = "name of a menu");
    let save = tr!(language, "Save the run with its program");
    html! {
        <section class="code-pane" aria-label={list::go_title(language)}>
            { head(writing, page, &|_| false) }
            <div role="alert">
                if let Some(trouble) = trouble {
                    <p class="code-note trouble">{ words::problem(language, trouble) }</p>
                }
            </div>
            { code(writing, binary, run, page) }
            { log_advice(writing, run, language) }
            { drawers::open(writing, run, page) }
            <div class="code-foot">
                { toggle(writing, page, "drawer-button", Drawer::Console) }
                <p class="go-name">{ format!("{} · {}", binary.name, short(&binary.hash)) }</p>
                <Dropdown class="code-files upwards" label={Html::from(file)}>
                    { chooser(page, "button") }
                    { button(page, "button", save, code_editor::Action::Go(Action::Save)) }
                    if !binary.sources.is_empty() {
                        <p>{ tr!(language, "The saved file holds this source code.") }</p>
                    }
                </Dropdown>
            </div>
        </section>
    }
}

/// Draws the names of the source files, and one of them: the user's choice, else that to which
/// the run leads, else the longest.
fn code(writing: &Writing, binary: &Binary, run: &Run, page: &Page) -> Html {
    let (place, step) = (place(writing, run), run.scene.steps());
    let chosen = writing.go.chosen_file.filter(|(_, at)| *at == step || place.is_none());
    let wanted = chosen.map(|(name, _)| name).or(place.map(|(name, _)| name));
    let shown =
        binary.sources.iter().max_by_key(|(name, text)| (Some(*name) == wanted, text.len()));
    let Some((name, text)) = shown.cloned() else {
        let none = tr!(page.language, "This file holds no source code.");
        return html! { <div class="code-box"><p class="code-note">{ none }</p></div> };
    };
    let tab = |own: &'static str| {
        let onclick = page.on::<MouseEvent>(code_editor::Action::Go(Action::ShowFile(own, step)));
        html! {
            <button key={own} class="button" aria-pressed={(own == name).to_string()} {onclick}>
                { own }
            </button>
        }
    };
    let line = place.filter(|(file, _)| *file == name).map(|(_, line)| line);
    // A phone hides the column while it shows the run, and a hidden text cannot scroll.
    let key = format!("{name} {}", writing.shows_run);
    html! {
        <>
            <div class="go-files">{ for binary.sources.iter().map(|(name, _)| tab(name)) }</div>
            <div class="code-box"><Source {key} {name} {text} {line} /></div>
        </>
    }
}

/// Offers the checks of the log to a Raft that does not show its log.
fn log_advice(writing: &Writing, run: &Run, language: Language) -> Html {
    let is_checked = run.scene.checks.iter().any(|it| it.check.name() == Check::LogSafe.name());
    let summary = tr!(language, "The log is not checked. One method adds that.");
    let gain = tr!(
        language,
        "With it, the picture shows each log, and a run fails as soon as a committed entry could \
         be lost. List the entries from index 1 on, and take no lock."
    );
    html! {
        if writing.challenge == Challenge::RaftStore && !is_checked {
            <details class="go-advice">
                <summary>{ summary }</summary>
                <p>{ gain }</p>
                <pre>{ LOG_METHOD }</pre>
            </details>
        }
    }
}
