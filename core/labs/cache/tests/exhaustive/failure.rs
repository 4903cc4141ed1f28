//! A cache crashes, or its lease runs out, at any moment: nothing goes wrong, and the bugs of
//! leases that a search without clocks can find are found.
//!
//! Three caches are searched by `lockstep bench`.

use lockstep_cache::checks::exhaustive::{Model, Violation};
use lockstep_cache::protocol::bug::Bug;
use lockstep_cache::protocol::setting::SettingValues;

use super::{assert_right, found};

fn model(exclusive: bool) -> Model {
    let features = SettingValues { exclusive, ..SettingValues::default() };
    Model { caches: 2, ..Model::with_failures(features, 1) }
}

/// A write-back that is put off is a matter of clocks, and of random runs. A cache that ignores the
/// end of its lease waits for ever before it reads something stale.
#[test]
fn every_bug_of_leases_but_that_of_a_deadline_is_found() {
    use Violation::{Deadlock, StaleCopy};
    for (bug, expected) in [
        (Bug::LeaseIgnored, (Deadlock, 4)),
        (Bug::ReclaimTooEarly, (StaleCopy, 4)),
        (Bug::LossNotReported, (StaleCopy, 5)),
    ] {
        assert_eq!(found(model(true), bug), Some(expected), "{bug:?}");
    }
}

mod long {
    use super::*;

    #[test]
    fn a_failure_at_any_moment_leaves_nothing_wrong() {
        assert_right("a failure, MESI", &model(true), 434_696);
    }
}
