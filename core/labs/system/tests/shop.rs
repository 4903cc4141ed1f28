//! The whole system: its layers fall and come back together, and the shop keeps what it promises,
//! or says what was missing.

use lockstep_cache::ext::*;
use lockstep_framework::check::{Assumption, Verdict};
use lockstep_framework::lab::Session;
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_locks::protocol::script::Script;
use lockstep_scenario::Scenario;
use lockstep_system::checks::ShopCheck;
use lockstep_system::ext::*;

const ORDER: &str = "lock book x; ask price book; write below 1; ask send";

fn file(config: &str, choices: &str) -> String {
    format!("{{ lockstep: 1, lab: 'system', config: {{ {config} }}, choices: [{choices}] }}")
}

/// Plays a run to `time_ms` and asserts that no check has failed.
fn at(config: &str, choices: &str, time_ms: u64) -> Session {
    let mut session = Scenario::from_json(&file(config, choices)).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    for report in session.verdicts(BUDGET) {
        assert!(!matches!(report.verdict, Verdict::Fails(_)), "{report:?}");
    }
    session
}

#[track_caller]
fn says(session: &Session, answers: &[(&str, &str)]) {
    for (query, answer) in answers {
        assert_eq!(session.answer(query), *answer, "{query}");
    }
}

/// What was missing when a promise was broken, if it was.
fn excuse(session: &Session, check: ShopCheck) -> Option<Assumption> {
    let report = session.checks().into_iter().find(|report| report.check.name() == check.name())?;
    report.verdict.failure().and(report.verdict.assumption())
}

#[test]
fn of_two_shops_one_gets_the_last_book() {
    for transport in ["streams", "datagrams"] {
        let scripts = format!("scripts: {{ c1: '{ORDER}', c2: 'work 500ms; {ORDER}' }}");
        let config = format!("shops: 2, {scripts}, network: {{ transport: '{transport}' }}");
        let session = at(&config, "", 2_000);
        says(
            &session,
            &[
                ("served c1", "yes"),
                ("shipped c1", "1"),
                ("paid c1", "12"),
                ("served c2", "no"),
                ("shipped c2", "0"),
                ("state c2 x", "S"),
            ],
        );
        assert_eq!(
            session.view(0).system().expect("the system").shop.orders[1].end,
            Some("sold_out")
        );
    }
}

#[test]
fn a_crash_is_seen_in_every_layer_and_so_is_the_restart() {
    let order = format!("{{ at: '7s', client: 'c1', run: '{ORDER}' }}");
    let choices = format!("{{ at: '1s', crash: 'n1' }}, {{ at: '4s', restart: 'n1' }}, {order}");
    let down = at("", &choices, 3_900);
    says(&down, &[("role n1", "down"), ("trusted n1 swim", "no"), ("condition n1", "down")]);
    assert!(!down.answer("members").contains("n1"));
    assert!(!down.view(0).cache().expect("a cache").homes[0].up);
    let back = at("", &choices, 8_000);
    says(
        &back,
        &[
            ("role n1", "follower"),
            ("trusted n1 swim", "yes"),
            ("shipped c1", "1"),
            ("paid c1", "12"),
        ],
    );
    assert!(back.answer("members").contains("n1"));
}

#[test]
fn an_order_that_is_tried_again_counts_once_where_its_number_is_known() {
    let run = |features: &str, pieces: u8| {
        let script = format!("lock book x; write below {pieces}; ask send; work 1s; lock pen x");
        let config = format!("scripts: {{ c1: '{script}' }}, features: {{ {features} }}");
        at(&config, "{ at: '1s', pause: 'c1' }, { at: '5s', resume: 'c1' }", 8_000)
    };
    says(&run("", 1), &[("sales c1", "1"), ("shipped c1", "1"), ("done", "2")]);
    let twice = run("known_orders: false, effects_once: false", 2);
    says(&twice, &[("sales c1", "2"), ("shipped c1", "2")]);
    assert_eq!(excuse(&twice, ShopCheck::SoldOnce), Some(Assumption::KnownOrdersOff));
    assert_eq!(excuse(&twice, ShopCheck::ShippedOnce), Some(Assumption::EffectsOnceOff));
}

#[test]
fn a_shop_that_crashes_between_sale_and_message_ships_nothing() {
    let config = "scripts: { c1: 'lock book x; write below 1; work 2s; ask send' }";
    let session = at(config, "{ at: '1s', crash: 'c1' }", 6_000);
    says(&session, &[("sales c1", "1"), ("shipped c1", "0")]);
    assert_eq!(excuse(&session, ShopCheck::SoldIsShipped), Some(Assumption::OrderAbandoned));
}

#[test]
fn a_ring_that_goes_by_a_detector_loses_a_sleeper_and_takes_it_back() {
    for by in ["keeper", "phi", "timeout", "swim"] {
        let config = format!("features: {{ ring_by: '{by}' }}");
        let choices = "{ at: '2s', pause: 'n3' }, { at: '3800ms', resume: 'n3' }";
        let is_member = |time_ms| at(&config, choices, time_ms).answer("members").contains("n3");
        assert_eq!((is_member(3_700), is_member(7_000)), (by == "keeper", true), "{by}");
    }
}

#[test]
fn what_cannot_be_is_refused_with_its_place() {
    for (config, choices, place) in [
        ("machines: 255", "", "config.machines"),
        ("machines: 5, shops: 2", "", "config.shops"),
        ("workers: 0", "", "config.workers"),
        ("brokers: 2", "", "config.brokers"),
        ("lines: 2", "", "config.lines"),
        ("pieces: { hat: 1 }", "", "config.pieces.hat"),
        ("scripts: { w1: 'ask send' }", "", "config.scripts"),
        ("", "{ at: 0, client: 'c1', run: 'ask price hat' }", "choices[0].client"),
        ("", "{ at: 0, client: 'c1', rnu: 'ask send' }", "choices[0].rnu"),
        ("", "{ at: 0, crash: 'h1' }", "choices[0].crash"),
    ] {
        assert_eq!(Scenario::from_json(&file(config, choices)).expect_err(place).place, place);
    }
    let of_locks = file("scripts: { c1: 'ask send' }", "").replace("system", "locks");
    assert!(Scenario::from_json(&of_locks).is_err());
}

#[test]
fn a_resource_may_still_be_called_below() {
    for (text, is_order) in [
        ("write below", false),
        ("write below as 3", false),
        ("write below below 3", true),
        (ORDER, true),
    ] {
        let script: Script = text.parse().expect(text);
        assert_eq!((script.to_string().as_str(), script.is_order()), (text, is_order));
    }
    for text in
        ["write below 3", "write a below", "ask", "ask price", "write a below 1; write b below 1"]
    {
        assert!(text.parse::<Script>().is_err(), "{text}");
    }
}

#[test]
fn a_cache_that_has_restarted_is_answered_at_once_by_another() {
    let choices = [
        "{ at: '500ms', client: 'w1', write: ['x', 1] }",
        "{ at: '600ms', client: 'c1', read: 'x' }",
        "{ at: '700ms', client: 'w1', write: ['x', 2] }",
        "{ at: '1s', crash: 'c1' }, { at: '1100ms', restart: 'c1' }",
        "{ at: '1500ms', client: 'c1', read: 'x' }",
    ];
    says(&at("reliable_links: true", &choices.join(","), 1_600), &[("copy c1 x", "2")]);
}
