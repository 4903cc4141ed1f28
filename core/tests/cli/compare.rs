//! The contract of `lockstep compare`, on the program itself.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

/// Returns the standard output, the standard error and the exit code.
fn lockstep(arguments: &[&str]) -> (String, String, Option<i32>) {
    let output = Command::new(env!("CARGO_BIN_EXE_lockstep")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

fn json(arguments: &[&str]) -> Value {
    serde_json::from_str(&lockstep(arguments).0).unwrap()
}

#[test]
fn the_table_has_a_row_for_each_protocol_and_ends_in_a_link_to_the_same_runs() {
    assert!(lockstep(&["compare"]).0.starts_with("crashes-and-a-liar"));
    let (table, error, code) = lockstep(&["compare", "crashes-and-a-liar", "--seeds", "2"]);
    assert_eq!((&*error, code), ("", Some(0)));
    let lines = table.lines().skip_while(|line| *line != "3.4s to 5s: crash follower (n4)");
    let rows: Vec<Vec<&str>> = lines.skip(1).map(|row| row.split_whitespace().collect()).collect();
    assert_eq!(rows[0][..4], ["Raft", "keeps", "going", "2/2"]);
    assert_eq!(rows[2][..3], ["PBFT", "stops", "2/2"]);

    let result = json(&["compare", table.lines().last().unwrap(), "--json", "--seeds", "1"]);
    assert_eq!(result["replay"], "verified");
    let pbft = &result["runs"][2];
    assert_eq!(pbft["phases"][0]["figures"]["messages"]["median"], 46);
    let run = json(&["run", pbft["link"].as_str().unwrap()]);
    assert_eq!((&run["replay"], &run["digest"]), (&result["replay"], &pbft["digest"]));
}

#[test]
fn a_figure_that_only_some_seeds_have_says_how_many() {
    // The followers depose this leader only with some seeds.
    let faults = serde_json::json!([{ "at": "1s", "slow": "leader", "by": "120ms" }]);
    let script = serde_json::json!({ "comparison": 1, "duration": "4s", "faults": faults });
    let path = format!("{}/sometimes-deposed.json", env!("CARGO_TARGET_TMPDIR"));
    fs::write(&path, script.to_string()).unwrap();
    let result = json(&["compare", &path, "--json", "--seeds", "8"]);
    let phases = result["runs"].as_array().unwrap().iter().flat_map(|run| run["phases"].as_array());
    let figures = phases.flatten().flat_map(|phase| phase["figures"].as_object().unwrap().values());
    let counts: Vec<u64> = figures.filter_map(|figure| figure["seeds"].as_u64()).collect();
    let partial = counts.iter().filter(|seeds| **seeds < 8).count();
    let (table, ..) = lockstep(&["compare", &path, "--seeds", "8"]);
    assert!(0 < partial && partial < counts.len(), "{counts:?}");
    assert_eq!(table.matches(" n=").count(), partial, "{table}");
}

#[test]
fn the_table_and_the_json_give_the_time_to_a_new_leader_beside_the_gap() {
    let result = json(&["compare", "slow-leader", "--json", "--seeds", "1"]);
    let crash = &result["runs"][0]["phases"][3];
    let [leader_us, gap_us] = ["new_leader_us", "gap_us"].map(|it| crash[it].as_u64().unwrap());
    assert!(leader_us < gap_us && crash["figures"]["new_leader_us"]["median"] == leader_us);
    let (table, ..) = lockstep(&["compare", "slow-leader", "--seeds", "1"]);
    assert!(table.contains("new leader ms  gap ms"), "{table}");
    let row = table.lines().rfind(|line| line.starts_with("  Raft")).unwrap();
    let cells: Vec<&str> = row.split_whitespace().skip(5).take(2).collect();
    assert_eq!(cells, [leader_us, gap_us].map(|time_us| ((time_us + 500) / 1_000).to_string()));
}

#[test]
fn an_untrue_caption_and_bad_input_have_their_exit_codes() {
    let (script, ..) = lockstep(&["compare", "crashes-and-a-liar", "--script"]);
    let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join("untrue-comparison.json");
    fs::write(&path, script.replace("\"stops\"", "\"resumes\"")).unwrap();
    let (_, error, code) = lockstep(&["compare", path.to_str().unwrap(), "--seeds", "1"]);
    assert_eq!((&*error, code), ("lockstep: the caption at 5s is untrue of PBFT\n", Some(1)));
    for (arguments, expected) in [
        (&["compare", "none"][..], "none: not a file"),
        (&["compare", "partition", "--seeds", "0"], "--seeds: must lie between"),
        (&["run", "#compare=partition"], "use `lockstep compare`"),
    ] {
        let (_, error, code) = lockstep(arguments);
        assert!(error.contains(expected) && code == Some(2), "{error}");
    }
}
