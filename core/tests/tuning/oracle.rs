//! An independent judge of advice. It reads only terms and the clients' records, on its own seeds.

use std::ops::Range;

use lockstep_core::lab::Choice;
use lockstep_core::raft::client::Outcome;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

const SEEDS: Range<u64> = 1_000..1_048;
const HARMS: [&str; 3] = ["more elections", "more timed-out requests", "fewer answers"];

/// Runs a scenario, and returns a cost for each of [`HARMS`].
fn costs(scenario: &Scenario, seed: u64) -> [f64; 3] {
    let mut run = scenario.config.begin(seed, false);
    while run.step(&scenario.choices, Goal::Moment(Moment::after(scenario.until_us))).is_some() {}
    let processes = || run.world.nodes().iter().map(|node| &node.process);
    let term = processes().filter_map(|it| Some(it.server()?.current_term())).max().unwrap();
    let mut costs = [term as f64, 0.0, 0.0];
    for operation in
        processes().filter_map(|it| it.client()).flat_map(|it| it.record().iter_from(0))
    {
        match operation.outcome {
            Outcome::Unknown => costs[1] += 1.0,
            Outcome::Ok(_) => costs[2] -= 1.0,
            Outcome::Pending => {}
        }
    }
    costs
}

/// Lists the ways in which `advised` does worse than `own` by more than three standard errors.
pub(super) fn harms(own: &Scenario, advised: &Scenario) -> Vec<&'static str> {
    let pairs: Vec<_> = SEEDS.map(|seed| (costs(own, seed), costs(advised, seed))).collect();
    let count = pairs.len() as f64;
    let is_worse = |index: &usize| {
        let losses = pairs.iter().map(|(own, advised)| advised[*index] - own[*index]);
        let mean = losses.clone().sum::<f64>() / count;
        let variance = losses.map(|loss| (loss - mean).powi(2)).sum::<f64>() / (count - 1.0);
        mean > 3.0 * (variance / count).sqrt()
    };
    (0..HARMS.len()).filter(is_worse).map(|index| HARMS[index]).collect()
}

/// Tells whether each smallest majority, left alone from the start, commits an entry.
pub(super) fn every_majority_commits(scenario: &Scenario) -> bool {
    let mut config = scenario.config.clone();
    config.features.blank_entry = true;
    let servers = config.servers;
    let commits = |members: u16| {
        let mut world = config.begin(SEEDS.start + u64::from(members), false).world;
        for node in (0..servers).filter(|node| members >> node & 1 == 0) {
            world.apply(&Choice::Crash(NodeId(node)));
        }
        while world.now_us() < 30 * config.election_max_us && world.step().is_some() {
            let mut all = world.nodes().iter().filter_map(|node| node.process.server());
            if all.any(|server| server.commit_index() > 0) {
                return true;
            }
        }
        false
    };
    (0..1_u16 << servers).filter(|it| it.count_ones() == u32::from(servers) / 2 + 1).all(commits)
}
