//! The count of the commands that a Raft server should have executed.

use lockstep_core::sim::process::NodeId;
use lockstep_framework::test_support::check::{Asks, Ledger};

fn of(client: u8, request: u64, in_session: bool) -> Asks {
    Asks::Client { client: NodeId(client), request, in_session }
}

#[test]
fn in_a_session_each_request_counts_once_and_late_ones_do_not() {
    let mut ledger = Ledger::default();
    for (asks, effects) in [
        (Asks::Preset, 1),
        (of(5, 1, true), 2),
        (of(5, 1, true), 2),
        (Asks::Nothing, 2),
        (of(5, 3, true), 3),
        (of(5, 2, true), 3),
        (of(6, 1, true), 4),
    ] {
        assert!(!ledger.enter(asks), "{asks:?}");
        assert_eq!(ledger.effects, effects, "{asks:?}");
    }
}

#[test]
fn without_sessions_what_arrives_twice_is_carried_out_twice() {
    let mut ledger = Ledger::default();
    for (asks, twice) in [
        (of(5, 1, false), false),
        (of(5, 3, false), false),
        (of(5, 2, false), false),
        (of(5, 2, false), true),
        (of(5, 3, true), true),
        (of(5, 3, true), false),
    ] {
        assert_eq!(ledger.enter(asks), twice, "{asks:?}");
    }
    assert_eq!(ledger.effects, 5);
}
