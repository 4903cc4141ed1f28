//! Slow disks raise no false alarm in any lab, and a void verdict names its true cause.

use lockstep_core::check::{Check, Verdict};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::scenario::{Scenario, event_json};
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::run::Goal;

const LABS_WITH_DISKS: [Lab; 5] = [Lab::Raft, Lab::Locks, Lab::Queue, Lab::Detectors, Lab::System];

/// Reads a scenario of a lab from the rest of its fields.
fn scenario(lab: &str, until: &str, rest: &str) -> Scenario {
    let text = format!(r#"{{ "lockstep": 1, "lab": "{lab}", "until": "{until}", {rest} }}"#);
    Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}: {text}"))
}

fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn verdict(session: &Session, name: &str) -> Verdict {
    let check = Check::named(name).expect("a check");
    session.checks().into_iter().find(|report| report.check == check).expect(name).verdict
}

/// Returns the reason for which a check is void, or else its verdict.
fn cause(scenario: &Scenario, name: &str) -> &'static str {
    let verdict = verdict(&played(scenario), name);
    verdict.assumption().map_or(verdict.name(), |assumption| assumption.name())
}

fn failed(session: &Session) -> Vec<&'static str> {
    let reports = session.checks().into_iter();
    let failed = reports.filter(|report| matches!(report.verdict, Verdict::Fails(_)));
    failed.map(|report| report.check.name()).collect()
}

#[test]
fn no_check_fails_in_any_lab_when_only_the_disks_are_slow() {
    for lab in LABS_WITH_DISKS {
        let has_detectors = matches!(lab, Lab::Detectors | Lab::System);
        let features = if has_detectors { r#", "features": {"kept_number": true}"# } else { "" };
        for sync in [r#"["60ms", "90ms"]"#, r#"["300ms", "600ms"]"#, r#"["2s", "4s"]"#] {
            let config = format!(r#""config": {{"disk": {{"sync": {sync}}}{features}}}"#);
            let session = played(&scenario(lab.name(), "40s", &config));
            assert_eq!(failed(&session), [""; 0], "{lab:?}, {sync}");
        }
    }
}

#[test]
fn detectors_that_keep_waiting_for_their_disks_are_void_for_that_reason() {
    let config = |kept: bool| {
        let disk = r#""nodes": 4, "disk": {"sync": ["300ms", "600ms"]}"#;
        format!(r#""config": {{{disk}, "features": {{"kept_number": {kept}}}}}"#)
    };
    assert_eq!(cause(&scenario("detectors", "40s", &config(true)), "detour_found"), "disks_slow");
    // Without `kept_number` a node writes only when it starts, so every promise is kept.
    for check in ["detour_found", "living_trusted", "one_view"] {
        assert_eq!(cause(&scenario("detectors", "40s", &config(false)), check), "holds", "{check}");
    }
}

#[test]
fn liveness_is_void_for_what_can_really_keep_elections_from_succeeding() {
    for (config, expected) in [
        (
            r#""disk": {"sync": ["60ms", "90ms"]}, "network": {"delay": ["1ms", "1ms"]}"#,
            "disks_slow",
        ),
        (r#""network": {"delay": ["60ms", "90ms"]}"#, "network_slow"),
        (r#""network": {"loss": 0.5}"#, "network_lossy"),
        (r#""election_timeout": ["150ms", "151ms"]"#, "timeouts_tight"),
        (r#""disk": {"sync": ["5ms", "10ms"]}"#, "holds"),
    ] {
        let run = scenario("raft", "10s", &format!(r#""config": {{"servers": 3, {config}}}"#));
        assert_eq!(cause(&run, "liveness"), expected, "{config}");
    }
}

#[test]
fn a_single_server_needs_a_disk_that_is_faster_than_its_election_timeout() {
    for (sync, expected) in [("90ms", "holds"), ("600ms", "disks_slow")] {
        let config =
            format!(r#""config": {{"servers": 1, "disk": {{"sync": ["60ms", "{sync}"]}}}}"#);
        assert_eq!(cause(&scenario("raft", "20s", &config), "liveness"), expected);
    }
}

#[test]
fn brokers_whose_heartbeats_wait_out_the_grace_period_are_void_for_their_disks() {
    let cause_with = |sync: &str, seed: u64| {
        let rest = format!(
            r#""seed": {seed},
               "config": {{ "disk": {{"sync": ["{sync}", "{sync}"]}}, "load": {{"every": "100ms"}},
                            "features": {{"grace": 275, "visibility": 40, "most_deliveries": 0}} }},
               "choices": [{{"at": "1s", "crash": "n1"}}, {{"at": "3s", "restart": "n1"}}]"#
        );
        cause(&scenario("queue", "60s", &rest), "clients_answered")
    };
    let causes: Vec<&str> = (1..=4).map(|seed| cause_with("718ms", seed)).collect();
    assert!(causes.contains(&"disks_slow") && !causes.contains(&"fails"), "{causes:?}");
    assert_eq!(cause_with("20ms", 1), "holds");
}

#[test]
fn an_incarnation_is_on_disk_before_it_is_sent() {
    // n2 refutes a suspicion, and crashes while it writes the new number.
    let run = scenario(
        "detectors",
        "1.201s",
        r#""config": { "nodes": 2, "disk": { "sync": ["60ms", "60ms"] },
                       "network": { "delay": ["5ms", "5ms"], "transport": "datagrams" },
                       "features": { "heartbeats": false, "kept_number": true } },
           "choices": [ { "at": "500ms", "pause": "n2" }, { "at": "750ms", "resume": "n2" },
                        { "at": "780ms", "crash": "n2" }, { "at": "1.2s", "restart": "n2" } ]"#,
    );
    for (rules, heard, expected) in
        [(EngineVersion::TODAY, false, "holds"), (EngineVersion::of(2), true, "fails")]
    {
        let run = run.clone().by_rules(rules);
        let session = played(&run);
        assert_eq!(session.answer("incarnation n2 swim"), "1");
        assert_eq!(has_heard_of_one(&session), heard, "{rules:?}");
        assert_eq!(verdict(&session, "number_kept").name(), expected);
        assert!(run.is_met_by(&session), "engine 2 did not see this failure");
    }
}

/// Tells whether a message with incarnation 1 has reached n1.
fn has_heard_of_one(session: &Session) -> bool {
    let events = session.events(0, session.steps()).into_iter();
    events.map(|event| event_json(&event, session.names())).any(|event| {
        event["event"] == "delivered"
            && event["node"] == "n1"
            && event["fields"]["incarnation"] == "1"
    })
}

#[test]
fn the_whole_system_writes_an_incarnation_before_it_sends_it() {
    // Whenever n2 crashes while it refutes, only the planted bug makes it reuse the number.
    for (bugs, expected) in [("", false), (r#""number_sent_first""#, true)] {
        let fails = |crash_ms: u32| {
            let rest = format!(
                r#""config": {{ "disk": {{ "sync": ["30ms", "30ms"] }}, "bugs": [{bugs}],
                               "features": {{ "swim": true, "kept_number": true }} }},
                   "choices": [ {{ "at": "1s", "pause": "n2" }}, {{ "at": "3s", "resume": "n2" }},
                                {{ "at": "{crash_ms}ms", "crash": "n2" }},
                                {{ "at": "3.5s", "restart": "n2" }} ]"#
            );
            let verdict = verdict(&played(&scenario("system", "3.6s", &rest)), "number_kept");
            assert_ne!(verdict, Verdict::NotReached);
            verdict != Verdict::Holds
        };
        assert_eq!((3_005..3_200).step_by(20).any(fails), expected, "{bugs}");
    }
}

#[test]
fn a_lone_general_is_excused_for_what_happened_to_the_last_message() {
    for (delay, choices, expected) in [
        ("80ms", r#"{"at": "200ms", "lose": "n1>n2#2"}"#, "links_disorderly"),
        ("400ms", "", "network_slow"),
        ("80ms", r#"{"at": "200ms", "crash": "n2"}"#, "nodes_failed"),
    ] {
        let network = format!(r#""network": {{"delay": ["{delay}", "{delay}"]}}"#);
        let rest = format!(r#""config": {{{network}}}, "choices": [{choices}]"#);
        assert_eq!(cause(&scenario("generals", "2s", &rest), "attack_together"), expected);
    }
}

mod long {
    use super::*;

    #[test]
    fn random_runs_have_slow_disks_now_and_then() {
        for lab in LABS_WITH_DISKS {
            let demand = RandomOptions { lab, ..RandomOptions::default() };
            let is_slow = |seed| draw(seed, demand).trial.config.sync_max_us > 200_000;
            assert!((0..200).any(is_slow), "{lab:?}");
        }
    }
}
