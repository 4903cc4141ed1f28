//! The user's moves as the named steps of a lesson.
//!
//! Steps are derived from the run, so a link holds nothing for them, and each reader gets their own
//! language. A step's result is computed only when it is asked for.
//!
//! - `walk`: the search for the steps' results;
//! - `outcome`: a result as a value;
//! - `lesson`: the same steps under another configuration;
//! - `what_if`: the first step that ends differently under another configuration;
//! - `show_me`: steps that need the rule that is broken;
//! - `story`: the steps as a story.

#[cfg(test)]
mod harm_tests;
pub(crate) mod lesson;
mod outcome;
pub(crate) mod show_me;
pub(crate) mod story;
#[cfg(test)]
mod tests;
pub(crate) mod walk;
pub(crate) mod what_if;

use std::cell::OnceCell;

use lockstep_core::scenario::Before;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

use crate::app::effect::Effect;
use crate::app::features::autoplay;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::labs::register::what_if::Variable;
use crate::player::playback::update as playback;
pub(crate) use crate::player::steps::Action;
use crate::screens::screen::Screen;
use crate::shared::run::embed::{Control, shows};
use crate::shared::run::{Reason, Run};
use crate::shared::words::Language;
use walk::{StepEnd, Walk};
use what_if::{Source, WhatIf};

/// All that is known about the steps of the open run. A move or another branch ends it.
#[derive(Debug, Default)]
pub struct Steps {
    /// The run's revision and branch, and the language, for which the rest holds.
    valid: (u64, usize, Language),
    walk: Option<Box<Walk>>,
    /// The run that the last change of the configuration has replaced, as a link carries it.
    pub(crate) before: Option<Box<Before>>,
    /// The comparison with that run.
    what_if: Option<Box<WhatIf>>,
    /// The source of a comparison that has yet to begin.
    pub(crate) uncompared: Option<Source>,
    /// The settings that differ from the lab's, once they have been asked for.
    changed: OnceCell<Vec<(Variable, u64)>>,
    /// Whether the story editor waits for the steps' sentences.
    awaits_story: bool,
}

/// Tells whether the laboratory's bar shows the run as steps: if it has moves, or nothing happens
/// without them.
pub(crate) fn are_shown(model: &Model) -> bool {
    let (session, window) = (&model.run.session, model.run.window);
    let is_quiet = session.choices().is_empty() && session.config().load_us.is_none();
    matches!(model.screen, Screen::Laboratory | Screen::ExerciseEditor)
        && autoplay::is_on(model)
        && !window.prints
        && (has_moves(&model.run) || is_quiet && shows(window.embed, Control::Act))
}

/// Tells whether the current branch has a move of the user.
pub(crate) fn has_moves(run: &Run) -> bool {
    (0..run.session.choices().len()).any(|index| run.session.is_by_hand(index))
}

/// Counts the steps that have begun at the cursor.
pub(crate) fn begun(run: &Run) -> usize {
    run.session.moves().partition_point(|it| it.at < run.scene.moment)
}

pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    if model.run.session.is_travelling() {
        return say(model, Notice::CannotDo(Reason::Travelling));
    }
    let moves = model.run.session.moves();
    let has_bar = are_shown(model) || model.is_told();
    let Some(first) = moves.first().filter(|_| has_bar) else { return Vec::new() };
    model.run.player.leave_way();
    model.per_run.interventions.node_menu = None;
    model.notice.take_if(|it| matches!(it, Notice::Lesson(_) | Notice::Branched));
    match action {
        Action::Start | Action::Tell => {
            model.run.player.pause();
            playback::set_out(&mut model.run, Goal::Moment(first.at));
            if action == Action::Tell {
                autoplay::replaying::begin(model);
            }
        }
        Action::Show(index) if index < moves.len() => show(model, index),
        Action::Play(index) if index < moves.len() => {
            autoplay::replaying::play(model, index, false)
        }
        Action::Show(_) | Action::Play(_) => {}
    }
    Vec::new()
}

/// Pauses the run at a step's result.
fn show(model: &mut Model, index: usize) {
    let end = end_of(model, index);
    autoplay::extend(model, end.time_us);
    model.run.player.pause();
    playback::set_out(&mut model.run, Goal::Moment(end));
}

/// Plays a step, and pauses at its result.
fn play(model: &mut Model, index: usize) {
    autoplay::extend(model, end_of(model, index).time_us);
    autoplay::replaying::play(model, index, false);
}

/// Returns the moment at which a step ends: its result, a later harm, or the next move.
pub(crate) fn end_of(model: &Model, index: usize) -> Moment {
    let steps = &model.per_run.steps;
    let walk = steps.walk.as_ref().filter(|_| steps.valid == validity(model));
    let moments = |end: &StepEnd| (end.result, end.at);
    let known = walk.and_then(|walk| walk.ends.get(index)).map(moments);
    let (end, last) = known.unwrap_or_else(|| moments(&Walk::through(&model.run, index).ends[0]));
    if model.per_run.exercise.is_none() {
        return last;
    }
    // A student's next move is made here, and marking flags equal irregular times.
    let whole_us = end.time_us.next_multiple_of(MILLISECOND_US).min(model.run.until_us);
    let next = model.run.session.moves().get(index + 1).map(|it| it.at);
    next.into_iter().fold(Moment::after(whole_us), Moment::min)
}

const fn validity(model: &Model) -> (u64, usize, Language) {
    let session = &model.run.session;
    (session.revision(), session.current_branch(), model.preferences.language)
}

/// Forgets what no longer holds, and works on for one frame, after every action. Returns whether
/// there is more to do, and the effects of an editor that has opened.
pub(crate) fn keep_up(model: &mut Model) -> (bool, Vec<Effect>) {
    let (now, steps) = (validity(model), &mut model.per_run.steps);
    let (revision, branch, language) = std::mem::replace(&mut steps.valid, now);
    if (revision, branch) != (now.0, now.1) && steps.uncompared.is_none() {
        *steps = Steps { valid: now, ..Steps::default() };
    } else if language != now.2 {
        steps.walk = None;
    }
    let mut budget = walk::FRAME_STEPS;
    if what_if::keep_up(model, &mut budget) {
        return (true, Vec::new());
    }
    let effects = story::keep_up(model, &mut budget);
    (model.per_run.steps.awaits_story, effects)
}

impl Steps {
    /// Returns the walk through the steps of the open run, and begins it if there is none.
    fn walk<'a>(walk: &'a mut Option<Box<Walk>>, run: &Run) -> &'a mut Walk {
        walk.get_or_insert_with(|| Box::new(Walk::new(run, run.session.clone())))
    }
}
