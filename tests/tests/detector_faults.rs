//! Random weather in the lab of failure detectors: nothing is convicted without a bug, every bug
//! is, each by a check of its own, and what is found can be handed to anybody.
//!
//! The seeds are fixed, so a failure here happens again; `lockstep random --lab detectors --from
//! SEED` shows it.

use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::{Demand, MAX_SEEDS, draw};
use lockstep_core::labs::detectors::checks::DetectorCheck;
use lockstep_core::labs::detectors::protocol::bug::Bug;
use lockstep_tests::faults::{
    comes_again, detected, never_detected, never_taken, shrinks, stays_fixed,
};

/// How many runs without a bug.
const SOUND_RUNS: u64 = 600;
/// Within how many runs every branch is taken.
const BRANCH_SEEDS: u64 = 300;

/// Runs that were convicted once.
const FOUND: &str = include_str!("../links/detectors-convicted.txt");

const SOUND: Demand = Demand { lab: Lab::Detectors, wild: false, bug: None };

#[test]
fn no_check_fails_without_a_bug_and_many_fault_free_periods_are_checked() {
    let mut judged = 0;
    for seed in 0..SOUND_RUNS {
        let drawn = draw(seed, SOUND);
        assert_eq!(detected(seed, SOUND, &drawn), None);
        let verdict = drawn.run.monitor.verdict(DetectorCheck::LivingTrusted.into());
        judged += u64::from(verdict.name() == "holds");
    }
    assert!(judged > SOUND_RUNS / 5, "{judged} of {SOUND_RUNS} had a calm that was judged");
}

/// Also says how many seeds convict each bug, with `-- --nocapture`.
#[test]
fn every_planted_bug_is_detected_within_a_bounded_number_of_seeds() {
    let bugs = Bug::ALL.into_iter().map(Into::into);
    assert_eq!(never_detected(bugs, MAX_SEEDS), [], "within {MAX_SEEDS} seeds");
}

/// Also says how often each branch was taken by then.
#[test]
fn every_rare_branch_is_taken_within_a_bounded_number_of_seeds() {
    let missing = never_taken(Lab::Detectors, BRANCH_SEEDS);
    assert_eq!(missing, Vec::<&str>::new(), "in {BRANCH_SEEDS} seeds");
}

#[test]
fn a_run_follows_from_its_seed_and_again_from_its_choices() {
    for seed in 0..20 {
        comes_again(seed, Demand { wild: seed % 3 == 0, ..SOUND });
    }
}

#[test]
fn fixed_runs_stay_fixed() {
    assert!(stays_fixed(FOUND) > 0, "there is something to be mended");
}

#[test]
fn a_shrunk_run_is_smaller_and_fails_the_same_check() {
    shrinks(Demand::of(Bug::HearsayRevives.into()), MAX_SEEDS);
}

#[test]
fn no_planted_bugs_together_make_an_assertion_fail() {
    let mut detected = 0;
    for seed in 0..150_u64 {
        let mut trial = draw(seed, Demand { wild: true, ..SOUND }).trial;
        let planted = |bug: &Bug| seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> bug.number() & 3 == 3;
        let own = trial.config.detectors_mut().expect("it is a lab of failure detectors");
        own.bugs = Bug::ALL.into_iter().filter(planted).collect();
        // That it returns is what is tested.
        detected += u64::from(trial.violation().is_some());
    }
    assert!(detected > 0, "bugs together are convicted of something");
}
