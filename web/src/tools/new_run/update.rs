//! Action handling for the form for a new run.

use crate::shared::run::Run;
use crate::tools::new_run::{Action, NewRun, Request};

/// Applies an action.
pub(crate) fn update(new_run: &mut NewRun, run: &Run, action: Action) -> Option<Request> {
    match action {
        Action::Change(changed) => *new_run = *changed,
        Action::OtherSeed => return Some(Request::DrawSeed),
        Action::Seed(seed) => new_run.seed = seed,
        Action::Begin if new_run.compares => {
            return Some(Request::Compare(Box::new(new_run.config()?)));
        }
        Action::Begin => {
            let scenario = new_run.scenario(&run.session, run.until_us)?;
            return Some(Request::Open(Box::new(scenario)));
        }
    }
    None
}
