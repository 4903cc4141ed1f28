//! Samples of what `cargo xtask test --all` tries in full.

use lockstep_core::scenario::gallery::Story;

/// Tells whether the long samples are asked for.
#[must_use]
pub fn is_long_sample() -> bool {
    std::env::var_os("LOCKSTEP_ALL").is_some()
}

/// Returns a quarter of `count`, or all of it in a long sample.
#[must_use]
pub fn runs(count: u64) -> u64 {
    if is_long_sample() { count } else { count / 4 }
}

/// Returns every fourth story, or all stories in a long sample.
pub fn stories() -> impl Iterator<Item = Story> {
    Story::ALL.into_iter().step_by(if is_long_sample() { 1 } else { 4 })
}
