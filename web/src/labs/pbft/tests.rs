//! Tests of the PBFT lab's layout, sentences and labels.

use lockstep_core::lab::{Lab, LabView, Names};
use lockstep_core::scenario::gallery::Story;

use crate::app::update::tests::{open_file, page, seek};
use crate::labs;
use crate::labs::pbft::situation::Situation;
use crate::labs::pbft::{client, geometry, labels};
use crate::shared::geometry::Room;
use crate::shared::geometry::area::assert_apart;
use crate::shared::words::Language;

fn at(story: &str, time_ms: u64) -> LabView {
    let story = Story::named(story).expect("the story exists");
    let mut model = page();
    open_file(&mut model, story.json());
    seek(&mut model, time_ms * 1_000);
    LabView::clone(&model.run.scene.view)
}

fn situation(view: &LabView) -> Situation<'_> {
    Situation::new(Language::ENGLISH, view).expect("the view is of this lab")
}

fn head(story: &str, time_ms: u64) -> String {
    let (headline, remark) = labs::page(Lab::Pbft).head(Language::ENGLISH, &at(story, time_ms));
    format!("{headline}. {remark}")
}

/// Lists the outcomes on the cards of all replicas but n1.
fn outcomes(story: &str, time_ms: u64) -> Vec<String> {
    let view = at(story, time_ms);
    let situation = situation(&view);
    situation.board.replicas[1..].iter().map(|card| situation.outcome(card).1).collect()
}

#[test]
fn the_headline_leaves_liars_out_and_reports_a_fork() {
    let executed = "n1 is the primary of view 0. n2 and n3 executed number 1.";
    assert_eq!(head("pbft-lying-primary", 260), executed);
    let fork = "Honest replicas disagree. Number 1 is A at n3, but B at n4.";
    assert_eq!(head("pbft-two-liars", 260), fork);
    assert!(head("pbft-view-change", 722).starts_with("The view is changing."));
    assert!(head("pbft-view-change", 950).starts_with("n2 is the primary of view 1."));
}

#[test]
fn each_card_says_how_far_its_replica_has_come() {
    assert_eq!(outcomes("pbft-lying-primary", 122), ["needs votes"; 3]);
    assert_eq!(outcomes("pbft-lying-primary", 163), ["A prepared", "A prepared", "stuck with B"]);
    assert_eq!(outcomes("pbft-view-change", 722)[2], "wants view 1: 3/3");
    assert_eq!(outcomes("pbft-checkpoint", 480), ["checkpoint", "checkpoint", "no proposal"]);
}

#[test]
fn a_client_groups_its_replies_by_their_result() {
    let view = at("pbft-wrong-reply", 610);
    let groups = client::groups(situation(&view), &situation(&view).board.clients[0]);
    assert_eq!(groups.iter().map(|(_, it)| it).collect::<Vec<_>>(), ["n2 n3: 1", "n4: lie"]);
}

#[test]
fn each_version_of_a_lie_has_one_label() {
    let view = at("pbft-lying-primary", 81);
    let said = view.messages.iter().filter_map(|it| labels::label(situation(&view), it));
    let said: std::collections::BTreeSet<_> = said.map(|it| it.to_string()).collect();
    assert_eq!(Vec::from_iter(said), ["pre-prepare A", "pre-prepare B"]);
}

#[test]
fn the_timeline_marks_the_beginning_of_each_phase_once() {
    let moments =
        labs::page(Lab::Pbft).key_moments(Language::ENGLISH, &at("pbft-normal-case", 300));
    let marks: Vec<_> = moments.iter().map(|it| (it.time_us / 1_000, &*it.label)).collect();
    assert_eq!(marks, [(60, "pre-prepare"), (101, "prepare"), (142, "commit"), (183, "reply")]);
}

#[test]
fn nothing_overlaps_and_nothing_leaves_the_stage() {
    for (servers, clients) in (3..=7).flat_map(|one| (1..=4).map(move |other| (one, other))) {
        for room in Room::samples() {
            let layout = geometry::layout(Names { servers, clients, ..Names::default() }, room);
            let summary = geometry::places(&layout).expect("the layout has places").summary;
            let areas = [layout.drawn(), vec![summary]].concat();
            let what = format!("{servers} + {clients}, {room:?}");
            assert_apart(&areas, (layout.width, layout.height), &what);
        }
    }
}
