//! The user's moves as the named steps of a lesson.
//!
//! Steps are derived from the run, so a link holds nothing for them, and each reader gets their own
//! language. A step's result is computed only when it is asked for.
//!
//! - `result`: a step's result, with its sentence and its outcome;
//! - `what_if`: the first step that ends differently under another configuration.

pub(crate) mod result;
#[cfg(test)]
mod tests;
pub(crate) mod what_if;

use lockstep_core::scenario::{Caption, Cursor, Scenario};
use lockstep_core::sim::run::Goal;

use crate::app::effect::Effect;
use crate::app::features::operation;
use crate::app::model::{Model, Notice};
use crate::app::update::say;
use crate::player::playback::update as playback;
use crate::screens::screen::Screen;
use crate::screens::story_editor::notes::worded;
use crate::shared::run::embed::{Control, shows};
use crate::shared::run::{Reason, Run};
use result::StepResult;

/// An input to the steps. A step is named by its index among the moves of the current branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Goes to the moment before the first step.
    Start,
    /// Goes to a step's result.
    Show(usize),
    /// Plays a step to its result.
    Play(usize),
    /// Plays all steps from the start, with time to read each sentence.
    Tell,
}

/// Tells whether the run is shown as steps: if it has moves, or nothing happens without them.
pub(crate) fn apply(model: &Model) -> bool {
    let (session, window) = (&model.run.session, model.run.window);
    let is_quiet = session.choices().is_empty() && session.config().load_us.is_none();
    model.screen == Screen::Laboratory
        && operation::is_on(model)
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
    let Some(first) = moves.first().filter(|_| apply(model)) else { return Vec::new() };
    model.per_run.interventions.node_menu = None;
    model.notice.take_if(|it| matches!(it, Notice::Lesson(_) | Notice::Branched));
    match action {
        Action::Start | Action::Tell => {
            model.run.player.playing = false;
            playback::set_out(&mut model.run, Goal::Moment(first.at));
            if action == Action::Tell {
                operation::telling::begin(model);
            }
        }
        Action::Show(index) if index < moves.len() => show(model, index),
        Action::Play(index) if index < moves.len() => operation::telling::play(model, index, false),
        Action::Show(_) | Action::Play(_) => {}
    }
    Vec::new()
}

/// Pauses the run at a step's result.
fn show(model: &mut Model, index: usize) {
    let (_, end) = operation::end_of_step(&model.run, &model.run.session, index);
    operation::extend(model, end.time_us);
    model.run.player.playing = false;
    playback::set_out(&mut model.run, Goal::Moment(end));
}

/// Returns the current branch as a story, whose script is the moves and whose captions are their
/// sentences. Returns `None` if the run has no steps, or has captions of its own.
pub(crate) fn as_story(model: &Model) -> Option<Scenario> {
    let (run, language) = (&model.run, model.preferences.language);
    if !apply(model) || !run.captions.is_empty() || run.session.is_travelling() {
        return None;
    }
    let caption = |index| {
        let result = StepResult::of(run, &run.session, index);
        let text = worded(language, |language| result.sentence(language));
        Caption::new(result.moment(), text.english, text.indonesian)
    };
    let captions: Vec<_> = (0..run.session.moves().len()).map(caption).collect();
    let (first, last) = (captions.first()?.at, captions.last()?.at);
    Some(Scenario {
        config: run.session.config().clone(),
        seed: run.session.seed(),
        choices: run.session.choices().to_vec(),
        until_us: run.until_us.max(last.time_us + 1),
        cursor: Some(Cursor { branch: 0, at: first }),
        title: run.title.clone(),
        captions,
        ..Scenario::default()
    })
}
