//! Exit code 0 of `run` means that all was looked at, and was as expected.

use std::io::{Write, pipe};
use std::process::{Command, Output, Stdio};

use lockstep_core::scenario::Scenario;
use serde_json::{Value, json};

/// Runs the program on `input`, and sends what it prints to `output`.
fn lockstep(arguments: &[&str], input: &str, output: impl Into<Stdio>) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    command.args(arguments).stdin(Stdio::piped()).stdout(output).stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program runs");
    child.stdin.take().expect("a pipe").write_all(input.as_bytes()).expect("it reads");
    child.wait_with_output().expect("it ends")
}

/// Returns the result and the exit code of a file or a link.
fn run(input: &str) -> (Value, Option<i32>) {
    let output = lockstep(&["run", "-"], input, Stdio::piped());
    (serde_json::from_slice(&output.stdout).expect("a result"), output.status.code())
}

fn raft(fields: &str) -> String {
    format!("{{ lockstep: 1, lab: 'raft', {fields} }}")
}

/// Returns the exit codes of a file, and of its link in engine 8.
fn codes(fields: &str) -> [Option<i32>; 2] {
    let link = Scenario::from_json(&raft(&format!("engine: 8, {fields}"))).expect(fields).encode();
    [run(&raft(fields)).1, run(&link).1]
}

/// A run in which only checks fail that the first release did not have.
const NEWER_CHECK_FAILS: &str =
    "until: '1s', config: { bugs: ['count_when_sent'], load: { every: '50ms' } }";

#[test]
fn a_file_without_an_engine_is_judged_by_every_check() {
    let fields = "until: '3s', config: { bugs: ['vote_twice'], load: { every: '50ms' } },
        choices: [{ at: '1s', crash: 'n1' }]";
    assert_eq!(codes(fields), [Some(1); 2]);
    let (result, code) = run(&raft(&format!("engine: 1, {fields}")));
    assert_eq!((&result["excused"], code), (&json!(["promises_stored"]), Some(0)));
}

#[test]
fn a_file_that_expects_no_failure_fails_on_any() {
    let expecting = |expect| codes(&format!("{NEWER_CHECK_FAILS}, expect: {{ {expect} }}"));
    assert_eq!(expecting("leader_elected: 'holds'"), [Some(1), Some(0)]);
    assert_eq!(expecting("majority_decides: 'fails'"), [Some(0); 2]);
}

#[test]
fn a_choice_or_a_caption_that_is_never_reached_does_not_pass() {
    for (late, unreached) in [("crash: 'n1'", [1, 0]), ("say: 'Look!'", [0, 1])] {
        let fields = format!("until: '1s', choices: [{{ at: '2s', {late} }}]");
        assert_eq!(codes(&fields), [Some(1), Some(0)], "{late}");
        let expected = json!({ "choices": unreached[0], "captions": unreached[1] });
        assert_eq!(run(&raft(&fields)).0["unreached"], expected);
        assert_eq!(codes(&fields.replace("1s", "2s")), [Some(0); 2], "{late}");
    }
}

#[test]
fn a_false_caption_after_the_cursor_does_not_pass() {
    let fields = "until: '1s', cursor: { at: '0s' },
        choices: [{ at: '1s', say: { en: 'Look!', expect: { leader: 'nobody' } } }]";
    assert_eq!(codes(fields), [Some(1), Some(0)]);
}

#[test]
fn a_caption_may_expect_nothing_of_a_read_of_an_unset_key() {
    let code = |first: &str, query: &str| {
        let say = format!("say: {{ en: 'Look!', expect: {{ '{query}': 'nothing' }} }}");
        let choices = format!(
            "{{ at: '600ms', client: 'c1', {first} }}, {{ at: '800ms', client: 'c1', get: 'x' }},
             {{ at: '1s', {say} }}"
        );
        run(&raft(&format!("until: '1s', choices: [{choices}]"))).1
    };
    for query in ["told c1", "outcome c1 2"] {
        assert_eq!([code("get: 'x'", query), code("put: ['x', '1']", query)], [Some(0), Some(1)]);
    }
}

#[test]
fn a_lost_request_is_named_with_the_check_that_it_keeps_from_holding() {
    let (result, code) = run(&raft(
        "until: '4s', expect: { requests_answered: 'holds' },
         config: { clients: 2, features: { reads: 'read_index' }, bugs: ['one_read_waits'] },
         choices: [{ at: '1s', client: 'c1', put: ['x', '1'] },
                   { at: '2s', client: 'c1', get: 'x' }, { at: '2s', client: 'c2', get: 'x' },
                   { at: '2100ms', pause: 'n2' }, { at: '2105ms', resume: 'n2' }]",
    ));
    let lost = ["check", "work", "since_us", "cause"].map(|field| &result["overdue"][0][field]);
    assert_eq!(
        (json!(lost), code),
        (json!(["requests_answered", "lost", 2_000_000, null]), Some(1))
    );
}

#[test]
fn a_closed_pipe_hides_no_failure() {
    let stale = "0 :invoke :write 1\n0 :ok :write 1\n0 :invoke :read nil\n0 :ok :read 2\n";
    for (arguments, input) in [
        (&["run", "-", "--events"][..], &*raft(NEWER_CHECK_FAILS)),
        (&["check", "--model", "register", "--format", "jepsen", "-"], stale),
        (&["trace", "-"], stale),
    ] {
        let (reader, writer) = pipe().expect("a pipe");
        drop(reader);
        assert_eq!(lockstep(arguments, input, writer).status.code(), Some(1), "{arguments:?}");
    }
}

#[test]
fn a_cut_link_in_a_file_is_told_as_one() {
    let link = Scenario::from_json(&raft(NEWER_CHECK_FAILS)).expect("a scenario").encode();
    let cut = &link[..link.len() - 4];
    for file in [format!("#{cut}"), format!("{cut}\r\n")] {
        let output = lockstep(&["run", "-"], &file, Stdio::piped());
        let error = String::from_utf8_lossy(&output.stderr);
        assert!(
            output.status.code() == Some(2) && error.starts_with("lockstep: -: link"),
            "{error}"
        );
    }
}
