//! The size of the samples that the tests try.

use anyhow::{Result, bail};
use std::hash::{BuildHasher, RandomState};
use std::process::Command;

/// The sample size of the tests that could run for hours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Extent {
    /// The sample of continuous integration. All seeds are fixed, so the same code always gets the
    /// same verdict.
    Sample,
    /// Long samples, such as a hundred times as many random runs. These and the property tests
    /// start from `seed`.
    Whole { seed: u64 },
}

impl Extent {
    /// Chooses the extent for `--all` and `--seed`. Without `--seed`, `--all` draws a fresh one.
    pub(crate) fn of(all: bool, seed: Option<u64>) -> Result<Self> {
        // 40 bits: every JSON reader keeps such a seed, and those that follow it, exact.
        let fresh = || RandomState::new().hash_one(0) >> 24;
        match (all, seed) {
            (true, seed) => Ok(Self::Whole { seed: seed.unwrap_or_else(fresh) }),
            (false, None) => Ok(Self::Sample),
            (false, Some(_)) => bail!("--seed needs --all: without it, all seeds are fixed"),
        }
    }

    /// Passes the extent to a test program.
    pub(super) fn tell(self, tests: &mut Command) {
        if let Self::Whole { seed } = self {
            // Tests that usually try a sample then try every case.
            tests.env("LOCKSTEP_ALL", "1");
            // Overrides the fixed seed in the configuration of each property test.
            tests.env("PROPTEST_RNG_SEED", seed.to_string());
        }
    }

    /// Returns the seed of the first random run.
    pub(super) fn first_seed(self) -> u64 {
        match self {
            Self::Sample => 1,
            Self::Whole { seed } => seed,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn seeds_are_fixed_unless_all_is_asked_for() {
        let seed = |all, seed| Extent::of(all, seed).unwrap().first_seed();
        assert_eq!(seed(false, None), 1);
        assert_eq!(seed(true, Some(7)), 7);
        assert!((0..4).any(|_| seed(true, None) != seed(true, None)), "each is fresh");
        assert!(Extent::of(false, Some(7)).is_err());
    }
}
