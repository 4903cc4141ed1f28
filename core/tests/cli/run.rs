//! The command line's contract, on the program itself: names, exit codes, shapes.
//!
//! Other programs drive it. Whatever is asserted here may be added to and never changed.

use std::io::Read;
use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use lockstep_core::lab::Lab;
use lockstep_core::labs::cache::protocol::bug::Bug;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{ENGINE_VERSION, Scenario, log_line};
use lockstep_core::sim::choice::Choice;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use serde_json::{Value, json};

use crate::sample;

fn lockstep() -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    command.stdin(Stdio::null());
    command
}

fn run(arguments: &[&str]) -> Output {
    lockstep().args(arguments).output().expect("the program runs")
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).expect("UTF-8")
}

fn code(output: &Output) -> Option<i32> {
    output.status.code()
}

/// Its standard output, where it ends well and says nothing on standard error.
fn printed(arguments: &[&str]) -> String {
    let output = run(arguments);
    assert_eq!((code(&output), text(&output.stderr)), (Some(0), ""), "{arguments:?}");
    text(&output.stdout).to_owned()
}

/// What it says where it ends with 2: one line on standard error, nothing on standard output.
fn complaint(arguments: &[&str]) -> String {
    let output = run(arguments);
    assert_eq!((code(&output), text(&output.stdout)), (Some(2), ""), "{arguments:?}");
    let words = text(&output.stderr);
    assert_eq!(words.lines().count(), 1, "{words}");
    words.trim_end().strip_prefix("lockstep: ").expect(words).to_owned()
}

/// The last line of a run, and its exit code.
fn result(arguments: &[&str]) -> (Value, Option<i32>) {
    let output = run(&[&["run"], arguments].concat());
    assert_eq!(text(&output.stderr), "", "{arguments:?}");
    let last = text(&output.stdout).lines().last().expect("a last line").to_owned();
    (serde_json::from_str(&last).expect("JSON"), code(&output))
}

/// A file of the tests' own, with a name of its own.
fn written(name: &str, content: &str) -> PathBuf {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
    std::fs::write(&path, content).expect("the file is written");
    path
}

fn file(name: &str, scenario: &Value) -> String {
    written(name, &scenario.to_string()).to_string_lossy().into_owned()
}

/// The link of the first election, without what is said about it: short enough to name a file.
fn first_election() -> String {
    Scenario { captions: Vec::new(), ..story!("first-election").scenario() }.encode()
}

fn keys(value: &Value) -> Vec<&str> {
    value.as_object().expect("an object").keys().map(String::as_str).collect()
}

#[test]
fn a_caption_that_is_not_true_of_its_run_is_told() {
    let caption = |leader: &str| {
        json!({ "lockstep": 1, "lab": "raft", "seed": 3, "until": "1s", "choices": [
            { "at": "500ms", "say": { "en": "Look!", "expect": { "leader": leader } } } ] })
    };
    let (wrong, code) = result(&[&file("untrue.json", &caption("n1"))]);
    let expected = json!([{ "caption": 0, "query": "leader", "said": "n1", "found": "n5" }]);
    assert_eq!((&wrong["untrue"], code), (&expected, Some(1)));
    let (right, code) = result(&[&file("true.json", &caption("n5"))]);
    assert_eq!((right.get("untrue"), code), (None, Some(0)));
}

#[test]
fn the_last_line_of_a_run_is_its_result() {
    let output = printed(&["run", &first_election()]);
    assert_eq!(output.lines().count(), 1);
    let result: Value = serde_json::from_str(&output).expect("JSON");
    assert_eq!(result["type"], "result");
    for key in ["type", "digest", "time_us", "steps", "state", "checks", "history", "linearizable"]
    {
        assert!(keys(&result).contains(&key), "{key}");
    }
    let digest = result["digest"].as_str().expect("a text");
    assert!(digest.len() == 16 && u64::from_str_radix(digest, 16).is_ok(), "{digest}");
    let scenario = story!("first-election").scenario();
    assert_eq!(result["time_us"], scenario.end().time_us);
    assert!(result["steps"].as_u64() > Some(100));
}

#[test]
fn a_run_can_end_where_a_condition_comes_true() {
    let story = story!("first-election").scenario();
    let link = Scenario { captions: Vec::new(), expect: Vec::new(), ..story }.encode();
    let (outcome, code) = result(&[&link, "--until", "leader is not nobody"]);
    let until = &outcome["until"];
    assert_eq!((&until["condition"], code), (&json!("leader is not nobody"), Some(0)));
    let time_us = until["time_us"].as_u64().expect("a time");
    assert_eq!((&outcome["time_us"], &outcome["steps"]), (&until["time_us"], &until["step"]));
    assert!(outcome["state"]["situation"]["leader"].is_string());
    let (early, _) = result(&[&link, "--until", "Leader = nobody for 0.1s"]);
    assert_eq!(early["until"]["condition"], "leader is nobody for 100ms");
    assert_eq!(early["time_us"], 100_000);
    // Whichever comes first; and what has not come true is told.
    let (never, code) = result(&[&link, "--until", "leader", "--until", "50ms"]);
    let nothing = json!({ "condition": "leader", "time_us": null, "step": null });
    assert_eq!((&never["until"], &never["time_us"], code), (&nothing, &json!(50_000), Some(1)));
    let log = printed(&["log", &link, "--until", "leader"]);
    let last = log.lines().last().expect("a line");
    assert_eq!(last, format!("{}.{:06} * leader", time_us / 1_000_000, time_us % 1_000_000));
    assert!(log.lines().rev().nth(1).expect("another").contains("Became leader"), "{log}");
    assert_eq!(
        complaint(&["run", &link, "--until", "leader is n9"]),
        "--until: unknown node \"n9\"; possible: n1, n2, n3, n4, n5, nobody"
    );
}

#[test]
fn every_check_has_a_name_a_verdict_and_a_first_failure() {
    let (result, _) = result(&[&story!("old-term-counted").scenario().encode()]);
    let checks = result["checks"].as_array().expect("a list");
    assert!(checks.len() >= 5);
    for check in checks {
        for key in ["name", "verdict", "first_failure", "assumption"] {
            assert!(keys(check).contains(&key), "{key}");
        }
        let verdict = check["verdict"].as_str().expect("a text");
        assert!(["holds", "fails", "not reached", "assumption void"].contains(&verdict));
        let shows = check["first_failure"]["step"].is_u64();
        assert!(shows == (verdict == "fails") || verdict == "assumption void", "{check}");
        assert_eq!(verdict == "assumption void", check["assumption"].is_string(), "{check}");
    }
    assert!(checks.iter().any(|check| check["verdict"] == "fails"));
}

#[test]
fn a_check_of_the_cache_that_fails_names_its_line() {
    let story = Story::of_bug(Bug::InvalidationsNotAwaited);
    let (result, _) = result(&[&story.scenario().encode()]);
    let checks = result["checks"].as_array().expect("a list");
    let failed = |name: &str| {
        let check = checks.iter().find(|check| check["name"] == name).expect("it is there");
        check["first_failure"].clone()
    };
    for name in ["single_writer", "data_value", "directory_agrees"] {
        assert_eq!((&failed(name)["line"], &failed(name)["index"]), (&json!("x"), &json!(0)));
    }
}

#[test]
fn the_state_is_all_that_is_to_be_seen_of_each_server() {
    let (result, _) = result(&[&first_election()]);
    let servers = result["state"]["servers"].as_array().expect("a list");
    assert_eq!(servers.len(), 5);
    for server in servers {
        for key in [
            "name",
            "up",
            "role",
            "current_term",
            "voted_for",
            "log",
            "commit_index",
            "last_applied",
            "configuration",
        ] {
            assert!(keys(server).contains(&key), "{key}");
        }
        let entry = &server["log"][0];
        assert_eq!((&entry["index"], &entry["term"]), (&json!(1), &json!(1)));
        assert_eq!(entry["operation"], json!({ "put": ["x", "9"] }));
    }
    let history = result["history"].as_array().expect("a list");
    assert_eq!(history[0]["operation"], json!({ "put": ["x", "9"] }));
    assert_eq!(history[0]["outcome"], "ok");
}

#[test]
fn events_come_one_a_line_before_the_result() {
    let output = printed(&["run", &first_election(), "--events"]);
    let lines: Vec<Value> =
        output.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect();
    let (last, events) = lines.split_last().expect("a last line");
    assert_eq!(last["type"], "result");
    assert!(events.len() > 200, "{}", events.len());
    for event in events {
        assert_eq!(event["type"], "event");
        for key in ["id", "time_us", "node", "event", "causes"] {
            assert!(keys(event).contains(&key), "{key} in {event}");
        }
    }
    assert!(events.is_sorted_by_key(|event| event["time_us"].as_u64()));
    assert!(events.iter().any(|event| event["note"] == "became_leader"));
    assert_eq!(*last, result(&[&first_election()]).0, "looking on changes nothing");
}

#[test]
fn a_run_ends_where_until_says() {
    let (result, code) = result(&[&first_election(), "--until", "0.1s"]);
    assert_eq!((&result["time_us"], code), (&json!(100_000), Some(1)));
    let leader = |check: &Value| check["name"] == "leader_elected";
    let checks = result["checks"].as_array().expect("a list");
    let verdict = checks.iter().find(|check| leader(check)).map(|check| &check["verdict"]);
    assert_eq!(verdict, Some(&json!("not reached")), "which the scenario does not expect");
}

#[test]
fn another_seed_is_another_run() {
    let (usual, _) = result(&[&first_election()]);
    let (other, _) = result(&[&first_election(), "--seed", "12345"]);
    let (again, _) = result(&["--seed", "12345", &first_election()]);
    assert_ne!(usual["digest"], other["digest"]);
    assert_eq!(other, again);
}

#[test]
fn a_link_is_read_with_and_without_its_sign_and_address() {
    let link = first_election();
    let plain = result(&[&link]);
    assert_eq!(result(&[&format!("#{link}")]), plain);
    assert_eq!(result(&[&format!("https://example.org/lockstep/#{link}")]), plain);
}

#[test]
fn link_and_decode_are_each_others_inverse() {
    let scenario = story!("minority-leader").scenario();
    let path = file("inverse.json", &serde_json::from_str(&scenario.to_json()).expect("JSON"));
    let link = printed(&["link", &path]);
    assert_eq!(link, format!("#{}\n", scenario.encode()));
    assert_eq!(printed(&["decode", link.trim()]), scenario.to_json());
    assert_eq!(printed(&["decode", link.trim().trim_start_matches('#')]), scenario.to_json());
}

#[test]
fn a_file_is_preferred_to_a_link_of_the_same_name() {
    let link = first_election();
    let scenario = Scenario { seed: 77, ..Scenario::default() };
    let path = written(&link, &scenario.to_json());
    let folder = path.parent().expect("a folder");
    let output = lockstep().current_dir(folder).args(["decode", &link]).output();
    let output = output.expect("the program runs");
    assert_eq!(text(&output.stdout), scenario.to_json());
}

#[test]
fn the_exit_code_tells_whether_exactly_the_expected_checks_fail() {
    let with = |name: &str, expect: Value| {
        let mut value: Value =
            serde_json::from_str(&story!("old-term-counted").scenario().to_json()).expect("JSON");
        value["expect"] = expect;
        result(&[&file(name, &value)]).1
    };
    let story: Value =
        serde_json::from_str(&story!("old-term-counted").scenario().to_json()).expect("JSON");
    assert_eq!(with("as-expected.json", story["expect"].clone()), Some(0));
    assert_eq!(with("unexpected.json", json!({})), Some(1));
    let mut too_many = story["expect"].clone();
    too_many["election_safety"] = json!("fails");
    assert_eq!(with("too-many.json", too_many), Some(1), "a check that should fail and does not");
    let healthy = json!({ "lockstep": 1, "lab": "raft", "until": "1s" });
    assert_eq!(result(&[&file("healthy.json", &healthy)]).1, Some(0));
}

#[test]
fn a_shared_moment_says_whether_it_was_replayed() {
    let mut session = story!("first-election").scenario().open();
    session.go(Goal::Steps(150));
    let shared = Scenario::capture(&session, 2_000_000);
    let replay = |scenario: &Scenario| {
        let (result, code) = result(&[&scenario.encode()]);
        json!([result["replay"], code])
    };
    assert_eq!(replay(&shared), json!(["verified", 0]));
    let digest = shared.digest.map(|digest| digest ^ 1);
    assert_eq!(replay(&Scenario { digest, ..shared.clone() }), json!(["differs", 1]));
    let mut newer = Scenario { digest, ..shared.clone() };
    newer.config.rules = EngineVersion::of(ENGINE_VERSION + 1);
    assert_eq!(replay(&newer), json!(["other engine", 1]));
    assert_eq!(replay(&Scenario { digest: None, ..shared }), json!([null, 0]));
}

#[test]
fn a_run_goes_by_the_rules_of_its_engine_or_of_another_that_is_named() {
    let older = json!({ "lockstep": 1, "lab": "raft", "engine": 1, "until": "1s" });
    let older = file("older.json", &older);
    assert_eq!(result(&[&older]).0["engine"], 1);
    let today = ENGINE_VERSION.to_string();
    assert_eq!(result(&[&older, "--engine", &today]).0["engine"], ENGINE_VERSION);
    for unknown in ["0", "4294967295"] {
        let wrong = format!("--engine: must be a version from 1 to {ENGINE_VERSION}");
        assert_eq!(complaint(&["run", &older, "--engine", unknown]), wrong);
    }
}

#[test]
fn bad_input_is_one_clear_line_and_exit_code_2() {
    let unknown_node = json!({ "lockstep": 1, "lab": "raft",
                               "choices": [{ "at": "1s", "crash": "n9" }] });
    let path = file("unknown-node.json", &unknown_node);
    let nobody = format!(
        "{path}: line 1, column 24: choices[0].crash: unknown node \"n9\"; possible: n1, n2, n3, \
         n4, n5, c1"
    );
    let help = "see `lockstep help`";
    for (arguments, expected) in [
        (vec![], format!("missing command; {help}")),
        (vec!["juggle"], format!("unknown command \"juggle\"; {help}")),
        (vec!["run"], "missing FILE, STORY or LINK; see `lockstep help run`".to_owned()),
        (vec!["decode"], "missing FILE, STORY or LINK; see `lockstep help decode`".to_owned()),
        (vec!["run", &path], nobody.clone()),
        (vec!["link", &path], nobody),
        (
            vec!["run", "no-such-file.json"],
            "link, character 13: not a Lockstep link (and no file of that name exists)".to_owned(),
        ),
        (
            vec!["run", &first_election()[..20]],
            "link: the link is incomplete or was altered".to_owned(),
        ),
        (
            vec!["run", &path, "--until", "2h"],
            "--until: must be a time of at most an hour, such as 5s or 150ms".to_owned(),
        ),
        (
            vec!["run", &path, "--frobnicate"],
            "invalid option '--frobnicate'; see `lockstep help run`".to_owned(),
        ),
        (
            vec!["link", &path, "twice"],
            "unexpected argument \"twice\"; see `lockstep help link`".to_owned(),
        ),
        (
            vec!["bench", "--no-checks"],
            "--lab and --no-checks require --steps or --commits".to_owned(),
        ),
        (
            vec!["bench", "--lab", "cache", "--commits", "9"],
            "--commits requires the raft lab".to_owned(),
        ),
    ] {
        assert_eq!(complaint(&arguments), expected, "{arguments:?}");
    }
    let seed = complaint(&["run", &path, "--seed", "one"]);
    assert!(seed.contains("\"one\""), "{seed}");
    assert!(complaint(&["run", env!("CARGO_TARGET_TMPDIR")]).contains("directory"));
}

#[test]
fn a_file_without_end_is_not_read_to_its_end() {
    if PathBuf::from("/dev/zero").exists() {
        assert_eq!(
            complaint(&["run", "/dev/zero"]),
            "/dev/zero: file: more than the 4194304 bytes allowed"
        );
    }
}

#[test]
fn a_file_is_read_as_editors_save_it() {
    let text = "// As Windows saves it.\r\n{ lockstep: 1, lab: 'raft', seed: 77 }\r\n";
    let marked: Vec<u8> =
        [0xff, 0xfe].into_iter().chain(text.encode_utf16().flat_map(u16::to_le_bytes)).collect();
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR"));
    let path = |name: &str, content: &[u8]| {
        let path = folder.join(name);
        std::fs::write(&path, content).expect("the file is written");
        path.to_string_lossy().into_owned()
    };
    let scenario = Scenario { seed: 77, ..Scenario::default() };
    assert_eq!(printed(&["decode", &path("utf-16.json", &marked)]), scenario.to_json());
    let old = path("old.json", b"{ lockstep: 1, lab: 'raft', title: { en: 'sch\xf6n' } }");
    assert!(printed(&["decode", &old]).contains("schön"));
    let unmarked = path("unmarked.json", &marked[2..]);
    let words = "file: this is not text in a known encoding; save the file as UTF-8";
    assert_eq!(complaint(&["decode", &unmarked]), format!("{unmarked}: {words}"));
}

#[test]
fn it_says_its_version_and_its_engines() {
    let version = format!("lockstep {} (engine {ENGINE_VERSION})\n", env!("CARGO_PKG_VERSION"));
    for argument in ["--version", "-V", "version"] {
        assert_eq!(printed(&[argument]), version);
    }
}

#[test]
fn a_profiler_sees_only_the_work_that_is_asked_for() {
    let same = |arguments: &[&str]| {
        let words = printed(arguments);
        assert_eq!(words, printed(arguments));
        words
    };
    // A declared lab may be idle until it gets a request.
    for lab in Lab::ALL.into_iter().filter(|lab| lab.manifest().is_none()) {
        let words = same(&["bench", "--lab", lab.name(), "--steps", "4"]);
        assert!(words.starts_with("4 steps, digest "), "{words}");
    }
    assert!(same(&["bench", "--commits", "9"]).starts_with("9 commits, digest "));
}

#[test]
fn help_tells_every_command() {
    for arguments in [vec!["help"], vec!["--help"], vec!["-h"]] {
        let help = printed(&arguments);
        for command in [
            "run", "log", "link", "decode", "check", "export", "metrics", "random", "bench",
            "help", "version",
        ] {
            assert!(help.contains(&format!("\n  {command} ")), "{command}");
        }
    }
}

#[test]
fn whoever_stops_reading_is_not_told_off() {
    let link = first_election();
    let mut child = lockstep()
        .args(["run", &link, "--events", "--until", "60s"])
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program runs");
    let mut output = child.stdout.take().expect("a pipe");
    let mut beginning = [0; 64];
    output.read_exact(&mut beginning).expect("a beginning");
    drop(output);
    let ended = child.wait_with_output().expect("it ends");
    assert_eq!((code(&ended), text(&ended.stderr)), (Some(0), ""));
}

#[test]
fn a_run_is_exported_for_other_programs() {
    let link = first_election();
    let output = run(&["run", &link, "--until", "700ms", "--events"]);
    let events = text(&output.stdout);
    let (events, _result) = events.trim_end().rsplit_once('\n').expect("events, then the result");
    let exported = printed(&["export", &link, "--until", "700ms", "--format", "ndjson"]);
    assert_eq!(exported.trim_end(), events);
    let diagram = printed(&["export", &link, "--format", "mermaid", "--until", "700ms"]);
    assert!(diagram.starts_with("sequenceDiagram\n%% From ") && diagram.contains("n1->>n"));
    let script = printed(&["export", &link, "--format", "golden"]);
    assert!(script.starts_with("# From ") && script.contains("\n----\n"), "{script}");
    for arguments in [
        vec!["export"],
        vec!["export", &link],
        vec!["export", &link, "--format", "pdf"],
        vec!["export", &link, "--until", "1m", "--format", "golden"],
    ] {
        complaint(&arguments);
    }
}

#[test]
fn a_run_is_measured_up_to_its_moment() {
    let link = first_election();
    let figure = |arguments: &[&str], name: &str| {
        let text = printed(&[&["metrics"], arguments].concat());
        let mut lines = text.lines().filter_map(|line| line.strip_prefix(name));
        lines.next().map(|value| value.trim().to_owned()).expect("it is measured")
    };
    let end = story!("first-election").scenario().end().time_us;
    let seconds = format!("{}.{:06}", end / 1_000_000, end % 1_000_000);
    let seconds = seconds.trim_end_matches('0').trim_end_matches('.');
    assert_eq!(figure(&[&link], "lockstep_run_time_seconds "), seconds);
    assert_eq!(figure(&[&link, "--until", "700ms"], "lockstep_run_time_seconds "), "0.7");
    assert_eq!(figure(&[&link], "lockstep_elections_total "), "1");
    assert_eq!(figure(&[&link, "--until", "0s"], "lockstep_elections_total "), "0");
    let [before, after] = ["300ms", "700ms"].map(|until| {
        let text = figure(&[&link, "--until", until], "lockstep_messages_sent_total{node=\"n1\"}");
        text.parse::<u64>().expect("a number")
    });
    assert!(before < after, "{before} {after}");
    for arguments in [
        vec!["metrics"],
        vec!["metrics", "nowhere.json"],
        vec!["metrics", &link, &link],
        vec!["metrics", &link, "--until", "soon"],
        vec!["metrics", &link, "--format", "ndjson"],
    ] {
        complaint(&arguments);
    }
}

/// A run of the lock lab in which a client waits for another.
fn two_clients(name: &str) -> String {
    let lock =
        |client: &str| json!({ "at": "1s", "client": client, "run": "lock orders x; work 50ms" });
    let choices = [lock("c1"), lock("c2"), json!({ "at": "1.5s", "crash": "n2" })];
    file(name, &json!({ "lockstep": 1, "lab": "locks", "until": "2s", "choices": choices }))
}

#[test]
fn a_log_has_what_each_node_knows_of_itself() {
    let path = two_clients("log.json");
    let log = printed(&["log", &path]);
    let lines: Vec<&str> = log.lines().collect();
    assert_eq!(lines[0], "0.000000 n1 Started");
    for line in &lines {
        let (time, rest) = line.split_once(' ').expect("a time");
        let (node, what) = rest.split_once(' ').expect("a node");
        assert!(time.len() == 8 && time.parse::<f64>().is_ok_and(|time| time <= 2.0), "{line}");
        assert!(["n1", "n2", "n3", "c1", "c2", "c3", "vault"].contains(&node), "{line}");
        assert!(what.starts_with(|letter: char| letter.is_ascii_uppercase()), "{line}");
    }
    assert!(lines.is_sorted_by_key(|line| &line[..8]));
    assert!(lines.iter().any(|line| line.contains(" Became leader term=")));
    assert!(!log.contains("rash"), "nobody writes down that it crashes");
    let output = run(&["run", &path, "--events"]);
    let events = text(&output.stdout).lines().map(serde_json::from_str::<Value>);
    let notes = events.filter(|event| event.as_ref().expect("JSON")["event"] == "noted").count();
    let started = lines.iter().filter(|line| line.ends_with(" Started")).count();
    assert_eq!(lines.len(), notes + started, "every note has its line");
}

#[test]
fn a_log_is_searched_as_with_grep() {
    let path = two_clients("searched.json");
    let all = printed(&["log", &path]);
    let lines = |wanted: fn(&&str) -> bool| -> String {
        all.lines().filter(wanted).map(|line| format!("{line}\n")).collect()
    };
    let roles = printed(&["log", &path, "--grep", "Became (candidate|leader)"]);
    assert_eq!(
        roles,
        lines(|line| line.contains("Became candidate") || line.contains("Became leader"))
    );
    assert!(!roles.is_empty());
    let either = printed(&["log", &path, "--grep", "Became candidate", "--grep", "Became leader"]);
    assert_eq!(either, roles, "several expressions: whichever matches");
    let of_two = printed(&["log", "--node", "n1", &path, "--node", "C2"]);
    assert_eq!(of_two, lines(|line| line.contains(" n1 ") || line[8..].starts_with(" c2 ")));
    let early = printed(&["log", &path, "--until", "500ms"]);
    assert!(all.starts_with(&early) && early.len() < all.len());
    // The case counts, unless the expression says otherwise.
    assert_eq!(printed(&["log", &path, "--grep", "(?i)became LEADER"]).lines().count(), 1);
    let nothing = run(&["log", &path, "--grep", "became LEADER"]);
    assert_eq!((code(&nothing), text(&nothing.stdout), text(&nothing.stderr)), (Some(1), "", ""));
    for (arguments, expected) in [
        (vec!["log"], "missing FILE, STORY or LINK; see `lockstep help log`"),
        (vec!["log", &path, "--grep", "Failed|(Recov"], "--grep, character 8: unclosed group"),
        (
            vec!["log", &path, "--node", "n1", "--node", "n9"],
            "--node: unknown node \"n9\"; possible: n1, n2, n3, c1, c2, c3, vault",
        ),
    ] {
        assert_eq!(complaint(&arguments), expected);
    }
}

#[test]
fn a_link_to_a_branch_has_the_log_of_that_branch() {
    let mut session = story!("leader-crash").scenario().open();
    session.go(Goal::Moment(Moment::after(1_000_000)));
    session.go(Goal::Moment(Moment::after(300_000)));
    session.act(Choice::Crash(NodeId(0)));
    session.go(Goal::Steps(session.steps() + 200));
    assert_eq!(session.current_branch(), 1);
    let events = session.events(0, session.steps());
    let lines = events.iter().filter_map(|event| log_line(event, session.names()));
    let expected: String = lines.map(|line| format!("{line}\n")).collect();
    let link = Scenario::capture(&session, 2_000_000).encode();
    assert_eq!(printed(&["log", &link]), expected);
}

/// Returns the path of a scenario in `tests/cases/answers`.
fn answers_case(name: &str) -> String {
    format!("{}/../tests/cases/answers/{name}.json", env!("CARGO_MANIFEST_DIR"))
}

#[test]
fn a_condition_that_cannot_be_meant_is_bad_input_after_every_option() {
    let file = answers_case("node-that-crashed");
    let false_is_no_answer = "the answer is never \"false\"; possible: yes, no";
    for (command, option, text, said) in [
        ("odds", "--ask", "trusted n2 akka", "phi_akka"),
        ("odds", "--of", "trusted n2 swim is false", false_is_no_answer),
        ("random", "--of", "trusted n2 swim is no for 2 seconds", "ends before \"for 2 seconds\""),
        ("run", "--until", "trusted n2 swim is false", false_is_no_answer),
        ("log", "--until", "commit", "\"commit\" never happens in this lab; possible: fault"),
        ("metrics", "--until", "fault and failure", "ends before \"and failure\""),
    ] {
        let words = complaint(&[command, &file, option, text]);
        assert!(words.starts_with(option) && words.contains(said), "{words}");
    }
    let (last, code) = result(&[&file, "--until", "trusted n2 swim is no at any time"]);
    assert_eq!((&last["until"]["condition"], code), (&json!("trusted n2 swim is no"), Some(0)));
}

#[test]
fn a_link_with_a_condition_that_cannot_be_meant_runs_with_a_warning() {
    let file = r#"{ "lockstep": 1, "lab": "raft", "breakpoints": ["role n1 is leder"] }"#;
    let output = run(&["run", &Scenario::from_json(file).expect("a scenario").encode()]);
    let warning = "lockstep: warning: breakpoints[0]: the answer is never \"leder\"; \
                   did you mean \"leader\"?\n";
    assert_eq!((code(&output), text(&output.stderr)), (Some(0), warning));
}

#[test]
fn a_goal_is_compared_with_a_negative_stock() {
    let file = answers_case("two-pens-of-one");
    let goal = ["--of", "stock pen at most 0", "--trouble", "0", "--futures", "3", "--points", "2"];
    let said = printed(&[&["odds", &file, "--text"], &goal[..]].concat());
    assert!(said.contains("true in this run") && said.contains("3 of 3"), "{said}");
    assert!(
        said.contains("With the scripted choices kept, the seed makes no difference."),
        "{said}"
    );
}

#[test]
fn a_released_link_exits_with_0_though_its_checks_have_changed() {
    let link = include_str!("../../../tests/cases/released/hand-lost-message.txt").trim();
    let output = run(&["run", link]);
    let result: Value = serde_json::from_slice(&output.stdout).expect("JSON");
    assert_eq!(
        (code(&output), &result["excused"]),
        (Some(0), &json!(["answered", "no_unexpected"]))
    );
    assert!(text(&output.stderr).contains("version: answered, no_unexpected;"));
    assert_eq!(code(&run(&["run", link, "--engine", &ENGINE_VERSION.to_string()])), Some(1));
}

#[test]
fn an_excuse_hides_no_failure_of_a_release_or_of_a_newer_file() {
    for name in ["released-failure", "new-file-is-excused"] {
        let file = format!("{}/../tests/cases/released/{name}.json", env!("CARGO_MANIFEST_DIR"));
        assert_eq!(code(&run(&["run", &file])), Some(1), "{name}");
    }
}

#[test]
fn the_summary_names_a_lost_write_and_a_wrong_read_that_the_settings_allow() {
    let said = printed(&["run", &answers_case("own-write-is-missing"), "--text"]);
    for line in [
        "write_survives: assumption void by clocks_stray at 232.468ms on n2",
        "linearizable_history: assumption void by clock_versions at 437.523ms on c2",
        "c2 put x B at 200ms: done (lost write)",
        "c2 get x at 400ms: A (stale read)",
    ] {
        assert!(said.contains(line), "{line} in {said}");
    }
}

#[test]
fn random_runs_count_the_verdicts_of_each_check() {
    let output = run(&["random", "--lab", "raft", "--from", "1", "--bug", "vote_not_persisted"]);
    let last = text(&output.stdout).lines().last().map(serde_json::from_str::<Value>);
    let result = last.expect("a result").expect("JSON");
    let checks = result["checks"]["raft"].as_object().expect("the lab's checks");
    let sum = |counts: &Value| counts.as_object().unwrap().values().filter_map(Value::as_u64).sum();
    assert!(checks.values().all(|counts| Some(sum(counts)) == result["seeds"].as_u64()));
    assert!(checks.values().any(|counts| counts["fails"] != 0));
    assert_ne!(checks["log_matching"]["holds"], 0);
    assert!(checks.contains_key("linearizable_history"));
}

#[test]
fn a_missing_file_is_not_taken_for_the_story_of_its_name() {
    assert!(complaint(&["link", "mine/leader-crash.json"]).contains("no file of that name"));
}

#[test]
fn a_choice_without_effect_gets_a_warning_with_its_reason() {
    let choices = json!([{ "at": "40ms", "timeout": "coordinator" }]);
    let path = file("ignored.json", &json!({ "lockstep": 1, "lab": "commit", "choices": choices }));
    for command in ["run", "metrics"] {
        let output = run(&[command, &path]);
        let warning = "lockstep: warning: the choice {\"timeout\":\"coordinator\"} at 40ms has no \
                       effect: that timer is not running\n";
        assert_eq!((code(&output), text(&output.stderr)), (Some(0), warning));
    }
}

#[test]
fn a_choice_that_changes_nothing_gets_a_warning() {
    let warnings = |name, choices| {
        let path = file(name, &json!({ "lockstep": 1, "lab": "raft", "choices": choices }));
        text(&run(&["run", &path]).stderr).matches("it is already so").count()
    };
    let idle = json!([
        { "at": "1ms", "heal": ["n1", "n2"] },
        { "at": "2ms", "heal": "all" },
        { "at": "3ms", "disk": "n2", "sync": "normal" },
        { "at": "4ms", "cut": ["n1", "n2"] },
        { "at": "5ms", "cut": ["n2", "n1"] },
        { "at": "6ms", "mend": "vote_twice" },
        { "at": "7ms", "plant": "vote_twice" },
        { "at": "8ms", "plant": "vote_twice" },
    ]);
    assert_eq!(warnings("idle.json", idle), 6);
    let undone = json!([
        { "at": "1ms", "cut": ["n1", "n2"] },
        { "at": "2ms", "heal": "all" },
        { "at": "3ms", "disk": "n2", "sync": "hung" },
        { "at": "4ms", "disk": "n2", "sync": "normal" },
        { "at": "5ms", "plant": "vote_twice" },
        { "at": "6ms", "mend": "vote_twice" },
    ]);
    assert_eq!(warnings("undone.json", undone), 0);
}

#[test]
fn a_choice_after_the_end_gets_a_warning() {
    let choices = json!([{ "at": "2s", "crash": "n1" }]);
    let scenario = json!({ "lockstep": 1, "lab": "raft", "until": "1s", "choices": choices });
    let path = file("too-late.json", &scenario);
    let warning = "lockstep: warning: choices after `until` (1s) are not made: 1\n";
    assert_eq!(text(&run(&["run", &path]).stderr), warning);
    assert_eq!(text(&run(&["run", &path, "--until", "3s"]).stderr), "");
}

#[test]
fn a_file_that_holds_a_link_opens_as_the_link_does() {
    let coded = story!("split-vote").scenario().encode();
    for fragment in ["story=split-vote", "exercise=two-leaders", &coded] {
        let (link, file) =
            (format!("https://example.edu/#{fragment}"), tempfile::NamedTempFile::new().unwrap());
        std::fs::write(&file, format!("\u{feff}{link}.\r\n")).unwrap();
        assert_eq!(printed(&["run", file.path().to_str().unwrap()]), printed(&["run", &link]));
    }
}

#[test]
fn the_summary_names_stuck_work_its_start_and_its_cause() {
    let summary = printed(&["run", "../tests/cases/runs/one-shop-waits-for-ever.json", "--text"]);
    assert!(
        summary.contains("an order of c2 has not shipped since 2s (network_lossy)\n"),
        "{summary}"
    );
}

mod long {
    use super::*;

    #[test]
    fn crashes_alone_destroy_no_disk() {
        let choices =
            json!([{ "at": "10ms", "client": "c1", "spread": { "from": "n1", "amount": 30 } }]);
        let path =
            file("transfer.json", &json!({ "lockstep": 1, "lab": "commit", "choices": choices }));
        let search = |faults| {
            let goal = ["--of", "outcome 1 is split", "--from", "1", "--seeds", "1000", "--text"];
            run(&[&["random", &path, "--faults", faults], &goal[..]].concat())
        };
        assert!(!text(&search("crashes").stdout).contains("destroy_disk"));
        assert!(text(&search("crashes,disks").stdout).contains("destroy_disk"));
    }

    #[test]
    fn every_storys_short_link_is_as_expected() {
        for story in sample::stories() {
            let output = run(&["run", &format!("#story={}", story.name()), "--text"]);
            assert_eq!(code(&output), Some(0), "{}: {}", story.name(), text(&output.stdout));
        }
        assert!(printed(&["run", "demo", "--text"]).ends_with("result    as expected\n"));
    }
}
