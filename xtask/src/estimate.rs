//! Estimates how long a step will take, so that the time can be announced.
//!
//! A step that has succeeded before is expected to take as long again. Its time is recorded in the
//! target folder, so that the record is deleted with the compiled files. A step without a record
//! has everything to compile. Its estimate is a range, because machines differ by a factor of two:
//! from fast cores to those of the slow machine of docs/figures.md.

use crate::shell::target_folder;
use anyhow::{Context, Result};
use std::fmt;
use std::fs;
use std::ops::Add;
use std::path::{Path, PathBuf};
use std::time::Duration;

/// The number of cores beyond which a build gets no faster, at best and at worst. Parts of it use
/// only one.
const MAX_USED_CORES: [usize; 2] = [8, 3];

pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, std::num::NonZeroUsize::get)
}

/// The range of times that some work is expected to take.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Estimate {
    least_s: u64,
    most_s: u64,
    /// Whether it rests on the time of an earlier run, which may have had more or less to compile.
    is_recorded: bool,
}

impl Estimate {
    /// Estimates work that takes `slow_s` seconds on the slow machine's two cores.
    pub(crate) fn here(slow_s: u32) -> Self {
        Self::with_cores(slow_s, cores())
    }

    fn with_cores(slow_s: u32, cores: usize) -> Self {
        let [best, worst] = MAX_USED_CORES.map(|max| cores.min(max) as u64);
        let one_slow_core_s = 2 * u64::from(slow_s);
        let (least_s, most_s) = (one_slow_core_s / 2 / best, one_slow_core_s / worst);
        Self { least_s, most_s, is_recorded: false }
    }
}

impl Add for Estimate {
    type Output = Self;

    fn add(self, other: Self) -> Self {
        Self {
            least_s: self.least_s + other.least_s,
            most_s: self.most_s + other.most_s,
            is_recorded: self.is_recorded || other.is_recorded,
        }
    }
}

impl fmt::Display for Estimate {
    /// Writes it roughly, such as `4 to 8 min`.
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (unit, unit_s) = if self.most_s > 100 { ("min", 60) } else { ("s", 1) };
        match [self.least_s, self.most_s].map(|time_s| ((time_s + unit_s / 2) / unit_s).max(1)) {
            [least, most] if least == most => write!(out, "about {most} {unit}")?,
            [least, most] => write!(out, "{least} to {most} {unit}")?,
        }
        out.write_str(if self.is_recorded { ", judging by the last run" } else { "" })
    }
}

/// The folder with the last time of each step that has succeeded, one file for each.
pub(crate) struct Records(PathBuf);

impl Records {
    /// Opens the records in this program's target folder.
    pub(crate) fn open() -> Result<Records> {
        Ok(Records(target_folder()?.join("xtask-seconds")))
    }

    /// Returns a step's last time, or else the estimate for a first build.
    pub(crate) fn expect(&self, step: &str, slow_s: u32) -> Estimate {
        self.read(step).unwrap_or_else(|| Estimate::here(slow_s))
    }

    fn read(&self, step: &str) -> Option<Estimate> {
        let last_s = fs::read_to_string(self.0.join(step)).ok()?.trim().parse().ok()?;
        Some(Estimate { least_s: last_s, most_s: last_s, is_recorded: true })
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
    fn an_estimate_spans_slow_cores_and_those_twice_as_fast() {
        let words = |cores| Estimate::with_cores(960, cores).to_string();
        assert_eq!([1, 2, 4].map(words), ["16 to 32 min", "8 to 16 min", "4 to 11 min"]);
        assert_eq!(words(64), words(8));
    }

    #[test]
    fn estimates_add_up_and_short_ones_are_in_seconds() {
        let [none, short] = [0, 70].map(|slow_s| Estimate::with_cores(slow_s, 2));
        let words = [none, short, short + short].map(|estimate| estimate.to_string());
        assert_eq!(words, ["about 1 s", "35 to 70 s", "1 to 2 min"]);
    }

    #[test]
    fn the_last_time_counts_until_the_target_folder_is_cleaned() {
        let folder = std::env::temp_dir().join(format!("xtask-records-{}", std::process::id()));
        let records = Records(folder.clone());
        let from_nothing = Estimate::here(18);
        assert_eq!(records.expect("test", 18), from_nothing);
        records.note("test", Duration::from_secs(99)).unwrap();
        assert_eq!(records.expect("test", 18).to_string(), "about 99 s, judging by the last run");
        fs::remove_dir_all(folder).unwrap();
        assert_eq!(records.expect("test", 18), from_nothing);
    }
}
