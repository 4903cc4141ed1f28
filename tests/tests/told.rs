//! Events tell what happened, and not what the rules would lead to.

use lockstep_core::lab::cluster::Rule;
use lockstep_core::lab::cluster::rules::section_of;
use lockstep_core::lab::{Event, EventKind, Lab, Session, TraceEvent};
use lockstep_core::raft::bug::Bug;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

/// What servers said of themselves in a run.
fn noted(scenario: &Scenario) -> Vec<(Event, TraceEvent)> {
    let mut session: Session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    let noted = |event: Event| match &event.what {
        EventKind::Noted(note) => Some((event.clone(), note.clone())),
        _ => None,
    };
    session.events(0, session.steps()).into_iter().filter_map(noted).collect()
}

/// The notes of a leader, `n1` of four servers, that is told to do something at 300 ms, when `n2`
/// or `n4` is down, and loses its office to `n3` at 400 ms.
fn deposed(down: &str, instruction: &str) -> Vec<TraceEvent> {
    let text = format!(
        r#"{{ "lockstep": 1, "lab": "raft", "until": "600ms",
            "config": {{ "servers": 4, "voters": 3, "election_timeout": ["2s", "3s"],
                "features": {{ "catch_up": true, "blank_entry": true }} }},
            "choices": [ {{ "at": "50ms", "timeout": "n1" }}, {down},
                {{ "at": "300ms", {instruction} }}, {{ "at": "400ms", "timeout": "n3" }} ] }}"#
    );
    let scenario = Scenario::from_json(&text).expect("a scenario");
    noted(&scenario).into_iter().map(|(_, note)| note).collect()
}

#[test]
fn a_change_that_only_its_leader_knew_of_is_told_to_be_dropped() {
    let change = r#""reconfigure": "n1", "voters": ["n1", "n2", "n3", "n4"]"#;
    let notes = deposed(r#"{ "at": "200ms", "crash": "n4" }"#, change);
    let dropped = TraceEvent::ChangeDropped { server: NodeId(3) };
    assert_eq!(notes.iter().filter(|note| **note == dropped).count(), 1);
}

#[test]
fn a_transfer_is_told_to_be_dropped_unless_it_succeeds() {
    let dropped = TraceEvent::TransferDropped { to: NodeId(1) };
    let transfer = r#""transfer": "n1", "to": "n2""#;
    // n2 lacks an entry, and is never told to campaign; or it is told, and does not hear it.
    for down in [
        r#"{ "at": "200ms", "crash": "n2" }, { "at": "210ms", "client": "c1", "put": ["x", "1"] }"#,
        r#"{ "at": "290ms", "crash": "n2" }"#,
    ] {
        let notes = deposed(down, transfer);
        assert_eq!(notes.iter().filter(|note| **note == dropped).count(), 1, "{down}");
    }
    let notes = deposed(r#"{ "at": "200ms", "crash": "n4" }"#, transfer);
    let elected = notes.iter().filter(|note| matches!(note, TraceEvent::BecameLeader { .. }));
    assert!(elected.count() >= 2 && !notes.contains(&dropped), "it handed over");
}

#[test]
fn no_rule_fires_where_a_planted_bug_acts_in_its_place() {
    let (mut broken, mut others) = (Vec::new(), 0);
    for bug in Bug::ALL {
        let scenario = Story::of_bug(bug).scenario();
        let acts: Vec<_> = noted(&scenario)
            .into_iter()
            .filter(|(_, note)| !note.keeps_rule() && !is_dropped(note))
            .collect();
        for (event, note) in &acts {
            assert_eq!(Rule::of(event), None, "{bug:?}: {note:?}");
            assert!(section_of(event).is_some_and(|section| section != "8"), "{note:?}");
        }
        if acts.is_empty() { others += 1 } else { broken.push(bug) }
    }
    let expected = [
        Bug::VoteTwice,
        Bug::VoteForStaleLog,
        Bug::LeaderDropsEntries,
        Bug::CommitOldTerm,
        Bug::TruncateAlways,
        Bug::ReadWithoutQuorum,
        Bug::ReadBeforeCommit,
        Bug::LeaseAfterTransfer,
        Bug::VoteDespiteLeader,
        Bug::CountNewMajorityOnly,
        Bug::CountLearners,
        Bug::SnapshotDropsLog,
    ];
    assert_eq!((broken, others), (expected.to_vec(), Bug::ALL.len() - expected.len()));
}

#[test]
fn where_nothing_is_broken_everything_is_done_by_the_rules() {
    for story in Story::of_lab(Lab::Raft) {
        let mut scenario = story.scenario();
        scenario.config.bugs.clear();
        for (_, note) in noted(&scenario) {
            assert!(note.keeps_rule() || is_dropped(&note), "{story:?}: {note:?}");
        }
    }
}

/// Whether a leader that lost its office says what it leaves undone: no rule asks for that.
const fn is_dropped(note: &TraceEvent) -> bool {
    matches!(note, TraceEvent::TransferDropped { .. } | TraceEvent::ChangeDropped { .. })
}
