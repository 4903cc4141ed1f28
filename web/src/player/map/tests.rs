//! The map on the whole page, without a browser.

use lockstep_core::lab::{Choice, Lab};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::place::{CITIES, PlaceAction};
use lockstep_core::sim::process::NodeId;

use super::*;
use crate::app::action::{Action as Any, Open, Page, Window};
use crate::app::effect::Effect;
use crate::app::features::interventions::make;
use crate::app::model::Model;
use crate::app::update::tests::{act, open_file, page, seek};
use crate::player::map::layout::Chart;
use crate::player::map::view::menu::offered;
use crate::shared::words::Language;

const JAKARTA: usize = 0;
const SINGAPORE: usize = 1;
const VIRGINIA: usize = 5;

/// Opens three servers in Jakarta, Singapore and Virginia, with a client in Jakarta.
fn three_regions() -> Model {
    let mut model = page();
    let file = r#"{
        "lockstep": 1, "lab": "raft", "until": "5s",
        "config": {"servers": 3, "clients": 1, "network": {"delay": ["200us", "500us"]}, "places":
            {"n1": "jakarta", "n2": "singapore", "n3": "virginia", "c1": "jakarta"}},
        "choices": [{"at": "1ms", "timeout": "n1"}, 
            {"at": "1s", "client": "c1", "put": ["x", "1"]}]
    }"#;
    open_file(&mut model, file);
    assert_eq!(model.notice, None);
    model
}

fn costs(model: &Model) -> Rc<Costs> {
    Map::of(&model.run).costs.expect("they are measured")
}

/// Returns the city in which a leader answers fastest.
fn cheapest(model: &Model) -> Option<usize> {
    let rows = costs(model).rows.clone().into_iter();
    rows.min_by_key(|(_, write)| write.expect("it is answered").total_us())?.0?.city()
}

#[test]
fn every_lab_shows_all_its_nodes_on_a_map_and_switches_back() {
    for lab in Lab::ALL {
        let mut model = page();
        act(&mut model, [Any::Open(Open::Lab(lab))]);
        let mut config = model.run.session.config().clone();
        let own = Rc::clone(&model.run.scene.layout);
        assert!(!own.is_map(), "{lab:?}");
        let names = config.names();
        for ((_, node), city) in names.nodes().zip(CITIES.iter().cycle()) {
            config.places.put(node, Some(*city));
        }
        let link = Scenario { config, ..Scenario::default() }.encode();
        act(&mut model, [Any::Open(Open::Link(link))]);
        let layout = &model.run.scene.layout;
        assert!(layout.is_map() && layout.bodies() == usize::from(names.count()), "{lab:?}");
        act(&mut model, [Any::Map(Action::Show(false))]);
        assert!(*model.run.scene.layout == *own, "{lab:?}");
        act(
            &mut model,
            [Any::Map(Action::Show(true)), Any::Page(Page::Window(Window::Stage([900, 300])))],
        );
        assert!(model.run.scene.layout.is_map(), "{lab:?}");
    }
}

#[test]
fn costs_are_measured_once_and_again_for_another_origin() {
    let mut model = three_regions();
    let before = costs(&model);
    seek(&mut model, 2_000_000);
    assert!(Rc::ptr_eq(&before, &costs(&model)));
    assert_eq!((before.rows.len(), cheapest(&model)), (3, Some(JAKARTA)));
    act(&mut model, [Any::Map(Action::MeasureFrom(CITIES[SINGAPORE]))]);
    assert_eq!(cheapest(&model), Some(SINGAPORE));
}

#[test]
fn the_latest_write_follows_the_cursor() {
    let mut model = three_regions();
    for (time_us, begun_us) in [(900_000, None), (2_000_000, Some(1_000_000)), (1_001_000, None)] {
        seek(&mut model, time_us);
        assert_eq!(Map::of(&model.run).write.map(|write| write.begun_us), begun_us, "{time_us}");
    }
}

#[test]
fn a_write_from_before_a_move_is_not_drawn_on_the_new_places() {
    let mut model = three_regions();
    seek(&mut model, 2_000_000);
    make(&mut model, Choice::Locate { node: NodeId(2), place: CITIES[JAKARTA] });
    for (time_us, is_drawn) in [(2_100_000, false), (1_900_000, true)] {
        seek(&mut model, time_us);
        assert_eq!(Map::of(&model.run).write.is_some(), is_drawn, "{time_us}");
    }
}

#[test]
fn a_place_offers_what_would_change_it() {
    use PlaceAction::{CutOff, PowerOff, PowerOn, Reconnect};
    let (mut model, jakarta) = (three_regions(), CITIES[JAKARTA]);
    assert_eq!(offered(&model.run, jakarta), [CutOff, PowerOff]);
    act(&mut model, [CutOff, PowerOff].map(|it| Any::Map(Action::Intervene(jakarta, it))));
    assert_eq!(offered(&model.run, jakarta), [Reconnect, PowerOn]);
    assert_eq!(offered(&model.run, CITIES[VIRGINIA]), [CutOff, PowerOff]);
    assert_eq!(model.run.session.choices().len(), 4, "each is one move");
}

#[test]
fn escape_closes_the_menu_and_returns_the_focus() {
    let mut model = three_regions();
    act(&mut model, [Any::Map(Action::OpenMenu(CITIES[JAKARTA]))]);
    let effects = act(&mut model, [Any::Page(Page::Escape)]);
    assert!(effects.contains(&Effect::Focus(view::menu::TOUCHED_PLACE)));
    assert!(!Map::of(&model.run).is_menu_open);
}

#[test]
fn a_node_that_moves_takes_the_map_and_the_costs_along() {
    let mut model = three_regions();
    seek(&mut model, 500_000);
    make(&mut model, Choice::Locate { node: NodeId(2), place: CITIES[SINGAPORE] });
    for (time_us, places) in [(600_000, 2), (400_000, 3)] {
        seek(&mut model, time_us);
        let chart = Chart::of(&model.run.scene.layout).expect("it is a map");
        assert_eq!((chart.places().count(), costs(&model).rows.len()), (places, places));
    }
}

#[test]
fn each_protocol_names_the_legs_and_parts_of_a_write_in_its_own_words() {
    let pbft = "request pre-prepare prepare commit reply";
    for (lab, own, legs, servers) in [
        ("raft", "servers: 3", "request copy stored answer", "to a majority and back"),
        ("paxos", "log: true", "request accept accepted answer", "to a quorum and back"),
        ("pbft", "servers: 4", pbft, "phases among a quorum"),
    ] {
        let mut model = page();
        let file = format!(
            "{{ lockstep: 1, lab: '{lab}', until: '5s', config: {{ {own}, clients: 1,
                network: {{ delay: ['5ms', '5ms'] }}, places: {{ n1: 'tokyo' }} }},
                choices: [{{ at: '3s', client: 'c1', put: ['x', '1'] }}] }}"
        );
        open_file(&mut model, &file);
        seek(&mut model, 4_000_000);
        let (lab, write) = (model.run.scene.lab, Map::of(&model.run).write.expect(lab));
        let names = write.legs.iter().filter_map(|leg| Language::ENGLISH.leg(lab, leg));
        assert_eq!(names.collect::<Vec<_>>().join(" "), legs);
        assert_eq!(Language::ENGLISH.write_parts(lab)[1], servers);
    }
}
