//! The export of a run, in each format and in slices.

use lockstep_core::lab::Session;
use lockstep_core::scenario::export::{Export, Format};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{Scenario, event_json};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_scenario::test_support::comment;

fn played(story: Story, time_us: u64) -> Session {
    let mut session = story.scenario().open();
    session.go(Goal::Moment(Moment::after(time_us)));
    session
}

fn written(session: &mut Session, format: Format, slice: u64) -> String {
    let mut export = Export::begin(session, format, 0..=session.steps(), "What is it?");
    std::iter::from_fn(|| export.work(session, slice)).collect()
}

#[test]
fn events_are_those_that_the_command_line_prints() {
    let mut session = played(story!("minority-leader"), 2_000_000);
    let printed: String = session
        .events(0, session.steps())
        .iter()
        .map(|event| format!("{}\n", event_json(event, session.names())))
        .collect();
    assert!(printed.lines().count() > 500);
    assert!(written(&mut session, Format::Ndjson, u64::MAX) == printed);
}

#[test]
fn a_file_is_the_same_however_it_is_sliced() {
    let mut session = played(story!("leader-crash"), 900_000);
    for format in Format::ALL {
        let whole = written(&mut session, format, u64::MAX);
        assert!(whole.lines().count() > 20, "{format:?}");
        for slice in [1, 7, 1_000] {
            assert!(written(&mut session, format, slice) == whole, "{format:?} by {slice}");
        }
    }
}

#[test]
fn a_stretch_has_the_events_of_its_steps_only() {
    let mut session = played(story!("first-election"), 500_000);
    let mut export = Export::begin(&mut session, Format::Ndjson, 10..=12, "");
    let text: String = std::iter::from_fn(|| export.work(&session, 3)).collect();
    let ids: Vec<&str> = text.lines().filter_map(|line| line.split("\"id\":\"").nth(1)).collect();
    assert!(!ids.is_empty() && export.percent() == 100);
    let inside = |id: &&str| ["10.", "11.", "12."].iter().any(|step| id.starts_with(step));
    assert!(ids.iter().all(inside), "{ids:?}");
}

#[test]
fn a_lock_run_is_written_with_what_clients_were_told_and_where_they_ended() {
    let text = r#"{ "lockstep": 1, "lab": "locks", "until": "2s", "choices": [
        { "at": "1s", "client": "c1", "run": "lock orders x; write; work 2s" },
        { "at": "1s", "client": "c2", "run": "lock stock x" },
        { "at": "1.2s", "client": "c2", "stop": true } ] }"#;
    let mut session = Scenario::from_json(text).expect("it reads").open();
    session.go(Goal::Moment(Moment::after(2_000_000)));
    let golden = written(&mut session, Format::Golden, u64::MAX);
    let [head, events, ending] = golden.split("----\n").collect::<Vec<_>>()[..] else {
        panic!("{golden}")
    };
    let scenario = Scenario::from_json(head.split_once('\n').expect("it has an intent").1);
    assert_eq!(scenario.expect("the head reads").choices.len(), 3);
    for said in ["chosen: {", "lock orders x; write; work 2s", "\"stop\":true"] {
        assert!(events.contains(said), "{said} in {events}");
    }
    assert!(ending.contains("c1 working ended=0 aborted=0 holds: orders:x@"), "{ending}");
    assert!(ending.contains("vault orders=1 writes=1 lost=0"), "{ending}");
    assert!(written(&mut session, Format::Mermaid, u64::MAX).contains("participant vault"));
    assert!(written(&mut session, Format::Ndjson, u64::MAX).contains("granted"));
}

#[test]
fn a_comment_stays_one() {
    assert_eq!(comment("#", "one\n\n----\ntwo"), "# one\n# ----\n# two\n");
}
