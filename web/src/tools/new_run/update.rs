//! Action handling for the form for a new run.

use crate::tools::new_run::{Action, NewRun, Request};

/// Applies an action.
pub(crate) fn update(new_run: &mut NewRun, action: Action) -> Option<Request> {
    match action {
        Action::Change(changed) => *new_run = *changed,
        Action::OtherSeed => return Some(Request::DrawSeed),
        Action::Seed(seed) => new_run.seed = seed,
        Action::Begin => return Some(Request::Open(Box::new(new_run.scenario()?))),
    }
    None
}
