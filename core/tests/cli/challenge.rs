//! The contract of `lockstep challenge` and `mark --challenge`, and other commands on runs of code.

use std::fs;
use std::path::Path;
use std::process::Command;

use lockstep_core::lab::declared::Program;
use lockstep_core::labs::code::Challenge;
use lockstep_core::marking::CodeTest;
use lockstep_core::scenario::Scenario;
use serde_json::Value;

/// Passes the blank challenge.
const SILENT: &str = "on('request', () => {});\n";

/// The standard output, the standard error and the exit code.
type Output = (String, String, Option<i32>);

fn output(command: &mut Command, arguments: &[&str]) -> Output {
    let output = command.args(arguments).output().expect("the program runs");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

fn lockstep(arguments: &[&str]) -> Output {
    output(&mut Command::new(env!("CARGO_BIN_EXE_lockstep")), arguments)
}

fn file(name: &str, bytes: impl AsRef<[u8]>) -> String {
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    fs::write(&path, bytes).unwrap();
    path.to_str().unwrap().to_owned()
}

fn link(source: &str) -> String {
    let config = Challenge::Blank.config(Program::new(source));
    Scenario { config, until_us: 50_000, ..Scenario::default() }.encode()
}

#[test]
fn a_pass_says_what_was_tried() {
    let node = file("silent.js", SILENT);
    let said = "passed: no check failed in 2 runs of blank from seed 5, with random faults.\n\
                This is no proof: another seed may find a bug.\n\
                Pauses, drifting clocks and lost disks are not tested. Nor is any result that the \
                code does not assert.\n";
    let output = lockstep(&["challenge", "blank", &node, "--seeds", "2", "--from", "5"]);
    assert_eq!(output, (said.to_owned(), String::new(), Some(0)));
}

#[test]
fn a_syntax_error_fails_with_a_link_that_replays_in_any_encoding_of_the_file() {
    let source = "// é\nlet = = 1;\n";
    let plain = lockstep(&["challenge", "echo", &file("broken.js", source)]);
    let [head, sentence, link] = Vec::from_iter(plain.0.lines())[..] else { panic!("{plain:?}") };
    assert_eq!((head, plain.2), ("failed: code_no_error in echo with seed 0.", Some(1)));
    assert!(sentence.contains("SyntaxError") && sentence.ends_with("(line 2)."), "{sentence}");
    let (result, _, code) = lockstep(&["run", link]);
    assert!(result.contains(r#""replay":"verified""#) && code == Some(1), "{result}");
    let windows = format!("\u{feff}{}", source.replace('\n', "\r\n"));
    let utf16 = Vec::from_iter(windows.encode_utf16().flat_map(u16::to_le_bytes));
    assert_eq!(lockstep(&["challenge", "echo", &file("broken-16.js", utf16)]), plain);
}

#[test]
fn the_lowest_failing_seed_is_reported_with_any_number_of_threads() {
    let source = format!("{SILENT}assert(me !== 'n1' || Math.random() > 0.3, 'unlucky');");
    let test = CodeTest::new(Challenge::Blank, 0, 20);
    let fails = |run: &u64| test.first_failure(&Program::new(&source), *run..run + 1).is_some();
    let passing = (0..test.runs).find(|run| !fails(run)).unwrap();
    let failing = (passing..test.runs).find(fails).unwrap();
    let (node, from) = (file("unlucky.js", &source), passing.to_string());
    let (json, ..) =
        lockstep(&["challenge", "blank", &node, "--from", &from, "--jobs", "4", "--json"]);
    let json: Value = serde_json::from_str(&json).unwrap();
    assert_eq!((&json["passed"], &json["failure"]["seed"]), (&false.into(), &failing.into()));
}

#[test]
fn the_starter_is_printed() {
    assert_eq!(lockstep(&["challenge", "echo", "--starter"]).0, Challenge::Echo.starter());
}

#[test]
fn bad_input_gets_one_line_and_exit_code_2() {
    let (node, long) = (file("good.js", SILENT), file("long.js", " ".repeat(64_001)));
    let unmarked = file("unmarked.js", b"/\0/\0");
    for (arguments, words) in [
        (vec!["challenge"], "missing NAME, which is one of blank, echo,"),
        (vec!["challenge", "raft-stor", &node], "raft-store"),
        (vec!["challenge", "echo"], "missing FILE.js"),
        (vec!["challenge", "echo", "absent.js"], "absent.js: "),
        (vec!["challenge", "echo", &long], "long.js: the code has more than 64000 bytes"),
        (vec!["challenge", "echo", &unmarked], "save the file as UTF-8"),
        (vec!["challenge", "echo", &node, "--seeds", "0"], "--seeds: must be"),
        (vec!["mark", "--challenge", "echo"], "missing HAND-IN"),
        (vec!["mark", "two-leaders", &node, "--from", "1"], "require --challenge"),
        (vec!["random", "--lab", "code"], "use `lockstep challenge"),
        (vec!["bench", "--lab", "code", "--steps", "1"], "use `lockstep challenge"),
        (vec!["tune", &link(SILENT)], "tune: "),
    ] {
        let (printed, said, code) = lockstep(&arguments);
        assert_eq!((&*printed, said.lines().count(), code), ("", 1, Some(2)), "{arguments:?}");
        assert!(said.contains(words), "{arguments:?}: {said}");
    }
}

#[cfg(not(feature = "embedded-engine"))]
#[test]
fn only_commands_that_run_code_need_the_engine() {
    let (node, link) = (file("engineless.js", SILENT), link(SILENT));
    let without_engine = |arguments: &[&str]| {
        let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
        output(command.env(lockstep_sandbox::native::ENGINE_VARIABLE, "absent.wasm"), arguments)
    };
    for arguments in [
        vec!["challenge", "echo", &node],
        vec!["mark", "--challenge", "echo", &node],
        vec!["run", &link],
        vec!["log", &link],
        vec!["metrics", &link],
        vec!["export", &link, "--format", "ndjson"],
        vec!["odds", &link, "--of", "failure"],
        vec!["random", &link, "--of", "failure"],
    ] {
        let (printed, said, code) = without_engine(&arguments);
        assert_eq!((&*printed, said.lines().count(), code), ("", 1, Some(2)), "{arguments:?}");
        assert!(said.contains("npm install quickjs-wasi@"), "{said}");
    }
    let scenario = file("engineless.json", without_engine(&["decode", &link]).0);
    assert_eq!(without_engine(&["link", &scenario]).0, format!("#{link}\n"));
}

#[test]
fn a_class_is_marked_with_the_lecturer_s_seeds() {
    let (ayu, bima) = (file("Ayu.js", SILENT), file("Bima.js", "tern;"));
    let arguments = ["mark", "--challenge", "blank", "--from", "70", "--seeds", "1", &ayu, &bima];
    let (csv, said, code) = lockstep(&arguments);
    let start = |line: &str| Vec::from_iter(line.split(',').take(6)).join(",");
    let expected = ["Bima,,,failed,no,code_no_error", "Ayu,,,passed,no,"];
    assert_eq!(Vec::from_iter(csv.lines().skip(1).map(start)), expected);
    let summary = "lockstep: testing each hand-in in 1 run of blank from seed 70\n\
                   lockstep: passed: 1 of 2; need attention: 0\n";
    assert_eq!((&*said, code), (summary, Some(0)));
}

#[test]
fn the_moments_of_a_failure_follow_its_link() {
    let node = file("ping.js", "on('ping', () => null.x);\nsend(me, { type: 'ping' });");
    let (text, ..) = lockstep(&["challenge", "blank", &node, "--moments"]);
    let lines = Vec::from_iter(text.lines());
    assert!(lines[2].starts_with('#') && lines[3].starts_with("1. 0 ms: n"), "{text}");
    assert!(text.contains("stops. (line 1)\n   on ping"), "{text}");
}

#[test]
fn the_code_s_texts_stay_text_in_results_logs_and_exports() {
    let link = link(
        r#"const text = "<b>'\";\nINJECTED %%{ \u001b[2J";
           on(text, () => console.log(text));
           show(() => ({ [text]: text }));
           setTimer(text, 1, () => send(peers[0], { type: text, [text]: text }));
           setTimeout(() => { throw new Error(text); }, 40);"#,
    );
    let printed = |arguments: &[&str]| {
        let (text, said, _) = lockstep(&[arguments, &[link.as_str()]].concat());
        let is_injected = text.lines().any(|line| line.trim_start().starts_with("INJECTED"));
        assert!(!is_injected && !text.contains('\u{1b}') && said.is_empty(), "{text}{said}");
        text
    };
    let is_json = |line: &str| serde_json::from_str::<Value>(line).is_ok();
    for arguments in [&["run", "--events"][..], &["export", "--format", "ndjson"]] {
        let text = printed(arguments);
        assert!(text.contains("INJECTED") && text.lines().all(is_json), "{text}");
    }
    let mermaid = printed(&["export", "--format", "mermaid"]);
    assert!(mermaid.contains("INJECTED") && !mermaid.contains("<b>") && !mermaid.contains("%%{"));
    assert!(printed(&["log"]).contains("INJECTED"));
    printed(&["metrics"]);
    for format in ["golden", "trace"] {
        printed(&["export", "--format", format]);
    }
}

mod long {
    use super::*;

    #[test]
    fn marking_names_the_version_of_the_test_and_flags_code_that_passes_only_the_old_one() {
        let waits = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/challenges/echo/wrong-waits.js");
        let marked = |version| {
            let test =
                ["mark", "--challenge", "echo", "--from", "0", "--seeds", "5", "--test-version"];
            lockstep(&[&test[..], &[version, waits]].concat())
        };
        let [old, new] =
            ["1", "2"].map(|version| marked(version).0.lines().nth(1).unwrap().to_owned());
        assert!(old.contains(",passed,yes,") && old.contains("only the old test"), "{old}");
        assert!(new.contains(",failed,yes,") && new.contains("only the old test"), "{new}");
        assert!(old.ends_with(",0,") && new.ends_with(",2,,,"), "{old}\n{new}");
        assert!(marked("4").1.contains("--test-version: must be a number from 1 to 3"));
    }
}
