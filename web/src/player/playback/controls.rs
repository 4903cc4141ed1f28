//! The one player of stories, the demo, the laboratory, exercises and embedded pages.
//!
//! Its order is Play, the buttons for single events, and the time with the speed. By hand, "Deliver
//! all" replaces the time. A screen says which parts apply, and puts them into the
//! [bar](crate::player::bar).

use lockstep_core::sim::time::Moment;
use yew::prelude::*;

use crate::shared::run::embed::{Control, shows};
use crate::shared::run::{Action, Play, Run};
use crate::shared::ui::icons::{icon, paths};
use crate::shared::ui::{Page, sending};
use crate::shared::words::number::{grouped, rest_of_seconds};
use crate::shared::words::{Language, tr};

/// The parts of the player that a screen has.
#[derive(Debug, Default)]
pub(crate) struct Player {
    /// Whether the run plays, or `None` if it cannot be played.
    pub(crate) is_playing: Option<bool>,
    pub(crate) press: Press,
    pub(crate) steps: Steps,
    /// The [menu of the speed](super::speed).
    pub(crate) speed: Html,
    /// The handler of "Deliver all", if the run is led by hand.
    pub(crate) deliver: Option<Callback<MouseEvent>>,
}

/// The effect of pressing Play or Pause.
#[derive(Debug, Default)]
pub(crate) enum Press {
    /// The same as that of the space bar.
    #[default]
    Toggle,
    /// The screen's handler, or `None` if the button is disabled.
    Custom(Option<Callback<MouseEvent>>),
}

/// The buttons after Play.
#[derive(Debug, Default)]
pub(crate) enum Steps {
    #[default]
    None,
    /// One event back, and one forward.
    Events,
    /// The previous and the next change of the picture, with their handlers.
    Changes([Callback<MouseEvent>; 2]),
}

impl Player {
    /// Creates the player of a run that is watched event by event.
    pub(crate) const fn of_events(run: &Run, speed: Html) -> Self {
        Self {
            is_playing: Some(run.player.is_playing()),
            press: Press::Toggle,
            steps: Steps::Events,
            speed,
            deliver: None,
        }
    }

    /// Draws the parts that an embedded page's controls allow.
    pub(crate) fn draw<A>(self, run: &Run, page: &Page<A>) -> Html {
        self.parts(run, page.language, &page.run)
    }

    /// Does the work of `draw`. It is not generic, so the program has it once.
    fn parts(self, run: &Run, language: Language, act: &Callback<Action>) -> Html {
        let has = |control| shows(run.window.embed, control);
        let send = |play| Some(sending(act, Action::Play(play)));
        let mut buttons = Vec::new();
        if let Some(is_playing) = self.is_playing.filter(|_| has(Control::Play)) {
            let (label, picture) = match is_playing {
                true => (tr!(language, "Pause"), paths::PAUSE),
                false => (tr!(language, "Play"), paths::PLAY),
            };
            let onclick = match self.press {
                Press::Toggle => send(Play::Toggle),
                Press::Custom(onclick) => onclick,
            };
            buttons.push(button("play", label, picture, onclick.is_some(), onclick));
        }
        let mut step = |label, picture, applies, onclick| {
            buttons.push(button("icon-button", label, picture, applies, onclick));
        };
        match self.steps {
            Steps::Events if has(Control::Step) => {
                let has_past = run.scene.moment != Moment::START;
                step(tr!(language, "One event back"), paths::BACK, has_past, send(Play::Step(-1)));
                step(tr!(language, "One event forward"), paths::FORWARD, true, send(Play::Step(1)));
            }
            Steps::Changes([back, forward]) => {
                let has_past = run.scene.moment != Moment::START;
                step(tr!(language, "Previous change"), paths::BACK, has_past, Some(back));
                step(tr!(language, "Next change"), paths::FORWARD, true, Some(forward));
            }
            _ => {}
        }
        html! {
            <>
                <div class="play-buttons">{ for buttons }</div>
                if let Some(onclick) = self.deliver.filter(|_| has(Control::Act)) {
                    { deliver_all(run, language, onclick) }
                } else {
                    <div class="pace">
                        { clock(run, language) }
                        if has(Control::Speed) {
                            { self.speed }
                        }
                    </div>
                }
            </>
        }
    }
}

fn button(
    class: &'static str,
    label: &'static str,
    picture: &'static str,
    applies: bool,
    onclick: Option<Callback<MouseEvent>>,
) -> Html {
    let is_disabled = (!applies).to_string();
    html! {
        <button {class} aria-label={label} title={label} aria-disabled={is_disabled} {onclick}>
            { icon(picture) }
        </button>
    }
}

/// Draws the time of the run. An embedded page has no details, so it adds microseconds and steps.
fn clock(run: &Run, language: Language) -> Html {
    let (time_us, is_exact) = (run.scene.moment.time_us, run.window.embed.is_some());
    html! {
        <>
            <span class="time">
                { language.seconds(time_us) }
                if is_exact {
                    <small>{ rest_of_seconds(time_us) }</small>
                }
                { " s" }
            </span>
            if is_exact {
                <span class="steps">
                    { format!("{} {}", tr!(language, "step"), grouped(run.scene.steps())) }
                </span>
            }
        </>
    }
}

/// Draws the button that delivers all waiting messages.
fn deliver_all(run: &Run, language: Language, onclick: Callback<MouseEvent>) -> Html {
    let (count, all) = (run.session.waiting().len(), tr!(language, "Deliver all"));
    let label = match count {
        0 => all.to_owned(),
        1 => tr!(language, "Deliver").to_owned(),
        _ => format!("{all} {count}"),
    };
    html! {
        <button class="primary deliver-all" aria-disabled={(count == 0).to_string()} {onclick}>
            { label }
        </button>
    }
}
