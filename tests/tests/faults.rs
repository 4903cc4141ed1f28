//! Fault injection in each lab: no check fails without a bug, every planted bug is detected, and a
//! failing run can be shrunk and shared. The whole system is in `system_faults`.
//!
//! The seeds are fixed. `lockstep random --lab LAB --from SEED` repeats a failure.

use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::shrink::shrink;
use lockstep_core::lab::faults::{MAX_SEEDS, RandomOptions, RandomRun, USUAL_STEPS, draw};
use lockstep_core::labs::cache::ext::*;
use lockstep_core::labs::cache::protocol::operation::Outcome;
use lockstep_core::labs::detectors::checks::DetectorCheck;
use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::queue::protocol::node::Node;
use lockstep_core::raft::bug::Bug;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::time::LONGEST_RUN_US;
use lockstep_tests::faults::{Suite, stays_fixed};

/// Defines a module with the tests of each [`Suite`] that the expression yields.
macro_rules! suites {
    ($($module:ident: $suites:expr;)+) => { $(
        mod $module {
            use super::*;

            fn each(test: fn(&Suite)) {
                $suites.into_iter().for_each(|suite| test(&suite));
            }

            #[test]
            fn every_planted_bug_is_detected() {
                each(Suite::assert_bugs_detected);
            }

            #[test]
            fn a_run_follows_from_its_seed_and_again_from_its_choices() {
                each(Suite::assert_repeatable);
            }

            mod long {
                use super::*;

                #[test]
                fn no_check_fails_without_a_bug() {
                    each(Suite::assert_sound);
                }

                #[test]
                fn no_check_fails_under_wild_faults() {
                    each(Suite::assert_sound_when_wild);
                }

                #[test]
                fn every_rare_branch_is_taken() {
                    each(Suite::assert_branches_taken);
                }

                #[test]
                fn a_shrunk_run_is_smaller_and_fails_the_same_check() {
                    each(Suite::assert_shrinks);
                }

                #[test]
                fn no_planted_bugs_together_make_an_assertion_fail() {
                    each(Suite::assert_bugs_combine);
                }
            }
        }
    )+ };
}

suites! {
    raft: [Suite {
        sound_runs: 1_200,
        eventful: (|drawn| drawn.run.monitor.committed() > 0, 80),
        wild_runs: 400,
        branch_seeds: 3_000,
        rarest_branches: &["caught_up", "fell_behind", "snapshot_installed:kept"],
        combined_runs: 300,
        ..Suite::of(Lab::Raft)
    }];
    locks: [Suite {
        sound_runs: 400,
        eventful: (grants_locks, 80),
        wild_runs: 200,
        bug_seeds: 600,
        branch_seeds: 600,
        shrunk: Some(("token_per_term", Some("tokens_grow"))),
        ..Suite::of(Lab::Locks)
    }];
    cache: [Suite {
        eventful: (|drawn| answered(drawn) > 50, 80),
        wild_runs: 400,
        void_percent: Some(50),
        shrunk: Some(("loss_not_reported", None)),
        ..Suite::of(Lab::Cache)
    }];
    generals: [Suite {
        sound_runs: 3_000,
        branch_seeds: 3_000,
        combined_runs: 600,
        ..Suite::of(Lab::Generals)
    }];
    queue: [Suite {
        sound_runs: 600,
        eventful: (|drawn| worked(drawn) > 10, 50),
        void_percent: Some(5),
        shrunk: Some(("give_and_forget", None)),
        ..Suite::of(Lab::Queue)
    }];
    detectors: [Suite {
        sound_runs: 600,
        eventful: (has_fault_free_period, 20),
        wild_runs: 100,
        branch_seeds: 300,
        shrunk: Some(("hearsay_revives", None)),
        ..Suite::of(Lab::Detectors)
    }];
    declared: Lab::with_protocol().filter(|lab| lab.manifest().is_some()).map(Suite::of);
}

fn grants_locks(drawn: &RandomRun) -> bool {
    let locks = drawn.run.monitor.locks().expect("it is the lock lab");
    locks.moves().any(|(moves, _)| moves.len() > 1)
}

/// Counts the operations that the caches have answered.
fn answered(drawn: &RandomRun) -> usize {
    let nodes = drawn.run.world.nodes().iter();
    let caches = nodes.filter_map(|node| node.process.cache_node()?.cache());
    let is_answered = |outcome| !matches!(outcome, Outcome::Pending | Outcome::Unknown);
    let of_cache = caches.map(|cache| {
        let record = cache.processor().record().iter();
        record.filter(|operated| is_answered(operated.outcome)).count()
    });
    of_cache.sum()
}

/// Counts how often a consumer has processed a message.
fn worked(drawn: &RandomRun) -> u64 {
    let nodes = drawn.run.world.nodes().iter();
    nodes.filter_map(|node| Some(node.process.own::<Node>()?.consumer()?.works())).sum()
}

fn has_fault_free_period(drawn: &RandomRun) -> bool {
    drawn.run.monitor.verdict(DetectorCheck::LivingTrusted.into()).name() == "holds"
}

#[test]
fn runs_that_once_failed_a_check_stay_fixed() {
    assert!(stays_fixed(include_str!("../links/raft-false-alarms.txt")) > 0);
    assert!(stays_fixed(include_str!("../links/locks-convicted.txt")) > 1);
    assert!(stays_fixed(include_str!("../links/cache-convicted.txt")) > 5);
    assert!(stays_fixed(include_str!("../links/queue-convicted.txt")) > 1);
    assert!(stays_fixed(include_str!("../links/detectors-convicted.txt")) > 0);
}

#[test]
fn a_shrunk_run_of_raft_has_no_choice_to_spare() {
    for bug in [Bug::VoteTwice, Bug::LeaderDropsEntries, Bug::NoConsistencyCheck] {
        let demand = RandomOptions::of(bug.into());
        let (trial, violation) = (0..MAX_SEEDS)
            .find_map(|seed| {
                let drawn = draw(seed, demand);
                let violation = drawn.violation()?;
                (drawn.trial.choices.len() > 20).then_some((drawn.trial, violation))
            })
            .expect("some run with many choices fails a check");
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
fn a_run_in_which_nothing_can_happen_any_more_comes_to_its_end() {
    let demand = RandomOptions { wild: true, lab: Lab::Cache, bug: None };
    let drawn = draw(924_743_807_526, demand);
    assert_eq!(drawn.run.world.under_way(), 0, "the seed has lost what it was chosen for");
}

#[test]
fn nothing_is_put_down_for_after_the_longest_run() {
    let drawn = draw(707_614_455_956, RandomOptions { wild: true, lab: Lab::Cache, bug: None });
    assert!(drawn.trial.end.time_us > LONGEST_RUN_US * 9 / 10, "{:?}", drawn.trial.end);
}

mod long {
    use super::*;

    #[test]
    fn a_run_of_raft_takes_about_the_default_number_of_steps() {
        let steps: u64 =
            (0..400).map(|seed| draw(seed, RandomOptions::default()).run.world.steps()).sum();
        let expected = USUAL_STEPS * 9 / 10..=USUAL_STEPS * 11 / 10;
        assert!(expected.contains(&(steps / 400)), "{} steps a run", steps / 400);
    }
}
