//! A story's playback controls: speed, replay and pause.

use yew::prelude::*;

use crate::screens::story::{Action, Telling};
use crate::shared::run::Run;
use crate::shared::run::speed::Tempo;
use crate::shared::ui::Page;
use crate::shared::ui::icons::{icon, paths};
use crate::shared::words::text;

/// Draws the three buttons. One that does not apply keeps its space, so that the layout is stable.
/// With reduced motion nothing is animated, so there are no controls.
pub(crate) fn row(telling: &Telling, run: &Run, page: &Page<Action>) -> Html {
    if telling.is_home || run.window.reduced_motion {
        return Html::default();
    }
    let tempo = run.player.tempo;
    let next = if tempo == Tempo::Quarter { Tempo::Usual } else { tempo.slower() };
    let (halt, picture) = match telling.is_moving() {
        true => (text!("Stop", context = "button in a story"), paths::PAUSE),
        false => (text!("Go on"), paths::PLAY),
    };
    let button = |label: String, is_of_use: bool, action: Action, content: Html| {
        html! {
            <button
                class={classes!("icon-button", (!is_of_use).then_some("spare"))}
                aria-label={label.clone()}
                title={label}
                onclick={page.on::<MouseEvent>(action)}
            >
                { content }
            </button>
        }
    };
    let word = |word| page.language.translate(word).to_owned();
    html! {
        <div class="tempo">
            { button(
                page.language.tempo(tempo),
                true,
                Action::Tempo(next),
                html! { tempo.text() },
            ) }
            { button(
                word(text!("Once more")),
                telling.way_behind(run).is_some(),
                Action::Again,
                icon(paths::AGAIN),
            ) }
            { button(word(halt), telling.is_on_its_way(), Action::Halt, icon(picture)) }
        </div>
    }
}
