//! Dissertation §9.2: how often votes split at a fixed latency.
//!
//! Four of five servers are up, their timers start together and have a range of 100 ms, and disks
//! take no time. `--nocapture` shows the measured rates.

#![allow(clippy::print_stdout, reason = "the rates are documented figures")]

use lockstep_core::lab::{Choice, LabConfig};
use lockstep_core::sim::network::LinkSettings;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::{MILLISECOND_US, Moment};

/// The number of elections for each latency. Fewer could not tell 0.06 % from none.
const ELECTIONS: u32 = 30_000;
/// The tolerance, in standard deviations of the binomial distribution. A correct protocol exceeds
/// it with about one set of seeds in a thousand. At 1, 10 and 20 ms, it is ± 0.047, ± 0.42 and
/// ± 0.73 percentage points.
const DEVIATIONS: f64 = 3.3;

/// Tells whether the first term ends without a leader.
fn splits(config: &LabConfig, seed: u64) -> bool {
    let crash = [(Moment::START, Choice::Crash(NodeId(4)))];
    let mut run = config.begin(seed, false);
    loop {
        let stepped = run.step(&crash, Goal::Moment(Moment::after(u64::MAX / 2)));
        let node = stepped.and_then(|stepped| stepped.node).expect("timers keep running");
        let server = run.world.node(node).process.server().expect("there are only servers");
        if server.is_leader() || server.current_term() > 1 {
            return server.current_term() > 1;
        }
    }
}

fn assert_split_percent(latency_ms: u64, published_percent: f64) {
    let delay_us = latency_ms * MILLISECOND_US;
    let config = LabConfig {
        clients: 0,
        election_min_us: 200 * MILLISECOND_US,
        election_max_us: 300 * MILLISECOND_US,
        network: LinkSettings {
            delay_min_us: delay_us,
            delay_max_us: delay_us,
            ..LinkSettings::default()
        },
        sync_min_us: 0,
        sync_max_us: 0,
        ..LabConfig::default()
    };
    let split: u32 = (0..ELECTIONS).map(|seed| u32::from(splits(&config, seed.into()))).sum();
    let (rate, published) = (f64::from(split) / f64::from(ELECTIONS), published_percent / 100.0);
    let tolerance = DEVIATIONS * (published * (1.0 - published) / f64::from(ELECTIONS)).sqrt();
    println!("{latency_ms} ms: {:.3} % split, tolerance {:.3}", 100.0 * rate, 100.0 * tolerance);
    assert!((rate - published).abs() <= tolerance, "{split} of {ELECTIONS}");
}

mod long {
    use super::*;

    #[test]
    fn votes_hardly_ever_split_at_1_ms() {
        assert_split_percent(1, 0.06);
    }

    #[test]
    fn one_vote_in_twenty_splits_at_10_ms() {
        assert_split_percent(10, 5.2);
    }

    #[test]
    fn nearly_one_vote_in_five_splits_at_20_ms() {
        assert_split_percent(20, 18.1);
    }
}
