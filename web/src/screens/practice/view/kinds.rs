//! The kinds of problems. A student opens one, and a lecturer ticks some for homework.

use lockstep_core::problems::{Kind, Request};
use yew::prelude::*;

use crate::screens::catalogue::progress::Progress;
use crate::screens::practice::{Action, Selection};
use crate::shared::ui::Page;
use crate::shared::words::{plural, say, tr};

/// The sizes of a set that are offered.
const COUNTS: [u8; 3] = [5, 10, 20];

pub(super) fn list(ticked: &[Kind], progress: &Progress, page: &Page<Action>) -> Html {
    let language = page.language;
    let row = |kind: Kind| {
        let title = language.translate_marked(kind.title());
        let (class, standing) = match progress.was_problem_right(kind) {
            Some(true) => ("is-right", "✓"),
            Some(false) => ("is-wrong", "✕"),
            None => ("", ""),
        };
        html! {
            <li key={kind.name()} {class}>
                <button
                    class="list-tick"
                    role="checkbox"
                    aria-checked={ticked.contains(&kind).to_string()}
                    aria-label={say!(language, "Assign: {title}")}
                    onclick={page.on::<MouseEvent>(Action::Tick(kind))}
                />
                <a href={format!("#{}", Request { kinds: vec![kind], seed: None })}>
                    <small>{ language.lab(kind.lab()) }</small>{ " " }{ title }
                </a>
                <b>{ standing }</b>
            </li>
        }
    };
    let assign = |count: u8| {
        let onclick = page.once(Action::Start(Selection::Set(count)));
        html! {
            <button key={count} class="button" disabled={ticked.is_empty()} {onclick}>
                { plural!(language, count, "{count} problem", "{count} problems") }
            </button>
        }
    };
    let label = tr!(language, "For lecturers: tick some kinds, and add homework to your list.");
    html! {
        <section class="practice-kinds">
            <h3>{ tr!(language, "Problems by kind") }</h3>
            <ul>{ for Kind::ALL.into_iter().map(row) }</ul>
            <p>{ label }</p>
            <div class="practice-ways" role="group" aria-label={label}>
                { for COUNTS.map(assign) }
            </div>
        </section>
    }
}
