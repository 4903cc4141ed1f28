//! Validates the runs and moves that the page builds, as a file's are validated.
//!
//! A session panics on a choice or a configuration that [`Scenario::check`] would refuse.

use lockstep_core::lab::{Choice, Session};
use lockstep_core::scenario::{Cursor, ErrorKind, InputError, Scenario, Unit};
use lockstep_core::sim::time::Moment;

use crate::app::model::Notice;

/// Checks a run before it is opened.
pub(crate) fn check_run(scenario: &Scenario) -> Result<(), Notice> {
    // Unlike a file, the page may send the cursor past all steps of a microsecond.
    let cursor = scenario.cursor.map(|it| Cursor { at: Moment::before(it.at.time_us), ..it });
    let scenario = Scenario { cursor, ..scenario.clone() };
    match scenario.check() {
        // A run may outgrow a link move by move, and Undo must still bring it back.
        Ok(())
        | Err(InputError {
            wrong: ErrorKind::TooLong(_, Unit::Choices | Unit::Branches), ..
        }) => Ok(()),
        Err(problem) => Err(Notice::Invalid(problem.wrong)),
    }
}

/// Checks the choices of a move before they reach a session.
pub(crate) fn check_move(session: &Session, choices: &[Choice]) -> Result<(), Notice> {
    let choices = (0..).map(Moment::before).zip(choices.iter().cloned()).collect();
    check_run(&Scenario { config: session.config().clone(), choices, ..Scenario::default() })
}
