//! Tests of the search, on small budgets.

use lockstep_core::lab::{Choice, Lab, LabConfig, Session};
use lockstep_core::raft::server::Role;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment, SECOND_US};
use lockstep_core::tuning::{
    Crash, Experiment, Metrics, Options, Plan, Point, Report, ScriptUse, Search, Stage,
    Unsearchable, Verdict, example_run_with,
};
use lockstep_experiments::test_support::{Trial, is_better, job, metrics, trial};
use lockstep_framework::test_support::lab::session_run;

const SMALL: Options = Options { steps: 300_000, first_seed: 1, min_heartbeat_us: None };

/// Reads a Raft scenario with three servers, further fields of its `config`, and choices.
fn scenario(config: &str, choices: &str) -> Scenario {
    let config = format!("{{ servers: 3, {config} }}");
    let file = format!("{{ lockstep: 1, lab: 'raft', config: {config}, choices: [{choices}] }}");
    Scenario::from_bytes(file.into()).unwrap()
}

fn slow_timeouts() -> Scenario {
    scenario("election_timeout: ['1s', '2s'], heartbeat: '100ms', network: { loss: 0.02 }", "")
}

/// Returns a scenario whose servers are 120 ms apart, except n1 and n2.
fn far_apart(config: &str) -> Scenario {
    let mut scenario = scenario(config, "");
    let mut settings = scenario.config.network;
    (settings.delay_min_us, settings.delay_max_us) = (120_000, 125_000);
    for from in [0, 1] {
        let link = Choice::Link { from: NodeId(from), to: NodeId(2), both_ways: true, settings };
        scenario.choices.push((Moment { time_us: 0, taken: from.into() }, link));
    }
    scenario
}

fn search(scenario: &Scenario, options: Options) -> Report {
    let plan = Plan::new(scenario, options).unwrap();
    let (experiment, mut search) = (Experiment::new(scenario, &plan), Search::new(plan));
    while let Some(job) = search.jobs().first() {
        let (result, before) = (experiment.measure(job), search.report().percent);
        search.record(result);
        assert!(search.report().percent >= before);
    }
    assert_eq!(search.report().percent, 100);
    search.report().clone()
}

/// Measures the scenario's own setting.
fn measure(scenario: &Scenario, seeds: std::ops::Range<u64>) -> Metrics {
    let mut plan = Plan::new(scenario, Options::default()).unwrap();
    plan.watch_us = 3 * SECOND_US;
    let job = job(plan.present.into(), seeds);
    metrics(&Experiment::new(scenario, &plan).measure(&job))
}

#[test]
fn the_front_is_exactly_what_nothing_dominates_and_is_measured_again_on_other_seeds() {
    let report = search(&slow_timeouts(), SMALL);
    let costs = |it: &Point| Some((it.searched.outage_us?, it.searched.needless_per_hour()));
    let all: Vec<_> = report.points.iter().filter_map(costs).collect();
    let front: Vec<_> = report.points.iter().filter(|it| it.on_front).filter_map(costs).collect();
    assert!(front.len() >= 3 && all.len() > 40, "{front:?}");
    for own in &all {
        let is_beaten = all.iter().any(|it| it != own && it.0 <= own.0 && it.1 <= own.1);
        assert_eq!(front.iter().filter(|it| *it == own).count(), usize::from(!is_beaten));
    }
    let Plan { seeds, fresh_seeds, .. } = &report.plan;
    assert!(seeds.end <= fresh_seeds.start);
    for (index, point) in report.points.iter().enumerate() {
        assert!(point.timeouts.heartbeat_us >= 50 * MILLISECOND_US);
        assert!(seeds.contains(&point.searched.example.seed));
        if point.on_front || index == 0 {
            let fresh = point.fresh.unwrap();
            assert!(fresh_seeds.contains(&fresh.example.seed));
            assert_eq!(fresh.runs, report.plan.seed_counts()[1]);
        }
    }
}

#[test]
fn a_search_is_repeatable_and_its_recommendation_holds_on_yet_other_seeds() {
    let scenario = slow_timeouts();
    let report = search(&scenario, SMALL);
    assert_eq!(report, search(&scenario, SMALL));
    let best = report.points[report.recommended().unwrap()].setting();
    assert!(best.timeouts.heartbeats_per_timeout() >= 5, "2 % loss needs a margin: {best:?}");
    let [own, tuned] = [&scenario, &best.apply(&scenario)].map(|it| measure(it, 500..510));
    assert!(2 * tuned.outage_us.unwrap() < own.outage_us.unwrap());
    assert_eq!(tuned.needless, 0);
}

#[test]
fn a_good_setting_is_kept() {
    let scenario = scenario("election_timeout: ['150ms', '210ms'], heartbeat: '50ms'", "");
    let report = search(&scenario, Options { min_heartbeat_us: Some(50_000), ..SMALL });
    assert_eq!(report.stage, Stage::Done(Verdict::KeepPresent));
}

#[test]
fn a_setting_that_elects_nobody_is_reported_and_replaced() {
    let report = search(&far_apart("election_timeout: ['100ms', '150ms']"), SMALL);
    assert_eq!(report.plan.round_trip_us, 254_000, "from the links, not from `config.network`");
    let present = report.points[0];
    assert!(!present.on_front && present.metrics().failed_runs > 0);
    assert_eq!((present.metrics().outage_us, present.metrics().longest_outage_us), (None, None));
    let best = report.points[report.recommended().unwrap()];
    assert!(best.timeouts.election_max_us > 240_000 && best.metrics().failed_runs == 0);
}

#[test]
fn a_cluster_that_can_never_elect_gets_no_front_and_no_recommendation() {
    let report = search(&scenario("clients: 0, network: { loss: 1 }", ""), SMALL);
    assert_eq!(report.stage, Stage::Done(Verdict::NoneElects));
    assert_eq!((report.failed(), report.rows(false)), (report.points.len(), vec![0]));
}

/// Tells whether a running server leads, and another has answered it.
fn has_answered_leader(session: &Session) -> bool {
    let nodes = session_run(session).world.nodes().iter().filter(|node| node.up);
    nodes.filter_map(|node| node.process.server()).any(|server| match server.role() {
        Role::Leader { progress } => progress.iter().any(|peer| peer.heard_us > 0),
        _ => false,
    })
}

#[test]
fn the_run_of_a_point_reproduces_its_outage() {
    let scenario = far_apart("election_timeout: ['400ms', '800ms'], load: { every: '200ms' }");
    let report = search(&scenario, SMALL);
    for point in report.points.iter().filter(|it| it.metrics().failed_runs == 0).step_by(4) {
        let example = point.metrics().example;
        let link = example_run_with(&scenario, &report.plan, point.setting(), example).encode();
        let (mut session, crash) =
            (Scenario::decode(&link).unwrap().open(), example.crash.unwrap());
        while !session.work(u64::MAX) {}
        assert_eq!(session.digest(), crash.digest);
        assert!(has_answered_leader(&session));
        let end_us = crash.at.time_us + crash.outage_us.unwrap();
        session.go(Goal::Moment(Moment::before(end_us)));
        assert!(!has_answered_leader(&session));
        session.go(Goal::Moment(Moment::after(end_us)));
        assert!(has_answered_leader(&session));
    }
}

#[test]
fn the_metrics_agree_with_arithmetic() {
    // The last heartbeat arrives 25 - 10 ms before the crash on average, the earlier of two timers
    // expires after 1 s + 1/3 s, and votes and the first answer take two round trips.
    let metrics = measure(&scenario("election_timeout: ['1s', '2s']", ""), 0..60);
    assert!(metrics.outage_us.unwrap().abs_diff(1_360_000) < 60_000, "{metrics:?}");
    assert_eq!((metrics.needless, metrics.watched_us), (0, 180 * SECOND_US));
    assert_eq!(metrics.heartbeats_per_ten_seconds(), 200);
}

#[test]
fn the_watched_runs_keep_conditions_and_stalls_and_no_faults() {
    let needless = |choices: &str| {
        let scenario = scenario("", choices);
        let ScriptUse { kept, faults, run_specific, too_late } =
            Plan::new(&scenario, Options::default()).unwrap().script;
        (measure(&scenario, 0..8).needless > 0, [kept, faults, run_specific, too_late])
    };
    let pause = |until| format!("{{ at: '1s', pause: 'n1' }}, {{ at: '{until}', resume: 'n1' }}");
    assert_eq!(needless(&pause("1.5s")), (true, [2, 0, 0, 0]));
    assert_eq!(needless(&pause("2.5s")), (false, [0, 2, 0, 0]));
    assert_eq!(needless("{ at: '1s', network: { loss: 0.5 } }"), (true, [1, 0, 0, 0]));
    assert_eq!(needless("{ at: '1000s', network: { loss: 0.5 } }"), (false, [0, 0, 0, 1]));
    let hang = |until| {
        let end = format!("{{ at: '{until}', disk: 'n1', sync: 'normal' }}");
        format!("{{ at: '1s', disk: 'n1', sync: 'hung' }}, {end}")
    };
    assert_eq!(needless(&hang("1.5s")).1, [2, 0, 0, 0]);
    assert_eq!(needless(&hang("2.5s")).1, [1, 1, 0, 0]);
    let faults = "{ at: '1s', crash: 'n1' }, { at: '2s', timeout: 'n2' }";
    assert_eq!(needless(faults), (false, [0, 1, 1, 0]));
}

#[test]
fn places_and_slow_disks_lengthen_the_round_trip_and_their_faults_are_left_out() {
    let plan = |choices: &str| {
        let places = "places: { n1: 'jakarta', n2: 'singapore', n3: 'tokyo' }";
        let plan = Plan::new(&scenario(places, choices), Options::default()).unwrap();
        (plan.round_trip_us, plan.script.kept, plan.script.faults)
    };
    // A tenth more than the published round trip, and two syncs.
    assert_eq!(plan(""), (92_400 + 4_000, 0, 0));
    assert_eq!(plan("{ at: 0, place: 'n3', in: 'virginia' }"), (269_500 + 4_000, 1, 0));
    assert_eq!(plan("{ at: 0, disk: 'n1', sync: '50ms' }"), (92_400 + 100_000, 1, 0));
    let faults = "{ at: 0, disk: 'n1', sync: 'hung' }, { at: '1s', power_off: 'tokyo' }";
    assert_eq!(plan(faults), (92_400 + 4_000, 0, 2));
}

#[test]
fn the_whole_script_is_measured_to_its_last_choice() {
    let script = |choices: &str| {
        let choices = format!("{{ at: 0, timeout: 'n1' }}, {choices}");
        measure(&scenario("", &choices), 0..4).script.unwrap()
    };
    // The only leader is cut off for 50 ms, which is too short for an election.
    let blip =
        script("{ at: '9s', partition: [['n1'], ['n2', 'n3']] }, { at: '9.05s', heal: 'all' }");
    assert_eq!((blip.elections, blip.timed_out, blip.stuck_runs), (4, 0, 0));
    assert!((50_000..80_000).contains(&(blip.leaderless_us / 4)), "{blip:?}");
    // Long after the watched time, the leader loses its majority and a request.
    let crashes = "{ at: '200s', crash: 'n2' }, { at: '200s', crash: 'n3' }";
    let lost = script(&format!("{crashes}, {{ at: '201s', client: 'c1', put: ['x', '1'] }}"));
    assert_eq!((lost.elections, lost.timed_out, lost.stuck_runs), (4, 4, 4));
    assert!((2_000_000..2_030_000).contains(&(lost.leaderless_us / 4)), "{lost:?}");
}

#[test]
fn a_short_script_runs_four_times_for_each_fresh_seed() {
    let choices = "{ at: '1s', pause: 'n1' }, { at: '1.5s', resume: 'n1' }";
    let present = search(&scenario("", choices), SMALL).points[0];
    let [searched, fresh] = [present.searched, present.fresh.unwrap()];
    assert_eq!(searched.script.unwrap().runs, searched.runs);
    assert_eq!(fresh.script.unwrap().runs, 4 * fresh.runs);
}

#[test]
fn a_long_script_is_tried_whole() {
    let scenario = scenario("heartbeat: '10ms'", "{ at: '1000s', crash: 'n1' }");
    assert!(Plan::new(&scenario, SMALL).unwrap().script_us > Some(1_000_000 * MILLISECOND_US));
}

#[test]
fn noise_and_trade_offs_are_not_better() {
    let trials = |outage_ms: fn(u64) -> u64, needless| -> Vec<Trial> {
        let of_seed = |seed| {
            let outage_us = Some(outage_ms(seed) * MILLISECOND_US);
            let crash = Crash { node: NodeId(0), at: Moment::START, digest: 0, outage_us };
            trial(seed, vec![crash; 4], needless)
        };
        (0..16).map(of_seed).collect()
    };
    let present = trials(|_| 200, 1);
    let is_better = |trials: Vec<Trial>| is_better(&trials, &present);
    assert!(is_better(trials(|seed| 170 + seed % 2 * 20, 1)));
    assert!(is_better(trials(|_| 200, 0)));
    assert!(!is_better(trials(|seed| 100 + seed % 2 * 160, 1)), "the same mean, within noise");
    assert!(!is_better(trials(|_| 195, 1)), "too small a gain");
    assert!(!is_better(trials(|_| 100, 2)) && !is_better(trials(|_| 201, 0)), "trade-offs");
}

#[test]
fn every_lab_with_raft_is_measured_and_others_are_refused() {
    for lab in Lab::ALL {
        let scenario = Scenario { config: LabConfig::default_of(lab), ..Scenario::default() };
        if lab.has_raft() {
            assert!(measure(&scenario, 0..1).outage_us.is_some(), "{lab:?}");
        } else {
            assert_eq!(Plan::new(&scenario, SMALL), Err(Unsearchable::NoRaft));
        }
    }
    for (config, why) in [
        ("voters: 2", Unsearchable::TooFewVoters),
        ("election_timeout: ['1s', '3600s']", Unsearchable::TooSlow),
        ("network: { delay: ['40s', '50s'] }", Unsearchable::TooSlow),
        ("heartbeat: '1ms', network: { delay: ['20s', '20s'] }", Unsearchable::TooBusy),
    ] {
        assert_eq!(Plan::new(&scenario(config, ""), SMALL), Err(why), "{config}");
    }
}
