//! Places in the form, without a browser.

use lockstep_core::lab::Lab;

use super::*;

const fn place(name: &str) -> Place {
    Place::named(name).expect("it is a valid name")
}

fn with_regions(lab: Lab, regions: &[&str]) -> NewRun {
    let mut new_run = NewRun::of(&form(lab).default_config());
    new_run.change_places(|form| regions.iter().for_each(|name| form.toggle(place(name))));
    new_run
}

fn set(new_run: &mut NewRun, field: Field, text: &str) {
    let index = Field::ALL.iter().position(|other| *other == field).expect("it is a field");
    text.clone_into(&mut new_run.texts[index]);
}

fn placed(new_run: &NewRun) -> String {
    let nodes = new_run.config().expect("it is valid").places.nodes;
    nodes.iter().map(|(node, place)| format!("{node}:{place}")).collect::<Vec<_>>().join(" ")
}

#[test]
fn servers_take_the_regions_in_turn_and_follow_a_change_of_their_number() {
    let mut new_run = with_regions(Lab::Raft, &["tokyo", "sydney"]);
    set(&mut new_run, Field::Clients, "1");
    set(&mut new_run, Field::Servers, "3");
    assert_eq!(placed(&new_run), "n1:tokyo n2:sydney n3:tokyo c1:tokyo");
    new_run.change_places(|form| form.put(NodeName::Server(1), None));
    set(&mut new_run, Field::Servers, "4");
    assert_eq!(placed(&new_run), "n2:sydney n3:tokyo n4:sydney c1:tokyo");
}

#[test]
fn default_delays_become_local_ones_while_there_are_regions() {
    let longest_us = |new_run: &NewRun| new_run.config().map(|it| it.network.delay_max_us);
    let mut new_run = with_regions(Lab::Raft, &["tokyo"]);
    assert_eq!(longest_us(&new_run), Some(500));
    new_run.change_places(|form| form.toggle(place("tokyo")));
    assert_eq!(new_run.config(), Some(LabConfig::default()));
    set(&mut new_run, Field::DelayMax, "20");
    new_run.change_places(|form| form.toggle(place("tokyo")));
    assert_eq!(longest_us(&new_run), Some(20_000), "the user's own delays stay");
}

#[test]
fn in_every_lab_a_story_s_long_delays_become_local_ones_and_come_back() {
    for lab in Lab::ALL {
        let mut config = form(lab).default_config();
        (config.network.delay_min_us, config.network.delay_max_us) = (40_000, 40_000);
        let mut new_run = NewRun::of(&config);
        for expected_us in [500, 40_000] {
            new_run.change_places(|form| form.toggle(place("tokyo")));
            let network = new_run.config().expect("it is valid").network;
            assert_eq!(network.delay_max_us, expected_us, "{lab:?}");
        }
    }
}

#[test]
fn every_lab_takes_places_and_gives_them_back() {
    for lab in Lab::ALL {
        let config = with_regions(lab, &["jakarta", "virginia"]).config().expect("it is valid");
        assert_eq!(config.places.nodes.len(), usize::from(config.names().count()), "{lab:?}");
        assert_eq!(NewRun::of(&config).config(), Some(config), "{lab:?}");
    }
}

#[test]
fn a_named_place_needs_a_valid_round_trip() {
    let mut new_run = with_regions(Lab::Raft, &["tokyo"]);
    for name in ["Zürich", " My Rack "] {
        new_run.change_places(|form| {
            name.clone_into(&mut form.name);
            form.add_named();
        });
    }
    let pair = [place("my_rack"), place("tokyo")];
    assert_eq!(new_run.places_form().regions, [pair[1], pair[0]]);
    assert_eq!(new_run.config(), None);
    for (text, time_us) in [("", None), ("0", None), ("soon", None), ("12,5", Some(12_500))] {
        new_run.change_places(|form| form.type_round_trip(pair, text.to_owned()));
        let found = new_run.config().map(|config| config.places.round_trips[0].time_us);
        assert_eq!(found, time_us, "{text}");
    }
    let config = new_run.config().expect("it is valid");
    assert_eq!(NewRun::of(&config).config(), Some(config));
}

#[test]
fn a_mistyped_round_trip_does_not_fall_back_to_the_published_one() {
    let mut new_run = with_regions(Lab::Raft, &["sydney", "tokyo"]);
    let pair = [place("sydney"), place("tokyo")];
    new_run.change_places(|form| form.type_round_trip(pair, "1o3".to_owned()));
    assert_eq!(new_run.config(), None);
    new_run.change_places(|form| form.type_round_trip(pair, String::new()));
    assert!(new_run.config().is_some_and(|config| config.places.round_trips.is_empty()));
}

#[test]
fn a_lab_s_timeout_is_too_short_only_for_far_places() {
    let longest_us = |regions| {
        let config = with_regions(Lab::Pbft, regions).config().expect("it is valid");
        short_timeout(&config, Language::ENGLISH).map(|(_, round_trip_us)| round_trip_us)
    };
    assert_eq!(longest_us(&["jakarta", "singapore"]), None);
    assert_eq!(longest_us(&["jakarta", "sao_paulo"]), Some(342_000));
}
