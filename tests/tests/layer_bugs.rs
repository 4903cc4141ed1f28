//! A lab takes the planted bugs of its layers.

use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::{RandomOptions, draw, draw_with_rush};
use lockstep_core::lab::numbered::AnyBug;
use lockstep_framework::test_support::lab::drawn_config;
use lockstep_test_kit::sample::is_long_sample;

/// Lists each lab with each bug that it takes from another lab.
fn demands() -> impl Iterator<Item = RandomOptions> {
    Lab::with_protocol().flat_map(|lab| {
        let bugs = AnyBug::all().filter(move |bug| bug.is_of(lab) && bug.lab() != lab);
        bugs.map(move |bug| RandomOptions { lab, wild: false, bug: Some(bug) })
    })
}

#[test]
fn the_bias_towards_a_layers_bug_leaves_a_valid_configuration() {
    for (demand, seed) in demands().flat_map(|demand| (0..40).map(move |seed| (demand, seed))) {
        let demand = RandomOptions { wild: seed % 4 == 3, ..demand };
        assert!(drawn_config(seed, demand).check().is_ok(), "{demand:?}, seed {seed}");
    }
}

mod long {
    use super::*;

    #[test]
    fn each_lab_runs_with_each_bug_of_its_layers() {
        let mut detected = 0;
        let seeds = if is_long_sample() { 12 } else { 1 };
        for (first, demand) in (1..).zip(demands()) {
            for seed in first..first + seeds {
                let demand = RandomOptions { wild: seed % 4 == 0, ..demand };
                let drawn = if seed % 3 == 0 { draw_with_rush } else { draw }(seed, demand);
                assert!(drawn.trial.config.all_bugs().eq(demand.bug), "{demand:?}, seed {seed}");
                detected += usize::from(drawn.violation().is_some());
            }
        }
        assert!(detected > demands().count() / 4, "only {detected} runs failed a check");
    }
}
