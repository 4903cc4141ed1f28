//! Action handling for practice.

use crate::player::playback::update as playback;
use crate::screens::catalogue::progress::Progress;
use crate::screens::practice::{Action, HEADING, NEXT, Practice, Request, Round, Selection, Stage};
use crate::screens::practice::{is_right, pool};
use crate::screens::story::{self, Verdict};
use crate::shared::run::Surroundings;

pub(crate) fn update(
    practice: &mut Practice,
    progress: &mut Progress,
    action: Action,
) -> Vec<Request> {
    let before = stored(practice);
    let requests = match action {
        Action::Start(selection) => Some(vec![Request::Draw(selection)]),
        Action::Drawn(selection, seed) => begin(practice, progress, selection, seed),
        Action::Answer(choice) => answer(practice, progress, choice),
        Action::Next => next(practice),
        Action::Watch(index) => watch(practice, index),
        Action::Quit => Some(show(practice, None)),
        Action::Recalled(text) => {
            let round = Round::read(&text, &practice.pool).filter(|_| practice.round.is_none());
            round.map(|round| show(practice, Some(round)))
        }
    };
    let changed = Some(stored(practice)).filter(|text| *text != before);
    requests.into_iter().flatten().chain(changed.map(Request::Store)).collect()
}

fn stored(practice: &Practice) -> String {
    practice.round.as_ref().map(|round| round.text(&practice.pool.topics)).unwrap_or_default()
}

/// Shows a round at its position, or the topics.
fn show(practice: &mut Practice, round: Option<Round>) -> Vec<Request> {
    (practice.round, practice.stage) = (round, None);
    vec![Request::Focus(HEADING)]
}

fn begin(
    practice: &mut Practice,
    progress: &Progress,
    selection: Selection,
    seed: u64,
) -> Option<Vec<Request>> {
    let (topic, candidates) = match selection {
        Selection::Topic(topic) => (topic, practice.pool.topics[topic].questions.clone()),
        Selection::Mistakes(topic) => {
            (topic, practice.pool.topics[topic].answered(progress, false))
        }
        Selection::RoundMistakes => {
            practice.round.as_ref().map(|round| (round.topic, round.mistakes()))?
        }
    };
    let drawn = pool::draw(&candidates, progress, seed);
    let questions = drawn.into_iter().filter_map(|link| practice.pool.question(link)).collect();
    Some(show(practice, Some(Round { topic, questions, verdicts: Vec::new(), position: 0 })))
}

fn answer(
    practice: &mut Practice,
    progress: &mut Progress,
    choice: story::Action,
) -> Option<Vec<Request>> {
    // The step that explains an answer may ask the story's next question.
    if practice.is_answered() {
        return None;
    }
    let round = practice.round.as_mut()?;
    let verdict = judge(&mut practice.stage, choice)?;
    let record = progress.answer(round.questions[round.position].link, is_right(&verdict));
    round.verdicts.push(verdict);
    Some(vec![Request::Remember(record), Request::Focus(NEXT)])
}

/// Gives an answer in the story, moves its run to the next step, and returns the verdict.
fn judge(stage: &mut Option<Stage>, choice: story::Action) -> Option<Verdict> {
    let Stage { run, telling } = stage.as_mut()?;
    let mut told = Some(std::mem::take(telling));
    // With reduced motion a story goes straight to its next step.
    let window = run.window;
    run.window.reduced_motion = true;
    story::update::update(&mut told, run, choice);
    run.window = window;
    *telling = told?;
    while run.session.is_travelling() {
        playback::travel(run);
    }
    story::update::judge_guess(telling, run);
    telling.verdict.take()
}

fn next(practice: &mut Practice) -> Option<Vec<Request>> {
    let is_answered = practice.is_answered();
    let round = practice.round.take_if(|_| is_answered)?;
    Some(show(practice, Some(Round { position: round.position + 1, ..round })))
}

fn watch(practice: &mut Practice, index: usize) -> Option<Vec<Request>> {
    let link = practice.round.as_ref()?.questions.get(index)?.answered_at();
    practice.watched = Some(link.story);
    Some(vec![Request::Watch(link)])
}

/// Lays the picture out for the window and for the step that is shown, after every action.
pub(crate) fn arrange(Stage { run, telling }: &mut Stage, window: Surroundings) {
    if run.window != window {
        run.window = window;
        run.lay_out(true);
    }
    if let Some(step) = telling.step(run) {
        let place = telling.steps(run)[step].place();
        crate::labs::show_step(run, place);
    }
    crate::player::map::arrange(run);
}
