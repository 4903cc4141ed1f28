//! The rush in the whole system: it meets three targets, loses no order, and is judged by the
//! shop's checks.

use lockstep_core::check::{Check, Verdict};
use lockstep_core::lab::faults::{RandomOptions, draw_with_rush};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::metrics::{Record, Series, Survey};
use lockstep_core::lab::{Lab, LabConfig, Session};
use lockstep_core::labs::system::checks::ShopCheck;
use lockstep_core::labs::system::config::Size;
use lockstep_core::labs::system::ext::*;
use lockstep_core::labs::system::protocol::rules::Bug;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{Moment, SECOND_US};
use lockstep_test_kit::sample::is_long_sample;
use lockstep_tests::faults::detected;

/// A rush from 1 s to 5 s, in the configuration of the preset.
const RUSH: &str = include_str!("../../docs/examples/rush.json");
/// The part of that rush that is measured. Both ends are boundaries of the metrics' buckets.
const MEASURED_US: (u64, u64) = (1 << 20, 4 << 20);
const SOUND: RandomOptions = RandomOptions { lab: Lab::System, wild: false, bug: None };

fn scenario(text: &str) -> Scenario {
    Scenario::from_json(text).expect("a scenario")
}

fn played(scenario: &Scenario, time_us: u64) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(time_us)));
    session
}

fn series<'a>(record: &'a Record, name: &str) -> &'a Series {
    record.series().iter().find(|series| series.metric().name == name).expect("it is measured")
}

/// Returns the number of pieces sold, and that of parcels shipped.
fn sold_and_shipped(session: &Session) -> (u64, u64) {
    let view = session.view(0);
    let shop = &view.system().expect("the system").shop;
    (shop.stock.iter().map(|item| u64::from(item.sold)).sum(), shop.shipped)
}

fn failed(session: &Session) -> Vec<Check> {
    let reports = session.verdicts(BUDGET).into_iter();
    reports.filter(|it| matches!(it.verdict, Verdict::Fails(_))).map(|it| it.check).collect()
}

/// Asserts that the rush is over, that each order sold has shipped once, and that in time.
#[track_caller]
fn assert_all_shipped(session: &Session, at_least: u64) {
    let (sold, shipped) = sold_and_shipped(session);
    assert!(sold == shipped && sold >= at_least, "{sold} sold, {shipped} shipped");
    assert_eq!(failed(session), Vec::<Check>::new());
    for check in [ShopCheck::SoldOnce, ShopCheck::ShippedOnce, ShopCheck::ShippedInTime] {
        let report = session.checks().into_iter().find(|it| it.check == Check::from(check));
        assert_eq!(report.map(|it| it.verdict), Some(Verdict::Holds), "{check:?}");
    }
}

#[test]
fn the_file_has_the_equipment_of_the_preset() {
    let mut config = LabConfig::of_system();
    config.resize_system(Size { machines: 3, workers: 2, shops: 2 });
    config.equip_for_rush();
    let rush = scenario(RUSH);
    assert_eq!(rush.config, config);
    assert_eq!(Scenario::decode(&rush.encode()).expect("a link").choices, rush.choices);
}

#[test]
fn a_rush_loses_no_order_when_any_machine_stops() {
    for machine in ["n1", "n2", "n3"] {
        let stop = format!(r#"{{ "at": "1.5s", "crash": "{machine}" }}, {{ "at": "5s""#);
        let rush = scenario(&RUSH.replace(r#"{ "at": "5s""#, &stop));
        // The machine's lines have moved by then, and orders flow again.
        let before = sold_and_shipped(&played(&rush, 4_200_000)).1;
        assert_all_shipped(&played(&rush, 7 * SECOND_US), before + 15);
    }
}

#[test]
fn the_checks_judge_the_orders_of_a_rush() {
    for (bug, check) in [
        (Bug::LimitIgnored, ShopCheck::StockKept),
        (Bug::SentFirst, ShopCheck::ShippedWasSold),
        (Bug::LastPieceRefused, ShopCheck::SoldOutWasTrue),
        (Bug::OldPrice, ShopCheck::PriceWasTrue),
    ] {
        let mut rush =
            scenario("{ lockstep: 1, lab: 'system', config: { features: { rush: true } } }");
        rush.config.plant(bug.into()).expect("a bug of the shop");
        let fails = |seconds: u64| failed(&played(&rush, seconds * SECOND_US));
        let first = [4, 20].into_iter().map(fails).find(|checks| !checks.is_empty());
        assert_eq!(first, Some(vec![Check::from(check)]), "{bug:?}");
    }
}

#[test]
fn random_faults_in_a_rush_expose_the_bugs_that_need_one() {
    for (bug, check) in [
        (Bug::NumberPerAttempt, ShopCheck::SoldOnce),
        (Bug::PostForgets, ShopCheck::ShippedOnce),
        (Bug::SendNotAwaited, ShopCheck::SoldIsShipped),
        (Bug::HomeNeverMoves, ShopCheck::ShippedInTime),
    ] {
        let violation = |seed| draw_with_rush(seed, RandomOptions::of(bug.into())).violation();
        assert_eq!((0..100).find_map(violation).map(|it| it.check), Some(check.into()), "{bug:?}");
    }
}

mod long {
    use super::*;

    /// Measures three simulated seconds, on 40 seeds in a long sample.
    ///
    /// Row `a_rush_meets` of `measurements`: In 40 seeds of the whole system's rush, no backlog of
    /// messages, lock waiters or unshipped orders exceeds 4 (target: no growth).
    #[test]
    #[expect(clippy::print_stdout, reason = "the figures are for people to read")]
    fn a_rush_meets_three_targets_without_a_backlog() {
        let (from_us, to_us) = MEASURED_US;
        for seed in 0..if is_long_sample() { 40 } else { 2 } {
            let session = played(&Scenario { seed, ..scenario(RUSH) }, 6 * SECOND_US);
            assert_all_shipped(&session, 150);
            let mut survey = Survey::new(&session);
            while !survey.work(&session, u64::MAX) {}
            let record = survey.record();
            let growth = |name, line| record.growth(series(record, name), line, from_us, to_us);

            let shipped = growth("shop_parcels", 0) * SECOND_US / (to_us - from_us);
            let [hits, misses] = [0, 1].map(|line| growth("cache_accesses", line));
            let hit_percent = 100 * hits / (hits + misses);
            let lock_us = record.spread(series(record, "lock_wait"), from_us, to_us).p50_us;
            println!("seed {seed}: {shipped} orders/s, lock {lock_us} µs, {hit_percent} % hits");
            assert!(shipped >= 40, "seed {seed}: {shipped}");
            assert!((10_000..=50_000).contains(&lock_us), "seed {seed}: {lock_us}");
            assert!((85..95).contains(&hit_percent), "seed {seed}: {hit_percent}");
            let (elections, took_us) = series(record, "election_duration").total();
            assert!(elections == 1 && took_us < SECOND_US, "seed {seed}");

            for time_us in (from_us..to_us).step_by(10_000) {
                let at = |name, line| record.at(series(record, name), line, time_us);
                let queued = at("queue_messages", 0) + at("queue_messages", 1);
                let unshipped = at("shop_sales", 0) - at("shop_parcels", 0);
                let backlogs = [queued, at("lock_waiters", 0), unshipped];
                assert!(backlogs.iter().all(|it| *it <= 4), "seed {seed}, {time_us}: {backlogs:?}");
            }
        }
    }

    /// The suite's step `random` tries 2,000 runs under `--all`.
    #[test]
    fn no_check_fails_in_a_rush_under_random_faults() {
        for seed in 0..12 {
            let demand = RandomOptions { wild: seed % 3 == 0, ..SOUND };
            let drawn = draw_with_rush(seed, demand);
            assert!(drawn.trial.config.system().is_some_and(|system| system.features.rush));
            assert_eq!(detected(seed, demand, &drawn), None);
        }
    }
}
