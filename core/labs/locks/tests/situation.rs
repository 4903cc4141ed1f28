//! The first thing that the page says of the lock lab is what matters most at that moment.

use std::collections::BTreeSet;

use lockstep_framework::check::Assumption;
use lockstep_framework::lab::NodeName::{self, Client};
use lockstep_framework::lab::Session;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_locks::LocksView;
use lockstep_locks::ext::*;
use lockstep_locks::protocol::bug::Bug;
use lockstep_locks::protocol::command::Cause;
use lockstep_locks::situation::Status;
use lockstep_scenario::Scenario;
use lockstep_scenario::gallery::Story;

fn open(config: &str, choices: &str) -> Session {
    let text = format!(
        r#"{{"lockstep":1,"lab":"locks","seed":1,"until":"5s",
            "config":{config},"choices":{choices}}}"#
    );
    Scenario::from_json(&text).expect("the scenario is right").open()
}

fn locks(session: &Session) -> LocksView {
    session.view(8).locks().cloned().expect("it is a lock lab")
}

fn at(session: &mut Session, time_ms: u64) -> LocksView {
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    locks(session)
}

/// What is said one after another, step by step, up to a time.
fn told(session: &mut Session, until_ms: u64) -> Vec<Status> {
    let mut told = Vec::new();
    while session.moment().time_us < until_ms * 1_000 {
        session.go(Goal::Steps(session.steps() + 1));
        let going = locks(session).situation.going;
        if told.last() != Some(&going) {
            told.push(going);
        }
    }
    told
}

const OPPOSITE: &str = r#"{"servers":3,"clients":2,"scripts":{
    "c1":"work 400ms; lock orders x; write; work 50ms; lock stock x; write",
    "c2":"work 402ms; lock stock x; write; work 50ms; lock orders x; write"}}"#;

#[test]
fn before_anybody_leads_nobody_is_granted_anything() {
    let mut session = open(OPPOSITE, "[]");
    assert_eq!(at(&mut session, 10).situation.going, Status::Undecided { table: 0 });
}

#[test]
fn a_deadlock_is_told_then_who_is_to_give_way_then_that_it_was_aborted() {
    let told = told(&mut open(OPPOSITE, "[]"), 700);
    let circle = |going: &Status| match going {
        Status::Deadlock { victim: None, soft: false, cycle, .. } => cycle.len() == 2,
        _ => false,
    };
    let condemned = Status::Deadlock {
        cycle: vec![Client(1), Client(2)],
        victim: Some(Client(2)),
        soft: false,
        by_rule: true,
        unattended: None,
    };
    let aborted = Status::Aborted {
        client: Client(2),
        cause: Cause::Deadlock,
        phantom: false,
        claimed: false,
        keeps: None,
    };
    let place = |what: &dyn Fn(&Status) -> bool| told.iter().position(what);
    let (chosen, over) = (place(&|one| *one == condemned), place(&|one| *one == aborted));
    assert!(chosen.is_some() && chosen < over, "{told:?}");
    assert!(place(&circle).is_none_or(|place| Some(place) < chosen), "{told:?}");
}

#[test]
fn one_who_waits_is_said_to_wait_for_who_holds() {
    let config = r#"{"servers":3,"clients":2,"scripts":{
        "c1":"work 400ms; lock orders x; work 500ms","c2":"work 450ms; lock orders x"}}"#;
    let view = at(&mut open(config, "[]"), 600);
    let (client, resource) = (Client(2), "orders".to_owned());
    let holders = vec![Client(1)];
    assert_eq!(view.situation.going, Status::Waiting { client, resource, holders });
    assert_eq!((view.situation.held, view.situation.waiting), (1, 1));
}

#[test]
fn who_slept_past_its_lease_believes_in_what_is_gone_and_without_fencing_an_update_is_lost() {
    let config = r#"{"servers":3,"clients":2,"features":{"fencing":false,"lease":500},
        "scripts":{"c1":"work 300ms; lock orders x; read; work 100ms; write; work 300ms",
        "c2":"work 420ms; lock orders x; write; work 900ms"}}"#;
    let choices = r#"[{"at":"400ms","pause":"c1"},{"at":"1500ms","resume":"c1"}]"#;
    let mut session = open(config, choices);
    let asleep = Status::Asleep { client: Client(1), resource: "orders".to_owned() };
    assert_eq!(at(&mut session, 500).situation.going, asleep);
    let view = at(&mut session, 1_400);
    let Status::Stale { client: Client(1), ref resource, token, .. } = view.situation.going else {
        panic!("{:?}", view.situation)
    };
    assert_eq!(resource, "orders");
    let held = &view.resources[0].holders[0];
    assert!(held.client == Client(2) && held.token > token && held.believed, "{held:?}");
    let view = at(&mut session, 4_000);
    assert_eq!((view.situation.lost, view.situation.going), (1, Status::LostUpdates));
}

/// What is told of somebody who was aborted, in the story of a broken rule: whether there was no
/// deadlock that it was part of, whether the collector wanted it, and what it holds all the same.
fn aborted(bug: Bug) -> Vec<(NodeName, bool, bool, Option<String>)> {
    let story = Story::of_bug(bug);
    let mut session = story.scenario().open();
    let told = told(&mut session, 500).into_iter();
    let abort = |going| match going {
        Status::Aborted { client, phantom, claimed, keeps, .. } => {
            Some((client, phantom, claimed, keeps))
        }
        _ => None,
    };
    told.filter_map(abort).collect()
}

#[test]
fn a_victim_that_keeps_its_locks_is_said_to() {
    let kept = Some("stock".to_owned());
    assert_eq!(aborted(Bug::VictimKeepsLocks), [(Client(2), false, false, kept)]);
}

#[test]
fn who_only_waits_for_a_deadlock_is_not_said_to_be_the_one_of_its_rule() {
    let story = Story::of_bug(Bug::WrongVictim);
    let told = told(&mut story.scenario().open(), 400);
    let bystander = |going: &Status| match going {
        Status::Deadlock { victim, by_rule, .. } => *victim == Some(Client(3)) && !by_rule,
        _ => false,
    };
    assert!(told.iter().any(bystander), "{told:?}");
}

#[test]
fn a_reader_does_not_wait_for_a_reader_though_nobody_wakes_it() {
    let story = Story::of_bug(Bug::WakeOnlyOne);
    let view = at(&mut story.scenario().open(), 300);
    let (client, resource) = (Client(3), "stock".to_owned());
    assert_eq!(view.situation.going, Status::Waiting { client, resource, holders: Vec::new() });
}

/// Each table is on three servers of its own, and each client locks something of both.
const APART: &str = r#"{"servers":6,"clients":2,"groups":2,"resources":["orders","stock"],
    "election_timeout":["2s","3s"],"scripts":{
    "c1":"work 80ms; lock orders x; work 100ms; lock stock x; write",
    "c2":"work 80ms; lock stock x; work 100ms; lock orders x; write"}}"#;

#[test]
fn a_deadlock_over_two_tables_is_no_phantom() {
    let choices = r#"[{"at":"20ms","timeout":"n1"},{"at":"20ms","timeout":"n4"}]"#;
    let told = told(&mut open(APART, choices), 900);
    let is_it = |going: &Status| match going {
        Status::Aborted { phantom, claimed, .. } => Some((*phantom, *claimed)),
        _ => None,
    };
    let aborted: BTreeSet<_> = told.iter().filter_map(is_it).collect();
    assert_eq!(aborted, [(false, true)].into(), "{told:?}");
}

#[test]
fn it_is_told_that_nobody_looks_for_a_deadlock_over_two_tables_without_the_collector() {
    let choices = r#"[{"at":"20ms","timeout":"n1"},{"at":"20ms","timeout":"n4"},
        {"at":"50ms","crash":"collector"}]"#;
    let going = at(&mut open(APART, choices), 3_000).situation.going;
    let Status::Deadlock { victim: None, unattended, .. } = going else { panic!("{going:?}") };
    assert_eq!(unattended, Some(Assumption::CollectorGone));
}
