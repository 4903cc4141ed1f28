//! Undo, redo and the marks of moves, through the whole page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::Caption;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use super::Action;
use crate::app::action::{Action as Any, Open};
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, seek, settle};
use crate::player::interventions::{self, Way};
use crate::shared::run::Reason;

fn send(model: &mut Model, action: Action) {
    act(model, [Any::Moves(action)]);
    settle(model);
}

fn send_all<const N: usize>(model: &mut Model, actions: [Action; N]) {
    actions.into_iter().for_each(|action| send(model, action));
}

fn crash(model: &mut Model, time_us: u64, node: u8) {
    seek(model, time_us);
    act(model, [Any::ByHand(crate::tools::by_hand::Action::Tap(Choice::Crash(NodeId(node))))]);
}

fn times_us(model: &Model) -> Vec<u64> {
    model.run.session.moves().iter().map(|made| made.at.time_us).collect()
}

fn laboratory() -> Model {
    let mut model = page();
    act(&mut model, [Any::Open(Open::Lab(Lab::Raft))]);
    crate::app::features::story::visit_laboratory(&mut model);
    model
}

#[test]
fn the_choices_of_one_gesture_are_undone_and_redone_together() {
    let mut model = laboratory();
    seek(&mut model, 400_000);
    let before = model.run.scene.digest;
    act(&mut model, [Any::Interventions(interventions::Action::Isolate(NodeId(0), Way::Both))]);
    let after = model.run.scene.digest;
    seek(&mut model, 900_000);
    send(&mut model, Action::Undo);
    assert_eq!((model.run.scene.digest, model.run.scene.view.cuts.len()), (before, 0));
    send(&mut model, Action::Redo);
    assert_eq!((model.run.scene.digest, model.run.scene.branches.len()), (after, 1));
}

#[test]
fn undo_deletes_no_note() {
    let mut model = laboratory();
    seek(&mut model, 900_000);
    crash(&mut model, 100_000, 0);
    seek(&mut model, 500_000);
    let note = Caption::new(model.run.scene.moment, "Down.".to_owned(), "Mati.".to_owned());
    model.run.captions = [Caption { branch: model.run.scene.branch, ..note }].into();
    send(&mut model, Action::Undo);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::UndoLosesNotes)));
    assert_eq!((model.run.captions.len(), times_us(&model)), (1, vec![100_000]));
}

#[test]
fn redo_lasts_until_the_next_move() {
    let mut model = laboratory();
    crash(&mut model, 100_000, 0);
    send(&mut model, Action::Undo);
    assert!(model.per_run.moves.can_redo(&model.run) && !model.per_run.moves.can_undo(&model.run));
    crash(&mut model, 200_000, 1);
    send(&mut model, Action::Redo);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::NothingToRedo)));
}

#[test]
fn moving_and_removing_a_mark_can_be_undone_too() {
    let mut model = laboratory();
    crash(&mut model, 100_000, 0);
    crash(&mut model, 200_000, 1);
    let pull = Action::Pull { time_us: 310_000, slack_us: 1_000 };
    send_all(&mut model, [Action::Grip(0, 110_000), pull, Action::Drop]);
    assert_eq!(times_us(&model), [200_000, 300_000]);
    send(&mut model, Action::Remove(0));
    assert_eq!(times_us(&model), [300_000]);
    send_all(&mut model, [Action::Undo; 2]);
    assert_eq!((times_us(&model), model.run.scene.branches.len()), (vec![100_000, 200_000], 1));
    send_all(&mut model, [Action::Redo; 2]);
    assert_eq!(times_us(&model), [300_000]);
}

#[test]
fn a_press_without_a_pull_selects_the_mark() {
    let mut model = laboratory();
    crash(&mut model, 100_000, 0);
    seek(&mut model, 500_000);
    let pull = Action::Pull { time_us: 100_500, slack_us: 1_000 };
    send_all(&mut model, [Action::Grip(0, 100_000), pull, Action::Drop]);
    assert!(model.per_run.moves.is_selected(&model.run, 0) && !model.run.scene.view.servers[0].up);
    assert_eq!((model.run.scene.moment.time_us, model.run.scene.branches.len()), (100_000, 1));
}

#[test]
fn undo_in_a_story_returns_to_the_story() {
    let mut model = page();
    act(&mut model, [Open::Welcome, Open::Story(Story::SplitVote)].map(Any::Open));
    settle(&mut model);
    let branches = model.run.scene.branches.len();
    crash(&mut model, 100_000, 0);
    send(&mut model, Action::Undo);
    assert_eq!(
        (model.run.scene.branches.len(), model.run.scene.moment.time_us),
        (branches, 100_000)
    );
    assert!(model.story.as_ref().is_some_and(|telling| !telling.is_left(&model.run)));
}
