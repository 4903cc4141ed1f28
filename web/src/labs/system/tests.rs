//! Tests of the whole system's page.

use lockstep_core::lab::numbered::AnyBug;
use lockstep_core::lab::{Choice, Lab, NodeName};
use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::locks::protocol::payload::Request;
use lockstep_core::labs::system::lanes;
use lockstep_core::sim::process::NodeId;

use crate::app::features::interventions::deed;
use crate::app::model::Model;
use crate::app::update::tests::{open_file, page, seek};
use crate::labs::locks::form::ScriptForm;
use crate::labs::system::layers::{self, LAYERS};
use crate::labs::system::orders;
use crate::labs::system::update::{Sight, look};
use crate::player::interventions::{Command, Deed};
use crate::shared::words::Language;
use crate::tools::new_run::NewRun;
use crate::tools::quiz::Quiz;

const CRASH: &str = r#"{ "lockstep": 1, "lab": "system", "seed": 3, "until": "5s", "choices": [
    { "at": "800ms", "client": "n3", "write": ["y", 4] }, { "at": "1.15s", "crash": "n3" } ] }"#;

fn at(time_us: u64) -> Model {
    let mut model = page();
    open_file(&mut model, CRASH);
    seek(&mut model, time_us);
    model
}

#[test]
fn a_layer_alone_shows_the_same_moment_and_a_story_the_whole_again() {
    let mut run = at(802_000).run;
    let digest = run.scene.digest;
    let aspects = [lanes::RAFT, lanes::RAFT, lanes::LINES, lanes::QUEUE, lanes::DETECTORS];
    for (lab, aspect) in LAYERS.into_iter().zip(aspects) {
        look(&mut run, Sight::Alone(lab));
        assert_eq!((run.scene.layout.lab, run.aspect(), run.scene.digest), (lab, aspect, digest));
        let mut ways = run.scene.view.messages.iter().map(|message| run.scene.layout.way(message));
        assert!(ways.all(|way| way.from.x > 0.0 && way.to.x > 0.0), "{lab:?}");
    }
    run.lay_out(true);
    assert_eq!((run.scene.layout.lab, run.scene.view.servers.len()), (Lab::System, 3));
}

#[test]
fn one_order_is_followed_through_locks_cache_and_queue() {
    let mut model = page();
    let order = |item| format!("lock {item} x; ask price {item}; write below 10; ask send");
    let (book, pen) = (order("book"), order("pen"));
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "system", "until": "2s", "config": {{ "shops": 2 }},
            "choices": [{{ "at": "1s", "client": "c1", "run": "{book}" }},
                        {{ "at": "1s", "client": "c2", "run": "{pen}" }}] }}"#
    );
    open_file(&mut model, &file);
    let mut seen = Vec::new();
    for time_us in (1_000_000..1_400_000).step_by(2_000) {
        seek(&mut model, time_us);
        let (run, names) = (&model.run, model.run.session.names());
        for message in &run.scene.view.messages {
            let shop = orders::of(run, message).map(|order| names.name(order.requester));
            if shop == Some(NodeName::Client(1)) {
                assert!(![message.from, message.to].contains(&NodeName::Client(2)), "{message:?}");
                seen.push(layers::of(message));
            }
        }
    }
    assert!([Lab::Locks, Lab::Cache, Lab::Queue].iter().all(|lab| seen.contains(lab)));
    assert!(!seen.contains(&Lab::Detectors));
}

#[test]
fn the_timeline_calls_an_order_so() {
    let (session, language) = (at(500_000).run.session, Language::ENGLISH);
    let script = "lock book x; ask price book; write below 10; ask send".parse().unwrap();
    let node = session.names().id(NodeName::Client(1)).unwrap();
    let order = Choice::Operate { node, operation: Request::Run(script).into() };
    assert_eq!(language.choice_label(session.names(), &order), "c1 orders book");
}

#[test]
fn only_a_shop_takes_an_order_and_only_for_what_is_sold() {
    let model = at(500_000);
    let Ok(Deed::Ask(tool)) = deed(&model, Command::Operate) else {
        panic!("a script is asked for")
    };
    let (form, session) = (tool.own::<ScriptForm>().unwrap(), &model.run.session);
    assert_eq!(form.text, "lock book x; ask price book; write below 10; ask send");
    assert!(form.can_run(session));
    assert!(!ScriptForm { client: NodeId(3), ..form.clone() }.can_run(session));
    assert!(!ScriptForm { text: "ask price tea".to_owned(), ..form.clone() }.can_run(session));
}

#[test]
fn a_configuration_comes_back_from_its_form_and_scripts_stay_with_their_shop() {
    let mut config = Quiz::scenario(Lab::System, 0).config;
    config.plant(AnyBug::all().find(|bug| bug.lab() == Lab::Queue).unwrap()).unwrap();
    let mut new_run = NewRun::of(&config);
    assert_eq!(new_run.config(), Some(config));
    new_run.conceal_bugs();
    new_run = new_run.with("workers", "4");
    let config = new_run.config().unwrap();
    assert_eq!((config.locks().unwrap().scripts[0].0, config.all_bugs().count()), (4, 0));
    new_run = new_run.with("shops", "2");
    assert_eq!(new_run.config(), None, "nine caches");
}

mod long {
    use super::*;
    use crate::app::update::driver::{
        apply, assert_says, count, file_at, go_to, press_keys, touch, words,
    };
    use crate::app::update::tests::of_lab;

    #[test]
    fn the_shop_goes_on_while_each_machine_is_stopped_in_turn() {
        let mut model = file_at("{ lockstep: 1, lab: 'system', until: '30s' }", 0);
        for (turn, machine) in (0..).zip(["n1", "n2", "n3"]) {
            let start_us = 1_000_000 + 8_000_000 * turn;
            go_to(&mut model, start_us);
            touch(&mut model, machine);
            press_keys(&mut model, "k");
            // By now c1's copy of the price has expired, if its home was on that machine.
            go_to(&mut model, start_us + 1_200_000);
            touch(&mut model, "c1");
            press_keys(&mut model, "o Enter");
            go_to(&mut model, start_us + 5_000_000);
            assert_says(&model, ".order-status", &format!("c1-{}: book…shipped", turn + 1));
            apply(&mut model, of_lab(crate::labs::Action::System(Sight::Alone(Lab::Cache))));
            assert_eq!(count(&model, ".stage .coherence"), 1);
            let card = words(&model, ".stage [data-node=c1]");
            assert!(!card.is_empty() && !card.contains("lease expired"), "{machine}: {card}");
            apply(&mut model, of_lab(crate::labs::Action::System(Sight::Whole)));
            touch(&mut model, machine);
            press_keys(&mut model, "r");
        }
    }
}
