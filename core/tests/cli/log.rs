//! The lines of `lockstep log`, and the other commands that replay a whole run.

use std::process::Command;

/// Runs a command on a file of `tests/cases/answers`, and returns its standard output.
fn printed(command: &str, case: &str, options: &[&str]) -> String {
    let mut program = Command::new(env!("CARGO_BIN_EXE_lockstep"));
    program.args([command, &format!("../tests/cases/answers/{case}.json")]).args(options);
    let output = program.output().expect("the program runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

#[test]
fn a_run_of_code_is_logged_to_its_end() {
    let log = printed("log", "ticks", &["--grep", "tick \\d"]);
    assert_eq!(log.lines().count(), 1_000);
}

#[test]
fn a_run_of_code_is_exported_to_its_end() {
    for format in ["ndjson", "trace"] {
        let text = printed("export", "ticks", &["--format", format, "--until", "8s"]);
        assert!(text.contains("tick 800"), "{format}");
    }
}

#[test]
fn a_full_sync_names_the_accuser_and_not_the_node_that_passed_the_suspicion_on() {
    let log = printed("log", "relayer-named-as-accuser", &["--grep", "Suspected"]);
    assert_eq!(log.lines().count(), 4, "{log}");
    assert!(log.lines().all(|line| line.contains("accuser=n2")), "{log}");
    let before = printed("run", "relayer-named-as-accuser", &["--events", "--engine", "4"]);
    assert!(before.contains(r#""accuser":"n3""#));
}

#[test]
fn the_vault_says_that_it_does_not_know_a_resource() {
    let log = printed("log", "write-to-an-unknown-resource", &["--grep", "Vault refused"]);
    assert!(log.contains("reason=unknown_resource") && !log.contains("shared"), "{log}");
}

#[test]
fn a_flush_without_a_copy_needs_no_message() {
    let log = printed("log", "flush-without-a-copy", &["--grep", "began"]);
    assert!(log.contains("hit=true"), "{log}");
}

#[test]
fn a_plain_log_has_words_and_shows_packets_on_request() {
    let log = |flag| printed("log", "relayer-named-as-accuser", &[flag, "--node", "n2"]);
    let (plain, all) = (log("--plain"), log("--packets"));
    assert!(plain.contains("n2: suspects n") && !plain.contains("n1: started"), "{plain}");
    assert!(all.contains("n2: sent to n") && !plain.contains("sent to"), "{all}");
    assert!(plain.lines().all(|line| all.contains(line)));
}
