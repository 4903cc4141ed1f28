//! The oracle: seeded walks of random moves, whose answers are checked claim by claim.
//!
//! - `walk` makes the moves, as a visitor would;
//! - `replay` checks a claim on a new session, without the code of the answers;
//! - `request_tests` tests whether a lab's request waits, or is served;
//! - `what_if` changes an option of a lesson, and judges the comparison.
//!
//! `LOCKSTEP_WALKS=FIRST..END` chooses the seeds, and `--nocapture` shows the counts.
//! `LOCKSTEP_LOGS=1` adds each move's log, so that a reader can judge its sentence.

mod replay;
mod request_tests;
mod tests;
mod walk;
mod what_if;
