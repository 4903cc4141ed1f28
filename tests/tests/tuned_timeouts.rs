//! Tuned timeouts: each rule on one server, then what a cluster gains and pays.
//!
//! `--nocapture` shows the figures of the manual.

#![allow(clippy::print_stdout, reason = "detection times and outages are documented figures")]

use lockstep_core::check::raft::RaftCheck;
use lockstep_core::check::{Assumption, Verdict};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::{Choice, LabConfig, Session, TimedChoice};
use lockstep_core::raft::participant::Timer;
use lockstep_core::raft::server::Role;
use lockstep_core::raft::setting::{Setting, SettingValues};
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment, SECOND_US};
use lockstep_tests::messages::{Message, N1, N2, N3, heartbeat};
use lockstep_tests::server::{ELECTION_MAX_US, ELECTION_MIN_US, HEARTBEAT_US, TestServer};
use lockstep_tests::thesis::{pre_vote, would_not_vote, would_vote};

const TIMEOUT_US: u64 = 20 * MILLISECOND_US;

const fn timed(timeout_us: u64) -> Message {
    Message::TimedHeartbeat { term: 2, number: 11, sent_us: 7, timeout_us }
}

/// Returns a follower of n2 with a tuned timeout.
fn tuned_follower() -> TestServer {
    let mut server = TestServer::follower(3, 2, &[1]).with(Setting::TunedTimeouts, 1);
    server.tell(N2, timed(TIMEOUT_US));
    server
}

/// Returns a leader of three whose followers echo the heartbeats that `round_trip_us` gives a time.
fn measuring_leader(heartbeats: u64, round_trip_us: fn(u64) -> [Option<u64>; 2]) -> TestServer {
    let mut server = TestServer::leader(3, 2, &[1]).with(Setting::TunedTimeouts, 1);
    server.pass(ELECTION_MIN_US);
    for _ in 0..heartbeats {
        let sent = server.time_out(Timer::Probe);
        let &Message::TimedHeartbeat { term, number, sent_us, .. } = sent.to(N2)[0] else {
            panic!("{sent:?}");
        };
        // On the bench, each call takes a microsecond.
        let mut now_us = sent_us;
        for (follower, time_us) in [N2, N3].into_iter().zip(round_trip_us(number)) {
            if let Some(time_us) = time_us {
                now_us += 1;
                server.tell(follower, Message::Echo { term, number, sent_us: now_us - time_us });
            }
        }
    }
    server
}

/// Returns the timeouts that a leader sends to n2 and n3 next, and the interval after that.
fn next_heartbeats(server: &mut TestServer) -> ([u64; 2], u64) {
    let sent = server.time_out(Timer::Probe);
    let timeouts = [N2, N3].map(|follower| match sent.to(follower)[..] {
        [Message::TimedHeartbeat { timeout_us, .. }] => *timeout_us,
        _ => panic!("{sent:?}"),
    });
    (timeouts, sent.delay_us(Timer::Probe).expect("the timer runs"))
}

#[test]
fn each_follower_gets_its_own_timeout_after_ten_samples_and_the_nearest_sets_the_pace() {
    let apart = |_| [Some(20_000), Some(80_000)];
    assert_eq!(next_heartbeats(&mut measuring_leader(9, apart)), ([0, 0], HEARTBEAT_US));
    assert_eq!(next_heartbeats(&mut measuring_leader(10, apart)), ([20_000, 80_000], 10_000));
}

#[test]
fn loss_shortens_the_interval() {
    // Of 31 heartbeats, 15 are lost: ten in a row are lost less than once in a thousand times.
    let lossy = |number| [Some(20_000), (number % 2 == 1).then_some(80_000)];
    assert_eq!(next_heartbeats(&mut measuring_leader(31, lossy)), ([20_000, 80_000], 8_000));
}

#[test]
fn a_follower_that_is_too_far_away_keeps_the_configured_timeouts() {
    let far = |_| [Some(ELECTION_MIN_US - 1), Some(ELECTION_MIN_US)];
    assert_eq!(next_heartbeats(&mut measuring_leader(10, far)).0, [ELECTION_MIN_US - 1, 0]);
}

#[test]
fn a_leader_without_answers_to_its_entries_stops_its_timed_heartbeats() {
    let mut server = measuring_leader(10, |_| [Some(20_000); 2]);
    server.pass(ELECTION_MAX_US - ELECTION_MIN_US);
    let silent = server.time_out(Timer::Probe);
    assert!(silent.sent.is_empty() && silent.delay_us(Timer::Probe).is_some(), "{silent:?}");
}

#[test]
fn a_follower_echoes_and_draws_its_timer_between_the_timeout_and_twice_that() {
    let mut server = tuned_follower();
    let echo = Message::Echo { term: 2, number: 11, sent_us: 7 };
    assert_eq!(server.tell(N2, timed(TIMEOUT_US)).sent, [(N2, echo)]);
    let draw = |_| server.tell(N2, heartbeat(2, (1, 1), 0)).delay_us(Timer::Election).unwrap();
    let mut drawn: Vec<u64> = (0..200).map(draw).collect();
    drawn.sort_unstable();
    assert!((20_000..21_000).contains(&drawn[0]) && (39_000..=40_000).contains(&drawn[199]));
}

#[test]
fn a_follower_that_times_out_asks_for_pre_votes_and_backs_off_to_the_configured_timeouts() {
    let mut server = tuned_follower();
    for min_us in [2 * TIMEOUT_US, 4 * TIMEOUT_US, ELECTION_MIN_US, ELECTION_MIN_US] {
        let asked = server.time_out(Timer::Election);
        assert_eq!(asked.sent, [N2, N3].map(|node| (node, pre_vote(3, (1, 1)))));
        assert!((min_us..=2 * min_us).contains(&asked.delay_us(Timer::Election).unwrap()));
    }
}

#[test]
fn a_follower_refuses_votes_for_its_tuned_timeout_also_once_it_has_timed_out() {
    let mut server = tuned_follower();
    server.pass(TIMEOUT_US - 2);
    assert_eq!(server.tell(N3, pre_vote(3, (1, 1))).sent, [(N3, would_not_vote(2, 3))]);
    server.time_out(Timer::Election);
    assert_eq!(server.tell(N3, pre_vote(3, (1, 1))).sent, [(N3, would_vote(2, 3))]);
}

#[test]
fn a_new_leader_is_followed_with_the_configured_timeouts() {
    let mut server = tuned_follower();
    let followed = server.tell(N3, heartbeat(3, (1, 1), 0));
    assert!(followed.delay_us(Timer::Election) >= Some(ELECTION_MIN_US));
    server.pass(ELECTION_MIN_US - 10);
    assert_eq!(server.tell(N2, pre_vote(4, (1, 1))).sent, [(N2, would_not_vote(3, 4))]);
}

/// Plays a scenario file in which n1 is elected at the start.
fn played(config: &str, choices: &str) -> Session {
    let file = format!(
        "{{ lockstep: 1, lab: 'raft', until: '3s', config: {{ {config} }},
            choices: [{{ at: '20ms', timeout: 'n1' }}, {choices}] }}"
    );
    let scenario = Scenario::from_json(&file).expect("a scenario");
    let mut session = scenario.open();
    session.go(Goal::Moment(scenario.end()));
    let failed = |it: &_| matches!(it, Verdict::Fails(_));
    assert!(!session.verdicts(BUDGET).iter().any(|report| failed(&report.verdict)), "{file}");
    session
}

#[test]
fn switching_the_setting_during_a_run_keeps_the_leader() {
    let on = "{ at: '1s', set: 'tuned_timeouts', to: true }";
    let tuned = played("", on);
    assert!((20..35).contains(&tuned.answer("tuned n2").parse::<u64>().expect("a timeout")));
    let off = played("", &format!("{on}, {{ at: '2s', set: 'tuned_timeouts', to: false }}"));
    assert!(off.view(0).servers.iter().all(|server| server.tuned_timeout_us.is_none()));
    assert_eq!([tuned.answer("term n1"), off.answer("term n1")], ["1", "1"]);
}

#[test]
fn a_tuned_follower_may_grant_a_late_vote_and_keep_its_timeout() {
    let late = "{ at: '40ms', hold: 'n1>n5#2' }, { at: '1s', deliver: 'n1>n5#2' }";
    let session = played("features: { tuned_timeouts: true }", late);
    assert_eq!(session.view(0).servers[4].voted_for, session.view(0).servers[1].voted_for);
}

#[test]
fn a_slow_write_does_not_look_like_a_crash() {
    let config = "disk: { sync: ['60ms', '60ms'] }, election_timeout: ['400ms', '800ms'],
        load: { every: '200ms' }, features: { tuned_timeouts: true }";
    let session = played(config, "");
    assert!(session.answer("committed").parse::<u64>().unwrap() > 3);
    assert!(session.answer("tuned n2").parse::<u64>().unwrap() < 60);
    assert_eq!(session.answer("term n1"), "1");
}

#[test]
fn timed_heartbeats_do_not_keep_a_leader_with_a_hung_disk_in_office() {
    let config = "load: { every: '200ms' }, features: { tuned_timeouts: true }";
    let leader = |choices| played(config, choices).answer("leader");
    assert_eq!(leader(""), "n1");
    let successor = leader("{ at: '1s', disk: 'n1', sync: 'hung' }");
    assert!(["n2", "n3", "n4", "n5"].contains(&&*successor), "{successor}");
}

#[test]
fn a_lease_read_can_be_stale_and_the_check_names_the_reason() {
    let read = |is_tuned: bool| {
        let config = format!(
            "servers: 3, clients: 2, election_timeout: ['2s', '3s'], request_timeout: '100ms',
             features: {{ reads: 'lease', check_quorum: true, blank_entry: true, sessions: true,
                retries: true, tuned_timeouts: {is_tuned} }}"
        );
        let choices = "{ at: '200ms', client: 'c1', put: ['x', 'old'] },
            { at: '1s', partition: [['n1', 'c1'], ['n2', 'n3', 'c2']] },
            { at: '1.3s', client: 'c2', put: ['x', 'new'] },
            { at: '2.5s', client: 'c1', get: 'x' }";
        let mut reports = played(&config, choices).checks().into_iter();
        reports.find(|report| report.check == RaftCheck::ReadFreshness).expect("a check").verdict
    };
    assert_eq!(read(false), Verdict::Holds);
    let stale = read(true);
    assert_eq!(stale.assumption(), Some(Assumption::TimeoutsTuned));
    assert!(stale.failure().is_some());
}

/// Crashes the leader of five. Returns the times until a follower suspects it, and until another
/// server leads.
fn failover_us(features: SettingValues, seed: u64) -> [u64; 2] {
    // The crash falls anywhere between two heartbeats.
    let crash_us = SECOND_US + seed * 7_919 % HEARTBEAT_US;
    let choices: [TimedChoice; 2] = [
        (Moment::START, Choice::Fire { node: N1, timer: 0 }),
        (Moment::before(crash_us), Choice::Crash(N1)),
    ];
    let mut run = LabConfig { features, clients: 0, ..LabConfig::default() }.begin(seed, false);
    while run.step(&choices, Goal::Moment(Moment::before(crash_us))).is_some() {}
    assert!(run.world.node(N1).process.server().is_some_and(|it| it.is_leader()), "{seed}");
    let mut suspected_us = None;
    loop {
        let stepped = run.step(&choices, Goal::Moment(Moment::after(10 * SECOND_US)));
        let node = stepped.and_then(|stepped| stepped.node).expect("a leader is elected");
        let since_us = run.world.now_us() - crash_us;
        match run.world.node(node).process.server().expect("there are only servers").role() {
            Role::Follower => {}
            Role::Leader { .. } => return [suspected_us.expect("it has campaigned"), since_us],
            _ => suspected_us = suspected_us.or(Some(since_us)),
        }
    }
}

#[test]
fn a_crash_is_noticed_in_a_third_of_the_time_and_the_outage_is_a_quarter_shorter() {
    const SEEDS: usize = 1_000;
    let means_us = |name: &str, features: SettingValues| {
        let runs: Vec<_> = (0..SEEDS as u64).map(|seed| failover_us(features, seed)).collect();
        [0, 1].map(|figure| {
            let mut times_us: Vec<u64> = runs.iter().map(|run| run[figure]).collect();
            times_us.sort_unstable();
            let (median_us, high_us) = (times_us[SEEDS / 2], times_us[SEEDS * 9 / 10]);
            let figure = ["detection", "outage"][figure];
            // Outages with and without a split vote lie far apart, so their median is unsteady.
            let mean_us = times_us.iter().sum::<u64>() / SEEDS as u64;
            println!("{name}, {figure}: median {median_us}, p90 {high_us}, mean {mean_us} µs");
            mean_us
        })
    };
    let plain = SettingValues::default();
    let tuned = means_us("tuned", SettingValues { tuned_timeouts: true, ..plain });
    for (name, features) in
        [("plain", plain), ("pre-vote", SettingValues { pre_vote: true, ..plain })]
    {
        let fixed = means_us(name, features);
        assert!(
            3 * tuned[0] < fixed[0] && 4 * tuned[1] < 3 * fixed[1],
            "{tuned:?} against {fixed:?}"
        );
    }
}
