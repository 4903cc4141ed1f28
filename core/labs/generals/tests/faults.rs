//! Random fault injection detects a general who breaks the rule, and blames no other.

use lockstep_framework::check::Check;
use lockstep_framework::lab::faults::{RandomOptions, draw};
use lockstep_generals::checks::GeneralsCheck;
use lockstep_generals::protocol::rules::Bug;

#[test]
fn an_unconfirmed_attack_is_detected() {
    let violations = (0..200).filter_map(|seed| {
        let drawn = draw(seed, RandomOptions::of(Bug::AttackUnconfirmed.into()));
        drawn.violation().map(|violation| violation.check)
    });
    let violations: Vec<Check> = violations.collect();
    assert!(violations.len() > 10, "{}", violations.len());
    assert!(violations.iter().all(|check| *check == Check::from(GeneralsCheck::AttackTogether)));
}
