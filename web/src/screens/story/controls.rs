//! A story's use of the player.

use yew::prelude::*;

use crate::player::playback::controls::{Player, Press};
use crate::player::playback::speed;
use crate::screens::story::{Action, Telling};
use crate::shared::run::Run;
use crate::shared::run::embed::{Control, shows};
use crate::shared::ui::Page;

/// Draws the player. With reduced motion nothing is animated, so it has only the time.
pub(crate) fn player(telling: &Telling, run: &Run, page: &Page<Action>) -> Html {
    if run.window.reduced_motion {
        return Player::default().draw(run, page);
    }
    let is_playing = Some(run.player.is_moving());
    let press = Press::Custom(play_action(telling, run).map(|action| page.on(action)));
    Player { is_playing, press, speed: tempo(run, page), ..Player::default() }.draw(run, page)
}

/// Returns the action of Play or Pause. It never skips a question or leaves the story.
pub(crate) fn play_action(telling: &Telling, run: &Run) -> Option<Action> {
    if run.player.way().is_some() {
        return Some(Action::Halt);
    }
    let is_past_steps = telling.steps(run).last().is_some_and(|last| last.at <= run.scene.moment);
    let waits = telling.asked(run).is_some() || is_past_steps && !telling.is_left(run);
    (!waits && shows(run.window.embed, Control::Step)).then_some(Action::Next)
}

/// Draws the menu of the speed.
pub(crate) fn tempo(run: &Run, page: &Page<Action>) -> Html {
    speed::of_story(page.language, run.player.tempo(), &page.dispatch.reform(Action::Tempo))
}
