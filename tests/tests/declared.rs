//! The rules that every declared lab's table must keep, and the framework tried with the example.

use std::collections::BTreeSet;

use lockstep_core::check::Check;
use lockstep_core::lab::declared::{Manifest, Subject, Topic};
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::machine::AnyTraceEvent;
use lockstep_core::lab::numbered::{AnyBug, AnySetting};
use lockstep_core::lab::query::NOTHING;
use lockstep_core::lab::view::message_kind_name;
use lockstep_core::lab::{Choice, EventKind, Lab, LabConfig, Session, TraceEvent};
use lockstep_core::scenario::gallery::{Section, Story};
use lockstep_core::scenario::{Scenario, result_json};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;
use serde_json::json;

/// The keys that a trace event shares its JSON object with.
const EVENT_KEYS: [&str; 7] = ["type", "id", "time_us", "node", "event", "note", "causes"];

fn are_distinct<T: PartialEq>(all: impl Iterator<Item = T>) -> bool {
    let all: Vec<T> = all.collect();
    all.iter().enumerate().all(|(index, one)| !all[..index].contains(one))
}

#[test]
fn looks_timers_and_blocks_are_distinct() {
    assert!(are_distinct(Lab::ALL.into_iter().map(Lab::first)), "two labs have one block");
    for Manifest { lab, messages, states, timers, .. } in Lab::manifests() {
        assert!(are_distinct(messages.iter().map(|it| it.look)), "{lab:?}: a shape twice");
        assert!(are_distinct(states.iter().map(|it| it.look)), "{lab:?}: a tone twice");
        assert!(are_distinct(timers.iter()), "{lab:?}: a timer role twice");
    }
}

#[test]
fn no_bug_setting_or_check_has_the_name_of_one_in_another_lab() {
    for names in [
        AnyBug::all().map(AnyBug::name).collect::<Vec<_>>(),
        AnySetting::all().map(AnySetting::name).collect(),
        Check::all().map(Check::name).collect(),
        Story::ALL.map(Story::name).into(),
    ] {
        let mut seen = BTreeSet::new();
        let taken: Vec<_> = names.into_iter().filter(|name| !seen.insert(*name)).collect();
        assert_eq!(taken, [""; 0], "these names are taken");
    }
}

#[test]
fn every_lab_has_a_story_and_every_bug_has_one_that_fails_a_check() {
    for manifest in Lab::with_protocol().filter_map(Lab::manifest) {
        let lab = manifest.lab;
        assert!(Section::Of(lab).stories().next().is_some(), "{lab:?} has no story");
        let stories = Section::BrokenOf(lab).stories().count();
        assert_eq!(stories, manifest.bugs.len(), "{lab:?}: one story for each bug");
        for bug in manifest.all_bugs() {
            let (name, scenario) = (bug.name(), Story::of_bug(bug).scenario());
            assert_eq!(scenario.config.all_bugs().collect::<Vec<_>>(), [bug], "{name}");
            let session = played(&scenario);
            assert!(session.checks().iter().any(|it| it.verdict.name() == "fails"), "{name}");
        }
    }
}

#[test]
fn a_node_reports_each_setting_as_it_was_set() {
    for manifest in Lab::manifests() {
        for setting in manifest.all_settings() {
            let config = LabConfig::default_of(manifest.lab);
            let bounds = manifest.narrowed(setting.name(), &config).unwrap_or(setting.bounds());
            let mut session = Session::open(&config, 1, Vec::new());
            for value in [bounds.high, bounds.low] {
                session.act(Choice::Set { setting: setting.number(), value });
                assert_eq!(session.setting(setting), Some(value), "{}", setting.name());
            }
        }
    }
}

/// Lists the fields of the nodes, and the queries that have an answer at the session's cursor.
fn answered_words(manifest: &Manifest, session: &Session) -> Vec<&'static str> {
    let subjects = session.subjects();
    let has_answer = |topic: &&Topic| {
        let is_answered = |query: String| session.answer(&query) != NOTHING;
        match topic.about {
            [] => is_answered(topic.word.to_owned()),
            [Subject::Request] => is_answered(format!("{} 1", topic.word)),
            [Subject::Name] => is_answered(format!("{} x", topic.word)),
            [subject] => {
                subjects.of(*subject).iter().any(|it| is_answered(format!("{} {it}", topic.word)))
            }
            _ => panic!("`{}` has more than one subject", topic.word),
        }
    };
    let view = session.view(0);
    let fields = view.declared_nodes().iter().flat_map(|node| node.fields.iter().map(|it| it.0));
    manifest.queries.iter().filter(has_answer).map(|topic| topic.word).chain(fields).collect()
}

fn example(config: &str, choices: &str) -> Result<Scenario, String> {
    let file = format!(
        r#"{{"lockstep": 1, "lab": "example", "until": "2s", "config": {{{config}}},
            "choices": [{{"at": "10ms", "client": "c1", "write": {{"value": 9}}}}{choices}]}}"#
    );
    Scenario::from_json(&file).map_err(|problem| problem.to_string())
}

fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    session
}

#[test]
fn a_result_has_each_node_with_its_state_and_fields() {
    let scenario = example(r#""servers": 1, "retry": "2s""#, "").expect("the file is valid");
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    let session = played(&scenario);
    assert_eq!(session.answer("stores n1"), "9");
    let server = json!({"name": "n1", "up": true, "paused": false, "state": "serving",
        "fields": {"stores": 9, "version": 1}});
    assert_eq!(result_json(&session)["state"]["nodes"][0], server);
}

#[test]
fn bad_input_is_refused_with_its_place() {
    let write = |arguments| format!(r#", {{"at": "1s", "client": "c1", "write": {arguments}}}"#);
    for (config, choices, place) in [
        (r#""servers": 10"#, String::new(), "config.servers"),
        (r#""clients": 2"#, String::new(), "config.clients"),
        (r#""retry": "1ms""#, String::new(), "config.retry"),
        (r#""heartbeat": "1s""#, String::new(), "config.heartbeat"),
        (r#""features": {"pre_vote": true}"#, String::new(), "config.features.pre_vote"),
        (r#""bugs": ["vote_twice"]"#, String::new(), "config.bugs[0]"),
        ("", write(r#"{"value": 100}"#), "choices[1].write.value"),
        ("", write(r#"{"valeu": 1}"#), "choices[1].write.valeu"),
    ] {
        let problem = example(config, &choices).expect_err("the file is refused");
        assert!(problem.contains(place), "{place}: {problem}");
    }
}

#[test]
fn a_liveness_check_waits_for_the_end_of_faults() {
    let verdict = |config, choices| {
        let session = played(&example(config, choices).expect("the file is valid"));
        let verdict = &session.checks()[1].verdict;
        verdict.assumption().map_or(verdict.name(), |assumption| assumption.name())
    };
    let (bug, cut) = (
        r#""bugs": ["write_not_retried"]"#,
        r#", {"at": "11ms", "partition": [["c1"], ["n1", "n2", "n3"]]}"#,
    );
    let healed = format!(r#"{cut}, {{"at": "1s", "heal": "all"}}"#);
    assert_eq!(verdict("", cut), "nodes_failed");
    assert_eq!(verdict("", &healed), "holds");
    assert_eq!(verdict(bug, cut), "nodes_failed");
    assert_eq!(verdict(bug, &healed), "fails");
    let crashes = r#", {"at": "11ms", "crash": "n1"}, {"at": "11ms", "crash": "n2"}"#;
    assert_eq!(verdict("", crashes), "too_many_faults");
}

mod long {
    use super::*;

    #[test]
    fn random_runs_show_every_message_state_and_query_and_come_back_from_their_files() {
        for manifest in Lab::with_protocol().filter_map(Lab::manifest) {
            let lab = manifest.lab;
            let (mut seen, mut answered) = (BTreeSet::new(), BTreeSet::new());
            let names = manifest.messages.iter().map(|it| it.name);
            let names: BTreeSet<_> =
                names.chain(manifest.states.iter().map(|it| it.name)).collect();
            let words = manifest.queries.iter().map(|topic| topic.word);
            let words: BTreeSet<_> = words.chain(manifest.gauges.iter().map(|it| it.1)).collect();
            for seed in 0..200 {
                if seed >= sample::runs(200) && names.is_subset(&seen) && words.is_subset(&answered)
                {
                    break;
                }
                let trial = draw(seed, RandomOptions { lab, ..RandomOptions::default() }).trial;
                let scenario = Scenario::of_trial(&trial);
                answered.extend(answered_words(manifest, &played(&scenario)));
                assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario), "seed {seed}");
                let mut run = trial.config.begin(seed, true);
                while run.step(&trial.choices, Goal::Moment(trial.end)).is_some() {
                    let lanes = run.world.nodes().iter().filter_map(|node| node.process.lane(0));
                    let lanes: Vec<_> = lanes.collect();
                    let states =
                        manifest.states.iter().filter(|it| lanes.contains(&it.look.lane_state()));
                    seen.extend(states.map(|state| state.name));
                }
                for event in run.world.take_events() {
                    match event.what {
                        EventKind::Sent { message, .. } => {
                            seen.extend([message_kind_name(&message)])
                        }
                        EventKind::Noted(TraceEvent::Own(AnyTraceEvent::Declared(event))) => {
                            let clash =
                                event.fields.iter().find(|(key, _)| EVENT_KEYS.contains(key));
                            assert_eq!(
                                clash, None,
                                "{lab:?}: `{}` has a reserved field",
                                event.name
                            );
                        }
                        _ => {}
                    }
                }
            }
            assert_eq!(&names - &seen, BTreeSet::new());
            assert_eq!(&words - &answered, BTreeSet::new());
        }
    }
}
