//! Exercises.

pub(crate) mod words;
