//! The controls of playback: play, step, time and speed, and whether the replay matched.

use lockstep_core::sim::time::Moment;
use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::shared::run::embed::{Control, shows};
use crate::shared::run::speed::Speed;
use crate::shared::run::{Action, Play, Replay, Run};
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::number::{digest, grouped, rest_of_seconds};
use crate::shared::words::{text, tr};

/// Draws Play, and the buttons for one event back and forward.
pub(crate) fn buttons<A>(run: &Run, page: &Page<A>) -> Html {
    let at_start = run.scene.moment == Moment::START;
    let playing = run.player.playing;
    let (play, picture) =
        if playing { (text!("Pause"), paths::PAUSE) } else { (text!("Play"), paths::PLAY) };
    let step = |word, picture, events: i64, disabled: bool| {
        html! {
            <button
                class="icon-button"
                aria-label={page.language.translate(word)}
                title={page.language.translate(word)}
                aria-disabled={disabled.to_string()}
                onclick={page.act::<MouseEvent>(Action::Play(Play::Step(events)))}
            >
                { icon(picture) }
            </button>
        }
    };
    html! {
        <div class="play-buttons">
            if shows(run.window.embed, Control::Play) {
                <button
                    class="play"
                    aria-label={page.language.translate(play)}
                    title={page.language.translate(play)}
                    onclick={page.act::<MouseEvent>(Action::Play(Play::Toggle))}
                >
                    { icon(picture) }
                </button>
            }
            if shows(run.window.embed, Control::Step) {
                { step(text!("One event back"), paths::BACK, -1, at_start) }
                { step(text!("One event forward"), paths::FORWARD, 1, false) }
            }
        </div>
    }
}

/// Draws the time of the run to the microsecond, and how many steps it took.
pub(crate) fn clock<A>(run: &Run, page: &Page<A>) -> Html {
    let (time_us, steps) = (run.scene.moment.time_us, run.scene.steps());
    html! {
        <div class="clock">
            <span class="time">
                { page.language.seconds(time_us) }
                <small>{ rest_of_seconds(time_us) }</small>
                { " s" }
            </span>
            <span class="steps">
                { format!("{} {}", tr!(page.language, "step"), grouped(steps)) }
            </span>
        </div>
    }
}

/// Draws the speed on a logarithmic scale, if the page has that control.
pub(crate) fn speed_slider<A>(run: &Run, page: &Page<A>) -> Html {
    if !shows(run.window.embed, Control::Speed) {
        return Html::default();
    }
    let (act, speed) = (page.run.clone(), run.player.speed);
    let oninput = Callback::from(move |event: InputEvent| {
        let input = event.target_dyn_into::<HtmlInputElement>();
        if let Some(stop) = input.and_then(|input| input.value().parse().ok()) {
            act.emit(Action::Play(Play::Speed(Speed::new(stop))));
        }
    });
    html! {
        <label class="speed">
            <span>{ tr!(page.language, "Speed") }</span>
            <input
                type="range"
                min="0"
                max={Speed::LAST.to_string()}
                value={speed.stop().to_string()}
                aria-valuetext={page.language.decimal(&speed.text())}
                {oninput}
            />
            <output>{ page.language.decimal(&speed.text()) }</output>
        </label>
    }
}

/// Says whether the replay matches the digest in its link.
pub(crate) fn replay_state<A>(run: &Run, page: &Page<A>) -> Html {
    let travelling = run.session.is_travelling() && !run.player.playing && !run.player.is_held;
    let short = |value| digest(value)[..4].to_owned();
    let (class, text) = match run.replay {
        Replay::Underway { .. } => ("underway", tr!(page.language, "Replaying…").to_owned()),
        _ if travelling => ("underway", tr!(page.language, "Replaying…").to_owned()),
        Replay::Unclaimed => ("own", String::new()),
        Replay::Verified(value) => {
            ("verified", format!("✓ {} #{}", tr!(page.language, "Replay verified"), short(value)))
        }
        Replay::Differs { expected, found } => {
            let word = tr!(page.language, "Replay differs");
            ("differs", format!("✕ {word} #{} ≠ #{}", short(found), short(expected)))
        }
        Replay::OtherEngine => {
            ("differs", format!("! {}", tr!(page.language, "Made by another engine version")))
        }
    };
    html! { <p class={classes!("replay", class)} role="status">{ text }</p> }
}
