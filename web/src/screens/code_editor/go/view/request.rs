//! Draws the screen that asks for a Go program's file.

use yew::prelude::*;

use crate::screens::code_editor::go::update::hash_in;
use crate::screens::code_editor::go::view::{Page, chooser, manual, sample, short};
use crate::screens::code_editor::go::{Binary, Problem, State};
use crate::screens::code_editor::{self, list, words};
use crate::shared::words::{Language, say, tr};

/// The address of Lockstep's repository, or empty.
const REPOSITORY: &str = env!("CARGO_PKG_REPOSITORY");

/// Draws the screen that asks for the program of `link`, or for any.
pub(crate) fn request(state: Option<&State>, link: &str, page: &Page, notice: Html) -> Html {
    let language = page.language;
    let arriving = state.and_then(|state| state.arriving.as_ref());
    let status = arriving.map(|Binary { name, .. }| say!(language, "Opening {name} …"));
    let refused = state.and_then(|state| state.refused.as_ref());
    let refused = refused.map(|(name, it)| language.with_label(name, &problem(language, it)));
    let hash = hash_in(link);
    let reason = hash.as_ref().map_or_else(|| steps(language), |it| awaited(language, short(it)));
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
                if hash.is_none() {
                    { further(language) }
                }
            </div>
            { notice }
        </main>
    }
}

fn steps(language: Language) -> Html {
    let build = tr!(
        language,
        "Build your solution, with Go 1.24 or later. This writes raft.wasm, and changes none of \
         your files."
    );
    let test = tr!(
        language,
        "Open raft.wasm here. The lab is tested part by part, so elections are enough to begin."
    );
    html! {
        <>
            <h2>{ list::go_title(language) }</h2>
            <p>{ list::go_goal(language) }</p>
            <ol>
                <li>{ installation(language, REPOSITORY) }</li>
                <li>{ build }<pre>{ "lockstep go 6.5840/ --build-only" }</pre></li>
                <li>{ test }</li>
            </ol>
        </>
    }
}

/// Says how to get the command line. Only a `repository` has releases.
fn installation(language: Language, repository: &str) -> Html {
    let repository = repository.trim_end_matches('/').trim_end_matches(".git");
    if repository.is_empty() {
        let compile = tr!(
            language,
            "Get Lockstep's command line. If you have a release's archive, unpack it and put \
             lockstep on your PATH: it needs no Rust. Otherwise run this in Lockstep's source:"
        );
        let command = "cargo install --locked --path core --features cli";
        return html! { <>{ compile }<pre>{ command }</pre></> };
    }
    let unpack = tr!(language, "Unpack it, and put lockstep on your PATH. It needs no Rust.");
    html! {
        <>
            <a href={format!("{repository}/releases/latest")}>
                { tr!(language, "Download Lockstep's command line") }
            </a>
            <br />
            { unpack }
        </>
    }
}

/// Draws what follows the steps: the manual, the limits of the offer, and a sample.
fn further(language: Language) -> Html {
    let others = tr!(
        language,
        "Another node in Go must speak the messages of one of Lockstep's challenges. Maelstrom's \
         workloads, such as those of Gossip Glomers, are not offered."
    );
    html! {
        <>
            { sample::sample(language) }
            <p>{ manual(language, "") }</p>
            <p>{ others }</p>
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_released_binary_comes_first_once_there_is_a_repository() {
        let drawn = |repository| format!("{:?}", installation(Language::ENGLISH, repository));
        let released = drawn("https://example.org/lockstep.git/");
        assert!(released.contains("https://example.org/lockstep/releases/latest"), "{released}");
        assert!(!released.contains("cargo") && drawn("").contains("cargo install"));
    }
}
