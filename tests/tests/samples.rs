//! The samples of stories that other tests take.

use lockstep_core::scenario::gallery::Story;
use lockstep_test_kit::sample::{has, is_long_sample, stories};

#[test]
fn a_long_story_is_only_in_a_long_sample() {
    let named = |name| Story::named(name).unwrap();
    assert!(has(named("leader-crash"), 1));
    assert_eq!(has(named("system-demo"), 1), is_long_sample());
}

#[test]
fn the_sample_has_a_fifth_of_the_stories_at_least() {
    assert!(stories().count() > Story::ALL.len() / 5);
}
