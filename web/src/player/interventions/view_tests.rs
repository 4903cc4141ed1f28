//! Tests of the interventions' controls, and of what the page shows afterwards.

use lockstep_core::lab::view::{OutcomeView, RoleView};
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action as Any, Page};
use crate::app::model::{Dialog, Model};
use crate::app::update::driver::{
    apply, assert_says, attributes, click, count, file_at, go_to, laboratory, node, operate,
    press_keys, show, touch, words,
};
use crate::player::interventions::{Action, Command, OperationKind, Way};
use crate::tools::inspect::Tab;
use crate::tools::settings::Pane;

/// Uses the field or the button of the open form of numbers that gives it this text.
fn enter(model: &mut Model, typed: &'static str, text: &str) {
    operate(
        model,
        typed,
        |it| matches!(it, Any::Interventions(Action::Numbers(form)) if form.texts == [text]),
    );
}

#[test]
fn a_held_message_is_released_and_delayed_by_a_number() {
    let mut model = laboratory();
    go_to(&mut model, 203_000);
    let message = |model: &Model| {
        let first = &model.run.scene.view.messages[0];
        (first.id, first.held, first.due_us)
    };
    let (id, _, due_us) = message(&model);
    press_keys(&mut model, "m u");
    assert_says(&model, ".tools", "Release");
    click(&mut model, Command::Hold);
    assert_eq!(message(&model), (id, false, due_us));
    press_keys(&mut model, "y");
    enter(&mut model, "-3", "-3");
    assert_says(&model, ".tools .wrong", "Must be 0 ms–1 hour");
    enter(&mut model, "", "100");
    assert_eq!(words(&model, ".tools [aria-pressed=true]"), "100 ms");
    enter(&mut model, "12.5", "12.5");
    click(&mut model, Any::Interventions(Action::Confirm));
    assert_says(&model, ".tools", "Delay");
    let delayed = model.run.scene.view.messages.iter().find(|it| it.id == id);
    assert_eq!(delayed.map(|it| it.due_us), Some(due_us + 12_500));
}

#[test]
fn cancel_does_not_submit_its_form() {
    let mut model = laboratory();
    press_keys(&mut model, "o");
    assert_says(&model, "form.tools button[type=button]", "Cancel");
}

#[test]
fn the_details_list_the_timers_of_a_server_and_of_a_client_and_fire_them() {
    let mut model = laboratory();
    go_to(&mut model, 100_000);
    press_keys(&mut model, "3");
    assert_says(&model, ".facts .timer", "election timer … ms / … ms");
    assert_eq!(count(&model, "[aria-label='Fire now: election timer']"), 1);
    click(&mut model, Any::Interventions(Action::Fire(NodeId(2), Timer::Election)));
    assert_eq!(model.run.scene.view.servers[2].role, RoleView::Candidate);

    go_to(&mut model, 800_000);
    press_keys(&mut model, "o Enter 0");
    assert_eq!(count(&model, "[aria-label='Fire now: request timeout']"), 1);
    operate(&mut model, "", |it| matches!(it, Any::Interventions(Action::Fire(..))));
    let last = model.run.scene.view.clients[0].last.as_ref();
    assert_eq!(last.map(|it| it.outcome), Some(OutcomeView::Unknown));
}

#[test]
fn all_links_into_a_node_are_cut_at_once_and_heal_is_offered_while_one_is_cut() {
    let mut model = laboratory();
    go_to(&mut model, 1_000_000);
    assert!(!words(&model, "button").contains("Heal"));
    press_keys(&mut model, "3 c");
    click(&mut model, Any::Interventions(Action::Isolate(NodeId(2), Way::In)));
    let cuts = model.run.scene.view.cuts.iter().map(|(from, to)| format!("{from}>{to}"));
    assert_eq!(cuts.collect::<Vec<_>>(), ["n1>n3", "n2>n3", "n4>n3", "n5>n3"]);
    assert_says(&model, "button", "Heal");
    crate::app::update::playground::press(&mut model, "partition");
    assert_eq!(model.run.scene.view.cuts, []);
}

#[test]
fn a_key_or_a_button_that_does_not_apply_says_why() {
    let mut model = laboratory();
    press_keys(&mut model, "k");
    assert_says(&model, "[role=status]", "Select a server or a client first.");
    press_keys(&mut model, "0 k o");
    assert_says(&model, ".notice", "is down");
    apply(&mut model, Any::Page(Page::Dialog(Dialog::Settings(Pane::Network))));
    let heal = "dialog .network-faults button[aria-disabled=true]";
    assert_says(&model, heal, "Heal");
    let reason = attributes(&model, heal, "title").concat();
    click(&mut model, Command::Heal);
    assert_says(&model, "[role=status]", &reason);
}

#[test]
fn a_read_at_a_member_that_is_cut_off_is_named_as_stale() {
    let file = "{ lockstep: 1, lab: 'raft', until: '5s',
        config: { like: 'etcd', features: { reads: 'local' } },
        choices: [{ at: '1ms', timeout: 'n1' }, { at: '50ms', client: 'c1', put: ['x', '1'] },
            { at: '300ms', partition: [['n1', 'n2'], ['n3']] },
            { at: '400ms', client: 'c1', put: ['x', '2'] }] }";
    let mut model = file_at(file, 500_000);
    press_keys(&mut model, "o");
    for server in [None, Some(NodeId(2))] {
        operate(&mut model, "", |action| {
            let Any::Interventions(Action::Form(form)) = action else { return false };
            form.kind == OperationKind::Get && (server.is_none() || form.server == server)
        });
    }
    click(&mut model, Any::Interventions(Action::Confirm));
    go_to(&mut model, 600_000);
    show(&mut model, Tab::Checks);
    let report = "stale read…The read at 0.500 s was stale: c1 get x → 1.";
    assert_says(&model, ".check-reports > .reports li.stale", report);
    assert_eq!(count(&model, ".check-reports li.fails"), 0);
}

#[test]
fn a_partition_breaks_the_connections_between_servers() {
    let file = "{ lockstep: 1, lab: 'raft', until: '2s',
        config: { servers: 3, network: { transport: 'streams' } },
        choices: [{ at: '800ms', partition: [['n1'], ['n2', 'n3']] }] }";
    let broken = ["n2", "n3"].map(|it| format!("The connection between n1 and {it} is broken"));
    assert_eq!(attributes(&file_at(file, 900_000), ".joint[role=img]", "aria-label"), broken);
}

#[test]
fn servers_join_and_leave_and_are_drawn_as_what_they_are() {
    let file = "{ lockstep: 1, lab: 'raft', seed: 5, until: '6s',
        config: { servers: 5, voters: 3, clients: 2, load: { every: '40ms' }, features: {
            pre_vote: true, check_quorum: true, blank_entry: true, joint_consensus: true,
            catch_up: true, snapshot_every: 6, pipeline: 4, reads: 'lease', sessions: true,
            retries: true } } }";
    let outside = |model: &Model| attributes(model, ".server.outside", "data-node");
    let mut model = file_at(file, 1_200_000);
    assert_eq!(outside(&model), ["n4", "n5"]);
    press_keys(&mut model, "' 4 5");
    assert_says(&model, "[aria-label=Members]", "n4: member n5: member");
    press_keys(&mut model, "Enter");
    go_to(&mut model, 1_230_000);
    assert_says(&model, ".server[data-node=n4] .role", "learner");
    show(&mut model, Tab::Logs);
    assert_says(&model, ".entry-legend", "snapshot");
    assert_says(&model, ".entry-legend", "members");
    go_to(&mut model, 2_000_000);
    let leader = model.run.session.answer("leader");
    assert_eq!(model.run.session.answer(&format!("voters {leader}")), "n1 n2 n3 n4 n5");
    assert!(outside(&model).is_empty());

    touch(&mut model, &leader);
    apply(&mut model, Any::Interventions(Action::Choose(Command::Members)));
    for role in ["member", "learner"] {
        assert_says(&model, "[aria-label=Members]", &format!("{leader}: {role}"));
        let button = Any::Touch(node(&model, &leader));
        click(&mut model, button);
    }
    click(&mut model, Any::Interventions(Action::Confirm));
    go_to(&mut model, 4_000_000);
    let next = model.run.session.answer("leader");
    let voters = model.run.session.answer(&format!("voters {next}"));
    assert!(next != leader && voters.contains(&next) && !voters.contains(&leader), "{voters}");
    assert_eq!(outside(&model), [leader]);
}
