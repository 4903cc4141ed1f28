//! The contract of `lockstep run --latency`, on the program itself.

use std::process::{Command, Output};

use serde_json::Value;

fn run(story: &str) -> Output {
    let arguments = ["run", &format!("#story={story}"), "--until", "2s", "--latency"];
    Command::new(env!("CARGO_BIN_EXE_lockstep")).args(arguments).output().unwrap()
}

#[test]
fn a_run_without_a_client_of_the_store_is_bad_input() {
    let output = run("five-continents");
    assert_eq!(output.status.code(), Some(2));
    assert!(String::from_utf8_lossy(&output.stderr).contains("--latency: needs a client"));
}

mod docs {
    use super::*;

    #[test]
    fn the_result_has_the_last_write_and_the_leader_costs_that_the_manual_shows() {
        let result: Value = serde_json::from_slice(&run("far-leader").stdout).unwrap();
        let (write, costs) =
            (&result["latency"][0]["last_write"], &result["latency"][0]["leader_costs"]);
        let legs = write["legs"].as_array().unwrap().iter();
        assert_eq!(
            write["total_us"],
            legs.map(|leg| leg["duration_us"].as_u64().unwrap()).sum::<u64>()
        );
        assert_eq!(write["leader"], "n3");
        let line =
            |cost: &Value| format!("{} {}\n", cost["place"].as_str().unwrap(), cost["total_us"]);
        let lines: String = costs.as_array().unwrap().iter().map(line).collect();
        let manual = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/places.md");
        assert!(
            std::fs::read_to_string(manual).unwrap().contains(&format!("```text\n{lines}```")),
            "{lines}"
        );
    }
}
