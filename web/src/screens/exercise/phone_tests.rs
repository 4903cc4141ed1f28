//! Solving with a few taps: the task and the goal, scripts from buttons, and steps to changes.

use super::Action;
use super::tests::{open_form, send, solving};
use super::verdict_tests::{node, practising};
use crate::app::action::Action as Any;
use crate::app::model::Model;
use crate::app::update::tests::settle;
use crate::app::view::rendered::{Rendered, offered_actions};

fn step(model: &mut Model, is_forward: bool) -> String {
    send(model, Action::Step { is_forward });
    settle(model);
    Rendered::of(model).text(".exercise-said")
}

#[test]
fn the_task_gives_way_to_the_goal_when_the_work_begins() {
    let mut model = practising("two-leaders");
    for action in [Action::Step { is_forward: true }, Action::Check, Action::Check] {
        settle(&mut model);
        assert_eq!(Rendered::of(&model).texts(".shows-task").len(), 1);
        send(&mut model, action);
        settle(&mut model);
        assert_eq!(Rendered::of(&model).text(".task-switch"), "Task");
        send(&mut model, Action::ShowTask(true));
    }
}

#[test]
fn a_deadlock_of_three_needs_no_typing() {
    let mut model = practising("cycle-of-three");
    for (client, locks) in [("c2", ["stock", "ledger"]), ("c3", ["ledger", "orders"])] {
        open_form(&mut model, 0);
        let client = node(&model, client);
        send(&mut model, Action::Pick(client));
        for lock in locks {
            let key = offered_actions(&model, || "").into_iter().find_map(|action| match action {
                Any::Exercise(Action::Form(form)) => form.filter(|it| it.text.contains(lock)),
                _ => None,
            });
            send(&mut model, Action::Form(key));
        }
        let form = solving(&model).form.as_ref().expect("each lock has a key");
        assert_eq!(form.with_steps_toggled("read").with_steps_toggled("read"), *form);
        send(&mut model, Action::Submit);
    }
    send(&mut model, Action::Check);
    assert!(solving(&model).is_reached());
}

#[test]
fn the_wrong_step_of_a_script_is_named() {
    let mut model = practising("cycle-of-three");
    open_form(&mut model, 0);
    assert!(Rendered::of(&model).texts(".move-form .refused").is_empty());
    for (script, start) in [
        ("Lock stock x; work 100 ms", "Step 1, “Lock stock x”: "),
        ("lock stock x; work 100 ms; lock ledger", "Step 2, “work 100 ms”: "),
        ("lock stock; work 100ms", "Step 1, “lock stock”: "),
    ] {
        send(&mut model, Action::Type(script.to_owned()));
        let help = Rendered::of(&model).text("#move-help");
        assert!(help.starts_with(start), "{help}");
    }
}

#[test]
fn steps_pass_over_heartbeats_and_lead_back_the_same_way() {
    let mut model = practising("worked-twice");
    let said: Vec<_> = (0..8).map(|_| step(&mut model, true)).collect();
    assert!(said.iter().any(|it| it.contains("ledger")), "{said:#?}");
    assert!(said.iter().all(|it| !it.contains("heartbeat") && !it.contains("timer")), "{said:#?}");
    assert!(said.windows(2).all(|pair| pair[0] != pair[1]), "{said:#?}");
    for before in said.iter().rev().skip(1) {
        assert_eq!(step(&mut model, false), *before);
    }
}
