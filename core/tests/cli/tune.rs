//! The contract of `lockstep tune`, on the program itself.

use std::process::Command;

use serde_json::{Value, json};

const STORY: &str = "labs/raft/stories/first-election.json";

/// Returns the standard output, the standard error and the exit code.
fn lockstep(arguments: &[&str]) -> (String, String, Option<i32>) {
    let output = Command::new(env!("CARGO_BIN_EXE_lockstep")).args(arguments).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (text(output.stdout), text(output.stderr), output.status.code())
}

fn tune(options: &[&str]) -> String {
    let (output, error, code) = lockstep(&[&["tune", STORY, "--steps", "1"], options].concat());
    assert_eq!((&*error, code), ("", Some(0)));
    output
}

#[test]
fn any_number_of_threads_gives_the_same_result_whose_links_replay() {
    let output = tune(&["--json", "--jobs", "1"]);
    assert_eq!(output, tune(&["--json", "--jobs", "3"]));
    let result: Value = serde_json::from_str(&output).unwrap();
    assert_eq!(result["verdict"], "recommended");
    let index = usize::try_from(result["recommended"].as_u64().unwrap()).unwrap();
    let (present, best) = (&result["points"][0], &result["points"][index]);
    assert!(best["fresh"]["outage_us"].as_u64() < present["fresh"]["outage_us"].as_u64());
    let (run, ..) = lockstep(&["run", best["run"]["link"].as_str().unwrap()]);
    assert_eq!(serde_json::from_str::<Value>(&run).unwrap()["replay"], "verified");
    let (file, ..) = lockstep(&["decode", result["link"].as_str().unwrap()]);
    let shortest = format!("\"{}ms\"", best["election_min_us"].as_u64().unwrap() / 1_000);
    assert!(file.contains(&shortest), "{file}");
}

#[test]
fn the_table_begins_with_the_present_setting_and_has_a_link_for_each_row() {
    let table = tune(&["--min-heartbeat", "40ms"]);
    assert!(table.contains("heartbeats at least 40ms apart"), "{table}");
    let lines = table.lines().skip_while(|line| !line.contains("needless/h")).skip(1);
    let rows: Vec<_> = lines.take_while(|line| line.contains("ms to ")).collect();
    assert!(rows[0].contains("150ms to 300ms") && rows[0].ends_with("yours"), "{table}");
    assert_eq!(rows.len(), table.matches("  #").count());
    assert!(table.contains("Recommended: \"election_timeout\": ["), "{table}");
    assert!(table.contains("knows only your scenario"), "{table}");
}

fn tune_case(name: &str, options: &[&str]) -> String {
    let file = format!("tests/tuning/cases/{name}.json");
    lockstep(&[&["tune", &file, "--steps", "1000000"], options].concat()).0
}

#[test]
fn bad_input_is_named() {
    for (arguments, expected) in [
        (&["tune"][..], "missing FILE, STORY or LINK"),
        (&["tune", STORY, "--steps", "0"], "--steps: must lie between"),
        (&["tune", STORY, "--min-heartbeat", "0ms"], "--min-heartbeat: must lie between"),
        (&["tune", "labs/paxos/stories/paxos-duel.json"], "does not run Raft"),
    ] {
        let (_, error, code) = lockstep(arguments);
        assert!(error.contains(expected) && code == Some(2), "{error}");
    }
}

mod long {
    use super::*;

    #[test]
    fn a_leader_that_keeps_changing_is_told_the_quiet_setting_and_its_cost() {
        let table = tune_case("leader-keeps-changing", &[]);
        let (_, trade_off) = table.split_once("\nTrade-off (better: ").expect(&table);
        let (gains, costs) = trade_off.split_once("; worse: ").expect(&table);
        assert!(gains.contains("needless elections"), "{table}");
        assert!(costs.contains("outage): \"election_timeout\""), "{table}");
        assert!(costs.contains("needless elections: 0 in"), "{table}");
    }

    #[test]
    fn a_setting_with_more_elections_names_them_as_its_cost() {
        let table = tune_case("shorter-but-noisier", &[]);
        let (gains, costs) = table.split_once("; worse: ").expect(&table);
        assert!(
            gains.contains("Trade-off (better: ") && costs.starts_with("needless elections"),
            "{table}"
        );
    }

    #[test]
    fn a_disk_that_hangs_is_told_the_timeout_that_keeps_the_leader_and_its_cost() {
        let tune = |options: &[&str]| {
            let arguments = ["tune", "tests/tuning/cases/disk-hangs.json", "--steps", "1"];
            lockstep(&[&arguments, options].concat()).0
        };
        let (table, result) =
            (tune(&[]), serde_json::from_str::<Value>(&tune(&["--json"])).unwrap());
        assert_eq!(result["longest_stall"], json!({"kind": "hung_disk", "length_us": 1_500_000}));
        let index = usize::try_from(result["keeps_leader"].as_u64().unwrap()).unwrap();
        let [yours, cure] = [0, index].map(|index| &result["points"][index]);
        let [before_ms, after_ms] =
            [yours, cure].map(|it| (it["fresh"]["outage_us"].as_u64().unwrap() + 500) / 1_000);
        let kept = &yours["fresh"]["kept_leader_runs"];
        let (risk, advice) = table.split_once("\nKeeps it in 16 of 16 runs: ").expect(&table);
        let expected = format!("disk hangs for 1.5s, yours keeps the leader in {kept} of 16 runs.");
        assert!(risk.ends_with(&expected), "{table}");
        assert!(advice.contains(cure["etcd_flags"].as_str().unwrap()), "{table}");
        let cost = format!("after a crash, the outage is {after_ms}ms instead of {before_ms}ms");
        assert!(advice.contains(&cost), "{table}");
    }

    #[test]
    fn advice_for_etcd_comes_as_its_flags() {
        let result: Value = serde_json::from_str(&tune_case("like-etcd", &["--json"])).unwrap();
        let best =
            &result["points"][usize::try_from(result["recommended"].as_u64().unwrap()).unwrap()];
        let [heartbeat, timeout] =
            ["heartbeat_us", "election_min_us"].map(|field| best[field].as_u64().unwrap() / 1_000);
        let flags = format!("--heartbeat-interval={heartbeat} --election-timeout={timeout}");
        assert_eq!(best["etcd_flags"], flags);
        assert!(tune_case("like-etcd", &[]).contains(&flags));
        assert!(!tune(&[]).contains("--heartbeat-interval"));
    }
}
