//! Playback on the page, with breakpoints, a story's own pace and the notices about them.

use lockstep_core::lab::Choice;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice, Preferences};
use crate::app::parts::lazy_ui;
use crate::app::update::say;
use crate::player::playback::update as playback;
use crate::screens::story::update as story;
use crate::shared::run::Play;
use crate::shared::run::player::TIMERS_FRAME_MS;
use crate::tools::search::Finding;

/// Advances the run by one animation frame.
pub(crate) fn frame(model: &mut Model, now_ms: f64) {
    if model.run.session.is_travelling() {
        playback::go_on(&mut model.run, now_ms);
    } else if model.run.player.way().is_some() {
        let step = playback::advance_on_way(&mut model.run, now_ms);
        if let Some((telling, step)) = model.story.as_ref().zip(step) {
            story::set_out(telling, &mut model.run, step);
        }
    } else if model.run.player.is_playing() {
        match lazy_ui() {
            Some(lazy_ui) => lazy_ui.advance(model, now_ms),
            None => playback::advance(&mut model.run, now_ms, |_, to_us| {
                Goal::Moment(Moment::after(to_us))
            }),
        }
    }
}

pub(crate) fn play(model: &mut Model, play: Play) -> Vec<Effect> {
    let is_choice = matches!(play, Play::Prefer(_) | Play::Faster(_));
    let leaves = !is_choice && !matches!(play, Play::Stop | Play::Speed(_));
    let tells = matches!(
        model.notice,
        Some(Notice::Search(Finding::Found(_) | Finding::Reached(_) | Finding::Stopped(..)))
    );
    if leaves && tells {
        model.notice = None;
    }
    match playback::update(&mut model.run, play) {
        Ok(()) if is_choice => {
            prefer(model, Preferences { speed: model.run.player.speed(), ..model.preferences })
        }
        Ok(()) => Vec::new(),
        Err(reason) => say(model, Notice::CannotDo(reason)),
    }
}

/// Stores the preferences with a speed that the user has chosen, unless the page is embedded.
pub(crate) fn prefer(model: &mut Model, preferences: Preferences) -> Vec<Effect> {
    if model.run.window.embed.is_some() {
        return Vec::new();
    }
    model.preferences = preferences;
    vec![Effect::Prefer(preferences, model.theme())]
}

/// Requests the next frame for a moving run, and reports a run that has reached a limit.
pub(crate) fn keep_going(model: &mut Model, effects: &mut Vec<Effect>) {
    if let Some(problem) = model.run.player.take_limit() {
        model.notice = Some(Notice::AtLimit(problem));
    }
    warn_of_ignored(model);
    let is_asked = |effect: &Effect| matches!(effect, Effect::NextFrame | Effect::LaterFrame(_));
    if !model.is_moving() || effects.iter().any(is_asked) {
        return;
    }
    // While only timers run, CSS animates them between frames, once the first has been drawn.
    let player = &model.run.player;
    effects.push(match player.runs_timers() && player.last_frame_ms().is_some() {
        true => Effect::LaterFrame(TIMERS_FRAME_MS),
        false => Effect::NextFrame,
    });
}

/// Shows the first choice without effect that the run has passed since the last warning. A story
/// explains such a choice in its caption.
fn warn_of_ignored(model: &mut Model) {
    let (ignored, warned) = (model.run.session.ignored(), &mut model.run.warned);
    if model.notice.is_none()
        && model.story.is_none()
        && let Some(first) = ignored.get(*warned)
    {
        // The answer to an instruction gives the server's reason, which the notice does not know.
        let is_answered = matches!(first.choice, Choice::Instruct { .. })
            && model.run.last_move.as_ref().is_some_and(|it| it.choices.contains(&first.choice));
        model.notice = (!is_answered).then(|| Notice::Ignored(first.clone()));
        *warned = ignored.len();
    }
}
