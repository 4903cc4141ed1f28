//! Every lab's checks see the delays between places: distance makes none of them fail.
//!
//! `LOCKSTEP_SEEDS` changes the number of runs per lab.

use lockstep_core::analysis::condition::scope::Scope;
use lockstep_core::analysis::futures::Fear;
use lockstep_core::lab::faults::{Families, Family, RandomOptions, Trial, draw};
use lockstep_core::lab::{Choice, Lab, LabConfig, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::history::keep_ascending;
use lockstep_core::sim::place::{CITIES, PlaceAction};
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};
use lockstep_test_kit::sample;

fn seeds() -> u64 {
    std::env::var("LOCKSTEP_SEEDS").map_or(sample::runs(12), |seeds| seeds.parse().unwrap())
}

/// Puts the nodes in random cities, and some in none. With two seeds in three the cities are only a
/// few milliseconds apart, so that the checks that need a quick network still apply.
fn placed(config: &LabConfig, seed: u64) -> LabConfig {
    let (mut config, rng) = (config.clone(), RandomStream::new(seed));
    for (node, name) in config.names().nodes() {
        let city = usize::try_from(rng.between(node.0.into(), 0, 0, 7)).unwrap();
        config.places.put(name, CITIES.get(city).copied());
    }
    let divisor = [1, 8, 50][usize::try_from(seed % 3).unwrap()];
    for (index, one) in CITIES.iter().enumerate() {
        for other in &CITIES[..index] {
            let time_us = config.places.round_trip_us(*one, *other).unwrap();
            config.places.set_round_trip(*one, *other, Some(time_us / divisor));
        }
    }
    config
}

fn assert_sound(trial: Trial) {
    let violation = trial.violation();
    let Trial { config, seed, choices, end } = trial;
    let scenario =
        Scenario { config, seed, choices, until_us: end.time_us + 1, ..Scenario::default() };
    assert_eq!(violation, None, "{:?} {seed}: {}", scenario.config.lab(), scenario.encode());
}

/// Replays a lab's random runs with places, in which nodes also move and places are cut off.
fn random_runs(lab: Lab) {
    for seed in 0..seeds() {
        let mut trial = draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial;
        trial.config = placed(&trial.config, seed);
        let (names, places) = (trial.config.names(), trial.config.places.clone());
        for (at, choice) in trial.choices.iter_mut().filter(|_| seed % 2 == 1) {
            match *choice {
                Choice::Cut { from, .. } if let Some(place) = places.of(names.name(from)) => {
                    *choice = Choice::AtPlace { place, action: PlaceAction::CutOff };
                }
                Choice::Heal { .. } => *choice = Choice::HealAll,
                Choice::Link { from: node, .. } => {
                    let place = CITIES[usize::try_from(at.time_us % 7).unwrap()];
                    *choice = Choice::Locate { node, place };
                }
                _ => {}
            }
        }
        assert_sound(trial);
    }
}

/// Injects random faults into a lab's default run with places.
fn default_runs(lab: Lab) {
    for seed in 0..seeds().div_ceil(4) {
        let config = placed(&LabConfig::default_of(lab), seed);
        let loaded = LabConfig { load_us: Some(100_000), ..config.clone() };
        let config = if loaded.check().is_ok() { loaded } else { config };
        let mut session = Session::open(&config, seed, Vec::new());
        session.go(Goal::Moment(Moment::after(3 * SECOND_US)));
        let failure = Scope::new(&config, &[]).outcome("failure").unwrap();
        let families = Family::ALL.into_iter().filter(|family| *family != Family::Disks);
        let families = families.fold(Families::default(), Families::toggled);
        let fear = Fear::new(&session, Moment::START, &failure, families, None);
        assert!(fear.in_the_run().is_none(), "{lab:?} {seed}");
        assert_eq!(fear.first(0..2), None, "{lab:?} {seed}: {:?}", config.places.nodes);
    }
}

/// Checks that a change of power does what the crashes or restarts of the place's nodes do.
fn power(lab: Lab) {
    for seed in 0..seeds().div_ceil(4) {
        let trial = draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial;
        let config = placed(&trial.config, seed);
        let Some(&(_, place)) = config.places.nodes.first() else { continue };
        let mut whole = trial.choices.clone();
        let mut parts = whole.clone();
        for (third, action) in [(1, PlaceAction::PowerOff), (2, PlaceAction::PowerOn)] {
            let at = Moment::before(trial.end.time_us * third / 3 + 1);
            let choice = Choice::AtPlace { place, action };
            let of_node = |(node, name)| choice.power_of(node, config.places.of(name).as_ref());
            parts.extend(config.names().nodes().filter_map(of_node).map(|part| (at, part)));
            whole.push((at, choice));
        }
        let [whole, parts] = [whole, parts].map(|mut choices| {
            choices.sort_by_key(|(at, _)| *at);
            keep_ascending(&mut choices);
            let mut session = Session::open(&config, seed, choices);
            session.go(Goal::Moment(Moment::after(trial.end.time_us)));
            let verdicts: Vec<_> = session.checks().iter().map(|it| it.verdict.name()).collect();
            (verdicts, session.operations(), session.view(0).messages)
        });
        assert!(whole == parts, "{lab:?} {seed}: {:?} and {:?}", whole.0, parts.0);
    }
}

mod long {
    use super::*;

    #[test]
    fn no_check_fails_in_random_runs_with_places() {
        Lab::ALL.into_iter().for_each(random_runs);
    }

    #[test]
    fn no_check_fails_when_faults_befall_a_default_run_with_places() {
        Lab::ALL.into_iter().for_each(default_runs);
    }

    #[test]
    fn a_change_of_power_is_the_crash_or_restart_of_each_node() {
        Lab::ALL.into_iter().for_each(power);
    }
}
