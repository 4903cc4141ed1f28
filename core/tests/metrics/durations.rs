//! Histograms of durations.

use lockstep_core::lab::metrics::durations::Spread;
use lockstep_core::sim::time::LONGEST_RUN_US;
use lockstep_framework::test_support::metrics::{Durations, class_of};

#[test]
fn classes_are_exact_for_short_times_and_narrow_for_long_ones() {
    let mut first_us = 0;
    for took_us in 1..100_000 {
        let (before, class) = (class_of(took_us - 1), class_of(took_us));
        assert!(class == before || class == before + 1, "{took_us}");
        first_us = if class == before { first_us } else { took_us };
        assert!(took_us - first_us <= first_us / 64, "{took_us}");
        assert!(took_us >= 128 || class > before, "{took_us}");
    }
    assert!(class_of(LONGEST_RUN_US) < 2_000);
}

#[test]
fn percentiles_are_those_of_the_buckets_that_are_asked_for() {
    let mut durations = Durations::default();
    (1..=100).rev().for_each(|took_us| durations.add(0, took_us));
    (1..=100).for_each(|nth| durations.add(7, 5_000 + nth % 2));
    let spread = durations.spread(0..1);
    assert_eq!(spread, Spread { count: 100, p50_us: 50, p95_us: 95, p99_us: 99 });
    let all = durations.spread(0..u32::MAX);
    assert_eq!((all.count, all.p50_us), (200, 100));
    assert_eq!(all.p95_us, 5_001, "the longest of its class");
    assert_eq!(durations.spread(1..7), Spread::default());
    assert_eq!(durations.total(), (200, 505_100));
}

#[test]
fn wider_buckets_hold_the_same() {
    let mut durations = Durations::default();
    (0..1_000).for_each(|nth| durations.add(nth / 10, u64::from(nth % 7)));
    let before = durations.spread(0..u32::MAX);
    let cells = durations.buckets().len();
    durations.halve();
    assert_eq!(durations.spread(0..u32::MAX), before);
    let buckets = durations.buckets();
    assert!(buckets.len() < cells && buckets.iter().all(|bucket| *bucket < 50));
}
