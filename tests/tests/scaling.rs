//! Long runs: work that must not grow faster than the run is counted, and the shortcuts that keep
//! it so give the same answers as the plain way. `cargo xtask bench --scaling` measures the time.

use std::collections::BTreeSet;
use std::path::Path;

use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::queue::checks::QueueMonitor;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{RunResult, Scenario, result_json};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};
use serde_json::json;

/// Returns a lab's scenario of `tests/scaling`. A declared lab without the store has no load, so
/// its first story serves.
fn benchmark(lab: Lab) -> Scenario {
    if lab.manifest().is_some_and(|manifest| !manifest.has_store) {
        let story = Story::of_lab(lab).next();
        return story.expect("every lab has a story").scenario();
    }
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("scaling/{}.json", lab.name()));
    let text = std::fs::read_to_string(file).expect("each lab has a scenario in tests/scaling");
    Scenario::from_json(&text).expect("it is a scenario file")
}

fn played(scenario: &Scenario, time_us: u64) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(time_us)));
    session
}

#[test]
fn a_result_is_written_as_its_value_is_printed_in_every_lab() {
    for lab in Lab::with_protocol() {
        let session = played(&benchmark(lab), 2 * SECOND_US);
        assert_eq!(session.config().lab(), lab);
        let written = serde_json::to_string(&RunResult::of(&session)).expect("it serializes");
        let value = result_json(&session);
        let printed = value.to_string();
        assert!(written == printed, "{lab:?}");
        assert!(value["state"] == json!(session.view(u64::MAX)), "{lab:?}");
    }
}

#[test]
fn operations_are_listed_in_order_and_found_by_when_they_began() {
    let session = played(&benchmark(Lab::Raft), 5 * SECOND_US);
    let all = session.operations();
    assert!(all.len() > 200 && all.is_sorted_by_key(|one| (one.invoked_us, one.client)));
    assert_eq!(session.last_operations(7), all[all.len() - 7..]);
    for one in &all {
        let client = session.names().id(one.client).expect("the client exists");
        assert!(session.operations_begun(client, one.invoked_us).eq([one.clone()]));
        assert_eq!(session.operations_begun(client, one.invoked_us + 1).count(), 0);
    }
}

#[test]
fn the_checks_of_a_queue_do_not_read_its_backlog_again_at_each_look() {
    let text = r#"{ "lockstep": 1, "lab": "queue",
                    "config": { "consumers": 0, "load": { "every": "50ms" } } }"#;
    let mut run = Scenario::from_json(text).expect("it reads").config.begin(1, false);
    while run.step(&[], Goal::Moment(Moment::after(120 * SECOND_US))).is_some() {}
    let monitor = run.monitor.own_as::<QueueMonitor>().expect("a queue is watched");
    let (waiting, reviews) = (monitor.waiting(), monitor.reviews());
    assert!(waiting > 1_500, "{waiting} messages wait");
    // Reading the whole backlog at each of about 40 looks would review each message 20 times.
    assert!((waiting / 2..2 * waiting).contains(&reviews), "{reviews} reviews of {waiting}");
}

#[test]
fn the_checks_of_a_queue_read_its_backlog_once_after_a_crash() {
    let file = crate::reported_runs::file("crash-with-a-backlog");
    let Scenario { config, seed, choices, .. } = Scenario::from_json(&file).expect("it reads");
    let mut run = config.begin(seed, false);
    while run.step(&choices, Goal::Moment(Moment::after(3 * SECOND_US))).is_some() {}
    let monitor = run.monitor.own_as::<QueueMonitor>().expect("a queue is watched");
    let (waiting, reviews) = (monitor.waiting(), monitor.reviews());
    assert!(waiting > 4_000 && reviews < 3 * waiting, "{reviews} reviews of {waiting}");
}

mod long {
    use super::*;

    #[test]
    fn a_result_has_the_situation_of_the_whole_logs() {
        let mut remarks = BTreeSet::new();
        let stories = Story::ALL.map(Story::scenario);
        for scenario in stories.iter().filter(|scenario| scenario.config.lab() == Lab::Raft) {
            let mut session = scenario.open();
            let mut last = None;
            for time_us in (0..scenario.until_us.min(5 * SECOND_US)).step_by(5_000) {
                session.go(Goal::Moment(Moment::after(time_us)));
                let view = session.view(u64::MAX);
                if last.replace(view.situation.clone()).as_ref() != Some(&view.situation) {
                    assert_eq!(result_json(&session)["state"], json!(view));
                    remarks
                        .extend(json!(view.situation.remark)["kind"].as_str().map(str::to_owned));
                }
            }
        }
        for reads_logs in ["conflict", "old_term_entry", "replicating"] {
            assert!(remarks.contains(reads_logs), "{reads_logs} is not among {remarks:?}");
        }
    }
}
