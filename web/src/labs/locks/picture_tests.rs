//! Tests of the lock lab's picture: its geometry at every size, and its texts in stories.

use lockstep_core::scenario::gallery::Story;
use yew::Callback;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, page, seek, settle};
use crate::app::view::rendered::{self, Rendered};
use crate::labs;
use crate::labs::locks::geometry::Cast;
use crate::labs::locks::route::Route;
use crate::labs::locks::{own, view};
use crate::shared::geometry::area::assert_apart;
use crate::shared::geometry::{Area, Form, Layout, Point, Room};

/// Lists the layouts of small and large runs in all rooms, each with a description.
fn layouts() -> Vec<(Layout, String)> {
    let mut all = Vec::new();
    for (servers, groups) in [(1, 1), (3, 1), (9, 1), (6, 2), (8, 2)] {
        for (clients, resources) in (0..=8).flat_map(|it| [1, 3, 4, 8].map(|other| (it, other))) {
            for (has_buttons, is_open) in
                [(false, false), (false, true), (true, false), (true, true)]
            {
                let workers = if has_buttons || resources != 3 { 0 } else { clients / 2 };
                let cast = Cast {
                    servers,
                    groups,
                    clients,
                    workers,
                    resources,
                    hides_workers: false,
                    has_buttons,
                    is_open,
                };
                let layout = |room| (Layout::of_locks(cast, room), format!("{cast:?} {room:?}"));
                all.extend(Room::samples().map(layout));
            }
        }
    }
    all
}

#[test]
fn no_parts_overlap_or_leave_the_drawing_at_any_size() {
    for (layout, what) in layouts() {
        let places = layout.locks().expect("it has the padlocks");
        let size = (layout.width, layout.height);
        let mut areas = vec![places.seating.zone];
        areas.extend((0..layout.others.len()).map(|nth| layout.card(layout.bodies() - 1 - nth)));
        areas.extend(places.strips.iter().map(|strip| strip.area));
        areas.extend(&places.cards);
        for slot in &places.table.slots {
            let shackle = places.table.shackle;
            let (top, height) = (slot.body.top - shackle, slot.body.height + shackle);
            areas.extend([slot.name, Area { top, height, ..slot.body }, slot.line]);
        }
        assert_apart(&areas, size, &what);
        let mut nodes: Vec<Area> = (0..layout.bodies()).map(|node| layout.card(node)).collect();
        nodes.extend(places.switch);
        assert_apart(&nodes, size, &what);
    }
}

#[test]
fn a_deadlock_of_any_clients_is_one_circle_with_all_others_outside() {
    for (layout, what) in layouts() {
        let seating = &layout.locks().expect("it has the padlocks").seating;
        let clients = seating.homes.len();
        for (length, first) in (2..=clients).flat_map(|it| (0..clients).map(move |at| (it, at))) {
            let mut cycle: Vec<usize> = (first..first + length).map(|it| it % clients).collect();
            cycle.swap(0, 1);
            let (seats, circle) = seating.seats(&cycle);
            let circle = circle.expect("a cycle has a circle");
            let beyond = |point: Point| point.distance(circle.centre) - circle.radius;
            for (nth, seat) in seats.iter().enumerate() {
                let is_right = match cycle.contains(&nth) {
                    true => beyond(*seat).abs() < 0.01,
                    false => beyond(*seat) > seating.radius,
                };
                assert!(is_right, "{what}: client {nth} in {cycle:?}");
                let is_apart = |other: &Point| other.distance(*seat) > 2.0 * seating.radius;
                assert!(seats[..nth].iter().all(is_apart), "{what}: {cycle:?}");
            }
            for (nth, from) in cycle.iter().enumerate() {
                let route = Route::along(circle, seats[*from], seats[cycle[(nth + 1) % length]]);
                assert!(route.points().iter().all(|it| beyond(*it).abs() < 0.01), "{what}");
            }
        }
    }
}

#[test]
fn opposite_arrows_are_two_lines() {
    for (layout, what) in layouts() {
        let seating = &layout.locks().expect("it has the padlocks").seating;
        let seats = &seating.homes[..];
        for pair in seats.windows(2) {
            let [there, back] = [[pair[0], pair[1]], [pair[1], pair[0]]]
                .map(|ends| Route::between(seating, (seats, None), ends, true).points()[0]);
            assert!(there.distance(back) > 10.0, "{what}");
        }
    }
}

/// Opens a story at one of its steps, which count from 1.
fn at_step(name: &str, step: usize) -> Model {
    let story = Story::named(name).expect(name);
    let mut model = page();
    act(&mut model, [Action::Open(Open::Story(story))]);
    settle(&mut model);
    let time_us = model.run.captions[step - 1].at.time_us;
    seek(&mut model, time_us);
    model.run.lay_out(true);
    labs::arrange(&mut model.run);
    model
}

#[test]
fn a_deadlock_shows_its_holders_its_waiters_and_their_reasons() {
    let page = Rendered::of(&at_step("lock-soft-cycle", 3));
    assert_eq!(page.texts("[data-resource=orders] .padlock.shared").len(), 1);
    assert_eq!(page.texts("[data-resource=orders] .holds text"), ["c1 "]);
    assert_eq!(page.texts("[data-resource=orders] .waits text"), ["c2 ", "c3 "]);
    let mut reasons = page.texts(".reason.lit");
    reasons.sort();
    assert_eq!(reasons, ["behind c2 ", "wants orders ", "wants stock "]);
    assert_eq!(page.texts(".graph .deadlock").len(), 1);
    assert!(page.texts(".lock-key").is_empty(), "a story has no keys");
}

#[test]
fn a_lock_that_nobody_was_woken_for_is_open_and_its_messages_have_labels() {
    let step = |step| Rendered::of(&at_step("lock-bug-lost-wake-up", step));
    assert_eq!(step(2).texts(".message .says"), ["release "]);
    assert_eq!(step(4).texts(".message .says"), ["wait "]);
    assert_eq!(step(4).texts(".padlock.free").len(), 1);
    assert_eq!(step(4).texts(".lock-seat.waits text"), ["c2 "]);
}

#[test]
fn raft_is_folded_unless_the_story_concerns_it_or_the_reader_opens_it() {
    let is_open = |model: &Model| model.run.scene.layout.locks().unwrap().cast.is_open;
    assert!(is_open(&at_step("lock-leader-crash", 1)));
    let mut model = at_step("lock-ring", 1);
    assert!(!is_open(&model));
    let links = |model: &Model| Rendered::of(model).texts(".stage .links .link").len();
    assert_eq!(links(&model), 0);
    act(&mut model, [Action::Labs(labs::Action::ShowRaft(true))]);
    assert!(is_open(&model));
    assert_eq!(links(&model), 3);
    assert_eq!(Rendered::of(&at_step("lock-phantom", 1)).texts(".raft-strip").len(), 2);
}

#[test]
fn a_folded_strip_does_not_count_a_minority_while_followers_catch_up() {
    let summary = |step| Rendered::of(&at_step("lock-ring", step)).texts(".whose").concat();
    assert_eq!(summary(1).trim(), "n1 leads, 3 of 3 agree");
    assert_eq!(summary(2).trim(), "n1 leads");
}

#[test]
fn menus_and_messages_follow_the_clients_onto_the_circle() {
    let layout = at_step("exam-wait-for-graph", 3).run.scene.layout;
    let ring = layout.locks().unwrap().seating.ring;
    let is_on_ring = |seat: &Point| (seat.distance(ring.centre) - ring.radius).abs() < 0.01;
    assert_eq!(
        layout.clients.iter().map(is_on_ring).collect::<Vec<_>>(),
        [true, true, true, false]
    );
}

#[test]
fn on_a_phone_a_label_stands_beside_its_short_arrow() {
    let mut model = at_step("lock-bug-ages-of-holders-only", 2);
    (model.run.window.form, model.run.window.stage_px) = (Form::Narrow, Some([390, 426]));
    model.run.lay_out(true);
    let (scene, page) = (&model.run.scene, rendered::context(&model, Callback::noop()));
    let picture = view::backdrop(&model.shown(), &page.of(Action::Labs), own(&scene.view));
    let mut parts = picture.placed().into_iter();
    let label = parts.find(|it| matches!(it.text(), Some(("behind c1", _)))).unwrap().area;
    let seating = &scene.layout.locks().unwrap().seating;
    let points = Route::along(seating.ring, seating.homes[1], seating.homes[0]).points();
    assert!(points.iter().all(|at| !Area::around(*at, (4.0, 4.0)).overlaps(label)));
    assert!(points[0].distance(label.centre()) < 25.0);
}

#[test]
fn a_crashed_client_has_the_shared_sign_and_word_in_both_pictures() {
    let mut model = at_step("lock-bug-office-without-leases", 1);
    for (is_lease, word) in [(true, "[data-node=c1] .state"), (false, "[data-card=c1] .doing")] {
        act(&mut model, [Action::Labs(labs::Action::ShowLease(is_lease))]);
        let page = Rendered::of(&model);
        assert_eq!(page.texts(".node.down[data-node=c1] .outage-badge.is-down").len(), 1);
        assert_eq!(page.texts(word), ["down "]);
    }
}

#[test]
fn the_shop_s_deadlock_has_only_those_who_take_part_and_no_script() {
    let mut model = page();
    model.run.window.reduced_motion = true;
    act(&mut model, [Action::Open(Open::Visit(None, "story=system-tour-6a&step=1".into()))]);
    settle(&mut model);
    let page = Rendered::of(&model);
    assert_eq!(page.texts(".locker .name"), ["c1 ", "c2 "]);
    assert_eq!(page.texts(".resource"), ["book ", "pen "]);
    assert_eq!(page.texts(".lock-card .step"), ["wants pen ", "will want book "]);
}

#[test]
fn a_card_keeps_the_value_that_its_client_has_read() {
    let beliefs = Rendered::of(&at_step("exam-not-two-phase", 1)).texts("[data-card=c1] .belief");
    assert!(beliefs.concat().starts_with("read stock = 0"), "{beliefs:?}");
}
