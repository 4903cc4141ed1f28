//! The student's moves, and the attempts that are set aside.

use std::ops::Range;

use lockstep_core::lab::{Choice, Timed};
use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use super::button;
use crate::screens::exercise::kept::Work;
use crate::screens::exercise::{Action, Note, Solving, words};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::words::{say, tr};
use crate::tools::moves;

/// Lists the moves. Each leads to its moment.
pub(super) fn moves(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, solving.assignment.config().names());
    if solving.tap_moment.is_some() {
        return taps(solving, page);
    }
    let title = tr!(language, "Your moves");
    let remove = tr!(language, "Remove this move");
    let plays_on = tr!(
        language,
        "After a request, the run plays on until its messages have arrived. To act sooner, tap the \
         move."
    );
    let item = |(index, timed): (usize, &Timed)| {
        let onclick = page.on::<MouseEvent>(Action::GoTo(Moment::after(timed.0.time_us)));
        let twin = solving.moves[..index].iter().position(|(at, _)| at.time_us == timed.0.time_us);
        let overlap = twin
            .map(|twin| twin + 1)
            .map(|number| say!(language, "At the same time as move {number}."));
        html! {
            <li key={index}>
                <button class="made-move" {onclick}>
                    { words::a_move(language, names, timed) }
                    if let Some(overlap) = overlap {
                        <small>{ overlap }</small>
                    }
                </button>
                { icon_button(page, remove, paths::CLOSE, Action::Remove(index)) }
            </li>
        }
    };
    let has_request = solving.moves.iter().any(|(_, it)| matches!(it, Choice::Operate { .. }));
    html! {
        if !solving.moves.is_empty() {
            <h3>{ title }</h3>
            <ol class="made-moves">{ for solving.moves.iter().enumerate().map(item) }</ol>
            if has_request && solving.moves_left() > 0 {
                <p class="goal-hint">{ plays_on }</p>
            }
        }
    }
}

/// Lists the taps of an exercise that is played by hand.
fn taps(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, solving.assignment.config().names());
    let item = |(index, tap): (usize, &Range<usize>)| {
        let choices: Vec<_> = solving.moves[tap.clone()].iter().map(|it| it.1.clone()).collect();
        html! { <li key={index}>{ moves::words::label(language, names, &choices) }</li> }
    };
    html! {
        if !solving.taps.is_empty() {
            <h3>{ tr!(language, "Your taps") }</h3>
            <ol class="made-taps">{ for solving.taps.iter().enumerate().map(item) }</ol>
        }
    }
}

/// Lists the attempts that are set aside, folded unless one has just been displaced.
pub(super) fn set_aside(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, solving.assignment.config().names());
    let resume = tr!(language, "Continue this one");
    let discard = tr!(language, "Delete");
    let item = |(index, Work { attempt, reason }): (usize, &Work)| {
        let moves = attempt.moves.iter().map(|timed| words::a_move(language, names, timed));
        let setting = attempt.setting.map(|named| words::setting(language, named));
        html! {
            <li key={index}>
                <p>{ moves.chain(setting).collect::<Vec<_>>().join("\n") }</p>
                if !reason.is_empty() {
                    <blockquote>{ reason }</blockquote>
                }
                <div class="exercise-buttons">
                    { button(page, "button", resume, Action::Resume(index)) }
                    { button(page, "button", discard, Action::Discard(index)) }
                </div>
            </li>
        }
    };
    let (all, count) = (&solving.kept.set_aside, solving.kept.set_aside.len());
    html! {
        if count > 0 {
            <details class="other-attempts" open={solving.note == Some(Note::SetAside)}>
                <summary>
                    { say!(language, "Other attempts ({count})") }
                </summary>
                <ul>{ for all.iter().enumerate().map(item) }</ul>
            </details>
        }
    }
}
