//! The page as a whole: everything that it knows, what can happen to it, and what follows.
//!
//! The [`model`] holds the run and the state of each feature; an [`action`] is something that
//! happened; [`update`](mod@update) is the pure function between them, and says which
//! [`effect`]s the browser owes the page; the [`view`] puts the features' cards together.

pub mod action;
pub mod classroom;
pub mod comparing;
pub mod effect;
pub(crate) mod features;
pub mod keys;
pub mod laboratory;
pub mod languages;
pub mod lazy_ui;
pub mod model;
pub mod parts;
pub mod practising;
pub mod recordings;
pub mod speech;
pub mod update;
pub mod view;
pub mod viewer;
pub(crate) mod words;
pub mod writing;
