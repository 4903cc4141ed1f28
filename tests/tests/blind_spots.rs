//! A check that has stopped looking never holds, and an excuse names only what delays that work.

use lockstep_core::lab::Session;
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::scenario::goal::{GoalLine, evaluate};
use lockstep_core::scenario::{Expectations, Origin, Scenario};
use lockstep_core::sim::rules::EngineVersion;

use crate::progress::{played, verdict};
use crate::reported_runs::file;

/// Builds a scenario file. Each choice is its time and the rest of its fields.
fn scenario(lab: &str, until: &str, config: &str, choices: &[impl AsRef<str>]) -> String {
    let choices: String = choices.iter().map(|it| format!("{{ at: {} }},", it.as_ref())).collect();
    format!(
        "{{ lockstep: 1, lab: '{lab}', until: '{until}', config: {{ {config} }},
            choices: [{choices}] }}"
    )
}

/// A Raft follower does not apply a write that comes after `fault`.
fn unapplied_write(fault: &str) -> String {
    let choices =
        ["'0s', timeout: 'n1'", &format!("'5s', {fault}"), "'6s', client: 'c1', put: ['x', '1']"];
    scenario("raft", "30s", "servers: 3, bugs: ['commit_needs_entries']", &choices)
}

/// A client dies with a lock after `fault`, and the next leader forgets its lease.
fn forgotten_lease(fault: &str) -> String {
    let choices = [
        "'0s', timeout: 'n1'",
        &format!("'10s', {fault}"),
        "'15s', client: 'c1', run: 'lock stock x; work 5s'",
        "'15200ms', crash: 'c1'",
        "'15400ms', transfer: 'n1', to: 'n2'",
    ];
    scenario("locks", "30s", "bugs: ['office_without_leases']", &choices)
}

/// A grant is lost while retries keep the leader's log full.
fn swamped_leader(bugs: &str) -> String {
    let config = format!(
        "servers: 3, clients: 6, election_timeout: ['1s', '2s'], request_timeout: '30ms',
         load: {{ every: '1ms' }}, resources: ['stock'], features: {{ lease: 600 }}, bugs: [{bugs}]"
    );
    let choices = [
        "'20ms', timeout: 'n1'",
        "'4s', disk: 'n1', sync: '20ms'",
        "'4s', disk: 'n2', sync: '20ms'",
        "'4s', disk: 'n3', sync: '20ms'",
        "'5s', cut: ['n1', 'c2'], one_way: true",
        "'7s', heal: 'all'",
    ];
    scenario("locks", "16s", &config, &choices)
}

/// The copies of a crashed broker's messages are never delivered.
fn stranded_messages() -> String {
    let config = "brokers: 2, consumers: 1, bugs: ['stranded'], features: { grace: 200 }";
    let choices = [
        "'1ms', client: 'c1', leave: true",
        "'10ms', client: 'p1', put: 'a', times: 8",
        "'2s', crash: 'n1'",
        "'3s', client: 'c1', join: true",
    ];
    scenario("queue", "10s", config, &choices)
}

/// A view change is lost, long after the network was slow for a moment.
fn lost_view_change() -> String {
    let config = "view_timeout: '130ms', resend_interval: '60ms', request_timeout: '5s',
        network: { delay: ['10ms', '10ms'] }, disk: { sync: [0, 0] },
        bugs: ['view_change_sent_once']";
    let choices = [
        "'1s', network: { delay: ['400ms', '400ms'] }",
        "'1100ms', network: { delay: ['10ms', '10ms'] }",
        "'20s', crash: 'n1'",
        "'20s', client: 'c1', put: ['x', '1']",
        "'20200ms', partition: [['n2'], ['n3'], ['n4']]",
        "'21s', heal: 'all'",
    ];
    scenario("pbft", "26s", config, &choices)
}

/// One transfer commits before `faults`, and twenty more meet a truncated deadline after them.
fn truncated_deadlines(faults: &[&str]) -> String {
    let config = "network: { delay: ['60ms', '60ms'] }, disk: { sync: ['10ms', '10ms'] },
        bugs: ['vote_deadline_truncated']";
    let transfer =
        |at_ms| format!("'{at_ms}ms', client: 'c1', spread: {{ from: 'n1', amount: 1 }}");
    let choices = [transfer(10)].into_iter().chain(faults.iter().map(ToString::to_string));
    let later = (0..20).map(|index| transfer(19_800 + 1_000 * index));
    scenario("commit", "40s", config, &Vec::from_iter(choices.chain(later)))
}

/// A shop loses an order's message, after another message has become a dead letter.
fn lost_order() -> String {
    let order =
        "'3500ms', client: 'c1', run: 'lock book x; ask price book; write below 10; ask send'";
    let choices = [
        "'100ms', client: 'c1', put: 'poison', fails: 255",
        "'3s', set: 'service_time', to: '200ms'",
        order,
        order,
        "'3900ms', crash: 'c1'",
        "'4s', set: 'service_time', to: '0ms'",
        "'4s', restart: 'c1'",
    ];
    scenario("system", "9s", "bugs: ['send_not_awaited']", &choices)
}

/// Lists runs whose bug the checks of engine 7 have missed, each with the check that catches it.
fn missed_bugs() -> Vec<(String, &'static str)> {
    vec![
        (file("saturated-broker-stops-the-checks"), "in_place"),
        (file("copying-hides-misplaced-messages").replace("25s", "9s"), "in_place"),
        (file("old-cut-excuses-a-bug").replace("50s", "17s"), "clients_answered"),
        (stranded_messages(), "delivered_again"),
        (swamped_leader("'grant_told_once'"), "clients_agree"),
        (unapplied_write("clock: 'n2', jump: '1ms'"), "all_apply"),
        (unapplied_write("clock: 'n2', jump: '-2s'"), "all_apply"),
        (forgotten_lease("clock: 'n2', jump: '-2s'"), "dead_freed"),
        (lost_view_change(), "requests_served"),
        (truncated_deadlines(&["'2s', pause: 'n1'", "'3s', resume: 'n1'"]), "commits_unhindered"),
        (lost_order(), "sold_is_shipped"),
    ]
}

/// Tells whether a run meets a line of an exercise's goal.
fn meets(run: &Scenario, line: &str) -> bool {
    let line = GoalLine::read(line, &run.config, &run.choices).expect(line);
    evaluate(&run.config, run.seed, &run.choices, run.end(), &[&line]).unwrap()[0].is_met
}

#[test]
fn neither_overload_nor_a_fault_that_is_long_over_hides_a_bug() {
    for (file, check) in missed_bugs() {
        assert_eq!(verdict(&played(&file), check), "fails", "{file}");
    }
}

#[test]
fn a_released_run_is_excused_for_a_bug_that_its_checks_missed() {
    for (file, check) in missed_bugs() {
        let file = file.replacen('{', "{ engine: 7,", 1);
        let expectations = Expectations::of(&Scenario::from_json(&file).unwrap(), Origin::File);
        let excused = expectations.compare(&[], &played(&file)).excused;
        assert!(excused.iter().any(|it| it.name() == check), "{file}");
    }
}

#[test]
fn a_hand_in_of_a_released_engine_keeps_its_mark() {
    for (fault, line) in [
        ("clock: 'n2', jump: '1ms'", "never failure"),
        ("clock: 'n2', jump: '1ms'", "check all_apply is holds"),
        ("network: { loss: 0.02 }", "check all_apply is holds"),
    ] {
        let today = Scenario::from_json(&unapplied_write(fault)).unwrap();
        assert!(!meets(&today, line), "{fault}: {line}");
        assert!(meets(&today.by_rules(EngineVersion::of(7)), line), "{fault}: {line}");
    }
    // That release has reported this failure.
    let calm =
        Scenario::from_json(&unapplied_write("luck: 1")).unwrap().by_rules(EngineVersion::of(7));
    assert!(!meets(&calm, "never failure") && !meets(&calm, "check all_apply is holds"));
    assert!(meets(&calm, "failure all_apply"));
}

#[test]
fn a_check_that_a_lasting_fault_keeps_from_looking_stops_holding() {
    let (lossy, slow) = ("network: { loss: 0.02 }", "'2s', network: { delay: ['100ms', '100ms'] }");
    let raft = played(&unapplied_write(lossy));
    for check in ["leader_stays", "change_finished", "all_apply"] {
        assert_eq!(verdict(&raft, check), "network_lossy", "{check}");
    }
    assert_eq!(verdict(&raft, "liveness"), "holds", "its service is still watched");
    assert_eq!(verdict(&played(&forgotten_lease(lossy)), "dead_freed"), "network_lossy");
    let commit = played(&truncated_deadlines(&[slow]));
    assert_eq!(verdict(&commit, "commits_unhindered"), "network_slow");
}

#[test]
fn losses_on_the_way_to_a_coming_voter_may_depose_a_sole_leader() {
    let config = "servers: 2, voters: 1, features: { check_quorum: true }";
    // The change stays pending, because n1 has no entry of its second term.
    let choices = [
        "'0s', timeout: 'n1'",
        "'100ms', client: 'c1', put: ['x', '1']",
        "'400ms', cut: ['n1', 'n2']",
        "'500ms', reconfigure: 'n1', voters: ['n1', 'n2']",
        "'600ms', crash: 'n1'",
        "'700ms', heal: 'all'",
        "'700ms', restart: 'n1'",
        "'3s', network: { loss: 0.6 }",
    ];
    let run = played(&scenario("raft", "20s", config, &choices));
    assert_eq!(verdict(&run, "leader_stays"), "network_lossy");
}

#[test]
fn no_check_of_the_lock_table_holds_once_the_tables_disagree() {
    let file = |until| {
        let config = "servers: 3, features: { lease: 300 }, bugs: ['lease_by_own_clock']";
        let choices = [
            "'0s', timeout: 'n1'",
            "'100ms', client: 'c1', run: 'lock stock x; write; work 700ms'",
            "'200ms', cut: ['n1', 'n3']",
            "'200ms', cut: ['n2', 'n3']",
        ];
        scenario("locks", until, config, &choices)
    };
    let checks = ["tables_agree", "lock_compatibility", "mutual_exclusion"];
    let verdicts = |until| checks.map(|check| verdict(&played(&file(until)), check));
    assert_eq!(verdicts("190ms"), ["holds"; 3]);
    assert_eq!(verdicts("1s"), ["fails", "not reached", "holds"]);
    let released = Scenario::from_json(&file("1s")).unwrap().by_rules(EngineVersion::of(7));
    assert!(meets(&released, "check lock_compatibility is holds"));
}

#[test]
fn frequent_interventions_do_not_hide_misplaced_messages() {
    let config = "brokers: 3, members: 2, consumers: 0, bugs: ['never_given_back']";
    let first = ["'0s', client: 'p1', put: 'a', times: 20", "'11s', client: 'keeper', add: 'n3'"];
    let taps = (12..40).map(|second| format!("'{second}s', set: 'credit', to: {}", 1 + second % 2));
    let choices = Vec::from_iter(first.map(String::from).into_iter().chain(taps));
    let session = played(&scenario("queue", "40s", config, &choices));
    assert_eq!(verdict(&session, "in_place"), "not reached");
}

#[test]
fn messages_are_not_in_place_until_a_saturated_broker_has_stored_them() {
    let in_place = |until| {
        let config = "brokers: 2, members: 1, consumers: 0, features: { grace: 200 }";
        let choices = [
            "'0s', client: 'p1', put: 'a', times: 600",
            "'20s', set: 'service_time', to: '100ms'",
            "'20s', client: 'keeper', add: 'n2'",
        ];
        verdict(&played(&scenario("queue", until, config, &choices)), "in_place")
    };
    assert_eq!(["19s", "70s", "110s"].map(in_place), ["holds", "overloaded", "holds"]);
}

#[test]
fn an_overloaded_lock_table_is_not_blamed() {
    let session = played(&swamped_leader(""));
    assert!(session.checks().iter().all(|it| it.verdict.name() != "fails"));
}

#[test]
fn detectors_are_checked_throughout_a_fault_free_period() {
    let trusted = |until| {
        let config = "nodes: 2, network: { delay: ['1ms', '20ms'] },
            features: { swim: false, beat: 100, timeout: 105 }";
        verdict(&played(&scenario("detectors", until, config, &[""; 0])), "living_trusted")
    };
    assert_eq!(["1s", "60s"].map(trusted), ["holds", "beats_rare"]);
}

#[test]
fn a_fault_that_is_long_over_explains_no_wait() {
    let delivered = |cut_s: u64| {
        let config = "consumers: 1, work: '20s', features: { extending: true }";
        let choices = [
            "'0s', client: 'p1', put: 'a', times: 30",
            &format!("'{cut_s}s', cut: ['c1', 'n1']"),
            &format!("'{}s', heal: 'all'", cut_s + 1),
        ];
        verdict(&played(&scenario("queue", "40s", config, &choices)), "delivered_again")
    };
    assert_eq!([1, 35].map(delivered), ["not reached", "nodes_failed"]);
}

/// The consumer c1 waits for an answer that a bug withholds, while `faults` last.
fn unanswered_acknowledgement(faults: &[&str]) -> String {
    let config = "brokers: 1, consumers: 2, work: '150ms', bugs: ['done_said_once']";
    let first = [
        "'0s', client: 'c2', leave: true",
        "'100ms', client: 'p1', put: 'a'",
        "'200ms', cut: ['n1', 'c1'], one_way: true",
        "'700ms', heal: 'all'",
    ];
    let faults = faults.iter().map(|fault| format!("'1s', {fault}"));
    let choices = Vec::from_iter(first.map(String::from).into_iter().chain(faults));
    scenario("queue", "30s", config, &choices)
}

#[test]
fn the_fault_of_another_client_excuses_no_request() {
    let cause = |faults: &[&str]| {
        let session = played(&unanswered_acknowledgement(faults));
        verdict(&session, "clients_answered")
    };
    assert_eq!(cause(&[]), "fails");
    for bystander in ["pause: 'c2'", "cut: ['c2', 'n1']", "cut: ['c1', 'c2']", "pause: 'p1'"] {
        assert_eq!(cause(&[bystander]), "not reached", "{bystander}");
    }
    assert_eq!(cause(&["cut: ['c1', 'n1']"]), "nodes_failed");
}

#[test]
fn a_paused_client_does_not_displace_the_true_excuse() {
    let down = ["'1s', crash: 'n1'", "'1s', crash: 'n2'"];
    for (lab, config, request, check) in [
        ("raft", "servers: 3", "client: 'c1', put: ['x', '1']", "liveness"),
        ("paxos", "servers: 3, log: true", "client: 'c1', put: ['x', '1']", "progress"),
        ("pbft", "servers: 4", "client: 'c1', put: ['x', '1']", "requests_served"),
        ("quorums", "servers: 3", "client: 'c1', put: ['x', '1']", "quorum_answers"),
    ] {
        let rest = ["'1s', pause: 'c2'".to_owned(), format!("'2s', {request}")];
        let choices = Vec::from_iter(down.map(String::from).into_iter().chain(rest));
        let session = played(&scenario(lab, "20s", &format!("{config}, clients: 2"), &choices));
        assert_eq!(verdict(&session, check), "too_many_faults", "{lab}");
    }
}

#[test]
fn a_released_hand_in_keeps_the_excuse_of_another_client() {
    let today = Scenario::from_json(&unanswered_acknowledgement(&["pause: 'c2'"])).unwrap();
    let line = "check clients_answered is assumption void";
    assert!(!meets(&today, line));
    assert!(meets(&today.by_rules(EngineVersion::of(7)), line));
}

#[test]
fn no_check_fails_while_the_followers_that_a_commit_needs_catch_up() {
    let has_failed =
        |session: &Session| session.checks().iter().any(|it| it.verdict.failure().is_some());
    let all_up = file("slow-log-repair-raises-an-alarm");
    let one_down =
        all_up.replace(r#"{"at": "1ms","#, r#"{"at": "0ms", "crash": "n1"}, {"at": "1ms","#);
    let in_pairs =
        all_up.replace(r#""most_entries": 1"#, r#""most_entries": 2"#).replace("20ms", "25ms");
    for file in [&all_up, &one_down, &in_pairs] {
        assert!(!has_failed(&played(file)), "{file}");
    }
    assert_eq!(verdict(&played(&all_up), "requests_answered"), "holds");
    assert_eq!(draw(990_001_721, RandomOptions::default()).violation(), None);

    // Once they have caught up, a request is due again.
    let planted = "\"bugs\": ['waits_for_all'], load: { every: '100ms' }, \"servers\"";
    let stuck = one_down.replace("\"servers\"", planted).replace("\"6s\"", "'15s'");
    assert_eq!(verdict(&played(&stuck), "majority_suffices"), "fails");
}

#[test]
fn a_history_in_which_nothing_succeeded_does_not_hold() {
    let majority = ["'0s', pause: 'n1'", "'0s', pause: 'n2'"];
    for (lab, faults, request) in [
        ("raft", &majority[..], "client: 'c1', put: ['x', '1']"),
        ("pbft", &majority, "client: 'c1', put: ['x', '1']"),
        ("locks", &majority, "client: 'c1', run: 'lock stock x'"),
        ("system", &majority, "client: 'c1', run: 'lock book x'"),
        ("cache", &["'0s', pause: 'h1'"], "client: 'n1', read: 'x'"),
    ] {
        let history = |faults: &[&str]| {
            let request = format!("'10ms', {request}");
            let config = if lab == "raft" { "servers: 3" } else { "" };
            let session = played(&scenario(lab, "3s", config, &[faults, &[&request]].concat()));
            session.verdicts(BUDGET).pop().unwrap().verdict.name()
        };
        assert_eq!([history(&[]), history(faults)], ["holds", "not reached"], "{lab}");
    }
}
