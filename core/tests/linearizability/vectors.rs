//! Histories whose verdicts other projects publish: those of Porcupine's tests.

use std::path::Path;

use lockstep_core::check::linearizability::format::{jepsen, porcupine};
use lockstep_core::check::linearizability::{Model, Operation, Register};

use crate::linearizability::is_linearizable;
use crate::vectors;

/// The histories of Jepsen's etcd test that are linearizable; the others of 0 to 49 are not.
const LINEARIZABLE: [u32; 10] = [2, 5, 7, 18, 25, 31, 38, 45, 48, 49];

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

fn assert_verdict<M: Model>(path: &Path, history: &[Operation<M>], expected: bool) {
    assert_eq!(is_linearizable(history), expected, "{}", path.display());
}

#[test]
#[ignore = "needs outside data: see core/tests/vectors.rs"]
fn fifty_histories_of_a_register() {
    let folder = vectors::folder("linearizability/jepsen-etcd");
    for number in 0..50 {
        let path = folder.join(format!("etcd_{number:03}.log"));
        let told = jepsen::read::<Register>(&read(&path)).expect("a log");
        assert_verdict(&path, &told.history, LINEARIZABLE.contains(&number));
    }
}

#[test]
#[ignore = "needs outside data: see core/tests/vectors.rs"]
fn four_histories_of_a_store() {
    let folder = vectors::folder("linearizability/kv");
    for (name, expected) in
        [("c01-ok", true), ("c01-bad", false), ("c10-ok", true), ("c10-bad", false)]
    {
        let path = folder.join(format!("{name}.txt"));
        let told = porcupine::read(&read(&path)).expect("a history");
        assert_verdict(&path, &told.history, expected);
    }
}
