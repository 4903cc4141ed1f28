//! The assumptions of the lock manager's checks: when one is violated, the check does not fail, and
//! what happened is still recorded. (`violations` shows that each check detects a bug.)

use lockstep_framework::check::{Assumption, Verdict};
use lockstep_framework::lab::Session;
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment};
use lockstep_locks::checks::LockCheck;
use lockstep_locks::ext::*;
use lockstep_scenario::Scenario;

/// A run: what clients do, what happens to them, and what is set.
struct Run {
    scripts: &'static [&'static str],
    choices: &'static str,
    /// More of the configuration, each with a comma before it.
    more: &'static str,
    until: &'static str,
}

/// The first leader is `n1`, and is there before this.
const QUIET: Run = Run { scripts: &[], choices: "", more: "", until: "2s" };

fn scenario(run: &Run) -> Scenario {
    let scripts: Vec<String> = (1..)
        .zip(run.scripts)
        .map(|(client, script)| format!(r#""c{client}": "{script}""#))
        .collect();
    let text = format!(
        r#"{{"lockstep": 1, "lab": "locks", "seed": 1, "until": "{}", "choices": [{}],
            "config": {{"clients": {}, "scripts": {{{}}}{}}}}}"#,
        run.until,
        run.choices,
        run.scripts.len(),
        scripts.join(", "),
        run.more
    );
    Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem:?}: {text}"))
}

fn played(run: &Run) -> Session {
    let scenario = scenario(run);
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

/// What is said of deadlocks at some times, in milliseconds: the verdict, and what is missing.
fn of_deadlocks(run: &Run, times_ms: &[u64]) -> Vec<(&'static str, Option<Assumption>)> {
    let mut session = scenario(run).open();
    let look = |time_ms: &u64| {
        session.go(Goal::Moment(Moment::after(time_ms * MILLISECOND_US)));
        let verdict = verdict(&session, LockCheck::DeadlockBroken);
        (verdict.name(), verdict.assumption())
    };
    times_ms.iter().map(look).collect()
}

fn verdict(session: &Session, check: LockCheck) -> Verdict {
    let reports = session.verdicts(BUDGET).into_iter();
    let mut reports = reports.filter(|report| report.check == check);
    reports.next().expect("every check reports").verdict
}

/// A client that has read sleeps past its lease, and writes when another has read since.
const LATE: Run = Run {
    scripts: &[
        "work 400ms; lock orders x; read; work 3s; write orders",
        "work 600ms; lock orders s; read; work 2s",
    ],
    choices: r#"{"at": "500ms", "pause": "c1"}, {"at": "3800ms", "resume": "c1"}"#,
    until: "7s",
    ..QUIET
};

#[test]
fn without_fencing_the_late_write_is_taken_and_kept_and_fails_no_check() {
    let session = played(&Run { more: r#", "features": {"fencing": false}"#, ..LATE });
    let exclusion = verdict(&session, LockCheck::MutualExclusion);
    assert_eq!(exclusion.assumption(), Some(Assumption::FencingOff));
    assert!(exclusion.failure().is_some(), "what happened is kept");
    assert_eq!(verdict(&played(&LATE), LockCheck::MutualExclusion), Verdict::Holds);
}

#[test]
fn a_clock_that_jumps_voids_what_is_said_of_leases_and_nothing_else() {
    let scripts = &["work 400ms; lock orders x; work 1s"];
    let choices = r#"{"at": "600ms", "clock": "n1", "jump": "1us"}"#;
    let session = played(&Run { scripts, choices, ..QUIET });
    for check in LockCheck::ALL {
        let missing = (check == LockCheck::LeaseRespected).then_some(Assumption::ClocksStray);
        assert_eq!(verdict(&session, check).assumption(), missing, "{check:?}");
    }
}

#[test]
fn nobody_looks_for_deadlocks_where_waits_time_out() {
    let scripts = &["work 400ms; lock orders x; work 100ms"];
    let more = r#", "features": {"policy": "time_out"}"#;
    let session = played(&Run { scripts, more, ..QUIET });
    let broken = verdict(&session, LockCheck::DeadlockBroken);
    assert_eq!(broken.assumption(), Some(Assumption::NoDetection));
    let quiet = verdict(&played(&Run { scripts, ..QUIET }), LockCheck::DeadlockBroken);
    assert_eq!(quiet, Verdict::NotReached, "there was none");
}

/// Two clients who lock two things in opposite orders, from the beginning.
const OPPOSITE: &[&str] = &[
    "work 80ms; lock orders x; work 100ms; lock stock x; write",
    "work 80ms; lock stock x; work 100ms; lock orders x; write",
];

#[test]
fn a_deadlock_over_two_tables_rests_on_the_collector_whatever_was_broken_before() {
    let run = Run {
        scripts: OPPOSITE,
        choices: r#"{"at": "20ms", "timeout": "n1"}, {"at": "20ms", "timeout": "n4"},
            {"at": "2s", "crash": "collector"},
            {"at": "2s", "client": "c1", "run": "lock orders x; work 100ms; lock stock x"},
            {"at": "2s", "client": "c2", "run": "lock stock x; work 100ms; lock orders x"},
            {"at": "4s", "restart": "collector"}"#,
        more: r#", "servers": 6, "groups": 2, "resources": ["orders", "stock"],
            "election_timeout": ["2s", "3s"]"#,
        until: "6s",
    };
    let missing = Some(Assumption::CollectorGone);
    let expected =
        [("not reached", None), ("holds", None), ("assumption void", missing), ("holds", None)];
    assert_eq!(of_deadlocks(&run, &[150, 1_900, 3_900, 5_900]), expected);
}

#[test]
fn a_deadlock_rests_on_a_majority_that_can_commit_what_breaks_it() {
    let run = Run {
        scripts: OPPOSITE,
        choices: r#"{"at": "20ms", "timeout": "n1"}, {"at": "300ms", "crash": "n2"},
            {"at": "300ms", "crash": "n3"}, {"at": "1500ms", "restart": "n2"}"#,
        more: r#", "election_timeout": ["2s", "3s"], "features": {"detect_every": 500}"#,
        until: "6s",
    };
    let missing = Some(Assumption::NoMajority);
    let expected = [("not reached", None), ("assumption void", missing), ("holds", None)];
    assert_eq!(of_deadlocks(&run, &[290, 1_400, 5_900]), expected);
}

#[test]
fn a_deadlock_that_a_time_out_ends_was_not_looked_for() {
    let more = r#", "features": {"policy": "time_out", "longest_wait": 300}"#;
    let run = Run { scripts: OPPOSITE, more, until: "4s", ..QUIET };
    let session = played(&run);
    let broken =
        session.view(8).locks().cloned().expect("it is a lock lab").metrics.detection.count;
    assert!(broken > 0, "there was one, and it is over");
    let verdict = verdict(&session, LockCheck::DeadlockBroken);
    assert_eq!(verdict.assumption(), Some(Assumption::NoDetection));
}
