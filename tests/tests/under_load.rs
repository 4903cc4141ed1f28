//! Each progress check catches its planted bug under light load, steady load and saturation, and
//! holds without the bug.

use lockstep_core::check::{Check, Kind};
use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};

use crate::progress::{played, verdict};

/// A lab with a load.
struct Subject {
    lab: Lab,
    /// The configuration that its cases share.
    config: &'static str,
    /// The configuration of light load, of steady load, and of more than the lab can serve.
    loads: [&'static str; 3],
    cases: &'static [Case],
}

/// A run in which a check must catch a bug.
struct Case {
    check: &'static str,
    bug: &'static str,
    config: &'static str,
    /// The choices, each as its time and the rest of its fields.
    choices: &'static [&'static str],
    /// The time by which the check fails, in seconds.
    until_s: u64,
}

const ORDER: &str = "run: 'lock book x; ask price book; write below 1000; ask send'";

/// Clients that begin each request as soon as the last has ended saturate a lab.
const REQUESTS: [&str; 3] =
    ["load: { every: '500ms' }", "load: { every: '40ms' }", "load: { every: '1ms' }"];

/// The end of the load, for two bugs that do no harm while every message carries entries.
const LOAD_ENDS: &[&str] = &["'1s', crash: 'c1'", "'1s', crash: 'c2'", "'1s', crash: 'c3'"];

const SUBJECTS: [Subject; 9] = [
    Subject {
        lab: Lab::Raft,
        config: "clients: 3, election_timeout: ['60ms', '80ms'], heartbeat: '20ms', network: {
                 delay: ['2ms', '4ms'] }, request_timeout: '300ms',",
        loads: REQUESTS,
        cases: &[
            Case {
                check: "liveness",
                bug: "silent_to_old_leader",
                config: "servers: 3, start: { n3: { term: 5 } }, features: { pre_vote: true },",
                choices: &[
                    "'0s', partition: [['n1', 'n2'], ['n3']]",
                    "'10ms', timeout: 'n1'",
                    "'150ms', heal: 'all'",
                ],
                until_s: 4,
            },
            Case {
                check: "leader_stays",
                bug: "heartbeats_ignored",
                config: "servers: 3,",
                choices: LOAD_ENDS,
                until_s: 6,
            },
            Case {
                check: "all_apply",
                bug: "commit_needs_entries",
                config: "servers: 3,",
                choices: LOAD_ENDS,
                until_s: 3,
            },
            Case {
                check: "change_finished",
                bug: "joint_not_left",
                config: "servers: 5, voters: 3, features: { joint_consensus: true, blank_entry:
                         true },",
                choices: &[
                    "'10ms', timeout: 'n1'",
                    "'100ms', reconfigure: 'n1', voters: ['n1', 'n4', 'n5']",
                    "'106ms', crash: 'n1'",
                    "'400ms', restart: 'n1'",
                ],
                until_s: 4,
            },
            Case {
                check: "requests_answered",
                bug: "one_read_waits",
                config: "servers: 3, features: { reads: 'read_index' },",
                choices: &[],
                until_s: 4,
            },
            Case {
                check: "majority_suffices",
                bug: "waits_for_all",
                config: "servers: 3,",
                choices: &["'10ms', timeout: 'n1'", "'500ms', crash: 'n3'"],
                until_s: 5,
            },
        ],
    },
    Subject {
        lab: Lab::Locks,
        config: "servers: 3, clients: 6, election_timeout: ['1s', '2s'], request_timeout: '100ms',",
        loads: [
            "load: { every: '500ms' }",
            "load: { every: '40ms' }",
            "load: { every: '1ms' }, disk: { sync: ['20ms', '20ms'] }",
        ],
        cases: &[
            Case {
                check: "deadlock_broken",
                bug: "blind_to_queues",
                config: "resources: ['orders', 'stock'],",
                choices: &[
                    "'20ms', timeout: 'n1'",
                    "'30ms', client: 'c1', run: 'lock orders s; work 2s; lock stock x'",
                    "'30ms', client: 'c3', run: 'lock stock x; work 1500ms; lock orders s'",
                    "'600ms', client: 'c2', run: 'lock orders x'",
                ],
                until_s: 8,
            },
            Case {
                check: "clients_agree",
                bug: "grant_told_once",
                config: "resources: ['stock'], features: { lease: 600 },",
                choices: &[
                    "'20ms', timeout: 'n1'",
                    "'30ms', client: 'c1', run: 'lock stock x; work 300ms'",
                    "'60ms', client: 'c2', run: 'lock stock x; write'",
                    "'350ms', cut: ['n1', 'c2'], one_way: true",
                    "'700ms', heal: 'all'",
                ],
                until_s: 5,
            },
            Case {
                check: "dead_freed",
                bug: "office_without_leases",
                config: "resources: ['stock'], features: { lease: 2000 },",
                choices: &[
                    "'20ms', timeout: 'n1'",
                    "'30ms', client: 'c1', run: 'lock stock x; work 5s'",
                    "'400ms', crash: 'c1'",
                    "'1200ms', transfer: 'n1', to: 'n2'",
                ],
                until_s: 14,
            },
            Case {
                check: "session_kept",
                bug: "renew_too_late",
                config: "resources: ['stock', 'orders', 'audit'], features: { lease: 2000 },",
                choices: &[
                    "'20ms', timeout: 'n1'",
                    "'30ms', client: 'c1', run: 'lock stock x; work 3s; repeat after 10ms'",
                ],
                until_s: 15,
            },
        ],
    },
    Subject {
        lab: Lab::Cache,
        config: "",
        loads: [
            "workload: { pattern: 'uniform', writes_percent: 50, think: '200ms' }",
            "workload: { pattern: 'uniform', writes_percent: 50, think: '20ms' }",
            "workload: { pattern: 'uniform', writes_percent: 50, think: '1ms' }",
        ],
        cases: &[
            Case {
                check: "answered",
                bug: "forward_unanswered",
                config: "caches: 3, lines: 2, features: { capacity: 1 }, network: { delay:
                         ['5ms', '20ms'] },",
                choices: &[],
                until_s: 3,
            },
            Case {
                check: "dead_given_up",
                bug: "lease_never_over",
                config: "caches: 3, lines: 2, features: { cache_lease: 100 },",
                choices: &["'1s', client: 'n1', write: ['x', 7]", "'1100ms', crash: 'n1'"],
                until_s: 5,
            },
        ],
    },
    Subject {
        lab: Lab::Queue,
        config: "producers: 2, request_timeout: '1s', features: { put_window: 10, service_time:
                 '10ms', visibility: 200, grace: 200, credit: 3 },",
        loads: [
            "load: { every: '500ms', groups: 0 }",
            "load: { every: '40ms', groups: 0 }",
            "load: { every: '8ms', groups: 0 }",
        ],
        cases: &[
            Case {
                check: "delivered_again",
                bug: "never_reclaimed",
                config: "brokers: 2, work: '2ms',",
                choices: &[
                    "'10ms', client: 'p1', put: 'slow', work: '2s'",
                    "'150ms', crash: 'c1'",
                    "'150ms', crash: 'c2'",
                    "'1s', restart: 'c1'",
                    "'1s', restart: 'c2'",
                ],
                until_s: 9,
            },
            Case {
                check: "delivered_again",
                bug: "stranded",
                config: "brokers: 2, consumers: 1, work: '2ms',",
                choices: &[
                    "'1ms', client: 'c1', leave: true",
                    "'2s', crash: 'n1'",
                    "'3s', client: 'c1', join: true",
                ],
                until_s: 9,
            },
            Case {
                check: "in_place",
                bug: "never_given_back",
                config: "brokers: 3, members: 2, consumers: 0,",
                choices: &["'2s', client: 'keeper', add: 'n3'"],
                until_s: 8,
            },
            Case {
                check: "clients_answered",
                bug: "done_said_once",
                config: "brokers: 2, consumers: 1, work: '2ms',",
                choices: &[
                    "'10ms', client: 'p1', put: 'slow', work: '150ms'",
                    "'150ms', cut: ['n1', 'c1'], one_way: true",
                    "'150ms', cut: ['n2', 'c1'], one_way: true",
                    "'600ms', heal: 'all'",
                ],
                until_s: 8,
            },
        ],
    },
    Subject {
        lab: Lab::Detectors,
        config: "nodes: 2, network: { delay: ['5ms', '5ms'], transport: 'datagrams' },",
        loads: REQUESTS,
        cases: &[
            Case {
                check: "down_found",
                bug: "waits_for_second_beat",
                config: "features: { swim: false },",
                choices: &["'60ms', crash: 'n2'"],
                until_s: 2,
            },
            Case {
                check: "living_trusted",
                bug: "silent_to_failed",
                config: "features: { heartbeats: false, period: 50, ping_timeout: 25, full_sync:
                         200, forget: 0 },",
                choices: &["'500ms', pause: 'n2'", "'1s', resume: 'n2'"],
                until_s: 4,
            },
            Case {
                check: "one_view",
                bug: "restart_unheard",
                config: "features: { heartbeats: false, period: 50, ping_timeout: 25, full_sync:
                         200, forget: 0 },",
                choices: &[
                    "'500ms', pause: 'n2'",
                    "'600ms', resume: 'n2'",
                    "'1015ms', crash: 'n2'",
                    "'1025ms', restart: 'n2'",
                ],
                until_s: 4,
            },
        ],
    },
    Subject {
        lab: Lab::System,
        config: "pieces: { book: 1000 },",
        loads: ["load: { every: '1s' }", "load: { every: '100ms' }", "features: { rush: true }"],
        cases: &[
            Case {
                check: "sold_is_shipped",
                bug: "send_not_awaited",
                config: "",
                choices: &[
                    "'0s', set: 'service_time', to: '200ms'",
                    "'500ms', client: 'c1', ORDER",
                    "'500ms', client: 'c1', ORDER",
                    "'900ms', crash: 'c1'",
                    "'1s', set: 'service_time', to: '0ms'",
                    "'1s', restart: 'c1'",
                ],
                until_s: 7,
            },
            Case {
                check: "shipped_in_time",
                bug: "home_never_moves",
                config: "",
                choices: &["'700ms', crash: 'n2'"],
                until_s: 9,
            },
            Case {
                check: "shop_recovers",
                bug: "till_not_restarted",
                config: "",
                choices: &["'1100ms', crash: 'c1'", "'1200ms', restart: 'c1'"],
                until_s: 33,
            },
        ],
    },
    Subject {
        lab: Lab::Paxos,
        config: "",
        loads: REQUESTS,
        cases: &[Case {
            check: "progress",
            bug: "votes_counted_by_value",
            config: "servers: 3, clients: 3, log: true,",
            choices: &["'2s', crash: 'n1'"],
            until_s: 6,
        }],
    },
    Subject {
        lab: Lab::Pbft,
        config: "",
        loads: REQUESTS,
        cases: &[Case {
            check: "requests_served",
            bug: "view_change_sent_once",
            config: "view_timeout: '130ms', resend_interval: '60ms', request_timeout: '5s',
                         network: { delay: ['10ms', '10ms'] }, disk: { sync: [0, 0] },",
            choices: &[
                "'1s', crash: 'n1'",
                "'1s', partition: [['n2'], ['n3'], ['n4']]",
                "'2500ms', heal: 'all'",
            ],
            until_s: 7,
        }],
    },
    Subject {
        lab: Lab::Quorums,
        config: "",
        loads: REQUESTS,
        cases: &[
            Case {
                check: "replicas_converge",
                bug: "equal_value_skipped",
                config: "clients: 2, replica_timeout: '100ms', features: { anti_entropy: '150ms'
                         },",
                choices: &[
                    "'10ms', client: 'c1', put: ['own', 'A']",
                    "'300ms', crash: 'n3'",
                    "'320ms', client: 'c1', put: ['own', 'B']",
                    "'320ms', client: 'c1', put: ['own', 'A']",
                    "'1s', restart: 'n3'",
                ],
                until_s: 5,
            },
            Case {
                check: "quorum_answers",
                bug: "write_back_insists",
                config: "clients: 1, replica_timeout: '400ms', request_timeout: '9s', features:
                         { anti_entropy: 0 },",
                choices: &[
                    "'0s', crash: 'n2'",
                    "'0s', client: 'c1', connect: 'n1'",
                    "'0s', client: 'c1', put: ['own', 'A']",
                    "'1s', crash: 'c1'",
                    "'2s', network: { delay: ['100ms', '100ms'] }, on: ['n1', 'n2']",
                    "'2s', network: { delay: ['150ms', '150ms'] }, on: ['n1', 'n3']",
                    "'2s', restart: 'n2'",
                    "'2s', restart: 'c1'",
                    "'2s', client: 'c1', connect: 'n1'",
                    "'2s', client: 'c1', get: 'own'",
                    "'2260ms', crash: 'n2'",
                ],
                until_s: 7,
            },
        ],
    },
];

/// Plays a case under a load until its check fails, or to its end.
fn run(subject: &Subject, case: &Case, load: &str, is_planted: bool) -> Session {
    let choices = case.choices.iter().map(|choice| format!("{{ at: {choice} }},"));
    let choices = choices.collect::<String>().replace("ORDER", ORDER);
    let bugs = if is_planted { format!("'{}'", case.bug) } else { String::new() };
    let (lab, shared, own) = (subject.lab.name(), subject.config, case.config);
    let file = format!(
        "{{ lockstep: 1, lab: '{lab}', until: '{}s', choices: [{choices}],
            config: {{ {shared} {own} {load}, bugs: [{bugs}] }} }}",
        case.until_s
    );
    let scenario = Scenario::from_json(&file).unwrap_or_else(|it| panic!("{it} in {file}"));
    let mut session = scenario.open();
    for second in 1..=case.until_s {
        session.go(Goal::Moment(Moment::after(second * SECOND_US)));
        if verdict(&session, case.check) == "fails" {
            break;
        }
    }
    session
}

/// Lists the cases and loads in which the check's verdict is not `expected`.
fn exceptions(is_planted: bool, expected: &str) -> Vec<String> {
    let mut found = Vec::new();
    for subject in &SUBJECTS {
        for (case, load) in subject.cases.iter().flat_map(|it| subject.loads.map(|load| (it, load)))
        {
            let verdict = verdict(&run(subject, case, load, is_planted), case.check);
            found.extend((verdict != expected).then(|| format!("{}, {load}: {verdict}", case.bug)));
        }
    }
    found
}

#[test]
fn each_progress_check_of_a_lab_with_a_load_has_a_case() {
    for lab in Lab::with_protocol().filter(|lab| *lab != Lab::Example) {
        let config = "config: { load: { every: '1s' } }";
        let file = format!("{{ lockstep: 1, lab: '{}', {config} }}", lab.name());
        let subject = SUBJECTS.iter().find(|subject| subject.lab == lab);
        let Some(Subject { cases, .. }) = subject else {
            assert!(Scenario::from_json(&file).is_err(), "{lab:?} has a load");
            continue;
        };
        let is_own = |check: &Check| check.kind() == Kind::Within && check.lab() == lab;
        for check in lab.all_checks().filter(is_own) {
            assert!(cases.iter().any(|case| case.check == check.name()), "{}", check.name());
        }
    }
}

#[test]
fn the_heaviest_load_of_the_queue_saturates_a_broker() {
    let queue = SUBJECTS.iter().find(|subject| subject.lab == Lab::Queue).unwrap();
    let is_saturated = |load| {
        let config = queue.config;
        let file = format!(
            "{{ lockstep: 1, lab: 'queue', until: '3s',
                config: {{ {config} {load}, work: '2ms' }} }}"
        );
        let rates = played(&file).view(0).queue().unwrap().rates.clone();
        (0..3).any(|broker| rates.busy_percent(NodeId(broker)) == 100)
    };
    assert_eq!(queue.loads.map(is_saturated), [false, false, true]);
}

#[test]
fn each_progress_check_catches_its_bug_under_every_load() {
    assert_eq!(exceptions(true, "fails"), [""; 0]);
}

mod long {
    use super::*;

    #[test]
    fn each_progress_check_holds_under_every_load_without_its_bug() {
        assert_eq!(exceptions(false, "holds"), [""; 0]);
    }
}
