//! Queries answer from the run: snapshots, crashes and later events hide nothing from them.

use std::path::Path;

use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::lab::{Choice, Lab, Session};
use lockstep_core::labs::detectors::ext::*;
use lockstep_core::scenario::{Scenario, story};
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::rules::EngineVersion;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;

/// Reads a scenario of `cases/answers`.
pub(crate) fn case(name: &str) -> Scenario {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("cases/answers/{name}.json"));
    Scenario::from_bytes(std::fs::read(path).expect(name)).expect(name)
}

fn scenario(lab: &str, config: &str, choices: &str) -> Scenario {
    let file = format!("{{ lockstep: 1, lab: '{lab}', config: {config}, choices: [{choices}] }}");
    Scenario::from_json(&file).expect(&file)
}

fn at(scenario: &Scenario, time_ms: u64) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(time_ms * 1_000)));
    session
}

#[track_caller]
fn says(session: &Session, expected: &[(&str, &str)]) {
    for (query, answer) in expected {
        assert_eq!(session.answer(query), *answer, "{query} at {:?}", session.moment());
    }
}

fn holds(session: &Session, text: &str) -> bool {
    session.holds(&session.scope().condition(text).expect(text))
}

/// Adds a choice for each server, a microsecond apart.
fn for_all_servers(scenario: &mut Scenario, time_ms: u64, choice: fn(NodeId) -> Choice) {
    for node in 0..scenario.config.names().servers {
        let moment = Moment::before(time_ms * 1_000 + u64::from(node));
        scenario.choices.push((moment, choice(NodeId(node))));
    }
    scenario.choices.sort_by_key(|(moment, _)| *moment);
}

#[test]
fn a_write_stays_committed_behind_a_snapshot_and_through_a_restart_of_all_servers() {
    let mut scenario = case("committed-write-behind-a-snapshot");
    for_all_servers(&mut scenario, 2_000, Choice::Crash);
    for_all_servers(&mut scenario, 2_100, Choice::Restart);
    assert!(holds(&at(&scenario, 1_999), "snapshot n1 at least 3"));
    for time_ms in [1_999, 2_050, 2_101, 4_000] {
        let session = at(&scenario, time_ms);
        says(&session, &[("kept c2", "yes"), ("copies c2", "5"), ("value k", "v")]);
        says(&session, &[("kept c1", "yes"), ("copies c1", "5"), ("value n", "4")]);
    }
}

#[test]
fn a_caption_of_an_older_run_may_expect_the_answer_of_its_engine() {
    let scenario = case("committed-write-behind-a-snapshot");
    let (today, older) =
        (at(&scenario, 2_000), at(&scenario.by_rules(EngineVersion::of(2)), 2_000));
    assert!(today.confirms("kept c2", "yes") && !today.confirms("kept c2", "no"));
    assert!(older.confirms("kept c2", "yes") && older.confirms("kept c2", "no"));
    assert!(!older.confirms("value k", "nothing"));
    says(&older, &[("kept c2", "yes")]);
}

#[test]
fn a_write_is_lost_with_the_last_disk_and_a_new_one_is_kept() {
    let choices = "{ at: '1s', client: 'c1', put: ['k', 'old'] },
                   { at: '3s', client: 'c2', put: ['j', 'new'] }";
    let mut scenario = scenario("raft", "{ servers: 3, clients: 2 }", choices);
    for_all_servers(&mut scenario, 2_000, Choice::DestroyDisk);
    for_all_servers(&mut scenario, 2_100, Choice::Restart);
    says(&at(&scenario, 1_999), &[("kept c1", "yes"), ("value k", "old"), ("kept c2", "no")]);
    let lost = [("kept c1", "no"), ("copies c1", "0"), ("value k", "nothing")];
    says(&at(&scenario, 2_050), &lost);
    says(&at(&scenario, 4_000), &lost);
    says(&at(&scenario, 4_000), &[("kept c2", "yes"), ("copies c2", "3"), ("value j", "new")]);
}

#[test]
fn a_snapshot_does_not_hide_whether_an_unanswered_request_was_committed() {
    let config = "{ servers: 3, clients: 3, features: { snapshot_every: 2 } }";
    let choices = "{ at: '10ms', timeout: 'n1' },
        { at: '500ms', client: 'c1', put: ['k', 'v'] }, { at: '501ms', crash: 'c1' },
        { at: '510ms', partition: [['c3'], ['n1', 'n2', 'n3', 'c1', 'c2']] },
        { at: '520ms', client: 'c3', put: ['k', 'w'] },
        { at: '700ms', client: 'c2', add: ['n', 1] }, { at: '800ms', client: 'c2', add: ['n', 1] },
        { at: '900ms', client: 'c2', add: ['n', 1] }, { at: '1s', client: 'c2', add: ['n', 1] }";
    let session = at(&scenario("raft", config, choices), 2_000);
    assert!(holds(&session, "snapshot n1 at least 2"));
    says(&session, &[("outcome c1 1", "committed"), ("outcome c3 1", "uncommitted")]);
    says(&session, &[("outcome c2 4", "ok"), ("outcome c2 5", "nothing")]);
}

#[test]
fn a_lock_stays_held_while_all_servers_restart() {
    for (lab, config, resource) in
        [(Lab::Locks, "{}", "stock"), (Lab::System, "{ shops: 2 }", "cup")]
    {
        let run = |client| format!("client: '{client}', run: 'lock {resource} x; work 5s'");
        let choices = format!("{{ at: '1s', {} }}, {{ at: '1.3s', {} }}", run("c1"), run("c2"));
        let mut scenario = scenario(lab.name(), config, &choices);
        for_all_servers(&mut scenario, 1_600, Choice::Crash);
        for_all_servers(&mut scenario, 1_620, Choice::Restart);
        let [holder, queue, token] =
            ["holder", "queue", "token"].map(|it| format!("{it} {resource}"));
        let issued = at(&scenario, 1_599).answer(&token);
        assert_ne!(issued, "nothing");
        for time_ms in [1_599, 1_610, 1_630] {
            says(&at(&scenario, time_ms), &[(&holder, "c1"), (&queue, "c2"), (&token, &issued)]);
        }
    }
}

#[test]
fn the_last_victim_is_known_after_many_transactions_and_a_restart() {
    let mut scenario = story!("lock-opposite-order").scenario();
    let end_ms = scenario.until_us / 1_000;
    let victim = at(&scenario, end_ms).answer("victim");
    assert_ne!(victim, "nobody");
    let busy = "{ at: '0s', client: 'c1', run: 'lock stock x; write; repeat after 1ms' }";
    let (_, busy) = self::scenario("locks", "{}", busy).choices.remove(0);
    scenario.choices.push((Moment::before(end_ms * 1_000), busy));
    for_all_servers(&mut scenario, end_ms + 10_000, Choice::Crash);
    let session = at(&scenario, end_ms + 9_999);
    assert!(holds(&session, "value stock at least 40"));
    says(&session, &[("victim", &victim)]);
    says(&at(&scenario, end_ms + 10_001), &[("victim", &victim)]);
}

#[test]
fn a_message_is_known_however_many_come_before_or_after_it() {
    let session = at(&case("message-done-long-ago"), 2_000);
    says(&session, &[("done", "30"), ("state p1-1", "done"), ("holder p1-1", "nobody")]);
    says(&session, &[("works p1-1", "1"), ("deliveries p1-1", "1"), ("state p1-31", "nothing")]);
    let put = |at| format!("{{ at: '{at}', client: 'p1', put: 'letter', times: 60 }}");
    let backlog = scenario("queue", "{ work: '10s' }", &[put("0.1s"), put("4s")].join(","));
    says(&at(&backlog, 9_000), &[("waiting", "120"), ("works p1-120", "0")]);
}

#[test]
fn the_effects_of_work_outlast_a_crash_of_the_ledger() {
    let choices = "{ at: '0.1s', client: 'p1', put: 'letter', times: 3 },
                   { at: '2s', crash: 'ledger' }";
    let scenario = scenario("queue", "{ work: '10ms', ledger: true }", choices);
    says(&at(&scenario, 2_100), &[("effects", "3")]);
}

#[test]
fn jobs_and_detections_are_counted_through_crashes() {
    let choices = "{ at: '0.5s', client: 'n1', ask: 'n2' }, { at: '1s', crash: 'n2' },
        { at: '2s', restart: 'n2' }, { at: '3s', client: 'n1', ask: 'n2' }";
    let mut scenario = scenario("detectors", "{ nodes: 3 }", choices);
    for_all_servers(&mut scenario, 4_000, Choice::Crash);
    says(&at(&scenario, 1_900), &[("done n2", "1"), ("found timeout", "2")]);
    let counts = [("done n2", "2"), ("found timeout", "2"), ("mistakes timeout", "0")];
    says(&at(&scenario, 4_100), &counts);
}

#[test]
fn detections_are_counted_beyond_the_five_hundred_that_a_view_keeps() {
    let config = "{ nodes: 9, features: { swim: false } }";
    let mut scenario = scenario("detectors", config, "");
    for second in 1..=64 {
        scenario.choices.push((Moment::before(second * 1_000_000), Choice::Crash(NodeId(0))));
        let back = Moment::before(second * 1_000_000 + 700_000);
        scenario.choices.push((back, Choice::Restart(NodeId(0))));
    }
    says(&at(&scenario, 65_000), &[("found timeout", "512")]);
}

#[test]
fn a_general_has_attacked_though_he_crashes_afterwards() {
    let choices = "{ at: '1.1s', crash: 'n1' }, { at: '1.2s', restart: 'n1' }";
    let scenario = scenario("generals", "{}", choices);
    for time_ms in [1_050, 1_150, 1_250] {
        says(&at(&scenario, time_ms), &[("attacks n1", "yes")]);
    }
}

#[test]
fn a_negative_stock_is_compared_as_a_number() {
    let session = at(&case("two-pens-of-one"), 3_000);
    says(&session, &[("stock pen", "-1")]);
    for text in ["stock pen at most 0", "stock pen at most -1", "stock pen at least -1"] {
        assert!(holds(&session, text), "{text}");
    }
    assert!(!holds(&session, "stock pen at most -2") && !holds(&session, "stock pen at least 0"));
}

#[test]
fn a_silence_is_compared_exactly_and_in_any_unit() {
    let session = at(&case("node-that-crashed"), 1_000);
    let view = session.view(0);
    let silent_us = view.detectors().expect("detectors").nodes[0].thinks[0].silent_us;
    let rounded_ms = silent_us / 100_000 * 100;
    assert!(silent_us > rounded_ms * 1_000 && rounded_ms >= 400);
    for (said, is_so) in [
        (format!("at least {silent_us}us"), true),
        (format!("at least {}us", silent_us + 1), false),
        (format!("at most {rounded_ms} ms"), false),
        (format!("is {rounded_ms}ms"), true),
        ("at least 400 ms".to_owned(), true),
        ("at most 1".to_owned(), true),
    ] {
        assert_eq!(holds(&session, &format!("silence n1 n2 {said}")), is_so, "{said}");
    }
}

#[test]
fn more_is_compared_by_the_count_behind_it() {
    let order = "lock cup x; write below 10; ask send; ask send; ask send; ask send";
    let choices = format!("{{ at: '1s', client: 'c1', run: '{order}' }}");
    let config = "{ features: { effects_once: false } }";
    let session = at(&scenario("system", config, &choices), 5_000);
    says(&session, &[("shipped c1", "more"), ("done", "4")]);
    for (said, is_so) in [
        ("at least 2", true),
        ("at least more", true),
        ("at least 4", true),
        ("at most 4", true),
        ("at least 5", false),
        ("at most 3", false),
    ] {
        assert_eq!(holds(&session, &format!("shipped c1 {said}")), is_so, "{said}");
    }
}

/// Returns the choices by which each client locks one resource, and a little later a second one.
fn lock_pairs(start_ms: u64, pairs: &[(&str, &str)]) -> String {
    let run = |(client, (first, second)): (u64, &(&str, &str))| {
        let script = format!("lock {first} x; work 200ms; lock {second} x");
        format!("{{ at: '{}ms', client: 'c{client}', run: '{script}' }},", start_ms + 20 * client)
    };
    (1..).zip(pairs).map(run).collect()
}

#[test]
fn the_longest_deadlock_is_remembered_in_one_table_and_across_two() {
    let two = [("orders", "stock"), ("stock", "orders")];
    let three = [("orders", "stock"), ("stock", "ledger"), ("ledger", "orders")];
    // c3 queues for a lock of the deadlock, and is not part of it.
    let with_bystander = [two[0], two[1], ("orders", "ledger")];
    let choices =
        [lock_pairs(1_000, &with_bystander), lock_pairs(3_000, &three), lock_pairs(5_000, &two)];
    for config in ["{}", "{ servers: 6, groups: 2 }"] {
        let scenario = scenario("locks", config, &choices.concat());
        for (time_ms, length) in [(1_100, "0"), (2_900, "2"), (4_900, "3"), (7_000, "3")] {
            says(&at(&scenario, time_ms), &[("cycle", length)]);
        }
    }
}

#[test]
fn the_hit_rate_is_rounded_down_and_outlasts_a_crash() {
    let choices = "{ at: '10ms', client: 'n1', read: 'x' },
        { at: '100ms', client: 'n1', write: ['x', 7] }, { at: '110ms', client: 'n1', read: 'x' },
        { at: '120ms', client: 'n1', evict: 'x' }, { at: '200ms', crash: 'n1' }";
    let scenario = scenario("cache", "{}", choices);
    says(&at(&scenario, 5), &[("accesses", "0"), ("hit_rate", "nothing")]);
    says(&at(&scenario, 50), &[("accesses", "1"), ("hit_rate", "0")]);
    says(&at(&scenario, 300), &[("accesses", "3"), ("hit_rate", "66")]);
}

mod long {
    use super::*;

    /// A client's acknowledged write is an oracle that knows neither logs nor the record of
    /// commits.
    #[test]
    fn in_random_runs_every_acknowledged_write_is_kept_by_some_server() {
        let mut acknowledged = 0;
        for seed in 0..sample::runs(60) {
            let drawn = draw(seed, RandomOptions::default());
            let mut session = Scenario::of_trial(&drawn.trial).open();
            for step in (100..drawn.run.world.steps()).step_by(100) {
                session.go(Goal::Steps(step));
                for client in session.view(0).clients.iter().map(|client| client.name) {
                    if session.answer(&format!("told {client}")) == "ok" {
                        acknowledged += 1;
                        assert!(
                            holds(&session, &format!("kept {client} is yes")),
                            "{seed}, {step}"
                        );
                        assert!(holds(&session, &format!("copies {client} at least 1")), "{seed}");
                    }
                }
            }
        }
        assert!(acknowledged > sample::runs(50), "only {acknowledged} writes were acknowledged");
    }
}
