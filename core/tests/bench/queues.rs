//! The queue's benchmarks: rebalancing, and working off a backlog.

use lockstep_core::bench::queues::{moved, work_off};
use lockstep_core::labs::queue::protocol::ring::Placement;

#[test]
fn a_fifth_of_the_messages_moves_to_a_fifth_broker_and_four_fifths_with_modulo() {
    assert!(moved(Placement::Ring).abs_diff(200) < 30);
    assert!(moved(Placement::Jump).abs_diff(200) < 10);
    assert!(moved(Placement::Modulo).abs_diff(800) < 10);
}

#[test]
fn all_that_is_put_is_worked_on() {
    assert!(work_off(200) > 2_000);
}
