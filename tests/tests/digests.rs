//! The steps of every story, pinned: whatever else changes, no run does.
//!
//! `links/stories.txt` has a line for each branch of each story: the story's name, the branch, its
//! number of steps, and its digest at the end of the part worth watching. After adding or rewriting
//! a story, or after a protocol fix that changes one, regenerate the list with
//!
//! ```text
//! LOCKSTEP_REGENERATE=1 cargo test --test all digests::
//! ```
//!
//! `links/stories-N.txt` has the same for each released engine, whose runs keep its rules. A
//! story that is rewritten leaves them. Whoever raises the version after a release copies
//! `stories.txt` beside it.

use std::fmt::Write as _;
use std::path::PathBuf;

use lockstep_core::scenario::gallery::Story;
use lockstep_core::scenario::{Cursor, ENGINE_VERSION, Scenario};
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::time::Moment;

fn path(name: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("links").join(name)
}

/// A line for each branch of a story, by these rules.
fn lines(story: Story, rules: EngineVersion) -> String {
    let mut scenario = story.scenario();
    scenario.config.rules = rules;
    let at = Moment::after(scenario.until_us);
    let mut lines = String::new();
    for branch in 0..=scenario.branches.len() {
        let cursor = Some(Cursor { branch, at });
        let mut session = Scenario { cursor, ..scenario.clone() }.open();
        while !session.work(u64::MAX) {}
        let (name, steps, digest) = (story.name(), session.steps(), session.digest());
        writeln!(lines, "{name} {branch} {steps} {digest:016x}").expect("memory");
    }
    lines
}

#[test]
fn every_story_takes_the_steps_that_it_took() {
    let today: String =
        Story::ALL.into_iter().map(|story| lines(story, EngineVersion::TODAY)).collect();
    if std::env::var_os("LOCKSTEP_REGENERATE").is_some() {
        std::fs::write(path("stories.txt"), &today).expect("the list is written");
    }
    let pinned =
        std::fs::read_to_string(path("stories.txt")).expect("the list of the stories' steps");
    for (pinned, today) in pinned.lines().zip(today.lines()) {
        assert_eq!(pinned, today, "name, branch, steps, digest");
    }
    assert_eq!(pinned.lines().count(), today.lines().count(), "a story or a branch is not listed");
}

#[test]
fn every_story_goes_by_the_rules_of_its_time() {
    (1..ENGINE_VERSION).for_each(takes_the_pinned_steps);
}

fn takes_the_pinned_steps(engine: u32) {
    let pinned =
        std::fs::read_to_string(path(&format!("stories-{engine}.txt"))).expect("its steps");
    let named = |name: &str| Story::named(name);
    let mut names: Vec<&str> = pinned.lines().filter_map(|line| line.split(' ').next()).collect();
    names.dedup();
    let story = |name| named(name).unwrap_or_else(|| panic!("there is no story {name} any more"));
    let first: String =
        names.into_iter().map(|name| lines(story(name), EngineVersion::of(engine))).collect();
    for (pinned, first) in pinned.lines().zip(first.lines()) {
        assert_eq!(pinned, first, "name, branch, steps, digest");
    }
    assert_eq!(pinned.lines().count(), first.lines().count(), "a branch is not listed");
}
