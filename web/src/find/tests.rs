//! Finding a story, without a browser.

use lockstep_core::scenario::gallery::Story;

use crate::app::action::{Action, Open, Page};
use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, settle};
use crate::find::catalogue::{Group, after};
use crate::find::hints::hints;
use crate::find::hits::{FORMER_HEADINGS, Hits};
use crate::find::progress::{Progress, Score};
use crate::find::register::{SHELVES, WEEKS};
use crate::find::{self, Shown};
use crate::run::Origin;
use crate::story;
use crate::words::Language;

fn visited(fragment: &str) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Visit(None, fragment.to_owned()))]);
    settle(&mut model);
    model
}

fn sorted(stories: impl IntoIterator<Item = Story>) -> Vec<&'static str> {
    let mut names: Vec<_> = stories.into_iter().map(Story::name).collect();
    names.sort_unstable();
    names
}

#[test]
fn every_story_is_listed_once_behind_an_entry_of_the_overview() {
    for language in Language::ALL {
        let pressed = |group| Hits::of(&language.group(group)).best.swap_remove(0).1;
        let listed = Group::all().flat_map(pressed);
        assert_eq!(sorted(listed), sorted(Story::ALL), "see find/register/topics.rs");
    }
}

#[test]
fn every_story_is_found_by_its_question_and_by_its_name() {
    for story in Story::ALL {
        for text in
            [Language::English.in_list(story), Language::Indonesian.in_list(story), story.name()]
        {
            let Hits { best, mentions, rules, .. } = Hits::of(text);
            let mut found = [best, mentions, rules].into_iter().flatten().flat_map(|(_, all)| all);
            assert!(found.any(|found| found == story), "{text}");
        }
    }
}

#[test]
fn the_course_has_every_question_once() {
    let questions = SHELVES.iter().flat_map(|shelf| shelf.groups()).flat_map(Group::stories);
    assert_eq!(sorted(WEEKS.iter().flat_map(|week| week.stories())), sorted(questions));
}

#[test]
fn the_words_of_syllabus_and_outage_find_their_story_first() {
    let expected = [
        (
            "deadlock; Deadlocks; dead lock; deadl; kebuntuan; what is a deadlock?",
            "lock-opposite-order",
        ),
        (
            "leader election; pemilihan leader; pemilihan pemimpin; consensus; raft; raft election",
            "first-election",
        ),
        (
            "split brain; split-brain; CAP; partition; partisi jaringan; data loss",
            "minority-leader",
        ),
        ("quorum; mayoritas; why odd number of nodes; how many replicas", "smallest-cluster"),
        ("Paxos; basic paxos; proposer; single decree", "paxos-chosen"),
        ("multi-paxos; Multi Paxos", "paxos-gap"),
        ("flexible paxos; kuorum fleksibel", "paxos-flexible-quorums"),
        ("PBFT; BFT; byzantine fault tolerance; bizantium", "pbft-normal-case"),
        ("equivocation; pengkhianat", "pbft-lying-primary"),
        ("3f+1; byzantine generals", "pbft-three-replicas"),
        ("view change; pergantian view", "pbft-view-change"),
        ("livelock; dueling proposers", "paxos-duel"),
        (
            "2PC; two-phase commit; two phase commit; atomic commit; commit dua fase; \
             distributed transactions; transaksi terdistribusi",
            "commit-transfer",
        ),
        ("3PC; three-phase commit; commit tiga fase", "commit-three-phase"),
        ("in doubt", "commit-blocks"),
        ("prevote; pre-vote", "disruptive-server"),
        ("stale read; clock skew; linearizable", "stale-lease"),
        ("idempotency", "applied-twice"),
        ("dining philosophers", "lock-ring"),
        ("fencing; lease; GC pause; distributed locking", "lock-paused-client"),
        ("starvation; kelaparan", "lock-reader-stream"),
        ("wound wait; deadlock prevention", "lock-prevention"),
        ("MESI; cache coherence; koherensi; konsistensi cache; cache", "cache-silent-upgrade"),
        ("false sharing", "cache-false-sharing"),
        ("twice; dua kali; at least once; queue", "queue-fifty-runs"),
        ("exactly once; exactly-once", "queue-exactly-once"),
        (
            "fsync; pesan hilang; write-ahead log fsync; data hilang setelah mati listrik",
            "queue-acknowledged-gone",
        ),
        ("at most once; masalah produsen konsumen", "queue-acknowledged-gone"),
        ("dead letter; DLQ; pesan beracun", "queue-poison"),
        ("consistent hashing; sharding", "queue-one-leaves"),
        ("heartbeat; timeout; failure detector; deteksi kegagalan", "detector-dead-slow-cut"),
        ("phi; φ accrual; cassandra", "detector-three-eights"),
        ("gossip; gosip; SWIM", "detector-one-way"),
        ("two generals; dua jenderal", "generals-together"),
        ("Lamport; lamport clocks; logical clock; happened before; jam logis", "lamport-clocks"),
        ("vector clock; Vector clocks; jam vektor", "vector-clocks"),
        ("tour; tur", "system-tour-1"),
        ("outage; github", "incident-github-2018"),
        ("dynamodb", "incident-aws-2025"),
    ];
    let mut missed = Vec::new();
    for (searches, name) in expected {
        let first =
            searches.split("; ").map(|text| (text, Hits::of(text).first().map(Story::name)));
        missed.extend(first.filter(|(_, first)| *first != Some(name)));
    }
    assert_eq!(missed, []);
}

#[test]
fn the_words_of_testing_and_exams_find_their_story_first() {
    for (text, name) in [
        ("chaos", "system-tour-7"),
        ("nemesis", "system-tour-7"),
        ("fault injection", "system-tour-7"),
        ("invariant", "system-tour-9"),
        ("trace", "system-tour-4"),
        ("kuis", "system-tour-9"),
        ("latihan ujian", "who-can-be-elected"),
        ("exam", "q2-which-entries-are-safe"),
        ("soal ujian", "q2-which-entries-are-safe"),
        ("nextIndex", "q4-wrong-next-index"),
        ("serializability", "exam-not-two-phase"),
    ] {
        assert_eq!(Hits::of(text).first().map(Story::name), Some(name), "{text}");
    }
}

#[test]
fn a_heading_of_an_earlier_release_finds_the_stories_under_todays() {
    let stories = |text| -> Vec<Story> {
        Hits::of(text).best.into_iter().flat_map(|(_, stories)| stories).collect()
    };
    assert_eq!(stories("all questions"), stories("all stories"));
    assert!(stories("all questions").len() > 50);
    for (former, heading) in FORMER_HEADINGS {
        assert!(!stories(heading).is_empty(), "{heading}");
        assert_eq!(former.map(stories), [heading; 2].map(stories), "{heading}");
    }
}

#[test]
fn broken_rules_are_folded_away_unless_nothing_else_is_found() {
    let is_rules = |(group, _): &(Group, _)| matches!(group, Group::Rules(_));
    let twice = Hits::of("twice");
    assert!(!twice.best.iter().any(is_rules) && !twice.rules.is_empty());
    for text in ["planted bugs", "broken rules"] {
        let rules = Hits::of(text);
        assert_eq!(rules.best.iter().filter(|listed| is_rules(listed)).count(), SHELVES.len());
    }
}

#[test]
fn where_nothing_is_found_other_searches_are_offered() {
    for (text, offered) in [
        ("dedlock", vec!["deadlock"]),
        ("laeder elektion", vec!["leader election"]),
        ("zab", vec!["Log replication"]),
        ("hotstuff", vec!["Byzantine faults"]),
        ("kubernetes deadlock", vec!["deadlock"]),
        ("herd", vec![]),
        ("xyzzy", vec![]),
        ("?!", vec![]),
    ] {
        assert_eq!(Hits::of(text).first(), None, "{text}");
        assert_eq!(hints(text, Language::English), offered);
    }
}

#[test]
fn a_phrase_of_one_s_own_leads_to_its_story() {
    for (text, name) in [
        ("pesan dobel", "queue-fifty-runs"),
        ("jaringan putus jadi dua", "minority-leader"),
        ("byzantine agreement", "pbft-normal-case"),
        ("lock holder dies", "lock-paused-client"),
        ("pemegang lock mati", "lock-paused-client"),
    ] {
        let found = Hits::of(text).best.into_iter().flat_map(|(_, stories)| stories);
        let near = super::hits::nearest(text).into_iter().map(|(_, story)| story);
        let offered: Vec<_> = found.chain(near).map(Story::name).take(4).collect();
        assert!(offered.contains(&name), "{text}: {offered:?}");
    }
    assert!(super::hits::nearest("xyzzy").is_empty());
}

#[test]
fn each_view_has_an_address() {
    let searches = ["deadlock", "φ & 100% #1+2"].map(Shown::search);
    for shown in searches.into_iter().chain([Shown::Overview, Shown::Course]) {
        assert_eq!(visited(&shown.fragment()).find.shown, Some(shown));
    }
    assert_eq!(visited("find=split%20brain").find.chosen, Some(Story::MinorityLeader));
    assert_eq!(visited("find=%ff%").find.chosen, None);
}

#[test]
fn escape_leads_from_a_search_to_the_overview_and_on_to_the_story() {
    let mut model = visited("find=twice");
    act(&mut model, [Action::Page(Page::Escape)]);
    assert_eq!(model.find.shown, Some(Shown::Overview));
    act(&mut model, [Action::Page(Page::Escape)]);
    assert!(model.find.shown.is_none() && model.story.is_some());
}

#[test]
fn a_link_to_a_story_that_does_not_exist_searches_for_its_words() {
    let model = visited("story=split-brain");
    assert!(matches!(model.notice, Some(Notice::Unknown(_))));
    assert_eq!(model.find.chosen, Some(Story::MinorityLeader));
}

#[test]
fn the_next_question_is_the_one_that_one_learns_next() {
    let path: Vec<_> = std::iter::successors(Some(Story::ALL[0]), |story| after(*story)).collect();
    assert_eq!(sorted(path.clone()), sorted(WEEKS.iter().flat_map(|week| week.stories())));
    let mut model = visited("find");
    let last = *path.last().expect("there are questions");
    for story in [Story::LeaderCrash, last] {
        act(&mut model, [Action::Find(find::Action::Play(story))]);
        settle(&mut model);
        while model.run.origin == Origin::Gallery(story) && model.find.shown.is_none() {
            act(&mut model, [Action::Story(story::Action::Next)]);
            settle(&mut model);
        }
        if story == Story::LeaderCrash {
            assert_eq!(model.run.origin, Origin::Gallery(Story::SmallestCluster));
        }
    }
    assert_eq!(model.find.shown, Some(Shown::Overview), "after the last one");
}

/// Performs a story's action, and adds what the browser is asked to store to `stored`.
fn reads(model: &mut Model, action: story::Action, stored: &mut Progress) {
    for effect in act(model, [Action::Story(action)]) {
        if let Effect::RememberProgress(records) = effect {
            stored.add(&records);
        }
    }
}

#[test]
fn progress_has_the_stories_seen_to_their_end_and_the_latest_guess_at_each_question() {
    let (first, mut stored) = (Story::ALL[0], Progress::default());
    let mut model = visited(&format!("story={}", first.name()));
    model.run.window.reduced_motion = true;
    let score = |model: &Model| model.find.progress.score(Story::ALL);
    reads(&mut model, story::Action::Next, &mut stored);
    assert_eq!(score(&model), Score::default(), "going on is no guess");
    for (guess, right) in [("n1", 0), ("n5", 1)] {
        reads(&mut model, story::Action::To(0), &mut stored);
        reads(&mut model, story::Action::Guess(guess.to_owned()), &mut stored);
        assert_eq!(score(&model), Score { seen: 0, guesses: 1, right });
    }
    let last = model.run.told_on(0).len() - 1;
    reads(&mut model, story::Action::To(last), &mut stored);
    assert_eq!(stored.score([first]), Score { seen: 1, guesses: 1, right: 1 });
    let forgets =
        [Action::Find(find::Action::Show(Shown::Overview)), Action::Find(find::Action::Forget)];
    assert!(act(&mut model, forgets).contains(&Effect::RememberProgress(String::new())));
    assert_eq!(score(&model), Score::default());
}

#[test]
fn progress_tells_stories_with_similar_names_apart_and_keeps_unknown_records() {
    let (name, mut progress) = (Story::SplitVote.name(), Progress::default());
    let line = format!("{name}-again {name}-again:1=right = ü:");
    progress.add(&line);
    assert_eq!((progress.score([Story::SplitVote]), progress.line()), (Score::default(), line));
}

#[test]
fn every_exercise_has_a_topic_and_is_found_by_its_name() {
    for exercise in lockstep_core::exercise::BuiltIn::all() {
        assert!(find::register::topic_of_exercise(exercise.name).is_some(), "{}", exercise.name);
        let found = find::view::exercises::found(&find::query::Query::of(exercise.name));
        assert!(found.contains(&exercise.name) && found.len() < 5, "{}: {found:?}", exercise.name);
    }
}
