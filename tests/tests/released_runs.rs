//! A released run that met its expectations still does after checks are added or changed, and a
//! real mismatch still counts.

use lockstep_core::check::Check;
use lockstep_core::lab::Session;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Expectations, Expected, Origin, Scenario};
use lockstep_core::sim::digest::Digest;
use lockstep_core::sim::random::mix;
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample::is_long_sample;

/// A link of engine 1. It expects two checks to fail that are void since engine 2.
const HAND_LOST_MESSAGE: &str = include_str!("../cases/released/hand-lost-message.txt");

fn played(scenario: &Scenario, end: Moment) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(end));
    session
}

/// Returns the names of the real mismatches at `end`, and of the excused ones.
fn mismatches_at(scenario: &Scenario, origin: Origin, end: Moment) -> [Vec<&'static str>; 2] {
    let found =
        Expectations::of(scenario, origin).compare(&scenario.expect, &played(scenario, end));
    [found.real, found.excused].map(|checks| checks.into_iter().map(Check::name).collect())
}

fn mismatches(scenario: &Scenario, origin: Origin) -> [Vec<&'static str>; 2] {
    mismatches_at(scenario, origin, scenario.end())
}

/// Returns a story's scenario, changed to expect that no check fails.
fn expecting_nothing(name: &str) -> Scenario {
    let story = Story::named(name).expect(name);
    Scenario { expect: Vec::new(), ..story.scenario() }
}

#[test]
fn a_check_that_has_become_void_is_excused_in_expectations_and_captions() {
    let link = Scenario::decode(HAND_LOST_MESSAGE.trim()).expect("a link");
    assert_eq!(mismatches(&link, Origin::Link), [vec![], vec!["answered", "no_unexpected"]]);
    assert_eq!(link.untrue(link.end()), []);

    // Engine 2 already had the change.
    let later = link.by_rules(EngineVersion::of(2));
    assert_eq!(mismatches(&later, Origin::Link), [vec!["answered", "no_unexpected"], vec![]]);
    assert_ne!(later.untrue(later.end()), []);
}

#[test]
fn a_mismatch_of_an_unchanged_check_counts_in_an_old_run() {
    let mut link = Scenario::decode(HAND_LOST_MESSAGE.trim()).expect("a link");
    link.expect.push((Check::named("cache_lease_respected").expect("a check"), Expected::Fails));
    assert_eq!(mismatches(&link, Origin::Link)[0], ["cache_lease_respected"]);
}

#[test]
fn a_check_counts_from_the_release_that_added_it() {
    let today = expecting_nothing("bug-vote-not-persisted");
    let (old, both) = (vec!["election_safety"], vec!["election_safety", "promises_stored"]);
    let excused = [old, vec!["promises_stored"]];
    assert_eq!(mismatches(&today.clone().by_rules(EngineVersion::FIRST), Origin::Link), excused);
    assert_eq!(mismatches(&today, Origin::File), [both.clone(), vec![]]);
    for rules in [EngineVersion::of(2), EngineVersion::TODAY] {
        let run = today.clone().by_rules(rules);
        assert_eq!(mismatches(&run, Origin::Link), [both.clone(), vec![]]);
    }
}

#[test]
fn a_stricter_check_excuses_no_failure_that_its_release_may_have_reported() {
    // The check became stricter after engine 2, whose release already detected this bug.
    let run = expecting_nothing("detector-bug-number-kept-once").by_rules(EngineVersion::of(2));
    assert_eq!(mismatches(&run, Origin::Link), [vec!["number_kept"], vec![]]);

    let file = Scenario::from_json(include_str!("../cases/released/released-failure.json"));
    assert_eq!(mismatches(&file.unwrap(), Origin::Link), [vec!["requests_served"], vec![]]);
}

#[test]
fn a_failure_in_a_gap_of_the_old_check_is_excused_unless_the_run_was_saved_to_show_it() {
    let run = |fault: &str| {
        let file = format!(
            "{{ lockstep: 1, engine: 3, lab: 'raft', until: '60s',
                config: {{ servers: 3, bugs: ['waits_for_all'], load: {{ every: '100ms' }} }},
                choices: [{{ at: '0ms', timeout: 'n1' }}, {{ at: '2s', {fault}: 'n3' }}] }}"
        );
        Scenario::from_json(&file).unwrap()
    };
    // That release judged a cluster with a crashed server, but not one with a paused server.
    assert_eq!(mismatches(&run("crash"), Origin::Link), [vec!["majority_suffices"], vec![]]);
    let paused = run("pause");
    assert_eq!(mismatches(&paused, Origin::Link), [vec![], vec!["majority_suffices"]]);
    let reports = played(&paused, paused.end()).checks();
    let failure = reports.iter().find(|it| it.verdict.name() == "fails").expect("one fails");
    let moment = failure.verdict.failure().unwrap().moment;
    assert_eq!(mismatches_at(&paused, Origin::Link, moment)[0], ["majority_suffices"]);
}

#[test]
fn a_file_is_no_older_than_the_newest_name_in_it() {
    let excused = |features: &str, choice: &str| {
        let file = format!(
            "{{ lockstep: 1, lab: 'raft', engine: 1, until: '3s', choices: [{choice}],
                config: {{ servers: 3, bugs: ['heartbeats_ignored'],
                           features: {{ {features} }} }} }}"
        );
        let scenario = Scenario::from_json(&file).unwrap();
        let dated = Expectations::of(&scenario, Origin::File).with_file(file.into_bytes());
        let excused = dated.compare(&[], &played(&scenario, scenario.end())).excused;
        excused.into_iter().any(|check| check.name() == "timeouts_kept")
    };
    assert!(excused("", ""));
    for features in ["tuned_timeouts: true", "tuned_timeouts: false", "reads: 'local'"] {
        assert!(!excused(features, ""), "{features}");
    }
    for choice in ["manual: true", "disk: 'n1', sync: 'hung'", "set: 'tuned_timeouts', to: true"] {
        assert!(!excused("", &format!("{{ at: '2900ms', {choice} }}")), "{choice}");
    }
}

#[test]
fn a_released_run_may_expect_a_progress_check_to_hold_that_is_now_overdue() {
    let file = include_str!("../cases/answers/raft-leaderless-for-long.json");
    let mut run = Scenario::from_json(file).unwrap();
    run.expect = vec![(Check::named("liveness").unwrap(), Expected::Holds)];
    assert_eq!(mismatches(&run, Origin::Link), [vec!["liveness"], vec![]]);
    run.config.rules = EngineVersion::of(4);
    assert_eq!(mismatches(&run, Origin::Link), [vec![], vec!["liveness"]]);
}

#[test]
fn only_a_released_link_may_fail_a_check_that_its_list_of_holding_checks_leaves_out() {
    let mut run = expecting_nothing("bug-count-when-sent").by_rules(EngineVersion::of(8));
    run.expect = vec![(Check::named("leader_elected").unwrap(), Expected::Holds)];
    let is_real = |origin| mismatches(&run, origin)[0].contains(&"majority_decides");
    assert_eq!([Origin::Link, Origin::File].map(is_real), [false, true]);
}

mod long {
    use super::*;

    #[test]
    fn published_links_meet_their_expectations_if_they_did_in_their_release() {
        // These two are drafts from between releases: every release exits with 1 for them.
        let drafts = ["lost-write", "detector-bug-blames-others"];
        let is_sampled = |line: &&str| {
            let mut digest = Digest::new();
            digest.text(line);
            let is_draft = drafts.iter().any(|name| line.starts_with(name));
            is_long_sample() || is_draft || mix(digest.value()).is_multiple_of(4)
        };
        let lines = include_str!("../links/published.txt").lines();
        let links = lines.filter(|line| !line.is_empty() && !line.starts_with('#'));
        let unmet = links.filter(is_sampled).filter_map(|line| {
            let (name, link) = line.split(' ').next().zip(line.rsplit(' ').next())?;
            let scenario = Scenario::decode(link).expect(name);
            let [real, _] = mismatches(&scenario, Origin::Link);
            (!real.is_empty() || !scenario.untrue_as(Origin::Link, scenario.end()).is_empty())
                .then_some(name)
        });
        assert_eq!(unmet.collect::<Vec<_>>(), drafts);
    }
}
