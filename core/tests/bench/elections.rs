//! The election benchmark agrees with published results.

use lockstep_core::bench::elections::{PUBLISHED, Published, times_us};

#[test]
fn elections_take_as_long_as_was_published() {
    for Published { down, mean_us, .. } in PUBLISHED {
        let times_us = times_us(down, 2_000);
        let measured_us = times_us.iter().sum::<u64>() / 2_000;
        let apart_us = measured_us.abs_diff(mean_us);
        assert!(apart_us * 10 < mean_us, "{down} down: {measured_us} us, not {mean_us}");
    }
}
