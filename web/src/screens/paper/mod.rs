//! What is taken along without the page: a story as a handout, and a link as a QR code.
//!
//! A handout is made from the run whenever the browser prints it.
//!
//! - `handout`: the steps of a story, each with the run at its moment, and their answers;
//! - `answers`: those that take many futures;
//! - `view`: how they stand on paper;
//! - `code`: the QR code.

pub mod answers;
pub(crate) mod code;
pub(crate) mod handout;
#[cfg(test)]
mod tests;
pub(crate) mod view;
pub(crate) mod words;
