//! The preset "like etcd" behaves as `docs/etcd.md` says. The tests print the figures of its table:
//!
//! ```text
//! cargo test --test all etcd:: -- --nocapture
//! ```

#![allow(clippy::print_stdout, reason = "the figures are worth reading")]

use lockstep_core::lab::{Choice, LabConfig, Node};
use lockstep_core::raft::server::Server;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::world::World;

const SEEDS: u64 = 200;
const SERVERS: [NodeId; 3] = [NodeId(0), NodeId(1), NodeId(2)];

fn config(fields: &str) -> LabConfig {
    let text = format!("{{ lockstep: 1, lab: 'raft', config: {{ {fields} }} }}");
    Scenario::from_json(&text).unwrap_or_else(|problem| panic!("{problem}")).config
}

/// A cluster with the preset, under five operations a second.
struct Cluster {
    world: World<Node>,
    /// The leader before the fault, and its term.
    leader: NodeId,
    term: u64,
    followers: [NodeId; 2],
}

impl Cluster {
    /// Returns one cluster for each seed, after five seconds without faults.
    fn each(has_pre_vote: bool) -> impl Iterator<Item = Self> {
        let load = "load: { every: '200ms' }";
        let config =
            config(&format!("like: 'etcd', {load}, features: {{ pre_vote: {has_pre_vote} }}"));
        (1..=SEEDS).map(move |seed| {
            let world = config.begin(seed, false).world;
            let mut cluster = Self { world, leader: NodeId(0), term: 0, followers: [NodeId(0); 2] };
            cluster.wait(5_000);
            (cluster.leader, cluster.term) = cluster.office().expect("a leader is elected");
            cluster.followers = [1, 2].map(|step| NodeId((cluster.leader.0 + step) % 3));
            cluster
        })
    }

    /// Returns the running leader with the highest term, and that term.
    fn office(&self) -> Option<(NodeId, u64)> {
        let leaders = SERVERS.into_iter().filter(|id| self.leads(*id));
        leaders.map(|id| (id, self.server(id).current_term())).max_by_key(|(_, term)| *term)
    }

    fn server(&self, id: NodeId) -> &Server<lockstep_core::lab::machine::AnyStateMachine> {
        self.world.node(id).process.server().expect("it is a server")
    }

    fn leads(&self, id: NodeId) -> bool {
        self.world.node(id).runs() && self.server(id).is_leader()
    }

    fn is_unchanged(&self) -> bool {
        self.office() == Some((self.leader, self.term))
    }

    fn wait(&mut self, time_ms: u64) {
        let until_us = self.world.now_us() + time_ms * 1_000;
        while self.world.next_time_us().is_some_and(|next_us| next_us < until_us) {
            self.world.step();
        }
        self.world.idle_until(until_us);
    }

    /// Runs until `is_reached` holds. Returns the time that this took, in milliseconds.
    fn until(&mut self, is_reached: impl Fn(&Self) -> bool) -> u64 {
        let from_us = self.world.now_us();
        while !is_reached(self) {
            assert!(self.world.step().is_some() && self.world.now_us() < from_us + 30_000_000);
        }
        (self.world.now_us() - from_us) / 1_000
    }

    fn isolate(&mut self, node: NodeId) {
        let others = SERVERS.into_iter().filter(|other| *other != node).collect();
        self.world.apply(&Choice::Partition(vec![vec![node], others]));
    }
}

/// Prints and returns the least value, the 10th, 50th and 90th percentiles, and the greatest value.
fn spread(what: &str, mut values: Vec<u64>) -> [u64; 5] {
    values.sort_unstable();
    let spread = [0, 10, 50, 90, 100].map(|percent| values[(values.len() - 1) * percent / 100]);
    println!("{what}: min, p10, median, p90, max = {spread:?}");
    spread
}

#[test]
fn other_fields_override_the_preset_in_any_order() {
    let written_out = config(
        "servers: 5, election_timeout: ['1s', '2s'], heartbeat: '100ms',
         network: { delay: ['0.5ms', '5ms'], transport: 'streams', loss: 0.1 },
         features: { check_quorum: true, blank_entry: true, reads: 'read_index', pipeline: 8 }",
    );
    let others = "servers: 5, features: { pre_vote: false }, network: { loss: 0.1 }";
    assert_eq!(config(&format!("like: 'etcd', {others}")), written_out);
    assert_eq!(config(&format!("{others}, like: 'etcd'")), written_out);
}

#[test]
fn another_lab_refuses_the_preset() {
    let problem = Scenario::from_json("{ lockstep: 1, lab: 'cache', config: { like: 'etcd' } }");
    let problem = problem.expect_err("a cache is not like etcd").to_string();
    assert!(problem.contains("config.like: must be something that this lab has"), "{problem}");
}

#[test]
fn a_killed_leader_is_replaced_as_soon_as_in_etcd() {
    // The medians of the real etcd, in milliseconds.
    for (has_pre_vote, etcd_ms) in [(true, 1_270), (false, 1_230)] {
        let (mut times_ms, mut second_terms) = (Vec::new(), 0);
        for mut cluster in Cluster::each(has_pre_vote) {
            cluster.world.apply(&Choice::Crash(cluster.leader));
            times_ms.push(cluster.until(|it| it.office().is_some()));
            second_terms += u64::from(cluster.office().unwrap().1 > cluster.term + 1);
        }
        let what =
            format!("pre-vote {has_pre_vote}, {second_terms} second terms, new leader in ms");
        let [_, p10_ms, median_ms, p90_ms, _] = spread(&what, times_ms);
        assert!(median_ms.abs_diff(etcd_ms) <= 80, "{median_ms}");
        assert!(p10_ms.abs_diff(1_030) <= 80 && p90_ms.abs_diff(1_670) <= 120, "{p10_ms} {p90_ms}");
        assert!(second_terms <= SEEDS / 20, "{second_terms}");
    }
}

#[test]
fn a_follower_that_was_cut_off_unseats_the_leader_only_without_pre_vote() {
    for (is_isolated, cut_ms) in [(true, 6_000), (false, 10_000)] {
        for has_pre_vote in [true, false] {
            let (mut terms, mut outages_ms) = (Vec::new(), Vec::new());
            for mut cluster in Cluster::each(has_pre_vote) {
                let (from, to) = (cluster.leader, cluster.followers[0]);
                match is_isolated {
                    true => cluster.isolate(to),
                    false => drop(cluster.world.apply(&Choice::Cut { from, to, both_ways: true })),
                }
                cluster.wait(cut_ms);
                assert!(cluster.is_unchanged(), "nothing happens during the cut");
                cluster.world.apply(&Choice::HealAll);
                if has_pre_vote {
                    cluster.wait(3_000);
                    assert!(cluster.is_unchanged());
                } else {
                    cluster.until(|it| it.office().is_none());
                    outages_ms.push(cluster.until(|it| it.office().is_some()));
                    terms.push(cluster.office().unwrap().1 - cluster.term);
                }
            }
            if !has_pre_vote {
                assert!(spread(&format!("cut for {cut_ms} ms, terms added"), terms)[0] >= 4);
                spread(&format!("cut for {cut_ms} ms, then no leader for ms"), outages_ms);
            }
        }
    }
}

#[test]
fn a_leader_that_is_cut_off_steps_down_after_the_longest_timeout() {
    let (mut times_ms, mut overlaps_ms) = (Vec::new(), Vec::new());
    for mut cluster in Cluster::each(true) {
        cluster.isolate(cluster.leader);
        let first_ms = cluster.until(|it| !it.is_unchanged());
        let overlap_ms = cluster.until(|it| !it.leads(it.leader));
        times_ms.push(first_ms + overlap_ms);
        overlaps_ms.extend(Some(overlap_ms).filter(|time_ms| *time_ms > 0));
    }
    let [least_ms, .., most_ms] = spread("steps down after ms", times_ms);
    assert!(least_ms >= 1_850 && most_ms <= 2_150, "{least_ms} {most_ms}");
    spread(&format!("two leaders in {} runs, for ms", overlaps_ms.len()), overlaps_ms);
}

#[test]
fn a_paused_leader_follows_its_successor_when_it_wakes() {
    let mut next_terms = 0;
    for mut cluster in Cluster::each(true) {
        cluster.world.apply(&Choice::Pause(cluster.leader));
        cluster.wait(4_000);
        cluster.world.apply(&Choice::Resume(cluster.leader));
        cluster.wait(200);
        assert!(!cluster.leads(cluster.leader));
        next_terms += u64::from(cluster.office().is_some_and(|(_, term)| term == cluster.term + 1));
    }
    println!("paused leader: the next term in {next_terms} runs");
    assert!(next_terms >= SEEDS * 19 / 20, "{next_terms}");
}

#[test]
fn a_restarted_server_helps_to_elect_only_after_a_timeout() {
    let times_ms = Cluster::each(true).map(|mut cluster| {
        cluster.world.apply(&Choice::Crash(cluster.leader));
        cluster.world.apply(&Choice::Crash(cluster.followers[0]));
        cluster.wait(4_000);
        cluster.world.apply(&Choice::Restart(cluster.followers[0]));
        cluster.until(|it| it.office().is_some())
    });
    assert!(spread("one of two returns, leader after ms", times_ms.collect())[0] >= 1_000);
}
