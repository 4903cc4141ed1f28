//! Private parts of the search for better settings.

use std::ops::Range;

use crate::tuning::{Crash, Job, Measurement, Metrics, Setting};

pub use crate::tuning::trial::Trial;
pub use crate::tuning::verdict::is_better;

/// Makes a job that measures a setting on all of `seeds`, with one run of the script for each.
pub const fn job(setting: Setting, seeds: Range<u64>) -> Job {
    Job { setting, seeds, gives_up: false, replays: 1 }
}

/// Calls `Measurement::metrics`.
pub fn metrics(measurement: &Measurement) -> Metrics {
    measurement.metrics()
}

/// Makes the result of a trial from its crashes and its number of needless elections.
pub fn trial(seed: u64, crashes: Vec<Crash>, needless: u64) -> Trial {
    Trial { seed, crashes, needless, ..Trial::default() }
}
