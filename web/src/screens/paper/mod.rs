//! Printable output: a story as a handout, and a link as a QR code.
//!
//! The handout is built from the run whenever the browser prints. `handout` collects its steps and
//! answers, `answers` computes the answers that need futures, and `view` lays them out. `code`
//! draws the QR code.
//!
//! A page break follows each question, because the next step reveals the answer.

pub mod answers;
pub(crate) mod code;
pub(crate) mod handout;
#[cfg(test)]
mod tests;
pub(crate) mod view;
pub(crate) mod words;
