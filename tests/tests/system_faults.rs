//! Random fault injection in the whole system: no check fails without a bug, and the bugs of the
//! shop and of its layers are detected.
//!
//! The seeds are fixed; `lockstep random --lab system --from SEED` shows a failure again.

use lockstep_core::check::Check;
use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::{MAX_SEEDS, RandomOptions, draw};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::protocol::rules::Bug;
use lockstep_core::scenario::Scenario;
use lockstep_test_kit::sample;
use lockstep_tests::faults::{comes_again, detected, played, shrinks, stays_fixed};

const SOUND: RandomOptions = RandomOptions { lab: Lab::System, wild: false, bug: None };

/// Returns the first check that detects `bug` in this lab.
fn detecting(bug: AnyBug) -> Option<Check> {
    (0..MAX_SEEDS).find_map(|seed| {
        Some(draw(seed, RandomOptions { bug: Some(bug), ..SOUND }).violation()?.check)
    })
}

#[test]
fn each_bug_of_the_shop_is_detected_by_its_check() {
    // The last check has its bug in `recovery`.
    let [checks @ .., _] = ShopCheck::ALL;
    for (bug, check) in Bug::ALL.into_iter().zip(checks) {
        assert_eq!(detecting(bug.into()), Some(check.into()), "{bug:?}");
    }
    assert_eq!(Bug::ALL[checks.len()..], [Bug::HomeMovesEarly]);
    assert_eq!(detecting(Bug::HomeMovesEarly.into()).map(Check::lab), Some(Lab::Cache));
}

#[test]
fn a_bug_of_each_layer_is_detected_by_that_layer() {
    for name in
        ["vote_twice", "grant_beside_holders", "shared_written", "ack_on_delivery", "random_target"]
    {
        let bug = AnyBug::named(name).expect("a bug");
        assert_eq!(detecting(bug).map(Check::lab), Some(bug.lab()), "{name}");
    }
}

#[test]
fn fixed_runs_stay_fixed() {
    assert!(stays_fixed(include_str!("../links/system-convicted.txt")) > 1);
}

#[test]
fn a_removed_server_does_not_keep_a_shop_from_finding_the_leader() {
    let demand = RandomOptions { lab: Lab::System, ..RandomOptions::default() };
    assert_eq!(draw(54_001_588, demand).violation(), None);
}

#[test]
fn a_random_extension_does_not_sell_one_item_up_to_the_stock_of_another() {
    let demand = RandomOptions { lab: Lab::System, ..RandomOptions::default() };
    for seed in [53_001_211, 53_009_423, 53_011_704] {
        assert_eq!(draw(seed, demand).violation(), None, "seed {seed}");
    }
}

mod long {
    use super::*;

    #[test]
    fn no_check_fails_without_a_bug() {
        for seed in 0..sample::runs(120) {
            let demand = RandomOptions { wild: seed % 3 == 0, ..SOUND };
            assert_eq!(detected(seed, demand, &draw(seed, demand)), None);
        }
    }

    #[test]
    fn a_run_comes_again_from_its_link_and_its_file_and_can_be_looked_at() {
        for seed in 0..sample::runs(8) {
            comes_again(seed, SOUND);
            let trial = draw(seed, SOUND).trial;
            let scenario = Scenario::of_trial(&trial);
            assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario), "seed {seed}");
            assert!(!played(trial).queries().is_empty());
        }
    }

    #[test]
    fn a_shrunk_run_is_smaller_and_fails_the_same_check() {
        shrinks(RandomOptions::of(Bug::OldPrice.into()), MAX_SEEDS);
    }

    #[test]
    fn no_planted_bugs_together_make_an_assertion_fail() {
        for seed in 0..sample::runs(24) {
            let mut trial = draw(seed, RandomOptions { wild: true, ..SOUND }).trial;
            let bugs = (seed..).zip(AnyBug::all().filter(|bug| bug.is_of(Lab::System)));
            for (_, bug) in bugs.filter(|(place, _)| place % (5 + seed) == 0) {
                trial.config.plant(bug).expect("it is of this lab");
            }
            // That it returns is what is tested.
            let _ = played(trial).view(8);
        }
    }
}
