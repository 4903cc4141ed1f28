//! The clocks of sends and receipts agree with the causal order of all events, and captions can
//! query them.

use lockstep_core::analysis::causality::{Cone, Relation};
use lockstep_core::analysis::message_clocks::{MAX_STEPS, Tick, ticks};
use lockstep_core::lab::EventKind;
use lockstep_core::scenario::{Scenario, caption_answer};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

fn raft(fields: &str) -> Result<Scenario, String> {
    let text = format!(r#"{{ lockstep: 1, lab: "raft", {fields} }}"#);
    Scenario::from_json(&text).map_err(|problem| problem.to_string())
}

#[test]
fn vectors_give_the_causal_order_and_lamport_times_respect_it() {
    let faults = "config: { servers: 3, network: { loss: 0.1, duplicate: 0.3, reorder: 0.3 } }";
    let mut session = raft(faults).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(1_000_000)));
    let ticks = ticks(&session, session.moment()).expect("the run is short");
    assert!(ticks.iter().any(|tick| tick.message.copy > 0), "a duplicate arrives");
    let events = session.events(0, session.steps());
    let counted = events
        .iter()
        .filter(|it| matches!(it.what, EventKind::Sent { .. } | EventKind::Delivered { .. }));
    let ids: Vec<_> = counted.map(|event| event.id).collect();
    assert_eq!(ids.len(), ticks.len());
    for (id, tick) in ids.iter().zip(&ticks) {
        let cone = Cone::of(&events, *id).expect("the event is in the window");
        let mut latest_before = 0;
        for (other_id, Tick { stamp, .. }) in ids.iter().zip(&ticks).filter(|it| it.0 != id) {
            let is_past = cone.relation(*other_id) == Some(Relation::Past);
            let mut counts = stamp.vector.iter().zip(&tick.stamp.vector);
            assert_eq!(counts.all(|(other, own)| other <= own), is_past, "{tick:?}");
            if is_past {
                latest_before = latest_before.max(stamp.lamport);
            }
        }
        assert_eq!(tick.stamp.lamport, latest_before + 1, "{tick:?}");
    }
}

#[test]
fn a_query_has_no_answer_before_the_first_event_or_beyond_the_limit() {
    let mut session = raft("seed: 1").expect("a scenario").open();
    assert_eq!(caption_answer(&session, "lamport c1"), "0");
    assert_eq!(caption_answer(&session, "causality n1 n2"), "nothing");
    session.go(Goal::Steps(MAX_STEPS));
    assert!(caption_answer(&session, "lamport n1").parse::<u64>().is_ok_and(|time| time > 0));
    session.go(Goal::Steps(MAX_STEPS + 1));
    assert_eq!(caption_answer(&session, "lamport n1"), "nothing");
}

#[test]
fn a_wrong_reading_is_found_and_a_wrong_query_is_refused() {
    let expecting = |query: &str| {
        raft(&format!(
            r#"choices: [{{ at: "1ms", say: {{ en: "?", expect: {{ "{query}": 7 }} }} }}]"#
        ))
    };
    let scenario = expecting("vector n1").expect("a scenario");
    assert_eq!(scenario.untrue(scenario.end())[0].found, "[0,0,0,0,0,0]");
    for query in ["lamport n9", "vector", "causality n1 n1"] {
        let problem = expecting(query).expect_err(query);
        assert!(problem.contains("line 1") && problem.contains("NODE"), "{problem}");
    }
}
