//! Places: their delays, the choices that name them, and their form in files and links.

use lockstep_core::lab::config::Places;
use lockstep_core::lab::{Choice, EventKind, Lab, LabConfig, NodeName, Session};
use lockstep_core::labs::raft::advice::{Warning, warnings};
use lockstep_core::scenario::{Scenario, result_json};
use lockstep_core::sim::choice::Refusal;
use lockstep_core::sim::place::{CITIES, Place, PlaceAction};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

/// n1 and n2 in Jakarta, n3 in Singapore, n4 in Virginia; n5 and c1 have no place.
const SPREAD: &str = "places: { n1: 'jakarta', n2: 'jakarta', n3: 'singapore', n4: 'virginia' }";

fn file(config: &str, choices: &str) -> String {
    format!("{{ lockstep: 1, lab: 'raft', config: {{ {config} }}, choices: [{choices}] }}")
}

fn scenario(config: &str, choices: &str) -> Scenario {
    Scenario::from_json(&file(config, choices)).unwrap_or_else(|problem| panic!("{problem}"))
}

fn played(scenario: &Scenario, time_ms: u64) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    session
}

/// Makes the choices at 1 ms in a run with the places of [`SPREAD`].
fn after(choices: &[&str]) -> Session {
    let choices: Vec<_> = choices.iter().map(|it| format!("{{ at: '1ms', {it} }}")).collect();
    played(&scenario(SPREAD, &choices.join(",")), 1)
}

/// Returns the bounds of the delay between two servers, which are the same in both directions.
fn delay_us(session: &Session, one: u8, other: u8) -> (u64, u64) {
    let link = session.link(NodeId(one - 1), NodeId(other - 1));
    assert_eq!(link, session.link(NodeId(other - 1), NodeId(one - 1)));
    (link.delay_min_us, link.delay_max_us)
}

/// Lists the nodes that a server's links to are cut.
fn cut_from(session: &Session, server: u8) -> String {
    let cuts = session.view(0).cuts.into_iter().filter(|cut| cut.0 == NodeName::Server(server));
    cuts.map(|(_, to)| to.to_string()).collect::<Vec<_>>().join(" ")
}

fn refusals(session: &Session) -> Vec<Refusal> {
    let events = session.events(0, session.steps()).into_iter();
    let refusal =
        |what| if let EventKind::Ignored(_, refusal) = what { Some(refusal) } else { None };
    events.filter_map(|event| refusal(event.what)).collect()
}

/// Returns the configuration with its nodes dealt out to `cities` in turn.
pub(crate) fn dealt(config: &LabConfig, cities: &[Place]) -> LabConfig {
    let mut config = config.clone();
    for ((_, name), city) in config.names().nodes().zip(cities.iter().cycle()) {
        config.places.put(name, Some(*city));
    }
    config
}

#[test]
fn a_message_between_places_takes_half_the_round_trip_and_up_to_a_tenth_more() {
    let session = after(&[]);
    assert_eq!(delay_us(&session, 1, 3), (8_500, 9_350));
    assert_eq!(delay_us(&session, 2, 4), (122_500, 134_750));
    assert_eq!([delay_us(&session, 1, 2), delay_us(&session, 4, 5)], [(5_000, 15_000); 2]);
    assert_eq!(session.view(0).clogged, [], "distance is no fault");
}

#[test]
fn in_every_lab_even_the_first_messages_travel_the_distance() {
    let mut at_start = 0;
    for lab in Lab::ALL {
        let config = dealt(&LabConfig::default_of(lab), &CITIES);
        let scenario = Scenario { config, ..Scenario::default() };
        assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
        assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
        let session = played(&scenario, 400);
        for event in session.events(0, session.steps()) {
            let EventKind::Sent { id, due_us, .. } = event.what else { continue };
            let [from, to] = [id.from, id.to].map(|node| session.place_of(node).unwrap());
            let Some(trip_us) = scenario.config.places.round_trip_us(from, to) else { continue };
            let delay_us = due_us - event.time_us;
            assert!((trip_us / 2..=trip_us * 11 / 20).contains(&delay_us), "{lab:?}: {event:?}");
            at_start += usize::from(event.id.step() == 0);
        }
    }
    assert!(at_start > 0, "some nodes speak as they start");
}

#[test]
fn a_change_of_the_network_never_beats_the_distance() {
    for choice in ["network: { loss: 0.5 }", "network: { loss: 0.5 }, on: ['n1', 'n3']"] {
        let session = after(&[choice, "heal: 'all'"]);
        assert_eq!(delay_us(&session, 1, 3), (8_500, 9_350));
        assert_eq!(session.link(NodeId(0), NodeId(2)).loss.parts(), 1 << 31);
    }
    let slower = after(&["network: { delay: ['50ms', '60ms'] }"]);
    assert_eq!([delay_us(&slower, 1, 2), delay_us(&slower, 1, 3)], [(50_000, 60_000); 2]);
    assert_eq!(delay_us(&slower, 1, 4), (122_500, 134_750));
    let faster = after(&["network: { delay: ['1ms', '1ms'] }, on: ['n1', 'n4']"]);
    assert_eq!(delay_us(&faster, 1, 4), (122_500, 134_750));
    let slow = "network: { delay: ['1s', '1s'] }, on: ['n1', 'n4']";
    assert_eq!(delay_us(&after(&[slow]), 1, 4), (1_000_000, 1_000_000));
    assert_eq!(after(&[slow]).view(0).clogged.len(), 2);
    assert_eq!(delay_us(&after(&[slow, "network: {}"]), 1, 4), (122_500, 134_750));
}

#[test]
fn a_place_stays_cut_off_until_it_is_reconnected_itself() {
    let [jakarta, virginia] = ["cut_off: 'jakarta'", "cut_off: 'virginia'"];
    assert_eq!(cut_from(&after(&[jakarta]), 1), "n3 n4 n5 c1");
    assert_eq!(cut_from(&after(&[jakarta]), 3), "n1 n2");
    let one_back = after(&[jakarta, virginia, "reconnect: 'jakarta'"]);
    assert_eq!(cut_from(&one_back, 1), "n4");
    assert_eq!([CITIES[0], CITIES[5]].map(|it| one_back.is_cut_off(it)), [false, true]);
    let both_back = after(&[jakarta, virginia, "reconnect: 'jakarta'", "reconnect: 'virginia'"]);
    assert_eq!(both_back.view(0).cuts, []);
    let again = after(&[virginia, "heal: 'all'", jakarta, "reconnect: 'jakarta'"]);
    assert_eq!(again.view(0).cuts, []);
}

#[test]
fn a_place_loses_and_regains_power_in_one_step() {
    let roles =
        |session: &Session| ["n1", "n2", "n3"].map(|it| session.answer(&format!("role {it}")));
    let dark = after(&["power_off: 'jakarta'"]);
    assert_eq!((roles(&dark), dark.steps()), (["down", "down", "follower"].map(Into::into), 1));
    let lanes = dark.lanes(0);
    assert_eq!([0, 1, 2].map(|node| lanes[node].bands.len()), [2, 2, 1]);
    let back = after(&["crash: 'n1'", "power_off: 'jakarta'", "power_on: 'jakarta'"]);
    assert_eq!((roles(&back), refusals(&back)), (["follower"; 3].map(Into::into), vec![]));
    let idle = ["power_on: 'jakarta'", "crash: 'n3'", "power_off: 'singapore'", "cut_off: 'tokyo'"];
    assert_eq!(refusals(&after(&idle)), [Refusal::Up, Refusal::Down, Refusal::EmptyPlace]);
}

#[test]
fn a_choice_on_a_place_overrules_the_scripts_later_ones_of_its_kind() {
    let script = "{ at: '1s', power_on: 'jakarta' }, { at: '1s', cut_off: 'jakarta' },
        { at: '1s', power_on: 'virginia' }";
    let mut session = scenario(SPREAD, script).open();
    let at = |city: usize, action| Choice::AtPlace { place: CITIES[city], action };
    session.act(at(0, PlaceAction::PowerOff));
    let left = [at(0, PlaceAction::CutOff), at(5, PlaceAction::PowerOn)];
    assert!(session.choices()[1..].iter().map(|(_, choice)| choice).eq(&left));
}

#[test]
fn a_node_that_moves_takes_its_new_distances_and_fate() {
    let moved =
        after(&["place: 'n1', in: 'tokyo'", "place: 'c1', in: 'tokyo'", "power_off: 'jakarta'"]);
    assert_eq!(delay_us(&moved, 1, 2), (42_000, 46_200));
    assert_eq!(["role n1", "role n2"].map(|it| moved.answer(it)), ["follower", "down"]);
    assert_eq!(result_json(&moved)["places"]["c1"], "tokyo");
    assert_eq!([after(&[]).answer("survivors"), moved.answer("survivors")], ["3", "4"]);
    let moves = "{ at: '1ms', place: 'n1', in: 'tokyo' }, { at: '1ms', place: 'n5', in: 'sydney' }";
    assert_eq!(delay_us(&played(&scenario("", moves), 1), 1, 5), (51_500, 56_650));
    assert!(result_json(&scenario("", "").open()).get("places").is_none());
}

#[test]
fn own_round_trips_replace_published_ones_and_define_new_places() {
    let config = "places: { n1: 'Frankfurt', n2: 'São Paulo', n3: 'tokyo' },
        round_trips: { frankfurt: { sao_paulo: '200ms', tokyo: '220ms' },
            tokyo: { 'sao-paulo': '1s' } }";
    let choices = "{ at: '1ms', place: 'n4', in: 'sydney' }, { at: '1ms', cut_off: 'frankfurt' },
        { at: '1ms', place: 'n5', in: 'frankfurt' }";
    let scenario = scenario(config, choices);
    assert_eq!(Scenario::from_json(&scenario.to_json()).as_ref(), Ok(&scenario));
    assert_eq!(Scenario::decode(&scenario.encode()).as_ref(), Ok(&scenario));
    let session = played(&scenario, 1);
    assert_eq!([delay_us(&session, 1, 2), delay_us(&session, 5, 2)], [(100_000, 110_000); 2]);
    assert_eq!(delay_us(&session, 2, 3), (500_000, 550_000));
    assert_eq!(refusals(&session), [Refusal::NoRoundTrip], "none from Sydney to Frankfurt");
}

#[test]
fn an_error_in_a_file_names_its_cause() {
    let pair = |one: &str, time: &str| format!("round_trips: {{ {one}: {{ tokyo: '{time}' }} }}");
    for (config, choice, error) in [
        (
            "places: { n1: 'jakrta', n2: 'tokyo' }",
            "",
            "n1: unknown name \"jakrta\"; did you mean \"jakarta\"?",
        ),
        ("places: { n1: 'oslo', n2: 'tokyo' }", "", "config.round_trips.oslo.tokyo: must be given"),
        ("places: { n9: 'tokyo' }", "", "config.places.n9: unknown node"),
        ("places: { n1: 'a/b' }", "", "config.places.n1: must be a place"),
        ("places: { n1: 7 }", "", "config.places.n1: must be a place"),
        (&pair("sidney", "1ms"), "", "did you mean \"sydney\"?"),
        (&pair("tokyo", "1ms"), "", "tokyo.tokyo: is listed more than once"),
        (&pair("oslo", "61s"), "", "oslo.tokyo: must last between 0.002ms and 60s"),
        ("round_trips: { a: { b: '1s' }, b: { a: '2s' } }", "", "b.a: is listed more than once"),
        (SPREAD, "{ at: 0, power_off: 'virgina' }", "did you mean \"virginia\"?"),
        (SPREAD, "{ at: 0, place: 'n1' }", "choices[0].in: must be given"),
    ] {
        let problem = Scenario::from_json(&file(config, choice)).unwrap_err().to_string();
        assert!(problem.contains(error), "{problem}");
    }
}

#[test]
fn a_link_with_impossible_places_is_refused() {
    let oslo = Place::named("oslo").unwrap();
    let changes: [&dyn Fn(&mut Places); 6] = [
        &|places| places.put(NodeName::Server(9), Some(CITIES[0])),
        &|places| places.put(NodeName::Server(1), Some(oslo)),
        &|places| places.nodes.push(places.nodes[0]),
        &|places| places.set_round_trip(oslo, oslo, Some(1_000)),
        &|places| places.set_round_trip(CITIES[0], CITIES[1], Some(1)),
        &|places| {
            let own = (0..=120).map(|number| Place::named(&format!("p{number}")).unwrap());
            own.for_each(|place| places.set_round_trip(oslo, place, Some(1_000)));
        },
    ];
    for change in changes {
        let mut scenario = scenario(SPREAD, "");
        change(&mut scenario.config.places);
        assert!(Scenario::decode(&scenario.encode()).is_err(), "{:?}", scenario.config.places);
    }
    let mut unknown = scenario(SPREAD, "");
    unknown.choices.push((Moment::START, Choice::Locate { node: NodeId(0), place: oslo }));
    assert!(Scenario::decode(&unknown.encode()).is_err());
}

#[test]
fn advice_on_timeouts_goes_by_the_distances() {
    let is_slow = |config: &str| {
        let found = warnings(&scenario(&format!("servers: 3, {config}"), "").config);
        found.iter().any(|warning| matches!(warning, Warning::SlowBroadcast { .. }))
    };
    let far = "places: { n1: 'jakarta', n2: 'singapore', n3: 'virginia' }";
    assert!(is_slow(far));
    assert!(!is_slow(&format!("{far}, election_timeout: ['1s', '2s']")));
    assert!(!is_slow("places: { n1: 'jakarta', n2: 'singapore', n3: 'singapore' }"));
}
