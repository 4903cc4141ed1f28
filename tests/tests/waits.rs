//! A wait is timed from when the client wanted to begin, and load that is skipped is counted.

use lockstep_core::lab::Session;
use lockstep_core::lab::metrics::Series;
use lockstep_core::labs::queue::ext::*;

use crate::progress::played;
use crate::reported_runs::{file, measure};

fn total(session: &Session, metric: &str) -> u64 {
    measure(session, metric, |it| it.now(0))
}

#[test]
fn a_message_that_is_held_back_waits_already() {
    let file = file("held-back-is-not-timed");
    for metric in ["queue_put_latency", "queue_done_latency"] {
        let (count, sum_us) = measure(&played(&file), metric, Series::total);
        assert_eq!((count, (sum_us / count + 500_000) / 1_000_000), (500, 6), "half of 12 s");
    }
    let meanwhile = played(&file.replace("13000ms", "10s"));
    assert_eq!(total(&meanwhile, "queue_oldest_message_age"), 9_800_000);
    assert_eq!(meanwhile.view(0).queue().unwrap().metrics.oldest_us, 9_800_000);
}

#[test]
fn each_message_of_a_load_is_done_or_skipped() {
    let file = file("skipped-load-is-not-counted");
    let cut = r#""partition": [["p1"], ["n1", "n2", "n3"]]"#;
    let paused = file.replace(cut, r#""pause": "p1""#).replace(r#""heal": "all""#, "resume: 'p1'");
    for session in [played(&file), played(&paused)] {
        let (done, _) = measure(&session, "queue_done_latency", Series::total);
        let skipped = total(&session, "queue_load_skipped");
        assert!(skipped > 2_400 && (done + skipped).abs_diff(4_000) < 80, "{done}, {skipped}");
    }
}

#[test]
fn a_request_waits_behind_its_clients_earlier_ones_in_every_lab() {
    for (lab, config, metric, client, requests) in [
        ("raft", "", "request_latency", "c1", ["put: ['x', '1']"; 2]),
        ("paxos", "log: true, clients: 1", "request_latency", "c1", ["put: ['x', '1']"; 2]),
        ("pbft", "", "request_latency", "c1", ["put: ['x', '1']"; 2]),
        ("quorums", "", "request_latency", "c1", ["put: ['x', '1']"; 2]),
        ("locks", "", "lock_wait", "c1", ["run: 'lock ledger x'"; 2]),
        ("cache", "", "cache_access_latency", "n1", ["read: 'x'", "read: 'y'"]),
        ("system", "", "shop_order_latency", "c1", ["run: 'lock book x; ask send'"; 2]),
    ] {
        // Ten requests are made at once, or far apart. The later ones then wait for the earlier.
        let sum_us = |gap_ms: usize| {
            let choice = |nth: usize| {
                format!(
                    "{{ at: '{}ms', client: '{client}', {} }},",
                    1_000 + nth * gap_ms,
                    requests[nth % 2]
                )
            };
            let choices: String = (0..10).map(choice).collect();
            let session = played(&format!(
                "{{ lockstep: 1, lab: '{lab}', until: '4s', config: {{ {config} }},
                    choices: [{choices}] }}"
            ));
            let (count, sum_us) = measure(&session, metric, Series::total);
            assert_eq!(count, 10, "{lab}");
            sum_us
        };
        assert!(sum_us(0) > 3 * sum_us(250), "{lab}");
    }
}

#[test]
fn customers_leave_a_rush_only_while_it_is_on() {
    let file = file("late-slowdown");
    let left = |until| total(&played(&file.replace("12000ms", until)), "shop_customers_left");
    assert!(left("1s") == 0 && left("2s") > 0);
}
