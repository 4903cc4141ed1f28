//! The record of an attempt: its findings, moves and explanation, and those that are set aside.

use lockstep_core::lab::Choice;
use yew::prelude::*;

use super::{button, hand_in, sentence};
use crate::screens::exercise::stored::{Entry, Work};
use crate::screens::exercise::{Action, Solving, words};
use crate::shared::run::Run;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::words::{Language, say, tr};
use crate::tools::moves;

/// Draws the record, for the student or for a reader of the hand-in.
pub(super) fn record(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let (language, tries) = (page.language, solving.own.tries);
    let finding = |(index, finding): (usize, String)| {
        let line = solving.goal_line(language, index);
        html! { <li key={index}><b>{ line }</b>{ " " }{ finding }</li> }
    };
    let findings =
        html! { <ul class="findings">{ for unmet(solving, language).map(finding) }</ul> };
    let reason = html! {
        if !solving.own.reason.is_empty() {
            <blockquote><bdi>{ &solving.own.reason }</bdi></blockquote>
        }
    };
    if solving.is_reading() {
        return html! {
            <>
                { sentence::verdict(solving, page) }
                { findings }
                { reason }
                if let Some(named) = solving.own.setting {
                    <p>{ words::setting(language, named) }</p>
                }
                <h3>{ tr!(language, "Moves", context = "in an exercise") }</h3>
                { list(solving, run, page) }
            </>
        };
    }
    let as_it_is = hand_in::label(solving, page);
    html! {
        <>
            { findings }
            <h3>{ tr!(language, "Your moves") }</h3>
            { list(solving, run, page) }
            { reason }
            <p class="goal-hint">
                { fewest(solving, language) }
                if !solving.own.student.is_empty() {
                    { " " }{ say!(language, "Checks: {tries} (stated in your link)") }
                }
            </p>
            { set_aside(solving, page) }
            <div class="exercise-buttons">
                if !solving.is_reached() {
                    { button(page, "button", as_it_is, Action::HandingIn(true)) }
                }
                { button(page, "button", tr!(language, "Close"), Action::ShowRecord(false)) }
            </div>
        </>
    }
}

/// Lists the goal's lines that the last check has found unmet, each with what the run showed.
pub(super) fn unmet(
    solving: &Solving,
    language: Language,
) -> impl Iterator<Item = (usize, String)> {
    let (config, goal) = (solving.assignment.config(), solving.assignment.goal());
    let findings = solving.verdict().into_iter().flat_map(|verdict| &verdict.lines).enumerate();
    findings
        .filter(|(_, finding)| !finding.is_met)
        .map(move |(index, it)| (index, words::finding(language, config, &goal[index], it)))
}

/// Names the length of the shortest known solution, if the exercise states it.
pub(super) fn fewest(solving: &Solving, language: Language) -> String {
    let Some(fewest) = solving.assignment.exercise().fewest_moves else { return String::new() };
    let fewest = words::moves(language, fewest.into());
    // Translators: {fewest} is a phrase such as "2 moves".
    say!(language, "Fewest known: {fewest}.")
}

/// Describes the move or tap with this index.
fn label(solving: &Solving, index: usize, language: Language) -> String {
    let (names, made) =
        (solving.assignment.config().names(), &solving.moves[solving.taps[index].clone()]);
    if !solving.is_by_hand() {
        return words::a_move(language, names, &made[0]);
    }
    let choices: Vec<_> = made.iter().map(|(_, choice)| choice.clone()).collect();
    moves::words::label(language, names, &choices)
}

/// Lists the moves. Each leads to its moment.
fn list(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let (language, is_timed) = (page.language, !solving.is_by_hand());
    let (can_change, past) =
        (is_timed && !solving.is_reading(), solving.moves_before(run.scene.moment));
    let remove = tr!(language, "Remove this move");
    let plays_on = tr!(
        language,
        "After a request, the run plays on until its messages have arrived. To act sooner, tap the \
         move."
    );
    let item = |index: usize| {
        let time_us = |index: usize| solving.moves[index].0.time_us;
        let twin = (0..index).find(|other| is_timed && time_us(*other) == time_us(index));
        let overlap = twin
            .map(|twin| twin + 1)
            .map(|number| say!(language, "At the same time as move {number}."));
        let current = (solving.is_reading() && index + 1 == past).then_some("step");
        let onclick = page.on::<MouseEvent>(Action::ShowMove(index));
        html! {
            <li key={index}>
                <button class="made-move" aria-current={current} {onclick}>
                    { label(solving, index, language) }
                    if let Some(overlap) = overlap {
                        <small>{ overlap }</small>
                    }
                </button>
                if can_change {
                    { icon_button(page, remove, paths::CLOSE, Action::Remove(index)) }
                }
            </li>
        }
    };
    let has_request = solving.moves.iter().any(|(_, it)| matches!(it, Choice::Operate { .. }));
    html! {
        <>
            <ol class="made-moves">{ for (0..solving.taps.len()).map(item) }</ol>
            if solving.moves.is_empty() {
                <p class="goal-hint">{ tr!(language, "No moves have been made.") }</p>
            } else if can_change && has_request && solving.moves_left() > 0 {
                <p class="goal-hint">{ plays_on }</p>
            }
        </>
    }
}

/// Lists the attempts that are set aside.
fn set_aside(solving: &Solving, page: &Page<Action>) -> Html {
    let (language, names) = (page.language, solving.assignment.config().names());
    let resume = tr!(language, "Continue this one");
    let discard = tr!(language, "Delete");
    let item = |(index, entry): (usize, &Entry)| {
        let Work { attempt, reason } = &entry.work;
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
    let all = &solving.kept.set_aside;
    html! {
        if !all.is_empty() {
            <h3>{ others(solving, language) }</h3>
            <ul class="other-attempts">{ for all.iter().enumerate().map(item) }</ul>
        }
    }
}

/// Returns the heading of the attempts that are set aside.
pub(super) fn others(solving: &Solving, language: Language) -> String {
    let count = solving.kept.set_aside.len();
    say!(language, "Other attempts ({count})")
}
