//! Futures on the page: the clerk counts them, and a run that ends otherwise is a branch.

use lockstep_core::lab::condition::Condition;
use lockstep_core::scenario::{Answer, Question};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Window;
use yew::prelude::Html;

use crate::app::action::Action as Act;
use crate::app::effect::Effect;
use crate::app::model::Model;
use crate::app::update::{open, playing};
use crate::app::view::Context;
use crate::clerk::Errand;
use crate::futures;
use crate::futures::{Action, Asked, Request, view};
use crate::run::{Origin, Play, Run};
use crate::story;
use crate::story::{Telling, course};

/// Something about futures.
pub(crate) fn update(model: &mut Model, action: Action) -> Vec<Effect> {
    let language = model.preferences.language;
    match futures::update::update(&mut model.futures, &mut model.run, language, action) {
        Some(request) => carry_out(model, request),
        None => Vec::new(),
    }
}

/// What a story's futures say: a sentence, and the curve below its timeline. Before somebody has
/// guessed, that is where one taps.
pub(crate) fn told(model: &Model, page: &Context) -> (Option<String>, Option<Html>) {
    let Some(telling) = &model.story else { return (None, None) };
    let run = &model.run;
    let to_us = course::end_us(telling, run, false);
    if telling.asks_when(run) {
        let tell = page.dispatch.reform(|time_us| Act::Story(story::Action::When(time_us)));
        return (None, Some(view::tap(to_us, run.scene.moment.time_us, tell)));
    }
    let Some(asked) = model.futures.asked.as_ref().filter(|asked| is_told(asked, telling, run))
    else {
        return (None, None);
    };
    let own = page.of(Act::Futures);
    let below = view::told(asked, Window::new(0, to_us), telling.tapped_us, &own);
    let verdict = asked.verdict.as_ref().filter(|_| !telling.is_left(run));
    let sentence = verdict.map(|verdict| {
        let text = page.language.text(&verdict.text);
        let guess = telling.tapped_us.zip(verdict.time_us);
        match guess.map(|(tapped_us, at_us)| page.language.guessed(tapped_us, at_us, to_us)) {
            Some(guess) => format!("{guess} {text}"),
            None => text.to_owned(),
        }
    });
    (sentence, Some(below))
}

/// Whether a question is of the step that is shown, and its answer may be seen.
fn is_told(asked: &Asked, telling: &Telling, run: &Run) -> bool {
    let is_here = || run.scene.moment.time_us == asked.end_us && !telling.is_on_its_way();
    telling.is_left(run) && asked.is_shown || is_here()
}

/// After every action: what a story is about to ask of futures is counted before somebody guesses.
pub(crate) fn foresee(model: &mut Model) -> Vec<Effect> {
    let Model { story: Some(telling), run, futures, .. } = model else { return Vec::new() };
    if run.session.is_travelling() {
        return Vec::new();
    }
    let asked = futures.asked.as_ref();
    if let Some(Question { answer: Answer::Decided(goal), .. }) = telling.asked(run) {
        let (lab, names) = (run.session.config().lab(), run.session.names());
        let is_it = |asked: &Asked| {
            asked.goal.text(names) == *goal && asked.end_us == run.scene.moment.time_us
        };
        if asked.is_some_and(is_it) {
            return Vec::new();
        }
        let goal = Condition::read(goal, lab, names);
        return goal.map(|goal| update(model, Action::Ask(goal))).unwrap_or_default();
    }
    let asked = asked.filter(|asked| is_told(asked, telling, run) && !asked.is_shown);
    let verdict = asked.and_then(|asked| asked.verdict.as_ref());
    telling.offers_other = verdict.is_some_and(|verdict| verdict.other.is_some());
    Vec::new()
}

fn carry_out(model: &mut Model, request: Request) -> Vec<Effect> {
    match request {
        Request::Count { goal, kind } => {
            let link = model.scenario().encode();
            vec![Effect::Ask(Errand::Futures { link, goal, kind }, model.preferences.language)]
        }
        Request::Stop => vec![Effect::StopFutures],
        Request::Seek(time_us) => playing::play(model, Play::Seek(time_us)),
        Request::Open(link) => open::decoded(model, &link, Origin::Own),
        Request::Show { branch, at, end_us } => {
            let Model { story, run, .. } = model;
            let Some(telling) = story else {
                run.session.switch(branch);
                return playing::play(model, Play::Seek(end_us));
            };
            // A story shows how it comes to the other end.
            telling.left_at = telling.left_at.or(telling.step(run));
            run.session.switch(branch);
            run.session.go(Goal::Moment(at));
            run.refresh();
            story::update::follow(telling, run);
            Vec::new()
        }
    }
}
