//! Samples of what `cargo xtask test --all` tries in full, like those of `tests/kit`.

use lockstep_core::scenario::gallery::Story;
use lockstep_test_kit::sample::{hash_of, is_long_sample};

/// Returns the first story of each lab, and about a quarter of the others by a hash of their names.
/// A long sample has every story.
pub(crate) fn stories() -> impl Iterator<Item = Story> {
    Story::ALL.into_iter().filter(|story| {
        let first = Story::of_lab(story.section().lab()).next();
        is_long_sample() || first == Some(*story) || hash_of(*story).is_multiple_of(4)
    })
}
