//! `lockstep check` on the program itself: verdicts, exit codes, windows, and what is said of files
//! that are wrong.

use std::path::PathBuf;
use std::process::{Command, Output, Stdio};

use lockstep_core::scenario::story;
use serde_json::{Value, json};

fn lockstep(arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    command.args(arguments).stdin(Stdio::null()).output().expect("the program runs")
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).expect("UTF-8")
}

/// A file of the tests' own, with a name of its own.
fn file(name: &str, content: &str) -> String {
    let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(format!("check-{name}"));
    std::fs::write(&path, content).expect("the file is written");
    path.to_string_lossy().into_owned()
}

/// What is printed about a history, and the exit code. Nothing is left out of it.
fn check(model: &str, format: &str, path: &str, more: &[&str]) -> (String, Option<i32>) {
    let (printed, code, left_out) = check_part(model, format, path, more);
    assert_eq!(left_out, "", "{model} {format} {path}");
    (printed, code)
}

/// The same, with what is said of what was left out.
fn check_part(
    model: &str,
    format: &str,
    path: &str,
    more: &[&str],
) -> (String, Option<i32>, String) {
    let arguments = ["check", "--model", model, "--format", format, path];
    let output = lockstep(&[&arguments[..], more].concat());
    let (printed, said) = (text(&output.stdout), text(&output.stderr));
    (printed.to_owned(), output.status.code(), said.to_owned())
}

/// What it says where it ends with 2: one line on standard error, nothing on standard output.
fn complaint(arguments: &[&str]) -> String {
    let output = lockstep(&[&["check"], arguments].concat());
    let (printed, said) = (text(&output.stdout), text(&output.stderr));
    assert_eq!((output.status.code(), printed), (Some(2), ""), "{arguments:?}");
    assert_eq!(said.lines().count(), 1, "{said}");
    said.trim_end().strip_prefix("lockstep: ").expect(said).to_owned()
}

const WRITTEN_AND_READ: &str = "\
INFO  jepsen.util - 0\t:invoke\t:write\t1
INFO  jepsen.util - 1\t:invoke\t:read\tnil

INFO  jepsen.util - 0\t:ok\t:write\t1
INFO  jepsen.util - 1\t:ok\t:read\tnil
";

#[test]
fn a_linearizable_history_is_called_so() {
    let path = file("good.log", WRITTEN_AND_READ);
    assert_eq!(check("register", "jepsen", &path, &[]), ("linearizable\n".to_owned(), Some(0)));
}

#[test]
fn a_history_in_which_nothing_succeeded_is_no_evidence() {
    let said = "no evidence\nno operation succeeded, so the history proves nothing\n";
    let undecided = (said.to_owned(), Some(3));
    let register = check("register", "jepsen", "../tests/cases/logs/nothing-succeeded.txt", &[]);
    assert_eq!(register, undecided);
    let pending =
        r#"[{"client": "a", "operation": {"read": "x"}, "invoked_us": 0, "outcome": "unknown"}]"#;
    assert_eq!(check("coherence", "json", &file("pending.json", pending), &[]), undecided);
    let failed = file("failed.log", "0 :invoke :enqueue 1\n0 :fail :enqueue 1\n");
    let empty = file("empty-queue.log", "0 :invoke :dequeue nil\n0 :ok :dequeue nil\n");
    for model in ["queue", "bag", "total-queue"] {
        assert_eq!(check(model, "jepsen", &failed, &[]), undecided, "{model}");
        assert_eq!(check(model, "jepsen", &empty, &[]).1, Some(0), "{model}");
    }
}

#[test]
fn a_value_that_was_written_with_another_type_gets_a_hint() {
    let hint = |path: &str| {
        let (printed, _) = check("register", "jepsen", path, &[]);
        printed.lines().find(|line| line.contains("never written")).expect(path).to_owned()
    };
    assert_eq!(
        hint("../tests/cases/logs/text-and-number.txt"),
        r#""4" was never written; the number 4 was, but a text was read"#
    );
    let read = |value| {
        let write = "0 :invoke :write \"4\"\n0 :ok :write \"4\"\n";
        hint(&file("typed.log", &format!("{write}1 :invoke :read nil\n1 :ok :read {value}\n")))
    };
    assert_eq!(read(4), r#"4 was never written; the text "4" was, but a number was read"#);
    assert_eq!(read(5), "5 was never written");
}

#[test]
fn the_window_shows_what_cannot_be_ordered() {
    let stale = "\
INFO  jepsen.util - 2\t:invoke\t:cas\t[5 6]
INFO  jepsen.util - 2\t:info\t:cas\t:timed-out
INFO  jepsen.util - 2\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:ok\t:read\tnil
";
    let path = file("bad.log", &format!("{WRITTEN_AND_READ}{stale}"));
    let (printed, code) = check("register", "jepsen", &path, &[]);
    let expected = "\
not linearizable
lines 1 to 9; operations marked * cannot be ordered
* 1–4  0  write 1 → ok
  2–5  1  read → nil
  6–…  2  cas 5 6 → unknown
* 8–9  2  read → nil
assuming the register starts as nil (--initial)
";
    assert_eq!((printed.as_str(), code), (expected, Some(1)));
}

#[test]
fn a_store_is_judged_by_key() {
    let event = |kind: &str, key: &str, value: &str| {
        format!("{{:process 0, :type :{kind}, :f :append, :key \"{key}\", :value \"{value}\"}}\n")
    };
    let get = |key: &str, value: &str| {
        format!(
            "{{:process 0, :type :invoke, :f :get, :key \"{key}\", :value nil}}\n\
             {{:process 0, :type :ok, :f :get, :key \"{key}\", :value \"{value}\"}}\n"
        )
    };
    let append = |key: &str| event("invoke", key, "a") + &event("ok", key, "a");
    let good = append("x") + &append("y") + &append("x") + &get("x", "aa") + &get("z", "");
    let path = file("good.txt", &good);
    assert_eq!(check("kv", "porcupine-kv", &path, &[]), ("linearizable\n".to_owned(), Some(0)));
    let path = file("bad.txt", &(good + &get("y", "aa")));
    let (printed, code) = check("kv", "porcupine-kv", &path, &[]);
    assert_eq!(code, Some(1));
    assert!(printed.starts_with("not linearizable\nkey \"y\", lines 11 to 12; "), "{printed}");
    let end = "\n* 11–12  0  get y → aa\nassuming each key starts with nothing (--initial)\n";
    assert!(printed.ends_with(end), "{printed}");
}

/// A JSON history of one client, an operation every ten microseconds.
fn one_client(operations: &[(Value, Value)]) -> String {
    let operation = |(place, (operation, answer)): (usize, &(Value, Value))| {
        json!({ "client": "c", "operation": operation, "answer": answer,
                "invoked_us": 10 * place, "completed_us": 10 * place + 5 })
    };
    Value::Array(operations.iter().enumerate().map(operation).collect()).to_string()
}

#[test]
fn every_model_is_judged_from_json() {
    let (done, swapped) = (|| json!("done"), |swapped: bool| json!({ "swapped": swapped }));
    let value = |value: Value| json!({ "value": value });
    let good_and_bad = [
        (
            "register",
            vec![
                (json!("read"), value(Value::Null)),
                (json!({ "cas": [null, 1] }), swapped(true)),
                (json!({ "write": 2 }), done()),
                (json!({ "cas": [1, 3] }), swapped(false)),
            ],
            (json!("read"), value(json!("2"))),
        ),
        (
            "kv",
            vec![
                (json!({ "cas": ["x", null, "1"] }), swapped(true)),
                (json!({ "cas": ["x", null, "2"] }), swapped(false)),
                (json!({ "put": ["x", null] }), done()),
                (json!({ "get": "x" }), value(Value::Null)),
            ],
            (json!({ "cas": ["x", null, "3"] }), swapped(false)),
        ),
        (
            "bag",
            vec![
                (json!({ "enqueue": 1 }), done()),
                (json!({ "enqueue": 2 }), done()),
                (json!("dequeue"), value(Value::Null)),
                (json!("dequeue"), value(json!(2))),
            ],
            (json!("dequeue"), value(json!(2))),
        ),
        (
            "kv",
            vec![
                (json!({ "put": ["x", "1"] }), done()),
                (json!({ "append": ["x", "2"] }), done()),
                (json!({ "get": "x" }), value(json!("12"))),
                (json!({ "cas": ["x", "12", "3"] }), swapped(true)),
            ],
            (json!({ "get": "x" }), value(json!("12"))),
        ),
        (
            "mutex",
            vec![(json!("acquire"), done()), (json!("acquire"), json!("refused"))],
            (json!("acquire"), done()),
        ),
        (
            "queue",
            vec![
                (json!({ "enqueue": 1 }), done()),
                (json!({ "enqueue": 2 }), done()),
                (json!("dequeue"), value(json!(1))),
            ],
            (json!("dequeue"), value(Value::Null)),
        ),
    ];
    for (model, mut operations, bad) in good_and_bad {
        let path = file(&format!("{model}-good.json"), &one_client(&operations));
        let good = check(model, "json", &path, &[]);
        assert_eq!(good, ("linearizable\n".to_owned(), Some(0)), "{model}");
        operations.push(bad);
        let path = file(&format!("{model}-bad.json"), &one_client(&operations));
        let (printed, code) = check(model, "json", &path, &[]);
        assert!(printed.starts_with("not linearizable\n"), "{model}: {printed}");
        assert_eq!(code, Some(1), "{model}");
    }
}

#[test]
fn a_whole_number_of_microseconds_may_have_a_point() {
    let written = one_client(&[(json!({ "write": 1 }), json!("done"))]);
    let judged = |completed: &str| {
        let text = written.replace("\"completed_us\":5", &format!("\"completed_us\":{completed}"));
        assert!(text.contains(completed), "{text}");
        file(&format!("completed-{completed}.json"), &text)
    };
    let said = check("register", "json", &judged("5.0"), &[]);
    assert_eq!(said, ("linearizable\n".to_owned(), Some(0)));
    let said = complaint(&["--model", "register", "--format", "json", &judged("5.5")]);
    assert!(said.ends_with("a time must be a whole number of microseconds"), "{said}");
}

/// Operations of several clients on addresses, an operation every ten microseconds.
fn memory(operations: &[(&str, Value, Value)]) -> String {
    let operation = |(place, (client, operation, answer)): (usize, &(&str, Value, Value))| {
        json!({ "client": client, "operation": operation, "answer": answer,
                "invoked_us": 10 * place, "completed_us": 10 * place + 5 })
    };
    Value::Array(operations.iter().enumerate().map(operation).collect()).to_string()
}

#[test]
fn coherence_is_judged_by_address_and_shows_the_contradiction() {
    let write = |client, value| (client, json!({ "write": ["x", value] }), json!("done"));
    let read = |client, value: u32| (client, json!({ "read": "x" }), json!({ "value": value }));
    let swap = ("n1", json!({ "cas": ["x.1", 0, 7] }), json!({ "swapped": true }));
    // Not linearizable, but coherent: a read of something old.
    let mut operations = vec![write("n1", 1), read("n2", 0), read("n2", 1), swap];
    let path = file("coherent.json", &memory(&operations));
    assert_eq!(check("coherence", "json", &path, &[]), ("coherent\n".to_owned(), Some(0)));
    operations.push(read("n2", 0));
    let path = file("incoherent.json", &memory(&operations));
    let (printed, code) = check("coherence", "json", &path, &[]);
    let expected = "\
not coherent
address \"x\", CoRR; operations marked * form a cycle: each must precede the next
* 20–25  n2  read x → 1  (program order)
* 40–45  n2  read x → 0  (initial value)
  0–5  n1  write x 1 → ok
";
    assert_eq!((printed.as_str(), code), (expected, Some(1)));
    // A value that was written twice makes it a search.
    let operations = [write("n1", 1), write("n2", 1), read("n3", 1), read("n3", 0)];
    let path = file("searched.json", &memory(&operations));
    let (printed, code) = check("coherence", "json", &path, &[]);
    assert!(printed.starts_with("not coherent\naddress \"x\", unordered; "), "{printed}");
    assert_eq!(code, Some(1));
    let operations = [write("n1", 1), write("n2", 1), read("n3", 1), write("n1", 2)];
    let path = file("budget.json", &memory(&operations));
    let expected = "undecided\nthe budget of 1 steps ran out (--budget)\n".to_owned();
    assert_eq!(check("coherence", "json", &path, &["--budget", "1"]), (expected, Some(3)));
}

#[test]
fn a_spent_budget_is_said() {
    let path = file("budget.log", WRITTEN_AND_READ);
    let expected = "undecided\nthe budget of 2 steps ran out (--budget)\n".to_owned();
    assert_eq!(check("register", "jepsen", &path, &["--budget", "2"]), (expected, Some(3)));
}

#[test]
fn the_result_of_a_run_is_a_history() {
    let link = story!("first-election").scenario().encode();
    let output = lockstep(&["run", &link, "--events"]);
    let path = file("run.ndjson", text(&output.stdout));
    assert_eq!(check("kv", "json", &path, &[]), ("linearizable\n".to_owned(), Some(0)));

    let last = text(&output.stdout).lines().last().expect("a last line");
    let mut result: Value = serde_json::from_str(last).expect("JSON");
    assert_eq!(result["linearizable"], json!({ "verdict": "linearizable", "window": null }));
    result["history"].as_array_mut().expect("a list").push(json!({
        "client": "c9", "operation": { "get": "x" }, "outcome": "ok",
        "answer": { "value": "never put" }, "invoked_us": 9_000_000, "completed_us": 9_000_001,
    }));
    let path = file("altered.json", &result.to_string());
    let (printed, code) = check("kv", "json", &path, &[]);
    assert!(printed.contains("\n* 9000000–9000001  c9  get x → never put\n"), "{printed}");
    assert_eq!(code, Some(1));
}

#[test]
fn a_run_says_what_its_clients_saw() {
    let link = story!("old-term-counted").scenario().encode();
    let result: Value = serde_json::from_slice(&lockstep(&["run", &link]).stdout).expect("JSON");
    let verdict = &result["linearizable"]["verdict"];
    assert!(["linearizable", "not linearizable"].map(Value::from).contains(verdict), "{result}");
}

#[test]
fn bad_arguments_are_one_clear_line_and_exit_code_2() {
    let path = file("any.log", WRITTEN_AND_READ);
    let help = "see `lockstep help check`";
    for (arguments, expected) in [
        (vec![], format!("missing --model; {help}")),
        (vec!["--model", "kv", &path], format!("missing --format; {help}")),
        (vec!["--model", "kv", "--format", "json"], format!("missing FILE; {help}")),
        (
            vec!["--model", "stack"],
            "--model: unknown value \"stack\"; possible: register, kv, mutex, queue, bag, \
             total-queue, coherence"
                .to_owned(),
        ),
        (
            vec!["--format", "edn"],
            "--format: unknown value \"edn\"; possible: jepsen, porcupine-kv, json".to_owned(),
        ),
        (
            vec!["--model", "kv", "--format", "jepsen", &path],
            "--format: jepsen does not support kv or coherence; for independent keys, use \
             --model register"
                .to_owned(),
        ),
        (
            vec!["--model", "queue", "--format", "porcupine-kv", &path],
            "--format: porcupine-kv supports only --model kv".to_owned(),
        ),
        (
            vec!["--model", "mutex", "--initial", "1", "--format", "json", &path],
            "--initial: only the register and kv models have an initial value".to_owned(),
        ),
        (vec!["--quickly"], format!("invalid option '--quickly'; {help}")),
    ] {
        assert_eq!(complaint(&arguments), expected, "{arguments:?}");
    }
    let missing = complaint(&["--model", "kv", "--format", "json", "no-such-history.json"]);
    assert!(missing.starts_with("no-such-history.json: "), "{missing}");
}

#[test]
fn a_bad_history_is_one_line_that_says_where_and_why() {
    let invoke = "INFO  jepsen.util - 0 :invoke :write 1\n";
    let line = |rest: &str| format!("{invoke}INFO  jepsen.util - {rest}\n");
    let get = "{:process 0, :type :invoke, :f :get, :key \"7\", :value nil}\n";
    for (number, (model, format, content, expected)) in [
        (
            "register",
            "jepsen",
            "something else\n".to_owned(),
            "no events found: expected `PROCESS :invoke :FUNCTION VALUE`, as in a log, or \
             `{:process 0, :type :invoke, :f :read, :value nil}`",
        ),
        ("kv", "porcupine-kv", String::new(), "no operations found"),
        ("register", "jepsen", line("1 :invoke :write"), "line 2: the event has no value"),
        (
            "register",
            "jepsen",
            line("0 :ok :read 1"),
            "line 2: the function differs from that of the call",
        ),
        (
            "register",
            "jepsen",
            line("1 :invoke :read [\"k\" nil]"),
            "line 2: this call has a key, but others do not",
        ),
        (
            "register",
            "jepsen",
            "{:process 0, :type :invoke,\n :f :read}\n{:process 0, :f".to_owned(),
            "line 3: unclosed bracket or string",
        ),
        (
            "register",
            "jepsen",
            "[{:process 0, :type :invoke, :f :read}\n 7]".to_owned(),
            "line 2: not an event: expected a map, `{:process 0, :type …}`",
        ),
        (
            "register",
            "jepsen",
            line("0 :invoke :read nil"),
            "line 2: process 0 has not returned from its last call",
        ),
        (
            "register",
            "jepsen",
            line("1 :ok :read 1"),
            "line 2: process 1 has a completion without an invocation",
        ),
        (
            "mutex",
            "jepsen",
            invoke.to_owned(),
            "line 1: unsupported write operation; possible: `:acquire nil` and `:release nil`",
        ),
        ("register", "jepsen", line("1 :invoke :cas [1"), "line 2: unclosed bracket or string"),
        ("register", "jepsen", line("1 :wait :read nil"), "line 2: unknown event type :wait"),
        (
            "kv",
            "porcupine-kv",
            "{:process 0, :type :invoke, :f :get, :value nil}".to_owned(),
            "line 1: :key is missing",
        ),
        (
            "kv",
            "porcupine-kv",
            format!("{get}{{:process 0, :type :ok, :f :get, :key \"7\", :value 1}}"),
            "line 2: :value must be a string",
        ),
        ("kv", "json", "[\n{]".to_owned(), "line 2: column 2: key must be a string"),
        (
            "kv",
            "json",
            "[{\"client\": \"c\",\n\"operation\": {\"pop\": 1}}]".to_owned(),
            "line 2: column 19: unknown variant `pop`, expected one of `put`, `get`, `append`, \
             `cas`, `add`",
        ),
        (
            "kv",
            "json",
            "{}".to_owned(),
            "expected a list of operations or an object with `history`",
        ),
        (
            "queue",
            "json",
            "[{\"client\": \"c\", \"operation\": \"dequeue\",\n \"invoked_us\": 5, \
             \"completed_us\": 4}]"
                .to_owned(),
            "line 2: column 37: `completed_us` is before `invoked_us`",
        ),
    ]
    .into_iter()
    .enumerate()
    {
        let path = file(&format!("wrong-{number}"), &content);
        let said = complaint(&["--model", model, "--format", format, &path]);
        assert_eq!(said, format!("{path}: {expected}"), "{content}");
    }
}

#[test]
fn brackets_without_end_are_refused() {
    let open = "[".repeat(1_000_000);
    let closed = "]".repeat(1_000_000);
    let too_deep = "line 1: brackets are nested too deeply";
    for (value, expected) in [
        (open[..100].to_owned(), "line 1: unclosed bracket or string"),
        (open.clone(), too_deep),
        (format!("{open}{closed}"), too_deep),
        (
            format!("{}{}", &open[..100], &closed[..100]),
            "line 1: unsupported write operation (brackets are nested too deeply); possible: \
             `:read nil`, `:write VALUE` and `:cas [OLD NEW]`",
        ),
    ] {
        let path = file("deep.log", &format!("INFO jepsen.util - 0 :invoke :write {value}"));
        let said = complaint(&["--model", "register", "--format", "jepsen", &path]);
        assert!(said.ends_with(expected), "{said}");
    }
}

/// Events as Jepsen's `history.txt` has them: a line each, with tabs.
fn plain(events: &str) -> String {
    events.lines().map(|line| line.trim().replace(' ', "\t") + "\n").collect()
}

/// The first line that is printed, and the exit code.
fn verdict(model: &str, format: &str, path: &str, more: &[&str]) -> (String, Option<i32>) {
    let (printed, code) = check(model, format, path, more);
    (printed.lines().next().unwrap_or_default().to_owned(), code)
}

fn linearizable() -> (String, Option<i32>) {
    ("linearizable".to_owned(), Some(0))
}

fn not_linearizable() -> (String, Option<i32>) {
    ("not linearizable".to_owned(), Some(1))
}

/// The leader was gone, or the network: that the value was another one cannot be told from it.
#[test]
fn a_compare_and_set_that_failed_did_not_happen_and_says_nothing_else() {
    let events = "4 :invoke :write 7\n4 :ok :write 7\n4 :invoke :cas [7 8]\n4 :fail :cas [7 8]";
    for (reason, seen, expected) in [
        ("", 7, linearizable()),
        (" :no-leader", 7, linearizable()),
        (" :no-leader", 8, not_linearizable()),
    ] {
        let events = format!("{events}{reason}\n4 :invoke :read nil\n4 :ok :read {seen}");
        let path = file("cas.txt", &plain(&events));
        assert_eq!(verdict("register", "jepsen", &path, &[]), expected, "{reason} {seen}");
    }
}

/// What a test of a register leaves behind: a stale read of 5, in each of Jepsen's files.
#[test]
fn every_file_that_jepsen_writes_is_read() {
    let events = [
        ("3", ":invoke", ":write", "5"),
        ("3", ":ok", ":write", "5"),
        ("3", ":invoke", ":write", "6"),
        (":nemesis", ":info", ":start-partition", "[:isolated {\"n1\" #{\"n2\" \"n3\"}}]"),
        ("3", ":ok", ":write", "6"),
        ("8", ":invoke", ":read", "nil"),
        ("8", ":ok", ":read", "5"),
    ];
    let lines = |before: &str| -> String {
        let line = |(process, kind, function, value): &(&str, &str, &str, &str)| {
            format!("{before}{process}\t{kind}\t{function}\t{value}\n")
        };
        events.iter().map(line).collect()
    };
    let maps = |tag: &str, between: &str| -> String {
        let map = |(index, event): (usize, &(&str, &str, &str, &str))| {
            let (process, kind, function, value) = event;
            format!(
                "{tag}{{:index {index}, :time 7{index}, :type {kind}, :process {process}, \
                 :f {function}, :value {value}}}{between}"
            )
        };
        events.iter().enumerate().map(map).collect()
    };
    let new = "2026-03-04 11:12:13,456{GMT}\tINFO\t[jepsen worker 3] jepsen.print: ";
    let whole = format!(
        "2026-03-04 11:12:13,000{{GMT}}\tINFO\t[main] jepsen.core: Test version 7\n{{:nodes\n \
         [\"n1\"]}}\n{}2026-03-04 11:12:14,000{{GMT}}\tINFO\t[main] jepsen.core: Run complete\n\
         8\t:ok\t:read\t1\n",
        lines(new)
    );
    for (name, content, window, others) in [
        ("jepsen-old.log", lines("INFO  jepsen.util - "), "lines 3 to 7", 0),
        ("jepsen-new.log", lines(new), "lines 3 to 7", 0),
        ("jepsen-whole.log", whole, "lines 6 to 10", 5),
        ("history.txt", lines(""), "lines 3 to 7", 0),
        ("history.edn", maps("", "\n"), "lines 3 to 7", 0),
        ("records.edn", maps("#jepsen.history.Op", "\n"), "lines 3 to 7", 0),
        ("vector.edn", format!("[{}]\n", maps("", "\n ")), "lines 3 to 7", 0),
        ("one-line.edn", format!("({})", maps("", " ")), "events 3 to 6", 0),
    ] {
        let path = file(name, &content);
        let (printed, code, said) = check_part("register", "jepsen", &path, &[]);
        let expected =
            format!("not linearizable\n{window}; operations marked * cannot be ordered\n");
        assert!(printed.starts_with(&expected), "{name}: {printed}");
        assert_eq!(code, Some(1), "{name}");
        let others = if others == 0 { "" } else { ", 5 non-event lines" };
        assert_eq!(said, format!("lockstep: ignored: 1 nemesis event{others}\n"), "{name}");
    }
}

#[test]
fn what_stands_after_the_value_does_not_matter() {
    let events = "\
INFO  jepsen.util - 2\t:invoke\t:write\t#{3 4}
INFO  jepsen.util - 2\t:info\t:write\tRead \"timed out [after 5 s
INFO  jepsen.util - 5\t:invoke\t:read\tnil
INFO  jepsen.util - 5\t:ok\t:read\t#{4 3}\tslow) \"really
INFO  jepsen.util - 5\t:invoke\t:cas\t[#{3 4} #inst \"2026-01-02\"]
INFO  jepsen.util - 5\t:fail\t:cas\tjava.net.ConnectException: {refused
";
    let path = file("words.log", events);
    assert_eq!(verdict("register", "jepsen", &path, &[]), linearizable());
}

/// On its console Jepsen names the part that wrote a line without a mark behind it.
#[test]
fn the_nemesis_is_left_out_of_what_the_console_showed() {
    let events = "\
INFO [2026-03-04 11:12:13,456] jepsen worker 4 - jepsen.util 4\t:invoke\t:write\t8
INFO [2026-03-04 11:12:13,457] jepsen nemesis - jepsen.util :nemesis\t:info\t:stop\tnil
INFO [2026-03-04 11:12:13,458] jepsen worker 4 - jepsen.util 4\t:ok\t:write\t8
";
    let path = file("console.log", events);
    let (printed, code, said) = check_part("register", "jepsen", &path, &[]);
    assert_eq!((printed.as_str(), code), ("linearizable\n", Some(0)));
    assert_eq!(said, "lockstep: ignored: 1 nemesis event\n");
}

#[test]
fn what_only_clojure_knows_may_stand_in_other_fields() {
    let history = |process: &str, value: u8| {
        format!(
            "{{:process 0, :type :invoke, :f :write, :value \"#\\\"##\", :rate ##-Inf}}\n\
             {{:process 0, :type :ok, :f :write, :value \"#\\\"##\", :by #'a.b/c, :mark \\\"}}\n\
             {{:process 1, :type :invoke, :f :write, :value 5, :like #\"\\d\\\\\\\"}}\"}}\n\
             {{:process 1, :type :ok, :f :write, :value 5, :rates [##NaN ##Inf]}} ; it's #\"\n\
             {{:process {process}, :type :invoke, :f :read}}\n\
             {{:process 1, :type :ok, :f :read, :value {value}}}\n"
        )
    };
    let path = file("clojure.edn", &history("1", 5));
    assert_eq!(verdict("register", "jepsen", &path, &[]), linearizable());
    let path = file("clojure-stale.edn", &history("1", 6));
    assert_eq!(verdict("register", "jepsen", &path, &[]), not_linearizable());
    // Lines are still those of the file.
    let path = file("clojure-wrong.edn", &history("[1]", 5));
    let said = complaint(&["--model", "register", "--format", "jepsen", &path]);
    assert_eq!(said, format!("{path}: line 5: :process must be a number"));
}

#[test]
fn a_failed_write_that_was_seen_is_shown_and_so_is_a_value_from_nowhere() {
    let events = |reason: &str, seen: u8| {
        plain(&format!(
            "2 :invoke :write 8\n2 :fail :write 8 {reason}\n3 :invoke :write 9\n\
             3 :ok :write 9\n3 :invoke :read nil\n3 :ok :read {seen}"
        ))
    };
    let begin = "not linearizable\nlines 5 to 6; operations marked * cannot be ordered\n";
    let end = "assuming the register starts as nil (--initial)\n";
    let seen = "  1–2  2  write 8 → failed\n* 5–6  3  read → 8\n\
                8 was written by a failed operation, which is assumed to have had no effect\n";
    let hint = "timeout logged as :fail: write 8 (line 2); use :info if the outcome is unknown\n";
    let nowhere = "* 5–6  3  read → 7\n7 was never written\n";
    for (reason, value, expected) in [
        (":not-leader", 8, seen.to_owned()),
        (":timeout", 8, format!("{seen}{hint}")),
        (":not-leader", 7, nowhere.to_owned()),
    ] {
        let path = file("failed.txt", &events(reason, value));
        let (printed, code) = check("register", "jepsen", &path, &[]);
        assert_eq!((printed, code), (format!("{begin}{expected}{end}"), Some(1)), "{reason}");
    }
}

#[test]
fn what_failed_is_shown_of_stores_and_queues_too() {
    let event = |kind: &str, function: &str, value: &str, more: &str| {
        format!(
            "{{:process 0, :type :{kind}, :f :{function}, :key \"k\", :value \"{value}\"{more}}}\n"
        )
    };
    let history = [
        event("invoke", "put", "a", ""),
        event("ok", "put", "a", ""),
        event("invoke", "append", "b", ""),
        event("fail", "append", "b", ", :error [:timed-out 5]"),
        event("invoke", "append", "c", ""),
        event("ok", "append", "c", ""),
        event("invoke", "get", "", ""),
        event("ok", "get", "abc", ""),
    ];
    let path = file("failed-kv.txt", &history.concat());
    let (printed, code) = check("kv", "porcupine-kv", &path, &[]);
    assert!(printed.contains("\n  3–4  0  append k b → failed\n"), "{printed}");
    assert!(printed.contains("timeout logged as :fail: append k b (line 4); "), "{printed}");
    assert_eq!(code, Some(1));

    let events = "\
        3 :invoke :enqueue 31
        3 :fail :enqueue 31 :closed
        4 :invoke :dequeue nil
        4 :ok :dequeue 31";
    let path = file("failed-queue.txt", &plain(events));
    for model in ["queue", "bag"] {
        let (printed, code) = check(model, "jepsen", &path, &[]);
        assert!(printed.contains("\n  1–2  3  enqueue 31 → failed\n"), "{model}: {printed}");
        assert!(
            printed.contains("\n31 was enqueued by a failed operation, "),
            "{model}: {printed}"
        );
        assert_eq!(code, Some(1), "{model}");
    }

    let failed = json!({ "client": "a", "operation": { "write": 5 }, "outcome": "failed",
                         "invoked_us": 1 });
    let seen = json!({ "client": "b", "operation": "read", "answer": { "value": 5 },
                       "invoked_us": 3, "completed_us": 4 });
    let path = file("failed.json", &json!([failed, seen]).to_string());
    let (printed, _) = check("register", "json", &path, &[]);
    assert!(printed.contains("\n  1–…  a  write 5 → failed\n* 3–4  b  read → 5\n"), "{printed}");
}

/// Some clients choose the value themselves, and say it when they return.
#[test]
fn a_write_wrote_what_its_return_says() {
    for (called, returned, seen, expected) in [
        ("nil", "7", "7", linearizable()),
        ("6", "7", "7", linearizable()),
        ("6", "7", "6", not_linearizable()),
        ("6", "nil", "6", linearizable()),
        ("[\"k\",6]", "[\"k\",7]", "[\"k\",7]", linearizable()),
        ("[\"k\",6]", "[\"k\",7]", "[\"k\",6]", not_linearizable()),
        ("[\"k\",6]", "[\"k\",nil]", "[\"k\",6]", linearizable()),
        ("[\"k\",6]", "6", "[\"k\",6]", linearizable()),
    ] {
        let read = if called.starts_with('[') { "[\"k\",nil]" } else { "nil" };
        let events = format!(
            "2 :invoke :write {called}\n2 :ok :write {returned}\n\
             3 :invoke :read {read}\n3 :ok :read {seen}"
        );
        let path = file("returned.txt", &plain(&events));
        assert_eq!(verdict("register", "jepsen", &path, &[]), expected, "{events}");
    }
}

/// A write that never returned has no version, and may be read with one all the same.
#[test]
fn versions_beside_values_are_left_out() {
    let events = "\
        2 :invoke :write [\"k\",[nil,6]]
        2 :info :write [\"k\",[nil,6]]
        3 :invoke :read [\"k\",[nil,nil]]
        3 :ok :read [\"k\",[1,6]]
        3 :invoke :cas [\"k\",[nil,[6,7]]]
        3 :ok :cas [\"k\",[2,[6,7]]]
        3 :invoke :read [\"k\",[nil,nil]]";
    for (seen, expected) in [("[2,7]", linearizable()), ("[1,6]", not_linearizable())] {
        let path = file("versions.txt", &plain(&format!("{events}\n3 :ok :read [\"k\",{seen}]")));
        let (printed, code, said) = check_part("register", "jepsen", &path, &[]);
        assert_eq!((printed.lines().next().unwrap_or_default().to_owned(), code), expected);
        assert_eq!(said, "lockstep: ignored: 3 value versions\n");
    }
}

/// As `jepsen.independent` writes them. Taken together, the values would contradict each other.
#[test]
fn values_with_a_key_are_judged_by_key() {
    let events = "\
        0 :invoke :write [\"a\",1]
        0 :ok :write [\"a\",1]
        1 :invoke :write [\"b\",2]
        1 :ok :write [\"b\",2]
        0 :invoke :read [\"a\",nil]
        0 :ok :read [\"a\",1]
        1 :invoke :cas [\"b\",[2,3]]
        1 :ok :cas [\"b\",[2,3]]";
    let path = file("keys.txt", &plain(events));
    assert_eq!(verdict("register", "jepsen", &path, &[]), linearizable());
    let stale = "\n1 :invoke :read [\"b\",nil]\n1 :ok :read [\"b\",2]";
    let path = file("keys-bad.txt", &plain(&format!("{events}{stale}")));
    let (printed, code) = check("register", "jepsen", &path, &[]);
    assert!(printed.starts_with("not linearizable\nkey \"b\", lines 7 to 10; "), "{printed}");
    assert_eq!(code, Some(1));
    // A pair is a pair where reads are called without a key.
    let pairs =
        "0 :invoke :write [1,2]\n0 :ok :write [1,2]\n0 :invoke :read nil\n0 :ok :read [1,3]";
    let path = file("pairs.txt", &plain(pairs));
    assert_eq!(verdict("register", "jepsen", &path, &[]), not_linearizable());
}

#[test]
fn a_file_means_the_same_however_an_editor_saved_it() {
    let events = "0\t:invoke\t:write\t\"ü\"\n0\t:ok\t:write\t\"ü\"\n";
    let stale = "0\t:invoke\t:read\tnil\n0\t:ok\t:read\t\"u\"\n";
    for (content, expected) in
        [(events.to_owned(), linearizable()), (format!("{events}{stale}"), not_linearizable())]
    {
        let windows = content.replace('\n', "\r\n");
        let little = |text: &str| text.encode_utf16().flat_map(u16::to_le_bytes).collect();
        let saved: [Vec<u8>; 5] = [
            windows.clone().into_bytes(),
            content.replace('\n', "\r").into_bytes(),
            format!("\u{feff}{content}").into_bytes(),
            little(&format!("\u{feff}{content}")),
            little(&format!("\u{feff}{windows}")),
        ];
        for (number, bytes) in saved.into_iter().enumerate() {
            let path = file("saved.txt", "");
            std::fs::write(&path, bytes).expect("the file is written");
            assert_eq!(verdict("register", "jepsen", &path, &[]), expected, "{number}");
        }
    }
    let path = file("unmarked.txt", "");
    std::fs::write(&path, b"0\0\t\0:\0o\0k\0").expect("written");
    let said = complaint(&["--model", "register", "--format", "jepsen", &path]);
    assert_eq!(
        said,
        format!("{path}: this is not text in a known encoding; save the file as UTF-8")
    );
}

#[test]
fn what_is_held_at_first_can_be_set_and_is_said() {
    let path = file("initial.txt", &plain("6 :invoke :read nil\n6 :ok :read 3"));
    let (printed, code) = check("register", "jepsen", &path, &[]);
    let end = "assuming the register starts as nil (--initial)\n";
    assert!(printed.starts_with("not linearizable\n") && printed.ends_with(end), "{printed}");
    assert_eq!(code, Some(1));
    assert_eq!(verdict("register", "jepsen", &path, &["--initial", "3"]), linearizable());
    let (printed, _) = check("register", "jepsen", &path, &["--initial", "4"]);
    assert!(printed.contains("starts as 4"), "{printed}");

    let read = json!({ "client": "c", "operation": "read", "answer": { "value": "off" },
                       "invoked_us": 1, "completed_us": 2 });
    let path = file("initial.json", &json!([read]).to_string());
    assert_eq!(verdict("register", "json", &path, &["--initial", "off"]), linearizable());
    assert_eq!(verdict("register", "json", &path, &[]), not_linearizable());
    let get = "{:process 0, :type :invoke, :f :get, :key \"k\", :value nil}\n\
               {:process 0, :type :ok, :f :get, :key \"k\", :value \"0\"}\n";
    let path = file("initial-kv.txt", get);
    assert_eq!(verdict("kv", "porcupine-kv", &path, &["--initial", "0"]), linearizable());
    assert_eq!(verdict("kv", "porcupine-kv", &path, &[]), not_linearizable());
}

#[test]
fn a_queue_may_promise_an_order_or_none() {
    let events = "\
        0 :invoke :enqueue 11
        0 :ok :enqueue 11
        0 :invoke :enqueue 12
        0 :ok :enqueue 12
        5 :invoke :dequeue nil
        5 :ok :dequeue 12";
    let path = file("order.txt", &plain(events));
    let (printed, code) = check("queue", "jepsen", &path, &[]);
    assert!(printed.contains("first in, first out; use --model bag to ignore order"), "{printed}");
    assert_eq!(code, Some(1));
    assert_eq!(verdict("bag", "jepsen", &path, &[]), linearizable());
    for (more, expected) in [
        // An empty answer promises nothing, and a drain takes what is left.
        (
            "5 :invoke :dequeue nil\n5 :ok :dequeue nil\n5 :invoke :drain nil\n5 :ok :drain [11]",
            None,
        ),
        ("5 :invoke :dequeue nil\n5 :ok :dequeue 12", Some("element 12, lines 5 to 8; ")),
        ("5 :invoke :drain nil\n5 :ok :drain [11,13]", Some("element 13, lines 7 to 8; ")),
    ] {
        let path = file("bag.txt", &plain(&format!("{events}\n{more}")));
        let (printed, code) = check("bag", "jepsen", &path, &[]);
        let second = printed.lines().nth(1);
        assert_eq!(second.is_some(), expected.is_some(), "{more}: {printed}");
        let begins = second.unwrap_or_default().starts_with(expected.unwrap_or_default());
        assert!(begins, "{more}: {printed}");
        assert_eq!(code, Some(i32::from(expected.is_some())));
    }
}

/// Nobody knows what a drain took that did not return: the second element may be all there is.
#[test]
fn a_drain_without_an_end_may_have_taken_anything() {
    let events = "\
        0 :invoke :enqueue 1
        0 :ok :enqueue 1
        0 :invoke :enqueue 2
        0 :ok :enqueue 2
        0 :invoke :enqueue 3
        0 :ok :enqueue 3
        1 :invoke :drain nil
        2 :invoke :dequeue nil
        2 :ok :dequeue 3";
    let path = file("drain.txt", &plain(events));
    assert_eq!(verdict("queue", "jepsen", &path, &[]), linearizable());
    let failed = plain(&format!("{events}\n1 :fail :drain nil"));
    let path = file("drain-failed.txt", &failed);
    assert_eq!(verdict("queue", "jepsen", &path, &[]), not_linearizable());
}

/// As clients of queues write it that ask for confirmations: what was not confirmed failed.
#[test]
fn a_total_queue_counts_every_attempt() {
    let events = "\
        3 :invoke :enqueue 21
        3 :fail :enqueue 21 :not-confirmed
        3 :invoke :enqueue 22
        3 :ok :enqueue 22
        4 :invoke :drain nil";
    let path = file("attempts.txt", &plain(&format!("{events}\n4 :ok :drain [22,21]")));
    let (printed, code) = check("total-queue", "jepsen", &path, &[]);
    let expected =
        "complete\ndequeued: 2\nduplicated: 0\nrecovered (enqueue not acknowledged): 1\n";
    assert_eq!((printed.as_str(), code), (expected, Some(0)));
    let path = file("never-tried.txt", &plain(&format!("{events}\n4 :ok :drain [22,23]")));
    let (printed, code) = check("total-queue", "jepsen", &path, &[]);
    assert!(printed.contains("\nunexpected (dequeued, never enqueued): 1 (23)\n"), "{printed}");
    assert_eq!(code, Some(1));
    // Nobody knows what a drain took that crashed.
    for end in ["", "\n4 :info :drain :crashed"] {
        let path = file("crashed-drain.txt", &plain(&format!("{events}{end}")));
        let said = complaint(&["--model", "total-queue", "--format", "jepsen", &path]);
        let expected = format!("{path}: line 5: this drain crashed or never returned, ");
        assert!(said.starts_with(&expected), "{said}");
    }
    let failed = json!({ "client": "c", "operation": { "enqueue": 5 }, "outcome": "failed",
                         "invoked_us": 1, "completed_us": 2 });
    let taken = json!({ "client": "c", "operation": "dequeue", "answer": { "value": 5 },
                        "invoked_us": 3, "completed_us": 4 });
    let path = file("attempts.json", &json!([failed, taken]).to_string());
    assert_eq!(verdict("total-queue", "json", &path, &[]), ("complete".to_owned(), Some(0)));
}

#[test]
fn help_says_what_there_is_and_what_nil_means() {
    let output = lockstep(&["check", "--help"]);
    let said = text(&output.stdout);
    assert_eq!(output.status.code(), Some(0));
    for expected in [
        "--initial <VALUE>",
        "bag",
        "at least once (Amazon SQS)",
        "so a timeout is :info",
        "A read that returns nil means that there was no value",
    ] {
        assert!(said.contains(expected), "{expected}: {said}");
    }
}

/// A write of 1, and then a read with these further fields.
fn write_then_read(write: &str, read: &str) -> String {
    format!(
        r#"[{{"client": "a", "operation": {{"write": 1}}, "invoked_us": 0,
             "completed_us": 5{write}}},
            {{"client": "b", "operation": "read", "invoked_us": 7, "completed_us": 9{read}}}]"#
    )
}

#[test]
fn a_misspelt_field_is_refused_by_its_name() {
    let saw_one = r#", "answer": {"value": 1}"#;
    for (write, read, field, meant, line) in [
        ("", r#", "anwser": {"value": 2}"#, "anwser", "answer", 3),
        ("", r#", "Answer": {"value": 2}"#, "Answer", "answer", 3),
        ("", r#", "output": 2"#, "output", "answer", 3),
        ("", r#", "got": {"value": 2}"#, "got", "answer", 3),
        (r#", "status": "failed""#, saw_one, "status", "outcome", 2),
        (r#", "outcom": "failed""#, saw_one, "outcom", "outcome", 2),
        (r#", "success": false"#, saw_one, "success", "outcome", 2),
    ] {
        let list = write_then_read(write, read);
        for content in [format!(r#"{{"history": {list}}}"#), list] {
            let path = file("misspelt.json", &content);
            let said = complaint(&["--model", "register", "--format", "json", &path]);
            let what =
                format!("unknown field `{field}`, and no `{meant}`: did you mean `{meant}`?");
            assert!(said.ends_with(&what), "{said}");
            // The parser has read past the object by then, at most to the next line.
            let is_near = |line| said.contains(&format!(": line {line}: "));
            assert!(is_near(line) || is_near(line + 1), "{said}");
        }
    }
}

#[test]
fn extra_fields_are_allowed_and_named_where_they_could_matter() {
    let complete = r#", "outcome": "ok", "answer": {"value": 1}, "status": "failed", "output": 2"#;
    let path = file("extra.json", &write_then_read("", complete));
    assert_eq!(verdict("register", "json", &path, &[]), linearizable());
    let path = file("extra-told.json", &write_then_read(r#", "status": "ok""#, r#", "saw": 2"#));
    let (printed, code, said) = check_part("register", "json", &path, &[]);
    assert_eq!((printed.as_str(), code), ("linearizable\n", Some(0)));
    assert_eq!(said, "lockstep: ignored: the unknown fields `saw`, `status`\n");
}

#[test]
fn a_misspelt_value_of_an_event_is_not_taken_for_nil() {
    let edn = "{:process 0, :type :invoke, :f :read}\n{:process 0, :type :ok, :f :read, :vaule 2}";
    let json = r#"{"process": 0, "type": "invoke", "f": "read"}
                  {"process": 0, "type": "ok", "f": "read", "vaule": 2}"#;
    for content in [edn, json] {
        let path = file("misspelt-event", content);
        assert_eq!(
            complaint(&["--model", "register", "--format", "jepsen", &path]),
            format!("{path}: line 2: unknown field `vaule`, and no `value`: did you mean `value`?")
        );
    }
}

#[test]
fn jepsens_events_are_read_as_json() {
    let events = [
        json!({"process": 0, "type": "invoke", "f": "write", "value": ["k", "a"], "time": 1}),
        json!({"process": "nemesis", "type": "info", "f": "start", "value": null}),
        json!({"process": 0, "type": ":ok", "f": ":write", "value": ["k", "a"]}),
        json!({"process": 1, "type": "invoke", "f": "read", "value": ["k", null]}),
        json!({"process": 1, "type": "ok", "f": "read", "value": ["k", null]}),
    ];
    let lines = events.map(|event| event.to_string());
    let expected = "\
not linearizable
key \"k\", lines 1 to 5; operations marked * cannot be ordered
* 1–3  0  write \"a\" → ok
* 4–5  1  read → nil
assuming the register starts as nil (--initial)
";
    for content in [lines.join("\n"), format!("[{}]\n", lines.join(",\n"))] {
        let path = file("events.json", &content);
        for format in ["jepsen", "json"] {
            let (printed, code, said) = check_part("register", format, &path, &[]);
            assert_eq!((printed.as_str(), code), (expected, Some(1)));
            assert_eq!(said, "lockstep: ignored: 1 nemesis event\n");
        }
    }
    let path = file("events-broken.json", &format!("[{},\n{{\"process\" 1}}]", lines[0]));
    let said = complaint(&["--model", "register", "--format", "jepsen", &path]);
    assert_eq!(said, format!("{path}: line 2: expected `:`"));
    let store = r#"{"process": 0, "type": "invoke", "f": "get", "key": "7", "value": null}
                   {"process": 0, "type": "ok", "f": "get", "key": "7", "value": "x"}"#;
    let path = file("store-events.json", store);
    for format in ["porcupine-kv", "json"] {
        assert_eq!(verdict("kv", format, &path, &[]), not_linearizable());
    }
}

#[test]
fn times_since_1970_are_printed_as_times() {
    // One microsecond before 1 March 2024, 00:00 UTC.
    let start_us = 1_709_251_199_999_999_u64;
    let history = json!([
        {"client": "a", "operation": {"write": 1},
         "invoked_us": start_us - 5, "completed_us": start_us},
        {"client": "b", "operation": "read", "answer": {"value": null},
         "invoked_us": start_us + 1, "completed_us": start_us + 1_500_001},
    ]);
    let expected = "\
not linearizable
from 2024-02-29 23:59:59.999994 to 2024-03-01 00:00:01.500000 UTC; \
operations marked * cannot be ordered
* 23:59:59.999994–23:59:59.999999  a  write 1 → unknown
* 2024-03-01 00:00:00.000000–2024-03-01 00:00:01.500000  b  read → nil
assuming the register starts as nil (--initial)
";
    let path = file("epoch.json", &history.to_string());
    assert_eq!(check("register", "json", &path, &[]), (expected.to_owned(), Some(1)));
}

#[test]
fn a_line_of_another_logger_is_left_out() {
    for other in ["connect :ok after 2 tries", "1 :fail :read of the config"] {
        let log = format!(
            "INFO [jepsen worker 1] jepsen.print: 1\t:invoke\t:read\tnil\n\
             INFO [jepsen worker 1] jepsen.store-test.client: {other}\n\
             INFO [jepsen worker 1] jepsen.print: 1\t:ok\t:read\tnil\n"
        );
        let (printed, code, said) = check_part("register", "jepsen", &file("other.log", &log), &[]);
        assert_eq!((printed.as_str(), code), ("linearizable\n", Some(0)));
        assert_eq!(said, "lockstep: ignored: 1 non-event line\n");
    }
}

/// Jepsen writes `independent/KEY/history.edn` without the key.
#[test]
fn versions_are_left_out_of_the_file_of_one_key() {
    let events = "\
        2 :invoke :write [nil,4]
        2 :ok :write [1,4]
        3 :invoke :cas [nil,[4,7]]
        3 :ok :cas [2,[4,7]]
        3 :invoke :read [nil,nil]";
    for (seen, expected) in [("[2,7]", linearizable()), ("[1,4]", not_linearizable())] {
        let path = file("one-key.txt", &plain(&format!("{events}\n3 :ok :read {seen}")));
        let (printed, code, said) = check_part("register", "jepsen", &path, &[]);
        assert_eq!((printed.lines().next().unwrap_or_default().to_owned(), code), expected);
        assert_eq!(said, "lockstep: ignored: 3 value versions\n");
    }
}

#[test]
fn infinity_is_a_value_in_every_file_of_jepsen() {
    for prefix in ["", "INFO [a \"thread] jepsen.print: "] {
        for (seen, expected) in [("##Inf", linearizable()), ("##-Inf", not_linearizable())] {
            let read = format!("0 :ok :read {seen}");
            let events =
                ["0 :invoke :write ##Inf", "0 :ok :write ##Inf", "0 :invoke :read nil", &read];
            let path = file("infinity.txt", &events.map(|it| format!("{prefix}{it}\n")).concat());
            assert_eq!(verdict("register", "jepsen", &path, &[]), expected);
        }
    }
}
