//! Conditions that cannot be meant are refused with what is possible, and all others are accepted.

use lockstep_core::analysis::condition::{Condition, Fact, Occasion, Relation};
use lockstep_core::lab::query::topics;
use lockstep_core::lab::{Lab, LabConfig};
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;

use crate::answers::case;

fn default_run(lab: Lab) -> Scenario {
    Scenario { config: LabConfig::default_of(lab), ..Scenario::default() }
}

#[test]
fn what_cannot_be_meant_is_refused_with_what_is_possible() {
    use Lab::{Cache, Detectors, Generals, Locks, Paxos, Queue, Raft, System};
    for (lab, text, said) in [
        // Names.
        (Raft, "value k is 1", r#"unknown name "k"; possible: x, y, z"#),
        (Raft, "role n9 is leader", r#"unknown name "n9"; possible: n1, n2"#),
        (Raft, "outcome c1 0 is ok", "possible: 1, 2"),
        (Raft, "check log_maching is holds", r#"did you mean "log_matching"?"#),
        (Raft, "check sold_once is holds", "possible: election_safety"),
        (Raft, "check linearizable_history is fails", r#""failure linearizable_history"?"#),
        (Locks, "holder stok is c1", r#"did you mean "stock"?"#),
        (Cache, "state n1 xx is I", "possible: x, y"),
        (Queue, "state m1 is done", "possible: p1-1, p1-2"),
        (Queue, "state c1-1 is done", "p1-1"),
        (Detectors, "trusted n2 akka is yes", "phi_akka"),
        (Detectors, "incarnation n2 timeout is 1", "possible: swim, lifeguard"),
        (Detectors, "opinion n1 n1 swim is alive", "must name two different nodes"),
        (System, "stock pens at most 0", r#"did you mean "pen"?"#),
        (System, "holder nail is c1", "cup, c1-1"),
        (System, "condition n7 is up", "store"),
        (System, "pocket c1 is 1", "w1"),
        (System, "copy c1 pen is 1", "possible: x"),
        // Answers.
        (Raft, "role n1 is leder", r#"never "leder"; did you mean "leader"?"#),
        (Raft, "role n1 is not nothing", "possible: follower, candidate, leader, down, paused"),
        (Raft, "leader is c1", "possible: n1, n2, n3, n4, n5, nobody"),
        (Raft, "leader is bob", "possible: n1, n2, n3, n4, n5, nobody"),
        (Raft, "leaders is n2 n1", r#"did you mean "n1 n2"?"#),
        (Raft, "committed is many", "must be a whole number"),
        (Raft, "committed is -1", "possible: 0, 1, 2"),
        (Raft, "outcome c1 1 is uncomitted", r#"did you mean "uncommitted"?"#),
        (Raft, "told c1 is pending", "nothing yet"),
        (Locks, "holder stock is nothing", "nobody"),
        (Locks, "waits c1 is nobody", "stock"),
        (Cache, "state n1 x is modified", "IM_AD"),
        (Cache, "memory x is seven", "did you mean"),
        (Detectors, "trusted n2 swim is false", "possible: yes, no"),
        (Detectors, "silence n1 n2 is 150ms", "possible: 0.1 s, 0.2 s"),
        (Generals, "attacks n1 is true", "possible: yes, no, nothing"),
        (System, "shipped c1 is 3", "possible: 0, 1, 2, more"),
        (Paxos, "promised n1 is 2.4", "2.3"),
        (Paxos, "voted_in n1 is X", "1.1"),
        (Paxos, "slot 1 is severl", r#"did you mean "several"?"#),
        // Comparisons.
        (Raft, "role n1 at least 2", "is not a number; possible: role n1 is follower"),
        (Raft, "committed at least 5s", "must be a whole number"),
        (Raft, "committed at least more", "must be a whole number"),
        (Raft, "committed at most -1", "possible: 0, 1, 2"),
        (Raft, "leader at least 2", "must lie between 0 and 1"),
        (Detectors, "silence n1 n2 at least 2 minutes", "must be a time"),
        // Events.
        (Cache, "commit", "never happens in this lab; possible: fault, failure"),
        (Raft, "locks deadlock", "never happens in this lab; possible: leader, commit"),
        (Raft, "role_change c1", "possible: role_change, role_change n1"),
        (Raft, "failure sold_once", "possible: failure, failure election_safety"),
        (Queue, "leadr", "possible: fault"),
        // Text after the end.
        (Raft, "leader is n1 for 2 seconds", "possible: leader is n1, leader is n1 for 2s"),
        (Raft, "committed at least 5 for 2 seconds", r#"ends before "for 2 seconds""#),
        (Raft, "value x is not 7 and leader is n2", r#"ends before "and leader is n2""#),
        (Raft, "value x is 1 or value x is 2 for 1s", r#"ends before "or value x is 2 for 1s""#),
        (Raft, "commit 3 times for 1s", r#"did you mean "commit 3 times"?"#),
        (Raft, "role n1 is leader now", r#"never "leader now""#),
    ] {
        let scenario = default_run(lab);
        let problem = scenario.scope().closed().condition(text).expect_err(text).to_string();
        assert!(problem.contains(said), "{text}: {problem}");
    }
}

#[test]
fn what_can_be_meant_is_accepted() {
    for (lab, text) in [
        (Lab::Raft, "role n1 is paused"),
        (Lab::Raft, "told c1 is nothing yet"),
        (Lab::Raft, "value x is \"rock and roll\" for 2s"),
        (Lab::Raft, "leaders at least 2 at any time"),
        (Lab::Raft, "check linearizable_history is fails"),
        (Lab::Locks, "queue stock is c2 c1"),
        (Lab::Cache, "state n1 x is IM_AD"),
        (Lab::Queue, "state p1-500.1 is nothing"),
        (Lab::System, "locks deadlock 2 times"),
        (Lab::System, "holder c1-1 is nothing"),
        (Lab::System, "condition store is cut off"),
    ] {
        assert_eq!(default_run(lab).scope().closed().outcome(text).err(), None, "{text}");
    }
}

#[test]
fn keys_and_values_are_those_of_the_script_unless_a_person_may_add_more() {
    let scenario = case("committed-write-behind-a-snapshot");
    let (open, closed) = (scenario.scope(), scenario.scope().closed());
    for (text, accepted) in [
        ("value k is v", (true, true)),
        ("value k is vv1", (true, true)),
        ("value k is banana", (true, false)),
        ("value kk is v", (true, false)),
        ("told c1 is unknwon", (false, false)),
        ("value k is v twice", (false, false)),
    ] {
        let found = (open.condition(text).is_ok(), closed.condition(text).is_ok());
        assert_eq!(found, accepted, "{text}");
    }
}

#[test]
fn every_topic_refuses_a_misspelt_subject() {
    for lab in Lab::ALL {
        let scenario = default_run(lab);
        let scope = scenario.scope().closed();
        for topic in topics(lab) {
            for place in 0..topic.about.len() {
                let fitting = scope.fitting(topic, place, &["qqq".to_owned()]);
                assert!(fitting.is_empty(), "{lab:?}: {}", topic.word);
            }
        }
    }
}

#[test]
fn a_file_and_a_link_with_such_conditions_open_whole_and_are_warned_of() {
    let file = r#"{ "lockstep": 1, "lab": "detectors",
        "breakpoints": ["fault", "trusted n2 swim is false", "commit", "score n1 at least 1 or so"],
        "choices": [
            { "at": "1s", "say": { "en": "A", "id": "A", "ask": "trusted n2 akka" } },
            { "at": "2s", "say": { "en": "B", "id": "B", "expect": { "done n1": "none" } } },
            { "at": "3s", "say": { "en": "C", "id": "C", "decided": "locks abort" } } ] }"#;
    let scenario = Scenario::from_json(file).expect("it opens");
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    let places: Vec<String> = scenario.warnings().into_iter().map(|it| it.place).collect();
    let breakpoints = ["breakpoints[1]", "breakpoints[2]", "breakpoints[3]"];
    let captions = ["captions[0].ask", "captions[1].expect", "captions[2].decided"];
    assert_eq!(places, [breakpoints, captions].concat());
}

mod long {
    use super::*;

    #[test]
    fn no_story_is_warned_of_and_no_answer_of_its_run_is_refused() {
        let mut labs = Vec::new();
        for story in Story::ALL {
            let scenario = story.scenario();
            assert_eq!(scenario.warnings(), [], "{story:?}");
            // Only the sampled stories are played, and the first of each lab.
            if labs.contains(&scenario.config.lab()) && !sample::has(story, 4) {
                continue;
            }
            labs.push(scenario.config.lab());
            let (scope, mut session) = (scenario.scope().closed(), scenario.open());
            let mut queries = Vec::new();
            // Backwards, so that the queries of the end are also asked where they have no answer
            // yet.
            for part in (0..=3).rev() {
                session.go(Goal::Moment(Moment::after(scenario.until_us * part / 3)));
                if queries.is_empty() {
                    queries = session.queries();
                }
                for query in &queries {
                    let answer = session.answer(query);
                    let fact = Fact { query: query.clone(), relation: Relation::Is, answer };
                    let condition =
                        Condition { occasion: Occasion::Fact(fact), for_us: 0, times: 0 };
                    assert_eq!(scope.check(&condition), Ok(()), "{story:?}: {condition:?}");
                }
            }
        }
    }
}
