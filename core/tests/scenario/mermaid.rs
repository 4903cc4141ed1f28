//! Runs as Mermaid sequence diagrams.

use lockstep_core::lab::Session;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::export::mermaid::LONGEST;
use lockstep_core::scenario::export::{Export, Format};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_scenario::test_support::{CUT_SHORT, escape};

fn diagram(json: &str, time_us: u64) -> String {
    let mut session: Session = Scenario::from_json(json).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(time_us)));
    let steps = 0..=session.steps();
    let mut export = Export::begin(&mut session, Format::Mermaid, steps, "A test\nof it");
    std::iter::from_fn(|| export.work(&session, 100)).collect()
}

#[test]
fn an_election_is_drawn_without_its_heartbeats() {
    let text = diagram(
        r#"{ "lockstep": 1, "lab": "raft", "config": { "servers": 3 },
             "choices": [ { "at": "10ms", "timeout": "n1" },
                          { "at": "11ms", "cut": ["n1", "n3"] } ] }"#,
        200_000,
    );
    let lines: Vec<&str> = text.lines().collect();
    assert_eq!(lines[..3], ["sequenceDiagram", "%% A test", "%% of it"]);
    assert_eq!(lines[3..7], ["n1", "n2", "n3", "c1"].map(|name| format!("  participant {name}")));
    let has = |part: &str| lines.iter().any(|line| line.contains(part));
    assert!(has("  Note over n1: 10ms timed out: election"), "{text}");
    assert!(has("  n1->>n2: vote_request term=1"), "{text}");
    assert!(has("  n1-xn3: vote_request term=1") && has("lost: cut)"), "{text}");
    assert!(has("became_leader term=1 votes=2"), "{text}");
    assert!(!has("heartbeat") && !has("accepted"), "{text}");
}

#[test]
fn a_request_is_not_called_chosen() {
    let text = diagram(
        r#"{ "lockstep": 1, "lab": "paxos", "config": { "log": true },
             "choices": [ { "at": "100ms", "client": "c1", "put": ["x", "1"] } ] }"#,
        100_000,
    );
    assert!(text.contains(r#"Note over c1: 100ms intervention: {"client":"c1""#), "{text}");
    assert!(!text.contains("chosen"), "{text}");
}

#[test]
fn what_a_client_writes_begins_no_statement() {
    let text = diagram(
        r##"{ "lockstep": 1, "lab": "raft", "config": { "servers": 1 },
             "choices": [ { "at": "400ms", "client": "c1",
                            "put": ["x;#", "1\nend %%{<b>"] } ] }"##,
        600_000,
    );
    assert!(text.contains("put"), "{text}");
    let statement = |line: &str| {
        let participants = ["  participant ", "  Note over ", "  n1->>", "  c1->>", "%% "];
        line == "sequenceDiagram" || participants.iter().any(|start| line.starts_with(start))
    };
    assert!(text.lines().all(statement), "{text}");
    for raw in ["x;", "<b>", "%%{"] {
        assert!(!text.contains(raw), "{raw}: {text}");
    }
    assert_eq!(escape("a;#b\n<"), "a#59;#35;b #60;");
}

#[test]
fn a_long_diagram_is_cut_short_and_says_so() {
    let json = r#"{ "lockstep": 1, "lab": "raft",
                    "config": { "servers": 9, "clients": 4, "load": { "every": "20ms" } } }"#;
    let text = diagram(json, 5_000_000);
    assert!(text.len() <= LONGEST && text.len() > LONGEST - 1_000, "{}", text.len());
    assert!(text.ends_with(CUT_SHORT));
}
