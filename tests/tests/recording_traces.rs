//! The trace format: the documented examples, a run that is exported and read back, and mistakes.

use std::process::Command;

use lockstep_core::analysis::causality::Relation;
use lockstep_core::analysis::timeline_data::{End, TimelineData};
use lockstep_core::lab::Session;
use lockstep_core::lab::session::Lane;
use lockstep_core::recording::causes::Cone;
use lockstep_core::recording::{Fate, MAX_SHOWN, Recording, english};
use lockstep_core::scenario::export::{Export, Format};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use serde_json::Value;

use super::recording::{assert_saves, failures, file, leaders, open, refusal, remarks, verdicts};

/// Runs the Python example, after `edit` has changed its text.
fn election(edit: impl Fn(&str) -> String) -> Recording {
    let program = edit(include_str!("../../docs/examples/election.py"));
    let mut python = Command::new("python3");
    python
        .args(["-B", "-c", &program])
        .current_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/examples"));
    let output = python.output().expect("the tests need python3");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    open(&file(str::from_utf8(&output.stdout).unwrap()))
}

#[test]
fn the_checks_find_the_bug_of_the_python_example() {
    let found = failures(&election(str::to_owned));
    assert!(found[0].starts_with("Term 2 has two leaders: n2 from "), "{found:?}");
    assert!(found[1].starts_with("n1 voted twice in term 2: for n2 at "), "{found:?}");
    let fixed = election(|text| {
        text.replace(
            "# The bug: `self.voted_for = message.sender`",
            "self.voted_for = message.sender #",
        )
    });
    assert_eq!(
        (verdicts(&fixed), leaders(&fixed).len()),
        (vec!["holds", "holds", "no_evidence", "no_evidence"], 2)
    );
}

fn exported(session: &mut Session) -> Recording {
    let mut export = Export::begin(session, Format::Trace, 0..=session.steps(), "");
    open(&file(&std::iter::from_fn(|| export.work(session, 1_000)).collect::<String>()))
}

/// Asserts that a run's trace has the run's lanes, arrows and verdicts. Returns how many fail.
fn assert_round_trip(name: &str, session: &mut Session) -> usize {
    let recording = exported(session);
    let summary = &recording.summary;
    for (lane, read) in session.lanes(0).iter().zip(&summary.lanes) {
        let mut bands: Vec<_> =
            lane.bands.iter().map(|it| (it.from_us, Lane::state(it).name())).collect();
        let mut spans: Vec<_> = read
            .spans
            .iter()
            .map(|it| (it.period.from_us, it.look.as_deref().unwrap_or(&it.state)))
            .collect();
        // A new term starts a new span, and not always a new band.
        bands.dedup_by_key(|(_, state)| *state);
        spans.dedup_by_key(|(_, state)| *state);
        assert_eq!((&*lane.name.to_string(), bands), (&*read.name, spans), "{name}");
    }
    assert!(summary.remarks.is_empty(), "{name}: {:?}", summary.remarks);
    let mut data = TimelineData::new(session, 0, 0);
    while !data.read(session, session.steps(), u64::MAX) {}
    let arrow = |it: &lockstep_core::analysis::timeline_data::Arrow| {
        (
            it.sent_us,
            it.end_us,
            usize::from(it.id.from.0),
            usize::from(it.id.to.0),
            it.end == End::Arrived,
        )
    };
    let mut drawn: Vec<_> = data.arrows().iter().map(arrow).collect();
    let ended = recording.messages.iter().filter(|it| it.ended.is_some());
    let mut read: Vec<_> = ended
        .map(|it| {
            (
                it.sent.unwrap().time_us,
                it.period().to_us,
                it.from.unwrap(),
                it.to.unwrap(),
                it.fate == Fate::Arrived,
            )
        })
        .collect();
    drawn.sort_unstable();
    read.sort_unstable();
    assert!(
        drawn == read,
        "{name}: {:?}",
        drawn.iter().zip(&read).find(|(one, other)| one != other)
    );
    let result = lockstep_core::scenario::result_json(session);
    let mut failing = 0;
    for report in summary.checks.iter().filter(|it| it.verdict.name() != "no_evidence") {
        let check = english::check_name(report.check, summary.model);
        let own = result["checks"].as_array().unwrap().iter().find(|it| it["name"] == check);
        let Some(own) = own else { continue };
        // A trace has no assumptions, so it fails where the run's failure is excused.
        assert_eq!(
            report.verdict.name() == "fails",
            own["first_failure"] != Value::Null,
            "{name}: {check}"
        );
        failing += usize::from(report.verdict.name() == "fails");
    }
    failing
}

#[test]
fn other_output_is_left_out_and_unknown_words_are_kept() {
    let recording = open(&file(
        r#"starting up
        > {"time":"2026-03-04T16:15:00.5+07","node":0,"event":"state","state":"Leader","term":"4"}
        {"time_us": 1772615701000000.5, "node": 0, "event": "compacted", "index": 9}
        {"level": "debug"}"#,
    ));
    assert_eq!(leaders(&recording), ["0 4 09:15:00.500–?"]);
    assert_eq!(&*recording.trace.events[1].text, "compacted index=9");
    assert_eq!(recording.summary.sources[0].left_out, 2);
}

#[test]
fn a_resolution_may_be_spelled_like_any_whole_number() {
    for number in ["1000", "1000.0", "\"1000\""] {
        let line = format!(r#"{{"time_us":1,"node":0,"event":"alive","resolution_us":{number}}}"#);
        assert_eq!(open(&file(&line)).trace.events[0].resolution_us, 1_000);
    }
}

#[test]
fn objects_that_threads_print_on_one_line_are_all_read_and_an_enum_names_a_leader() {
    let leads = |node| {
        format!(r#"{{"time_us":1,"node":"{node}","event":"state","state":"Role.LEADER","term":3}}"#)
    };
    let recording = open(&file(&(leads("a") + &leads("b"))));
    assert!(failures(&recording)[0].starts_with("Term 3 has two leaders"));
}

#[test]
fn dates_in_another_unit_get_a_remark() {
    let count = |time: u64| remarks(&messages(&[&format!("{time} a alive -")])).len();
    assert_eq!(
        [1, 1_000, 1_000_000, 1_000_000_000].map(|it| count(1_772_615_700 * it)),
        [1, 1, 0, 1]
    );
    assert_eq!(count(0), 0);
}

#[test]
fn a_known_event_with_a_wrong_field_is_refused_with_its_line() {
    for (line, why) in [
        (r#"{"node": "a", "event": "alive"}"#, "`time_us` or `time` is missing"),
        (
            r#"{"time_us": -1, "node": "a", "event": "alive"}"#,
            "`time_us` must be a number of microseconds",
        ),
        (
            r#"{"time_us": 1, "node": "a", "event": "state", "role": "leader"}"#,
            "`state` is missing",
        ),
        (
            r#"{"time_us": 1, "node": "a", "event": "state", "state": "x", "term": []}"#,
            "`term` must be a whole number",
        ),
        (r#"{"lockstep_trace": 2}"#, "the trace has version 2; this Lockstep reads 1"),
    ] {
        assert_eq!(refusal(&file(&format!("\n{line}\n"))), format!("file: line 2: {why}"));
    }
    let operation =
        r#"{"event": "operation", "client": "c", "operation": "read", "invoked_us": 1}"#;
    assert!(refusal(&file(&format!("\n\n{operation}\n"))).starts_with("file: line 3: "));
}

/// Writes events that are given as `TIME NODE EVENT MESSAGE [TO]`.
fn messages(events: &[&str]) -> Recording {
    let line = |event: &&str| {
        let words: Vec<&str> = event.split(' ').collect();
        let time_us: u64 = words[0].parse().unwrap();
        let line = serde_json::json!({
            "time_us": time_us,
            "node": words[1],
            "event": words[2],
            "message": words[3],
            "to": words.get(4),
        });
        format!("{line}\n")
    };
    open(&file(&events.iter().map(line).collect::<String>()))
}

#[test]
fn a_name_that_is_used_again_still_pairs_its_ends() {
    let recording = messages(&[
        "1 a sent m b",
        "1 a sent m c",
        "3 c delivered m",
        "5 a sent m b",
        "7 b delivered m",
    ]);
    let ends = recording
        .messages
        .iter()
        .map(|it| (it.to, it.period().from_us, it.ended.map(|end| end.time_us)));
    assert_eq!(
        Vec::from_iter(ends),
        [(Some(1), 1, None), (Some(2), 1, Some(3)), (Some(1), 5, Some(7))]
    );
}

#[test]
fn the_order_of_lines_does_not_change_which_ends_are_paired() {
    let recording = messages(&["1 a sent m", "2 a sent m", "9 c delivered m", "5 b delivered m"]);
    assert_eq!(Vec::from_iter(recording.messages.iter().map(|it| it.to)), [Some(2), Some(1)]);
    assert_saves(&recording);
}

#[test]
fn names_that_make_a_cycle_move_no_clock_without_end() {
    let recording =
        messages(&["1 a delivered y", "2 a sent x b", "1 b delivered x", "2 b sent y a"]);
    assert!(recording.summary.extent.to_us < 10, "{:?}", recording.summary.extent);
}

#[test]
fn the_causes_of_an_event_follow_messages_that_arrived() {
    let events = [
        "1 a sent x b",
        "2 b delivered x",
        "3 c sent lost b",
        "4 b sent y c",
        "5 a alive -",
        "6 c delivered y",
    ];
    let excerpt = messages(&events).first_excerpt();
    let cone = Cone::of(&excerpt, 1, 3);
    let relations =
        excerpt.events.iter().enumerate().map(|(index, it)| cone.relation(it.node, index));
    use Relation::{Concurrent, Future, Itself, Past};
    assert_eq!(Vec::from_iter(relations), [Past, Past, Concurrent, Itself, Concurrent, Future]);
}

#[test]
fn an_hour_with_too_many_events_is_shown_in_parts_that_miss_none() {
    let mut trace = messages(&["0 a alive -"]).trace;
    let first = trace.events.remove(0);
    let count = MAX_SHOWN as u64 + 10;
    trace.events.extend(
        (0..count).map(|time_us| lockstep_core::recording::Event { time_us, ..first.clone() }),
    );
    let recording = Recording::new(trace).unwrap();
    let part = recording.first_excerpt();
    let rest = recording.excerpt_from(part.later_us.unwrap());
    assert_eq!((part.events.len(), rest.events.len(), rest.earlier_us), (MAX_SHOWN, 10, Some(0)));
}

mod long {
    use super::*;

    #[test]
    fn an_exported_story_reads_back_with_its_lanes_arrows_and_verdicts() {
        let mut failing = 0;
        for story in Story::ALL {
            // Only Raft has all checks of a trace. The other labs are sampled.
            let is_sampled = lockstep_test_kit::sample::has(story, 4);
            // The leaders of two Raft groups must not read as rivals.
            let has_groups = story.scenario().config.groups() > 1;
            if story.section().lab() == lockstep_core::lab::Lab::Raft || is_sampled || has_groups {
                let scenario = story.scenario();
                let mut session = scenario.open();
                session.seek(Goal::Moment(Moment::after(scenario.until_us)));
                session.work(3_000);
                session.go(Goal::Moment(session.moment()));
                failing += assert_round_trip(story.name(), &mut session);
            }
        }
        assert!(failing > 5, "only {failing} failures were compared");
    }

    #[test]
    fn an_exported_run_with_random_faults_reads_back() {
        for seed in 1..=4 {
            assert_round_trip(&format!("seed {seed}"), &mut lockstep_tests::faults::stormy(seed));
        }
    }
}

mod docs {
    use lockstep_tests::manual;

    use super::*;

    const PYTHON: &str = include_str!("../../docs/examples/lockstep_trace.py");
    const GO: &str = include_str!("../../docs/examples/trace.go");

    /// Returns the first block of code in this language on the format's page.
    fn block(language: &str) -> String {
        let page = manual::page("docs/trace-format.md");
        let mut blocks = page.split("```");
        blocks
            .find_map(|block| block.strip_prefix(language)?.strip_prefix('\n'))
            .unwrap()
            .to_owned()
    }

    #[test]
    fn the_manuals_examples_are_the_tested_ones() {
        assert!(PYTHON.contains(&block("python")) && GO.contains(&block("go")));
        let recording = open(&file(&block("json")));
        assert_eq!(recording.summary.sources[0].left_out, 0);
        assert_eq!(verdicts(&recording), ["holds"; 4]);
        assert_saves(&recording);
    }
}
