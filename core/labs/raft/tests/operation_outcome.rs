//! What became of an operation: as its client, the logs and the checks have it.

use lockstep_framework::lab::Session;
use lockstep_framework::lab::view::{OperationView, OutcomeView};
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_raft::store::{Answer, Operation};
use lockstep_raft_lab::operation_outcome::{
    Holders, Milestone, OperationOutcome, State, Trace, Turn,
};
use lockstep_scenario::{Scenario, story};

/// Every operation that was begun up to a time, with what became of it.
fn outcomes(session: &mut Session, until_us: u64) -> Vec<(OperationView, OperationOutcome)> {
    session.go(Goal::Moment(Moment::after(until_us)));
    let operation_outcome = |operation: OperationView| {
        let mut trace = Trace::begin(session, &operation).expect("its client is there");
        while !trace.is_done(session) {
            trace.work(session, 700);
        }
        (operation, trace.operation_outcome())
    };
    session.operations().into_iter().map(operation_outcome).collect()
}

fn held(operation_outcome: &OperationOutcome) -> String {
    let told = |holders: &Holders| {
        let servers: Vec<String> = holders.servers.iter().map(ToString::to_string).collect();
        format!("{} of {}, {}", holders.majority, holders.voters, servers.join(" "))
    };
    match &operation_outcome.state {
        State::Stored(holders) => format!("stored: {}", told(holders)),
        State::Lost(holders) => format!("lost: {}", told(holders)),
        other => format!("{other:?}"),
    }
}

fn turn(milestone: &Milestone) -> String {
    match &milestone.turn {
        Turn::Parted(_) => "parted".to_owned(),
        Turn::Taken { leader, index, term } => format!("{leader} takes it: {index}, term {term}"),
        Turn::Committed { leader } => format!("{leader} commits it"),
        Turn::Saw { client, write } => format!("it sees {write} of {client:?}"),
        Turn::SawNothing => "it sees nothing".to_owned(),
        Turn::Overtaken { leader, term } => format!("{leader} leads without it: term {term}"),
        Turn::Removed { server, leader } => format!("{server} removes it for {leader:?}"),
        Turn::Forgotten { server } => format!("{server} forgets it"),
    }
}

/// The write that a leader took who was cut off with one of four others.
fn isolated(operation: &OperationView) -> bool {
    operation.operation.to_string() == "put x 2"
}

#[test]
fn a_write_of_an_isolated_leader_is_lost_and_its_story_is_told() {
    let mut session = story!("minority-leader").scenario().open();
    let outcomes = outcomes(&mut session, 3_500_000);
    let (operation, operation_outcome) =
        outcomes.iter().find(|(operation, _)| isolated(operation)).expect("it is");
    assert_eq!(
        (operation.outcome, held(operation_outcome)),
        (OutcomeView::Unknown, "lost: 3 of 5, n4 n5".into())
    );
    let told: Vec<String> = operation_outcome.milestones.iter().map(turn).collect();
    assert_eq!(
        told,
        [
            "parted",
            "n4 takes it: 2, term 1",
            "n3 leads without it: term 2",
            "n4 removes it for Some(Server(3))",
            "n5 removes it for Some(Server(3))",
        ]
    );
    let times_us: Vec<u64> =
        operation_outcome.milestones.iter().map(|milestone| milestone.time_us).collect();
    assert!(times_us.is_sorted() && times_us[0] == 800_000, "{times_us:?}");
}

#[test]
fn a_trace_goes_on_as_the_run_does() {
    let mut session = story!("minority-leader").scenario().open();
    session.go(Goal::Moment(Moment::after(1_400_000)));
    let operation = session.operations().into_iter().find(isolated).expect("it is begun");
    let mut trace = Trace::begin(&session, &operation).expect("its client is there");
    trace.work(&session, u64::MAX);
    assert_eq!(held(&trace.operation_outcome()), "stored: 3 of 5, n4 n5");
    session.go(Goal::Moment(Moment::after(3_000_000)));
    assert!(!trace.is_done(&session) && trace.follows(&session, operation.client, 2));
    trace.work(&session, u64::MAX);
    assert_eq!(held(&trace.operation_outcome()), "lost: 3 of 5, n4 n5");
}

#[test]
fn what_was_answered_is_committed_whoever_crashes() {
    let mut session = story!("leader-crash").scenario().open();
    let outcomes = outcomes(&mut session, 3_000_000);
    let answered = || outcomes.iter().filter(|(operation, _)| operation.outcome == OutcomeView::Ok);
    assert!(answered().count() > 20, "{}", answered().count());
    for (operation, operation_outcome) in answered() {
        assert_eq!(operation_outcome.state, State::Committed, "{operation:?}");
    }
}

#[test]
fn a_read_tells_which_write_it_saw_and_agrees_with_its_answer() {
    let mut session = story!("minority-leader").scenario().open();
    let all = outcomes(&mut session, 3_500_000);
    let (_, operation_outcome) = all.last().expect("it is the read");
    let told: Vec<String> = operation_outcome.milestones.iter().map(turn).collect();
    assert_eq!(told[1..], ["n3 commits it", "it sees put x 3 of Some(Client(2))"]);
    let mut session = story!("leader-crash").scenario().open();
    let mut compared = 0;
    for (operation, operation_outcome) in outcomes(&mut session, 3_000_000) {
        let Some(Answer::Value(value)) = &operation.answer else { continue };
        let saw = operation_outcome.milestones.iter().find_map(|milestone| match &milestone.turn {
            Turn::Saw { write, .. } => Some(Some(write.clone())),
            Turn::SawNothing => Some(None),
            _ => None,
        });
        let written = match saw.expect("a read that is answered is committed") {
            None => None,
            Some(Operation::Put(_, new) | Operation::CompareAndSet(_, _, new)) => Some(new),
            Some(other) => panic!("nobody asked for {other}"),
        };
        assert_eq!(&written, value, "{operation:?}");
        compared += 1;
    }
    assert!(compared > 10, "{compared}");
}

#[test]
fn a_write_that_comes_twice_is_seen_twice_only_without_sessions() {
    // The answer to c1 is lost, so it asks again after c2 has written.
    let text = r#"{ "lockstep": 1, "lab": "raft", "until": "1s",
        "config": { "servers": 3, "clients": 2, "request_timeout": "200ms",
                    "features": { "retries": true, "sessions": SESSIONS } },
        "choices": [ { "at": "50ms", "timeout": "n1" },
                     { "at": "150ms", "cut": ["n1", "c1"], "one_way": true },
                     { "at": "160ms", "client": "c1", "put": ["x", "1"] },
                     { "at": "230ms", "client": "c2", "put": ["x", "2"] },
                     { "at": "330ms", "heal": "all" },
                     { "at": "700ms", "client": "c2", "get": "x" } ] }"#;
    for (sessions, expected) in [("false", "1"), ("true", "2")] {
        let scenario = Scenario::from_json(&text.replace("SESSIONS", sessions));
        let all = outcomes(&mut scenario.expect("it is right").open(), 1_000_000);
        let (read, operation_outcome) = all.last().expect("it was asked for");
        assert_eq!(read.answer, Some(Answer::Value(Some(expected.into()))), "{sessions}");
        let saw = turn(operation_outcome.milestones.last().expect("it is committed"));
        assert!(saw.starts_with(&format!("it sees put x {expected}")), "{sessions}: {saw}");
    }
}
