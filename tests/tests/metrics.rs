//! The figures of runs: what they say is what happened, however they are read, and programs that
//! know Prometheus' text format can read them.

use std::collections::{BTreeMap, BTreeSet};

use lockstep_core::lab::metrics::{Kind, Series, Survey, text};
use lockstep_core::lab::{Choice, EventKind, Lab, Session, TraceEvent};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::{Story, TourPart};
use lockstep_core::scenario::story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

fn played(story: Story) -> Session {
    let scenario = story.scenario();
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn measured(session: &Session, slice: u64) -> Survey {
    let mut survey = Survey::new(session);
    while !survey.work(session, slice) {}
    survey
}

fn series<'a>(survey: &'a Survey, name: &str) -> &'a Series {
    let mut all = survey.record().series().iter();
    all.find(|series| series.metric().name == name).expect("it is measured")
}

fn sum(series: &Series) -> u64 {
    (0..series.lines()).map(|line| series.now(line)).sum()
}

#[test]
fn times_without_a_leader_keep_their_precision_in_a_long_run() {
    let mut session = played(story!("leader-crash"));
    let short = measured(&session, 100);
    let times = short.exact().leaderless_us();
    assert_eq!(times.len(), 2, "before the first election, and after the crash");
    let exact_us: u64 = times.iter().map(|time| time.end - time.start).sum();
    let sampled_us = sum(series(&short, "leaderless_time"));
    assert!(exact_us.abs_diff(sampled_us) <= 2 * short.record().width_us(), "{times:?}");
    session.go(Goal::Moment(Moment::after(40_000_000)));
    let long = measured(&session, u64::MAX);
    assert!(long.record().width_us() > short.record().width_us());
    assert_eq!((long.exact().leaderless_us(), long.exact().fewest_sent().len()), (times, 40));
}

#[test]
fn counters_count_what_happened() {
    let session = played(story!("leader-crash"));
    let survey = measured(&session, u64::MAX);
    let events = session.events(0, session.steps());
    let count = |is: fn(&EventKind) -> bool| {
        u64::try_from(events.iter().filter(|event| is(&event.what)).count()).expect("few")
    };
    let led = count(|what| matches!(what, EventKind::Noted(TraceEvent::BecameLeader { .. })));
    let crashed = count(|what| matches!(what, EventKind::Chosen(Choice::Crash(_))));
    assert!(led == 2 && crashed == 1, "another leads after the crash");
    assert_eq!(sum(series(&survey, "elections")), led);
    assert_eq!(series(&survey, "election_duration").total().0, led);
    assert_eq!(sum(series(&survey, "crashes")), crashed);
    let sent = count(|what| matches!(what, EventKind::Sent { .. }));
    assert_eq!(sum(series(&survey, "messages_sent")), sent);
    assert_eq!(
        sum(series(&survey, "messages_lost")),
        count(|what| matches!(what, EventKind::Lost { .. }))
    );
    assert_eq!(
        sum(series(&survey, "disk_writes")),
        count(|what| matches!(what, EventKind::Synced))
    );
    let answered = count(|what| matches!(what, EventKind::Noted(TraceEvent::Completed { .. })));
    assert_eq!(series(&survey, "requests").now(0), answered);
    assert_eq!(series(&survey, "request_latency").total().0, answered);
}

#[test]
fn the_time_without_a_leader_ends_at_each_election_and_starts_again_at_a_crash() {
    let session = played(story!("leader-crash"));
    let events = session.events(0, session.steps());
    let times_us = |is: fn(&EventKind) -> bool| -> Vec<u64> {
        events.iter().filter(|event| is(&event.what)).map(|event| event.time_us).collect()
    };
    let elected_us =
        times_us(|what| matches!(what, EventKind::Noted(TraceEvent::BecameLeader { .. })));
    let crashed_us = times_us(|what| matches!(what, EventKind::Chosen(Choice::Crash(_))));
    let until_elected_us = elected_us[0] + elected_us[1] - crashed_us[0];
    let survey = measured(&session, u64::MAX);
    let measured_us = series(&survey, "leaderless_time").now(0);
    // After each election, the followers hear of their leader one network delay later.
    let heard_us = 2 * session.config().network.delay_max_us;
    assert!(
        (until_elected_us..until_elected_us + heard_us).contains(&measured_us),
        "{measured_us}"
    );
    let committed = events.iter().filter_map(|event| match event.what {
        EventKind::Noted(TraceEvent::Committed { index, .. }) => Some(index),
        _ => None,
    });
    assert_eq!(Some(series(&survey, "commit_index").now(0)), committed.max());
}

#[test]
fn a_run_is_measured_alike_in_any_slices_and_wherever_one_begins_to_look() {
    for lab in Lab::with_protocol() {
        let mut stories = Story::of_lab(lab);
        let session = played(stories.next().expect("every lab has stories"));
        let whole = measured(&session, u64::MAX);
        for slice in [1, 77] {
            assert_eq!(measured(&session, slice).record(), whole.record(), "{lab:?} by {slice}");
        }
        // The cursor does not matter, nor whether somebody has looked all the time.
        let mut session = session;
        session.go(Goal::Moment(Moment::START));
        assert_eq!(measured(&session, u64::MAX).record(), whole.record(), "{lab:?}");
    }
}

#[test]
fn a_survey_follows_a_run_that_is_played_and_changed_at_its_edge() {
    let mut session = story!("leader-crash").scenario().open();
    let mut survey = Survey::new(&session);
    for time_us in (0..=1_500_000).step_by(100_000) {
        session.go(Goal::Moment(Moment::after(time_us)));
        if time_us == 700_000 {
            session.act(Choice::Crash(NodeId(0)));
        }
        assert!(survey.goes_on(&session, 0) && survey.work(&session, u64::MAX), "{time_us}");
    }
    assert_eq!(series(&survey, "crashes").now(0), 1);
    assert_eq!(survey.record().series(), measured(&session, u64::MAX).record().series());
    assert_eq!(survey.holds_until_us(&session, 0), u64::MAX);
    // A choice in the past grows a branch: what was measured holds up to there.
    session.go(Goal::Moment(Moment::after(400_000)));
    session.act(Choice::Crash(NodeId(1)));
    assert_eq!((session.current_branch(), survey.goes_on(&session, 1)), (1, false));
    assert_eq!(survey.holds_until_us(&session, 1), 400_000);
}

#[test]
fn who_waits_for_a_lock_is_measured() {
    let session = played(story!("lock-opposite-order"));
    let survey = measured(&session, u64::MAX);
    let waiters = series(&survey, "lock_waiters");
    let times = (0..session.moment().time_us).step_by(1_000);
    let most = times.map(|time_us| survey.record().at(waiters, 0, time_us)).max();
    assert_eq!(most, Some(2), "each waits for the other");
    assert_eq!(series(&survey, "transaction_aborts").now(0), 1, "one gives way");
}

/// The families of a text: for each, its type and the names and labels of its samples.
type Families = BTreeMap<String, (String, BTreeSet<String>)>;

/// Reads Prometheus' text format, as strictly as its rules and `promtool check metrics` are.
fn read(text: &str) -> Result<Families, String> {
    let mut families = Families::new();
    let mut current = String::new();
    if !text.ends_with('\n') {
        return Err("the last line does not end".to_owned());
    }
    let mut lines = text.lines();
    while let Some(line) = lines.next() {
        let wrong = |what: &str| Err(format!("{what}: {line}"));
        if let Some((name, help)) =
            line.strip_prefix("# HELP ").and_then(|rest| rest.split_once(' '))
        {
            let typed = lines.next().and_then(|next| next.strip_prefix(&format!("# TYPE {name} ")));
            let Some(kind) = typed else { return wrong("no type follows") };
            let is_named = is_name(name) && name.starts_with("lockstep_") && !help.is_empty();
            let counts = name.ends_with("_total");
            if !is_named || counts != (kind == "counter") {
                return wrong("a name that is none");
            }
            if ["_us", "_ms", "_milliseconds", "_count", "_sum"]
                .iter()
                .any(|end| name.ends_with(end))
            {
                return wrong("a unit that is none");
            }
            if families.insert(name.to_owned(), (kind.to_owned(), BTreeSet::new())).is_some() {
                return wrong("a family that was there before");
            }
            name.clone_into(&mut current);
            continue;
        }
        let Some((sample, value)) = line.rsplit_once(' ') else { return wrong("no value") };
        let (name, labels) = sample.split_once('{').unwrap_or((sample, "}"));
        let Some((kind, samples)) = families.get_mut(&current) else { return wrong("no family") };
        let part = name.strip_prefix(&*current);
        let is_part = part.is_some_and(|part| {
            part.is_empty() || kind == "summary" && ["_sum", "_count"].contains(&part)
        });
        if !is_part || !are_labels(labels) {
            return wrong("no sample of its family");
        }
        match value.parse::<f64>() {
            Ok(value) if value >= 0.0 || value.is_nan() && kind == "summary" => {}
            _ => return wrong("no number"),
        }
        if !samples.insert(sample.to_owned()) {
            return wrong("a sample that was there before");
        }
    }
    for (name, (kind, samples)) in &families {
        let has = |end: &str| samples.contains(&format!("{name}{end}"));
        if samples.is_empty() || kind == "summary" && !(has("_sum") && has("_count")) {
            return Err(format!("{name} lacks samples"));
        }
    }
    Ok(families)
}

fn is_name(text: &str) -> bool {
    let is_part = |letter: char| letter.is_ascii_alphanumeric() || letter == '_';
    text.starts_with(|first: char| first.is_ascii_lowercase()) && text.chars().all(is_part)
}

/// Labels, from the first one to the closing bracket.
fn are_labels(mut text: &str) -> bool {
    while text != "}" {
        let Some((name, rest)) = text.split_once("=\"") else { return false };
        let mut escaped = false;
        let end = rest.find(|letter: char| {
            let ends = letter == '"' && !escaped;
            escaped = letter == '\\' && !escaped;
            ends
        });
        let Some(end) = end.filter(|_| is_name(name)) else { return false };
        let rest = &rest[end + 1..];
        text = rest.strip_prefix(',').unwrap_or(rest);
    }
    true
}

#[test]
fn programs_that_know_prometheus_can_read_the_figures_of_every_lab() {
    for lab in Lab::with_protocol() {
        let mut stories = Story::of_lab(lab);
        let session = played(stories.next().expect("every lab has stories"));
        let survey = measured(&session, u64::MAX);
        let text = text(&session, survey.record());
        let families = read(&text).unwrap_or_else(|wrong| panic!("{lab:?}: {wrong}"));
        // What was measured, the run's name and its time.
        let has_values = |series: &&Series| {
            let mut lines = 0..series.lines();
            series.metric().kind == Kind::Duration || lines.any(|line| series.has_value(line))
        };
        let measured = survey.record().series().iter().filter(has_values).count();
        assert_eq!(families.len(), measured + 2, "{lab:?}");
        assert!(text.contains(&format!("lockstep_run_info{{lab=\"{}\"", lab.name())), "{text}");
        let sorts = survey.record().series().iter().map(|series| series.metric().kind);
        let summaries = sorts.filter(|kind| *kind == Kind::Duration).count();
        let read = families.values().filter(|(kind, _)| kind == "summary").count();
        assert_eq!(read, summaries, "{lab:?}");
    }
}

#[test]
fn a_gauge_has_a_row_for_exactly_the_nodes_that_have_its_field() {
    let mut left_out = BTreeSet::new();
    for story in Story::ALL {
        let Some(manifest) = story.section().lab().manifest() else { continue };
        let session = story.scenario().open();
        let (text, view) = (text(&session, measured(&session, u64::MAX).record()), session.view(0));
        for (metric, field) in manifest.gauges {
            for (id, name) in session.names().nodes() {
                let node = view.declared_nodes().iter().find(|node| node.node == id);
                let has_field = node.is_some_and(|node| node.fields.get(field).is_some());
                let row = format!("lockstep_{}{{node=\"{name}\"}}", metric.name);
                assert_eq!(text.contains(&row), has_field, "{}: {row}", story.name());
                left_out.extend((!has_field).then_some(row));
            }
        }
    }
    for row in ["paxos_applied{node=\"c1", "pbft_view{node=\"c1", "commit_records{node=\"n1"] {
        assert!(left_out.iter().any(|other| other.contains(row)), "{row}");
    }
}

#[test]
fn a_detector_that_has_found_nothing_has_no_time_of_its_last_detection() {
    let file = r#"{ "lockstep": 1, "lab": "detectors", "until": "2s",
        "choices": [{ "at": "1s", "crash": "n2" }] }"#;
    let mut session = Scenario::from_json(file).expect("it is right").open();
    let told = |session: &Session| {
        let text = text(session, measured(session, u64::MAX).record());
        let lines = text.lines().filter(|line| line.contains("last_detection_seconds{"));
        lines.map(|line| line.split('"').nth(1).expect("a label").to_owned()).collect::<Vec<_>>()
    };
    session.go(Goal::Moment(Moment::after(900_000)));
    assert_eq!(told(&session), [""; 0]);
    session.go(Goal::Moment(Moment::after(1_700_000)));
    // Cassandra's φ waits for 1.8 s.
    assert_eq!(told(&session), ["connection", "timeout", "phi", "phi_akka", "swim"]);
}

#[test]
fn what_is_not_in_the_format_is_found() {
    let good = "# HELP lockstep_a_total A.\n# TYPE lockstep_a_total counter\n\
                lockstep_a_total{node=\"n\\\"1\",b=\"\"} 1\n";
    assert_eq!(read(good).map(|families| families.len()), Ok(1));
    for (from, to) in [
        ("counter", "gauge"),
        ("a_total", "a"),
        ("} 1\n", "} one\n"),
        ("} 1\n", "} 1"),
        ("} 1\n", "} -1\n"),
        ("\\\"", "\""),
        ("# TYPE lockstep_a_total counter\n", ""),
        ("# HELP lockstep_a_total A.\n", ""),
        ("node=", "no-de="),
        ("lockstep_a_total{", "lockstep_b_total{"),
        ("lockstep_", "Lockstep_"),
    ] {
        assert!(read(&good.replace(from, to)).is_err(), "{from:?} as {to:?}");
    }
    assert!(read(&[good, good].concat()).is_err(), "a family stands there once");
}

#[test]
fn the_figures_that_the_tour_tells_are_those_of_its_run() {
    let scenario = Story::of_tour(TourPart::Figures).scenario();
    let mut session = Session::open(&scenario.config, scenario.seed, Vec::new());
    session.go(Goal::Moment(Moment::after(255_000)));
    assert_eq!(session.answer("leader"), "n3");
    session.go(Goal::Moment(Moment::after(4_000_000)));
    let survey = measured(&session, u64::MAX);
    let text = text(&session, survey.record());
    assert!(text.contains("lock_wait_seconds{quantile=\"0.5\"} 0.019502"), "{text}");
    let accesses = series(&survey, "cache_accesses");
    assert_eq!(100 * accesses.now(0) / sum(accesses), 89);
    let sent = series(&survey, "messages_sent");
    assert!((0..3).all(|machine| sent.now(machine) < 4 * 300));
}
