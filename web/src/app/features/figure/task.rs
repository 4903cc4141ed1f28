//! The task with which a chapter ends: a figure with keys, and a goal of conditions as in an
//! exercise.

use std::slice;

use lockstep_core::analysis::condition::Condition;
use lockstep_core::analysis::condition::search::{Progress, Search};
use lockstep_core::lab::Session;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::app::model::Model;
use crate::screens::story::{Ending, Role, Task};

/// Judges the reader's moves whenever the run has come to rest.
pub(crate) fn keep_up(model: &mut Model) {
    let Model { story: Some(telling), run, .. } = model else { return };
    let start = telling.task().and_then(|_| telling.moment_of(run, telling.range(run).start));
    let rests = run.player.way().is_none() && !run.session.is_travelling();
    let (has_moves, Some(start), Role::Figure { task: Some(task), .. }) =
        (telling.is_left(run), start, &mut telling.role)
    else {
        return;
    };
    let cursor = Some((run.session.current_branch(), run.session.moment()));
    if rests && std::mem::replace(&mut task.judged, cursor) != cursor {
        task.met = if has_moves { count_met(&run.session, start, &task.goal) } else { 0 };
        task.ending = has_moves.then(|| ending(&run.session, start, task)).flatten();
    }
}

/// Returns the ending of a task whose moves have all had their results.
fn ending(session: &Session, start: Moment, task: &Task) -> Option<Ending> {
    if task.met == task.goal.len() {
        return Some(Ending::Won);
    }
    let has_occurred = |loss: &String| count_met(session, start, slice::from_ref(loss)) > 0;
    let moves = session.moves().iter().filter(|it| it.at >= start).count();
    let is_over = task.max_moves.is_some_and(|max| moves >= max);
    task.losses
        .iter()
        .position(has_occurred)
        .map(Ending::Lost)
        .or(is_over.then_some(Ending::OutOfMoves))
}

/// Counts the conditions that have held one after another, between `start` and the cursor.
fn count_met(session: &Session, start: Moment, goal: &[String]) -> usize {
    let (end, mut walker) = (session.moment(), session.clone());
    walker.go(Goal::Moment(start));
    goal.iter().take_while(|text| reach(&mut walker, text, end).is_some()).count()
}

/// Moves a session to the next moment at which a condition holds, if that is no later than `end`.
fn reach(session: &mut Session, text: &str, end: Moment) -> Option<()> {
    let condition = Condition::read(text, session.config().lab(), session.names()).ok()?;
    if !session.holds(&condition) {
        let mut search = Search::ahead(session, vec![condition]);
        let Progress::Found(found) = search.work_until(session, end.time_us, u64::MAX) else {
            return None;
        };
        session.go(found.goal());
    }
    (session.moment().time_us <= end.time_us).then_some(())
}
