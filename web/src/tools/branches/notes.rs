//! The list of a run's notes in the side panel, and their flags on the ruler.

use lockstep_core::scenario::Caption;
use yew::prelude::*;

use crate::player::timeline::Frame;
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, icon_button, paths};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, Text, text, tr};
use crate::tools::branches::Action;

/// The star of a flag, centred on the ruler below its labels.
const STAR: &str = "M0 8l2 4.2 4.6.5-3.4 3.2.9 4.6L0 18.2l-4.1 2.3.9-4.6-3.4-3.2 4.6-.5z";

fn small(page: &Page<Action>, word: Text, picture: &'static str, action: Action) -> Html {
    icon_button(page, page.language.translate(word), picture, action)
}

/// Returns a note's text, or its question if it has no text.
fn text(note: &Caption, language: Language) -> &str {
    let said = language.caption(&note.english, &note.indonesian);
    match &note.ask {
        Some(question) if said.is_empty() => {
            question.written().map_or("?", |one| language.text(one))
        }
        _ => said,
    }
}

/// Draws the buttons that go from one note to the next, if there are any.
pub(crate) fn walk(run: &Run, page: &Page<Action>) -> Html {
    html! {
        <span class="walk">
            if !run.captions.is_empty() {
                { small(page, text!("Previous note"), paths::PREVIOUS, Action::Previous) }
                { small(page, text!("Next note"), paths::NEXT, Action::Next) }
            }
        </span>
    }
}

/// Draws the list of notes, with the buttons that add one and step through them.
pub(crate) fn panel(run: &Run, page: &Page<Action>) -> Html {
    html! {
        <div id="notes" class="note-list">
            <div class="note-tools">
                <button class="button" onclick={page.on::<MouseEvent>(Action::Write)}>
                    { icon(paths::EDIT) }
                    { tr!(page.language, "Write a note") }
                </button>
                { walk(run, page) }
            </div>
            { list(run, page) }
        </div>
    }
}

/// Draws a flag on the ruler for each note on the current branch. A press on a flag jumps to the
/// note, and does not propagate to the lanes.
pub(crate) fn flags(run: &Run, page: &Page<Action>, frame: &Frame) -> Vec<Html> {
    let told = run.told_on(run.session.current_branch());
    let here = run.captions.iter().enumerate().filter(|(_, note)| {
        frame.shows(note.at.time_us) && told.iter().any(|told| std::ptr::eq(*told, *note))
    });
    here.map(|(nth, note)| {
        let x = tenths(frame.x(note.at.time_us));
        let go = page.on(Action::GoTo(nth));
        let press = Callback::from(move |event: PointerEvent| {
            event.stop_propagation();
            go.emit(());
        });
        html! {
            <g
                key={nth}
                class="flag"
                onpointerdown={press}
                transform={format!("translate({x} 0)")}
            >
                <title>{ text(note, page.language).to_owned() }</title>
                <rect class="hit" x="-12" y="-4" width="24" height="24" />
                <path d={STAR} />
            </g>
        }
    })
    .collect()
}

fn list(run: &Run, page: &Page<Action>) -> Html {
    let names = run.branch_names(page.language);
    let item = |(nth, note): (usize, &Caption)| {
        let branch = names.get(note.branch).copied().unwrap_or_default();
        let place = format!("{branch} · {} s", page.language.seconds(note.at.time_us));
        html! {
            <li key={nth}>
                <button
                    class="go"
                    onclick={page.on::<MouseEvent>(Action::GoTo(nth))}
                >
                    <span class="when">{ place }</span>
                    { text(note, page.language) }
                </button>
                { small(page, text!("Edit", context = "a note"), paths::EDIT, Action::Edit(nth)) }
                { small(page, text!("Delete"), paths::CLOSE, Action::Drop(nth)) }
            </li>
        }
    };
    if run.captions.is_empty() {
        return html! { <p class="nothing">{ tr!(
            page.language,
            "A note bookmarks a moment with your comment. Shared links include notes.",
        ) }</p> };
    }
    html! { <ul>{ for run.captions.iter().enumerate().map(item) }</ul> }
}
