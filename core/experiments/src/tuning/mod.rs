//! A search for better election timeouts, heartbeats and switches for one scenario.
//!
//! The search tries a grid of [`Setting`]s, refines it around the Pareto front of outage against
//! needless elections, and measures the best again on seeds that it has not seen. Only those fresh
//! seeds decide whether a setting is recommended. Every setting also runs the scenario's whole
//! script, and an election by its slowest majority. `docs/tuning.md` defines the metrics.
//!
//! A [`Search`] is plain data that hands out [`Job`]s and takes their results, and an
//! [`Experiment`] runs them. The caller chooses the threads; the result does not depend on them.
//!
//! - `timeouts`: the three numbers that are varied.
//! - `setting`: those numbers, with pre-vote and check quorum.
//! - `etcd`: the settings that etcd accepts.
//! - `script`: the whole script, and the part that the watched runs keep.
//! - `majority`: the script's configurations, and their majority that is slowest to elect.
//! - `stall`: the script's stalls, and the run in which the longest hits the leader.
//! - `plan`: the bounds, seeds and length of the runs, from a budget of steps.
//! - `trial`: one run of one setting, with its crashes.
//! - `replay`: one run of the whole script.
//! - `experiment`: a scenario's trials, and the runs that show them.
//! - `metrics`: the summary of a setting's trials.
//! - `grid`: the settings to try.
//! - `front`: the Pareto front, and the settings that are measured again.
//! - `paired`: the test of a difference against noise.
//! - `verdict`: the rules of a recommendation.
//! - `search`: the order of the work, and the report.

mod etcd;
mod experiment;
mod front;
mod grid;
mod majority;
mod metrics;
mod paired;
mod plan;
mod replay;
mod script;
mod search;
mod setting;
mod stall;
mod timeouts;
pub(crate) mod trial;
pub(crate) mod verdict;

pub use experiment::{Experiment, Job, Measurement, example_run, example_run_with};
pub use metrics::{Example, Metrics, ScriptMetrics};
pub use plan::{DEFAULT_STEPS, MIN_HEARTBEAT_US, Options, Plan, Unsearchable};
pub use script::ScriptUse;
pub use search::{Point, Report, Search, Stage};
pub use setting::{Setting, Switches};
pub use stall::{Stall, StallKind};
pub use timeouts::Timeouts;
pub use trial::{CRASHES, Crash};
pub use verdict::{Aspect, Objection, Verdict};
