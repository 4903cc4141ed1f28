//! Action handling for practice.

use lockstep_core::problems::{self, Set};
use lockstep_core::scenario::Problem;

use crate::player::playback::update as playback;
use crate::screens::catalogue::progress::Progress;
use crate::screens::practice::round::{Item, Outcome, Round, Source};
use crate::screens::practice::{
    Action, HEADING, NEXT, Practice, Request, Selection, Stage, Watched,
};
use crate::screens::problem;
use crate::screens::screen::Screen;
use crate::screens::story::{self, Verdict};
use crate::shared::run::Surroundings;
use crate::shared::words::Language;

pub(crate) fn update(
    practice: &mut Practice,
    progress: &mut Progress,
    language: Language,
    action: Action,
) -> Vec<Request> {
    let before = stored(practice);
    let requests = match action {
        Action::Start(selection) => Some(vec![Request::Draw(selection)]),
        Action::Drawn(selection, seed) => begin(practice, progress, selection, seed),
        Action::Answer(choice) => answer(practice, progress, choice),
        Action::Problem(action) => solve(practice, progress, language, action),
        Action::Next => next(practice, progress),
        Action::Watch(index) => watch(practice, index, language),
        Action::Quit if practice.screen() == Screen::Practice => Some(show(practice, None)),
        Action::Quit => Some(vec![Request::GoTo(Screen::Practice.fragment())]),
        Action::Recalled(text) => {
            let is_awaited = practice.round.is_none() && practice.screen() == Screen::Practice;
            let round = Round::read(&text, &practice.pool).filter(|_| is_awaited);
            round.map(|round| show(practice, Some(round)))
        }
        Action::Tick(kind) => {
            match practice.ticked.binary_search(&kind) {
                Ok(index) => drop(practice.ticked.remove(index)),
                Err(index) => practice.ticked.insert(index, kind),
            }
            None
        }
    };
    let changed = Some(stored(practice)).filter(|text| *text != before);
    requests.into_iter().flatten().chain(changed.map(Request::Store)).collect()
}

/// Follows the page's address and the student's number. Only a topic's round is stored, so another
/// address does not end it.
pub(crate) fn open(
    practice: &mut Practice,
    progress: &Progress,
    screen: &Screen,
    student: &str,
) -> Vec<Request> {
    let set = Set::read(&screen.fragment());
    let opened = Some((screen.clone(), if set.is_some() { student } else { "" }.to_owned()));
    if practice.opened == opened {
        return Vec::new();
    }
    practice.opened = opened;
    show(practice, None);
    match (set, asked(practice)) {
        (Some(Ok(_)), _) if student.is_empty() => Vec::new(),
        (Some(Ok(set)), _) => {
            let work = progress.work(&set, student);
            show(practice, Some(Round::homework(set, student.to_owned(), &work)))
        }
        (Some(Err(problem)), _) | (_, Some(Err(problem))) => vec![Request::Refuse(problem)],
        (None, Some(Ok(_))) => vec![Request::Draw(Selection::Asked)],
        (None, None) => vec![Request::Recall],
    }
}

/// Reads the problems that the page's address asks for.
fn asked(practice: &Practice) -> Option<Result<problems::Request, Problem>> {
    problems::Request::read(&practice.screen().fragment())
}

fn stored(practice: &Practice) -> String {
    practice.round.as_ref().and_then(|round| round.text(&practice.pool.topics)).unwrap_or_default()
}

/// Shows a round at its position, or the topics.
fn show(practice: &mut Practice, round: Option<Round>) -> Vec<Request> {
    (practice.round, practice.stage, practice.posed) = (round, None, None);
    vec![Request::Focus(HEADING)]
}

fn begin(
    practice: &mut Practice,
    progress: &Progress,
    selection: Selection,
    seed: u64,
) -> Option<Vec<Request>> {
    let (pool, last) = (&practice.pool, practice.round.as_ref());
    let of_topic = |topic| Round::new(Source::Topic(topic), pool.round(topic, progress, seed));
    let round = match selection {
        Selection::Topic(topic) => of_topic(topic),
        Selection::Mistakes(topic) => {
            let mistakes = pool.topics[topic].answered(progress, false);
            Round::new(Source::Topic(topic), pool.repeat(&mistakes, progress, seed))
        }
        Selection::RoundMistakes => {
            Round::new(last?.source.clone(), pool.repeat(&last?.mistakes(), progress, seed))
        }
        Selection::Asked => Round::asked(asked(practice)?.ok()?, seed, true),
        Selection::Again => match &last?.source {
            Source::Topic(topic) => of_topic(*topic),
            Source::Asked(request) => Round::asked(request.clone(), seed, false),
            Source::Homework(..) => return None,
        },
        Selection::Set(count) => {
            let salt = u32::try_from(seed % 1_000_000).ok()?;
            let set = Set::new(std::mem::take(&mut practice.ticked), count, salt)?;
            return Some(vec![Request::Assign(set)]);
        }
    };
    Some(show(practice, Some(round)))
}

fn answer(
    practice: &mut Practice,
    progress: &mut Progress,
    choice: story::Action,
) -> Option<Vec<Request>> {
    // The step that explains an answer may ask the story's next question.
    let round = practice.round.as_mut().filter(|round| round.result().is_none())?;
    let Item::Question(question) = round.item()? else { return None };
    let result = Outcome::Question(judge(&mut practice.stage, choice)?);
    let record = progress.answer(question.link, result.is_right());
    round.results.push(result);
    Some(vec![Request::Remember(record), Request::Focus(NEXT)])
}

/// Passes an action to the current problem, and records its answer.
fn solve(
    practice: &mut Practice,
    progress: &mut Progress,
    language: Language,
    action: problem::Action,
) -> Option<Vec<Request>> {
    let (round, posed) = (practice.round.as_mut()?, practice.posed.as_mut()?);
    let (given, is_right) = (posed.update(action, language)?, posed.is_right());
    round.results.push(Outcome::Problem(given, is_right));
    let mut records = vec![progress.answer_problem(posed.address.kind, is_right)];
    if let Source::Homework(set, student) = &round.source {
        let mut work = progress.work(set, student);
        // Another tab may have gone on meanwhile.
        let (place, tries) = work.next();
        if set.problem(student, place, tries) == posed.address {
            work.add(given, is_right);
            records.push(progress.keep_work(set, student, &work));
        }
    }
    Some(vec![Request::Remember(records.join(" ")), Request::Focus(NEXT)])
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

fn next(practice: &mut Practice, progress: &Progress) -> Option<Vec<Request>> {
    let round = practice.round.take_if(|round| round.result().is_some())?;
    let round = match round.source {
        // A wrong answer deals its place afresh.
        Source::Homework(set, student) => {
            let work = progress.work(&set, &student);
            Round::homework(set, student, &work)
        }
        _ => Round { position: round.position + 1, ..round },
    };
    Some(show(practice, Some(round)))
}

fn watch(practice: &mut Practice, index: usize, language: Language) -> Option<Vec<Request>> {
    let round = practice.round.as_ref()?;
    let request = match (round.items.get(index)?, round.results.get(index)?) {
        (Item::Question(question), _) => Request::Watch(question.answered_at()),
        (Item::Problem(address), Outcome::Problem(given, _)) => {
            let posed = problem::Posed::new(*address, Some(*given), language);
            Request::GoTo(problem::view::sequel(&posed, language).1)
        }
        (Item::Problem(_), Outcome::Question(_)) => return None,
    };
    practice.watched = Some(Watched::Leaving);
    Some(vec![request])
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
