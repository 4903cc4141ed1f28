//! How long something will take, to be said before it begins.
//!
//! A step that has succeeded before will take about as long as it took then, so that is written
//! down: in the target folder, because the record must go when what was compiled goes. A step that
//! has not succeeded here yet has everything to compile. For that there is a rough figure for two
//! cores; a machine with more or fewer is taken to be faster or slower by their number.

use crate::shell::target_folder;
use anyhow::{Context, Result};
use std::fs;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// Past this many cores, nothing gets faster: some parts of a build are done by one core alone.
const MAX_CORES: usize = 8;

/// How many cores this machine has.
pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get)
}

/// In how many minutes this machine does what takes two cores so many.
pub(crate) fn minutes_here(minutes_on_two_cores: u32) -> u64 {
    minutes(scaled(minutes_on_two_cores, cores()))
}

/// A duration in minutes, rounded up.
pub(crate) fn minutes(duration: Duration) -> u64 {
    duration.as_secs().div_ceil(60).max(1)
}

fn scaled(minutes_on_two_cores: u32, cores: usize) -> Duration {
    let cores = u32::try_from(cores.clamp(1, MAX_CORES)).expect("eight at most");
    Duration::from_secs(60) * minutes_on_two_cores * 2 / cores
}

/// How long the steps took that have succeeded with this target folder: a small file for each.
pub(crate) struct Records(PathBuf);

impl Records {
    /// Those of this program's own target folder.
    pub(crate) fn open() -> Result<Records> {
        Ok(Records(target_folder()?.join("xtask-seconds")))
    }

    /// How long a step will take: as long as the last time, or what it takes from nothing.
    pub(crate) fn expect(&self, step: &str, minutes_from_nothing: u32) -> Duration {
        self.read(step).unwrap_or_else(|| scaled(minutes_from_nothing, cores()))
    }

    fn read(&self, step: &str) -> Option<Duration> {
        let seconds = fs::read_to_string(self.0.join(step)).ok()?;
        Some(Duration::from_secs(seconds.trim().parse().ok()?))
    }

    /// Notes how long a step took.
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
        let minutes = |cores| minutes(scaled(18, cores));
        assert_eq!([1, 2, 4, 8, 64].map(minutes), [36, 18, 9, 5, 5]);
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
