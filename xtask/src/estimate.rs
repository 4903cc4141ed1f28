//! Estimates how long a step will take, so that the time can be announced.
//!
//! A step that has succeeded before is expected to take as long again. Its time is recorded in the
//! target folder, so that the record is deleted with the compiled files. A step without a record
//! has everything to compile. Its estimate is its time on the slow two-core machine of
//! docs/figures.md, scaled by the number of cores.

use crate::shell::target_folder;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The number of cores beyond which a build gets no faster, because parts of it use only one.
const MAX_CORES: usize = 8;

/// The share of the slow machine's time that is announced. Fast cores take half its time, so this
/// is within a factor of 1.5 of both.
const SHARE_OF_SLOW: f64 = 0.72;

pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get)
}

/// Formats this machine's estimate for work that takes the slow machine `slow_s` seconds.
pub(crate) fn about_here(slow_s: u32) -> String {
    about(scaled(slow_s, cores()))
}

/// Formats a duration roughly, such as `about 4 min`.
pub(crate) fn about(duration: Duration) -> String {
    match duration.as_secs() {
        seconds @ ..=100 => format!("about {} s", seconds.max(1)),
        seconds => format!("about {} min", (seconds + 30) / 60),
    }
}

fn scaled(slow_s: u32, cores: usize) -> Duration {
    let cores = u32::try_from(cores.clamp(1, MAX_CORES)).expect("eight at most");
    Duration::from_secs(slow_s.into()).mul_f64(SHARE_OF_SLOW) * 2 / cores
}

/// The folder with the last time of each step that has succeeded, one file for each.
pub(crate) struct Records(PathBuf);

impl Records {
    /// Opens the records in this program's target folder.
    pub(crate) fn open() -> Result<Records> {
        Ok(Records(target_folder()?.join("xtask-seconds")))
    }

    /// Returns a step's last time, or else the estimate for a first build.
    pub(crate) fn expect(&self, step: &str, slow_s: u32) -> Duration {
        self.read(step).unwrap_or_else(|| scaled(slow_s, cores()))
    }

    fn read(&self, step: &str) -> Option<Duration> {
        let seconds = fs::read_to_string(self.0.join(step)).ok()?;
        Some(Duration::from_secs(seconds.trim().parse().ok()?))
    }

    /// Records a step's time.
    pub(crate) fn note(&self, step: &str, took: Duration) -> Result<()> {
        let write = |folder: &Path| {
            fs::create_dir_all(folder)?;
            fs::write(folder.join(step), format!("{}\n", took.as_secs()))
        };
        write(&self.0).with_context(|| format!("cannot write to {}", self.0.display()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn more_cores_need_less_time_up_to_a_point() {
        let seconds = |cores| scaled(1_000, cores).as_secs_f64().round();
        assert_eq!([1, 2, 4, 8, 64].map(seconds), [1_440.0, 720.0, 360.0, 180.0, 180.0]);
    }

    #[test]
    fn an_estimate_fits_slow_cores_and_those_twice_as_fast() {
        let announced_s = scaled(600, 2).as_secs_f64();
        assert!(600.0 / announced_s < 1.5 && announced_s / 300.0 < 1.5);
        let words = [0, 20, 110, 431].map(|seconds| about(Duration::from_secs(seconds)));
        assert_eq!(words, ["about 1 s", "about 20 s", "about 2 min", "about 7 min"]);
    }

    #[test]
    fn the_last_time_counts_until_the_target_folder_is_cleaned() {
        let folder = std::env::temp_dir().join(format!("xtask-records-{}", std::process::id()));
        let records = Records(folder.clone());
        let from_nothing = scaled(18, cores());
        assert_eq!(records.expect("test", 18), from_nothing);
        records.note("test", Duration::from_secs(99)).unwrap();
        assert_eq!(records.expect("test", 18), Duration::from_secs(99));
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(records.expect("test", 18), from_nothing);
    }
}
