//! The grouping of Raft's planted bugs.

use lockstep_raft::bug::Bug;
use lockstep_raft_lab::planted::{Area, GUESSED};

#[test]
fn every_bug_belongs_to_one_part() {
    let all: usize = Area::ALL.into_iter().map(|area| area.bugs().count()).sum();
    assert_eq!(all, Bug::ALL.len());
    assert!(Area::ALL.into_iter().all(|area| area.bugs().next().is_some()));
}

#[test]
fn what_is_to_be_found_is_named_once() {
    let places = GUESSED.map(Bug::number);
    assert!(places.is_sorted_by(|one, other| one < other));
}
