//! Tests of the lock lab's buttons, through the whole page.

use lockstep_core::check::Verdict;
use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::protocol::mode::Mode;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::locks::protocol::script::MAX_STEPS;
use lockstep_core::labs::locks::situation::Status;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::RandomStream;

use crate::app::action::{Action, Open, Page, Window};
use crate::app::features::autoplay;
use crate::app::features::interventions::verbs;
use crate::app::model::{Dialog, Model};
use crate::app::update::playground::{play, press};
use crate::app::update::tests::{act, fragment, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::locks::buttons::{self, Button};
use crate::labs::locks::steps::Claim;
use crate::labs::locks::{own, playing};
use crate::labs::report::Report;
use crate::player::interventions::{self, Call, Command};
use crate::shared::run::{Play, Selection};
use crate::shared::words::Language;
use crate::tools::settings::Pane;
use crate::tools::{by_hand, moves, new_run};

const DEADLOCK: [&str; 4] = ["c1 orders", "c2 stock", "c1 stock", "c2 orders"];
const HEADLINE: &str = "c1 waits for c2, and c2 waits for c1: a deadlock.";

fn view(model: &Model) -> &LocksView {
    own(&model.run.scene.view)
}

fn new_run(is_by_hand: bool) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Lab(Lab::Locks))]);
    act(&mut model, is_by_hand.then_some(Action::ByHand(by_hand::Action::Switch)));
    model
}

/// Opens a run with these fields in its configuration, at a time when it has a leader.
fn configured(fields: &str, is_by_hand: bool) -> Model {
    let mut model = page();
    let file = format!(r#"{{ "lockstep": 1, "lab": "locks", "config": {{ {fields} }} }}"#);
    open_file(&mut model, &file);
    seek(&mut model, 600_000);
    act(&mut model, is_by_hand.then_some(Action::ByHand(by_hand::Action::Switch)));
    model
}

fn button(model: &Model, name: &str) -> Button {
    let (client, resource) = name.split_once(' ').expect("a client and a resource");
    let client = view(model).clients.iter().find(|it| it.name.to_string() == client);
    Button::of(&model.run, client.expect("there is such a client"), resource)
}

fn tap(model: &mut Model, names: &[&str]) {
    for name in names {
        let action = button(model, name).action.unwrap_or_else(|| panic!("{name} is flat"));
        watch(model, action);
    }
}

/// Plays a move to its result, and then lets the headline tell the step, as it does by hand.
fn watch(model: &mut Model, action: impl Into<Action>) {
    model.preferences.autoplay = true;
    play(model, action);
    model.preferences.autoplay = false;
    autoplay::find_last_move(model);
}

fn headline(model: &Model) -> String {
    Report::of(&model.run, Language::ENGLISH).sentence().headline
}

fn holders(model: &Model) -> [String; 2] {
    ["holder orders", "holder stock"].map(|query| model.run.session.answer(query))
}

fn assert_sound(model: &Model) {
    let checks = model.run.session.checks();
    assert_eq!(checks.iter().find(|report| matches!(report.verdict, Verdict::Fails(_))), None);
    assert_eq!(model.run.session.ignored().len(), 0);
}

#[test]
fn four_taps_stop_at_the_deadlock_and_abort_lets_the_protocol_break_it() {
    for is_by_hand in [false, true] {
        let mut model = new_run(is_by_hand);
        tap(&mut model, &DEADLOCK[..3]);
        assert!(headline(&model).contains("c1 waits for"), "{}", headline(&model));
        assert_eq!(button(&model, "c1 orders"), Button { state: Claim::Held, action: None });
        assert_eq!(button(&model, "c1 stock"), Button { state: Claim::Awaited, action: None });
        assert_eq!(button(&model, "c1 ledger"), Button { state: Claim::Free, action: None });
        assert_eq!(playing::victim(view(&model)), None);
        tap(&mut model, &DEADLOCK[3..]);
        let sentence = Report::of(&model.run, Language::ENGLISH).sentence();
        assert_eq!(sentence.headline, HEADLINE);
        assert!(sentence.remark.starts_with("c2, the youngest, will be"), "{}", sentence.remark);
        assert_eq!(playing::victim(view(&model)), Some((NodeName::Client(2), true)));
        assert_eq!(buttons::abort(&model.run).is_some(), is_by_hand);
        press(&mut model, "abort");
        assert_eq!(headline(&model), "Deadlock found, c2 aborted");
        assert_eq!(holders(&model), ["c1", "c1"]);
        assert_eq!(button(&model, "c1 stock").label(Language::ENGLISH, "stock"), "Release stock");
        tap(&mut model, &["c3 ledger"]);
        assert_eq!(view(&model).situation.going, Status::Held, "the abort is old news");
        tap(&mut model, &["c2 stock", "c1 stock"]);
        assert_eq!(holders(&model), ["c1", "c2"]);
        assert_eq!(button(&model, "c2 stock").state, Claim::Held, "c2 has been told");
        assert!(!headline(&model).contains("aborted"));
        assert_sound(&model);
    }
}

#[test]
fn a_run_that_opens_with_a_leader_fits_in_a_link() {
    let (mut scenario, _) = crate::labs::first_run(Lab::Locks);
    crate::labs::skip_start(&mut scenario);
    assert!(scenario.cursor.is_some());
    assert_eq!(Scenario::decode(&scenario.encode()), Ok(scenario));
}

#[test]
fn the_buttons_of_a_full_transaction_are_flat() {
    let mut model = new_run(false);
    tap(&mut model, &["c1 orders"]);
    tap(&mut model, &["c1 stock"; MAX_STEPS - 1]);
    assert_eq!(button(&model, "c1 ledger").action, None);
}

#[test]
fn by_hand_a_tap_is_one_move_which_undo_and_redo_take_whole() {
    let streams = r#""network": { "transport": "streams" }"#;
    for fields in ["", r#""disk": { "sync": ["1ms", "9ms"] }"#, r#""servers": 9"#, streams] {
        let mut model = configured(fields, true);
        tap(&mut model, &DEADLOCK);
        assert_eq!(headline(&model), HEADLINE, "{fields}");
        let (made, names) = (model.run.session.moves(), model.run.session.names());
        let labels =
            made.iter().map(|it| moves::words::label(Language::ENGLISH, names, &it.choices));
        assert_eq!(
            labels.skip(1).collect::<Vec<_>>(),
            DEADLOCK.map(|it| it.replace(' ', " locks "))
        );
        let digest = model.run.session.digest();
        act(&mut model, [Action::Moves(moves::Action::Undo)]);
        assert!(view(&model).cycle.is_empty() && button(&model, "c2 orders").action.is_some());
        act(&mut model, [Action::Moves(moves::Action::Redo)]);
        assert_eq!(model.run.session.digest(), digest, "{fields}");
        assert_sound(&model);
    }
}

#[test]
fn abort_also_breaks_a_cycle_that_a_periodic_search_has_yet_to_find() {
    for is_by_hand in [false, true] {
        let fields = r#""features": { "detect_every": 500, "victim": "oldest" }"#;
        let mut model = configured(fields, is_by_hand);
        tap(&mut model, &DEADLOCK);
        assert_eq!(playing::victim(view(&model)), Some((NodeName::Client(1), true)));
        press(&mut model, "abort");
        assert_eq!(holders(&model), ["c2", "c2"]);
        assert_sound(&model);
    }
}

#[test]
fn readers_share_a_lock_and_the_run_travels_in_links_and_files() {
    let mut model = new_run(false);
    act(&mut model, [buttons::switch(Mode::Shared).into()]);
    tap(&mut model, &["c3 ledger", "c4 ledger"]);
    assert_eq!(view(&model).resources[2].holders.len(), 2);
    let file = model.scenario().to_json();
    assert!(file.contains(r#""extend": "lock ledger s""#), "{file}");
    assert_eq!(Scenario::from_json(&file).expect("it reads").choices, model.scenario().choices);
    let (link, mut other) = (fragment(&act(&mut model, [Action::Share])), page());
    act(&mut other, [Action::Open(Open::Link(link))]);
    settle(&mut other);
    assert_eq!(other.run.session.digest(), model.run.session.digest());
}

#[test]
fn the_menu_extends_a_script_that_works_and_play_stops_at_a_cycle() {
    let scripts = r#""scripts": { "c1": "lock orders x; work 1s; lock stock x",
                                  "c2": "lock stock x; write; work 3600s" }"#;
    let mut model = configured(scripts, false);
    let mut offered = verbs(&model.run, Language::ENGLISH, NodeId(4)).into_iter();
    let call = offered.find(|verb| verb.label == "Lock orders").expect("it is offered").call;
    model.preferences.autoplay = true;
    act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
    assert_eq!(headline(&model), "c2 asks for orders.", "while it plays");
    settle(&mut model);
    model.preferences.autoplay = false;
    assert_eq!(model.run.session.answer("queue orders"), "c2");
    act(&mut model, [Action::Play(Play::Start)]);
    settle(&mut model);
    assert_eq!(headline(&model), HEADLINE);
}

#[test]
fn the_inbox_and_the_sentence_call_the_vault_the_store() {
    let mut model = new_run(true);
    let vault = model.run.session.names().id(NodeName::Vault).map(Selection::Node);
    act(&mut model, [Action::Select(vault), Action::from(Command::Crash)]);
    assert_eq!(headline(&model), "You crashed the store.");
    let mut model = new_run(true);
    let write = Request::Extend("write orders".parse().expect("it is a script"));
    let call = Call { node: NodeId(3), server: None, ask: write.into() };
    act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
    act(&mut model, [Action::Page(Page::Window(Window::Stage([1_240, 490])))]);
    let inboxes = Rendered::of(&model).texts(".inbox-name text");
    assert!(inboxes.iter().any(|name| name.trim() == "store"), "{inboxes:?}");
}

#[test]
fn the_form_s_new_run_begins_with_a_leader_too() {
    let mut model = new_run(false);
    act(&mut model, [Action::Page(Page::Dialog(Dialog::Settings(Pane::NewRun)))]);
    act(&mut model, [Action::NewRun(new_run::Action::Begin)]);
    assert_eq!(model.run.session.answer("leader"), "n1");
}

mod long {
    use super::*;

    #[test]
    fn random_taps_pauses_and_idling_fail_no_check_under_any_policy() {
        for (seed, policy) in (0..).zip(["detect", "wait_die", "wound_wait", "no_wait", "time_out"])
        {
            let mut model =
                configured(&format!(r#""features": {{ "policy": "{policy}" }}"#), false);
            for draw in 0..40 {
                let pick = |nth, count| RandomStream::new(seed).draw(draw, nth) % count;
                let client = 1 + pick(0, 3);
                let resource = if pick(1, 2) == 0 { "orders" } else { "stock" };
                let mode = if pick(2, 3) == 0 { Mode::Shared } else { Mode::Exclusive };
                act(&mut model, [buttons::switch(mode).into()]);
                let action = button(&model, &format!("c{client} {resource}")).action;
                act(&mut model, action.map(Action::from));
                if draw == 20 || draw == 30 {
                    let select = Action::Select(Some(Selection::Node(NodeId(3))));
                    act(&mut model, [select, Action::from(Command::Pause)]);
                }
                let rest_us = if pick(3, 8) == 0 { 5_000_000 } else { 60_000 };
                let until_us = model.run.session.moment().time_us + rest_us;
                seek(&mut model, until_us);
            }
            assert!(view(&model).tables[0].last_token > 5, "{policy}");
            assert_sound(&model);
        }
    }
}
