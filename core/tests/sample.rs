//! Samples of what `cargo xtask test --all` tries in full, like those of `tests/src/sample.rs`.

use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::digest::Digest;
use lockstep_core::sim::random::mix;

/// Tells whether the long samples are asked for.
pub(crate) fn is_long_sample() -> bool {
    std::env::var_os("LOCKSTEP_ALL").is_some()
}

/// Returns a quarter of `count`, or all of it in a long sample.
pub(crate) fn runs(count: u64) -> u64 {
    if is_long_sample() { count } else { count / 4 }
}

/// Returns the first story of each lab, and about a quarter of the others by a hash of their names.
/// A long sample has every story.
pub(crate) fn stories() -> impl Iterator<Item = Story> {
    Story::ALL.into_iter().filter(|story| {
        let first = Story::of_lab(story.section().lab()).next();
        let mut digest = Digest::new();
        digest.text(story.name());
        is_long_sample() || first == Some(*story) || mix(digest.value()).is_multiple_of(4)
    })
}
