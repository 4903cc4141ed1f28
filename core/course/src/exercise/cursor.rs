//! The moments to which a student's cursor goes: after a move, and after a check.
//!
//! Neither has any effect on a verdict, which follows from the moves and their times alone.

use lockstep_framework::analysis::futures::Outcome;
use lockstep_framework::lab::session::excess;
use lockstep_framework::lab::{Choice, Event, Session, TimedChoice};
use lockstep_kernel::event::EventKind;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_scenario::goal::{MAX_JUDGED_STEPS, Replay};

use super::{Assignment, Attempt, Verdict, merge};

impl Assignment {
    /// Returns the moment at which a student goes on after the last of `moves`, which are in the
    /// order in which they were made.
    ///
    /// A fault takes no time, so that several can hit one moment. A request is played until its
    /// messages and disk writes are done: otherwise the next move would race with it, and the
    /// variant's seed would pick the winner. By hand, a tap is played to its end.
    #[must_use]
    pub fn cursor_after(&self, moves: &[TimedChoice]) -> Moment {
        if self.is_manual() {
            return self.played_by_hand(moves).moment();
        }
        let Some((at, choice)) = moves.last() else {
            return Moment::before(self.exercise.allow.from_us);
        };
        let is_request = matches!(choice, Choice::Operate { .. });
        let settled_us = is_request.then(|| self.settled_us(moves, *at)).flatten();
        // Whole milliseconds: marking flags equal irregular times, which equal seeds would give.
        let settled_us = settled_us.map(|time_us| time_us.next_multiple_of(MILLISECOND_US));
        let settled_us = settled_us.filter(|time_us| *time_us < self.start.until_us);
        Moment::after(settled_us.unwrap_or(at.time_us))
    }

    /// Returns the time of the last step that follows from the last move at `at` without a timer.
    /// Returns `None` if such steps go on beyond the end, or the run is too large.
    fn settled_us(&self, moves: &[TimedChoice], at: Moment) -> Option<u64> {
        let (choices, by_hand) = merge(&self.start.choices, moves);
        let index = by_hand[moves.iter().filter(|(other, _)| *other <= at).count() - 1];
        let until_us = self.start.until_us;
        let mut run = self.config().begin(self.start.seed, true);
        let (mut effects, mut settled_us) = (Vec::new(), at.time_us);
        while run.step(&choices, Goal::Moment(Moment::after(until_us))).is_some() {
            let (step, events) = (run.world.steps(), run.world.take_events());
            if step > MAX_JUDGED_STEPS || excess(&run).is_some() {
                return None;
            }
            let is_move = effects.is_empty() && run.applied() > index;
            if !is_move && !follows(&events, &effects) {
                continue;
            }
            let is_late =
                |it: &Event| matches!(it.what, EventKind::Sent { due_us, .. } if due_us > until_us);
            if events.iter().any(is_late) {
                return None;
            }
            effects.push(step);
            settled_us = run.world.now_us();
        }
        Some(settled_us)
    }

    /// Returns the moment that shows an attempt's verdict: one at which the goal has just been met,
    /// or the first at which a `never` line is broken. Returns `None` if only the end shows it.
    /// Lines about a replay with another setting are of another run, and do not count.
    #[must_use]
    pub fn decisive_moment(&self, attempt: &Attempt, verdict: &Verdict) -> Option<Moment> {
        let lines =
            || self.goal.iter().zip(&verdict.lines).filter(|(line, _)| line.replay == Replay::None);
        let seen = |is_never: bool| {
            lines().filter(move |(line, _)| line.is_never == is_never).filter_map(|it| it.1.seen_at)
        };
        if !verdict.is_reached() {
            return seen(true).min();
        }
        let seen_at = seen(false).max();
        let at_end = lines().filter_map(|(line, _)| match &line.outcome {
            Outcome::Ends(fact) => Some(fact),
            _ => None,
        });
        let at_end: Vec<_> = at_end.collect();
        if at_end.is_empty() {
            return seen_at;
        }
        let from = seen_at.or_else(|| attempt.moves.iter().map(|(at, _)| *at).max())?;
        let holds = |session: &Session| at_end.iter().all(|it| session.witness().satisfies(it));
        turning_point(self.open(&attempt.moves), from, Moment::after(self.start.until_us), holds)
    }
}

/// Tells whether a step's events follow from one of the ascending `steps`, and not from a timer.
fn follows(events: &[Event], steps: &[u64]) -> bool {
    let mut causes = events.iter().flat_map(|event| &event.causes);
    !events.iter().any(|event| matches!(event.what, EventKind::TimedOut(_)))
        && causes.any(|cause| steps.binary_search(&cause.step()).is_ok())
}

/// Returns `from` if `holds` is true there, else the moment after a step that makes it true. It
/// bisects, because one query can cost as much as the whole run.
fn turning_point(
    mut session: Session,
    from: Moment,
    end: Moment,
    holds: impl Fn(&Session) -> bool,
) -> Option<Moment> {
    session.go(Goal::Moment(from));
    if holds(&session) {
        return Some(from);
    }
    let mut low = session.steps();
    session.go(Goal::Moment(end));
    let mut high = session.steps();
    while high > low + 1 {
        let middle = low.midpoint(high);
        session.go(Goal::Steps(middle));
        if holds(&session) {
            high = middle;
        } else {
            low = middle;
        }
    }
    // By way of the step before: at the end, the cursor is already past the last step.
    session.go(Goal::Steps(low));
    session.go(Goal::Steps(high));
    // A fact about a duration may come true only after the last step.
    holds(&session).then(|| session.moment())
}
