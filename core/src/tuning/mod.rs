//! A search for better election timeouts and heartbeats for one scenario.
//!
//! The search tries a grid of [`Timeouts`], refines it around the Pareto front of outage against
//! needless elections, and measures that front again on seeds that it has not seen. Only those
//! fresh seeds decide whether a setting is recommended. `docs/tuning.md` defines the metrics.
//!
//! A [`Search`] is plain data that hands out [`Job`]s and takes their results, and an
//! [`Experiment`] runs them. The caller chooses the threads; the result does not depend on them.
//!
//! - `timeouts`: the three numbers that are varied.
//! - `script`: the scripted choices that the search keeps.
//! - `plan`: the bounds, seeds and length of the runs, from a budget of steps.
//! - `trial`: one run of one setting, with its crashes.
//! - `experiment`: a scenario's trials, and the runs that show them.
//! - `metrics`: the summary of a setting's trials.
//! - `grid`: the settings to try.
//! - `front`: the Pareto front, and the settings that are measured again.
//! - `verdict`: the comparison with the present setting.
//! - `search`: the order of the work, and the report.

mod experiment;
mod front;
mod grid;
mod metrics;
mod plan;
mod script;
mod search;
#[cfg(test)]
mod tests;
mod timeouts;
mod trial;
mod verdict;

pub use experiment::{Experiment, Job, Measurement, example_run};
pub use metrics::{Example, Metrics};
pub use plan::{DEFAULT_STEPS, MIN_HEARTBEAT_US, Options, Plan, Unsearchable};
pub use script::ScriptUse;
pub use search::{Point, Report, Search, Stage};
pub use timeouts::Timeouts;
pub use trial::{CRASHES, Crash};
pub use verdict::Verdict;
