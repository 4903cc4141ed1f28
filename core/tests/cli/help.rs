//! Tests of help, usage errors, the syntax of flags, stories' names and `run --text`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use lockstep_core::exercise::BuiltIn;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::HandIn;
use lockstep_core::scenario::story;
use serde_json::json;

use crate::sample;

/// The standard output, the standard error and the exit code.
type Output = (String, String, Option<i32>);

const ETCD_LOG: &str =
    concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/logs/leader-killed/etcd-a.log");

fn lockstep_in(folder: &Path, arguments: &[&str]) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let output = command.args(arguments).current_dir(folder).stdin(Stdio::null()).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

fn lockstep(arguments: &[&str]) -> Output {
    lockstep_in(Path::new("."), arguments)
}

/// Returns the standard output of a call that must succeed silently.
fn printed(arguments: &[&str]) -> String {
    let (output, error, code) = lockstep(arguments);
    assert_eq!((error.as_str(), code), ("", Some(0)), "{arguments:?}");
    output
}

/// Creates a folder with these files.
fn folder(name: &str, files: &[(&str, &str)]) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).unwrap();
    files.iter().for_each(|(name, text)| fs::write(folder.join(name), text).unwrap());
    folder
}

/// Returns the commands that the overview lists.
fn commands() -> Vec<String> {
    let overview = printed(&["help"]);
    let lines = overview.lines().skip_while(|line| *line != "Commands:").skip(1);
    let commands = Vec::from_iter(lines.map_while(|line| line.split_whitespace().next()));
    assert!(commands.len() >= 18, "{overview}");
    commands.into_iter().map(str::to_owned).collect()
}

/// Splits a command into words as a shell does, for double quotes only.
fn words(line: &str) -> Vec<&str> {
    let parts = line.split('"').enumerate();
    let split = parts.map(|(index, part)| match index % 2 {
        0 => part.split_whitespace().collect(),
        _ => vec![part],
    });
    split.collect::<Vec<_>>().concat()
}

#[test]
fn each_command_has_its_own_help() {
    for command in commands() {
        let help = printed(&["help", &command]);
        assert!(help.contains(&format!("Usage: lockstep {command}")), "{help}");
        assert_eq!(printed(&[&command, "--help"]), help);
        assert_eq!(printed(&[&command, "-h"]), help);
        for line in help.lines() {
            assert!(line.chars().count() <= 100, "{command}: {line}");
        }
    }
    assert_eq!(printed(&["run", "--nonsense", "--help"]), printed(&["help", "run"]));
    assert_eq!(printed(&["--", "check", "--help"]), printed(&["help", "check"]));
}

#[test]
fn a_usage_error_is_one_line_with_a_suggestion_or_a_hint() {
    for (line, expected) in [
        ("rnu", "unknown command \"rnu\"; did you mean `run`?"),
        ("run leader-crash --untl 1s", "invalid option '--untl'; did you mean `--until`?"),
        ("run leader-crash --seed", "--seed: missing value; see `lockstep help run`"),
        ("run leader-crash --seed x", "--seed: cannot parse \"x\": invalid digit"),
        ("run leader-crash --events=1", "unexpected value '1' for '--events'"),
        ("run leader-crash --text --events", "the argument '--text' cannot be used with"),
        ("compare --json --script", "the argument '--json' cannot be used with '--script'"),
        ("run --\u{1b}[2J\n", "invalid option '--\u{fffd}[2J\u{fffd}'"),
        ("run leader-crsh", "no file or story is called \"leader-crsh\"; did you mean `leader-c"),
        ("log leader-crash.json", "no file or story is called \"leader-crash.json\"; did you"),
        ("run zzzzzz", "no file or story is called \"zzzzzz\", and it is not a link"),
    ] {
        let (output, error, code) = lockstep(&Vec::from_iter(line.split(' ')));
        assert_eq!((output.as_str(), error.lines().count(), code), ("", 1, Some(2)), "{error}");
        assert!(error.starts_with(&format!("lockstep: {expected}")), "{error}");
    }
}

#[test]
fn flags_can_be_repeated_joined_to_values_and_given_values_with_hyphens() {
    for (line, same) in [
        ("run leader-crash --seed 1 --seed=2", "run --seed 2 -- leader-crash"),
        (
            "run leader-crash --events --events --until 9s --until 1s",
            "run leader-crash --events --until=1s",
        ),
        ("log leader-crash --grep -*leader", "log leader-crash --grep leader"),
        ("log leader-crash --node n1 --node n2", "log leader-crash --node n2 --node n1"),
        ("-- version", "version --short"),
        ("-V", "version"),
    ] {
        let result = lockstep(&words(line));
        assert!(!result.0.is_empty(), "{line}: {}", result.1);
        assert_eq!(result, lockstep(&words(same)), "{line}");
    }
    assert_eq!(
        printed(&["trace", ETCD_LOG, "--zone", "-05:00"]),
        printed(&["trace", ETCD_LOG, "--zone=-05:00"])
    );
}

#[test]
fn a_file_hides_a_story_but_a_folder_does_not() {
    let folder = folder("help-shadow", &[("leader-crash", story!("first-election").json())]);
    fs::create_dir(folder.join("first-election")).unwrap();
    for name in ["leader-crash", "first-election"] {
        assert_eq!(lockstep_in(&folder, &["link", name]).0, printed(&["link", "first-election"]));
    }
}

#[test]
fn the_summary_agrees_with_the_json_and_its_exit_code() {
    let result: serde_json::Value = printed(&["run", "leader-crash"]).parse().unwrap();
    let summary = printed(&["run", "leader-crash", "--text"]);
    let run = format!("{} steps, digest {}\n", result["steps"], result["digest"].as_str().unwrap());
    assert!(summary.contains(&run) && summary.ends_with("result    as expected\n"), "{summary}");

    let scenario = json!({ "lockstep": 1, "lab": "raft", "seed": 3, "until": "1s",
        "expect": { "election_safety": "fails" },
        "choices": [{ "at": "500ms", "say": { "en": "Look!", "expect": { "leader": "n1" } } }] });
    let folder = folder("help-summary", &[("wrong.json", &scenario.to_string())]);
    let arguments = ["run", "wrong.json", "--text", "--until", "leaders at least 3"];
    let (summary, error, code) = lockstep_in(&folder, &arguments);
    assert_eq!(code, Some(1), "{error}");
    for line in [
        "leaders at least 3: never true\n",
        "election_safety: holds (not expected)\n",
        "caption   leader: expected n1, found n5\n",
        "result    not as expected\n",
    ] {
        assert!(summary.contains(line), "{line}{summary}");
    }
}

mod long {
    use super::*;

    #[test]
    fn every_example_in_the_help_runs() {
        let exercise = BuiltIn::named("two-leaders").unwrap().assignment().for_student("1");
        let hand_in = exercise.hand_in(&[], HandIn { student: "1".into(), ..HandIn::default() });
        let history = "{:process 0, :type :invoke, :f :write, :value 1}\n\
                       {:process 0, :type :ok, :f :write, :value 1}\n";
        let files = [
            ("scenario.json", story!("first-election").json()),
            ("history.edn", history),
            ("etcd.log", &fs::read_to_string(ETCD_LOG).unwrap()),
            ("echo.js", &printed(&["challenge", "echo", "--starter"])),
            (
                "hand-ins.csv",
                &format!("Student,Link\nAyu,https://example.edu/#{}\n", hand_in.encode()),
            ),
        ];
        let folder = folder("help-examples", &files);
        // The JavaScript engine is found from the repository, so the files are named by their
        // paths.
        let is_file = |word: &str| folder.join(word).is_file() || word.ends_with(".trace");
        let path = |word| if is_file(word) { folder.join(word) } else { PathBuf::from(word) };
        let helps = Vec::from_iter(commands().into_iter().map(|it| (printed(&["help", &it]), it)));
        // The example of `go` needs Go, so tests/go runs it.
        for (help, command) in helps.iter().filter(|(_, command)| command != "go") {
            let examples = help.lines().skip_while(|line| !line.starts_with("Example")).skip(1);
            let examples = Vec::from_iter(examples.map(words));
            assert!(!examples.is_empty(), "{command}");
            for example in examples {
                assert_eq!(example[..2], ["lockstep", command]);
                let arguments = Vec::from_iter(example[1..].iter().copied().map(path));
                let arguments = Vec::from_iter(arguments.iter().map(|it| it.to_str().unwrap()));
                let (output, error, code) = lockstep(&arguments);
                assert!(matches!(code, Some(0 | 1)) && !output.is_empty(), "{example:?}: {error}");
                assert!(!error.contains('\r'), "progress needs a terminal: {example:?}");
            }
        }
    }

    #[test]
    fn the_name_of_a_story_stands_for_its_file() {
        for story in sample::stories() {
            let link = Scenario::from_json(story.json()).unwrap().encode();
            assert_eq!(printed(&["link", story.name()]), format!("#{link}\n"), "{}", story.name());
        }
    }
}
