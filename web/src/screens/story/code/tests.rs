//! Tests that the rules which stories and the site's source pages name really fire there.

use std::collections::btree_map::Entry;
use std::collections::{BTreeMap, BTreeSet};

use lockstep_core::lab::cluster::Rule as RaftRule;
use lockstep_core::lab::faults::{RandomOptions, Trial, draw};
use lockstep_core::lab::{Event, Lab, Session};
use lockstep_core::scenario::gallery::{ShortLink, Story};
use lockstep_core::scenario::{Cursor, Scenario};
use lockstep_core::sim::run::Goal;

use super::{DECISIONS, Decision};
use crate::labs::register::rules::BUGS;
use crate::shared::run::firing::Firing;
use crate::shared::run::rule::Rule;
use crate::shared::words::Language;
use crate::shared::words::stories::shows_bug;
use crate::tools::cards;

/// The keys of the rules that fire on the way to a step, each with its node.
type Fired = BTreeSet<(String, String)>;

fn story(name: &str) -> Story {
    Story::named(name).expect(name)
}

/// Lists the markers that have run in the events of one step.
fn fired_in(session: &Session, events: &[Event]) -> Fired {
    let (lab, names) = (session.config().lab(), session.names());
    let key = |it: Firing| (format!("{}/{}", it.lab.name(), it.marker), names.name(it.node));
    let firings = events.iter().filter_map(|event| Firing::of(lab, names, event)).map(key);
    let mut fired: Fired = firings.map(|(key, node)| (key, node.to_string())).collect();
    // A server that applies an entry has learned that it is committed, unless it has done that.
    if !fires_in(&fired, "raft/commit") && !fires_in(&fired, "raft/install_snapshot") {
        add_beside(&mut fired, "raft/apply", "raft/learn_commit");
    }
    fired
}

/// Adds a marker that leaves no event, wherever the rule that it accompanies has fired.
fn add_beside(fired: &mut Fired, rule: &str, marker: &str) {
    let nodes = Vec::from_iter(fired.iter().filter(|it| it.0 == rule).map(|it| it.1.clone()));
    fired.extend(nodes.into_iter().map(|node| (marker.to_owned(), node)));
}

fn by_step(events: &[Event]) -> impl Iterator<Item = &[Event]> {
    events.chunk_by(|one, other| one.id.step() == other.id.step())
}

/// Runs a story, and lists the markers that run between each caption and the one before it.
fn fired(name: &str) -> Vec<Fired> {
    let scenario = story(name).scenario();
    let (mut session, mut before, mut has_leases) = (scenario.open(), 0, false);
    let captions = scenario.captions.iter().filter(|caption| caption.branch == 0);
    let steps = captions.map(|caption| {
        session.go(Goal::Moment(caption.at));
        let first = std::mem::replace(&mut before, session.steps()) + 1;
        let events = session.events(first, before);
        let mut fired: Fired = by_step(&events).flat_map(|it| fired_in(&session, it)).collect();
        // Leases start again with a new leader, and not with the restart of any server.
        fired.retain(|it| it.0 != "locks/restart");
        if has_leases {
            add_beside(&mut fired, "raft/win_election", "locks/restart");
        }
        has_leases |= fires_in(&fired, "locks/grant_lock");
        fired
    });
    steps.collect()
}

fn has_fired(steps: &[Fired], decision: Decision) -> bool {
    let rule = Rule::named(story(decision.story).section().lab(), decision.rule);
    let firing = (rule.expect(decision.rule).key(), decision.node.to_owned());
    steps.get(decision.step - 1).is_some_and(|fired| fired.contains(&firing))
}

#[test]
fn each_named_rule_fired_at_its_node_since_the_previous_caption() {
    let mut mistakes = Vec::new();
    for decisions in DECISIONS.chunk_by(|one, other| one.story == other.story) {
        let steps = fired(decisions[0].story);
        for decision in decisions.iter().filter(|decision| !has_fired(&steps, **decision)) {
            mistakes.push(format!("{decision:?}; fired: {:?}", steps.get(decision.step - 1)));
        }
    }
    assert!(mistakes.is_empty(), "{}", mistakes.join("\n"));
}

#[test]
fn another_rule_node_or_step_has_not_fired() {
    let won = Decision { story: "first-election", step: 2, rule: "win_election", node: "n5" };
    let steps = fired(won.story);
    assert!(DECISIONS.contains(&won) && has_fired(&steps, won));
    for wrong in [
        Decision { rule: "refuse_second_vote", ..won },
        Decision { node: "n1", ..won },
        Decision { step: 1, ..won },
        Decision { step: 3, ..won },
        Decision { step: 99, ..won },
    ] {
        assert!(!has_fired(&steps, wrong), "{wrong:?}");
    }
}

/// Lists the rules of all published labs.
fn all_rules() -> impl Iterator<Item = Rule> {
    let declared = Lab::with_protocol().filter(|lab| lab.name() != "example").flat_map(|lab| {
        let rules = lab.manifest().into_iter().flat_map(|manifest| manifest.rules);
        rules.map(move |rule| Rule::Listed(lab, rule))
    });
    RaftRule::ALL.map(Rule::Raft).into_iter().chain(Rule::typed(Lab::System)).chain(declared)
}

/// Lists the keys of all rules, and of the markers that only cards name.
fn all_markers() -> BTreeSet<String> {
    all_rules().map(Rule::key).chain(cards::markers().map(str::to_owned)).collect()
}

#[test]
fn each_rule_has_an_excerpt_of_the_function_that_its_table_names() {
    let pinned = include_str!("../../../../build/source/excerpts.txt").replace('\r', "");
    for rule in all_rules() {
        let (key, source) = (rule.key(), rule.source());
        let (_, excerpt) = pinned.split_once(&format!("== {key}\n")).expect(&key);
        let (_, listing) = excerpt.split_once("\n-- ").expect(&key);
        let (_, function) = listing.split_once("   fn ").expect(&key);
        assert!(listing.starts_with(&source.file), "{key}");
        assert!(function.starts_with(&format!("{}(", source.function)), "{key}");
    }
    let cut = BTreeSet::from_iter(pinned.lines().filter_map(|line| line.strip_prefix("== ")));
    assert_eq!(cut, all_markers().iter().map(String::as_str).collect());
}

/// Tells whether a rule fires in a step.
fn fires_in(step: &Fired, key: &str) -> bool {
    step.iter().any(|(other, _)| other == key)
}

/// Tells whether a marker runs in a session's last step.
fn has_just_fired(session: &Session, key: &str) -> bool {
    fires_in(&fired_in(session, &session.events(session.steps(), session.steps())), key)
}

/// Returns the link to the earliest firing of a marker in some random runs.
fn random_firing(key: &str) -> Option<String> {
    let lab = Lab::ALL.into_iter().find(|lab| key.split('/').next() == Some(lab.name()))?;
    let firing = |seed| {
        let Trial { config, seed, mut choices, end } =
            draw(seed, RandomOptions { lab, wild: false, bug: None }).trial;
        let mut session = Session::open(&config, seed, choices.clone());
        session.go(Goal::Moment(end));
        let events = session.events(1, session.steps().min(3_000));
        let step = by_step(&events).find(|it| fires_in(&fired_in(&session, it), key))?;
        session.go(Goal::Steps(step[0].id.step()));
        let at = session.moment();
        choices.retain(|(made, _)| *made <= at);
        let (cursor, until_us) = (Some(Cursor { branch: 0, at }), at.time_us + 1_000_000);
        Some(Scenario { config, seed, choices, cursor, until_us, ..Scenario::default() }.encode())
    };
    (0..600).filter_map(firing).min_by_key(String::len)
}

/// Finds the first step in which each of these markers runs. A story that shows a rule's code comes
/// first, then one with a planted bug, and then a random run.
fn find_firings(keys: &[String]) -> BTreeMap<String, String> {
    let mut stories = Story::ALL;
    let shows_code = |story: &Story| DECISIONS.iter().any(|it| it.story == story.name());
    stories.sort_by_key(|story| (shows_bug(*story), !shows_code(story)));
    let mut found = BTreeMap::new();
    for story in stories.into_iter().filter(|story| story.tour_part().is_none()) {
        for (step, fired) in fired(story.name()).iter().enumerate() {
            for key in keys.iter().filter(|key| fires_in(fired, key)) {
                found.entry(key.clone()).or_insert_with(|| ShortLink { story, step }.to_string());
            }
        }
    }
    for key in keys {
        if let Entry::Vacant(missing) = found.entry(key.clone()) {
            missing.insert(random_firing(key).unwrap_or_default());
        }
    }
    found
}

#[test]
fn each_rule_fires_in_the_step_that_its_source_page_links_to() {
    let file = include_str!("../../../../build/source/firings.json");
    let links: BTreeMap<String, String> = serde_json::from_str(file).unwrap();
    let mut stories = BTreeMap::new();
    let is_wrong = |key: &String| {
        let link = links.get(key).map_or("", String::as_str);
        let Some(Ok(link)) = ShortLink::read(link) else {
            let Ok(run) = Scenario::decode(link) else { return true };
            let mut session = run.open();
            session.go(Goal::Moment(run.end()));
            return !has_just_fired(&session, key);
        };
        let steps = stories.entry(link.story.name()).or_insert_with(|| fired(link.story.name()));
        !fires_in(&steps[link.step], key)
    };
    let wrong = Vec::from_iter(all_markers().into_iter().filter(is_wrong));
    assert!(wrong.is_empty(), "firings.json lacks {wrong:?}. Found: {:#?}", find_firings(&wrong));
}

#[test]
fn each_rule_has_words_and_is_broken_in_a_story_of_its_lab() {
    crate::labs::come();
    for rule in Rule::typed(Lab::System) {
        assert_ne!(rule.text(Language::ENGLISH), rule.name());
    }
    for (rule, name) in BUGS {
        let lab = story(name).section().lab();
        assert!(shows_bug(story(name)) && Rule::named(lab, rule).is_some(), "{rule}: {name}");
    }
}
