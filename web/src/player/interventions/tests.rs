//! Tests of interventions through the whole page.

use lockstep_core::lab::view::MessageView;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::network::MessageId;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Page};
use crate::app::model::{Model, Notice, Preferences};
use crate::app::update::update;
use crate::player::interventions::{Action as Act, Command, Tool};
use crate::shared::geometry::flight::share;
use crate::shared::run::{Play, Reason, Selection, Surroundings};
use crate::shared::ui::form::Asked;

fn act(model: &mut Model, actions: impl IntoIterator<Item = Action>) {
    for action in actions {
        update(model, action);
    }
}

/// A page while a candidate's requests fly, the first of them selected.
fn with_message() -> (Model, MessageId) {
    let mut model = Model::new(Preferences::default(), Surroundings::default());
    act(&mut model, [Action::Play(Play::Seek(203_000)), Action::SelectNextMessage]);
    let id = model.run.scene.view.messages[0].id;
    (model, id)
}

fn find(model: &Model, id: MessageId) -> Option<&MessageView> {
    model.run.scene.view.messages.iter().find(|message| message.id == id)
}

fn seek(model: &mut Model, time_us: u64) {
    act(model, [Action::Play(Play::Seek(time_us))]);
    while model.run.session.is_travelling() {
        act(model, [Action::Frame(0.0)]);
    }
}

#[test]
fn a_held_message_waits_where_it_is_until_it_is_let_go_or_delivered() {
    let (mut model, id) = with_message();
    act(&mut model, [Action::from(Command::Hold)]);
    let due_us = find(&model, id).expect("it is on its way").due_us;
    seek(&mut model, 900_000);
    let held = find(&model, id).expect("it is held");
    assert_eq!((held.held, held.held_us), (true, Some(203_000)));
    let share = share(held, 900_000);
    assert!(0.0 < share && share < 1.0, "it stands where it was held: {share}");
    assert!(due_us < 900_000);
    act(&mut model, [Action::from(Command::Deliver)]);
    seek(&mut model, 900_001);
    assert_eq!(find(&model, id), None, "it has arrived");

    let (mut model, id) = with_message();
    act(&mut model, [Action::from(Command::Hold), Action::from(Command::Hold)]);
    let free = find(&model, id).expect("it is on its way");
    assert_eq!((free.held, free.due_us), (false, due_us), "it goes on as if nothing had been");
}

#[test]
fn a_message_is_delayed_by_what_the_form_says() {
    let (mut model, id) = with_message();
    let due_us = find(&model, id).expect("it is on its way").due_us;
    act(&mut model, [Action::from(Command::Delay)]);
    let Tool::Numbers(mut form) = model.per_run.interventions.tool.clone() else {
        panic!("{:?}", model.per_run.interventions.tool)
    };
    assert_eq!(form.asked, Asked::Delay(id));
    form.texts[0] = "soon".to_owned();
    act(&mut model, [Action::Interventions(Act::Numbers(form.clone()))]);
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    assert_ne!(model.per_run.interventions.tool, Tool::None, "what is no number is not applied");
    form.texts[0] = "2.5".to_owned();
    act(&mut model, [Action::Interventions(Act::Numbers(form))]);
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    let delayed = find(&model, id).expect("it is on its way");
    assert_eq!((delayed.due_us, &model.per_run.interventions.tool), (due_us + 2_500, &Tool::None));
}

#[test]
fn any_timer_that_runs_can_be_made_to_run_out() {
    let (mut model, _) = with_message();
    seek(&mut model, 600_000);
    let leads = model.run.scene.view.servers.iter().position(|server| server.heartbeat.is_some());
    let leader = NodeId(u8::try_from(leads.expect("a leader")).expect("a small number"));
    let timers = model.run.session.timers(leader);
    assert_eq!(timers.iter().map(|(timer, _)| *timer).collect::<Vec<_>>(), [Timer::Heartbeat]);
    let before = model.run.scene.view.messages.len();
    act(&mut model, [Action::Interventions(Act::Fire(leader, Timer::Heartbeat))]);
    assert_eq!(model.run.scene.view.messages.len(), before + 4, "a heartbeat to everybody");
    act(&mut model, [Action::Select(Some(Selection::Node(leader)))]);
    act(&mut model, [Action::from(Command::Pause)]);
    act(&mut model, [Action::Interventions(Act::Fire(leader, Timer::Heartbeat))]);
    assert_eq!(model.notice, Some(Notice::CannotDo(Reason::IsPaused)));
}

#[test]
fn the_network_and_a_clock_behave_otherwise_from_now_on() {
    let (mut model, _) = with_message();
    act(&mut model, [Action::from(Command::Network)]);
    let Tool::Numbers(mut form) = model.per_run.interventions.tool.clone() else {
        panic!("{:?}", model.per_run.interventions.tool)
    };
    form.texts[2] = "100".to_owned();
    act(&mut model, [Action::Interventions(Act::Numbers(form))]);
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    assert_eq!(model.run.session.network().loss.parts(), 1 << 32);
    act(&mut model, [Action::Touch(NodeId(1)), Action::from(Command::Clock)]);
    let Tool::Numbers(mut form) = model.per_run.interventions.tool.clone() else {
        panic!("{:?}", model.per_run.interventions.tool)
    };
    form.texts[0] = "50".to_owned();
    act(&mut model, [Action::Interventions(Act::Numbers(form))]);
    act(&mut model, [Action::Interventions(Act::Confirm)]);
    assert_eq!(model.run.scene.view.servers[1].clock_rate_ppm, 500_000);
}

#[test]
fn the_menu_of_a_message_stops_time_and_closes_first() {
    let (mut model, id) = with_message();
    act(&mut model, [Action::Play(Play::Start), Action::Interventions(Act::Menu(id))]);
    assert_eq!(
        (model.per_run.interventions.menu, model.run.player.is_playing()),
        (Some(id), false)
    );
    act(&mut model, [Action::Page(Page::Escape)]);
    assert_eq!(
        (model.per_run.interventions.menu, model.run.selection),
        (None, Some(Selection::Message(id)))
    );
}
