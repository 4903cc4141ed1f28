//! Small runs in which a verdict or a figure could flatter the system, or blame it wrongly.

use std::path::Path;

use lockstep_core::check::Work;
use lockstep_core::lab::Session;
use lockstep_core::lab::metrics::{Series, Survey};
use lockstep_core::scenario::{Scenario, ignored_text};
use lockstep_core::sim::rules::EngineVersion;

use crate::progress::{played, verdict};

pub(crate) fn file(name: &str) -> String {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("cases/runs/{name}.json"));
    std::fs::read_to_string(path).expect(name)
}

/// Returns the file as one of the last engine that had the fault.
fn released(file: &str) -> String {
    file.replacen('{', "{ engine: 5,", 1)
}

pub(crate) fn measure<T>(session: &Session, name: &str, read: impl Fn(&Series) -> T) -> T {
    let mut survey = Survey::new(session);
    while !survey.work(session, u64::MAX) {}
    read(survey.record().series().iter().find(|it| it.metric().name == name).expect(name))
}

/// Lists the nodes whose requests or orders are overdue.
fn waiting(session: &Session) -> Vec<String> {
    let nodes = session.overdue().into_iter().filter_map(|(_, overdue)| match overdue.work {
        Work::Request(node) | Work::Order(node) | Work::Turn(node) => Some(node),
        _ => None,
    });
    nodes.map(|node| session.names().name(node).to_string()).collect()
}

#[test]
fn another_shops_parcels_do_not_hide_an_order_that_waits() {
    let file = file("one-shop-waits-for-ever");
    for session in [played(&file), played(&released(&file))] {
        assert_eq!(verdict(&session, "shipped_in_time"), "network_lossy");
        assert_eq!(waiting(&session).last().map(String::as_str), Some("c2"));
    }
}

#[test]
fn renewals_do_not_hide_an_access_that_waits() {
    let session = played(&file("vault-never-answers"));
    assert_eq!(verdict(&session, "clients_agree"), "nodes_failed");
    assert_eq!(waiting(&session), ["c2"]);
}

#[test]
fn neither_timeouts_nor_absent_consumers_nor_a_place_in_a_queue_hide_a_long_wait() {
    for (name, check) in [
        ("long-timeout-and-no-post", "shipped_in_time"),
        ("long-timeout-and-no-coordinator", "doubt_resolved"),
        ("impatient-clients", "liveness"),
        ("no-consumer-is-up", "delivered_again"),
        ("deadlock-without-a-collector", "clients_agree"),
        ("aborted-for-ever", "clients_agree"),
    ] {
        let session = played(&file(name));
        assert!(!["holds", "fails"].contains(&verdict(&session, check)), "{name}");
        assert_ne!(session.overdue(), [], "{name}");
    }
    assert_eq!(played(&file("redelivered-for-ever")).overdue()[0].1.work, Work::Repeated);
}

#[test]
fn a_keeper_without_its_disk_goes_on_above_the_brokers_epochs() {
    let file = file("keeper-starts-from-one");
    let (today, before) = (played(&file), played(&released(&file)));
    let answered = |session| measure(session, "queue_put_latency", |it| it.total().0);
    assert_eq!([answered(&today), answered(&before)], [12, 0]);
    assert_eq!(verdict(&today, "one_ring"), "holds");
    assert_eq!(waiting(&before), ["p1"]);
}

#[test]
fn a_lost_disk_or_a_dead_link_is_no_bug() {
    for (name, check, cause) in [
        ("two-rings-with-one-version", "one_ring", "disks_destroyed"),
        ("cache-blamed-for-a-dead-link", "answered", "network_lossy"),
    ] {
        for file in [released(&file(name)), file(name)] {
            assert_eq!(verdict(&played(&file), check), cause, "{file}");
        }
    }
}

#[test]
fn a_cache_keeps_its_lease_when_its_clock_is_set_back() {
    let file = file("cache-clock-set-back");
    let read_us = |file: &str| measure(&played(file), "cache_access_latency", |it| it.total().1);
    assert!((1..50_000).contains(&read_us(&file)));
    assert!(read_us(&released(&file)) > 10_000_000);
    assert_eq!(verdict(&played(&file), "cache_lease_respected"), "holds");
}

#[test]
fn a_leader_counts_only_while_it_could_commit() {
    let alone = "partition: [['n2'], ['n1', 'n3', 'w1', 'w2', 'c1', 'store', 'post']]";
    for fault in ["pause: 'n2'", "crash: 'n2'", alone] {
        let session =
            played(&file("paused-leader-still-counts").replace(r#""pause": "n2""#, fault));
        let leaderless_us = measure(&session, "leaderless_time", |it| it.now(0));
        assert!((1_500_000..2_100_000).contains(&leaderless_us), "{fault}: {leaderless_us}");
    }
}

#[test]
fn a_leader_that_commits_nothing_does_not_count() {
    let session = played(&file("followers-sync-for-30s"));
    let leaderless_us = measure(&session, "leaderless_time", |it| it.now(0));
    assert!((17_000_000..18_500_000).contains(&leaderless_us), "{leaderless_us}");
}

#[test]
fn a_short_pause_does_not_end_a_wait() {
    assert_eq!(waiting(&played(&file("pause-during-a-long-wait"))), ["c2"]);
}

#[test]
fn work_still_waits_while_its_servers_are_down() {
    let queue = played(&file("all-brokers-down"));
    assert!(measure(&queue, "queue_messages", |it| it.now(2)) >= 15);
    assert!(
        measure(&played(&file("locks-without-a-majority")), "lock_waiters", |it| it.now(0)) > 0
    );
}

#[test]
fn local_messages_and_failed_waits_are_counted_apart() {
    let rush = played(&file("messages-that-never-leave"));
    let of_n2 = |name| measure(&rush, name, |it| it.now(1));
    assert_eq!([of_n2("messages_sent"), of_n2("messages_local")], [1_032, 538]);
    let locks = played(&file("failed-wait-is-not-measured"));
    let (count, waited_us) = measure(&locks, "lock_failed_wait", Series::total);
    assert_eq!((count, waited_us / 100_000), (1, 20));
}

#[test]
fn a_verdict_that_is_still_to_come_is_no_mismatch() {
    let is_met = |file: &str| Scenario::from_json(file).unwrap().is_met_by(&played(file));
    let file = file("expectation-before-the-end");
    assert!(is_met(&file));
    assert!(!is_met(&file.replace("1000ms", "1999ms")), "this one never comes");
}

#[test]
fn an_extension_uses_the_resource_locked_last_and_cannot_repeat() {
    let file = file("extend-forgets-its-lock");
    let scenario = Scenario::from_json(&file).unwrap();
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    let ignored = |file: &str| played(file).ignored().len();
    assert_eq!([ignored(&file), ignored(&file.replace("lock ledger s", "work 1ms"))], [0, 1]);

    let repeating = file.replace("\"read\"", "'read ledger; repeat'");
    assert!(
        Scenario::from_json(&repeating).unwrap_err().to_string().contains("not end in `repeat`")
    );
    assert_eq!(
        Scenario::from_json(&released(&repeating)).unwrap().config.rules,
        EngineVersion::of(5)
    );
}

#[test]
fn a_shop_can_place_an_order_step_by_step() {
    let steps = ["lock book x", "ask price book", "write below 10", "ask send", "release all"];
    for gap_ms in [8, 200] {
        let choice = |(index, step)| {
            format!("{{ at: '{}ms', client: 'c1', extend: '{step}' }},", 1_000 + index * gap_ms)
        };
        let choices: String = steps.into_iter().enumerate().map(choice).collect();
        let session =
            played(&format!("{{ lockstep: 1, lab: 'system', until: '3s', choices: [{choices}] }}"));
        assert_eq!(
            ["shipped c1", "paid c1", "stock book"].map(|it| session.answer(it)),
            ["1", "12", "9"]
        );
    }
}

#[test]
fn a_timer_starts_again_with_the_delay_that_it_was_set_for() {
    let jumps = file("clock-by-hand-stretches-timers").replace("25000ms", "12s");
    for file in [jumps.replace(r#""jump": "1ms""#, r#""rate": 1.01"#), jumps] {
        let has_leader = |file: &str| played(file).answer("leader") != "nobody";
        assert!(has_leader(&file), "{file}");
        assert!(!has_leader(&file.replacen('{', "{ engine: 6,", 1)), "{file}");
    }
}

#[test]
fn an_excuse_counts_only_for_the_wait_that_it_explains() {
    let recovers = |file: &str| verdict(&played(file), "shop_recovers");
    let file = file("one-duplicate-excuses-all");
    assert_eq!(recovers(&file), "fails");
    let first_choice = r#"{"at": "900ms", "pause": "w1"},"#;
    let dead_letter = "{ at: '500ms', client: 'c1', put: 'poison', fails: 255 },";
    assert_eq!(recovers(&file.replace(first_choice, dead_letter)), "fails");
    let repeated = played(&self::file("ordered-behind-repeated-work"));
    assert_eq!(verdict(&repeated, "shop_recovers"), "timeouts_tight");
}

#[test]
fn a_record_that_a_broker_has_replaced_cannot_tell_it_that_a_message_is_done() {
    assert_eq!(verdict(&played(&file("done-message-returns")), "stays_done"), "off_ring");
}

#[test]
fn a_refused_take_says_what_it_needs() {
    let session = played(&file("second-take"));
    assert_eq!(session.ignored().len(), 1);
    let text = ignored_text(session.ignored().last().unwrap(), session.names());
    assert!(text.contains("manual_consumers") && text.ends_with("holds at most one"), "{text}");
}
