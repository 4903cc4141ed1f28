//! Applies the actions of the futures tool.

use lockstep_core::analysis::futures::{Future, Outcome};
use lockstep_core::lab::Session;
use lockstep_core::scenario::{Answer, Cursor, Scenario};
use lockstep_core::sim::time::{LONGEST_RUN_US, Moment, SECOND_US};

use crate::shared::run::Run;
use crate::shared::worker::futures::{Finding, Question, unpack};
use crate::tools::futures::form::fears;
use crate::tools::futures::{Action, Asked, Form, Futures, Mode, Progress, Request};
use crate::tools::search::compose::fact;

pub(crate) fn update(futures: &mut Futures, run: &mut Run, action: Action) -> Vec<Request> {
    let session = &run.session;
    let form = futures.form.get_or_insert_with(|| blank(session));
    match action {
        Action::Open => return vec![Request::Panel(true)],
        Action::Close => {
            *futures = Futures::default();
            return vec![Request::Stop, Request::Panel(false)];
        }
        Action::Mode(mode) => {
            match mode {
                _ if mode == form.mode => {}
                Mode::GoWrong => aim(form, &fears(session)[0]),
                _ => *form = blank(session),
            }
            (form.mode, futures.asked) = (mode, None);
            return vec![Request::Stop];
        }
        Action::Edit(edit) => form.draft = edit.condition(session),
        Action::Fear(outcome) => aim(form, &outcome),
        Action::AnyTime(any_time) => form.any_time = any_time,
        Action::Query(query) => form.query = query,
        Action::Later(later_us) => form.later_us = later_us,
        Action::Allow(family) => form.families = Some(form.allowed().toggled(family)),
        Action::Ask => return ask(futures, run).into_iter().collect(),
        Action::FromWhen(outcome) => {
            form.mode = Mode::FromWhen;
            aim(form, &outcome);
            return ask(futures, run).into_iter().chain([Request::Panel(true)]).collect();
        }
        Action::Share => {
            return [update(futures, run, Action::Show(0)), vec![Request::Share]].concat();
        }
        action => {
            let asked = futures.asked.as_mut();
            return asked.and_then(|asked| follow_up(asked, session, action)).into_iter().collect();
        }
    }
    Vec::new()
}

/// Returns the actions that compute the answer to a story's question at the cursor. There are none
/// if the question does not need futures.
pub(crate) fn actions_for(answer: &Answer, run: &Run) -> Vec<Action> {
    let session = &run.session;
    match answer {
        Answer::Decided(goal) => {
            let outcome = Outcome::read(goal, session.config().lab(), session.names());
            outcome.into_iter().map(Action::FromWhen).collect()
        }
        Answer::Possible(query) => vec![
            Action::Mode(Mode::CanHappen),
            Action::Query(query.clone()),
            Action::Later(run.until_us.saturating_sub(session.moment().time_us).max(1)),
            Action::Ask,
        ],
        Answer::Run(_) | Answer::Written { .. } => Vec::new(),
    }
}

/// Returns a new form about the first failed check, or else about the run's first query.
fn blank(session: &Session) -> Form {
    let queries = session.queries();
    let query = queries.first().cloned().unwrap_or_default();
    let failed = failure(session).map(|outcome| outcome.condition());
    Form {
        mode: Mode::FromWhen,
        draft: failed.unwrap_or_else(|| fact(session, query.clone())),
        any_time: false,
        queries,
        queries_at: session.steps(),
        query,
        later_us: SECOND_US,
        families: None,
    }
}

/// Returns the earliest check failure up to the cursor, as an outcome.
pub(crate) fn failure(session: &Session) -> Option<Outcome> {
    let failed = session.checks().into_iter().filter(|it| it.verdict.assumption().is_none());
    let failed = failed.filter_map(|it| Some((it.verdict.failure()?.step, it.check)));
    failed.min().map(|(_, check)| Outcome::Fails(Some(check)))
}

/// Refreshes the offered queries once the run has stopped at another step.
pub(crate) fn keep_up(form: &mut Form, run: &Run) {
    let rests = !run.player.is_playing() && !run.player.is_held() && !run.session.is_travelling();
    if rests && form.mode == Mode::CanHappen && form.queries_at != run.session.steps() {
        (form.queries, form.queries_at) = (run.session.queries(), run.session.steps());
        if !form.queries.contains(&form.query) {
            form.queries.push(form.query.clone());
        }
    }
}

fn aim(form: &mut Form, outcome: &Outcome) {
    (form.draft, form.any_time) = (outcome.condition(), outcome.is_fact_at_any_time());
}

/// Submits the form's question at the cursor.
fn ask(futures: &mut Futures, run: &mut Run) -> Option<Request> {
    run.player.pause();
    let (form, session) = (futures.form.as_ref()?, &run.session);
    let (from, outcome) = (session.moment(), form.outcome());
    let goal = outcome.text(session.names());
    let (question, end) = match form.mode {
        Mode::FromWhen => (Question::FromWhen { goal, kind: None }, from),
        Mode::CanHappen => {
            let end_us = (from.time_us + form.later_us).min(LONGEST_RUN_US);
            (Question::CanHappen { query: form.query.clone(), from }, Moment::before(end_us))
        }
        Mode::GoWrong => {
            let question = Question::GoWrong { goal, from, families: form.allowed(), tried: 0 };
            (question, from.max(Moment::before(run.until_us)))
        }
    };
    let mut asked = Asked {
        question,
        outcome: (form.mode != Mode::CanHappen).then_some(outcome),
        run: Scenario {
            cursor: Some(Cursor { branch: 0, at: end }),
            ..Scenario::of_branch(session)
        },
        at: from,
        progress: Progress::Over,
        finding: None,
        events: Vec::new(),
        rival: None,
        shown: None,
        tapped_us: None,
        marked: Vec::new(),
    };
    let request = count(&mut asked);
    (futures.asked, futures.left) = (Some(asked), None);
    Some(request)
}

fn count(asked: &mut Asked) -> Request {
    (asked.progress, asked.finding) = (Progress::Counting(0), None);
    Request::Count(asked.run.encode(), asked.question.clone())
}

/// Applies an action that concerns the last question.
fn follow_up(asked: &mut Asked, session: &Session, action: Action) -> Option<Request> {
    let is_counting = matches!(asked.progress, Progress::Counting(_));
    match (action, &mut asked.question) {
        (Action::Kind(wanted), Question::FromWhen { kind, .. }) => {
            *kind = Some(wanted);
            return Some(count(asked));
        }
        (Action::GoOn, Question::GoWrong { tried, .. }) => {
            if let Some(Finding::Search(so_far, _)) = asked.finding {
                *tried = so_far;
            }
            return Some(count(asked));
        }
        (Action::Stop, _) => {
            asked.progress = Progress::Over;
            return Some(Request::Stop);
        }
        (Action::Go, _) => return Some(Request::Go(asked.decision()?.step)),
        (Action::Show(nth), _) => {
            let (future, name) = match asked.finding.as_ref()? {
                Finding::Curve(_) => (asked.decision()?.other.as_ref()?, Future::OTHER_END),
                Finding::Tally(_, futures) => (futures.get(nth)?, Future::POSSIBLE),
                Finding::Search(_, found) => (&found.as_ref()?.future, Future::FEARED),
            };
            return Some(Request::Show(future.clone(), name));
        }
        (Action::Return, _) => return Some(Request::Return),
        (Action::Point(time_us), _) => asked.tapped_us = Some(time_us),
        (Action::Tap(time_us), _) => {
            asked.tapped_us = Some(time_us);
            return Some(Request::Reveal);
        }
        (Action::Mark(answer), _) if asked.marked.contains(&answer) => {
            asked.marked.retain(|other| *other != answer);
        }
        (Action::Mark(answer), _) => asked.marked.push(answer),
        (Action::Part(text, percent), _) if is_counting => {
            asked.progress = Progress::Counting(percent);
            hear(asked, session, unpack(&text)?);
        }
        (Action::Done(is_done), _) if is_counting => {
            asked.progress = if is_done { Progress::Over } else { Progress::Failed };
        }
        _ => {}
    }
    None
}

/// Stores the web worker's finding, and reads the deciding step.
fn hear(asked: &mut Asked, session: &Session, finding: Finding) {
    let known = asked.decision().map(|decision| decision.step);
    let decider = asked.decision().and_then(|decision| decision.decider);
    asked.finding = Some(finding);
    if asked.decision().and_then(|decision| decision.decider) != decider {
        asked.rival = super::rival::find(asked, session);
    }
    if let Some(step) = asked.decision().map(|it| it.step).filter(|step| Some(*step) != known) {
        let read = |branch| session.read(&mut session.reader(branch, step), step, u64::MAX);
        asked.events = asked.branch(session).map(read).unwrap_or_default();
    }
}
