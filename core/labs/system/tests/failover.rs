//! The whole system goes on without any one machine or link, and keeps or reports what caches have
//! written.

use std::collections::BTreeSet;

use lockstep_cache::ext::*;
use lockstep_framework::check::{Assumption, Check, Verdict};
use lockstep_framework::lab::linearizability::BUDGET;
use lockstep_framework::lab::{Event, EventKind, Session};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::Moment;
use lockstep_scenario::Scenario;
use lockstep_scenario::gallery::{Story, TourPart};
use lockstep_system::checks::{DEADLINE_US, ShopCheck};
use lockstep_system::ext::*;
use lockstep_test_kit::sample::is_long_sample;

const MACHINES: [&str; 3] = ["n1", "n2", "n3"];
const ITEMS: [(&str, &str); 3] = [("book", "12"), ("pen", "3"), ("cup", "7")];
const DEADLINE_MS: u64 = DEADLINE_US / 1_000;

/// Returns the choice in which c1 orders `item`.
fn order(at_ms: u64, item: &str) -> String {
    let script = format!("lock {item} x; ask price {item}; write below 10; ask send");
    format!("{{ at: '{at_ms}ms', client: 'c1', run: '{script}' }}")
}

/// Returns the choice that does `verb` to `node`.
fn act(at_ms: u64, verb: &str, node: &str) -> String {
    if verb != "isolate" {
        return format!("{{ at: '{at_ms}ms', {verb}: '{node}' }}");
    }
    let all = ["n1", "n2", "n3", "w1", "w2", "c1", "store", "post"];
    let others: Vec<&str> = all.into_iter().filter(|other| *other != node).collect();
    format!("{{ at: '{at_ms}ms', partition: [['{node}'], {others:?}] }}")
}

/// Returns the choice in which `node` sets the price of the book, whose first home is on n2.
fn price(at_ms: u64, node: &str, price: u32) -> String {
    format!("{{ at: '{at_ms}ms', client: '{node}', write: ['x', {price}] }}")
}

/// Plays a run up to a time, without looking at its checks.
fn played(head: &str, choices: &[String], until_ms: u64) -> Session {
    let file = format!("{{ lockstep: 1, lab: 'system', {head} choices: [{}] }}", choices.join(","));
    let mut session = Scenario::from_json(&file).expect("a scenario").open();
    session.go(Goal::Moment(Moment::after(until_ms * 1_000)));
    session
}

/// Plays a run up to a time, and asserts that no check has failed.
#[track_caller]
fn sound(head: &str, choices: &[String], until_ms: u64) -> Session {
    let session = played(head, choices, until_ms);
    for report in session.verdicts(BUDGET) {
        assert!(!matches!(report.verdict, Verdict::Fails(_)), "{choices:?}: {report:?}");
    }
    session
}

fn verdict(session: &Session, name: &str) -> Verdict {
    let check = Check::named(name).expect("a check");
    session.checks().into_iter().find(|report| report.check == check).expect("it is made").verdict
}

/// Lists the lines that some home has reported as possibly lost.
fn losses(session: &Session) -> Vec<String> {
    let view = session.view(0);
    let homes = &view.cache().expect("a cache").homes;
    homes.iter().flat_map(|home| &home.losses).map(|loss| loss.line.clone()).collect()
}

fn home_of_book(session: &Session) -> String {
    let view = session.view(0);
    view.cache().expect("a cache").lines[0].home.expect("a home").to_string()
}

#[test]
fn the_shop_goes_on_while_each_machine_is_stopped_in_turn() {
    let mut choices = Vec::new();
    for (start_ms, machine) in (1_000..).step_by(7_000).zip(MACHINES) {
        choices.push(act(start_ms, "crash", machine));
        choices.extend(ITEMS.map(|(item, _)| order(start_ms + 10, item)));
        choices.push(act(start_ms + 6_000, "restart", machine));
    }
    let view = sound("", &choices, 21_000).view(0);
    assert_eq!(view.system().expect("the system").shop.shipped, 9);
}

#[test]
fn a_shop_turns_to_the_new_owner_as_soon_as_the_ring_has_changed() {
    let choices = [act(720, "crash", "n3"), order(800, "book")];
    let has_changed = |time_ms: &u64| played("", &choices, *time_ms).answer("members") == "n1 n2";
    let changed_ms = (2_000..4_000).step_by(100).find(has_changed).expect("the ring changes");
    assert_eq!(sound("", &choices, changed_ms - 100).answer("shipped c1"), "0");
    assert_eq!(sound("", &choices, changed_ms + 300).answer("shipped c1"), "1");
}

#[test]
fn a_living_cache_keeps_its_write_when_the_home_stops() {
    for verb in ["crash", "pause", "isolate"] {
        let choices = [price(500, "n1", 99), act(720, verb, "n2"), order(800, "book")];
        let session = sound("", &choices, 5_000);
        assert_eq!((session.answer("paid c1"), losses(&session)), ("99".into(), vec![]), "{verb}");
    }
}

#[test]
fn a_living_cache_keeps_its_write_when_the_home_or_the_store_restarts() {
    for (node, down_ms) in [("n2", 50), ("store", 4_000)] {
        let (crash, restart) = (act(720, "crash", node), act(720 + down_ms, "restart", node));
        let choices = [price(500, "n1", 99), crash, restart, order(5_000, "book")];
        assert_eq!(sound("", &choices, 7_000).answer("paid c1"), "99", "{node}");
    }
}

#[test]
fn a_write_that_was_only_in_a_dead_cache_is_reported_lost() {
    // On n2 the cache dies together with the home.
    for machine in ["n1", "n2"] {
        let choices = [price(500, machine, 99), act(720, "crash", machine), order(800, "book")];
        let session = sound("", &choices, 5_800);
        assert_eq!((session.answer("paid c1"), losses(&session)), ("12".into(), vec!["x".into()]));
    }
}

#[test]
fn a_write_back_counts_once_the_store_has_it() {
    let flush = "{ at: '710ms', client: 'n2', flush: 'x' }".to_owned();
    let choices = [
        price(500, "n2", 99),
        act(700, "pause", "store"),
        flush,
        act(900, "resume", "store"),
        act(1_000, "crash", "n2"),
        order(1_100, "book"),
    ];
    let is_waiting = |time_ms| {
        let view = sound("", &choices, time_ms).view(0);
        view.cache().expect("a cache").caches[1].copies.iter().any(|copy| copy.state == "MI_A")
    };
    assert_eq!((is_waiting(890), is_waiting(990)), (true, false));
    let session = sound("", &choices, 6_000);
    assert_eq!((session.answer("paid c1"), losses(&session)), ("99".into(), vec![]));
}

#[test]
fn a_home_that_was_only_paused_does_not_serve_again() {
    let choices = [
        act(720, "pause", "n2"),
        price(4_000, "n1", 99),
        act(4_500, "resume", "n2"),
        order(4_500, "book"),
    ];
    let session = sound("", &choices, 7_000);
    assert_eq!(session.answer("paid c1"), "99");
    assert_ne!(home_of_book(&session), "h2");
}

#[test]
fn no_line_moves_because_the_store_was_away() {
    for (stop, end) in [("crash", "restart"), ("pause", "resume")] {
        let choices = [act(720, stop, "store"), act(9_000, end, "store")];
        assert_eq!(home_of_book(&sound("", &choices, 14_000)), "h2", "{stop}");
    }
    let choices = [act(720, "isolate", "store"), "{ at: '9s', heal: 'all' }".to_owned()];
    assert_eq!(home_of_book(&sound("", &choices, 14_000)), "h2");
}

#[test]
fn the_first_price_outlives_a_crash_at_the_start() {
    let choices = [act(0, "crash", "n2"), act(100, "restart", "n2"), order(500, "book")];
    assert_eq!(sound("", &choices, 5_500).answer("paid c1"), "12");
}

#[test]
fn runs_of_engine_2_keep_their_fixed_homes() {
    let session = played("engine: 2,", &[act(720, "crash", "n2"), order(800, "book")], 10_000);
    assert_eq!((session.answer("shipped c1"), home_of_book(&session)), ("0".into(), "h2".into()));
    assert!(matches!(verdict(&session, ShopCheck::ShippedInTime.name()), Verdict::Fails(_)));
}

#[test]
fn the_deadline_does_not_apply_beyond_its_promise() {
    let holder = "{ at: '500ms', client: 'w1', run: 'lock book x; work 20s' }".to_owned();
    for (head, mut choices, reason) in [
        ("", vec![act(720, "crash", "store")], Assumption::TooManyFaults),
        ("", vec![act(720, "crash", "n1"), act(720, "crash", "n2")], Assumption::TooManyFaults),
        ("", vec![holder], Assumption::OtherWork),
        ("config: { work: '10s' },", vec![], Assumption::SettingsChanged),
    ] {
        choices.push(order(800, "book"));
        let session = sound(head, &choices, 8_000);
        assert_eq!(session.answer("shipped c1"), "0");
        assert_eq!(verdict(&session, "shipped_in_time").assumption(), Some(reason));
    }
}

#[test]
fn longer_timeouts_extend_the_deadline() {
    let choices = [act(720, "crash", "n2"), order(800, "book")];
    let slow = "features: { cache_lease: '3s', grace: '4s', credit: 2 }";
    let session = sound(&format!("config: {{ {slow} }},"), &choices, 20_000);
    assert_eq!(verdict(&session, "shipped_in_time"), Verdict::Holds);

    let broken =
        played(&format!("config: {{ {slow}, bugs: ['home_never_moves'] }},"), &choices, 20_000);
    let Verdict::Fails(failure) = verdict(&broken, "shipped_in_time") else { panic!("it fails") };
    assert_eq!((failure.moment.time_us / 1_000 - 800) / 100, 3 * DEADLINE_MS / 100);
}

#[test]
fn caches_are_held_to_their_promise_while_a_machine_stays_down() {
    let choices = [price(500, "n1", 99), act(720, "crash", "n1"), order(800, "book")];
    assert_eq!(verdict(&sound("", &choices, 20_000), "dead_given_up"), Verdict::Holds);
    let broken = played("config: { bugs: ['lease_never_over'] },", &choices, 20_000);
    assert!(matches!(verdict(&broken, "dead_given_up"), Verdict::Fails(_)));
}

/// Plays a part of the tour in which `machine` stops in place of `scripted`, up to each caption.
/// Returns the answer to `query` at each.
fn tour_with(part: TourPart, scripted: &str, machine: &str, query: &str) -> Vec<String> {
    let mut file = Story::of_tour(part).json().to_owned();
    for verb in ["crash", "restart"] {
        let choice = |node| format!("\"{verb}\": \"{node}\"");
        assert!(file.contains(&choice(scripted)));
        file = file.replace(&choice(scripted), &choice(machine));
    }
    let scenario = Scenario::from_json(&file).expect("a scenario");
    let mut session = scenario.open();
    let answer = |at| {
        session.go(Goal::Moment(at));
        session.answer(query)
    };
    scenario.captions.iter().map(|caption| caption.at).map(answer).collect()
}

#[test]
fn the_tour_is_true_whichever_machine_stops() {
    for machine in MACHINES {
        let served = tour_with(TourPart::Introduction, "n2", machine, "served c1");
        assert_eq!(served[3..], ["yes", "no"], "{machine}");
        let failure = |query| tour_with(TourPart::Failure, "n3", machine, query);
        assert_eq!(failure("holder cup")[1..], ["w2"; 4], "{machine}");
        assert_eq!(failure("sales c1")[3..], ["1", "1"], "{machine}");
        assert_eq!(failure("shipped c1")[3..], ["1", "1"], "{machine}");
    }
}

/// Returns the choice that cuts the link between two nodes.
fn cut(at_ms: u64, (from, to): (&str, &str), one_way: bool) -> String {
    format!("{{ at: '{at_ms}ms', cut: ['{from}', '{to}'], one_way: {one_way} }}")
}

#[test]
fn a_detour_moves_to_another_machine_when_its_relay_stops_or_loses_a_leg() {
    for fault in
        [act(2_000, "crash", "n1"), act(2_000, "pause", "n1"), cut(2_000, ("n1", "c1"), true)]
    {
        let choices = [cut(500, ("c1", "store"), false), fault, order(2_010, "pen")];
        let session = sound("", &choices, 2_010 + DEADLINE_MS);
        let via = |event: Event| match event.what {
            EventKind::Connected { peer: NodeId(6), via, .. } if event.node == NodeId(5) => via,
            _ => None,
        };
        let relays: Vec<_> =
            session.events(0, session.steps()).into_iter().filter_map(via).collect();
        assert_eq!(relays, [NodeId(0), NodeId(1)], "{choices:?}");
        assert_eq!(session.answer("shipped c1"), "1", "{choices:?}");
    }
}

#[test]
fn a_detour_takes_the_delays_of_both_legs_until_the_link_heals() {
    let heal = "{ at: '3s', heal: 'all' }".to_owned();
    let head = "config: { network: { delay: ['10ms', '10ms'] } },";
    let session = sound(head, &[cut(500, ("n1", "store"), false), heal], 4_000);
    let delays_us = |from_ms: u64, to_ms: u64| {
        let delay_us = |event: Event| match event.what {
            EventKind::Delivered { id, sent_us, .. }
                if (id.from, id.to) == (NodeId(0), NodeId(6)) =>
            {
                (from_ms..to_ms).contains(&(sent_us / 1_000)).then(|| event.time_us - sent_us)
            }
            _ => None,
        };
        session.events(0, session.steps()).into_iter().filter_map(delay_us).collect::<BTreeSet<_>>()
    };
    assert_eq!(delays_us(500, 1_500), BTreeSet::new());
    assert_eq!(delays_us(1_600, 3_000), BTreeSet::from([20_000]));
    assert_eq!(delays_us(3_020, 4_000), BTreeSet::from([10_000]));
}

#[test]
fn a_stranded_order_makes_the_deadline_void_although_an_earlier_one_was_shipped() {
    let to_store = ["n1", "n2", "n3", "store"].map(|node| cut(2_000, ("c1", node), false));
    for (head, faults, reason) in [
        ("", to_store.to_vec(), Assumption::NoRoute),
        ("", vec![act(2_000, "crash", "n3"), cut(2_000, ("n1", "n2"), false)], Assumption::NoRoute),
        ("config: { machines: 2 },", vec![cut(2_000, ("n1", "n2"), false)], Assumption::NoRoute),
        ("engine: 3,", vec![cut(2_000, ("n1", "store"), false)], Assumption::NoRoute),
        ("", vec![act(2_000, "crash", "store")], Assumption::TooManyFaults),
    ] {
        let choices = [vec![order(1_000, "book")], faults, vec![order(3_000, "book")]].concat();
        let session = sound(head, &choices, 9_000);
        let shipped = session.view(0).system().expect("the system").shop.shipped;
        let outcome = (shipped, verdict(&session, "shipped_in_time").assumption());
        assert_eq!(outcome, (1, Some(reason)), "{head} {choices:?}");
    }
}

mod long {
    use super::*;

    #[test]
    fn any_item_is_shipped_in_time_whichever_machine_stops_and_however() {
        for seed in 1..=3 {
            for machine in MACHINES {
                for verb in ["crash", "pause", "isolate"] {
                    for (item, cost) in ITEMS {
                        let choices = [act(720, verb, machine), order(800, item)];
                        let session = sound(&format!("seed: {seed},"), &choices, 800 + DEADLINE_MS);
                        let outcome = (session.answer("shipped c1"), session.answer("paid c1"));
                        assert_eq!(outcome, ("1".into(), cost.into()), "seed {seed}: {choices:?}");
                        assert_eq!(verdict(&session, "shipped_in_time"), Verdict::Holds);
                    }
                }
            }
        }
    }

    #[test]
    fn every_order_is_shipped_in_time_whichever_link_is_cut() {
        let nodes = ["n1", "n2", "n3", "w1", "w2", "c1", "store", "post"];
        let pairs = nodes.into_iter().flat_map(|from| nodes.map(|to| (from, to)));
        for (from, to) in pairs.filter(|(from, to)| from != to) {
            // Each pair is cut both ways, and one way.
            for seed in 1..=if is_long_sample() { 3 } else { 1 } {
                let mut choices = vec![price(500, "n1", 99), order(1_000, "book")];
                choices.push(cut(2_000, (from, to), from > to));
                choices.extend(ITEMS.map(|(item, _)| order(2_010, item)));
                choices.push(price(4_000, "n3", 7));
                choices.extend(ITEMS.map(|(item, _)| order(4_500, item)));
                let session = sound(&format!("seed: {seed},"), &choices, 2_010 + DEADLINE_MS);
                let shipped = session.view(0).system().expect("the system").shop.shipped;
                let outcome = (shipped, verdict(&session, "shipped_in_time"));
                assert_eq!(outcome, (7, Verdict::Holds), "seed {seed}: {from} and {to}");
            }
        }
    }
}
