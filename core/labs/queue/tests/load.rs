//! The queue's load test: each broker finishes 1,000 messages a second, also by a second count.
//! More load saturates the brokers, another broker helps, and a crash loses no confirmed message.

use lockstep_framework::check::Verdict;
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_framework::lab::metrics::{Record, Series, Survey};
use lockstep_framework::lab::{LabConfig, Session};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{Moment, SECOND_US};
use lockstep_queue::bottleneck::Bottleneck;
use lockstep_queue::ext::*;
use lockstep_queue::protocol::record::{Content, Draft};
use lockstep_queue::protocol::ring::Table;
use lockstep_queue::protocol::setup::NodeConfig;
use lockstep_scenario::{LogLine, Scenario};
use lockstep_test_kit::sample::is_long_sample;

const LOAD_TEST: &str = include_str!("../../../../docs/examples/load-test.json");
const BROKERS: usize = 3;
/// The length of the intervals that are measured: about a second, and whole buckets of the metrics.
const INTERVAL_US: u64 = 1 << 20;

/// Returns the length of the load in seconds. Only a long sample's first seed has all of it.
fn seconds(seed: u64) -> u64 {
    if is_long_sample() && seed == 0 { 30 } else { 3 }
}

/// Plays the load test with these choices, until `more_s` seconds after its load has ended.
fn played(seed: u64, choices: &str, more_s: u64) -> Session {
    let text = LOAD_TEST.replace(r#""30s""#, &format!(r#""{}s""#, seconds(seed)));
    let text = text.replace(r#""config""#, &format!(r#""choices": [{choices}], "config""#));
    let mut session = Scenario { seed, ..Scenario::from_json(&text).expect("a scenario") }.open();
    session.go(Goal::Moment(Moment::after((seconds(seed) + more_s) * SECOND_US)));
    session
}

fn series<'a>(record: &'a Record, name: &str) -> &'a Series {
    record.series().iter().find(|series| series.metric().name == name).expect("it is measured")
}

/// Lists the messages that log lines name between each pair of phrases.
fn logged<const N: usize>(session: &Session, phrases: [(&str, &str); N]) -> [Vec<String>; N] {
    let (mut reader, mut found) = (session.reader(0, 0), phrases.map(|_| Vec::new()));
    while reader.steps() < session.edge_steps(0) {
        for event in session.read(&mut reader, session.edge_steps(0), 10_000) {
            let line = LogLine::of(&event, session.config().lab()).filter(|it| !it.is_routine);
            let Some(text) = line.map(|line| line.text(session.names())) else { continue };
            for ((before, after), found) in phrases.iter().zip(&mut found) {
                let message = text.words.strip_prefix(before).and_then(|it| it.strip_suffix(after));
                found.extend(message.map(str::to_owned));
            }
        }
    }
    found
}

/// Counts the messages that consumers have logged as processed, by their owners on the first ring.
fn processed_by_owner(session: &Session) -> [u64; BROKERS] {
    let queue = session.config().queue().expect("a queue");
    let (layout, features) = (queue.layout(), queue.features);
    let bugs = Default::default();
    let setup = NodeConfig { node: NodeId(0), layout, features, followed: features, bugs };
    let (table, mut counts) = (Table::new(setup.first_ring(), 0), [0; BROKERS]);
    let [processed] = logged(session, [("processed message ", "")]);
    for name in processed {
        let (producer, number) = name.split_once('-').expect("a message's name");
        let producer = session.names().id(producer.parse().expect("a name")).expect("a node");
        let content = Content::new(producer, number.parse().expect("a number"), Draft::default());
        counts[table.places(content.key, 0).owner.index()] += 1;
    }
    counts
}

#[track_caller]
fn assert_no_check_fails(session: &Session) {
    for report in session.verdicts(BUDGET) {
        assert!(!matches!(report.verdict, Verdict::Fails(_)), "{report:?}");
    }
}

#[test]
fn the_file_is_the_preset_and_survives_a_link_and_a_file() {
    let scenario = Scenario::from_json(LOAD_TEST).expect("a scenario");
    assert_eq!(scenario.config, LabConfig::of_load_test());
    assert_eq!(Scenario::decode(&scenario.encode()).expect("a link").config, scenario.config);
    assert_eq!(Scenario::from_json(&scenario.to_json()).expect("a file").config, scenario.config);
}

#[test]
fn the_short_name_of_the_window_stays_with_the_detectors_in_the_whole_system() {
    for (lab, name, window) in
        [("queue", "window", 8), ("system", "window", 1), ("system", "put_window", 8)]
    {
        let config = format!(r#"{{ "features": {{ "{name}": 8 }} }}"#);
        let text = format!(r#"{{ "lockstep": 1, "lab": "{lab}", "config": {config} }}"#);
        let config = Scenario::from_json(&text).expect("a scenario").config;
        assert_eq!(config.queue().map(|queue| queue.features.window), Some(window), "{text}");
    }
}

#[test]
fn a_load_with_too_many_groups_or_in_another_lab_is_refused_by_name() {
    for (lab, more, path) in [
        ("queue", r#""groups": 101"#, "config.load.groups"),
        ("queue", r#""until": "0s""#, "config.load.until"),
        ("system", r#""groups": 0"#, "config.load.groups"),
    ] {
        let config = format!(r#"{{ "load": {{ "every": "1s", {more} }} }}"#);
        let text = format!(r#"{{ "lockstep": 1, "lab": "{lab}", "config": {config} }}"#);
        let problem = Scenario::from_json(&text).expect_err("it is invalid").to_string();
        assert!(problem.contains(path), "{problem}");
    }
}

mod long {
    use super::*;

    /// Row `each_broker_finishes` of `measurements`: In 40 seeds of the queue's load test, at most
    /// 84 messages are unfinished at a time (target: no growth).
    /// Row `lockstep run` of `measurements`: In the tests' build, 30 s of the queue's load test
    /// take 390 MB (target: 400 MB), and 7.8 times the CPU time of 3 s (target: 13).
    #[test]
    #[expect(clippy::print_stdout, reason = "the figures are for people to read")]
    fn each_broker_finishes_a_thousand_messages_a_second() {
        for seed in 0..if is_long_sample() { 40 } else { 1 } {
            let session = played(seed, "", 1);
            assert_no_check_fails(&session);
            let mut survey = Survey::new(&session);
            while !survey.work(&session, u64::MAX) {}
            let (record, end_us) = (survey.record(), seconds(seed) * SECOND_US);
            let finished = series(record, "queue_finished");

            let intervals = (0..end_us / INTERVAL_US).map(|nth| nth * INTERVAL_US);
            let rates = intervals.flat_map(|from_us| {
                let count =
                    move |broker| record.growth(finished, broker, from_us, from_us + INTERVAL_US);
                (0..BROKERS).map(move |broker| count(broker) * SECOND_US / INTERVAL_US)
            });
            let slowest = rates.min().expect("there are intervals");
            let queued = series(record, "queue_messages");
            let backlog =
                |time_us| (0..queued.lines()).map(|it| record.at(queued, it, time_us)).sum();
            let backlog: u64 =
                (0..end_us).step_by(10_000).map(backlog).max().expect("it has begun");
            let median_us = record.spread(series(record, "queue_done_latency"), 0, end_us).p50_us;
            let totals: [u64; BROKERS] = std::array::from_fn(|broker| finished.now(broker));
            println!(
                "seed {seed}: {totals:?}, slowest {slowest}/s, backlog {backlog}, {median_us} µs"
            );
            assert!(slowest >= 1_000 && median_us < 60_000, "seed {seed}");
            assert!(backlog < 200, "seed {seed}: the load brings this many in 50 ms");
            assert_eq!(processed_by_owner(&session), totals, "seed {seed}");
        }
    }

    /// Row `saturated_brokers` of `measurements`: Under overload, three brokers of the queue finish
    /// 4,455 messages a second, and five 7,288. The targets are within 10 % of the formula's 4,531
    /// and 7,250, and 1.4 times as many with five.
    #[test]
    #[expect(clippy::print_stdout, reason = "the figures are for people to read")]
    fn saturated_brokers_reach_the_limit_that_their_service_time_gives() {
        let [three, five] = [3, 5].map(|members| {
            let mut scenario = Scenario::from_json(LOAD_TEST).expect("a scenario");
            let queue = scenario.config.queue_mut().expect("a queue");
            (queue.members, queue.work_us, queue.features.load_percent) =
                (members, (500, 500), 250);
            let (layout, features) = (queue.layout(), queue.features);
            let mut session = scenario.open();
            session.go(Goal::Moment(Moment::after(2 * SECOND_US)));
            let rates = session.view(0).queue().expect("a queue").rates.clone();
            assert!(matches!(rates.bottleneck, Some(Bottleneck::Broker(_))), "{rates:?}");

            // The manual's formula, with the share of 10,000 messages that the busiest stores.
            let setup = NodeConfig {
                node: NodeId(0),
                layout,
                features,
                followed: features,
                bugs: Default::default(),
            };
            let (table, mut stored) = (Table::new(setup.first_ring(), 0), [0_u64; 5]);
            for number in 1..=10_000 {
                let key = Content::new(NodeId(0), number, Draft::default()).key;
                table.places(key, 0).all.iter().for_each(|broker| stored[broker.index()] += 1);
            }
            let limit = 10_000 * SECOND_US / (stored.iter().max().unwrap() * features.service_us);
            println!("{members} brokers: {} a second; by the formula {limit}", rates.finished);
            assert!(rates.finished.abs_diff(limit) * 10 < limit, "{} of {limit}", rates.finished);
            rates.finished
        });
        assert!(five * 10 >= three * 14, "{three}, {five}");
    }

    /// Row `a_fourth_broker_relieves` of `measurements`: At 125 % of the load test's load, the
    /// queue's median time from put to done is 41 ms. A fourth broker lowers it to 20 ms (target:
    /// by over a third).
    #[test]
    #[expect(clippy::print_stdout, reason = "the figures are for people to read")]
    fn a_fourth_broker_relieves_three_at_once() {
        let choices = r#""choices": [{ "at": "500ms", "set": "load_percent", "to": 125 },
            { "at": "3145728us", "client": "keeper", "add": "n4" }], "config""#;
        let scenario = Scenario::from_json(&LOAD_TEST.replace(r#""config""#, choices));
        let mut session = scenario.expect("a scenario").open();
        session.go(Goal::Moment(Moment::after(4 * INTERVAL_US)));
        assert_no_check_fails(&session);
        let mut survey = Survey::new(&session);
        while !survey.work(&session, u64::MAX) {}
        let (record, done) = (survey.record(), series(survey.record(), "queue_done_latency"));
        let [three, four] =
            [2, 3].map(|nth| record.spread(done, nth * INTERVAL_US, (nth + 1) * INTERVAL_US));
        println!("three brokers: {three:?}; four: {four:?}");
        assert!(three.p50_us * 2 > four.p50_us * 3, "{three:?}, {four:?}");
        assert!(four.count * 100 > three.count * 105, "{three:?}, {four:?}");
    }

    #[test]
    fn a_crash_in_the_middle_loses_no_confirmed_message() {
        for (seed, broker) in (0..if is_long_sample() { 3 } else { 1 }).zip(["n1", "n2", "n3"]) {
            let crash = format!(r#"{{ "at": "{}ms", "crash": "{broker}" }}"#, seconds(seed) * 500);
            let session = played(seed, &crash, 3);
            assert_no_check_fails(&session);
            let phrases = [("learned that message ", " is stored"), ("processed message ", "")];
            let [confirmed, mut processed] = logged(&session, phrases);
            processed.sort_unstable();
            assert!(confirmed.len() as u64 > seconds(seed) * 1_500, "{}", confirmed.len());
            assert_eq!(confirmed.iter().find(|it| processed.binary_search(it).is_err()), None);
        }
    }
}

#[test]
fn the_window_may_not_be_given_under_both_of_its_names() {
    let config = r#"{ "features": { "put_window": 8, "window": 4 } }"#;
    let text = format!(r#"{{ "lockstep": 1, "lab": "queue", "config": {config} }}"#);
    let problem = Scenario::from_json(&text).expect_err("it is ambiguous").to_string();
    assert!(problem.contains("window") && problem.ends_with("listed more than once"), "{problem}");
}
