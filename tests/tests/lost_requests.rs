//! No check holds over lost requests or a lasting deadlock, however often the run is disturbed.

use lockstep_core::check::Check;
use lockstep_core::lab::Choice;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::goal::{GoalLine, evaluate};
use lockstep_core::scenario::{Expectations, Expected, Origin, Scenario};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::progress::{played, verdict};

/// Four clients under load. The bug loses a read that arrives while another waits.
const READERS: &str = "clients: 4, load: { every: '40ms' }, features: { reads: 'read_index' }";
const BUG: &str = "bugs: ['one_read_waits']";

/// Builds a run in which n1 leads. Each choice is its time in milliseconds, and its other fields.
fn run(lab: &str, until_ms: u64, config: &str, choices: &[(u64, String)]) -> String {
    let choices = choices.iter().map(|(at_ms, rest)| format!("{{ at: '{at_ms}ms', {rest} }},"));
    let first = if lab == "raft" { "{ at: '1ms', timeout: 'n1' }," } else { "" };
    format!(
        "{{ lockstep: 1, lab: '{lab}', until: '{until_ms}ms', config: {{ {config} }},
            choices: [{first} {}] }}",
        choices.collect::<String>()
    )
}

/// Lists two choices that repeat until 12 s, the second `length_ms` after the first.
fn repeated([first, second]: [&str; 2], length_ms: u64, every_ms: usize) -> Vec<(u64, String)> {
    let starts_ms = (1_500..12_000).step_by(every_ms);
    starts_ms
        .flat_map(|at_ms| [(at_ms, first.into()), (at_ms + length_ms, second.into())])
        .collect()
}

/// The bug loses reads, and a follower pauses for 5 ms every 1.5 s.
fn briefly_paused() -> String {
    let pauses = repeated(["pause: 'n2'", "resume: 'n2'"], 5, 1_500);
    run("raft", 12_000, &format!("{READERS}, {BUG}"), &pauses)
}

#[test]
fn no_frequent_intervention_hides_lost_reads_or_blames_a_sound_cluster() {
    for (pair, length_ms, every_ms) in [
        (["pause: 'n2'", "resume: 'n2'"], 5, 1_500),
        (["pause: 'n2'", "resume: 'n2'"], 100, 700),
        (["pause: 'n1'", "resume: 'n1'"], 5, 300),
        (["pause: 'c1'", "resume: 'c1'"], 100, 1_000),
        (["cut: ['n2', 'n3']", "heal: 'all'"], 5, 1_500),
        (["crash: 'n5'", "restart: 'n5'"], 5, 1_000),
        (["set: 'pre_vote', to: true", "set: 'pre_vote', to: false"], 5, 1_000),
    ] {
        let choices = repeated(pair, length_ms, every_ms);
        let answered = |config: &str| {
            verdict(&played(&run("raft", 12_000, config, &choices)), "requests_answered")
        };
        assert_eq!(answered(READERS), "holds", "{pair:?}");
        assert_ne!(answered(&format!("{READERS}, {BUG}")), "holds", "{pair:?}");
    }
}

#[test]
fn a_brief_pause_never_explains_a_lost_read_and_a_long_one_does_for_a_while() {
    let answered = |bug: &str, pause_ms: u64, until_ms| {
        let choices = [
            (1_000, "client: 'c1', put: ['x', '1']"),
            (2_000, "client: 'c1', get: 'x'"),
            (2_000, "client: 'c2', get: 'x'"),
            (2_100, "pause: 'n2'"),
            (2_100 + pause_ms, "resume: 'n2'"),
        ];
        let config = format!("clients: 2, features: {{ reads: 'read_index' }}, {bug}");
        let choices = choices.map(|(at_ms, rest)| (at_ms, rest.to_owned()));
        verdict(&played(&run("raft", until_ms, &config, &choices)), "requests_answered")
    };
    assert_eq!([answered("", 5, 4_000), answered("", 100, 4_000)], ["holds"; 2]);
    assert_eq!([answered(BUG, 5, 4_000), answered(BUG, 5, 30_000)], ["not reached"; 2]);
    assert_eq!([answered(BUG, 100, 4_000), answered(BUG, 100, 30_000)], ["nodes_failed", "holds"]);
}

#[test]
fn a_member_that_stays_away_hides_no_lost_reads() {
    for fault in ["pause: 'n5'", "crash: 'n5'"] {
        let verdicts = |config: &str| {
            let session = played(&run("raft", 12_000, config, &[(1_500, fault.to_owned())]));
            ["requests_answered", "majority_suffices"].map(|check| verdict(&session, check))
        };
        assert_eq!(verdicts(READERS), ["holds"; 2], "{fault}");
        assert!(!verdicts(&format!("{READERS}, {BUG}")).contains(&"holds"), "{fault}");
    }
}

#[test]
fn no_lab_of_the_store_holds_while_a_client_loses_requests_between_its_answers() {
    for (lab, config, check) in [
        ("raft", "servers: 3", "requests_answered"),
        ("paxos", "servers: 3, log: true", "progress"),
        ("pbft", "servers: 4", "requests_served"),
        ("quorums", "servers: 3", "quorum_answers"),
    ] {
        let faults = repeated(["network: { loss: 1 }", "network: { loss: 0 }"], 1_200, 3_500);
        let config = format!("{config}, request_timeout: '1s', load: {{ every: '100ms' }}");
        let at = |until_ms| verdict(&played(&run(lab, until_ms, &config, &faults)), check);
        assert_ne!(at(11_000), "holds", "{lab}");
        assert_eq!(at(26_000), "holds", "{lab}");
    }
}

#[test]
fn a_brief_pause_does_not_forget_a_client_that_was_never_served() {
    let story = Story::named("quorums-bug-write-back-insists");
    let answers = |scenario: &Scenario| {
        let mut session = scenario.open();
        for at_us in (500_000..8_000_000).step_by(400_000) {
            for (at_us, choice) in
                [(at_us, Choice::Pause(NodeId(0))), (at_us + 1_000, Choice::Resume(NodeId(0)))]
            {
                session.go(Goal::Moment(Moment::after(at_us)));
                session.act(choice);
            }
        }
        verdict(&session, "quorum_answers")
    };
    let broken = story.unwrap().scenario();
    let sound =
        Scenario::from_json(&broken.to_json().replace("\"write_back_insists\"", "")).unwrap();
    assert_eq!([answers(&sound), answers(&broken)], ["holds", "nodes_failed"]);
}

#[test]
fn frequent_pauses_hide_no_deadlock_once_an_earlier_one_was_broken() {
    let scripts = [
        (500, "c1", "lock orders x; work 100ms; lock stock x"),
        (500, "c2", "lock stock x; work 100ms; lock orders x"),
        // This cycle passes through a waiter, which the bug overlooks.
        (3_000, "c1", "lock orders s; work 200ms; lock stock x"),
        (3_020, "c3", "lock stock x; work 120ms; lock orders s"),
        (3_080, "c2", "lock orders x"),
    ];
    let scripts =
        scripts.map(|(at_ms, client, it)| (at_ms, format!("client: '{client}', run: '{it}'")));
    let pauses = (3_100..20_000).step_by(400);
    let pauses = pauses
        .flat_map(|at_ms| [(at_ms, "pause: 'n2'".into()), (at_ms + 1, "resume: 'n2'".into())]);
    let choices = Vec::from_iter(scripts.into_iter().chain(pauses));
    let broken = |bug: &str, until_ms| {
        let config =
            format!("resources: ['orders', 'stock'], features: {{ detect_every: 300 }}, {bug}");
        verdict(&played(&run("locks", until_ms, &config, &choices)), "deadlock_broken")
    };
    let bug = "bugs: ['blind_to_queues']";
    assert_eq!([broken("", 20_000), broken(bug, 3_000)], ["holds"; 2]);
    assert_eq!(broken(bug, 20_000), "nodes_failed");
}

#[test]
fn frequent_pauses_hide_no_aborts_once_an_earlier_transfer_has_committed() {
    let transfer = |at_ms| (at_ms, "client: 'c1', spread: { from: 'n1', amount: 1 }".to_owned());
    let pauses = repeated(["pause: 'n2'", "resume: 'n2'"], 1, 1_500);
    let later = (1_800..12_000).step_by(1_000).map(transfer);
    let mut choices = Vec::from_iter([transfer(10)].into_iter().chain(pauses).chain(later));
    choices.sort();
    let unhindered = |bug: &str, until_ms| {
        let speeds = "network: { delay: ['60ms', '60ms'] }, disk: { sync: ['10ms', '10ms'] }";
        let session = played(&run("commit", until_ms, &format!("{speeds}, {bug}"), &choices));
        verdict(&session, "commits_unhindered")
    };
    let bug = "bugs: ['vote_deadline_truncated']";
    assert_eq!([unhindered("", 13_000), unhindered(bug, 1_400)], ["holds"; 2]);
    assert_eq!(unhindered(bug, 13_000), "not reached");
}

#[test]
fn a_released_link_and_a_released_hand_in_may_expect_the_check_to_hold() {
    let check = Check::named("requests_answered").unwrap();
    let mut run = Scenario::from_json(&briefly_paused().replacen('{', "{ engine: 8,", 1)).unwrap();
    run.expect = vec![(check, Expected::Holds)];
    let session = played(&briefly_paused());
    let judged = |origin| Expectations::of(&run, origin).compare(&run.expect, &session);
    assert_eq!(
        (judged(Origin::Link).excused, judged(Origin::File).real),
        (vec![check], vec![check])
    );

    let line =
        GoalLine::read("check requests_answered is holds", &run.config, &run.choices).unwrap();
    assert!(evaluate(&run.config, run.seed, &run.choices, run.end(), &[&line]).unwrap()[0].is_met);
}
