//! Percentiles of measured times.

use lockstep_core::lab::times::Times;

#[test]
fn percentiles_are_times_that_were_measured() {
    assert_eq!(Times::of(Vec::new()), Times::default());
    let times = Times::of((1..=100).rev().collect());
    let Times { count, p50_us, p95_us, p99_us, longest_us } = times;
    assert_eq!((count, p50_us, p95_us, p99_us, longest_us), (100, 50, 95, 99, 100));
    let one = Times::of(vec![7]);
    assert_eq!((one.p50_us, one.p99_us), (7, 7));
    let hits = Times::of([9].into_iter().chain([0; 95]).chain([4, 3, 2, 1]).collect());
    assert_eq!((hits.count, hits.p95_us, hits.p99_us, hits.longest_us), (100, 0, 4, 9));
}
