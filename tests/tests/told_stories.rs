//! What stories say is true of their runs, and what they ask is answered by them.

use lockstep_core::lab::query::{Answers, NOBODY, topic};
use lockstep_core::scenario::gallery::{Section, Story};
use lockstep_core::scenario::story;
use lockstep_core::scenario::{Question, Scenario, Untrue};
use lockstep_core::sim::run::Goal;

/// A sentence of so many characters is read in some ten seconds, and fits into its strip.
const READABLE: usize = 175;

#[test]
fn what_a_story_says_is_true_of_its_run() {
    for story in Story::ALL {
        let scenario = story.scenario();
        assert_eq!(scenario.untrue(scenario.end()), [], "{story:?}");
    }
}

#[test]
fn a_story_takes_nothing_for_granted_that_is_not_checked() {
    for story in Story::ALL {
        let scenario = story.scenario();
        for (nth, caption) in scenario.captions.iter().enumerate() {
            assert!(!caption.expect.is_empty(), "{story:?}, {nth}");
            for text in [&caption.english, &caption.indonesian] {
                assert!(text.chars().count() <= READABLE, "{story:?}, {nth}: {text}");
            }
        }
        let last = scenario.captions.last().expect("it says something");
        assert!(last.at.time_us < scenario.until_us, "{story:?} ends");
    }
}

#[test]
fn a_run_answers_what_its_story_asks_with_something_that_can_be_chosen() {
    let mut asked = 0;
    for story in Story::ALL {
        let scenario = story.scenario();
        let names = scenario.config.names();
        let mut session = Scenario { cursor: None, ..scenario.clone() }.open();
        for pair in scenario.captions.windows(2) {
            let question = pair[0].ask.as_ref().and_then(Question::query);
            let Some(query) = question else { continue };
            let topic = topic(scenario.config.lab(), names, query, true).expect("it was checked");
            session.go(Goal::Moment(pair[1].at));
            let answer = session.answer(query);
            let is_node = || names.nodes().any(|(_, name)| name.to_string() == answer);
            let can_be_chosen = match topic.answers {
                Answers::OneOf(words) => words.contains(&&*answer),
                _ => answer == NOBODY || is_node(),
            };
            assert!(can_be_chosen, "{story:?}: {query}? {answer}");
            asked += 1;
        }
    }
    assert!(asked >= 10, "{asked}");
}

#[test]
fn an_exam_story_asks_at_least_twice_and_explains_each_answer_in_a_step_of_its_own() {
    for story in Story::ALL.into_iter().filter(|it| matches!(it.section(), Section::Exams(_))) {
        let scenario = story.scenario();
        assert_eq!(scenario.config.lab(), story.section().lab());
        let mut asked = 0;
        for (nth, caption) in scenario.captions.iter().enumerate() {
            if caption.ask.is_some() {
                let mut later = scenario.captions[nth + 1..].iter();
                let answer = later.find(|next| next.branch == caption.branch);
                assert!(answer.is_some_and(|answer| answer.ask.is_none()), "{story:?}, {nth}");
                asked += usize::from(caption.branch == 0);
            }
        }
        assert!(asked >= 2, "{story:?}");
    }
}

#[test]
fn a_sentence_that_is_not_true_is_found() {
    let text = r#"{ "lockstep": 1, "lab": "raft", "until": "1s", "choices": [ { "at": "500ms",
        "say": { "en": "n9?", "expect": { "committed": 7, "leader": "n4" } } } ] }"#;
    let scenario = Scenario::from_json(text).expect("a scenario");
    let untrue = scenario.untrue(scenario.end());
    let queries: Vec<&str> = untrue.iter().map(|one| one.query.as_str()).collect();
    assert_eq!(queries, ["committed", "leader"]);
    let committed =
        Untrue { caption: 0, query: "committed".into(), said: "7".into(), found: "0".into() };
    assert_eq!(untrue[0], committed);
}

/// Returns whether one sentence of an incident's story has these words, in English and Indonesian.
fn says(incident: Story, english: &str, indonesian: &str) -> bool {
    let captions = Scenario::from_json(incident.json()).expect("a scenario").captions;
    captions.iter().any(|one| one.english.contains(english) && one.indonesian.contains(indonesian))
}

#[test]
fn the_cloudflare_story_says_that_it_lacks_check_quorum_which_would_keep_its_leader() {
    let incident = story!("incident-cloudflare-2020");
    assert!(says(incident, "CheckQuorum option (off here)", "Andai opsi CheckQuorum aktif"));
    let with = r#""servers": 3, "features": { "check_quorum": true }"#;
    let text = incident.json().replace(r#""servers": 3"#, with);
    let mut session = Scenario::from_json(&text).expect("a scenario").open();
    // The last moment of the cut.
    session.go(Goal::Moment(lockstep_core::sim::time::Moment::before(2_450_000)));
    let answers = ["leader", "term n2", "role n1"].map(|query| session.answer(query).to_string());
    assert_eq!(answers, ["n3", "1", "candidate"]);
}

#[test]
fn the_aws_story_says_that_its_lease_is_not_from_the_report() {
    let (english, indonesian) = ("We added the lock and its lease", "hanya ada di model ini");
    assert!(says(story!("incident-aws-2025"), english, indonesian));
}
