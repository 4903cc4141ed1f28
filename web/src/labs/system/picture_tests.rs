//! Tests of the whole picture: the route of an order, and the texts that show it.

use lockstep_core::lab::Lab;
use lockstep_core::lab::view::MessageKind;
use lockstep_core::labs::system::route::{FailedTry, Setback};
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;
use lockstep_core::scenario::gallery::Story;
use lockstep_core::sim::process::NodeId;

use crate::app::action::{Action, Open};
use crate::app::model::Model;
use crate::app::update::tests::{act, of_lab, open_file, page, seek, settle};
use crate::app::view::rendered::Rendered;
use crate::labs::cache::folding::Folding;
use crate::labs::system::journey::Journey;
use crate::labs::system::update::Sight;
use crate::labs::system::{geometry, orders, own};
use crate::screens::story;
use crate::shared::geometry::{Area, Form, Point};
use crate::shared::run::Origin;

/// Opens a run with an order, a deadlock, a crashed worker and a crashed leader.
fn eventful() -> Model {
    let order = |item| format!("lock {item} x; ask price {item}; write below 100; ask send");
    let (book, pen) = (order("book"), order("pen"));
    let file = format!(
        r#"{{ "lockstep": 1, "engine": 4, "lab": "system", "seed": 3, "until": "9s",
        "config": {{ "shops": 2, "pieces": {{ "book": 100, "cup": 100, "pen": 100 }} }},
        "choices": [
        {{ "at": "300ms", "client": "n2", "read": "x" }},
        {{ "at": "300ms+1", "client": "n1", "read": "z" }},
        {{ "at": "500ms", "client": "c1", "run": "{book}" }},
        {{ "at": "515ms", "client": "c2", "run": "lock book x; work 10ms" }},
        {{ "at": "1s", "client": "c1", "run": "lock book x; work 100ms; lock pen x; work 20ms" }},
        {{ "at": "1.03s", "client": "c2",
           "run": "lock pen x; work 150ms; lock book x; work 20ms" }},
        {{ "at": "1.6s", "client": "n1", "read": "y" }},
        {{ "at": "1.7s", "client": "n1", "write": ["y", 4] }},
        {{ "at": "1.8s", "client": "n2", "read": "y" }},
        {{ "at": "1.9s", "client": "n2", "write": ["y", 5] }},
        {{ "at": "2s", "client": "c2", "run": "{pen}" }},
        {{ "at": "2.103s", "crash": "w1" }}, {{ "at": "3s", "restart": "w1" }},
        {{ "at": "3.5s", "client": "c1", "run": "{pen}" }},
        {{ "at": "3.51s", "crash": "n3" }}, {{ "at": "7s", "restart": "n3" }},
        {{ "at": "8s", "client": "c1", "run": "{pen}" }} ] }}"#
    );
    let mut model = page();
    open_file(&mut model, &file);
    act(&mut model, [of_lab(crate::labs::Action::Details(true))]);
    model
}

fn on_a_phone(name: &str, step: usize) -> Model {
    let mut model = page();
    (model.run.window.form, model.run.window.reduced_motion) = (Form::Narrow, true);
    model.story = Some(story::Telling::default());
    let story = Story::named(name).expect(name);
    for action in [Action::Open(Open::Story(story)), Action::Story(story::Action::To(step - 1))] {
        act(&mut model, [action]);
        settle(&mut model);
    }
    model
}

fn followed(model: &mut Model, time_ms: u64) -> OrderView {
    seek(model, time_ms * 1_000);
    orders::featured(&model.shown()).expect("there is an order").clone()
}

fn text_at(model: &mut Model, time_ms: u64, selector: &str) -> String {
    seek(model, time_ms * 1_000);
    Rendered::of(model).texts(selector).concat().split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn one_order_is_followed_until_it_ends_whichever_way_the_run_is_sought() {
    let mut model = eventful();
    let expected =
        [(520, "c1-1"), (900, "c1-1"), (1_200, "c1-2"), (1_400, "c2-2"), (2_900, "c2-3")];
    for (time_ms, name) in expected.into_iter().chain(expected.into_iter().rev()) {
        assert_eq!(followed(&mut model, time_ms).name, name, "at {time_ms} ms");
    }
}

#[test]
fn a_route_names_the_nodes_that_served_and_the_tries_that_failed() {
    let mut model = eventful();
    let failed = |stage, node, why| vec![FailedTry { stage, node: NodeId(node), why }];
    for (time_ms, [lock, price, queue, worker], tries) in [
        (700, [2, 1, 2, 3], Vec::new()),
        (2_700, [2, 1, 0, 4], failed(Stage::Worker, 3, Setback::NoAck)),
        (4_000, [1, 1, 1, 4], failed(Stage::Lock, 2, Setback::NoAnswer)),
    ] {
        let route = followed(&mut model, time_ms).route;
        let nodes = Stage::ALL.map(|stage| route.node(stage).map(|node| node.0));
        assert_eq!(nodes, [Some(lock), Some(price), None, Some(queue), Some(worker)]);
        assert_eq!((route.failed, route.is_hit), (tries, false), "at {time_ms} ms");
    }
    assert_eq!(followed(&mut model, 1_400).route.failed, failed(Stage::Lock, 2, Setback::Aborted));
}

#[test]
fn the_line_goes_round_a_stopped_machine_and_a_hit_visits_none() {
    let mut model = eventful();
    let mut journey = |time_ms| {
        let order = followed(&mut model, time_ms);
        let scene = &model.run.scene;
        let plan = geometry::plan(&scene.layout).unwrap().clone();
        (Journey::of(&plan, (own(&scene.view), &order), 5, 1.0), plan)
    };
    let (shipped, plan) = journey(4_000);
    let stopped = plan.machines[2].rail;
    assert!(shipped.line.iter().all(|corner| (corner.y - stopped).abs() > 0.5));
    assert!((shipped.stubs[0].1[3].y - stopped).abs() < 0.5);
    assert_eq!((shipped.passed.len(), shipped.end()), (5, plan.post().port));
    assert!(journey(8_500).0.passed.iter().all(|(stage, _)| *stage != Stage::Price));
    assert!(text_at(&mut model, 8_500, "[data-layer=cache]").ends_with("from a cache · hit"));
}

#[test]
fn on_a_phone_the_plain_line_passes_beside_the_machines_and_its_errand_passes_a_stopped_one() {
    let mut model = eventful();
    model.run.window.form = Form::Narrow;
    act(&mut model, [of_lab(crate::labs::Action::Details(false))]);
    let order = followed(&mut model, 4_000);
    let scene = &model.run.scene;
    let plan = geometry::plan(&scene.layout).unwrap();
    let journey = Journey::of(plan, (own(&scene.view), &order), 5, 1.0);
    let machine_at = |at: Point| {
        plan.machines.iter().position(|it| it.front.contains(Area::around(at, (0.0, 0.0))))
    };
    assert!(journey.line.iter().all(|corner| machine_at(*corner).is_none()));
    let served = Vec::from_iter(journey.errands.iter().map(|[.., end]| machine_at(*end)));
    assert_eq!(served, [Some(1), Some(1), None], "n2 has the lock and the price");
    assert_eq!(machine_at(journey.stubs[0].1[3]), Some(2), "n3 has not answered");
    let page = Rendered::of(&model);
    assert_eq!(page.texts(".passed-tick").len(), 5);
    assert!(page.texts(".pulses, .log-cells, .price-tag.is-invalid text").is_empty());
}

#[test]
fn the_picture_tells_each_event_in_words() {
    let mut model = eventful();
    for (time_ms, selector, expected) in [
        (580, "[data-node=n3] .log-cells", "3 of 3 agree"),
        (580, "[data-node=n3] .held-locks", "c1 book c2 waits"),
        (580, "[data-node=n2] .price-tags", "S 12 book"),
        (580, "[data-node=n3] .machine-queue", "with w1"),
        (580, ".machine-queue:has(.is-copy)", "1 copy"),
        (580, ".order-ticket", "book, 12"),
        (2_570, "[data-node=w1]", "down"),
        (2_570, "[data-node=w2]", "delivery 2"),
        (2_600, ".order-status", "the post refused a second parcel"),
        (2_600, ".shipped-count", "2 in all"),
        (3_600, ".order-status", "waits for lock: there is no leader"),
        (3_930, ".failed-try", "no answer"),
        (3_930, "[data-node=n2] .log-cells", "2 of 3 agree"),
        (3_930, "[data-node=n1] .pulses .bad", "n3"),
        (6_000, "[data-node=n3]", "n3 down"),
        (6_000, "[data-node=n1] .pulses", "n3 failed, say 6/6 detectors"),
        (7_001, "[data-node=n3] .log-cells", "lacks"),
    ] {
        let text = text_at(&mut model, time_ms, selector);
        assert!(text.contains(expected), "{selector} at {time_ms} ms: {text}");
    }
    assert!(!text_at(&mut model, 7_900, "[data-node=n3]").contains("lacks"));
}

#[test]
fn on_a_phone_the_picture_shows_what_a_caption_says_of_caches_and_copies() {
    let early = "system-bug-home-moves-early";
    for (story, step, selector, expected) in [
        (early, 1, "[data-node=c1]", "lease: "),
        (early, 1, "[data-node=n2]", "home of book"),
        (early, 2, "[data-node=n1]", "wants 15"),
        (early, 3, "[data-node=n1]", "home of book"),
        (early, 3, "[data-node=c1]", "E 12 stale"),
        ("system-tour-6a", 2, ".order-footer", "granted"),
        ("system-tour-6b", 3, ".order-footer", "waits for worker"),
        ("system-tour-6b", 4, ".order-footer", "is lost"),
        ("system-bug-removals-forgotten", 2, "[data-node=store]", "restarted"),
        ("system-bug-till-not-restarted", 3, ".order-status", "the checkout has not asked"),
        ("system-demo", 20, ".order-footer", "pen 5"),
    ] {
        let model = on_a_phone(story, step);
        let text = Rendered::of(&model).text(&format!(".stage {selector}"));
        assert!(text.contains(expected), "{story}, step {step}: {text}");
    }
}

#[test]
fn votes_fly_but_heartbeats_do_not() {
    let mut model = eventful();
    let mut kinds = Vec::new();
    for time_us in (200_000..480_000).step_by(2_000) {
        seek(&mut model, time_us);
        kinds.extend(model.run.scene.view.messages.iter().map(|message| message.kind));
    }
    assert!(kinds.contains(&MessageKind::VoteRequest) && !kinds.contains(&MessageKind::Heartbeat));
}

#[test]
fn a_layer_that_the_reader_opens_in_a_story_stays_until_the_next_step() {
    for address in ["tour=1", "demo&step=5"] {
        let mut model = page();
        act(&mut model, [Action::Open(Open::Visit(None, address.to_owned()))]);
        act(&mut model, [of_lab(crate::labs::Action::System(Sight::Alone(Lab::Queue)))]);
        settle(&mut model);
        assert_eq!(model.run.scene.layout.lab, Lab::Queue, "{address}");
        act(&mut model, [Action::Story(story::Action::Next)]);
        settle(&mut model);
        assert_eq!(model.run.scene.layout.lab, Lab::System, "{address}");
    }
}

#[test]
fn a_machine_that_is_asked_again_has_the_ticket_and_no_stub() {
    let mut model = page();
    let file = r#"{ "lockstep": 1, "lab": "system", "seed": 3, "choices": [
        { "at": "490ms", "crash": "n1" }, { "at": "490ms", "crash": "n2" },
        { "at": "490ms", "crash": "n3" },
        { "at": "500ms", "client": "c1", "run": "lock book x; ask price book" } ] }"#;
    open_file(&mut model, file);
    seek(&mut model, 4_000_000);
    let order = orders::featured(&model.shown()).expect("c1 has ordered");
    assert_eq!(order.route.failed.len(), 3);
    assert_eq!(Rendered::of(&model).texts(".failed-try").len(), 2);
}

#[test]
fn messages_leave_and_return_when_a_paused_picture_becomes_the_miniature() {
    let mut model = eventful();
    seek(&mut model, 502_000);
    for (size_px, has_messages) in [([260, 190], false), ([1_248, 490], true)] {
        model.run.resize(size_px);
        assert_eq!(!model.run.scene.view.messages.is_empty(), has_messages, "{size_px:?}");
    }
}

#[test]
fn a_run_with_fewer_nodes_does_not_take_over_the_folding() {
    let (shown, mut small) = (on_a_phone("system-demo", 20), page());
    let file = r#"{ "lockstep": 1, "lab": "system", "config": { "workers": 1, "shops": 1 } }"#;
    open_file(&mut small, file);
    small.run.lay_out_like(&shown.run.scene.layout);
    assert_eq!(small.run.scene.layout.cache().unwrap().folding, Folding::default());
}

/// Tells a run of so many machines on a phone, shortly after a choice.
fn told_after(machines: u8, choice: &str, layer: Lab) -> Model {
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "system", "seed": 3, "config": {{ "machines": {machines} }},
        "choices": [{{ "at": "400ms", "client": "n1", "read": "x" }},
        {{ "at": "900ms", {choice} }}] }}"#
    );
    let mut model = on_a_phone("system-tour-1", 1);
    open_file(&mut model, &file);
    assert_eq!(model.run.origin, Origin::File, "{:?}", model.notice);
    act(&mut model, [Action::Story(story::Action::Tell(true))]);
    seek(&mut model, 950_000);
    if layer != Lab::System {
        act(&mut model, [of_lab(crate::labs::Action::System(Sight::Alone(layer)))]);
    }
    settle(&mut model);
    model
}

#[test]
fn a_stopped_shop_is_marked_below_raft_and_among_the_caches() {
    for (layer, part) in [(Lab::Raft, ".order-footer"), (Lab::Cache, "[data-node=c1]")] {
        let page = Rendered::of(&told_after(3, r#""crash": "c1""#, layer));
        assert_eq!(page.texts(&format!("{part} .outage-badge")).len(), 1, "{layer:?}");
    }
}

#[test]
fn narrow_machines_keep_their_labels() {
    for (choice, expected) in [
        (r#""partition": [["n2"], ["n1", "n3", "n4", "n5"]]"#, "cut off"),
        (r#""crash": "n1""#, "lost?"),
        (r#""client": "c1", "run": "lock book x; work 200ms""#, "5/5"),
    ] {
        let text = Rendered::of(&told_after(5, choice, Lab::System)).texts(".is-machine").concat();
        assert!(text.contains(expected), "{expected}: {text}");
    }
}

#[test]
fn idle_workers_are_drawn_beside_other_runs() {
    let mut model = told_after(3, r#""crash": "c1""#, Lab::Locks);
    for has_columns in [false, true] {
        model.run.window.has_columns = has_columns;
        crate::labs::arrange(&mut model.run);
        assert_eq!(model.run.scene.layout.locks().unwrap().cast.hides_workers, !has_columns);
    }
}
