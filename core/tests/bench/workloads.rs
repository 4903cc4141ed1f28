//! The workloads by which revisions are compared.

use lockstep_core::bench::{steps, workload};
use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;

#[test]
fn revisions_are_compared_by_the_same_workloads() {
    for (lab, text) in [
        (Lab::Raft, include_str!("../../../tests/wasm/workloads/raft.json")),
        (Lab::Locks, include_str!("../../../tests/wasm/workloads/locks.json")),
        (Lab::Cache, include_str!("../../../tests/wasm/workloads/cache.json")),
        (Lab::Queue, include_str!("../../../tests/wasm/workloads/queue.json")),
        (Lab::Detectors, include_str!("../../../tests/wasm/workloads/detectors.json")),
    ] {
        let scenario = Scenario::from_json(text).expect("it is a scenario file");
        assert_eq!((scenario.config, scenario.seed), (workload(lab), 1), "{lab:?}");
    }
}

#[test]
fn every_lab_has_a_workload_that_goes_on_until_its_end() {
    for lab in Lab::with_protocol() {
        let taken = steps(lab, 500, true).steps();
        let may_end = lab == Lab::Generals && taken > 0;
        assert!(taken == 500 || may_end, "{lab:?}: {taken}");
    }
}
