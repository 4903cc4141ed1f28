//! The quorums lab in the simulator: its yardsticks, its promises, and the rules that no check
//! covers. The yardsticks that need no simulator are in `yardsticks.rs`.

use lockstep_framework::lab::faults::{RandomOptions, draw};
use lockstep_framework::lab::{Lab, Session};
use lockstep_kernel::rules::EngineVersion;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{Moment, SECOND_US};
use lockstep_quorums::Setting;
use lockstep_scenario::Scenario;

/// Fixed delays, disks that take no time, and no anti-entropy unless `features` has it.
fn scenario(config: &str, features: &str, choices: &str) -> Result<Scenario, String> {
    let anti_entropy = if features.contains("anti_entropy") { "" } else { "anti_entropy: 0," };
    let network =
        if config.contains("network") { "" } else { "network: {delay: ['10ms', '10ms']}," };
    let file = format!(
        "{{lockstep: 1, lab: 'quorums', until: '20s', choices: [{choices}],
           config: {{{network} disk: {{sync: [0, 0]}},
                     features: {{{anti_entropy} {features}}}, {config}}}}}"
    );
    Scenario::from_json(&file).map_err(|problem| problem.to_string())
}

fn played(scenario: &Scenario) -> Session {
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    session
}

fn run(config: &str, features: &str, choices: &str) -> Session {
    played(&scenario(config, features, choices).unwrap())
}

/// Returns a check's verdict, or the assumption that voids it.
fn verdict(session: &Session, check: &str) -> &'static str {
    let reports = session.verdicts(100_000);
    let verdict = &reports.iter().find(|it| it.check.name() == check).expect("a check").verdict;
    verdict.assumption().map_or(verdict.name(), |assumption| assumption.name())
}

/// Tells whether a check has a first failure, although it may be void.
fn has_failure(session: &Session, check: &str) -> bool {
    let mut reports = session.verdicts(100_000).into_iter();
    reports.any(|it| it.check.name() == check && it.verdict.failure().is_some())
}

/// Reads a file of `tests/cases`.
fn case(name: &str) -> Scenario {
    let path = format!("{}/tests/cases/{name}.json", env!("CARGO_MANIFEST_DIR"));
    Scenario::from_json(&std::fs::read_to_string(path).expect(name)).expect(name)
}

/// Plays a scenario by the rules of engine 4.
fn played_by_old_rules(mut scenario: Scenario) -> Session {
    scenario.config.rules = EngineVersion::of(4);
    played(&scenario)
}

const PUT: &str = "{at: '10ms', client: 'c1', put: ['x', 'A']},";

#[test]
fn with_uniform_delays_a_read_after_a_write_is_fresh_as_often_as_calculated() {
    const TRIALS: u32 = 2_000;
    let config = "servers: 4, versions: 'clock', replica_timeout: '5s', \
                  network: {delay: ['1ms', '100ms']}";
    let choices = format!(
        "{{at: 0, network: {{delay: ['1us', '1us']}}, on: ['c1', 'n4']}},
         {{at: 0, client: 'c1', connect: 'n4'}},
         {PUT} {{at: '10ms', client: 'c1', get: 'x'}}"
    );
    // The tolerances are three standard errors.
    let cases = [(1, 1, 88.5, 2.2), (1, 2, 98.7, 0.8), (2, 1, 98.7, 0.8), (2, 2, 100.0, 0.0)];
    for (reads, writes, expected, tolerance) in cases {
        let features = format!("read_replies: {reads}, write_acks: {writes}, read_repair: 'off'");
        let scenario = scenario(config, &features, &choices).unwrap();
        let is_fresh = |seed: &u32| {
            played(&Scenario { seed: (*seed).into(), ..scenario.clone() }).answer("told c1") == "A"
        };
        let fresh = (0..TRIALS).filter(is_fresh).fold(0.0, |count, _| count + 1.0);
        let percent = 100.0 * fresh / f64::from(TRIALS);
        assert!((percent - expected).abs() <= tolerance, "R = {reads}, W = {writes}: {percent} %");
    }
}

#[test]
fn two_clients_that_take_turns_leave_two_siblings_or_with_the_bug_one_for_each_write() {
    let turn = |index: u32| {
        let (at, client) = (100 * index, 1 + index % 2);
        format!(
            "{{at: '{at}ms', client: 'c{client}', put: ['x', '{index}']}},
             {{at: '{at}ms', client: 'c{client}', get: 'x'}},"
        )
    };
    let choices: String = (0..101).map(turn).collect();
    let siblings = |config| run(config, "", &choices).answer("siblings x");
    assert_eq!(siblings("versions: 'vector'"), "2");
    assert_eq!(siblings("versions: 'vector', bugs: ['siblings_share_vector']"), "101");
}

#[test]
fn a_stale_read_is_shown_with_the_setting_that_allows_it() {
    let choices = format!(
        "{{at: 0, client: 'c2', connect: 'n3'}}, {{at: 0, partition: [['n1', 'n2'], ['n3', 'n4']]}},
         {PUT} {{at: '1s', client: 'c2', get: 'x'}}"
    );
    for (features, reason) in
        [("read_replies: 1", "quorums_small"), ("fallbacks: 'sloppy'", "sloppy_quorum")]
    {
        let session = run("servers: 4", features, &choices);
        assert_eq!(session.answer("stale_reads"), "1", "{features}");
        assert_eq!(verdict(&session, "linearizable_history"), reason);
        let history = session.verdicts(100_000).pop().expect("the history is checked last");
        assert!(history.verdict.failure().is_some(), "{features}");
    }
    let strict = run("servers: 4", "fallbacks: 'hints'", &choices);
    assert_eq!(strict.answer("told c2"), "unknown");
    assert_eq!(verdict(&strict, "linearizable_history"), "holds");
}

#[test]
fn quorums_that_have_changed_promise_nothing_unless_the_smallest_overlap() {
    let excuse = |choices: &str| {
        let session = run("", "read_replies: 1, write_acks: 3", &format!("{PUT} {choices}"));
        session.history_excuse().map(|it| it.name())
    };
    let more_reads = "{at: '1s', set: 'read_replies', to: 2},";
    assert_eq!(excuse(more_reads), None);
    let fewer_writes = format!("{more_reads} {{at: '2s', set: 'write_acks', to: 2}}");
    assert_eq!(excuse(&fewer_writes), Some("quorums_small"));
}

#[test]
fn a_replica_that_was_down_gets_a_write_by_each_kind_of_repair_and_not_without() {
    let holders = |features, more: &str| {
        let choices = format!("{{at: 0, crash: 'n3'}}, {PUT} {{at: '1s', restart: 'n3'}}, {more}");
        run("servers: 4", features, &choices).answer("holders x")
    };
    let read = "{at: '2s', client: 'c2', connect: 'n3'}, {at: '2s', client: 'c2', get: 'x'}";
    assert_eq!(holders("read_repair: 'off'", read), "2");
    assert_eq!(holders("read_repair: 'background'", read), "3");
    assert_eq!(holders("read_repair: 'blocking'", read), "3");
    assert_eq!(holders("fallbacks: 'hints'", ""), "3");
    assert_eq!(holders("anti_entropy: '500ms'", ""), "3");
}

#[test]
fn a_put_whose_answer_is_lost_takes_effect_once_although_its_coordinator_restarts() {
    let choices = format!(
        "{PUT} {{at: '55ms', crash: 'n1'}}, {{at: '56ms', restart: 'n1'}},
         {{at: '70ms', client: 'c2', put: ['x', 'B']}}"
    );
    let session = run("", "", &choices);
    assert_eq!([session.answer("told c1"), session.answer("value x")], ["ok", "B"]);
}

#[test]
fn a_fallback_may_answer_a_read_and_keep_a_hint_in_one_step() {
    let get = "{at: '10ms', client: 'c2', get: 'x'},";
    for (requests, result) in [([get, PUT], "—"), ([PUT, get], "A")] {
        let choices = format!(
            "{{at: 0, crash: 'n2'}}, {{at: 0, crash: 'n3'}}, {{at: 0, client: 'c1', connect: 'n4'}},
             {{at: 0, client: 'c2', connect: 'n4'}}, {}",
            requests.concat()
        );
        let session = run("servers: 4, versions: 'clock'", "fallbacks: 'sloppy'", &choices);
        assert_eq!(session.answer("told c2"), result);
        assert_eq!(verdict(&session, "quorum_counted"), "holds");
    }
}

#[test]
fn a_client_that_gives_up_turns_to_the_next_server() {
    let choices =
        format!("{{at: 0, crash: 'n1'}}, {PUT} {{at: '2s', client: 'c1', put: ['x', 'B']}}");
    let session = run("", "", &choices);
    assert_eq!([session.answer("told c1"), session.answer("value x")], ["ok", "B"]);
}

#[test]
fn operations_that_need_consensus_and_quorums_above_n_are_refused_with_the_reason() {
    for operation in ["cas: ['x', 1, 2]", "add: ['x', 1]", "append: ['x', 1]"] {
        let error = scenario("", "", &format!("{{at: 0, client: 'c1', {operation}}}")).unwrap_err();
        assert!(error.contains("choices[0]") && error.contains("needs consensus"), "{error}");
    }
    let error = scenario("servers: 5", "write_acks: 4", "").unwrap_err();
    assert!(error.contains("write_acks") && error.contains('3'), "{error}");
    assert!(scenario("replicas: 4", "", "").unwrap_err().contains("replicas"));
}

#[test]
fn a_write_whose_disks_are_all_destroyed_is_reported_as_lost() {
    let session = played(&case("write-lost-with-its-disk"));
    assert_eq!(verdict(&session, "write_survives"), "disks_destroyed");
    assert!(has_failure(&session, "write_survives"));
    assert!(has_failure(&session, "linearizable_history"));

    for versions in ["counter", "clock", "vector"] {
        let survives = |losses: &str| {
            let choices = format!("{{at: 0, crash: 'n3'}}, {PUT} {losses}");
            verdict(&run(&format!("versions: '{versions}'"), "", &choices), "write_survives")
        };
        let one = "{at: '1s', destroy_disk: 'n1'},";
        assert_eq!(survives(one), "holds", "{versions}");
        let both = format!("{one} {{at: '2s', destroy_disk: 'n2'}}");
        assert_eq!(survives(&both), "disks_destroyed", "{versions}");
    }
}

#[test]
fn a_write_is_lost_too_if_its_disk_goes_before_the_answer_arrives() {
    let choices = format!(
        "{{at: 0, crash: 'n2'}}, {{at: 0, crash: 'n3'}}, {PUT} {{at: '25ms', destroy_disk: 'n1'}}"
    );
    let session = run("versions: 'clock'", "write_acks: 1", &choices);
    assert_eq!(session.answer("told c1"), "ok");
    assert_eq!(verdict(&session, "write_survives"), "disks_destroyed");
}

#[test]
fn with_vectors_every_concurrent_write_must_survive_and_be_read() {
    let choices = format!(
        "{{at: 0, partition: [['n1'], ['n2', 'n3']]}}, {PUT}
         {{at: '1s', client: 'c2', put: ['x', 'B']}}, {{at: '2s', client: 'c2', get: 'x'}},
         {{at: '3s', destroy_disk: 'n1'}}"
    );
    let session = run("versions: 'vector'", "read_replies: 1, write_acks: 1", &choices);
    assert_eq!([session.answer("told c2"), session.answer("fresh c2")], ["B", "no"]);
    assert_eq!(verdict(&session, "write_survives"), "disks_destroyed");
}

#[test]
fn a_read_that_misses_a_write_which_has_lost_to_a_fast_clock_is_stale() {
    let session = played(&case("own-write-is-missing"));
    assert_eq!([session.answer("fresh c2"), session.answer("stale_reads")], ["no", "1"]);
    assert!(has_failure(&session, "write_survives"));
    assert!(has_failure(&session, "linearizable_history"));

    let fresh = |choices: &str| {
        let choices = format!(
            "{{at: 0, clock: 'n1', jump: '5s'}}, {choices} {{at: '9s', client: 'c2', get: 'x'}}"
        );
        let session = run("versions: 'clock'", "read_replies: 1, write_acks: 1", &choices);
        [session.answer("told c2"), session.answer("fresh c2")]
    };
    let put =
        |at: &str, value: &str| format!("{{at: '{at}', client: 'c2', put: ['x', '{value}']}},");
    // Either of two concurrent writes may win.
    assert_eq!(fresh(&format!("{PUT} {}", put("15ms", "B"))), ["A", "yes"]);
    // The clock has caught up.
    assert_eq!(fresh(&format!("{PUT} {} {}", put("1s", "B"), put("8s", "C"))), ["C", "yes"]);
    // The last write is read where the higher version has not arrived.
    let apart = format!("{{at: 0, cut: ['n1', 'n2']}}, {{at: 0, crash: 'n3'}}, {PUT}");
    assert_eq!(fresh(&format!("{apart} {}", put("1s", "B"))), ["B", "yes"]);
}

#[test]
fn fresh_answers_however_many_operations_have_followed() {
    assert_eq!(played(&case("fresh-is-forgotten")).answer("fresh c2"), "yes");
}

#[test]
fn every_read_that_goes_back_behind_an_earlier_one_counts() {
    let choices = format!(
        "{{at: 0, partition: [['n1'], ['n2', 'n3']]}}, {PUT}
         {{at: '2s', client: 'c1', connect: 'n1'}}, {{at: '2s', client: 'c1', get: 'x'}},
         {{at: '3s', client: 'c2', get: 'x'}}, {{at: '4s', client: 'c2', get: 'x'}}"
    );
    let session = run("versions: 'clock'", "read_replies: 1, read_repair: 'off'", &choices);
    assert_eq!([session.answer("reversed_reads"), session.answer("fresh c2")], ["2", "no"]);
}

#[test]
fn late_replies_repair_the_replica_that_has_answered_a_read() {
    let scenario = case("background-repair-with-one-reply");
    assert_eq!(played(&scenario).answer("stale_reads"), "1");
    assert_eq!(played_by_old_rules(scenario).answer("stale_reads"), "3");
}

#[test]
fn a_late_reply_repairs_a_far_replica_although_the_client_has_moved_on() {
    let choices = format!(
        "{{at: 0, crash: 'n3'}}, {PUT} {{at: '1s', restart: 'n3'}},
         {{at: '1s', network: {{delay: ['200ms', '200ms']}}, on: ['n1', 'n3']}},
         {{at: '2s', client: 'c1', get: 'x'}}, {{at: '2s', client: 'c1', get: 'y'}}"
    );
    for (features, holders) in [
        ("read_repair: 'background'", "3"),
        ("read_repair: 'blocking'", "3"),
        ("read_repair: 'off'", "2"),
        ("write_back_to: 'read_quorum'", "2"),
    ] {
        assert_eq!(run("", features, &choices).answer("holders x"), holders, "{features}");
    }
}

#[test]
fn a_coordinator_gives_up_some_time_after_its_client() {
    let scenario = case("given-up-put-returns");
    assert_eq!(played(&scenario).answer("told c1"), "new");
    assert_eq!(played_by_old_rules(scenario).answer("told c1"), "old");

    let choices =
        format!("{{at: 0, partition: [['n1'], ['n2', 'n3']]}}, {PUT} {{at: '10s', heal: 'all'}}");
    let outcome = |timeout: &str| {
        let config = format!("versions: 'clock', request_timeout: '{timeout}'");
        let session = run(&config, "read_repair: 'off'", &choices);
        [session.answer("told c1"), session.answer("holders x")]
    };
    assert_eq!(outcome("1s"), ["unknown", "1"]);
    assert_eq!(outcome("15s"), ["ok", "3"]);
}

#[test]
fn a_write_back_to_the_read_quorum_needs_no_more_replicas_than_the_read() {
    let mut scenario = case("read-one-with-a-replica-down");
    assert_eq!(played(&scenario).answer("told c1"), "unknown");
    scenario.config.declared_mut().unwrap().settings[usize::from(Setting::WriteBackTo)] = 1;
    let session = played(&scenario);
    assert_eq!(session.answer("told c1"), "A");
    assert_eq!(verdict(&session, "quorum_counted"), "holds");
    // Two reads of one replica each need not meet.
    assert_eq!(session.history_excuse().map(|it| it.name()), Some("no_write_back"));
}

#[test]
fn a_write_back_to_the_read_quorum_makes_quorum_reads_monotonic_whatever_w_is() {
    // The write reaches only n1. The first read hears n2, and n1's first repair of it is lost.
    let choices = format!(
        "{{at: 0, partition: [['n1'], ['n2', 'n3']]}}, {PUT} {{at: '1s', heal: ['n1', 'n2']}},
         {{at: '2s', client: 'c1', get: 'x'}}, {{at: '2035ms', crash: 'n2'}},
         {{at: '2045ms', restart: 'n2'}}, {{at: '3s', crash: 'n1'}},
         {{at: '4s', client: 'c2', get: 'x'}}"
    );
    for (quorum, reversed) in [("write_quorum", "1"), ("read_quorum", "0")] {
        let features = format!("write_acks: 1, write_back_to: '{quorum}'");
        let session = run("versions: 'clock'", &features, &choices);
        assert_eq!([session.answer("told c1"), session.answer("reversed_reads")], ["A", reversed]);
    }
}

#[test]
fn the_preset_sets_cassandras_rules_and_other_fields_override_it() {
    let config = |fields: &str| {
        let file = format!("{{lockstep: 1, lab: 'quorums', config: {{{fields}}}}}");
        Scenario::from_json(&file).map(|it| it.config).map_err(|problem| problem.to_string())
    };
    let features = "write_back_to: 'read_quorum', anti_entropy: 0, write_acks: 1";
    let written_out = config(&format!("versions: 'clock', features: {{{features}}}")).unwrap();
    assert_eq!(config("features: {write_acks: 1}, like: 'cassandra'"), Ok(written_out));
    let error = config("like: 'etcd'").unwrap_err();
    assert!(error.contains("config.like") && error.contains("cassandra"), "{error}");
}

#[test]
fn fallbacks_get_a_warning_if_every_server_is_a_replica() {
    let warnings = |scenario: Scenario| -> Vec<String> {
        scenario.warnings().iter().map(ToString::to_string).collect()
    };
    let why = "has no effect: a fallback needs more servers than replicas";
    let expected = [format!("config.features.fallbacks: {why}")];
    assert_eq!(warnings(case("hints-without-a-fallback")), expected);
    let sloppy = "{at: '1s', set: 'fallbacks', to: 'sloppy'}";
    assert_eq!(warnings(scenario("", "", sloppy).unwrap()), [format!("choices[0]: {why}")]);
    assert_eq!(warnings(scenario("servers: 4", "fallbacks: 'hints'", sloppy).unwrap()), [""; 0]);
}

#[test]
fn a_copy_that_a_running_replica_lacks_becomes_overdue() {
    let session = played(&case("replica-behind-for-long"));
    assert_eq!(verdict(&session, "replicas_converge"), "anti_entropy_off");

    let put = "{at: '4s', client: 'c1', put: ['x', 'B']},";
    for (fault, expected) in [
        ("", "holds"),
        ("{at: '3s', crash: 'n3'},", "holds"),
        ("{at: '3s', cut: ['n1', 'n3']},", "holds"),
        ("{at: '3s', partition: [['n1', 'n2'], ['n3']]},", "nodes_failed"),
        ("{at: '3s', disk: 'n3', sync: 'hung'},", "disks_slow"),
        (
            "{at: '3s', network: {loss: 1}, on: ['n1', 'n3']},
             {at: '3s', network: {loss: 1}, on: ['n2', 'n3']},",
            "network_lossy",
        ),
    ] {
        let session = run("", "anti_entropy: '500ms'", &format!("{PUT} {fault} {put}"));
        assert_eq!(verdict(&session, "replicas_converge"), expected, "{fault}");
    }
}

#[test]
fn replicas_do_not_converge_while_both_sides_of_a_partition_take_writes() {
    let features = "read_replies: 1, write_acks: 1, anti_entropy: '200ms'";
    let choices = "{at: '3s', partition: [['n1'], ['n2', 'n3']]}, {at: '12s', heal: 'all'}";
    for versions in ["counter", "clock", "vector"] {
        let config = format!("versions: '{versions}', load: {{every: '50ms'}}");
        let mut session = scenario(&config, features, choices).unwrap().open();
        for (seconds, expected) in [(2, "holds"), (11, "nodes_failed"), (15, "holds")] {
            session.go(Goal::Moment(Moment::after(seconds * SECOND_US)));
            assert_eq!(verdict(&session, "replicas_converge"), expected, "{versions}, {seconds} s");
        }
    }
}

#[test]
fn a_long_time_without_a_quorum_is_overdue_although_no_client_asks() {
    let two_down = "{at: '3s', crash: 'n2'}, {at: '3s', crash: 'n3'},";
    for (fault, expected) in [
        ("{at: '3s', crash: 'n3'}", "holds"),
        // The checks do not judge a lossy network, so only an answer shows that a quorum forms.
        ("{at: '3s', network: {loss: 0.1}}", "network_lossy"),
        ("{at: '3s', network: {loss: 0.1}}, {at: '4s', client: 'c1', get: 'x'}", "holds"),
        (two_down, "too_many_faults"),
        (&format!("{two_down} {{at: '19s', restart: 'n3'}}"), "holds"),
        ("{at: '3s', partition: [['n1'], ['n2'], ['n3']]}", "nodes_failed"),
        ("{at: '3s', network: {loss: 1}}", "network_lossy"),
    ] {
        let session = run("", "", &format!("{PUT} {fault}"));
        assert_eq!(verdict(&session, "quorum_answers"), expected, "{fault}");
    }
}

mod long {
    use super::*;

    #[test]
    fn at_least_half_of_the_random_runs_promise_linearizability() {
        let is_promised = |seed: &u64| {
            let trial =
                draw(*seed, RandomOptions { lab: Lab::Quorums, ..RandomOptions::default() }).trial;
            let mut session = Session::open(&trial.config, trial.seed, trial.choices);
            session.go(Goal::Moment(trial.end));
            session.history_excuse().is_none()
        };
        let promised = (0..200).filter(is_promised).count();
        assert!((100..180).contains(&promised), "{promised} of 200");
    }
}
