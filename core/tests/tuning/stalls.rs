//! Advice for scripts in which a server stalls.

use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};
use lockstep_core::tuning::StallKind::{CutOff, HungDisk, Pause, SlowDisk};
use lockstep_core::tuning::{Options, Plan};

use super::{advised, case, raft, search};

/// Returns a scenario like etcd under load. With `is_aimed`, `n1` leads on every seed.
fn like_etcd(is_aimed: bool, choices: &str) -> Scenario {
    let aim = if is_aimed { "{ at: 0, timeout: 'n1' }," } else { "" };
    raft(&format!(
        "until: '8s', config: {{ like: 'etcd', load: {{ every: '200ms' }} }},
         choices: [{aim} {choices}]"
    ))
}

/// Counts the runs, of 24, in which there is an election after the first.
fn deposed_runs(scenario: &Scenario) -> usize {
    let is_deposed = |seed: &u64| {
        let mut run = scenario.config.begin(*seed, false);
        let end = Goal::Moment(Moment::after(scenario.until_us));
        while run.step(&scenario.choices, end).is_some() {}
        let mut servers = run.world.nodes().iter().filter_map(|node| node.process.server());
        servers.any(|server| server.current_term() > 1)
    };
    (1_000..1_024).filter(is_deposed).count()
}

#[test]
fn advice_outlasts_a_long_pause_that_the_present_timeouts_outlast() {
    let own = case("long-pause");
    let report = search(&own, 1);
    assert_eq!((report.deposing_stall(), report.keeps_leader), (None, None));
    let advised = advised(&own, &report).expect("there is room between 1.5 s and 3 s");
    assert!((1_550_000..2_000_000).contains(&advised.config.election_min_us));
    let pause = "{ at: '2s', pause: 'n1' }, { at: '3.5s', resume: 'n1' }";
    assert_eq!(deposed_runs(&Scenario { config: advised.config, ..like_etcd(true, pause) }), 0);
}

/// Checks the advice for a stall of 1.5 s, which hits the leader on only some seeds.
fn assert_names_the_timeout_that_keeps_the_leader(choices: &str) {
    let (report, aimed) = (search(&like_etcd(false, choices), 1), like_etcd(true, choices));
    assert_eq!(report.deposing_stall().unwrap().length_us, 1_500_000);
    let [own, cure] = [0, report.keeps_leader.unwrap()].map(|index| report.points[index]);
    assert!(deposed_runs(&aimed) > 0);
    assert_eq!(deposed_runs(&cure.setting().apply(&aimed)), 0);
    assert!((1_500_000..2_500_000).contains(&cure.timeouts.election_min_us), "{cure:?}");
    let [own, cure] = [own, cure].map(|point| point.fresh.unwrap());
    assert_eq!(cure.kept_leader_runs, Some(cure.runs));
    assert!(own.outage_us.unwrap() < cure.outage_us.unwrap());
}

#[test]
fn a_hung_disk_is_told_the_timeout_that_keeps_the_leader() {
    assert_names_the_timeout_that_keeps_the_leader(
        "{ at: '2s', disk: 'n1', sync: 'hung' }, { at: '3.5s', disk: 'n1', sync: 'normal' }",
    );
}

#[test]
fn a_short_partition_is_told_the_timeout_that_keeps_the_leader() {
    assert_names_the_timeout_that_keeps_the_leader(
        "{ at: '2s', partition: [['n1'], ['n2', 'n3']] }, { at: '3.5s', heal: 'all' }",
    );
}

#[test]
fn a_hung_disk_that_nobody_writes_to_needs_no_advice() {
    let mut idle = case("disk-hangs");
    idle.config.load_us = None;
    idle.config.features.blank_entry = false;
    let report = search(&idle, 1);
    assert_eq!(report.points[0].metrics().kept_leader_runs, Some(report.plan.seed_counts()[1]));
    assert_eq!((report.deposing_stall(), report.keeps_leader), (None, None));
}

#[test]
fn a_stall_is_a_silence_of_a_server_that_ends_without_a_crash() {
    let pause = |ms: u64| format!("{{ at: '{ms}ms', pause: 'n1' }}");
    let resume = |ms: u64| format!("{{ at: '{ms}ms', resume: 'n1' }}");
    let disk = |ms: u64, sync: &str| format!("{{ at: '{ms}ms', disk: 'n1', sync: '{sync}' }}");
    let other = |ms: u64, fields: &str| format!("{{ at: '{ms}ms', {fields} }}");
    let loss = |ms: u64, loss: u8| other(ms, &format!("network: {{ loss: {loss} }}"));
    let heal = other(900, "heal: 'all'");
    for (choices, expected) in [
        (vec![pause(100), resume(300), pause(400), resume(1_900)], Some((Pause, 1_500))),
        (vec![pause(100), pause(200), resume(300), pause(300), resume(600)], Some((Pause, 500))),
        (vec![disk(100, "hung"), pause(200), disk(300, "normal"), resume(700)], Some((Pause, 600))),
        (vec![disk(100, "hung"), disk(200, "hung"), disk(400, "5ms")], Some((HungDisk, 300))),
        (vec![disk(100, "400ms")], Some((SlowDisk, 400))),
        (vec![disk(100, "400ms"), disk(300, "normal")], Some((SlowDisk, 200))),
        (vec![other(100, "partition: [['n1'], ['n2', 'n3']]"), heal.clone()], Some((CutOff, 800))),
        (vec![loss(100, 1), loss(400, 0)], Some((CutOff, 300))),
        (vec![other(100, "cut: ['n1', 'n2']"), heal], None),
        (vec![disk(100, "hung")], None),
        (vec![pause(100), other(200, "crash: 'n1'"), other(300, "restart: 'n1'")], None),
        (vec![other(100, "pause: 'c1'"), other(900, "resume: 'c1'")], None),
    ] {
        let choices = choices.join(", ");
        let scenario = raft(&format!("config: {{ servers: 3 }}, choices: [{choices}]"));
        let stall = Plan::new(&scenario, Options::default()).unwrap().longest_stall;
        assert_eq!(stall.map(|it| (it.kind, it.length_us / MILLISECOND_US)), expected, "{choices}");
    }
}

mod long {
    use super::*;

    #[test]
    fn no_setting_is_named_for_a_stall_that_is_longer_than_etcd_allows() {
        let pause = "{ at: '2s', pause: 'n1' }, { at: '57s', resume: 'n1' }";
        let report = search(&raft(&format!("config: {{ like: 'etcd' }}, choices: [{pause}]")), 1);
        assert_eq!(report.deposing_stall().map(|stall| stall.kind), Some(Pause));
        assert_eq!(report.keeps_leader, None);
    }
}
