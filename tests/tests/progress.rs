//! Progress verdicts mean the same in every lab: a run with overdue work never holds, and a
//! protocol is judged during the faults that it tolerates.

use lockstep_core::check::{Check, Kind, Verdict};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{Choice, Lab, Session};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Scenario, event_json, result_json};
use lockstep_core::sim::disk::DiskSpeed;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};
use lockstep_test_kit::sample;
use serde_json::Value;

/// Lists the progress checks that hold.
fn holding(session: &Session) -> Vec<&'static str> {
    let reports = session.checks().into_iter().filter(|it| it.verdict == Verdict::Holds);
    let checks = reports.map(|report| report.check).filter(|check| check.kind() == Kind::Within);
    checks.map(Check::name).collect()
}

fn pass(session: &mut Session, duration_us: u64) {
    session.go(Goal::Moment(Moment::after(session.moment().time_us + duration_us)));
}

pub(crate) fn played(file: &str) -> Session {
    let scenario = Scenario::from_json(file).expect("a scenario");
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

/// Returns a check's verdict, or the broken assumption if it is void.
pub(crate) fn verdict(session: &Session, check: &str) -> &'static str {
    let report = session.checks().into_iter().find(|it| it.check.name() == check).expect(check);
    assert_eq!(session.answer(&format!("check {check}")), report.verdict.name());
    report.verdict.assumption().map_or(report.verdict.name(), |assumption| assumption.name())
}

#[test]
fn no_lab_holds_once_its_clients_are_cut_off_for_good() {
    for lab in Lab::ALL {
        // The lab's first story with requests, without its faults. Paxos needs one with a log.
        let stories = Story::of_lab(lab);
        let scenarios = stories.map(Story::scenario).filter_map(|mut scenario| {
            scenario.choices.retain(|(_, choice)| matches!(choice, Choice::Operate { .. }));
            (!scenario.choices.is_empty()).then_some(scenario)
        });
        let Some(mut scenario) = scenarios.min_by_key(|it| !it.config.asks_store()) else {
            continue;
        };
        (scenario.cursor, scenario.branches) = (None, Vec::new());
        let mut session = scenario.open();
        pass(&mut session, 20 * SECOND_US);
        let before = holding(&session);
        if before.is_empty() {
            assert!(matches!(lab, Lab::Generals | Lab::Detectors), "{lab:?} serves no request");
            continue;
        }

        // Each request gets a moment to begin, so that it leaves work behind.
        for (_, request) in &scenario.choices {
            session.act(request.clone());
        }
        pass(&mut session, if lab == Lab::Commit { 100_000 } else { 0 });
        let nodes = || (0..session.names().count()).map(NodeId);
        let pairs: Vec<_> = nodes().flat_map(|from| nodes().map(move |to| (from, to))).collect();
        for (from, to) in pairs.into_iter().filter(|(from, to)| from < to) {
            session.act(Choice::Cut { from, to, both_ways: true });
        }
        pass(&mut session, 120 * SECOND_US);
        assert_eq!(holding(&session), [""; 0], "{lab:?}, where {before:?} held");
    }
}

/// Describes the requests for which running nodes wait, as the lab's result records them. A place
/// in a lock's queue is an answer.
fn waiting(session: &Session) -> Vec<String> {
    let state = &result_json(session)["state"];
    let list = |value: &Value| value.as_array().cloned().unwrap_or_default();
    let running = |nodes: &Value| {
        list(nodes).into_iter().filter(|node| node["up"] == true && node["paused"] == false)
    };
    let describe = |node: Value, fields: &[&str]| {
        let values = fields.iter().map(|field| node[field].to_string());
        (!node[fields[0]].is_null())
            .then(|| format!("{}: {}", node["name"], values.collect::<String>()))
    };
    let locks = &state["locks"];
    let queued: Vec<Value> =
        list(&locks["resources"]).iter().flat_map(|it| list(&it["queue"])).collect();
    let clients = running(&locks["clients"])
        .filter(|client| queued.iter().all(|place| place["client"] != client["name"]))
        .filter_map(|client| describe(client, &["waits", "transaction", "attempt"]));
    let caches = running(&state["cache"]["caches"]).filter_map(|it| describe(it, &["operation"]));
    let producers = running(&state["queue"]["producers"])
        .filter_map(|producer| Some(producer["putting"][0].as_str()?.to_owned()));
    let servers = (1..=session.config().servers).filter(|_| session.config().lab() == Lab::Commit);
    let doubters = servers.map(|number| format!("state n{number}"));
    let doubters = doubters.filter(|query| session.answer(query) == "prepared");
    clients.chain(caches).chain(producers).chain(doubters).collect()
}

/// The trace events with which the labs' clients end a request.
const ENDINGS: [&str; 4] =
    ["transaction_ended", "operation_finished", "message_stored", "client_told"];

/// Labs with two clients: the lab, the letter of its clients, a request, and the checks about it.
const TWO_CLIENTS: [(&str, &str, &str, &[&str]); 5] = [
    ("lab: 'locks'", "c", "run: 'lock stock s; read'", &["clients_agree"]),
    ("lab: 'cache', config: { caches: 2 }", "n", "write: ['x', 1]", &["answered"]),
    ("lab: 'queue', config: { producers: 2 }", "p", "put: 'job'", &["clients_answered"]),
    (
        "lab: 'commit', config: { clients: 2 }",
        "c",
        "spread: { from: 'n1', amount: 2 }",
        &["commits_unhindered"],
    ),
    (
        "lab: 'system', config: { shops: 2, pieces: { book: 99, pen: 99 } }",
        "c",
        "run: 'lock ITEM x; ask price ITEM; write below 99; ask send'",
        &["shipped_in_time", "sold_is_shipped", "shop_recovers"],
    ),
];

/// Tells whether `client` has recorded the end of a request in the second half of the run.
fn is_served_lately(session: &Session, client: &str) -> bool {
    let (names, half_us) = (session.names(), session.moment().time_us / 2);
    let mut earlier = session.clone();
    earlier.go(Goal::Moment(Moment::after(half_us)));
    let events = session.events(earlier.steps(), session.steps()).into_iter();
    let own = events.filter(|event| names.name(event.node).to_string() == client);
    let mut kinds = own.map(|event| event_json(&event, names)["note"].clone());
    kinds.any(|kind| ENDINGS.iter().any(|ending| kind == *ending))
}

#[test]
fn detectors_do_not_hold_while_a_partition_keeps_their_opinions_wrong() {
    let split = "{ at: '30s', partition: [['n1'], ['n2', 'n3']] }";
    let run = |choices: &str| {
        played(&format!(
            "{{ lockstep: 1, lab: 'detectors', until: '90s', choices: [{choices}],
                config: {{ nodes: 3, features: {{ swim: true }} }} }}"
        ))
    };
    let (lasting, healed) = (run(split), run(&format!("{split}, {{ at: '50s', heal: 'all' }}")));
    assert_eq!(verdict(&lasting, "living_trusted"), "nodes_failed");
    assert_eq!(verdict(&lasting, "down_found"), "nodes_failed");
    assert_eq!(verdict(&healed, "living_trusted"), "holds");
}

#[test]
fn a_message_is_not_in_place_while_its_brokers_cannot_reach_each_other() {
    let run = |fault: &str| {
        played(&format!(
            "{{ lockstep: 1, lab: 'queue', until: '90s', config: {{ consumers: 1 }}, choices: [
                {{ at: '1s', crash: 'c1' }}, {{ at: '2s', client: 'p1', put: 'a' }},
                {{ at: '30s', crash: 'n3' }}, {fault}] }}"
        ))
    };
    assert_eq!(verdict(&run(""), "in_place"), "holds");
    assert_eq!(verdict(&run("{ at: '30s', cut: ['n1', 'n2'] }"), "in_place"), "nodes_failed");
}

/// The replicated labs, each with its configuration and its check during a tolerated fault.
const REPLICATED: [(&str, &str, &str); 3] = [
    ("raft", "'servers': 3", "majority_suffices"),
    ("paxos", "'servers': 3, 'log': true", "progress"),
    ("pbft", "'servers': 4", "requests_served"),
];

fn under_load(lab: &str, config: &str, choices: &str) -> Session {
    played(&format!(
        "{{ lockstep: 1, lab: '{lab}', until: '40s', choices: [{choices}],
            config: {{ {config}, load: {{ every: '300ms' }} }} }}"
    ))
}

#[test]
fn a_stopped_minority_is_tolerated_and_a_stopped_majority_is_named() {
    let faults = [
        ("{ at: '2s', disk: 'NODE', sync: 'hung' }", "disks_slow"),
        ("{ at: '2s', pause: 'NODE' }", "nodes_failed"),
        ("{ at: '2s', crash: 'NODE' }", "too_many_faults"),
    ];
    for (lab, config, check) in REPLICATED {
        for (fault, cause) in faults {
            for node in ["n1", "n2", "n3"] {
                let session = under_load(lab, config, &fault.replace("NODE", node));
                assert_eq!(verdict(&session, check), "holds", "{lab}: {fault} of {node}");
            }
            let two = ["n1", "n2"].map(|node| fault.replace("NODE", node)).join(",");
            let session = under_load(lab, config, &two);
            assert_eq!(verdict(&session, check), cause, "{lab}: two of {fault}");
            assert_eq!(holding(&session), [""; 0], "{lab}: two of {fault}");
        }
    }
}

#[test]
fn a_leader_that_waits_for_all_fails_while_a_follower_is_stopped() {
    for fault in
        [Choice::Pause(NodeId(2)), Choice::Disk { node: NodeId(2), speed: DiskSpeed::Hung }]
    {
        let mut session = played(
            "{ lockstep: 1, lab: 'raft', until: '2s', choices: [{ at: '0ms', timeout: 'n1' }],
               config: { servers: 3, bugs: ['waits_for_all'], load: { every: '100ms' } } }",
        );
        session.act(fault.clone());
        pass(&mut session, 60 * SECOND_US);
        assert_eq!(verdict(&session, "majority_suffices"), "fails", "{fault:?}");
    }
}

#[test]
fn paxos_fails_if_a_bug_stops_it_while_the_old_leaders_disk_hangs() {
    let config = "servers: 3, log: true, bugs: ['votes_counted_by_value']";
    assert_eq!(verdict(&under_load("paxos", config, ""), "progress"), "holds");
    let hung = under_load("paxos", config, "{ at: '2s', disk: 'n1', sync: 'hung' }");
    assert_eq!(verdict(&hung, "progress"), "fails");
}

#[test]
fn pbft_does_not_hold_while_impatient_clients_go_unanswered() {
    let faults = "{ at: '1s', crash: 'n1' }, { at: '1s', partition: [['n2'], ['n3'], ['n4']] },
                  { at: '4s', heal: 'all' }";
    let session =
        under_load("pbft", "view_timeout: '700ms', bugs: ['view_change_sent_once']", faults);
    assert_eq!(verdict(&session, "requests_served"), "clients_impatient");
}

#[test]
fn participants_in_doubt_name_the_disks_that_keep_them_there() {
    let transfer =
        |at| format!("{{ at: '{at}', client: 'c1', spread: {{ from: 'n1', amount: 30 }} }}");
    let (first, second) = (transfer("10ms"), transfer("1010ms"));
    let hung = played(&format!(
        "{{ lockstep: 1, lab: 'commit', until: '60s',
            choices: [{first}, {{ at: '1s', disk: 'coordinator', sync: 'hung' }}, {second}] }}"
    ));
    assert_eq!(verdict(&hung, "doubt_resolved"), "disks_slow");
    let slow = played(&format!(
        "{{ lockstep: 1, lab: 'commit', until: '60s', choices: [{first}],
            config: {{ protocol: 'replicated', disk: {{ sync: ['600ms', '600ms'] }} }} }}"
    ));
    assert_eq!(verdict(&slow, "doubt_resolved"), "disks_slow");
}

#[test]
fn a_check_holds_again_once_the_fault_has_ended_and_the_clients_are_served() {
    for (lab, config, _) in REPLICATED {
        let faults = "{ at: '2s', pause: 'n1' }, { at: '2s', pause: 'n2' },
                      { at: '20s', resume: 'n1' }, { at: '20s', resume: 'n2' }";
        assert!(!holding(&under_load(lab, config, faults)).is_empty(), "{lab}");
    }
}

#[test]
fn a_cache_that_waits_for_a_paused_home_is_not_served_though_a_dead_one_was_given_up() {
    let session = played(
        "{ lockstep: 1, lab: 'cache', until: '20s',
           config: { caches: 3, features: { cache_lease: 200 },
                     workload: { pattern: 'uniform', think: '100ms' } },
           choices: [{ at: '2s', crash: 'n3' }, { at: '8s', pause: 'h1' }] }",
    );
    assert_eq!(verdict(&session, "dead_given_up"), "nodes_failed");
}

#[test]
fn a_sold_order_that_became_a_dead_letter_is_not_shipped() {
    let order = "client: 'c1', run: 'lock book x; ask price book; write below 10; ask send'";
    let session = played(&format!(
        "{{ lockstep: 1, lab: 'system', until: '60s', choices: [
            {{ at: '1s', {order} }}, {{ at: '10s', crash: 'post' }}, {{ at: '11s', {order} }}] }}"
    ));
    assert_eq!(verdict(&session, "sold_is_shipped"), "dead_letter");
}

#[test]
fn raft_does_not_hold_after_a_long_time_of_failed_elections() {
    let session = played(include_str!("../cases/answers/raft-leaderless-for-long.json"));
    assert_eq!(verdict(&session, "liveness"), "network_slow");
    assert_eq!(holding(&session), [""; 0]);
}

#[test]
fn a_cluster_that_keeps_its_leader_holds_under_a_fault_that_is_not_judged() {
    for fault in ["cut: ['n2', 'n3'], one_way: true", "network: { loss: 0.02 }"] {
        let session = played(&format!(
            "{{ lockstep: 1, lab: 'raft', until: '30s', config: {{ servers: 3 }},
                choices: [{{ at: '0ms', timeout: 'n1' }}, {{ at: '5s', {fault} }}] }}"
        ));
        assert_eq!(verdict(&session, "liveness"), "holds", "{fault}");
    }
}

#[test]
fn an_answer_under_a_fault_that_is_not_judged_shows_that_the_service_is_there() {
    let run = |request: &str| {
        played(&format!(
            "{{ lockstep: 1, lab: 'pbft', until: '60s', choices: [
                {{ at: '1s', client: 'c1', put: ['x', 'A'] }},
                {{ at: '5s', cut: ['n3', 'n4'], one_way: true }}, {request}] }}"
        ))
    };
    assert_eq!(verdict(&run(""), "requests_served"), "nodes_failed");
    assert_eq!(verdict(&run("{ at: '6s', client: 'c1', get: 'x' }"), "requests_served"), "holds");
}

mod long {
    use super::*;

    #[test]
    fn verdicts_agree_with_the_records_of_the_stores_clients() {
        for lab in [Lab::Raft, Lab::Paxos, Lab::Pbft, Lab::Quorums] {
            let mut stuck_runs = 0;
            let trials =
                (0..).map(|seed| draw(seed, RandomOptions { lab, wild: false, bug: None }).trial);
            for (index, mut trial) in (0..30).zip(trials.filter(|it| it.config.asks_store())) {
                // A short sample goes on until a run is stuck.
                if index >= sample::runs(30) && stuck_runs > 0 {
                    break;
                }
                // The first half of a random run's faults, which then stay.
                trial.choices.truncate(trial.choices.len() / 2);
                trial.config.load_us = Some(SECOND_US / 10);
                let seed = trial.seed;
                let mut session = Session::open(&trial.config, trial.seed, trial.choices);
                pass(&mut session, 40 * SECOND_US);
                let since_us = 10 * SECOND_US;
                let mut recent = session.operations();
                recent.retain(|operation| operation.invoked_us > since_us);
                let is_unserved = |client| {
                    let own = recent.iter().filter(|operation| operation.client == client);
                    let waits = own.map(|it| {
                        let ended_us = it.completed_us.unwrap_or(session.moment().time_us);
                        (it.outcome != OutcomeView::Ok).then_some(ended_us - it.invoked_us)
                    });
                    waits.sum::<Option<u64>>().is_some_and(|waited_us| waited_us > 15 * SECOND_US)
                };
                if recent.iter().any(|operation| is_unserved(operation.client)) {
                    stuck_runs += 1;
                    assert_eq!(holding(&session), [""; 0], "{lab:?}, seed {seed}");
                }
            }
            assert!(stuck_runs > 0, "{lab:?} was never stuck");
        }
    }

    #[test]
    fn verdicts_agree_with_the_records_of_the_other_labs_clients() {
        for lab in [Lab::Locks, Lab::Cache, Lab::Queue, Lab::Commit] {
            let mut stuck_runs = 0;
            for seed in 0..20 {
                // A short sample goes on until a run is stuck.
                if seed >= sample::runs(20) && stuck_runs > 0 {
                    break;
                }
                let mut trial = draw(seed, RandomOptions { lab, wild: false, bug: None }).trial;
                // All requests of a random run, and the first half of its faults. Then one node is
                // cut off for good.
                let later = trial.choices.split_off(trial.choices.len() / 2).into_iter();
                let middle = trial.choices.last().map_or(Moment::START, |(at, _)| *at);
                let count = trial.config.names().count();
                let is_alone = |node: &NodeId| u64::from(node.0) == seed % u64::from(count);
                let (alone, others) = (0..count).map(NodeId).partition(is_alone);
                trial.choices.push((middle, Choice::Partition(vec![alone, others])));
                trial.choices.extend(later.filter(|(_, it)| matches!(it, Choice::Operate { .. })));
                let last_us = trial.choices.last().map_or(0, |(at, _)| at.time_us);
                let mut session = Session::open(&trial.config, trial.seed, trial.choices);
                pass(&mut session, last_us + SECOND_US);
                let before = waiting(&session);
                if before.is_empty() {
                    continue;
                }
                pass(&mut session, 60 * SECOND_US);
                if let Some(stuck) = waiting(&session).iter().find(|it| before.contains(it)) {
                    stuck_runs += 1;
                    // The lock table and its cluster may serve others while one client is cut off.
                    let mut held = holding(&session);
                    held.retain(|name| !matches!(Check::named(name), Some(Check::Raft(_))));
                    held.retain(|name| *name != "deadlock_broken");
                    assert_eq!(held, [""; 0], "{lab:?}, seed {seed}, {stuck}");
                }
            }
            assert!(stuck_runs > 0, "{lab:?} was never stuck");
        }
    }

    #[test]
    fn no_check_holds_while_one_client_waits_and_the_other_is_served() {
        for (lab, letter, request, checks) in TWO_CLIENTS {
            let requests = (0..24).map(|index| {
                let (number, request) =
                    (1 + index % 2, request.replace("ITEM", ["book", "pen"][index % 2]));
                format!(
                    "{{ at: '{}ms', client: '{letter}{number}', {request} }},",
                    1_000 + 1_500 * index
                )
            });
            let (requests, client) = (Vec::from_iter(requests), format!("{letter}2"));
            let (early, late) = (requests[..7].concat(), requests[7..].concat());
            let run = |faults: &str| {
                played(&format!(
                    "{{ lockstep: 1, {lab}, until: '37s', choices: [{early}{faults}{late}] }}"
                ))
            };
            let healthy = run("");
            assert!(is_served_lately(&healthy, &client), "{lab}");
            assert!(checks.iter().all(|check| holding(&healthy).contains(check)), "{lab}");

            // The client loses its link to each kind of node in turn.
            let others = healthy.names().nodes().map(|(_, name)| name.to_string());
            let others = Vec::from_iter(others.filter(|name| *name != client));
            let mut stuck_runs = 0;
            for peers in others.chunk_by(|one, next| one[..1] == next[..1]) {
                for fault in ["cut:", "network: { loss: 1 }, on:"] {
                    let choice = |peer| format!("{{ at: '11s', {fault} ['{client}', '{peer}'] }},");
                    let session = run(&peers.iter().map(choice).collect::<String>());
                    if !is_served_lately(&session, &client) {
                        stuck_runs += 1;
                        let held = holding(&session);
                        assert!(
                            checks.iter().all(|it| !held.contains(it)),
                            "{lab}, {fault} {peers:?}: {held:?}"
                        );
                    }
                }
            }
            assert!(stuck_runs > 0, "{lab} was never stuck");
        }
    }
}
