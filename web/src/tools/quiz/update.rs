//! Applies the quiz's actions, and watches for the first failed check.

use lockstep_core::check::Verdict;
use lockstep_core::lab::Lab;

use crate::shared::run::Run;
use crate::shared::run::history::Judged;
use crate::tools::quiz::{Action, End, Quiz, Request};

/// Applies an action. A new quiz is started in `lab`.
pub(crate) fn update(quiz: &mut Option<Quiz>, lab: Lab, action: Action) -> Vec<Request> {
    match action {
        // A user's code has no planted bug.
        Action::Begin | Action::Drawn(_) if lab.has_program() => return Vec::new(),
        Action::Begin => return vec![Request::Draw],
        Action::Drawn(drawn) => {
            return vec![Request::Open(Box::new(Quiz::scenario(lab, drawn)))];
        }
        Action::Show => return vec![Request::Show],
        _ => {}
    }
    let Some(quiz) = quiz.as_mut().filter(|quiz| quiz.end.is_none()) else { return Vec::new() };
    match action {
        Action::Pick(picked) => (quiz.picked, quiz.wrong) = (picked, None),
        Action::Answer => quiz.answer(),
        Action::Hint => quiz.hinted = true,
        _ => quiz.end = Some(End::GivenUp),
    }
    if quiz.end.is_some() { vec![Request::Hush] } else { Vec::new() }
}

/// Records the first failure, pauses the run, and requests a notice. Acts only once per quiz.
pub(crate) fn watch(quiz: &mut Option<Quiz>, run: &mut Run) -> Vec<Request> {
    let Some(quiz) = quiz.as_mut().filter(|quiz| quiz.broken.is_none()) else { return Vec::new() };
    if run.session.is_travelling() {
        return Vec::new();
    }
    let failed = run.scene.checks.iter().filter_map(|report| match &report.verdict {
        Verdict::Fails(failure) => Some((Some(report.check), failure.moment.time_us)),
        _ => None,
    });
    let judged = run.watch.last_judged(&run.session).and_then(Judged::broken_promise);
    let judged = judged.map(|violation| (None, violation.to));
    quiz.broken = failed.chain(judged).min_by_key(|(_, time_us)| *time_us);
    if quiz.broken.is_none() || quiz.end.is_some() {
        return Vec::new();
    }
    run.player.pause();
    vec![Request::SayBroken]
}
