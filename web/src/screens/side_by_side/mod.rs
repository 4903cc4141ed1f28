//! Runs side by side: the run that is shown, and the same seed and choices under other
//! configurations.
//!
//! Branches share one configuration, so they can differ only in settings that change during a run.
//! A *variant* is a session of its own, so it can differ in any value of the form for a new run. It
//! follows the cursor's time, and starts again when the run's choices change.
//!
//! - `offers`: the variants that one press makes;
//! - `update`: action handling, and how the variants follow the run;
//! - `values`: the values in which configurations differ, in words;
//! - `view`: the columns, and the offers in the panel of settings.

mod offers;
#[cfg(test)]
mod tests;
pub(crate) mod update;
mod values;
pub(crate) mod view;

use std::rc::Rc;

use lockstep_core::lab::{LabConfig, TimedChoice};
use lockstep_core::sim::time::Moment;

use crate::shared::geometry::Layout;
use crate::shared::run::Run;
use crate::tools::metrics::Metrics;

/// The configurations that are compared with the run's own.
#[derive(Debug, Default)]
pub struct SideBySide {
    /// The configurations, as a scenario stores them.
    pub configs: Vec<LabConfig>,
    /// Their runs, once they have been started.
    runs: Option<Box<Runs>>,
}

/// The variants of one list of choices.
#[derive(Debug)]
struct Runs {
    /// The choices of the run that is shown.
    choices: Vec<TimedChoice>,
    /// The metrics of that run.
    metrics: Metrics,
    variants: Vec<Variant>,
    /// Whether a variant or a measurement has not reached the cursor yet.
    lags: bool,
}

/// The run of another configuration.
#[derive(Debug)]
struct Variant {
    run: Run,
    metrics: Metrics,
    /// The moment that it is seeking, or has reached.
    goal: Option<Moment>,
    /// The layout of the run that is shown, from which its own was copied.
    model: Option<Rc<Layout>>,
}

/// An input to the runs side by side.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    /// Show these configurations beside the run, in place of any others.
    Show(Vec<LabConfig>),
    /// Add a configuration. If there is no room for it, it replaces the last one.
    Add(Box<LabConfig>),
    /// Close the variant with this index.
    Close(usize),
}

impl SideBySide {
    /// Compares a run with these configurations.
    #[must_use]
    pub const fn of(configs: Vec<LabConfig>) -> Self {
        Self { configs, runs: None }
    }

    /// Tells whether there is work left for the next frame.
    #[must_use]
    pub fn lags(&self) -> bool {
        self.runs.as_ref().is_some_and(|runs| runs.lags)
    }
}
