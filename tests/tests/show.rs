//! The field `show` in files and links, and the pictures of released stories, which lack it.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::show::{Picture, Show};

fn file(lab: &str, step: &str, screen: &str) -> String {
    let choices = format!("[{{ at: '1s', say: {{ en: 'Look.', show: {step} }} }}]");
    format!("{{ lockstep: 1, lab: '{lab}', choices: {choices}, show: {screen} }}")
}

#[test]
fn every_field_survives_a_link_and_a_file() {
    for (lab, step, screen) in [
        ("raft", "'log_table'", "'ring'"),
        ("raft", "{}", "{ story: false, select: 'n2', panel: 'checks' }"),
        ("raft", "{ with: ['outage', 'no_map'], log: [1, 3] }", "{ select: 'n1>n2#3' }"),
        ("locks", "{ picture: 'lease', range: [0, '2s'] }", "{ select: [3, 1] }"),
        ("detectors", "{ picture: 'pair', observer: 'n2', subject: 'n1' }", "{ aspect: 2 }"),
        ("system", "{ layer: 'queue', scene: 1, metric: 2 }", "{ layer: 'system', story: true }"),
    ] {
        let scenario = Scenario::from_json(&file(lab, step, screen)).unwrap();
        assert!(scenario.captions[0].show.is_some() && scenario.screen.is_some());
        assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
        assert_eq!(Scenario::from_json(&scenario.to_json()), Ok(scenario));
    }
}

#[test]
fn a_wrong_show_is_refused_with_its_place() {
    for (lab, step, screen, said) in [
        ("locks", "'laese'", "null", "\"lease\""),
        ("raft", "{ picture: 'lease' }", "null", "choices[0].say.show.picture"),
        ("paxos", "'ring'", "null", "choices[0].say.show"),
        ("raft", "{ layer: 'cache' }", "null", "say.show.layer"),
        ("queue", "{ subject: 'n60' }", "null", "n60"),
        ("detectors", "{ subject: 'n1', observer: 'n1' }", "null", "say.show.observer"),
        ("locks", "{ range: ['2s', '1s'] }", "null", "smaller value first"),
        ("raft", "{ with: ['outage', 'outage'] }", "null", "say.show.with"),
        ("raft", "{ panel: 'logs' }", "null", "no such field"),
        ("raft", "null", "{ panel: 'cheks' }", "\"checks\""),
        ("cache", "null", "{ aspect: 200 }", "show.aspect"),
    ] {
        let problem = Scenario::from_json(&file(lab, step, screen)).unwrap_err().to_string();
        assert!(problem.contains(said), "{problem}");
    }
}

#[test]
fn no_built_in_story_relies_on_the_rules_for_released_ones() {
    for story in Story::ALL {
        let scenario = story.in_english();
        let is_named = scenario.notes_with_pictures() == scenario.notes();
        assert!(is_named, "{}: give a step a `show`, which may be {{}}", story.name());
    }
}

/// Lists the pictures of the last published link of a story that names none.
fn released(name: &str) -> Vec<Show> {
    let lines = include_str!("../links/published.txt").lines();
    let lines = lines.filter(|line| line.split(' ').next() == Some(name));
    let mut runs = lines.map(|line| Scenario::decode(line.rsplit(' ').next().unwrap()).unwrap());
    let run = runs.rfind(|run| run.captions.iter().all(|step| step.show.is_none())).expect(name);
    run.notes_with_pictures().into_iter().map(|step| *step.show.unwrap_or_default()).collect()
}

#[test]
fn released_links_keep_their_pictures() {
    for (name, step, layer, picture) in [
        ("queue-blip", 2, None, Picture::Lines),
        ("queue-blip", 3, None, Picture::Ring),
        ("lock-paused-client", 1, None, Picture::Lease),
        ("cache-silent-upgrade", 0, None, Picture::States),
        ("cache-owner-crash", 0, None, Picture::Cards),
        ("system-tour-6a", 2, Some(Lab::Locks), Picture::Lease),
        ("system-tour-6c", 0, Some(Lab::Cache), Picture::States),
    ] {
        let show = &released(name)[step];
        assert_eq!((show.layer, show.picture), (layer, Some(picture)), "{name}");
    }
    assert_eq!(released("lock-paused-client")[0].range_us, Some((95_000, 1_020_000)));
    assert_eq!(released(Story::DEMO.name()).last().unwrap().scene, Some(7));
}
