//! Tests of the ring's picture.

use lockstep_core::lab::numbered::AnySetting;
use lockstep_core::lab::{Lab, Names};
use lockstep_core::labs::queue::protocol::message::Request;
use lockstep_core::labs::queue::protocol::setting::Setting;
use lockstep_core::sim::process::NodeId;

use super::circle::Circle;
use super::{geometry, is_shown};
use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, of_lab, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::queue::form::PutForm;
use crate::labs::queue::own;
use crate::labs::queue::update::Deal;
use crate::player::interventions::{self, Call};
use crate::screens::story;
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Area, Point, Room};

/// Opens a story at a step, counted from 0.
fn told(name: &str, step: usize) -> Model {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Link(format!("story={name}")))]);
    settle(&mut model);
    go_to(&mut model, step);
    model
}

fn go_to(model: &mut Model, step: usize) {
    act(model, [Action::Story(story::Action::To(step))]);
    settle(model);
}

/// Opens the ring of five brokers, after `count` messages have been put and then n4 has left.
fn after_leave(placement: &str, count: u32) -> Model {
    let text = format!(
        r#"{{ "lockstep": 1, "lab": "queue", "until": "9s",
        "config": {{ "brokers": 5, "consumers": 0, "network": {{ "delay": ["1ms", "1ms"] }},
            "features": {{ "copies": 1, "confirm": 1, "placement": "{placement}" }} }},
        "choices": [ {{ "at": "10ms", "client": "p1", "put": "job", "times": {count} }},
            {{ "at": "6s", "client": "keeper", "remove": "n4" }} ] }}"#
    );
    let mut model = page();
    open_file(&mut model, &text);
    act(&mut model, [of_lab(Deal::ShowRing(true))]);
    seek(&mut model, 7_000_000);
    model
}

fn texts(model: &Model, selector: &str) -> Vec<String> {
    Rendered::of(model).texts(selector).iter().map(|text| text.trim().to_owned()).collect()
}

#[test]
fn one_arc_changes_hands_and_its_messages_change_rows() {
    let model = told("queue-next-clockwise", 1);
    assert_eq!(texts(&model, ".ring-summary .total"), ["7 of 40"]);
    assert_eq!(texts(&model, ".ring-share text"), ["Ring", "moves 7", "Modulo", "would move 35"]);
    assert_eq!(texts(&model, ".ring-point.is-moved"), ["n5"]);
    assert_eq!(texts(&model, ".ring-point.is-gone"), ["n3"]);
    assert_eq!(texts(&model, ".ring-row .load"), ["19", "7", "1", "13"]);
    // In the rows, only the message that the story names is wider than those that stay.
    let moved = ["", "", "7", "", "", "", ""];
    assert_eq!(texts(&model, ".orbit .mail.is-moved"), ["3", "40", "23", "28", "7", "36", "5"]);
    for part in [".shelves .mail.is-moved", ".mail.is-ghost"] {
        assert_eq!(texts(&model, part), moved, "{part}");
    }
}

#[test]
fn a_question_names_its_message_and_shows_no_move() {
    let model = told("queue-next-clockwise", 0);
    assert_eq!(texts(&model, ".orbit .is-named"), ["7"]);
    assert_eq!(texts(&model, ".ring-point.hue-2.is-subject"), ["n3"]);
    assert!(texts(&model, ".mail.is-moved, .ring-point.is-moved, .ring-change").is_empty());
}

#[test]
fn the_comparison_says_what_the_other_placement_really_moves() {
    let [ring, modulo] = ["ring", "modulo"].map(|placement| after_leave(placement, 40));
    assert_eq!(texts(&ring, ".ring-share text"), ["Ring", "moves 9", "Modulo", "would move 31"]);
    assert_eq!(texts(&modulo, ".ring-share text"), ["Modulo", "moves 31", "Ring", "would move 9"]);
    assert!(texts(&modulo, ".ring-arc, .orbit").is_empty(), "modulo has no circle");
}

#[test]
fn a_later_message_has_not_moved_and_other_points_end_the_comparison() {
    let mut model = after_leave("ring", 40);
    let put = PutForm::of(NodeId(5)).order();
    let Some(Request::Put(draft, _)) = put else { panic!("the form's default is a put") };
    let call = Call { node: NodeId(5), server: None, ask: Request::Put(draft, 15).into() };
    act(&mut model, [Action::Interventions(interventions::Action::Call(call))]);
    seek(&mut model, 7_500_000);
    assert_eq!(texts(&model, ".shelves .glides").len(), 55);
    assert_eq!(texts(&model, ".shelves .is-moved").len(), 9);

    let set = interventions::Action::Set(AnySetting::from(Setting::Points), 256);
    act(&mut model, [Action::Interventions(set)]);
    seek(&mut model, 8_000_000);
    assert_eq!(texts(&model, ".ring-summary .total"), ["55"]);
    assert!(texts(&model, ".ring-share, .mail.is-moved").is_empty());
}

#[test]
fn a_thousand_messages_are_bars_and_are_all_counted() {
    let model = after_leave("ring", 1_000);
    assert!(texts(&model, ".hash-ring .mail").is_empty());
    assert!(texts(&model, ".hash-ring *").len() < 200);
    let loads = texts(&model, ".ring-row .load");
    assert_eq!(loads.iter().filter_map(|load| load.parse::<u64>().ok()).sum::<u64>(), 1_000);
    let moved = own(&model.run.scene.view).metrics.moved;
    assert_eq!(texts(&model, ".ring-summary .total"), [format!("{moved} of 1000")]);
}

#[test]
fn a_story_counts_the_messages_that_its_bug_has_moved() {
    let model = told("queue-bug-modulo-placement", 2);
    assert_eq!(texts(&model, ".ring-summary .total"), ["3 of 3"]);
    assert_eq!(texts(&model, ".ring-share text"), ["Modulo", "moves 3", "Ring", "would move 1"]);
}

#[test]
fn points_have_the_name_and_the_colour_of_their_broker() {
    let mut model = page();
    act(&mut model, [Action::Open(Open::Lab(Lab::Queue)), of_lab(Deal::ShowRing(true))]);
    assert_eq!(texts(&model, ".ring-point").len(), 2, "a new run has one point for each member");
    assert_eq!(texts(&model, ".ring-point.hue-1"), ["n2"]);
    let names = texts(&told("queue-one-leaves", 1), ".hue-0 .point-name");
    assert!(!names.is_empty() && names.iter().all(|name| name == "n1"), "{names:?}");
}

#[test]
fn a_message_that_its_owner_lacks_is_marked() {
    let model = told("queue-bug-modulo-placement", 1);
    assert_eq!(texts(&model, ".shelves .is-misplaced"), ["1", "2"]);
    assert_eq!(texts(&model, ".shelves .is-moved"), ["3"]);
}

#[test]
fn a_step_chooses_its_picture_and_the_readers_choice_lasts_until_the_next() {
    let mut model = told("queue-blip", 2);
    assert!(!is_shown(&model.run.scene.layout));
    go_to(&mut model, 3);
    assert_eq!(texts(&model, ".picture-switch [aria-pressed=true]"), ["Ring"]);
    act(&mut model, [of_lab(Deal::ShowRing(false))]);
    assert_eq!(texts(&model, ".picture-switch [aria-pressed=true]"), ["Lines"]);
    go_to(&mut model, 4);
    assert!(is_shown(&model.run.scene.layout));
}

#[test]
fn nothing_overlaps_at_any_size() {
    let casts = [(0, 1, false), (2, 1, true), (8, 8, true)];
    for (servers, (clients, producers, ledger)) in (1..=8).flat_map(|n| casts.map(|it| (n, it))) {
        let names = Names { servers, clients, producers, keeper: true, ledger, ..Names::default() };
        for (room, told) in Room::samples().flat_map(|room| [(room, false), (room, true)]) {
            let layout = geometry::layout(names, room, told);
            let places = geometry::places(&layout).expect("it is the ring's layout");
            let what = format!("{names:?} {room:?} {told}");
            assert_eq!(layout.bodies(), names.nodes().count(), "{what}");
            let mut areas: Vec<Area> = (0..layout.bodies()).map(|it| layout.card(it)).collect();
            let switch = geometry::switch_area(&layout);
            areas.extend([switch, places.heading, places.shelves(), places.comparison]);
            assert_apart(&areas, (layout.width, layout.height), &what);
            let Circle { centre, radius } = places.circle.widened(places.reach);
            for area in areas {
                let x = centre.x.clamp(area.left, area.left + area.width);
                let nearest = Point::new(x, centre.y.clamp(area.top, area.bottom()));
                assert!(nearest.distance(centre) >= radius, "{what}: {area:?} is on the ring");
            }
        }
    }
}

#[test]
fn things_at_one_place_are_spread_around_it_also_across_the_top() {
    let circle = Circle { centre: Point::new(0.0, 0.0), radius: 150.0 };
    assert!(circle.at(0.75).distance(Point::new(-150.0, 0.0)) < 0.01);
    let things: Vec<_> = [0.99, 0.01].into_iter().flat_map(|turn| [(turn, 16.0); 25]).collect();
    let places: Vec<Point> = circle.spread(&things).into_iter().map(|it| circle.at(it)).collect();
    for (nth, one) in places.iter().enumerate() {
        assert!(places[..nth].iter().all(|other| one.distance(*other) > 15.0), "{nth}");
    }
    assert!(places[24].distance(circle.at(0.0)) < 16.0, "they stay around the top");
    assert_eq!(circle.spread(&[(0.5, 16.0), (0.25, 16.0)]), [0.5, 0.25]);
}

#[test]
fn things_stay_beside_their_arc_even_if_they_must_overlap() {
    let circle = Circle { centre: Point::new(0.0, 0.0), radius: 150.0 };
    for count in [3, 12] {
        let turns = circle.spread_within(&vec![(0.049, 16.0); count], (-0.05, 0.05));
        assert!(turns[0] > -0.05 && turns[count - 1] < 0.05, "{turns:?}");
        assert!(turns.windows(2).all(|pair| pair[1] - pair[0] > 0.008), "{turns:?}");
    }
}

#[test]
fn a_group_is_one_stack_on_the_ring() {
    let model = told("queue-hot-node", 1);
    assert_eq!(texts(&model, ".orbit .mail"), ["×10"]);
    assert_eq!(texts(&model, ".shelves .mail").len(), 10);
}

#[test]
fn a_step_shows_the_trace_of_what_its_caption_tells() {
    for (story, step, selector, expected) in [
        ("queue-bug-never-given-back", 2, ".ring-summary .unit, .ring-share", "should move"),
        ("queue-bug-timers-lost", 0, ".stored-count", "1 message"),
        ("queue-bug-timers-lost", 1, ".stage [data-node=n1]", "restarted"),
        ("queue-too-late", 2, ".consumer .is-alarm", "ack 1: too late"),
        ("queue-bug-extends-once", 1, ".stage .consumer", "has extended"),
        ("queue-bug-back-of-line", 3, "[data-line] .is-done", "✓1 ×2"),
    ] {
        let text = texts(&told(story, step), selector).concat();
        assert!(text.contains(expected), "{story}: {text}");
    }
}
