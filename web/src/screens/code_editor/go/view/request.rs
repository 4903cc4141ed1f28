//! Draws the screen that asks for a Go program's file.

use yew::prelude::*;

use crate::screens::code_editor::go::update::hash_in;
use crate::screens::code_editor::go::view::{Page, chooser, short};
use crate::screens::code_editor::go::{Binary, Problem, State};
use crate::screens::code_editor::{self, list, words};
use crate::shared::words::{Language, say, tr};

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
