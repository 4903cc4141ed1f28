//! A broken rule is told as the harm that it does.

use lockstep_core::lab::Lab;
use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::scenario::Scenario;
use lockstep_core::scenario::gallery::Story;

use crate::app::model::Model;
use crate::app::update::playground::{headline, visited};
use crate::app::update::tests::seek;
use crate::app::view::rendered::Rendered;
use crate::tools::quiz::Quiz;

/// Opens a story's run in the laboratory, at a time or else at its end.
fn run_of(story: Story, time_us: Option<u64>) -> Model {
    let scenario = Scenario { captions: Vec::new(), ..story.scenario() };
    let mut model = visited(&scenario.encode());
    seek(&mut model, time_us.unwrap_or(scenario.until_us));
    model
}

fn named(name: &str) -> Story {
    Story::ALL.into_iter().find(|it| it.name() == name).expect(name)
}

#[test]
fn the_harm_is_the_headline_and_the_check_its_remark() {
    for (story, harm, check) in [
        (
            "bug-vote-for-stale-log",
            "n3 won without the committed x=1, which is now lost.",
            "Leader completeness",
        ),
        (
            "system-bug-old-price",
            "c1 charges 12 for the book, although it costs 15.",
            "The price is correct",
        ),
    ] {
        let model = run_of(named(story), None);
        assert_eq!(headline(&model), harm);
        assert!(Rendered::of(&model).text(".situation").contains(&format!("“{check}” fails")));
    }
}

#[test]
fn a_broken_rule_is_no_harm_until_harm_follows() {
    let story = named("bug-vote-not-persisted");
    let end = run_of(story, None);
    assert!(headline(&end).starts_with("n1 and n2 have both led term 1"), "{}", headline(&end));
    let failures = end.run.scene.checks.iter().filter_map(|it| it.verdict.failure());
    let first_us = failures.map(|it| it.moment.time_us).min().unwrap();
    assert_eq!(
        headline(&run_of(story, Some(first_us + 1))),
        "n3 voted for n1 without saving the vote, so a restart would let it vote again. That \
         alone is no harm yet."
    );
}

#[test]
fn the_lock_lab_offers_its_own_rules() {
    assert!(Quiz::breakable(Lab::Locks).iter().all(|bug| matches!(bug, AnyBug::Lock(_))));
}

mod long {
    use super::*;

    #[test]
    fn each_rule_of_these_labs_has_a_sentence_of_harm() {
        let scenarios = Story::ALL.map(|story| (story, story.scenario().config));
        for lab in [Lab::Raft, Lab::Cache, Lab::Brokers, Lab::System] {
            for bug in Quiz::breakable(lab) {
                let mut stories = scenarios.iter().filter(|it| it.0.name().contains("bug-"));
                let (story, _) = stories.find(|it| it.1.all_bugs().any(|it| it == bug)).unwrap();
                let sentence = headline(&run_of(*story, None));
                assert!(sentence.ends_with('.') && !sentence.contains("” fails"), "{sentence}");
            }
        }
    }
}
