//! Plays a scenario up to a moment.

use lockstep_core::lab::Session;
use lockstep_core::scenario::{InputError, Scenario, ignored_text};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::failure::Failure;
use crate::terminal;

/// The number of steps whose events are held in memory at a time while they are printed.
pub(crate) const SLICE: u64 = 10_000;

/// Runs a scenario up to `end`, and warns of choices that had no effect.
pub(crate) fn played(scenario: &Scenario, end: Moment) -> Result<Session, Failure> {
    let mut session = scenario.open();
    session.seek(Goal::Moment(end));
    while !session.work(u64::MAX) {}
    if let Some(problem) = InputError::of_run(&session) {
        return Err(Failure::Input(problem.to_string()));
    }
    warn_of_ignored(&session);
    Ok(session)
}

/// Warns of the first choices that had no effect, and counts the others.
fn warn_of_ignored(session: &Session) {
    const MAX_LISTED: usize = 10;
    for ignored in session.ignored().iter().take(MAX_LISTED) {
        terminal::note(format_args!("warning: {}", ignored_text(ignored, session.names())));
    }
    if let Some(more @ 1..) = session.ignored().len().checked_sub(MAX_LISTED) {
        terminal::note(format_args!("warning: further choices without effect: {more}"));
    }
}
