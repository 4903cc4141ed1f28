//! Acting in the past of an opened run: what there was to come comes on the new branch too, and a
//! link keeps apart what is of the script and what a person did.

use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{Choice, Session, TimedChoice};
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::story;
use lockstep_core::scenario::{MAX_CHOICES, Scenario};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

const A: NodeId = NodeId(0);
const CLIENT: NodeId = NodeId(5);

/// A cluster whose client asks for so many things, one every `every_us`, from one second on.
fn busy(requests: u64, every_us: u64) -> Scenario {
    let put = |number: u64| {
        let operation = Operation::Put("x".into(), number.to_string().as_str().into());
        let at = Moment::before(1_000_000 + number * every_us);
        (at, Choice::Operate { node: CLIENT, operation: operation.into() })
    };
    Scenario { choices: (0..requests).map(put).collect(), ..Scenario::default() }
}

fn go(session: &mut Session, time_us: u64) {
    session.go(Goal::Moment(Moment::before(time_us)));
}

fn crash_leader(session: &mut Session) {
    let leader = session.view(1).situation.leader.expect("there is a leader");
    session.act(Choice::Crash(session.names().id(leader).expect("it is a node")));
}

fn completed(session: &Session) -> usize {
    let operations = session.operations();
    operations.iter().filter(|operation| operation.outcome == OutcomeView::Ok).count()
}

/// Opens the link of this very moment.
fn reopened(session: &Session) -> Session {
    let captured = Scenario::capture(session, 5_000_000);
    let read = Scenario::decode(&captured.encode());
    assert_eq!(read.as_ref(), Ok(&captured));
    let mut opened = captured.open();
    while !opened.work(u64::MAX) {}
    assert_eq!(opened.digest(), session.digest());
    assert_eq!(Scenario::capture(&opened, 5_000_000), captured);
    opened
}

fn all_choices(session: &mut Session) -> Vec<Vec<TimedChoice>> {
    let count = session.branches().len();
    let choices = |branch| {
        session.switch(branch);
        session.choices().to_vec()
    };
    (0..count).map(choices).collect()
}

#[test]
fn whoever_crashes_the_leader_in_the_past_sees_the_same_requests_come() {
    let script = busy(20, 100_000);
    let mut first_pass = script.open();
    go(&mut first_pass, 1_250_000);
    crash_leader(&mut first_pass);
    go(&mut first_pass, 4_900_000);
    let mut session = script.open();
    go(&mut session, 4_900_000);
    go(&mut session, 1_250_000);
    crash_leader(&mut session);
    go(&mut session, 4_900_000);
    assert_eq!(session.branches().len(), 2);
    assert_eq!(session.digest(), first_pass.digest());
    assert!(completed(&session) > 15, "{} of 20 requests", completed(&session));
}

#[test]
fn a_shared_run_still_tells_the_script_from_what_a_person_did() {
    let mut session = story!("leader-crash").scenario().open();
    for (at_us, node) in [(2_500_000, 3), (1_000_000, 4)] {
        go(&mut session, 3_000_000);
        go(&mut session, at_us);
        session.act(Choice::Crash(NodeId(node)));
    }
    go(&mut session, 3_000_000);
    let mut opened = reopened(&session);
    assert_eq!(all_choices(&mut opened), all_choices(&mut session));
    // Both go on alike: the crash of n5 is dropped, the story's own choices are not.
    for session in [&mut session, &mut opened] {
        session.switch(2);
        go(session, 3_000_000);
        go(session, 500_000);
        session.act(Choice::Pause(A));
        let others = session.choices().iter().filter(|(_, choice)| *choice != Choice::Pause(A));
        assert_eq!(others.cloned().collect::<Vec<_>>(), story!("leader-crash").scenario().choices);
        assert_eq!(session.own_choices(3).count(), 1);
    }
}

#[test]
fn who_pauses_a_node_does_not_see_it_crash_by_the_script() {
    let story = story!("detector-dead-slow-cut");
    let n3 = NodeId(2);
    let mut session = story.scenario().open();
    go(&mut session, 950_000);
    session.act(Choice::Pause(n3));
    go(&mut session, 2_800_000);
    let of_n3 = session.choices().iter().filter(|(_, choice)| choice.nodes().contains(&n3));
    assert_eq!(of_n3.count(), 1, "{:?}", session.choices());
    reopened(&session);
    // The story itself is as it was.
    session.switch(0);
    while !session.work(u64::MAX) {}
    assert_eq!(session.choices(), story.scenario().choices);
}

#[test]
fn many_futures_of_a_long_script_still_fit_into_a_link() {
    let script = busy(1_200, 1_000);
    let mut session = script.open();
    for number in 0..40 {
        go(&mut session, 1_060_000);
        go(&mut session, 1_000_000 + number * 1_000);
        session.act(Choice::Pause(NodeId(4)));
    }
    let all = all_choices(&mut session);
    assert!(all.iter().map(Vec::len).sum::<usize>() > 20 * MAX_CHOICES);
    let captured = Scenario::capture(&session, 5_000_000);
    let alone = Scenario { branches: Vec::new(), cursor: None, digest: None, ..captured.clone() };
    let further = captured.encode().len() - alone.encode().len();
    assert!(further < 40 * 40, "{further} characters for 40 branches");
    assert_eq!(all_choices(&mut reopened(&session)), all);
}
