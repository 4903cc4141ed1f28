//! Tests of the layout, and of the sentences that are derived from a run.

use lockstep_core::lab::{Lab, LabView, Names};
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

use crate::labs::commit::geometry::{lane, layout, places};
use crate::labs::commit::situation::Situation;
use crate::labs::{self, come, first_story};
use crate::shared::geometry::Room;
use crate::shared::geometry::area::{assert_apart, assert_clear};
use crate::shared::words::Language;

fn at(story: &str, time_ms: u64) -> LabView {
    come();
    let story = Story::named(story).expect("the story exists");
    let mut session = story.scenario().open();
    session.go(Goal::Moment(Moment::after(time_ms * MILLISECOND_US)));
    session.view(0)
}

fn english(view: &LabView) -> Situation<'_> {
    Situation::new(Language::ENGLISH, view).expect("the view is of this lab")
}

fn answers(story: &str, time_ms: u64) -> Vec<String> {
    english(&at(story, time_ms)).explanations().into_iter().map(|it| it.answer).collect()
}

#[test]
fn nothing_overlaps_or_leaves_the_stage_and_no_message_crosses_a_participant() {
    let kinds = [(1, 0), (2, 0), (1, 3), (2, 3)];
    for (servers, (clients, acceptors)) in (2..=6).flat_map(|count| kinds.map(|it| (count, it))) {
        for room in Room::samples() {
            let names =
                Names { servers, clients, coordinator: true, acceptors, ..Names::default() };
            let (layout, what) = (layout(names, room), format!("{names:?} {room:?}"));
            let (own, mut areas) = (places(&layout).expect("it has places"), layout.drawn());
            assert_eq!(areas.len(), usize::from(names.count()), "{what}");
            areas.extend(own.notes.iter().chain(&own.choice).chain([&own.money]));
            assert_apart(&areas, (layout.width, layout.height), &what);
            let cards: Vec<_> = (0..servers).map(|node| layout.card(node.into())).collect();
            let nodes = 0..usize::from(names.count());
            let pairs = nodes.clone().flat_map(|from| nodes.clone().map(move |to| (from, to)));
            for (from, to) in pairs.filter(|(from, to)| from != to) {
                let lane = lane(&layout, from, to, 1.0).expect("it has a lane");
                assert_clear(lane, &cards, &format!("{from} to {to}, {what}"));
            }
        }
    }
}

#[test]
fn explanations_appear_after_a_timeout_and_follow_the_run() {
    assert_eq!(answers("commit-blocks", 700), [""; 0]);
    assert_eq!(answers("commit-blocks", 1_100)[1], "The decision may have been commit.");
    assert!(answers("commit-lost-disk", 1_100)[1].ends_with("n1 has committed."));
    assert_eq!(
        answers("commit-replicated", 1_300),
        ["It needs promises from 2 acceptors, and has received 1."]
    );
    assert_eq!(answers("commit-blocks", 3_400), [""; 0]);
}

#[test]
fn the_money_counts_changes_behind_locks_and_shows_a_loss() {
    let money = |time_ms| english(&at("commit-lost-disk", time_ms)).money();
    assert_eq!(money(450), "money: 70 + 50 + 80 + 30 behind locks = 230 ✓");
    assert_eq!(money(1_900), "✕ 70 + 50 + 80 = 200, but there was 230");
}

#[test]
fn planted_bugs_are_drawn_as_they_behave() {
    let view = at("commit-bug-read-passes-prepared", 620);
    let scene = english(&view).scene;
    assert_eq!(scene.clients[0].answers.len(), 2, "the read is answered");
    assert_eq!(scene.participants[2].doubt.as_ref().map(|doubt| doubt.refused.count), Some(0));
    assert_eq!(
        english(&at("commit-bug-takeover-ignores-votes", 2_000)).choice().1,
        "both are chosen"
    );
}

#[test]
fn the_headline_follows_the_transfer() {
    for (time_ms, headline) in [
        (0, "No transfer has begun"),
        (250, "T1 is undecided, and holds locks at n1, n2, n3"),
        (450, "The decision on T1 is commit, and has not reached n2, n3"),
        (1_900, "T1 has committed at n1 but aborted at n2, n3"),
    ] {
        assert_eq!(english(&at("commit-lost-disk", time_ms)).headline(), headline);
    }
    let not_yet_on_disk = at("commit-transfer", 355);
    assert_eq!(english(&not_yet_on_disk).headline(), "The decision on T1 is commit");
}

#[test]
fn the_commit_point_is_the_coordinators_sync_or_the_second_acceptors() {
    let moments = |story, time_ms| {
        let view = at(story, time_ms);
        let moments = labs::page(Lab::Commit).key_moments(Language::ENGLISH, &view);
        moments.iter().map(|it| (it.time_us, it.node)).collect::<Vec<_>>()
    };
    assert_eq!(moments("commit-transfer", 285), []);
    assert_eq!(moments("commit-transfer", 480), [(290_000, NodeId(4))]);
    let [(350_000, NodeId(5 | 6))] = moments("commit-replicated", 450)[..] else {
        panic!("the commit point is not at a1 or a2");
    };
}

#[test]
fn the_timeline_words_a_request() {
    come();
    let scenario = first_story(Lab::Commit).scenario();
    let (names, (_, request)) = (scenario.config.names(), &scenario.choices[0]);
    let labels = Language::complete().map(|language| language.choice_label(names, request));
    assert_eq!(labels, ["n1 pays out 30", "n1 membagikan 30"]);
}

#[test]
fn a_transfer_is_called_blocked_only_if_no_participant_can_decide() {
    let headline = |story| english(&at(story, 1_100)).headline();
    let blocked = "T1 is blocked at n1, n2, n3 until the coordinator returns";
    assert_eq!(headline("commit-blocks"), blocked);
    for story in ["commit-ask-peer", "commit-three-phase", "commit-no-majority"] {
        assert!(!headline(story).contains("blocked"), "{story}");
    }
}
