//! The text format of scenarios: times and fractions, words, the fields of a file, and the errors
//! that reading them can produce.
//!
//! What a whole file or link looks like is said in [`scenario`](crate::scenario); these are the
//! tools for it, which each lab uses for what it adds.

mod english;
pub(crate) mod lazy;
mod problem;
pub(crate) mod reader;
pub mod text;
pub(crate) mod word;

pub use problem::{ConfigProblem, Constraint, ErrorKind, InputError, Kind, Position, Syntax, Unit};
