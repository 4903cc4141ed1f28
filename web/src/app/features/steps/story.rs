//! Turns the steps into a story, whose script is the moves and whose captions are their sentences.

use lockstep_core::scenario::{Caption, Cursor, Scenario, Wording};

use super::what_if::Finding;
use super::{Steps, are_shown, has_moves};
use crate::app::effect::Effect;
use crate::app::features::story_editor;
use crate::app::model::Model;
use crate::app::view::what_if::earlier_result;
use crate::screens::screen::Screen;
use crate::screens::story_editor::notes::worded;
use crate::shared::words::sentences;

/// Lets the story editor open once the steps have their sentences. Returns `false` unless that
/// [`applies`]. The history checkers are loaded.
pub(crate) fn ask_for(model: &mut Model) -> bool {
    model.per_run.steps.awaits_story = applies(model);
    model.per_run.steps.awaits_story
}

/// Tells whether the run has steps, and no captions of its own.
pub(crate) fn applies(model: &Model) -> bool {
    let run = &model.run;
    model.screen == Screen::Laboratory
        && are_shown(model)
        && has_moves(run)
        && run.captions.is_empty()
        && !run.session.is_travelling()
}

/// Works on the story that the editor waits for, and opens it once it is complete.
pub(super) fn keep_up(model: &mut Model, budget: &mut u64) -> Vec<Effect> {
    model.per_run.steps.awaits_story &= applies(model);
    let Some(story) = model.per_run.steps.awaits_story.then(|| story(model, budget)).flatten()
    else {
        return Vec::new();
    };
    model.per_run.steps.awaits_story = false;
    story_editor::begin_with(model, story)
}

/// Builds the story, unless its sentences need more than `budget`.
fn story(model: &mut Model, budget: &mut u64) -> Option<Scenario> {
    let (run, steps, language) = (&model.run, &mut model.per_run.steps, model.preferences.language);
    let walk = Steps::walk(&mut steps.walk, run);
    let mut texts = walk.sentences(language, budget)?.to_vec();
    // The step that ends differently keeps both sentences.
    if let Some(what_if) = &steps.what_if
        && let Finding::Differs(index) = what_if.finding
    {
        let earlier = worded(language, |language| earlier_result(what_if, &run.session, language));
        let Wording { english, indonesian } = &mut texts[index];
        *english = sentences([&*english, &earlier.english]);
        *indonesian = sentences([&*indonesian, &earlier.indonesian]);
    }
    let told = walk.ends.iter().zip(texts);
    let captions =
        Vec::from_iter(told.map(|(end, it)| Caption::new(end.at, it.english, it.indonesian)));
    let (first, last) = (captions.first()?.at, captions.last()?.at);
    Some(Scenario {
        config: run.session.config().clone(),
        seed: run.session.seed(),
        choices: run.session.choices().to_vec(),
        until_us: run.until_us.max(last.time_us + 1),
        cursor: Some(Cursor { branch: 0, at: first }),
        title: run.title.clone(),
        quiz: model.per_run.quiz.as_ref().is_some_and(|quiz| quiz.end.is_none()),
        captions,
        ..Scenario::default()
    })
}
