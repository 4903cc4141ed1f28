//! Tests that a link restores its sender's view and moves.

use lockstep_core::lab::Lab;
use lockstep_core::scenario::gallery::{ShortLink, Story, TourPart};
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, fragment, page, seek, settle};
use crate::labs;
use crate::player::interventions::Command;
use crate::screens::story;
use crate::shared::run::Replay;
use crate::shared::words::Language;
use crate::tools::branches;
use crate::tools::metrics;

fn visit(model: &mut Model, link: String) {
    act(model, [Action::Open(Open::Visit(None, link))]);
    settle(model);
}

fn received(sender: &mut Model) -> Model {
    let mut receiver = page();
    visit(&mut receiver, fragment(&act(sender, [Action::Share])));
    assert!(matches!(receiver.run.replay, Replay::Verified(_)));
    receiver
}

fn notice(model: &Model) -> Option<String> {
    let (lab, names) = (model.run.scene.lab, model.run.session.names());
    model.notice.as_ref().map(|notice| Language::ENGLISH.notice(lab, names, notice))
}

fn crash(model: &mut Model, node: u8, time_us: u64) {
    seek(model, time_us);
    act(model, [Action::Touch(NodeId(node)), Command::Crash.into()]);
}

#[test]
fn the_receiver_is_told_what_the_sender_did_up_to_the_cursor() {
    let mut sender = page();
    seek(&mut sender, 1_000_000);
    assert_eq!(notice(&received(&mut sender)), None, "the script is not the sender's doing");
    crash(&mut sender, 2, 1_200_000);
    let one = "The sender changed this run. At 1.2 s: n3 crashes.";
    assert_eq!(notice(&received(&mut sender)).as_deref(), Some(one));
    for (node, time_us) in [(0, 1_300_000), (1, 1_500_000), (3, 1_600_000)] {
        crash(&mut sender, node, time_us);
    }
    let many = notice(&received(&mut sender)).expect("a notice");
    assert!(many.ends_with("At 1.5 s: n2 crashes. The timeline shows 1 more."), "{many}");
    seek(&mut sender, 1_250_000);
    assert_eq!(notice(&received(&mut sender)).as_deref(), Some(one));
}

#[test]
fn a_link_from_the_metrics_opens_them_and_another_closes_them() {
    let mut sender = page();
    seek(&mut sender, 1_000_000);
    let plain = fragment(&act(&mut sender, [Action::Share]));
    act(&mut sender, [Action::Metrics(metrics::Action::Toggle)]);
    let mut receiver = received(&mut sender);
    assert!(receiver.per_run.metrics.is_open && receiver.story.is_none());
    visit(&mut receiver, plain);
    assert!(!receiver.per_run.metrics.is_open);
    act(&mut sender, [Action::Story(story::Action::Tell(true))]);
    assert!(received(&mut sender).story.is_some(), "a story shows no metrics");
}

#[test]
fn a_link_opens_the_layer_that_was_shown() {
    let mut sender = page();
    visit(&mut sender, ShortLink::to(Story::of_tour(TourPart::Introduction)).to_string());
    act(&mut sender, [Action::Story(story::Action::Tell(false))]);
    let lab = sender.run.scene.lab;
    for layer in lab.layers().iter().copied().chain([Lab::Raft]) {
        labs::page(lab).show_layer(&mut sender.run, layer);
        assert_eq!(received(&mut sender).run.scene.layout.lab, layer);
    }
}

#[test]
fn a_link_opens_the_comparison_that_was_shown() {
    let mut sender = page();
    seek(&mut sender, 1_000_000);
    crash(&mut sender, 4, 500_000);
    act(&mut sender, [Action::Branches(branches::Action::Compare(Some(0)))]);
    settle(&mut sender);
    assert_eq!(received(&mut sender).per_run.branches.other(), Some(0));
}
