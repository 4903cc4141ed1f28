//! Servers that lie: twins in the kernel, in files, links and exercises, and in Raft and Paxos.

use lockstep_core::check::{Assumption, Kind, Verdict};
use lockstep_core::exercise::{Assignment, Attempt, Breach};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::view::message_kind_name;
use lockstep_core::lab::{Choice, EventKind, Session};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::exercise::MoveKind;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

const RAFT: &str = "lab: 'raft', config: { servers: 3, clients: 2 }";
const MULTI_PAXOS: &str = "lab: 'paxos', config: { servers: 3, clients: 2, log: true }";
/// The split of the leader, with a follower and a client on each side.
const SPLIT: &str = "{ at: '200ms', twin: 'n1', sides: [['n2', 'c1'], ['n3', 'c2']] },";
const WRITES: &str = "{ at: '210ms', client: 'c1', put: ['x', '1'] },
    { at: '210ms', client: 'c2', put: ['x', '2'] },";

/// Returns the file of a run of one second in which `n1` becomes the leader.
fn file(lab: &str, choices: &str) -> String {
    let election = "{ at: '1ms', timeout: 'n1' }";
    format!("{{ lockstep: 1, until: '1s', {lab}, choices: [{election}, {choices}] }}")
}

fn scenario(lab: &str, choices: &[&str]) -> Scenario {
    Scenario::from_json(&file(lab, &choices.concat())).expect("the file is valid")
}

fn play(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn played(lab: &str, choices: &[&str]) -> Session {
    play(&scenario(lab, choices))
}

/// Lists the time, in milliseconds, and the kind of each message that `n1` sends to `to`.
fn sent_to(session: &Session, to: &str) -> Vec<(u64, &'static str)> {
    let to = session.names().id(to.parse().expect("a name"));
    let events = session.events(0, session.steps());
    let sent = events.iter().filter_map(|event| match &event.what {
        EventKind::Sent { id, message, .. } if id.from == NodeId(0) && Some(id.to) == to => {
            Some((event.time_us / MILLISECOND_US, message_kind_name(message)))
        }
        _ => None,
    });
    sent.collect()
}

/// Lists the times within `from_ms..to_ms` at which `n1` sends to `to`.
fn times_ms(session: &Session, to: &str, (from_ms, to_ms): (u64, u64)) -> Vec<u64> {
    let times_ms = sent_to(session, to).into_iter().map(|(time_ms, _)| time_ms);
    times_ms.filter(|time_ms| (from_ms..to_ms).contains(time_ms)).collect()
}

fn verdict(session: &Session, check: &str) -> Verdict {
    let mut reports = session.verdicts(BUDGET).into_iter();
    reports.find(|report| report.check.name() == check).expect("the lab has the check").verdict
}

#[test]
fn the_second_copy_inherits_the_timers_and_each_copy_sends_to_its_side() {
    let (honest, split) = (played(RAFT, &[]), played(RAFT, &[SPLIT]));
    for follower in ["n2", "n3"] {
        assert_eq!(sent_to(&split, follower), sent_to(&honest, follower), "{follower}");
    }
    let lopsided = played(RAFT, &["{ at: '200ms', twin: 'n1', sides: [['n2'], ['n2']] }"]);
    let heartbeats = times_ms(&honest, "n2", (200, 300)).len();
    assert!(heartbeats > 0);
    assert_eq!(times_ms(&lopsided, "n2", (200, 300)).len(), 2 * heartbeats, "on both sides");
    assert_eq!(times_ms(&lopsided, "n3", (200, 1_000)), [0; 0], "on neither side");
}

#[test]
fn a_pause_and_a_slow_clock_affect_both_copies() {
    let paused = "{ at: '300ms', pause: 'n1' }, { at: '400ms', resume: 'n1' }";
    for fault in [paused, "{ at: '300ms', clock: 'n1', rate: 0.5 }"] {
        let session = played(RAFT, &[SPLIT, fault]);
        let [first, second] = ["n2", "n3"].map(|to| times_ms(&session, to, (300, 600)));
        assert_eq!(first, second, "{fault}");
        assert_ne!(second, times_ms(&played(RAFT, &[SPLIT]), "n3", (300, 600)), "{fault}");
    }
}

#[test]
fn a_setting_reaches_the_second_copy() {
    let read = "{ at: '400ms', client: 'c2', get: 'x' }";
    let entries = |set: &str| played(RAFT, &[SPLIT, WRITES, set, read]).answer("entries n3");
    assert_eq!(entries(""), "2", "the read goes through the log");
    assert_eq!(entries("{ at: '300ms', set: 'reads', to: 'read_index' },"), "1");
}

#[test]
fn a_crash_or_stop_lying_removes_the_second_copy_but_the_server_stays_a_liar() {
    let restart = "{ at: '300ms', crash: 'n1' }, { at: '301ms', restart: 'n1' }";
    for end in [restart, "{ at: '300ms', stop_lying: 'n1' }"] {
        let session = played(RAFT, &[SPLIT, WRITES, end]);
        assert!(session.view(0).liars.is_empty(), "{end}");
        assert_eq!(session.answer("liars"), "n1", "{end}");
    }
    let stopped = played(RAFT, &[SPLIT, "{ at: '300ms', stop_lying: 'n1' }"]);
    assert_eq!(sent_to(&stopped, "n3"), sent_to(&played(RAFT, &[]), "n3"), "no timer is left");
}

#[test]
fn a_second_split_keeps_the_copies_and_changes_their_sides() {
    let swap = "{ at: '400ms', twin: 'n1', sides: [['n2', 'c2'], ['n3', 'c1']] },";
    let session = played(RAFT, &[SPLIT, WRITES, swap, "{ at: '410ms', client: 'c1', get: 'x' }"]);
    assert_eq!(session.answer("told c1"), "2", "the second copy's value");
}

#[test]
fn the_copies_of_two_liars_talk_in_pairs() {
    let lab = "lab: 'raft', config: { servers: 5, clients: 2 }";
    let splits = "{ at: '200ms', twin: 'n1', sides: [['n2', 'n3', 'c1'], ['n2', 'n4', 'c2']] },
        { at: '200ms', twin: 'n2', sides: [['n1'], ['n1']] },";
    // If both copies of n2 heard both leaders, the earlier write would win in both.
    let late = "{ at: '210ms', client: 'c2', put: ['x', '2'] },
        { at: '250ms', client: 'c1', put: ['x', '1'] }, { at: '330ms', stop_lying: 'n2' }";
    let mut session = played(lab, &[splits, late]);
    session.go(Goal::Moment(Moment::after(400 * MILLISECOND_US)));
    let view = session.view(0);
    assert_eq!(view.servers[1].store, [("x".to_owned(), "1".to_owned())]);
    assert_eq!(session.answer("misled"), "n3 n4");
}

#[test]
fn a_split_leader_makes_the_honest_servers_disagree() {
    for (lab, agreement) in [(RAFT, "state_machine_safety"), (MULTI_PAXOS, "one_value_chosen")] {
        let read =
            "{ at: '400ms', client: 'c1', get: 'x' }, { at: '400ms', client: 'c2', get: 'x' }";
        let mut session = played(lab, &[SPLIT, WRITES, read]);
        let failure = session.disagreement().expect("each follower has its own client's write");
        assert_eq!(verdict(&session, agreement).failure(), Some(&failure), "{lab}");
        assert_eq!([session.answer("liars"), session.answer("misled")], ["n1", "n2 n3"], "{lab}");
        for void in [agreement, "linearizable_history"].map(|check| verdict(&session, check)) {
            assert_eq!(void.assumption(), Some(Assumption::TooManyLiars), "{lab}");
            assert!(void.failure().is_some(), "{lab}");
        }
        for report in session.verdicts(BUDGET) {
            let (name, verdict) = (report.check.name(), &report.verdict);
            assert!(
                report.check.kind() != Kind::Always || verdict.assumption().is_some(),
                "{name}"
            );
            assert!(verdict.failure().is_none_or(|it| !it.nodes.contains(&NodeId(0))), "{name}");
        }
        session.go(Goal::Steps(failure.step - 1));
        assert_eq!(session.answer("misled"), "nobody", "{lab}: it is the first failure");
    }
}

#[test]
fn the_honest_followers_of_a_split_leader_break_log_matching() {
    let verdict = verdict(&played(RAFT, &[SPLIT, WRITES]), "log_matching");
    let failure = verdict.failure().expect("they have two entries with one index and term");
    assert_eq!((failure.term, failure.index, failure.nodes.len()), (Some(1), Some(1), 2));
}

#[test]
fn a_liar_that_misleads_nobody_voids_the_checks_without_a_failure() {
    // Only the liar's first copy and one follower ever get c1's write.
    let one_write = "{ at: '210ms', client: 'c1', put: ['x', '1'] }";
    let follower = "{ at: '200ms', twin: 'n3', sides: [['n1'], ['n1', 'n2']] },";
    for (lab, choices) in [RAFT, MULTI_PAXOS]
        .into_iter()
        .flat_map(|lab| [(lab, [SPLIT, one_write]), (lab, [follower, WRITES])])
    {
        let session = played(lab, &choices);
        assert_eq!(session.answer("answered c1"), "yes", "{lab} {choices:?}");
        for report in session.verdicts(BUDGET) {
            assert_eq!(report.verdict.failure(), None, "{} {choices:?}", report.check.name());
        }
        let history = verdict(&session, "linearizable_history");
        assert_eq!(history.assumption(), Some(Assumption::TooManyLiars));
    }
}

#[test]
fn a_split_acceptor_lets_two_proposers_choose_two_values() {
    let session = play(
        &Scenario::from_json(
            "{ lockstep: 1, lab: 'paxos', until: '1s', config: { servers: 3 }, choices: [
                { at: '1ms', twin: 'n2', sides: [['n1'], ['n3']] },
                { at: '1ms', cut: ['n1', 'n3'] },
                { at: '10ms', client: 'n1', propose: { value: 'X' } },
                { at: '10ms', client: 'n3', propose: { value: 'Y' } }] }",
        )
        .expect("the file is valid"),
    );
    assert_eq!(session.answer("misled"), "n1 n3");
}

#[test]
fn a_run_with_twins_is_the_same_from_its_file_its_link_and_a_keyframe() {
    let lab = "lab: 'raft', config: { servers: 3, clients: 2, load: { every: '1ms' } }";
    let mut scenario = scenario(lab, &[SPLIT, "{ at: '19s', stop_lying: 'n1' }"]);
    scenario.until_us = 20_000 * MILLISECOND_US;
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    let mut session = play(&scenario);
    for steps in [session.steps() * 9 / 10, session.steps() / 2] {
        let mut straight = scenario.open();
        straight.go(Goal::Steps(steps));
        session.go(Goal::Steps(steps));
        assert_eq!((session.digest(), session.view(4)), (straight.digest(), straight.view(4)));
        assert_eq!(session.disagreement(), straight.disagreement());
    }
}

#[test]
fn a_wrong_lie_in_a_file_is_refused_with_its_place() {
    let locks = "lab: 'locks'";
    for (lab, choice, place) in [
        (RAFT, "twin: 'c1', sides: [['n1'], ['n2']]", "choices[1].twin"),
        (RAFT, "twin: 'n1'", "choices[1].sides"),
        (RAFT, "twin: 'n1', sides: [['n2']]", "choices[1].sides"),
        (RAFT, "twin: 'n1', sides: [['n1'], ['n2']]", "choices[1].sides"),
        (RAFT, "twin: 'n1', sides: [['n2', 'n2'], ['n3']]", "choices[1].sides"),
        (RAFT, "twin: 'n1', sides: [['n2'], ['n4']]", "choices[1].sides[1][0]"),
        (RAFT, "tamper: 'n1', edit: 'shout', towards: ['c1']", "choices[1].edit"),
        (RAFT, "tamper: 'n1', edit: 'wrong_result', towards: ['c1']", "choices[1]"),
        (RAFT, "stop_lying: 'c1'", "choices[1].stop_lying"),
        (locks, "twin: 'n1', sides: [['n2'], ['n3']]", "choices[1]"),
    ] {
        let problem = Scenario::from_json(&file(lab, &format!("{{ at: '2ms', {choice} }}")));
        let problem = problem.expect_err(choice).to_string();
        assert!(problem.contains(place), "{choice}: {problem}");
    }
}

#[test]
fn an_exercise_limits_the_liar_but_not_its_peers_and_renames_both() {
    let lab = format!(
        "{RAFT}, exercise: {{ task: 'Split them.', allow: [{{ move: 'twin', nodes: ['n1'] }}],
            max_moves: 1, goal: ['misled is n2 n3'], vary: {{ roles: [['n1', 'n2', 'n3']] }} }}"
    );
    let exercise = Assignment::new(&scenario(&lab, &[WRITES])).expect("it is an exercise");
    let split = scenario(RAFT, &[SPLIT]).choices.remove(1);
    for student in (1..=6).map(|number| number.to_string()) {
        let own = exercise.for_student(&student);
        let moves = vec![exercise.variant(&student).choice(&split, exercise.config())];
        let attempt = Attempt { moves, setting: None };
        assert_eq!(own.check(&attempt), Ok(()), "{student}");
        assert!(own.judge(&attempt).expect("the run is short").is_reached(), "{student}");
    }
    let other = Choice::Twin { node: NodeId(1), sides: [vec![NodeId(0)], vec![NodeId(2)]] };
    let attempt = Attempt { moves: vec![(split.0, other)], setting: None };
    assert_eq!(exercise.check(&attempt), Err(Breach::Node(0, NodeId(1))));
    assert!(!MoveKind::all(&scenario("lab: 'locks'", &[]).config).contains(&MoveKind::Twin));
}
