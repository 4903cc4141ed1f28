//! Silence: why a timer ran out is told to the end, with the event that kept what it had waited
//! for.

use lockstep_core::analysis::silence::{Awaited, Hindrance, Silence};
use lockstep_core::analysis::why::Inquiry;
use lockstep_core::lab::{Choice, Event, EventKind, Session};
use lockstep_core::raft::note::TraceEvent;
use lockstep_core::raft::participant::Timer;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_tests::faults::stormy;

const N1: NodeId = NodeId(0);
const N2: NodeId = NodeId(1);
const N3: NodeId = NodeId(2);

/// Three servers, of which n1 leads; `choices` are made from 1 s on.
fn played(config: &str, choices: &str) -> Session {
    let text = format!(
        r#"{{ "lockstep": 1, "lab": "raft", "seed": 3, "until": "3s",
             "config": {{ "servers": 3 {config} }},
             "choices": [ {{ "at": "10ms", "timeout": "n1" }} {choices} ] }}"#
    );
    let scenario = Scenario::from_json(&text).expect("a scenario");
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    session
}

/// What the timer of a node had waited for that was the first to run out from a time on.
fn first_silence(session: &Session, from_us: u64, is: impl Fn(&Event) -> bool) -> Silence {
    let events = session.events(0, session.steps());
    let found = events.iter().find(|event| event.time_us >= from_us && is(event));
    silence(session, found.expect("a timer runs out")).expect("it had waited for something")
}

fn silence(session: &Session, event: &Event) -> Option<Silence> {
    let mut inquiry = Inquiry::begin(session, event.id);
    while !inquiry.work(session, 50) {}
    inquiry.reason().chain.links.iter().find_map(|link| link.silence.clone())
}

const fn campaigns(event: &Event) -> bool {
    matches!(event.what, EventKind::Noted(TraceEvent::BecameCandidate { .. }))
}

/// What kept the heartbeats of n1 from the first server that campaigns after 1 s.
fn kept(session: &Session) -> Vec<(Hindrance, NodeId)> {
    let silence = first_silence(session, 1_000_000, campaigns);
    assert_eq!(silence.awaited, Awaited::Leader(N1));
    silence.obstacles.iter().map(|obstacle| (obstacle.kind, obstacle.from)).collect()
}

#[test]
fn a_heartbeat_does_not_come_for_many_reasons() {
    let cases = [
        (r#", { "at": "1s", "crash": "n1" }"#, Hindrance::Crashed),
        (r#", { "at": "1s", "pause": "n1" }"#, Hindrance::Paused),
        (r#", { "at": "1s", "cut": ["n1", "n2"], "one_way": true }"#, Hindrance::Cut),
        (r#", { "at": "1s", "partition": [["n1"], ["n2", "n3"]] }"#, Hindrance::Cut),
        (r#", { "at": "1s", "network": { "loss": 1 } }"#, Hindrance::Lost),
        (r#", { "at": "1s", "network": { "delay": ["2s", "2s"] } }"#, Hindrance::Late),
        (r#", { "at": "1s", "clock": "n1", "rate": 0.01 }"#, Hindrance::Clock),
    ];
    for (choices, expected) in cases {
        assert_eq!(kept(&played("", choices)), [(expected, N1)], "{choices}");
    }
}

#[test]
fn the_event_is_the_choice_that_began_it() {
    let cut = r#", { "at": "1s", "cut": ["n1", "n2"], "one_way": true }"#;
    let silence = first_silence(&played("", cut), 1_000_000, campaigns);
    let [obstacle] = &silence.obstacles[..] else { panic!("one reason: {silence:?}") };
    assert!(matches!(obstacle.event.what, EventKind::Chosen(Choice::Cut { from: N1, to: N2, .. })));
    assert!(obstacle.messages >= 2, "several heartbeats in vain: {}", obstacle.messages);
    assert!(silence.since.time_us < 1_020_000, "the last heartbeat was on its way");
    assert!(matches!(silence.since.what, EventKind::Delivered { id, .. } if id.from == N1));
}

#[test]
fn a_crash_long_before_is_found_too() {
    // n2 comes back when its leader has been down for a second, and has never heard of it.
    let choices = r#", { "at": "1s", "crash": "n3" }, { "at": "1.1s", "crash": "n1" }"#;
    let session = played("", choices);
    let events = session.events(0, session.steps());
    let last = events.iter().rfind(|event| campaigns(event)).expect("n2 never stops");
    let silence = silence(&session, last).expect("it had waited");
    assert_eq!((last.node, silence.awaited), (N2, Awaited::Votes));
    let kept: Vec<_> = silence.obstacles.iter().map(|one| (one.kind, one.from)).collect();
    assert_eq!(kept, [(Hindrance::Crashed, N3), (Hindrance::Crashed, N1)]);
}

#[test]
fn at_first_there_is_no_leader() {
    let text = r#"{ "lockstep": 1, "lab": "raft" }"#;
    let mut session = Scenario::from_json(text).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(500_000)));
    let silence = first_silence(&session, 0, campaigns);
    assert_eq!((silence.awaited, silence.obstacles), (Awaited::Nobody, vec![]));
}

#[test]
fn a_leader_that_steps_down_is_silent_to_those_who_still_hear_it() {
    // n1 or n2 campaigns first, as their timers have it.
    let silences = (1..20).map(|seed| {
        let text = format!(
            r#"{{ "lockstep": 1, "lab": "raft", "seed": {seed},
                 "config": {{ "features": {{ "check_quorum": true }} }},
                 "choices": [ {{ "at": "10ms", "timeout": "n1" }},
                   {{ "at": "1s", "partition": [["n1", "n2"], ["n3", "n4", "n5"]] }} ] }}"#
        );
        let mut session = Scenario::from_json(&text).expect("a scenario").open();
        session.go(Goal::Moment(Moment::after(3_000_000)));
        first_silence(&session, 1_000_000, |event| event.node == N2 && campaigns(event))
    });
    let mut kept = silences.filter(|silence| silence.awaited == Awaited::Leader(N1));
    let silence = kept.next().expect("n2 is the first in one of them");
    let [obstacle] = &silence.obstacles[..] else { panic!("one reason: {silence:?}") };
    assert_eq!((obstacle.kind, obstacle.from), (Hindrance::SteppedDown, N1));
    assert!(matches!(obstacle.event.what, EventKind::Noted(TraceEvent::BecameFollower { .. })));
}

#[test]
fn a_client_waits_for_an_answer() {
    let choices = r#", { "at": "1s", "client": "c1", "put": ["x", "1"] },
                       { "at": "1.001s", "crash": "n1" }"#;
    let session = played(r#", "clients": 1"#, choices);
    let gives_up = |event: &Event| matches!(event.what, EventKind::TimedOut(Timer::RequestTimeout));
    let silence = first_silence(&session, 1_000_000, gives_up);
    assert_eq!(silence.awaited, Awaited::Answer(N1));
    assert_eq!(silence.obstacles[0].kind, Hindrance::Crashed);
}

#[test]
fn who_counts_as_failed_was_silent_for_a_reason() {
    let text = r#"{ "lockstep": 1, "lab": "detectors", "until": "4s", "choices": [
                    { "at": "2s", "crash": "n1" } ] }"#;
    let mut session = Scenario::from_json(text).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(4_000_000)));
    let fails = |event: &Event| matches!(&event.what, EventKind::Noted(TraceEvent::Own(_)));
    let silence = first_silence(&session, 2_000_000, |event| {
        fails(event)
            && matches!(silence(&session, event), Some(one) if one.awaited == Awaited::Sign(N1))
    });
    let kept: Vec<_> = silence.obstacles.iter().map(|one| (one.kind, one.from)).collect();
    assert_eq!(kept, [(Hindrance::Crashed, N1)]);
}

#[test]
fn a_planted_bug_is_told_as_what_it_is() {
    let config = r#", "bugs": ["heartbeats_ignored"]"#;
    assert_eq!(kept(&played(config, "")), [(Hindrance::Ignored, N1)]);
}

/// Whoever campaigns by itself has waited for something, and all that is said of it has happened
/// before.
fn every_campaign_has_a_reason(session: &Session) {
    let events = session.events(0, session.steps());
    let timeouts = events.iter().filter(|event| {
        let forced = event.causes.first().is_some_and(|cause| cause.step() == event.id.step());
        matches!(event.what, EventKind::TimedOut(Timer::Election)) && !forced
    });
    for event in timeouts.take(20) {
        let silence = silence(session, event).unwrap_or_else(|| panic!("{event:?}"));
        assert_eq!(event.causes, [silence.since.id]);
        let is_told = silence.awaited == Awaited::Nobody || !silence.obstacles.is_empty();
        assert!(is_told, "{event:?}: {silence:?}");
        assert!(silence.obstacles.iter().all(|obstacle| obstacle.event.id < event.id));
    }
}

#[test]
fn every_campaign_under_any_faults_has_a_reason() {
    for seed in 1..12 {
        every_campaign_has_a_reason(&stormy(seed));
    }
}

mod long {
    use super::*;

    #[test]
    fn every_campaign_of_the_gallery_has_a_reason() {
        for story in Story::ALL.into_iter().filter(|story| story.scenario().config.lab().has_raft())
        {
            let scenario = story.scenario();
            let mut session = scenario.open();
            session.go(Goal::Moment(Moment::after(scenario.until_us.min(4_000_000))));
            every_campaign_has_a_reason(&session);
        }
    }
}
