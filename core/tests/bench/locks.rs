//! The lock table's benchmark runs at several sizes.

use lockstep_core::bench::locks::{PHASES, Work};

#[test]
fn the_work_can_be_done_by_few_and_by_many_and_twice() {
    for clients in [2, 3, 100] {
        let mut work = Work::new(clients);
        for _ in 0..2 {
            PHASES.iter().for_each(|(_, phase)| phase(&mut work));
        }
    }
}
