//! Samples of what `cargo xtask test --all` tries in full.
//!
//! A story of more than 5,000 steps is in a sample only by name. Seed a story's random draws with
//! `hash_of`, and not with its place, so that a new story changes no other's.

use lockstep_kernel::digest::Digest;
use lockstep_kernel::random::mix;
use lockstep_kernel::run::Goal;
use lockstep_scenario::gallery::Story;

/// The most steps in the run of a sampled story, so that no story can add minutes to the tests.
const MAX_STEPS: u64 = 5_000;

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

/// Hashes a story's name. Unlike its place in the gallery, that stays when stories are added.
#[must_use]
pub fn hash_of(story: Story) -> u64 {
    let mut digest = Digest::new();
    digest.text(story.name());
    mix(digest.value())
}

/// Tells whether a story is in the sample of about one in `one_in`. That depends only on its own
/// name and run. A long sample has every story.
#[must_use]
pub fn has(story: Story, one_in: u64) -> bool {
    is_long_sample() || hash_of(story).is_multiple_of(one_in) && is_short(story)
}

/// Returns about a quarter of the stories, or all in a long sample.
pub fn stories() -> impl Iterator<Item = Story> {
    Story::ALL.into_iter().filter(|story| has(*story, 4))
}

/// Tells whether a story's run ends within [`MAX_STEPS`].
fn is_short(story: Story) -> bool {
    let scenario = story.in_english();
    let mut session = scenario.open();
    session.seek(Goal::Moment(scenario.end()));
    session.work(MAX_STEPS)
}
