//! Tests of the queue lab's page.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::labs::queue::ext::*;
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::raft::participant::Timer;
use lockstep_core::sim::process::{NodeId, TimerKind};
use lockstep_core::sim::transaction::Transaction;

use crate::app::action::Action;
use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::tests::{act, of_lab, open_file, page, seek};
use crate::app::update::update;
use crate::labs::queue::form::{PutForm, WorkOutcome};
use crate::labs::queue::update::Deal;
use crate::labs::queue::{named, own};
use crate::player::interventions::{Action as Act, Command, Deed, Tool};
use crate::shared::run::{Play, Reason, Selection};
use crate::shared::words::Language;
use crate::tools::inspect::Tab;
use crate::tools::new_run::NewRun;
use crate::tools::new_run::lab::form;

/// A message is put, and the consumer crashes over it: it comes back.
const COMES_BACK: &str = r#"{ "lockstep": 1, "lab": "queue", "until": "2s",
    "config": { "work": "100ms", "network": { "delay": ["5ms", "5ms"] } },
    "choices": [
        { "at": "50ms", "client": "c2", "leave": true },
        { "at": "100ms", "client": "p1", "put": "letter" },
        { "at": "180ms", "crash": "c1" },
        { "at": "190ms", "client": "c2", "join": true } ] }"#;

const C1: NodeId = NodeId(3);
const C2: NodeId = NodeId(4);
const P1: NodeId = NodeId(5);

fn at(time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, COMES_BACK);
    seek(&mut model, time_us);
    model
}

fn told(model: &Model) -> String {
    Language::ENGLISH.queue_headline(own(&model.run.scene.view))
}

#[test]
fn the_headline_follows_a_message_until_it_is_done() {
    assert_eq!(told(&at(90_000)), "No messages waiting");
    assert_eq!(told(&at(170_000)), "1 delivered, 0 waiting");
    assert_eq!(told(&at(900_000)), "No messages waiting");
    let again = at(680_000);
    assert_eq!(told(&again), "c2 holds message 1: delivery 2");
}

#[test]
fn the_headline_names_a_producer_whose_put_gets_no_answer() {
    let mut model = page();
    let file = r#"{ "lockstep": 1, "lab": "queue", "until": "5s", "choices": [
        { "at": "1s", "crash": "n1" }, { "at": "1s", "crash": "n2" }, { "at": "1s", "crash": "n3" },
        { "at": "1s", "client": "p1", "put": "letter" } ] }"#;
    open_file(&mut model, file);
    seek(&mut model, 5_000_000);
    assert_eq!(told(&model), "p1 keeps trying to send");
}

#[test]
fn steps_call_a_message_by_its_number() {
    let mut model = at(99_000);
    let step = |_| {
        act(&mut model, [Action::Play(Play::Step(1))]);
        model.run.last_step(Language::ENGLISH).map(|step| step.sentence)
    };
    let told: Vec<String> = (0..30).filter_map(step).collect();
    let is_told = |part: &str| told.iter().any(|it| it.contains(part));
    assert!(is_told("accepts message 1.") && !is_told("p1-1"), "{told:#?}");
}

#[test]
fn a_takeover_is_announced_only_if_another_broker_has_a_copy() {
    let remark = |brokers: u8, copies: u8| {
        let text = format!(
            r#"{{ "lockstep": 1, "lab": "queue", "until": "1s",
            "config": {{ "brokers": {brokers}, "consumers": 0,
                "features": {{ "copies": {copies}, "confirm": 1 }} }},
            "choices": [ {{ "at": "10ms", "client": "p1", "put": "job", "times": 8 }},
                {{ "at": "500ms", "crash": "n1" }} ] }}"#
        );
        let mut model = page();
        open_file(&mut model, &text);
        seek(&mut model, 510_000);
        Language::ENGLISH.queue_remark(own(&model.run.scene.view))
    };
    assert!(remark(1, 2).starts_with("No other broker has a copy"));
    assert!(remark(2, 1).starts_with("No other broker has a copy"));
    assert!(remark(2, 2).ends_with("takes over"));
}

#[test]
fn a_consumer_shows_the_payload_that_it_received_and_then_its_unconfirmed_ack() {
    let holding = at(170_000);
    assert_eq!(own(&holding.run.scene.view).consumers[0].pocket[0].body, "letter");
    let unconfirmed = |model: &Model| own(&model.run.scene.view).consumers[1].unconfirmed.clone();
    let mut model = at(680_000);
    let seen: Vec<_> = (680..900)
        .filter_map(|time_ms| {
            seek(&mut model, time_ms * 1_000);
            unconfirmed(&model)
        })
        .collect();
    assert_eq!(seen.first().map(String::as_str), Some("p1-1"));
    assert_eq!(unconfirmed(&model), None, "the broker has confirmed it");
}

#[test]
fn a_message_is_followed_from_the_table_and_all_that_is_about_it_stands_out() {
    let mut model = at(170_000);
    let message = named(model.run.session.names(), "p1-1").expect("it has a name");
    assert_eq!(message, Transaction { requester: P1, number: 1 });
    assert_eq!(
        named(model.run.session.names(), "p1-1.2"),
        Some(message),
        "a copy belongs to it too"
    );
    assert_eq!(named(model.run.session.names(), "x1-1"), None);
    update(&mut model, of_lab(Deal::Follow(message)));
    assert_eq!((model.lit_transaction(), model.tab), (Some(message), Tab::Inspect));
    update(&mut model, of_lab(Deal::Follow(message)));
    assert_eq!(model.lit_transaction(), None, "once more, and it is not followed");
}

#[test]
fn what_is_typed_is_what_the_producer_is_to_put() {
    let mut model = at(10_000);
    let Ok(Deed::Ask(tool)) = deed(&model, Command::Operate) else {
        panic!("a message is put together");
    };
    let form = tool.own::<PutForm>().expect("it is a message");
    assert_eq!(form.producer, P1);
    let typed = PutForm {
        body: "letter".to_owned(),
        group: " shop ".to_owned(),
        times: "3".to_owned(),
        work: "250".to_owned(),
        work_outcome: WorkOutcome::FailsOnce,
        ..form.clone()
    };
    let Some(Request::Put(draft, 3)) = typed.order() else { panic!("it can be put") };
    assert_eq!(
        (draft.group.as_deref(), draft.work_us, draft.fails),
        (Some("shop"), Some(250_000), 1)
    );
    for (times, work) in [("0", ""), ("x", ""), ("1001", ""), ("1", "-5"), ("1", "600001")] {
        let wrong = PutForm { times: times.to_owned(), work: work.to_owned(), ..form.clone() };
        assert_eq!(wrong.order(), None, "{times} {work}");
    }
    update(&mut model, of_lab(Deal::Type(typed)));
    update(&mut model, Action::Interventions(Act::Confirm));
    assert_eq!(model.per_run.interventions.tool, Tool::None);
    seek(&mut model, 80_000);
    assert_eq!(own(&model.run.scene.view).metrics.waiting, 3);
}

#[test]
fn a_consumer_is_told_to_leave_and_to_come_back() {
    let asked = |time_us| {
        let mut model = at(time_us);
        model.run.selection = Some(Selection::Node(C2));
        deed(&model, Command::Operate)
    };
    let order = |order: Request| Choice::Operate { node: C2, operation: order.into() };
    assert_eq!(asked(20_000), Ok(Deed::Make(order(Request::Leave))));
    assert_eq!(asked(70_000), Ok(Deed::Make(order(Request::Join))));
}

#[test]
fn work_can_be_made_to_end_at_once() {
    let mut model = at(170_000);
    assert_eq!(deed(&model, Command::TimeOut), Err(Reason::SelectNode));
    model.run.selection = Some(Selection::Node(C1));
    let fire = Choice::Fire { node: C1, timer: Timer::Work.number() };
    assert_eq!(deed(&model, Command::TimeOut), Ok(Deed::Make(fire)));
}

#[test]
fn the_load_test_comes_back_from_its_form_with_its_service_time() {
    let config = lockstep_core::lab::LabConfig::of_load_test();
    assert_eq!(NewRun::of(&config).config(), Some(config));
}

#[test]
fn a_configuration_comes_back_from_its_form_and_wrong_numbers_begin_nothing() {
    let mut config = form(Lab::Queue).default_config();
    if let Some(queue) = config.queue_mut() {
        (queue.brokers, queue.members, queue.consumers, queue.ledger) = (5, 2, 3, true);
        queue.work_us = (10_000, 300_000);
    }
    let new_run = NewRun::of(&config);
    assert_eq!(new_run.config(), Some(config));
    for (name, wrong) in [
        ("brokers", "0"),
        ("brokers", "9"),
        ("members", "6"),
        ("consumers", ""),
        ("work-min", "x"),
        ("work-max", "5"),
    ] {
        assert_eq!(new_run.with(name, wrong).config(), None, "{name} {wrong}");
    }
}

#[test]
fn defaults_of_real_queues_name_the_kind_of_queue_that_has_them() {
    use lockstep_core::labs::queue::protocol::setting::Setting;
    for language in Language::complete() {
        let help = |setting| language.queue_setting(setting)[1].to_lowercase();
        assert!(help(Setting::DedupWindow).contains("fifo"), "{language:?}");
        assert!(help(Setting::MostDeliveries).contains("quorum queue"), "{language:?}");
    }
}
