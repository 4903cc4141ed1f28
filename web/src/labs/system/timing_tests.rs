//! Tests of an order's stages and of the cause of its wait.

use lockstep_core::lab::NodeName;
use lockstep_core::labs::system::timing::Stage;
use lockstep_core::labs::system::view::OrderView;

use crate::app::model::Model;
use crate::app::update::tests::{open_file, page, seek};
use crate::labs::system::waiting::{Cause, cause};
use crate::labs::system::{orders, own};
use crate::shared::words::Language;

/// Opens a run in which n3 leads and c1 orders a book at 1 s. `faults` follow the order.
fn ordered(faults: &str) -> Model {
    let mut model = page();
    let file = format!(
        r#"{{ "lockstep": 1, "lab": "system", "seed": 3, "until": "6s", "choices": [
            {{ "at": "1s", "client": "c1",
               "run": "lock book x; ask price book; write below 10; ask send" }}{faults} ] }}"#
    );
    open_file(&mut model, &file);
    model
}

fn order_at(model: &mut Model, time_us: u64) -> OrderView {
    seek(model, time_us);
    orders::featured(&model.shown()).expect("there is an order").clone()
}

#[test]
fn the_stages_follow_each_other_and_add_up_to_the_latency() {
    let mut model = ordered("");
    let mut stages = Vec::new();
    for time_us in (1_001_000..1_300_000).step_by(2_000) {
        let order = order_at(&mut model, time_us);
        let end_us = if order.parcels == 0 { time_us } else { order.timing.since_us };
        assert_eq!(order.timing.spent_us(time_us).iter().sum::<u64>(), end_us - order.began_us);
        assert_eq!(order.timing.stage.is_none(), order.parcels == 1);
        stages.extend(order.timing.stage);
    }
    stages.dedup();
    assert_eq!(stages, Stage::ALL);
}

#[test]
fn after_the_leader_crashes_the_order_waits_for_the_lock_and_then_for_the_queue() {
    let mut model = ordered(r#", { "at": "1.015s", "crash": "n3" }"#);
    for (time_us, stage, expected) in [
        (1_100_000, Stage::Lock, Cause::NoLeader),
        (2_200_000, Stage::Queue, Cause::Broker(NodeName::Server(3), "down")),
    ] {
        let order = order_at(&mut model, time_us);
        assert_eq!(order.timing.stage, Some(stage));
        assert_eq!(cause(&model.run.scene.view, &order), Some(expected));
        assert_eq!(Language::ENGLISH.order_state(&order).1, Language::ENGLISH.awaiting(stage));
    }
    let [lock_us, price_us, _, queue_us, _] = order_at(&mut model, 6_000_000).timing.spent_us(0);
    assert!(lock_us > 200_000 && price_us < 100_000 && queue_us > 1_000_000);
}

#[test]
fn an_order_that_a_crash_ends_waits_no_longer() {
    let mut model =
        ordered(r#", { "at": "1.015s", "crash": "c1" }, { "at": "2s", "restart": "c1" }"#);
    let order = order_at(&mut model, 3_000_000);
    assert_eq!((order.end, order.timing.stage), (Some("forgotten"), None));
    assert_eq!(own(&model.run.scene.view).shop.numbered_sales, [""; 0]);
}
