//! The grouping of the cache's planted bugs.

use lockstep_cache::planted::{Area, GUESSED};
use lockstep_cache::protocol::bug::Bug;

#[test]
fn every_bug_is_about_one_thing() {
    let all: usize = Area::ALL.into_iter().map(|area| area.bugs().count()).sum();
    assert_eq!(all, Bug::ALL.len());
    assert!(Area::ALL.into_iter().all(|area| area.bugs().any(|bug| GUESSED.contains(&bug))));
}

#[test]
fn guessed_bugs_are_listed_once() {
    assert!(GUESSED.map(Bug::number).is_sorted_by(|one, other| one < other));
}
