//! The test of a lab's checks: each planted bug fails the checks that its story names, and the same
//! run without the bug passes.

use lockstep_framework::check::{Check, Verdict};
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_framework::lab::numbered::AnyBug;
use lockstep_framework::lab::session::CheckReport;
use lockstep_framework::lab::{Lab, Session};
use lockstep_kernel::run::Goal;
use lockstep_scenario::gallery::Story;
use lockstep_scenario::{Expected, Scenario};
use serde_json::Value;

/// Lists a lab's bugs, each with its story.
fn told(lab: Lab) -> Vec<(AnyBug, Scenario)> {
    let bugs = AnyBug::all().filter(|bug| bug.lab() == lab);
    let told = Vec::from_iter(bugs.map(|bug| (bug, Story::of_bug(bug).scenario())));
    assert!(!told.is_empty(), "{lab:?} has no bugs, or is not linked");
    told
}

/// Asserts that each bug of a lab is detected by the checks that its story names, and by no other.
pub fn assert_detected(lab: Lab) {
    for (bug, scenario) in told(lab) {
        let expected = expected(&scenario);
        assert!(!expected.is_empty(), "{bug:?}: a story names the check that detects it");
        assert_eq!(failing(&played(&scenario)), expected, "with {bug:?}");
    }
}

/// Asserts that no check fails in those stories without their bugs, and that the named ones hold.
pub fn assert_sound(lab: Lab) {
    for (bug, scenario) in told(lab) {
        let named = expected(&scenario);
        let session = played(&fixed(&scenario));
        assert!(failing(&session).is_empty(), "without {bug:?}: {:?}", failing(&session));
        for report in verdicts(&session) {
            let holds = report.verdict == Verdict::Holds;
            assert!(holds || !named.contains(&report.check), "{bug:?}: {report:?}");
        }
    }
}

/// The same scenario without bugs.
fn fixed(scenario: &Scenario) -> Scenario {
    let mut file: Value = serde_json::from_str(&scenario.to_json()).expect("it is JSON");
    let config = file["config"].as_object_mut().expect("it has one");
    assert!(config.remove("bugs").is_some());
    Scenario::from_json(&file.to_string()).expect("it is right without them")
}

/// Plays a scenario to its end.
#[must_use]
pub fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

/// Lists the verdicts of all checks of a run, including that of the clients' history.
fn verdicts(session: &Session) -> Vec<CheckReport> {
    session.verdicts(BUDGET)
}

/// Lists the checks that a run has failed, by their numbers.
#[must_use]
pub fn failing(session: &Session) -> Vec<Check> {
    let fails = |report: &CheckReport| matches!(report.verdict, Verdict::Fails(_));
    let mut checks: Vec<Check> =
        verdicts(session).into_iter().filter(fails).map(|report| report.check).collect();
    checks.sort_by_key(|check| check.number());
    checks
}

/// The checks that a story expects to fail.
#[must_use]
pub fn expected(scenario: &Scenario) -> Vec<Check> {
    let fails = |(_, expected): &&(Check, Expected)| *expected == Expected::Fails;
    scenario.expect.iter().filter(fails).map(|(check, _)| *check).collect()
}
