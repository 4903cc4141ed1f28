//! The latency of writes across places agrees with the published round trips, and its analysis with
//! the run.

#![allow(clippy::print_stdout, reason = "the greatest deviation is a documented figure")]

use lockstep_core::analysis::leader_costs::leader_costs;
use lockstep_core::analysis::write_path::{LegKind, WritePath};
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::lab::{Lab, LabConfig, NodeName, Session};
use lockstep_core::raft::store::Operation;
use lockstep_core::scenario::{Scenario, story};
use lockstep_core::sim::place::CITIES;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;
use lockstep_test_kit::sample;

use crate::places::dealt;

const CLIENT: NodeName = NodeName::Client(1);
/// The mean of a round trip within a place, and of a disk sync, in microseconds.
const LOCAL_US: u64 = 1_000;
const SYNC_US: u64 = 1_250;
const LOCAL: &str = "network: { delay: ['450us', '550us'] }";

fn played(file: &str) -> Session {
    let scenario = Scenario::from_json(file).unwrap_or_else(|problem| panic!("{problem}"));
    let mut session = scenario.open();
    session.go(Goal::Moment(Moment::after(scenario.until_us)));
    session
}

/// Computes a Raft write's latency from the round trips: to the leader, to its nearest majority,
/// and a sync on the leader and on a follower.
fn expected_us(config: &LabConfig, leader: NodeName) -> u64 {
    let places = &config.places;
    let trip_us = |node| {
        places
            .round_trip_us(places.of(leader).unwrap(), places.of(node).unwrap())
            .unwrap_or(LOCAL_US)
    };
    let followers = (1..=config.servers).map(NodeName::Server).filter(|node| *node != leader);
    let mut trips_us: Vec<u64> = followers.map(trip_us).collect();
    trips_us.sort_unstable();
    trip_us(CLIENT) + trips_us[usize::from(config.servers / 2) - 1] + 2 * SYNC_US
}

/// Checks that the legs lead from the client back to it, without a gap.
fn assert_whole(write: &WritePath) {
    let (mut node, mut time_us) = (write.client, write.begun_us);
    for leg in &write.legs {
        assert_eq!((leg.from, leg.begun_us), (node, time_us), "{write:#?}");
        (node, time_us) = (leg.to, time_us + leg.duration_us);
    }
    assert_eq!((node, time_us), (write.client, write.answered_us), "{write:#?}");
    assert_eq!(write.breakdown().total_us(), write.answered_us - write.begun_us);
    for kind in [LegKind::Request, LegKind::Answer] {
        assert_eq!(write.legs.iter().filter(|leg| leg.kind == kind).count(), 1, "{write:#?}");
    }
}

#[test]
fn the_path_under_a_far_leader_has_a_detour_two_round_trips_and_two_syncs() {
    let session = played(story!("far-leader").json());
    let write = WritePath::latest(&session, Some(CLIENT)).unwrap();
    let legs = write.legs.iter().map(|it| format!("{} {}>{}", it.kind.name(), it.from, it.to));
    assert_eq!(
        legs.collect::<Vec<_>>().join(", "),
        "detour c1>n1, detour n1>c1, request c1>n3, sync n3>n3, replicate n3>n2, sync n2>n2, \
         acknowledge n2>n3, answer n3>c1",
    );
    let parts = write.breakdown();
    assert!((245_000..=269_500).contains(&parts.client_to_leader_us));
    assert!((237_000..=260_700).contains(&parts.leader_to_majority_us));
    assert_eq!(WritePath::of(&session, CLIENT, 400_000).unwrap().leader, NodeName::Server(1));
    assert_eq!(WritePath::of(&session, CLIENT, 400_001), None);
}

#[test]
fn every_answered_write_has_a_whole_path_despite_load_loss_and_a_crash() {
    let network = "network: { loss: 0.1, duplicate: 0.05, reorder: 0.05 }";
    let places = "places: { n1: 'jakarta', n2: 'singapore', n3: 'singapore', c1: 'jakarta' }";
    for (lab, own) in [("raft", "servers: 3"), ("paxos", "log: true"), ("pbft", "servers: 4")] {
        let session = played(&format!(
            "{{ lockstep: 1, lab: '{lab}', until: '6s',
                config: {{ {own}, clients: 3, load: {{ every: '40ms' }}, {network}, {places} }},
                choices: [{{ at: '2s', crash: 'n1' }}] }}"
        ));
        let (mut writes, mut waits) = (0, 0);
        for asked in session.operations() {
            let write = WritePath::of(&session, asked.client, asked.invoked_us);
            let is_write = !matches!(asked.operation, Operation::Get(_));
            assert_eq!(write.is_some(), is_write && asked.outcome == OutcomeView::Ok, "{asked:?}");
            let Some(write) = write else { continue };
            assert_whole(&write);
            writes += 1;
            waits += write.legs.iter().filter(|leg| leg.kind == LegKind::Wait).count();
        }
        assert!(writes >= 10 && waits > 0, "{lab}: {writes} writes, {waits} waits");
    }
}

#[test]
fn leader_costs_are_measured_in_each_protocol_whatever_its_timeouts() {
    let places = "places: { n1: 'jakarta', n2: 'singapore', n3: 'virginia', c1: 'jakarta' }";
    let costs_ms = |lab: &str, config: &str| {
        let file = format!("{{ lockstep: 1, lab: '{lab}', config: {{ {config}, {LOCAL} }} }}");
        let costs = leader_costs(&Scenario::from_json(&file).unwrap().config, 1, CLIENT);
        let total_ms = |write: Option<WritePath>| write.expect(lab).breakdown().total_us() / 1_000;
        costs.into_iter().map(|cost| total_ms(cost.write)).collect::<Vec<_>>()
    };
    for (lab, own) in [("raft", "bugs: ['waits_for_all']"), ("paxos", "log: true")] {
        let costs = costs_ms(lab, &format!("servers: 3, clients: 1, {own}, {places}"));
        for (cost, trips) in costs.iter().zip([18, 34, 482]) {
            assert!((trips..=trips * 11 / 10 + 4).contains(cost), "{lab}: {costs:?}");
        }
    }
    let far_backup = places.replace("n3:", "n3: 'jakarta', n4:");
    let costs = costs_ms("pbft", &format!("servers: 4, clients: 1, {far_backup}"));
    assert!(costs[..3].iter().all(|cost| *cost < 60) && costs[3] > 245, "{costs:?}");
}

#[test]
fn a_lab_without_the_store_has_no_writes_to_measure() {
    for lab in [Lab::Locks, Lab::Cache, Lab::System] {
        let config = dealt(&LabConfig::default_of(lab), &CITIES);
        assert_eq!(leader_costs(&config, 1, CLIENT), []);
        assert_eq!(WritePath::latest(&Session::open(&config, 1, Vec::new()), None), None);
    }
    assert_eq!(leader_costs(&LabConfig::default(), 1, NodeName::Client(2)), []);
}

mod long {
    use super::*;

    #[test]
    fn a_write_takes_within_a_fifth_of_its_round_trips_and_syncs() {
        let mut worst_permille = 0;
        for seed in 0..sample::runs(100) {
            let (rng, servers) = (RandomStream::new(seed), 3 + 2 * (seed % 3));
            let city = |node| CITIES[usize::try_from(rng.between(node, 0, 0, 6)).unwrap()];
            let places: String =
                (1..=servers).map(|it| format!("n{it}: '{}', ", city(it))).collect();
            let session = played(&format!(
                "{{ lockstep: 1, lab: 'raft', seed: {seed}, until: '2s', config: {{
                    servers: {servers}, election_timeout: ['1s', '2s'], heartbeat: '100ms', {LOCAL},
                    disk: {{ sync: ['1.1ms', '1.4ms'] }}, places: {{ {places} c1: '{}' }} }},
                   choices: [{{ at: 0, timeout: 'n1' }},
                    {{ at: '1s', client: 'c1', put: ['x', '1'] }}] }}",
                city(0),
            ));
            let asked = &session.operations()[0];
            let latency_us = asked.completed_us.unwrap() - asked.invoked_us;
            let write = WritePath::latest(&session, None).unwrap();
            assert_whole(&write);
            assert_eq!(
                (write.leader, write.breakdown().total_us()),
                (NodeName::Server(1), latency_us)
            );
            let costs = leader_costs(session.config(), seed, CLIENT);
            assert_eq!(costs.len() as u64, servers);
            for write in costs.into_iter().map(|cost| cost.write.unwrap()).chain([write]) {
                assert_whole(&write);
                let expected_us = expected_us(session.config(), write.leader);
                let permille =
                    write.breakdown().total_us().abs_diff(expected_us) * 1_000 / expected_us;
                assert!(permille <= 200, "seed {seed}: {expected_us} us expected of {write:#?}");
                worst_permille = worst_permille.max(permille);
            }
        }
        println!("greatest deviation: {worst_permille} per mille");
    }
}
