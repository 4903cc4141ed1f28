//! The record of a run's metrics, in time buckets that grow wider.

use lockstep_core::lab::metrics::Metric;
use lockstep_core::lab::metrics::record::Record;
use lockstep_framework::test_support::metrics::{
    MAX_BUCKETS, close_bucket, closed_buckets, new_record, next_end_us,
};

static COUNTED: Metric = Metric::count("counted", "");
static TOOK: Metric = Metric::duration("took", "");

/// Records one event per millisecond, of which the nth takes n microseconds.
fn recorded(times: u64) -> Record {
    let mut record = new_record(&[&COUNTED, &TOOK]);
    for nth in 1..=times {
        while next_end_us(&record) <= nth * 1_000 {
            close_bucket(&mut record);
        }
        record.count(&COUNTED, 0);
        record.took(&TOOK, nth);
    }
    record
}

#[test]
fn nothing_is_lost_where_buckets_become_wider() {
    for times in [10, 5_000, 200_000] {
        let record = recorded(times);
        let [counted, took] = record.series() else { panic!("two were measured") };
        assert!(closed_buckets(&record) < MAX_BUCKETS);
        assert_eq!(record.at(counted, 0, u64::MAX), times);
        let sum = times * (times + 1) / 2;
        assert_eq!((counted.now(0), took.total()), (times, (times, sum)));
        // Use ranges of eight buckets, whatever their width.
        let stretch_us = record.width_us() * 8;
        let ends = (0..).map(|nth| nth * stretch_us);
        let ends = ends.take_while(|from_us| *from_us <= times * 1_000);
        let (mut growth, mut count) = (0, 0);
        for from_us in ends {
            growth += record.growth(counted, 0, from_us, from_us + stretch_us);
            count += record.spread(took, from_us, from_us + stretch_us).count;
        }
        assert_eq!((growth, count), (times, times));
    }
}

#[test]
fn a_time_has_what_was_so_at_the_end_of_its_bucket() {
    let record = recorded(200_000);
    for time_us in [0, 77_777_000, 199_000_000] {
        let value = record.at(&record.series()[0], 0, time_us);
        let end_us = (time_us / record.width_us() + 1) * record.width_us();
        assert_eq!(value, (end_us - 1) / 1_000, "{time_us}");
    }
}
