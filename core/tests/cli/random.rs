//! The contract of `lockstep random` and `odds`, on the program itself: names, exit codes, shapes.

use std::process::{Command, Stdio};

use lockstep_core::scenario::Scenario;
use serde_json::Value;

fn run(program: &str, arguments: &[&str]) -> (Vec<Value>, Option<i32>) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let output = command.stdin(Stdio::null()).arg(program).args(arguments).output();
    let output = output.expect("the program runs");
    assert_eq!(String::from_utf8_lossy(&output.stderr), "", "{arguments:?}");
    let lines = String::from_utf8(output.stdout).expect("UTF-8");
    let parsed = lines.lines().map(|line| serde_json::from_str(line).expect("JSON"));
    (parsed.collect(), output.status.code())
}

fn complaint(arguments: &[&str]) -> String {
    let mut command = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    let output = command.stdin(Stdio::null()).arg("random").args(arguments).output();
    let output = output.expect("the program runs");
    assert_eq!((output.status.code(), output.stdout.len()), (Some(2), 0), "{arguments:?}");
    String::from_utf8(output.stderr).expect("UTF-8").trim_end().to_owned()
}

#[test]
fn the_seed_comes_first_and_the_result_last() {
    let (lines, code) = run("random", &["--from", "7", "--seeds", "20"]);
    assert_eq!(code, Some(0));
    assert_eq!((&lines[0]["type"], &lines[0]["from"]), (&"random".into(), &7.into()));
    assert_eq!((&lines[0]["mode"], &lines[0]["bug"]), (&"sound".into(), &Value::Null));
    let result = lines.last().expect("a last line");
    assert_eq!((&result["type"], &result["seeds"]), (&"result".into(), &20.into()));
    assert_eq!(result["convicted"], 0);
    for key in ["steps", "elapsed_ms", "seeds_a_second", "steps_a_second", "coverage"] {
        assert!(!result[key].is_null(), "{key}");
    }
}

#[test]
fn a_seed_is_fresh_where_none_is_given() {
    let from = || run("random", &["--seeds", "0"]).0[0]["from"].as_u64().expect("a number");
    let seeds = [from(), from()];
    assert_ne!(seeds[0], seeds[1]);
    assert!(seeds.iter().all(|seed| *seed < 1 << 53), "any reader of JSON knows it: {seeds:?}");
}

#[test]
fn a_bug_of_the_cache_is_found_as_any_other() {
    let (lines, code) = run("random", &["--from", "1", "--bug", "shared_written"]);
    assert_eq!((code, &lines[0]["lab"]), (Some(1), &"cache".into()));
    let violation = lines.iter().find(|line| line["type"] == "conviction").expect("a violation");
    assert_eq!(violation["lab"], "cache");
    let link = violation["link"].as_str().expect("a link");
    let (lines, _) = run("run", &[link]);
    let result = lines.last().expect("a last line");
    let checks = result["checks"].as_array().expect("a list");
    let failed = checks.iter().find(|one| one["name"] == violation["check"]).expect("the check");
    assert_eq!((&result["replay"], &failed["verdict"]), (&"verified".into(), &"fails".into()));
}

#[test]
fn all_bugs_of_a_lab_are_planted_and_no_others() {
    let (lines, code) = run("random", &["--from", "1", "--bug", "all", "--lab", "generals"]);
    let bugs = lines.iter().filter(|line| line["type"] == "bug");
    assert_eq!(bugs.map(|line| &line["lab"]).collect::<Vec<_>>(), ["generals"]);
    assert_eq!((code, &lines.last().expect("a result")["convicted"]), (Some(0), &1.into()));
}

#[test]
fn what_makes_no_sense_is_refused_in_one_line() {
    for (arguments, words) in [
        (&["--bug", "gremlins"][..], "--bug: unknown bug \"gremlins\""),
        (&["--for", "ever"], "--for: must be a time of at most an hour, such as 5s or 150ms"),
        (&["--tame"], "invalid option '--tame'; see `lockstep help random`"),
        (&["--lab", "kitchen"], "--lab: unknown lab \"kitchen\""),
    ] {
        assert_eq!(complaint(arguments), format!("lockstep: {words}"));
    }
    assert!(complaint(&["--seeds", "many"]).contains("many"));
}

/// A write, and a leader that crashes a moment later.
const TOO_LATE: &str =
    "ASlWUp4GAAEBBQKAiXoPBdCGAwAEAADQuxsAEQMAAXgBMuBdAAAAwOQdAAEAoMIeABEEAAF5ATEDAwQC";

#[test]
fn a_curve_is_the_same_on_any_number_of_cores_and_leads_to_the_other_end() {
    let with = |jobs| {
        let options = [TOO_LATE, "--of", "kept c1 is no", "--futures", "30", "--jobs", jobs];
        let (mut lines, code) = run("odds", &options);
        assert_eq!((code, &lines.pop().expect("a result")["shape"]), (Some(0), &"jump".into()));
        lines
    };
    let lines = with("1");
    assert_eq!(lines, with("3"));
    let jump = lines.last().expect("a jump");
    assert_eq!(jump["decided_by"]["what"], "c1>n1#1");
    let link = jump["link"].as_str().expect("a link");
    assert_eq!(run("run", &[link, "--until", "kept c1 is yes"]).1, Some(0));
}

#[test]
fn what_can_happen_is_counted_in_stretches_of_seeds_that_add_up() {
    let kept = |from, futures| {
        let options = [TOO_LATE, "--ask", "kept c1", "--from", from, "--futures", futures];
        let (lines, _) = run("odds", &options);
        let yes = lines.iter().find(|line| line["answer"] == "yes").expect("it can be kept");
        yes["hits"].as_u64().expect("a number")
    };
    assert_eq!(kept("1", "40"), kept("1", "15") + kept("16", "25"));
}

#[test]
fn a_search_goes_on_where_another_has_stopped() {
    let search = |from: u64, seeds: u64| {
        let [from, seeds] = [from, seeds].map(|number| number.to_string());
        let fear = [TOO_LATE, "--of", "term n1 at least 7", "--faults", "cuts"];
        let (mut lines, code) =
            run("random", &[&fear[..], &["--from", &from, "--seeds", &seeds]].concat());
        (lines.pop().expect("a last line"), code)
    };
    let (found, code) = search(1, 2_000);
    let seed = found["seed"].as_u64().expect("it is found");
    assert!(code == Some(1) && seed > 1);
    let (nothing, code) = search(1, seed - 1);
    assert_eq!(
        (code, &nothing["type"], &nothing["next"]),
        (Some(0), &"nothing".into(), &seed.into())
    );
    assert_eq!(search(seed, 1).0["link"], found["link"]);
    assert!(complaint(&[TOO_LATE, "--faults", "floods"]).contains("possible: crashes, pauses"));
}

#[test]
fn people_are_told_in_words() {
    let options = ["odds", TOO_LATE, "--of", "kept c1 is no", "--futures", "30", "--text"];
    let output = Command::new(env!("CARGO_BIN_EXE_lockstep")).args(options).output();
    let text = String::from_utf8(output.expect("the program runs").stdout).expect("UTF-8");
    assert!(
        text.contains("The outcome depended most on c1>n1#1, which took 14.")
            && !text.contains("null"),
        "{text}"
    );
}

#[test]
fn the_rush_is_an_option_of_the_whole_system() {
    let (lines, code) =
        run("random", &["--lab", "system", "--rush", "--from", "1", "--seeds", "1"]);
    assert_eq!((code, &lines[0]["rush"]), (Some(0), &true.into()));
    assert!(complaint(&["--lab", "raft", "--rush"]).contains("--rush requires --lab system"));
}

#[test]
fn liars_make_honest_servers_disagree_without_a_violation() {
    let options = ["--lab", "raft", "--liars", "1", "--from", "1", "--seeds", "100"];
    let (lines, code) = run("random", &options);
    assert_eq!((code, &lines[0]["liars"]), (Some(0), &1.into()));
    let line = lines.iter().find(|line| line["type"] == "disagreement").expect("a disagreement");
    assert_eq!(line["check"], "state_machine_safety");
    assert!(line["runs"].as_u64() > Some(0));
    assert!(Scenario::decode(line["link"].as_str().expect("a link")).is_ok());
    assert!(complaint(&["--lab", "locks", "--liars", "1"]).contains("cannot lie in locks"));
    assert!(complaint(&["--liars", "many"]).contains("--liars: expected a number from 0 to 9"));
}

mod long {
    use super::*;

    #[test]
    fn a_violation_is_reported_as_a_link_that_shows_it() {
        let options = ["--from", "1", "--bug", "vote_twice"];
        let (lines, code) = run("random", &options);
        assert_eq!(code, Some(1));
        assert_eq!(lines[0]["bug"], "vote_twice");
        let violation =
            lines.iter().find(|line| line["type"] == "conviction").expect("a violation");
        let check = violation["check"].as_str().expect("a name");
        let (before, after) = (&violation["choices"], &violation["shrunk"]["choices"]);
        assert!(after.as_u64() < before.as_u64(), "{before} {after}");
        let link = violation["link"].as_str().expect("a link");
        assert!(Scenario::decode(link).is_ok());

        let (lines, code) = run("run", &[link]);
        let result = lines.last().expect("a last line");
        assert_eq!((code, &result["replay"]), (Some(1), &"verified".into()));
        let checks = result["checks"].as_array().expect("a list");
        let failed = checks.iter().find(|one| one["name"] == check).expect("the check");
        assert_eq!(failed["verdict"], "fails");
        // With any number of jobs, the first failing seed is the one reported.
        let with = |jobs| run("random", &[&options[..], &["--jobs", jobs]].concat()).0;
        let told = |lines: Vec<Value>| lines.into_iter().find(|line| line["type"] == "conviction");
        assert_eq!(told(with("1")), told(with("3")));
    }
}
