//! Marking of a class's hand-ins, shared by the command line and the page.
//!
//! Each submission that [`mod@read`] finds becomes an [`Entry`] of a [`Class`]. Each link that
//! counts gets a [`Judgement`]; this is the slow part, which callers spread over threads or
//! batches. A [`Table`] then has one row for each student.
//!
//! - `class`: the entries, and which of them belong to one student.
//! - `english`: a row's cause, flags and notes in English.
//! - `entry`: a submission, reduced to the link that counts.
//! - `exercise`: the exercise that is marked against.
//! - `export`: the table as CSV.
//! - `flags`: likenesses between rows.
//! - `judgement`: the result of running one link.
//! - `table`: rows, their outcomes and their order.

mod class;
mod english;
mod entry;
mod exercise;
mod export;
mod flags;
mod judgement;
pub mod read;
mod table;

pub use class::Class;
pub use entry::{Claim, Damage, Entry, Missing};
pub use exercise::{Refusal, exercise_in, linked_scenario, matching_built_in};
pub use flags::{Flag, Likeness};
pub use judgement::{Judgement, Move, UnmetLine};
pub use table::{Group, Outcome, Row, Table};
