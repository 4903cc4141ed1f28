//! Nothing fails: the protocol by itself, in every variant.

use lockstep_cache::protocol::node::NodeSettings;
use lockstep_cache::protocol::placement::Placement;
use lockstep_cache::protocol::setting::SettingValues;
use lockstep_cache::protocol::table::Interconnect;
use lockstep_test_kit::rng::Rng;

use crate::runs::bench::{Bench, SMALL, random_operation, shuffle_delays};

/// Random operations of all nodes over links whose delays change when nothing is under way.
pub(crate) fn storm(settings: NodeSettings, seed: u64, operations: u64) -> Bench {
    let mut bench = Bench::new(settings, seed);
    let mut rng = Rng::new(seed ^ 0xC0FFEE);
    let mut count = 0;
    for _ in 0..operations / 40 {
        for _ in 0..40 {
            let node = u8::try_from(rng.below(u64::from(settings.placement.caches))).unwrap();
            bench.ask(node, random_operation(&mut rng, &settings, &mut count));
            bench.settle(rng.below(12));
        }
        bench.settle(100_000);
        bench.judge_quiet();
        if !bench.faults.is_empty() {
            break;
        }
        shuffle_delays(&mut bench.world, &mut rng);
    }
    bench
}

fn assert_fault_free(settings: NodeSettings) {
    for seed in 0..12 {
        for capacity in 1..=4 {
            let features = SettingValues { capacity, ..settings.features };
            let settings = NodeSettings { features, ..settings };
            let bench = storm(settings, seed, 400);
            assert!(bench.faults.is_empty(), "{settings:?}, seed {seed}: {:#?}", bench.faults);
        }
    }
}

fn with(exclusive: bool, answer_invalidations: bool) -> NodeSettings {
    let placement =
        Placement { interconnect: Interconnect::Directory, caches: 4, homes: 2, gap: 0 };
    let features = SettingValues { exclusive, answer_invalidations, ..SettingValues::default() };
    NodeSettings { placement, lines: 5, features, ..SMALL }
}

#[test]
fn msi_is_coherent_over_any_delays() {
    assert_fault_free(with(false, false));
}

#[test]
fn mesi_is_coherent_over_any_delays() {
    assert_fault_free(with(true, false));
}

#[test]
fn so_are_both_when_invalidations_are_answered_at_once() {
    assert_fault_free(with(false, true));
    assert_fault_free(with(true, true));
}

#[test]
fn two_lines_of_one_cache_in_each_others_way() {
    assert_fault_free(NodeSettings { lines: 2, ..with(true, false) });
    assert_fault_free(NodeSettings { lines: 1, ..with(true, true) });
}

#[test]
fn the_same_seed_gives_the_same_digest() {
    let digest = |seed| storm(with(true, false), seed, 200).world.digest();
    assert_eq!(digest(1), digest(1));
    assert_ne!(digest(1), digest(2));
}

mod long {
    use super::*;

    #[test]
    fn the_bus_is_coherent_with_msi_and_mesi() {
        for exclusive in [false, true] {
            let placement =
                Placement { interconnect: Interconnect::Bus, caches: 4, homes: 1, gap: 0 };
            assert_fault_free(NodeSettings { placement, ..with(exclusive, false) });
        }
    }
}
