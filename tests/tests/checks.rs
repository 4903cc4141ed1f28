//! The checks beyond figure 3: each detects a bug that breaks its property, and none fails when an
//! intervention has violated its assumptions.
//!
//! The bugs are found by random fault injection, so that nothing here depends on one run. With the
//! same faults and no bug, the run passes.

use lockstep_core::check::raft::{BOUND, RaftCheck};
use lockstep_core::check::{Assumption, Verdict};
use lockstep_core::lab::faults::{RandomOptions, Trial, draw};
use lockstep_core::lab::linearizability::BUDGET;
use lockstep_core::lab::{Choice, LabConfig, Session, TimedChoice};
use lockstep_core::raft::bug::Bug;
use lockstep_core::raft::setting::{Reads, Setting, SettingValues};
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::network::LinkSettings;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::random::Probability;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment, SECOND_US};
use lockstep_tests::cluster::Cluster;

/// The maximum number of seeds that a check may need to detect its bug.
const MAX_SEEDS: u64 = 600;

fn verdict(session: &Session, check: RaftCheck) -> Verdict {
    let reports = session.verdicts(BUDGET);
    let report = reports.into_iter().find(|report| report.check == check);
    report.expect("every check reports").verdict
}

fn at(time_us: u64, choice: Choice) -> TimedChoice {
    (Moment::before(time_us), choice)
}

fn set(setting: Setting, value: u64) -> Choice {
    Choice::Set { setting: setting.number(), value }
}

/// A run of this configuration and these choices, played up to a time.
fn played(config: &LabConfig, choices: Vec<TimedChoice>, until_us: u64) -> Session {
    let mut session = Session::open(config, 1, choices);
    session.go(Goal::Moment(Moment::after(until_us)));
    session
}

fn replayed(trial: Trial) -> Session {
    let Trial { config, seed, choices, end } = trial;
    let mut session = Session::open(&config, seed, choices);
    session.go(Goal::Moment(end));
    session
}

/// Finds a random run in which `check` detects `bug`, then replays it without the bug.
fn catches(check: RaftCheck, bug: Bug) {
    let demand = RandomOptions::of(bug.into());
    let found = (0..MAX_SEEDS)
        .map(|seed| draw(seed, demand))
        .find(|drawn| drawn.run.monitor.failures().any(|(failed, _)| failed == check));
    let found = found.unwrap_or_else(|| panic!("{} does not detect {bug:?}", check.name()));
    let Verdict::Fails(failure) = verdict(&replayed(found.trial.clone()), check) else {
        panic!("a run that failed {} does not fail it on replay", check.name());
    };
    assert!(failure.step > 0 && !failure.nodes.is_empty(), "{failure:?}");
    let mut fixed = found.trial;
    fixed.config.bugs.retain(|planted| *planted != bug);
    let sound = verdict(&replayed(fixed), check);
    assert!(!matches!(sound, Verdict::Fails(_)), "{}: {sound:?}", check.name());
}

#[test]
fn leader_stickiness_catches_a_vote_despite_a_leader() {
    catches(RaftCheck::LeaderStickiness, Bug::VoteDespiteLeader);
}

#[test]
fn commit_monotonic_catches_a_commit_index_that_goes_back() {
    catches(RaftCheck::CommitMonotonic, Bug::CommitGoesBack);
    catches(RaftCheck::CommitMonotonic, Bug::SnapshotDropsLog);
}

#[test]
fn session_exactness_catches_a_snapshot_that_forgets_the_sessions() {
    catches(RaftCheck::SessionExactness, Bug::SnapshotForgetsSessions);
}

#[test]
fn read_freshness_catches_a_read_before_anything_is_committed() {
    catches(RaftCheck::ReadFreshness, Bug::ReadBeforeCommit);
}

/// A leader is cut off with one client, and the other client writes where the majority is. What
/// read freshness says once the first has read.
fn read_from_a_leader_that_is_cut_off(bugs: Vec<Bug>) -> Verdict {
    let features =
        SettingValues { reads: Reads::ReadIndex, blank_entry: true, ..SettingValues::default() };
    let config = LabConfig { features, bugs, clients: 2, ..LabConfig::default() };
    let mut cluster = Cluster::open(&config, 1);
    let leader = cluster.wait_for_leader();
    let (here, there) = (NodeId(5), NodeId(6));
    let put = |value: &str| Operation::Put("x".into(), value.into());
    // Both clients learn who leads.
    cluster.ask_until_answered(here, &put("1"));
    cluster.ask_until_answered(there, &put("2"));
    let others = (0..5).map(NodeId).filter(|server| *server != leader).chain([there]).collect();
    cluster.act(Choice::Partition(vec![vec![leader, here], others]));
    cluster.pass(SECOND_US);
    cluster.ask_until_answered(there, &put("3"));
    cluster.ask(here, Operation::Get("x".into()));
    cluster.pass(SECOND_US);
    verdict(cluster.session(), RaftCheck::ReadFreshness)
}

#[test]
fn read_freshness_catches_a_read_that_asks_nobody() {
    let stale = read_from_a_leader_that_is_cut_off(vec![Bug::ReadWithoutQuorum]);
    let Verdict::Fails(failure) = stale else { panic!("{stale:?}") };
    assert_eq!(failure.nodes.last(), Some(&NodeId(5)), "the client is named");
    assert_eq!(read_from_a_leader_that_is_cut_off(Vec::new()), Verdict::Holds);
}

#[test]
fn liveness_catches_silence_towards_a_leader_of_an_old_term() {
    catches(RaftCheck::Liveness, Bug::SilentToOldLeader);
}

#[test]
fn configuration_safety_catches_wrong_quorums_and_wrong_members() {
    catches(RaftCheck::ConfigurationSafety, Bug::CountLearners);
    catches(RaftCheck::ConfigurationSafety, Bug::CountNewMajorityOnly);
    catches(RaftCheck::ConfigurationSafety, Bug::TwoChangesAtOnce);
    catches(RaftCheck::ConfigurationSafety, Bug::SnapshotForgetsMembers);
}

#[test]
fn what_is_due_is_asked_for_by_checks_of_their_own() {
    catches(RaftCheck::MajorityDecides, Bug::CountWhenSent);
    catches(RaftCheck::TimeoutsKept, Bug::HeartbeatsIgnored);
    catches(RaftCheck::ChangeFinished, Bug::JointNotLeft);
    catches(RaftCheck::AllApply, Bug::CommitNeedsEntries);
    catches(RaftCheck::RequestsAnswered, Bug::OneReadWaits);
}

#[test]
fn timeout_follows_network_catches_each_bug_of_tuning() {
    for bug in [Bug::OneHeartbeatPerTimeout, Bug::SamplesKept, Bug::LateReplyMistimed] {
        catches(RaftCheck::TimeoutFollowsNetwork, bug);
    }
}

#[test]
fn a_quiet_cluster_holds_all_that_its_switches_let_it_promise() {
    let features = SettingValues { reads: Reads::Lease, ..SettingValues::full() };
    let config = LabConfig {
        features,
        clients: 2,
        load_us: Some(20 * MILLISECOND_US),
        ..LabConfig::default()
    };
    let session = played(&config, Vec::new(), 3 * SECOND_US);
    for report in session.verdicts(BUDGET) {
        // No server was down.
        let is_open = report.check == RaftCheck::MajoritySuffices;
        let expected = if is_open { Verdict::NotReached } else { Verdict::Holds };
        assert_eq!(report.verdict, expected, "{}", report.check.name());
    }
}

#[test]
fn a_switch_that_is_off_voids_the_checks_that_rest_on_it() {
    let features = SettingValues { reads: Reads::Lease, ..SettingValues::default() };
    let config = LabConfig { features, ..LabConfig::default() };
    let session = played(&config, Vec::new(), SECOND_US);
    for (check, assumption) in [
        (RaftCheck::LeaderStickiness, Assumption::CheckQuorumOff),
        (RaftCheck::SessionExactness, Assumption::SessionsOff),
        (RaftCheck::ReadFreshness, Assumption::CheckQuorumOff),
    ] {
        assert_eq!(verdict(&session, check).assumption(), Some(assumption), "{}", check.name());
    }
}

#[test]
fn a_switch_that_is_turned_as_the_run_begins_was_never_otherwise() {
    let on = [Setting::CheckQuorum, Setting::Sessions].map(|setting| at(0, set(setting, 1)));
    let choices = (0..).zip(on).map(|(taken, (_, choice))| (Moment { time_us: 0, taken }, choice));
    let session = played(&LabConfig::default(), choices.collect(), SECOND_US);
    for check in [RaftCheck::LeaderStickiness, RaftCheck::SessionExactness] {
        assert_eq!(verdict(&session, check), Verdict::Holds, "{}", check.name());
    }
    // Off in the middle of a run, it is missing, and being on again does not undo that.
    let choices = vec![
        at(0, set(Setting::Sessions, 1)),
        at(SECOND_US, set(Setting::Sessions, 0)),
        at(2 * SECOND_US, set(Setting::Sessions, 1)),
    ];
    let session = played(&LabConfig::default(), choices, 3 * SECOND_US);
    let verdict = verdict(&session, RaftCheck::SessionExactness);
    assert_eq!(verdict.assumption(), Some(Assumption::SessionsOff));
}

#[test]
fn what_is_carried_out_twice_without_a_session_is_kept_and_fails_no_check() {
    let duplicate = LinkSettings { duplicate: Probability::ALWAYS, ..LinkSettings::default() };
    let config = LabConfig {
        network: duplicate,
        clients: 2,
        load_us: Some(10 * MILLISECOND_US),
        ..LabConfig::default()
    };
    let session = played(&config, Vec::new(), 5 * SECOND_US);
    let verdict_of = |check| verdict(&session, check);
    let exact = verdict_of(RaftCheck::SessionExactness);
    assert_eq!(exact.assumption(), Some(Assumption::SessionsOff));
    assert!(exact.failure().is_some_and(|failure| failure.index.is_some()));
    // What the clients saw of it is explained by the same.
    let history = verdict_of(RaftCheck::LinearizableHistory);
    assert!(!matches!(history, Verdict::Fails(_)), "{history:?}");
    assert!(Scenario::default().is_met_by(&session));
    // With sessions, the same faults do no harm.
    let sessions = SettingValues { sessions: true, ..SettingValues::default() };
    let session = played(&LabConfig { features: sessions, ..config }, Vec::new(), 5 * SECOND_US);
    for check in [RaftCheck::SessionExactness, RaftCheck::LinearizableHistory] {
        assert_eq!(verdict(&session, check), Verdict::Holds, "{}", check.name());
    }
}

#[test]
fn a_clock_that_jumps_or_runs_too_fast_voids_what_rests_on_clocks() {
    let features = SettingValues { reads: Reads::Lease, ..SettingValues::full() };
    let config = LabConfig { features, ..LabConfig::default() };
    let node = NodeId(1);
    for (strays, choice) in [
        (true, Choice::ClockJump { node, by_us: 1 }),
        (true, Choice::ClockRate { node, rate_ppm: 1_200_000 }),
        (false, Choice::ClockRate { node, rate_ppm: 1_040_000 }),
    ] {
        let session = played(&config, vec![at(SECOND_US, choice)], 2 * SECOND_US);
        let missing = strays.then_some(Assumption::ClocksStray);
        for check in [RaftCheck::LeaderStickiness, RaftCheck::ReadFreshness] {
            assert_eq!(verdict(&session, check).assumption(), missing, "{}", check.name());
        }
    }
}

#[test]
fn liveness_is_not_reached_while_faults_go_on_and_holds_after() {
    let crash = vec![at(0, Choice::Crash(NodeId(0)))];
    let session = played(&LabConfig::default(), crash.clone(), 20 * SECOND_US);
    assert_eq!(verdict(&session, RaftCheck::Liveness), Verdict::NotReached);
    let fixed = [crash, vec![at(SECOND_US, Choice::Restart(NodeId(0)))]].concat();
    let session = played(&LabConfig::default(), fixed, 3 * SECOND_US);
    assert_eq!(verdict(&session, RaftCheck::Liveness), Verdict::Holds);
}

/// A run that `lockstep random` found: n2 is being removed, and neither leads nor follows; before
/// the change is committed, it deposes whoever is about to commit it.
const LEAVER_CAMPAIGNS: &str = "\
    AaFoxNUYAAEBk-6M6NMIAo6OvAMPBrjnDwARAwQAC3dyaXRlIHN0b2NrqLoEABMFKOgHAAABiNJFAAEB\
    uPsyABQAAQOA3AsADjSEEAAAABsABAYFyNYFttoJBtK1AQcBCDTebQAAy-6kDAnoB6hGCoC1GAvIZQyI\
    oQIYAAAYAQAYAgAYQAIYRcYBHAQGb3JkZXJzBXN0b2NrBmxlZGdlcgVhdWRpdB_o7AgguJQBEQCOjrwD\
    ARLUwQrgKdvPFw";

#[test]
fn liveness_skips_a_fault_free_period_that_a_departing_server_disturbs() {
    let scenario = Scenario::decode(LEAVER_CAMPAIGNS).expect("a link");
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(20 * SECOND_US)));
    assert!(verdict(&session, RaftCheck::Liveness).failure().is_none());
}

/// Another: the only voter is joined by a server that has nothing yet, and is sent hundreds of
/// entries one at a time; until it has them, nothing is committed.
const NEW_VOTER_CATCHES_UP: &str = "\
    Aan-Z6MVAAEB2areos8dApamhwMPApjOigEAAgSg9mAAFAABCRsAAwQEBAWQyAL8jAUG8C4HAQrwnwUM\
    0A8YAAAYAQAYAgAYQQIZAR_gsA8g0A8RAJamhwMBEhPT2UlzwlNb";

#[test]
fn liveness_gives_a_new_voter_the_time_to_catch_up() {
    let scenario = Scenario::decode(NEW_VOTER_CATCHES_UP).expect("a link");
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(10 * SECOND_US)));
    assert_eq!(verdict(&session, RaftCheck::Liveness), Verdict::Holds);
}

#[test]
fn liveness_rests_on_a_network_that_gives_elections_a_chance() {
    let network = LinkSettings { loss: Probability::ALWAYS, ..LinkSettings::default() };
    let config = LabConfig { network, ..LabConfig::default() };
    let until_us = (BOUND + 5) * config.election_max_us;
    let session = played(&config, Vec::new(), until_us);
    let verdict = verdict(&session, RaftCheck::Liveness);
    assert_eq!(verdict.assumption(), Some(Assumption::NetworkLossy));
    assert!(verdict.failure().is_some(), "what it would have said is kept");
}
