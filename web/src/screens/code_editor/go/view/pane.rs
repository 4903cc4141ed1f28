//! Draws the column beside a Go program's run.

use lockstep_core::labs::code::{Challenge, Check, Part};
use yew::prelude::*;

use crate::screens::code_editor::go::view::source::{Source, place};
use crate::screens::code_editor::go::view::{Page, chooser, manual, parts, short};
use crate::screens::code_editor::go::{Action, Binary};
use crate::screens::code_editor::view::{Additions, button, drawers, head, toggle};
use crate::screens::code_editor::{self, Drawer, Writing, list, words};
use crate::shared::run::Run;
use crate::shared::ui::dropdown::Dropdown;
use crate::shared::words::{Language, tr};

/// The method that switches the checks of the log on.
const LOG_METHOD: &str = "\
func (rf *Raft) LockstepLog(entry func(int, interface{})) (int, int) {
\tfor _, e := range rf.log[1:] {
\t\tentry(e.Term, e.Command)
\t}
\treturn rf.commitIndex, rf.lastIncludedIndex
}";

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
            { parts::row(writing, page) }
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
                    { manual(language, "button") }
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
    let is_elections = Part::of(run.session.config()) == Some(Part::A);
    let summary =
        tr!(language, "Optional: one more method shows each log, and finds its bugs sooner.");
    let gain = tr!(
        language,
        "With it, the picture shows each log, and a run fails as soon as a committed entry could \
         be lost. List the entries after your snapshot, and take no lock. Return the commit index \
         and the snapshot's last index, or 0."
    );
    html! {
        if writing.challenge == Challenge::RaftStore && !is_checked && !is_elections {
            <details class="go-advice">
                <summary>{ summary }</summary>
                <p>{ gain }</p>
                <pre>{ LOG_METHOD }</pre>
            </details>
        }
    }
}
