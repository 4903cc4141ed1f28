//! The oracle: seeded walks of random moves, whose answers are checked claim by claim.
//!
//! - `walk` makes the moves, as a visitor would;
//! - `replay` checks a claim on a new session, without the code of the answers;
//! - `request_tests` tests whether a lab's request waits, or is served;
//! - `what_if` changes an option of a lesson, and judges the comparison.
//!
//! `LOCKSTEP_WALKS=FIRST..END` chooses the seeds, and `--nocapture` shows the counts.
//! `LOCKSTEP_LOGS=1` adds each move's log, so that a reader can judge its sentence.
//!
//! The results span four samples in free play, three in figures and four of What if, each on seeds
//! that no test had used.
//!
//! Row `no_claim_in_free_play` of `measurements`: In free play, 0.2 to 0.4 % of random moves get no
//! answer (target: 2 %). In the latest sample, 23 % of the answers carry a claim that a replay
//! checks.
//! Row `no_claim_in_a_figure` of `measurements`: In samples of 1,360 to 4,440 random moves in the
//! chapters' figures, up to 1 answer is refuted (target: 0). No answer comes for 1.0 to 1.2 % of
//! the moves (target: 2 %). In the latest sample, 32 % of the answers carry a claim.
//! Row `no_comparison_of` of `measurements`: In the latest sample of What if, 411 of about 2,090
//! comparisons differ, and 1.7 % of the steps are not compared (target: 2 %).

mod replay;
mod request_tests;
mod tests;
mod walk;
mod what_if;
