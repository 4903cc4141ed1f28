//! Tests of the rush's preset and of its entry in a shop's menu.

use lockstep_core::lab::{Lab, NodeName};
use lockstep_core::labs::system::ext::*;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek};
use crate::app::view::rendered::Rendered;
use crate::labs::system::form::with_rush;
use crate::labs::system::verbs::RUSH;
use crate::player::interventions;
use crate::tools::new_run::NewRun;

/// Opens a node's menu, and returns its entries about the rush.
fn entries(model: &mut Model, name: NodeName) -> Vec<String> {
    let node = model.run.session.names().id(name).expect("the node exists");
    act(model, [Action::Select(None), Action::Touch(node)]);
    let mut texts = Rendered::of(model).texts(".node-menu button");
    assert!(!texts.is_empty(), "the menu is open");
    texts.retain(|text| text.contains("rush"));
    texts
}

#[test]
fn a_shops_menu_starts_the_rush_and_then_ends_it() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Lab(Lab::System))]);
    seek(&mut model, 700_000);
    assert_eq!(entries(&mut model, NodeName::Server(1)), [""; 0]);
    assert_eq!(entries(&mut model, NodeName::Client(1)), ["Start a rush"]);
    act(&mut model, [Action::Interventions(interventions::Action::Set(RUSH, 1))]);
    assert_eq!(model.per_run.interventions.node_menu, None);
    seek(&mut model, 800_000);
    assert_eq!(entries(&mut model, NodeName::Client(1)), ["End the rush"]);
}

#[test]
fn the_preset_fills_the_form_in_for_a_rush_and_keeps_the_seed() {
    let shown = page().run.session.config().clone();
    let preset = with_rush(&NewRun { seed: 7, ..NewRun::of_lab(Lab::System, &shown) });
    let config = preset.config().expect("the form is valid");
    let system = config.system().expect("it is the whole system");
    assert_eq!((preset.seed, config.setting(RUSH), system.size().shops), (7, Some(1), 2));
    assert_eq!((system.goods().count(), config.network.delay_max_us), (8, 3_000));
}
