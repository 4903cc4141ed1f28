//! The number of heartbeats that the check of tuned timeouts requires.

use lockstep_core::raft::round_trips::Sums;
use lockstep_framework::test_support::check::are_enough;

#[test]
fn loss_calls_for_more_heartbeats() {
    for (count, fewest) in [(32, 2), (31, 2), (30, 3), (24, 5), (16, 10), (10, 19)] {
        let sums = Sums { count, sent: 32, ..Sums::default() };
        assert!(are_enough(&sums, fewest) && !are_enough(&sums, fewest - 1), "{count}");
    }
}
