//! What an action does to a question about futures.

use lockstep_core::lab::Session;
use lockstep_core::lab::condition::Condition;
use lockstep_core::lab::session::BranchInfo;
use lockstep_core::scenario::{Branch, Scenario};

use crate::clerk::futures::{Kind, Line};
use crate::futures::words::FutureWord;
use crate::futures::{Action, Asked, Futures, Request, Verdict};
use crate::run::Run;
use crate::words::Language;

/// Carries an action out.
pub(crate) fn update(
    futures: &mut Futures,
    run: &mut Run,
    language: Language,
    action: Action,
) -> Option<Request> {
    match action {
        Action::Ask(goal) => Some(ask(futures, &run.session, goal, None)),
        Action::Kind(kind) => {
            let goal = futures.asked.as_ref()?.goal.clone();
            Some(ask(futures, &run.session, goal, Some(kind)))
        }
        Action::Stop => {
            futures.asked.as_mut()?.percent = None;
            Some(Request::Stop)
        }
        Action::Close => {
            futures.asked = None;
            Some(Request::Stop)
        }
        Action::Go => futures.asked.as_ref()?.verdict.as_ref()?.time_us.map(Request::Seek),
        Action::Other => {
            let asked = futures.asked.as_mut()?;
            asked.is_shown = true;
            let (end_us, link) = (asked.end_us, asked.verdict.as_ref()?.other.clone()?);
            let scenario = Scenario::decode(&link).ok()?;
            if scenario.seed != run.session.seed() {
                return Some(Request::Open(link));
            }
            let other = scenario.branches.last()?;
            let branch = grown(&mut run.session, other, language);
            Some(Request::Show { branch, at: other.at, end_us })
        }
        Action::Part(text, percent) => {
            let asked = futures.asked.as_mut()?;
            // What was stopped may still say something.
            asked.percent.as_ref()?;
            asked.percent = Some(percent);
            text.lines().filter_map(Line::read).for_each(|line| hear(asked, line));
            None
        }
        Action::Done(is_done) => {
            let asked = futures.asked.as_mut()?;
            (asked.percent, asked.has_failed) = (None, !is_done);
            None
        }
    }
}

fn ask(futures: &mut Futures, session: &Session, goal: Condition, kind: Option<Kind>) -> Request {
    let text = goal.text(session.names());
    futures.asked = Some(Asked {
        goal,
        kind,
        branch: session.current_branch(),
        end_us: session.moment().time_us,
        choices: session.own_choices(session.current_branch()).cloned().collect(),
        percent: Some(0),
        has_failed: false,
        curve: None,
        verdict: None,
        is_shown: false,
    });
    Request::Count { goal: text, kind }
}

/// Takes in what the clerk has found.
fn hear(asked: &mut Asked, line: Line) {
    match line {
        Line::Curve(kind, spots) => {
            // Another curve shows something else.
            if asked.curve.as_ref().is_some_and(|(known, _)| *known != kind) {
                asked.verdict = None;
            }
            asked.curve = Some((kind, spots));
        }
        Line::Verdict(time_us, text) => {
            asked.verdict = Some(Verdict { time_us, text, sides: Vec::new(), other: None });
        }
        Line::Side(text, spot) => {
            if let Some(verdict) = &mut asked.verdict {
                verdict.sides.push((text, spot));
            }
        }
        Line::Other(link) => {
            if let Some(verdict) = &mut asked.verdict {
                verdict.other = Some(link);
            }
        }
    }
}

/// The branch with these choices; it grows, if there is none.
fn grown(session: &mut Session, other: &Branch, language: Language) -> usize {
    let Branch { parent, at, choices, .. } = other;
    let is_it = |(branch, info): (usize, &BranchInfo)| {
        info.parent == Some((*parent, *at)) && session.own_choices(branch).eq(choices)
    };
    if let Some(known) = session.branches().iter().enumerate().position(is_it) {
        return known;
    }
    session.grow(*parent, *at, choices.clone());
    let branch = session.branches().len() - 1;
    session.rename(branch, language.futures(FutureWord::OtherEnd).to_owned());
    branch
}
