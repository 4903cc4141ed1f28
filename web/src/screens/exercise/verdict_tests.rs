//! The goal's ticks, Check, moves without effect, and the reading of a hand-in.

use lockstep_core::lab::Choice;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::{NodeId, TimerKind};

use super::tests::{open_form, send, solving};
use super::{Action, menu};
use crate::app::action::{Action as Any, Open, Page};
use crate::app::effect::Effect;
use crate::app::model::{Model, Notice};
use crate::app::update::tests::{act, page, seek};
use crate::app::update::update;
use crate::app::view::rendered::Rendered;
use crate::player::interventions::condition;
use crate::screens::{backup, marking};
use crate::tools::by_hand::Action::{DeliverAll, Tap};
use crate::tools::moves;

pub(super) fn practising(name: &str) -> Model {
    let mut model = page();
    model.run.window.reduced_motion = true;
    act(&mut model, [Any::Open(Open::Link(format!("#exercise={name}")))]);
    send(&mut model, Action::StartWithoutNumber);
    model
}

pub(super) fn node(model: &Model, name: &str) -> NodeId {
    model.run.session.names().id(name.parse().unwrap()).unwrap()
}

/// Delivers or loses the message that waits at a node.
fn tap(model: &mut Model, to: &str, delivers: bool) {
    let mut ids = model.run.session.waiting().into_iter().map(|waiting| waiting.id);
    let id = ids.find(|id| id.to == node(model, to)).expect("a message waits");
    act(model, [Any::ByHand(Tap(if delivers { Choice::Deliver(id) } else { Choice::Lose(id) }))]);
}

fn crash(model: &mut Model, name: &str) {
    send(model, Action::Make(Choice::Crash(node(model, name))));
}

fn ticks(model: &Model) -> usize {
    Rendered::of(model).texts(".goal-lines .met").len()
}

/// Lets n1 commit, and loses the decision for n2.
fn half_committed() -> Model {
    let mut model = practising("blocked-by-hand");
    act(&mut model, (0..4).map(|_| Any::ByHand(DeliverAll)));
    assert_eq!(ticks(&model), 0);
    tap(&mut model, "n1", true);
    tap(&mut model, "n2", false);
    model
}

fn blocked() -> Model {
    let mut model = half_committed();
    crash(&mut model, "coordinator");
    crash(&mut model, "n1");
    model
}

#[test]
fn a_line_is_ticked_once_it_holds_and_will_last() {
    assert_eq!(ticks(&half_committed()), 1, "n2 is in doubt, but can still ask");
    let model = blocked();
    assert_eq!((ticks(&model), solving(&model).own.tries), (2, 0));
    assert_eq!(Rendered::of(&model).texts(".exercise-actions .exercise-check"), ["Check"]);
}

#[test]
fn a_tick_follows_the_cursor_of_a_timed_exercise() {
    let mut model = practising("two-leaders");
    let leader = node(&model, "n1");
    let cut_off = menu::offers(solving(&model), &model.run, leader, &[]).remove(0).action;
    send(&mut model, cut_off);
    assert_eq!(ticks(&model), 0);
    seek(&mut model, 1_400_000);
    assert_eq!(ticks(&model), 1);
}

#[test]
fn check_shows_the_end_of_a_goal_that_must_last() {
    let mut model = blocked();
    send(&mut model, Action::Check);
    assert_eq!(model.run.scene.moment.time_us, 35_000_000);
    assert!(!condition(&model.run.scene.view, node(&model, "n1")).0, "the last move is shown");
    let shown = Rendered::of(&model);
    assert_eq!(shown.text(".exercise-verdict button"), "✓ The goal is met 5.0 s later");
    assert_eq!(shown.text(".exercise-check"), "Hand in");
    assert!(shown.text(".stage").contains("not involved"), "the picture keeps its layout");
}

#[test]
fn check_plays_on_before_it_gives_the_verdict() {
    let mut model = blocked();
    model.run.window.reduced_motion = false;
    assert!(send(&mut model, Action::Check).contains(&Effect::NextFrame));
    let mut after = |now_ms| {
        update(&mut model, Any::Frame(now_ms));
        (model.run.scene.moment.time_us, Rendered::of(&model).texts(".exercise-verdict").len())
    };
    let frames = Vec::from_iter((0..=20).map(|frame| after(100.0 * f64::from(frame))));
    assert_eq!(
        [frames[0], frames[10], frames[20]],
        [(30_000_000, 0), (32_500_000, 0), (35_000_000, 1)]
    );
}

#[test]
fn a_move_without_effect_is_neither_offered_nor_counted() {
    let mut model = practising("two-leaders");
    let [leader, follower] = ["n1", "n2"].map(|name| node(&model, name));
    let offered = |node| menu::offers(solving(&model), &model.run, node, &[]).len();
    assert_eq!([leader, follower].map(offered), [1, 2]);
    send(&mut model, Action::Make(Choice::Fire { node: leader, timer: Timer::Election.number() }));
    assert!(matches!(model.notice, Some(Notice::Ignored(_))) && solving(&model).moves.is_empty());
    send(
        &mut model,
        Action::Make(Choice::Fire { node: follower, timer: Timer::Election.number() }),
    );
    assert!(model.notice.is_none() && solving(&model).moves_left() == 0);
}

#[test]
fn an_idle_step_of_the_script_raises_no_notice() {
    let mut model = practising("no-majority");
    let groups = [&[0, 1][..], &[2, 3], &[4]].map(|it| it.iter().copied().map(NodeId).collect());
    send(&mut model, Action::Make(Choice::Partition(groups.into())));
    send(&mut model, Action::Check);
    assert!(solving(&model).is_reached() && !model.run.session.ignored().is_empty());
    assert!(model.notice.is_none(), "{:?}", model.notice);
}

#[test]
fn the_mark_of_a_move_is_dragged_and_removed_as_in_the_laboratory() {
    use moves::Action::{Drop, Nudge, Remove};
    let mut model = practising("lost-write");
    let from_us = solving(&model).assignment.exercise().allow.from_us;
    for (after_us, name) in [(50_000, "n2"), (20_000, "n3")] {
        seek(&mut model, from_us + after_us);
        crash(&mut model, name);
    }
    let times = |model: &Model| -> Vec<u64> {
        solving(model).moves.iter().map(|(at, _)| at.time_us - from_us).collect()
    };
    act(&mut model, [Nudge(1, 10_400), Drop].map(Any::Moves));
    assert_eq!(times(&model), [60_000, 20_000]);
    act(&mut model, [Nudge(1, -9_000_000), Drop, Remove(1)].map(Any::Moves));
    assert_eq!((times(&model), model.run.scene.branches.len()), (vec![0], 1));
}

#[test]
fn marking_opens_a_hand_in_for_reading_at_its_first_move() {
    let mut student = blocked();
    send(&mut student, Action::Reason("Nobody else knows.".into()));
    let mut model = page();
    // A link from the student's address bar has a cursor.
    let link = student.scenario().encode();
    act(
        &mut model,
        [Any::Marking(marking::Action::Watch(String::new())), Any::Open(Open::Link(link))],
    );
    let shown = Rendered::of(&model);
    assert_eq!(shown.text(".lesson-steps [aria-current] b"), "1");
    assert_eq!(shown.text(".folded-steps"), "7–8");
    assert_eq!(shown.texts(".exercise-record .made-move").len(), 8);
    assert_eq!(shown.text(".exercise-record blockquote"), "Nobody else knows.");
    assert!(
        shown.text(".exercise-record .exercise-verdict").contains("Goal reached with 8 moves.")
    );
    assert!(shown.texts(".exercise-check, .undo, .deliver-all, .exercise-moves").is_empty());
    assert_eq!(shown.text(".exercise-actions > button"), "Back to marking");
}

#[test]
fn an_exercise_has_the_keys_that_it_allows_and_says_what_has_happened_instead() {
    let mut model = practising("no-majority");
    assert_eq!(Rendered::of(&model).texts(".move-keys button, .what-if"), ["Partition"]);
    open_form(&mut model, 0);
    send(&mut model, Action::Pick(NodeId(1)));
    assert_eq!(Rendered::of(&model).text(".groups").trim(), "A B A A A");
    let sides = [&["n1", "n2", "n3"][..], &["n4", "n5"]];
    let sides = sides.map(|side| side.iter().map(|name| node(&model, name)).collect());
    send(&mut model, Action::Make(Choice::Partition(sides.into())));
    send(&mut model, Action::Check);
    let said = Rendered::of(&model).text(".instead");
    assert!(said.starts_with("Instead: ") && said.contains("of 5"), "{said}");
}

#[test]
fn the_warning_about_storage_waits_for_the_hand_in() {
    let at_risk = || [Any::Page(Page::Backup(backup::Action::AtRisk))];
    let mut model = practising("no-majority");
    act(&mut model, at_risk());
    assert_eq!(model.notice, None);
    let effects = send(&mut model, Action::Copied("link".into(), true));
    assert!(effects.contains(&Effect::Backup(backup::Task::Protect)));
    act(&mut model, at_risk());
    assert_eq!(model.notice, Some(Notice::Backup(backup::Report::AtRisk)));
}
