//! Changing the settings of the open run: by a stepper in its picture, or in the panel of settings.
//!
//! A session has one configuration, so a change opens another session and replays the moves.
//!
//! - `compare`: the values that one tap compares the run with;
//! - `count`: the value of a stepper, and the configuration that a step leads to;
//! - `edit`: the values in force, and how the form differs from them;
//! - `foot`: the buttons that put the form's values to use;
//! - `replay`: a run's moves under another configuration;
//! - `stepper`: the drawing of a stepper;
//! - `versions`: the runs that Undo and Redo return to.

pub(crate) mod compare;
pub(crate) mod count;
pub(crate) mod edit;
pub(crate) mod foot;
pub(crate) mod replay;
pub(crate) mod stepper;
#[cfg(test)]
mod tests;
pub(crate) mod versions;

use crate::shared::geometry::stepper::Counted;
pub use crate::tools::settings::versions::Versions;

/// A page of the panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    /// The form with all values. Enter applies them to the open run.
    Values,
    /// The same form with a fresh seed. Enter begins a new run.
    NewRun,
    /// The values to compare the run with.
    Compare,
    /// The search for better settings.
    Search,
}

/// An input to a stepper or to the panel.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Action {
    /// Replays the run with this value of a stepper.
    Step(Counted, u64),
    /// Replays the run with the form's values.
    Apply,
    /// Changes the form's settings at the cursor, as one move.
    FromNowOn,
    /// Shows a run with the form's values beside the open one.
    Compare,
}
