//! Random weather: nothing is convicted without a bug, every bug is, and a run that shows something
//! can be handed to anybody.
//!
//! The seeds are fixed, so a failure here happens again; each message names its seed, and
//! `lockstep random --from SEED` shows it. Fresh seeds are drawn by `cargo xtask test --only
//! random`.

use std::collections::BTreeMap;

use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::shrink::shrink;
use lockstep_core::lab::faults::{Demand, MAX_SEEDS, USUAL_STEPS, draw};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::raft::bug::Bug;
use lockstep_core::scenario::Scenario;
use lockstep_tests::faults::{comes_again, detected, never_detected, never_taken};

/// How many runs without a bug.
const SOUND_RUNS: u64 = 1_200;
/// How many of them in wild weather.
const WILD_RUNS: u64 = 400;

/// Within how many runs every branch is taken.
const BRANCH_SEEDS: u64 = 3_000;

#[test]
fn no_check_fails_without_a_bug_and_most_runs_come_to_something() {
    let (mut steps, mut eventful) = (0, 0);
    for seed in 0..SOUND_RUNS {
        let demand = Demand::default();
        let drawn = draw(seed, demand);
        assert_eq!(detected(seed, demand, &drawn), None);
        steps += drawn.run.world.steps();
        eventful += u64::from(drawn.run.monitor.committed() > 0);
    }
    let usual = USUAL_STEPS * 9 / 10..=USUAL_STEPS * 11 / 10;
    assert!(usual.contains(&(steps / SOUND_RUNS)), "{} steps a run", steps / SOUND_RUNS);
    // Weather in which nothing is ever committed would prove nothing.
    assert!(eventful > SOUND_RUNS * 8 / 10, "{eventful} of {SOUND_RUNS} committed something");
}

#[test]
fn no_check_fails_under_wild_faults_either() {
    for seed in 0..WILD_RUNS {
        let demand = Demand { wild: true, ..Demand::default() };
        assert_eq!(detected(seed, demand, &draw(seed, demand)), None);
    }
}

/// Also says how many seeds convict each bug, with `-- --nocapture`.
#[test]
fn every_planted_bug_is_detected_within_a_bounded_number_of_seeds() {
    let bugs = Bug::ALL.into_iter().map(AnyBug::from);
    assert_eq!(never_detected(bugs, MAX_SEEDS), [], "within {MAX_SEEDS} seeds");
}

/// Also says how often each branch was taken by then.
#[test]
fn every_rare_branch_is_taken_within_a_bounded_number_of_seeds() {
    let missing = never_taken(Lab::Raft, BRANCH_SEEDS);
    assert_eq!(missing, Vec::<&str>::new(), "in {BRANCH_SEEDS} seeds");
}

#[test]
fn a_run_follows_from_its_seed_and_again_from_its_choices() {
    for (seed, bug) in (0..40).zip([None, Some(Bug::VoteTwice.into())].into_iter().cycle()) {
        comes_again(seed, Demand { wild: seed % 3 == 0, bug, ..Demand::default() });
    }
}

#[test]
fn a_shrunk_run_is_smaller_and_fails_the_same_check() {
    for bug in [Bug::VoteTwice, Bug::LeaderDropsEntries, Bug::NoConsistencyCheck] {
        let demand = Demand::of(bug.into());
        let (trial, violation) = (0..MAX_SEEDS)
            .find_map(|seed| {
                let drawn = draw(seed, demand);
                let violation = drawn.violation()?;
                (drawn.trial.choices.len() > 20).then_some((drawn.trial, violation))
            })
            .expect("some run with many choices is convicted");
        let shrunk = shrink(trial.clone(), violation);
        assert_eq!(shrunk.violates(violation.check), Some(shrunk.end));
        assert!(shrunk.choices.len() <= 12, "{bug:?}: {:?}", shrunk.choices);
        // No single choice can be left out any more.
        for place in 0..shrunk.choices.len() {
            let mut without = shrunk.clone();
            without.choices.remove(place);
            assert_eq!(without.violates(violation.check), None, "{bug:?} {place}");
        }
        assert_eq!(Scenario::of_trial(&shrunk).check(), Ok(()));
    }
}

#[test]
fn no_planted_bugs_together_make_an_assertion_fail() {
    let mut detected = BTreeMap::<_, u64>::new();
    for seed in 0..300_u64 {
        let mut trial = draw(seed, Demand { wild: true, ..Demand::default() }).trial;
        let planted = |bug: &Bug| seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> *bug as u8 & 3 == 3;
        trial.config.bugs = Bug::ALL.into_iter().filter(planted).collect();
        // That it returns is what is tested.
        if let Some(violation) = trial.violation() {
            *detected.entry(violation.check.name()).or_default() += 1;
        }
    }
    assert!(!detected.is_empty(), "bugs together are convicted of something");
}
