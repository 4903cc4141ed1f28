//! The contract of `lockstep trace`, on the program itself.

use std::process::Command;

use serde_json::{Value, json};

const LOGS: &str = "../tests/cases/logs";

/// Returns the standard output, the standard error and the exit code.
fn lockstep(arguments: &[&str]) -> (String, String, Option<i32>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let output = command.args(arguments).current_dir(LOGS).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

fn killed(options: &[&str]) -> (String, Value) {
    let logs = ["leader-killed/etcd-a.log", "leader-killed/etcd-b.log", "leader-killed/etcd-c.log"];
    let (output, error, code) = lockstep(&[&["trace"], &logs[..], options].concat());
    assert_eq!((error.as_str(), code), ("", Some(0)));
    let result = serde_json::from_str(output.lines().last().unwrap()).unwrap();
    (output, result)
}

fn scratch(name: &str) -> String {
    format!("{}/trace-{name}", env!("CARGO_TARGET_TMPDIR"))
}

#[test]
fn the_last_line_lists_the_leaders() {
    let (output, result) = killed(&[]);
    let fields =
        |leader: &Value| json!([leader["node"], leader["term"], leader["from"], leader["to"]]);
    let leaders: Vec<Value> = result["leaders"].as_array().unwrap().iter().map(fields).collect();
    let first = json!(["etcd-c", 2, "2026-12-26T06:11:16.678000Z", "2026-12-26T06:11:20.885000Z"]);
    assert_eq!(leaders, [first, json!(["etcd-a", 3, "2026-12-26T06:11:22.175000Z", null])]);
    assert_eq!(result["no_leader"][0]["duration_us"], 1_290_000);
    assert!(output.contains("no known leader for at least 1.29 s"), "{output}");
    let (_, later) = killed(&["--from", "2026-12-26T13:11:23+07:00"]);
    assert_eq!(later["leaders"], json!([result["leaders"][1]]));
}

#[test]
fn the_left_out_lines_are_printed_as_often_as_they_are_counted() {
    let (output, result) = killed(&["--left-out"]);
    let is_listed = |line: &&str| line.starts_with("leader-killed/etcd-b.log:");
    assert_eq!(result["files"][1]["left_out"], output.lines().filter(is_listed).count());
    assert!(output.contains("etcd-b.log:1: {\"level\""), "{output}");
}

#[test]
fn a_saved_file_has_the_same_leaders() {
    let (_, result) = killed(&["--output", &scratch("saved.jsonl")]);
    let (output, ..) = lockstep(&["trace", &scratch("saved.jsonl")]);
    let again: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
    assert_eq!(again["leaders"], result["leaders"]);
    let (_, error, code) =
        lockstep(&["trace", &scratch("saved.jsonl"), "-o", &scratch("saved.jsonl")]);
    assert!(code == Some(2) && error.contains("would overwrite"), "{error}");
}

#[test]
fn a_failing_check_exits_with_1_and_bad_input_with_2() {
    let (output, _, code) = lockstep(&["trace", "maelstrom-jepsen.log"]);
    assert!(code == Some(1) && output.contains("is register, the initial value none"), "{output}");
    for (arguments, why) in [
        (&["trace"][..], "trace: missing FILE"),
        (&["trace", "leader-killed"], "leader-killed: this is a folder"),
        (&["trace", "absent.log"], "absent.log: "),
        (&["trace", "../../../LICENSE-MIT"], "LICENSE-MIT: this is not an etcd log"),
        (&["trace", "maelstrom-jepsen.log", "--zone", "Jakarta"], "--zone: must be an offset"),
    ] {
        let (output, error, code) = lockstep(arguments);
        assert!(output.is_empty() && code == Some(2) && error.contains(why), "{error}");
    }
}

#[test]
fn a_logs_control_characters_do_not_reach_the_terminal() {
    let line = r#"{"time_us": 1, "node": "\u001b[2J", "event": "state", "state": "leader"}"#;
    std::fs::write(scratch("escape.jsonl"), line).unwrap();
    let (output, ..) = lockstep(&["trace", &scratch("escape.jsonl")]);
    assert!(output.contains("\u{fffd}[2J") && !output.contains('\u{1b}'), "{output}");
}
