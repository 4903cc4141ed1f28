//! The bottom bar: the player, Undo, the moves left, and Check.

use lockstep_core::scenario::exercise::MAX_MOVES;
use yew::prelude::*;

use super::{CHECK, attempts, button, hand_in};
use crate::player::playback::controls::{Player, Steps};
use crate::player::playback::speed;
use crate::player::timeline::Frame;
use crate::player::timeline::frame::RULER;
use crate::screens::exercise::{Action, Solving, Stage, words};
use crate::shared::geometry::Form;
use crate::shared::run::{self, Play, Run};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon_button, paths};
use crate::shared::words::number::tenths;
use crate::shared::words::{Language, say, tr};
use crate::tools::by_hand;
use crate::tools::moves;

/// A step in time that is finer than a finger, and coarser than one event.
const NUDGE_MS: i64 = 10;

/// The bar's connections to other features.
#[derive(Debug)]
pub(crate) struct Controls {
    /// The folded timeline, unless the exercise is played by hand.
    pub(crate) line: Option<Html>,
    pub(crate) hand: Page<by_hand::Action>,
    pub(crate) undoing: Page<moves::Action>,
    /// The button that leads a lecturer back to her table.
    pub(crate) way_back: Html,
}

/// Draws the bar.
pub(super) fn bar(solving: &Solving, run: &Run, page: &Page<Action>, controls: Controls) -> Html {
    let Controls { line, hand, undoing, way_back } = controls;
    let can = (!solving.moves.is_empty(), solving.history.can_redo());
    html! {
        <div class="timeline folded">
            <div class="transport">
                if let Some(line) = line {
                    { player(run, page) }
                    <div class="line-box">{ line }</div>
                } else if !solving.is_reading() {
                    { deliver(solving, run, page, &hand) }
                    <div class="line-box">{ attempts::strip(solving, run, page) }</div>
                }
                <div class="exercise-actions">
                    if solving.is_reading() {
                        { walk(solving, run, page) }
                        { way_back }
                    } else {
                        { moves::view::buttons(can, &undoing) }
                        { moves_left(solving, page.language) }
                        { check(solving, run, page) }
                    }
                </div>
            </div>
        </div>
    }
}

/// Draws the pale part of the timeline, which comes before the earliest move.
pub(crate) fn too_early(solving: &Solving, frame: &Frame) -> Html {
    let x = frame.x(solving.assignment.exercise().allow.from_us);
    let width = tenths(x.max(0.0).min(f64::from(frame.width)));
    let height = (frame.bottom() - RULER).to_string();
    html! { <rect class="too-early" y={RULER.to_string()} {width} {height} /> }
}

/// Draws the player. The menu of the speed has single events, and on a phone also the nudges.
fn player(run: &Run, page: &Page<Action>) -> Html {
    let language = page.language;
    let key = |label: &str, play| {
        let onclick = page.act::<MouseEvent>(run::Action::Play(play));
        html! { <button class="button" {onclick}>{ label }</button> }
    };
    let nudge = |by_ms: i64| key(&format!("{by_ms:+} ms"), Play::SeekBy(by_ms * 1_000));
    let mut nudges =
        Some(html! { <div class="nudges">{ nudge(-NUDGE_MS) }{ nudge(NUDGE_MS) }</div> });
    let more = html! {
        <div class="nudges">
            { key(tr!(language, "One event back"), Play::Step(-1)) }
            { key(tr!(language, "One event forward"), Play::Step(1)) }
        </div>
    };
    let more = nudges.take_if(|_| run.window.form == Form::Narrow).into_iter().chain([more]);
    let speed = speed::of_run(language, run.player.speed(), &page.run, more.collect());
    let steps =
        Steps::Changes([false, true].map(|is_forward| page.on(Action::Step { is_forward })));
    let player = Player { steps, ..Player::of_events(run, speed) }.draw(run, page);
    html! { <>{ player }{ for nudges }</> }
}

/// Draws the buttons that step through the moves of a hand-in.
fn walk(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let (language, count) = (page.language, solving.taps.len());
    let number = solving.moves_before(run.scene.moment);
    let (previous, next) = (tr!(language, "Previous move"), tr!(language, "Next move"));
    let start = Action::GoTo(solving.moves.first().map_or(run.scene.moment, |(at, _)| *at));
    let back = number.checked_sub(2).map_or(start, Action::ShowMove);
    let on =
        if number < count { Action::ShowMove(number) } else { Action::GoTo(solving.result_moment) };
    html! {
        <div class="move-walk">
            { icon_button(page, previous, paths::PREVIOUS, back) }
            <b role="status">{ say!(language, "Move {number} of {count}") }</b>
            { icon_button(page, next, paths::NEXT, on) }
        </div>
    }
}

fn moves_left(solving: &Solving, language: Language) -> Html {
    let (left, all) = (solving.moves_left(), solving.assignment.exercise().allow.max_moves);
    let moves = words::moves(language, left);
    // Translators: {moves} is a phrase such as "2 moves".
    let text = say!(language, "{moves} left");
    let dot = |index: u8| {
        html! { <i key={index} class={classes!((usize::from(index) >= left).then_some("used"))} /> }
    };
    html! {
        <div class="moves-left">
            <b role="status">{ text }</b>
            if all <= MAX_MOVES {
                <span aria-hidden="true">{ for (0..all).map(dot) }</span>
            }
        </div>
    }
}

/// Draws "Deliver all" while a tap can be made, or the way back to the moment for one.
fn deliver(
    solving: &Solving,
    run: &Run,
    page: &Page<Action>,
    hand: &Page<by_hand::Action>,
) -> Html {
    match solving.tap_moment {
        _ if solving.takes_taps(run.scene.moment) => {
            let deliver = Some(hand.click(|| by_hand::Action::DeliverAll));
            Player { deliver, ..Player::default() }.draw(run, page)
        }
        Some(last) if last != run.scene.moment => {
            let label = tr!(page.language, "Back to your last tap");
            button(page, "button last-tap", label, Action::GoTo(last))
        }
        _ => Html::default(),
    }
}

/// Draws Check, which leads on to handing in once the goal is reached.
fn check(solving: &Solving, run: &Run, page: &Page<Action>) -> Html {
    let is_reached = solving.is_reached() && !run.player.plays_to_verdict();
    let is_open = solving.stage == Stage::Reason;
    let (label, action) = match is_reached {
        true => (hand_in::label(solving, page), Action::HandingIn(!is_open)),
        false => (tr!(page.language, "Check", context = "verb: check the moves"), Action::Check),
    };
    html! {
        <button
            id={CHECK}
            class={classes!("primary", "exercise-check", is_open.then_some("quiet"))}
            aria-expanded={is_reached.then(|| is_open.to_string())}
            onclick={page.on::<MouseEvent>(action)}
        >
            { label }
        </button>
    }
}
