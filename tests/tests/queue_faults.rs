//! Random weather in the queue lab: nothing is convicted without a bug, every bug is, and what is
//! found can be handed to anybody.
//!
//! The seeds are fixed, so a failure here happens again; `lockstep random --lab queue --from SEED`
//! shows it.

use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::{Demand, Drawn, MAX_SEEDS, draw};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::labs::brokers::checks::BrokerCheck;
use lockstep_core::labs::brokers::protocol::bug::Bug;
use lockstep_core::labs::brokers::protocol::node::Node;
use lockstep_tests::faults::{
    comes_again, detected, never_detected, never_taken, shrinks, stays_fixed,
};

/// How many runs without a bug.
const SOUND_RUNS: u64 = 600;
/// How many of them in wild weather.
const WILD_RUNS: u64 = 300;
/// Within how many runs every branch is taken.
const BRANCH_SEEDS: u64 = 1_000;

/// Runs that were convicted once.
const FOUND: &str = include_str!("../links/queue-convicted.txt");

const SOUND: Demand = Demand { lab: Lab::Brokers, wild: false, bug: None };

/// How often the work of a message was done in a run.
fn worked(drawn: &Drawn) -> u64 {
    let nodes = drawn.run.world.nodes().iter();
    nodes.filter_map(|node| Some(node.process.own::<Node>()?.consumer()?.works())).sum()
}

#[test]
fn no_check_fails_without_a_bug_and_in_most_runs_much_is_worked_on() {
    let mut eventful = 0;
    for seed in 0..SOUND_RUNS {
        let drawn = draw(seed, SOUND);
        assert_eq!(detected(seed, SOUND, &drawn), None);
        eventful += u64::from(worked(&drawn) > 10);
    }
    assert!(eventful > SOUND_RUNS / 2, "{eventful} of {SOUND_RUNS} came to something");
}

#[test]
fn no_check_fails_under_wild_faults_either() {
    let mut void = 0;
    for seed in 0..WILD_RUNS {
        let demand = Demand { wild: true, ..SOUND };
        let drawn = draw(seed, demand);
        assert_eq!(detected(seed, demand, &drawn), None);
        let verdict = |check: BrokerCheck| drawn.run.monitor.verdict(check.into());
        let mut verdicts = BrokerCheck::ALL.into_iter().map(verdict);
        void += u64::from(verdicts.any(|verdict| verdict.assumption().is_some()));
    }
    assert!(void > WILD_RUNS / 20, "in {void} of {WILD_RUNS} something was taken from a check");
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
    let missing = never_taken(Lab::Brokers, BRANCH_SEEDS);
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
    assert!(stays_fixed(FOUND) > 1, "there is something to be mended");
}

#[test]
fn a_shrunk_run_is_smaller_and_fails_the_same_check() {
    shrinks(Demand::of(Bug::GiveAndForget.into()), MAX_SEEDS);
}

#[test]
fn no_planted_bugs_together_make_an_assertion_fail() {
    let mut detected = 0;
    for seed in 0..150_u64 {
        let mut trial = draw(seed, Demand { wild: true, ..SOUND }).trial;
        let planted = |bug: &Bug| seed.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> bug.number() & 3 == 3;
        let queue = trial.config.brokers_mut().expect("it is the queue lab");
        queue.bugs = Bug::ALL.into_iter().filter(planted).collect();
        // That it returns is what is tested.
        detected += u64::from(trial.violation().is_some());
    }
    assert!(detected > 0, "bugs together are convicted of something");
}
