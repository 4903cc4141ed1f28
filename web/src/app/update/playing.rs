//! Playing, as the page does it: breakpoints stop it, a story has its own pace, and what was found
//! is told until one leaves.

use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::parts::lazy_ui;
use crate::app::update::say;
use crate::player::playback::update as playback;
use crate::screens::story::{Telling, update as story};
use crate::shared::run::{Play, Run};
use crate::tools::search::Finding;

/// The browser is about to draw.
pub(crate) fn frame(model: &mut Model, now_ms: f64) {
    if model.run.session.is_travelling() {
        playback::go_on(&mut model.run, now_ms);
    } else if let Some(telling) = &mut model.story
        && telling.way.is_some()
    {
        story::advance(telling, &mut model.run, now_ms);
    } else if model.run.player.playing {
        let Model { run, search, notice, .. } = model;
        playback::advance(run, now_ms, |run: &mut Run, to_us| {
            let Some(lazy_ui) = lazy_ui() else { return Goal::Moment(Moment::after(to_us)) };
            let (goal, stopped) = lazy_ui.goal(run, search, to_us);
            if let Some(stopped) = stopped {
                *notice = Some(Notice::Search(stopped));
            }
            goal
        });
    }
}

/// Something about playing.
pub(crate) fn play(model: &mut Model, play: Play) -> Vec<Effect> {
    let leaves = !matches!(play, Play::Stop | Play::Speed(_) | Play::Faster(_));
    let tells = matches!(
        model.notice,
        Some(Notice::Search(Finding::Found(_) | Finding::Reached(_) | Finding::Stopped(..)))
    );
    if leaves && tells {
        model.notice = None;
    }
    match playback::update(&mut model.run, play) {
        Ok(()) => Vec::new(),
        Err(reason) => say(model, Notice::CannotDo(reason)),
    }
}

/// After every action: a run that is under way goes on with the next frame, and one that has come
/// to a limit says so.
pub(crate) fn keep_going(model: &mut Model, effects: &mut Vec<Effect>) {
    if let Some(problem) = model.run.player.limit.take() {
        model.notice = Some(Notice::AtLimit(problem));
    }
    warn_of_ignored(model);
    let is_asked = |effect: &Effect| matches!(effect, Effect::NextFrame | Effect::LaterFrame(_));
    if !model.is_moving() || effects.iter().any(is_asked) {
        return;
    }
    // Where only timers run, the style sheet draws what is between two frames: after the first one.
    let runs_timers = model.story.as_ref().is_some_and(Telling::runs_timers);
    effects.push(match runs_timers && model.run.player.last_frame_ms.is_some() {
        true => Effect::LaterFrame(story::TIMERS_FRAME_MS),
        false => Effect::NextFrame,
    });
}

/// Shows the first choice without effect that the run has passed since the last warning. A story
/// explains such a choice in its caption.
fn warn_of_ignored(model: &mut Model) {
    let (ignored, warned) = (model.run.session.ignored(), &mut model.run.player.warned);
    if model.notice.is_none()
        && model.story.is_none()
        && let Some(first) = ignored.get(*warned)
    {
        model.notice = Some(Notice::Ignored(first.clone()));
        *warned = ignored.len();
    }
}
