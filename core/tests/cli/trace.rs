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
fn a_history_without_a_success_is_no_evidence_and_a_wrong_type_is_named() {
    let history = |file| {
        let (output, _, code) = lockstep(&["trace", file]);
        let result: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
        (result["checks"].as_array().unwrap().last().unwrap().clone(), code)
    };
    let (check, code) = history("nothing-succeeded.txt");
    assert_eq!((&check["verdict"], code), (&json!("no_evidence"), Some(3)));
    let (check, code) = history("text-and-number.txt");
    assert!(check["text"].as_str().unwrap().ends_with("by process 0 wrote a number."));
    assert_eq!(code, Some(1));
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
        (&["trace"][..], "missing LOG"),
        (&["trace", "leader-killed/*.txt"], "leader-killed/*.txt: no file matches"),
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

#[test]
fn no_command_prints_a_files_control_characters() {
    let is_clean = |text: &str| !text.contains(|it: char| it.is_control() && !"\n\t".contains(it));
    let script = r#"{"comparison": 1, "question": "\u001b[31m\u009bWho?", "duration": "1s"}"#;
    let history =
        "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read \"\u{1b}c\"";
    let check = ["check", "--model", "register", "--format", "jepsen"];
    for (command, text) in [
        (&["compare"][..], script),
        (&["compare", "--script"], script),
        (&check, history),
        (&check, "0 :invoke :\u{1b}c 1"),
        (&["run"], r#"{"lockstep": 1, "lab": "raft", "\u001bc\r": 1}"#),
    ] {
        std::fs::write(scratch("escape\u{7f}"), text).unwrap();
        let (output, error, _) = lockstep(&[command, &[&scratch("escape\u{7f}")]].concat());
        assert!(is_clean(&output) && is_clean(&error), "{output:?} {error:?}");
        // JSON keeps its values.
        assert!(command != ["compare", "--script"] || output.contains(r"\u001b[31m\u009bWho?"));
    }
}

/// Makes a folder with these files, and returns its path.
fn folder_of(name: &str, files: &[(&str, &str)]) -> String {
    let folder = scratch(name);
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(&folder).unwrap();
    files.iter().for_each(|(name, text)| std::fs::write(format!("{folder}/{name}"), text).unwrap());
    folder
}

/// Returns a trace in which `node` leads term 2.
fn leader(node: &str) -> String {
    let line =
        json!({ "time_us": 1, "node": node, "event": "state", "state": "leader", "term": 2 });
    format!("{line}\n")
}

#[test]
fn a_folder_among_the_files_is_read_and_so_is_a_link_to_one() {
    let first = folder_of("first", &[("n1.jsonl", &leader("n1"))]);
    let second = folder_of("second", &[("n2.jsonl", &leader("n2"))]);
    assert_eq!(lockstep(&["trace", &first]).2, Some(0));
    assert_eq!(lockstep(&["trace", &format!("{first}/n1.jsonl"), &second]).2, Some(1));
    #[cfg(unix)]
    {
        std::os::unix::fs::symlink(&second, format!("{first}/there")).unwrap();
        std::os::unix::fs::symlink(&first, format!("{second}/back")).unwrap();
        assert_eq!(lockstep(&["trace", &first]).2, Some(1));
    }
}

#[test]
fn a_file_or_a_history_that_was_not_judged_exits_with_3() {
    let unfit = "0 :invoke :juggle 1\n0 :ok :juggle 1\n";
    let quoted = leader("n2").replace('"', "'").replace("':", "': ");
    for (name, text, expected) in [
        ("n2.log", "n2 leads term 2\n", 3),
        ("n2.jsonl", &quoted, 3),
        ("history.txt", unfit, 3),
        ("README.md", "Two nodes.\n", 0),
        ("plot.png", "PNG\r\n\0\0\0\rIHDR\0\0\u{1}\n", 0),
        ("n2.log", "PNG\r\n\0\0\0\rIHDR\0\0\u{1}\n", 3),
        ("empty.log", "", 0),
    ] {
        let folder = folder_of("unjudged", &[("n1.jsonl", &leader("n1")), (name, text)]);
        let (_, error, code) = lockstep(&["trace", &folder]);
        assert_eq!((code, error.contains(name)), (Some(expected), expected == 3), "{name}");
    }
    std::fs::write(scratch("unfit.txt"), unfit).unwrap();
    assert_eq!(lockstep(&["trace", &scratch("unfit.txt")]).2, Some(3));
}

#[test]
fn a_folder_or_a_pattern_stands_for_its_files() {
    let (_, expected) = killed(&[]);
    for (arguments, count) in [
        (&["leader-killed"][..], 4),
        (&["leader-killed/*"], 4),
        (&["lead*-kille?/etcd-?.log"], 3),
        (&["leader-killed/", "README.md"], 5),
    ] {
        let (output, error, code) = lockstep(&[&["trace", "--left-out"], arguments].concat());
        assert_eq!((error.as_str(), code), ("", Some(0)), "{arguments:?}");
        let result: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
        assert_eq!(result["leaders"], expected["leaders"]);
        assert_eq!(result["files"].as_array().unwrap().len(), count, "{arguments:?}");
    }
}

#[test]
fn a_folder_is_read_at_any_depth_and_none_of_its_files_is_overwritten() {
    let (folder, log) = (scratch("store"), scratch("store/n1/etcd.log"));
    let _ = std::fs::remove_dir_all(&folder);
    std::fs::create_dir_all(scratch("store/n1")).unwrap();
    std::fs::write(scratch("store/.hidden"), "").unwrap();
    let (_, error, code) = lockstep(&["trace", &folder]);
    assert!(code == Some(2) && error.contains("the folder has no files"), "{error}");
    std::fs::write(&log, "Mar 04 09:15:01 a etcd[7]: a1 became leader at term 8\n").unwrap();
    assert!(lockstep(&["trace", &folder]).0.contains("a, term 8"));
    assert!(lockstep(&["trace", &folder, "-o", &log]).1.contains("would overwrite"));
}

#[test]
fn a_change_has_its_cause_the_settings_and_a_story() {
    let (output, result) = killed(&[]);
    let change = &result["changes"][0];
    assert_eq!((&change["cause"], &change["inferred"]), (&json!("silent"), &json!(true)));
    assert_eq!(change["settings"]["election_us"], 1_000_000);
    for text in
        ["Inferred: etcd-c was killed", "heartbeat 100 ms, pre-vote on", "#story=tuned-crash"]
    {
        assert!(output.contains(text), "{output}");
    }
}

#[test]
fn a_failed_check_shows_its_lines_and_an_inferred_leader_its_label() {
    let log = "Mar 04 09:15:00 a etcd[7]: raft.node: a1 lost leader c3 at term 8
        Mar 04 09:15:01 a etcd[7]: a1 became leader at term 8
        Mar 04 09:15:02 b etcd[7]: b2 became leader at term 8\n";
    std::fs::write(scratch("twice.log"), log).unwrap();
    let (output, _, code) = lockstep(&["trace", &scratch("twice.log")]);
    assert_eq!(code, Some(1));
    for text in ["c3 [inferred, term unknown]", "twice.log:2: a1 became", "twice.log:3: b2 became"]
    {
        assert!(output.contains(text), "{output}");
    }
    let result: Value = serde_json::from_str(output.lines().last().unwrap()).unwrap();
    assert_eq!(result["checks"][0]["lines"][1]["line"], 3);
}
