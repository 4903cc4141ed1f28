//! Advice on generated scenarios with places, slow disks and pauses. This prints the figure of
//! `docs/figures.md`:
//!
//! ```text
//! LOCKSTEP_ALL=1 cargo test --test core tuning::generated -- --nocapture
//! ```

#![allow(clippy::print_stdout, reason = "the figure is worth reading")]

use std::thread;

use lockstep_core::scenario::Scenario;
use lockstep_core::sim::random::RandomStream;
use lockstep_core::tuning::DEFAULT_STEPS;
use lockstep_test_kit::sample::is_long_sample;

use super::{advised, oracle, search};

const PLACES: [&str; 5] = ["jakarta", "singapore", "tokyo", "amsterdam", "virginia"];
const TIMEOUTS: [&str; 4] = [
    "like: 'etcd'",
    "election_timeout: ['150ms', '300ms']",
    "election_timeout: ['500ms', '1s'], heartbeat: '100ms', features: { pre_vote: true }",
    "election_timeout: ['1s', '2s'], heartbeat: '100ms'",
];

/// Returns the file of a scenario of 20 s under load, with two to five faults.
fn file(seed: u64) -> String {
    let (rng, mut count) = (RandomStream::new(seed), 0);
    let mut below = |limit: usize| {
        count += 1;
        usize::try_from(rng.between(count, 0, 0, limit as u64 - 1)).unwrap()
    };
    let (servers, timeouts, reach) = (3 + 2 * below(2), TIMEOUTS[below(4)], 1 + below(5));
    let places: Vec<_> = (0..servers).map(|_| PLACES[below(reach)]).collect();
    let mut choices = Vec::new();
    for slot in 0..2 + below(4) {
        let (start_ms, server) = (2_500 + 3_000 * slot + below(500), below(servers));
        let (node, place, sync_ms) =
            (format!("'n{}'", server + 1), places[server], 20 + below(200));
        let normal = format!("disk: {node}, sync: 'normal'");
        let (start, end) = match below(6) {
            0 | 1 => (format!("pause: {node}"), format!("resume: {node}")),
            2 | 3 => (format!("disk: {node}, sync: '{sync_ms}ms'"), normal),
            4 => (format!("disk: {node}, sync: 'hung'"), normal),
            _ => (format!("power_off: '{place}'"), format!("power_on: '{place}'")),
        };
        let end_ms = start_ms + 100 + below(2_000);
        choices.push(format!("{{ at: '{start_ms}ms', {start} }}, {{ at: '{end_ms}ms', {end} }}"));
    }
    let places: Vec<_> = (1..).zip(places).map(|(node, it)| format!("n{node}: '{it}'")).collect();
    let (places, choices) = (places.join(", "), choices.join(", "));
    let config = format!("{timeouts}, servers: {servers}, places: {{ {places} }}");
    format!(
        "{{ lockstep: 1, lab: 'raft', until: '20s', choices: [{choices}], \
         config: {{ {config}, load: {{ every: '300ms' }} }} }}"
    )
}

/// The advice for one scenario.
#[derive(Clone)]
struct Advice {
    is_recommended: bool,
    has_trade_off: bool,
    /// The harm that the recommendation does, with the scenario's file.
    harm: Option<String>,
}

fn judge(seed: u64, steps: u64) -> Advice {
    let own = Scenario::from_json(&file(seed)).unwrap();
    let report = search(&own, steps);
    let harm = advised(&own, &report).and_then(|advised| {
        let mut harms = oracle::harms(&own, &advised);
        harms.extend((!oracle::every_majority_commits(&advised)).then_some("a stuck majority"));
        (!harms.is_empty()).then(|| format!("{harms:?}: {}", file(seed)))
    });
    let is_recommended = report.recommended().is_some();
    Advice { is_recommended, has_trade_off: report.trade_off.is_some(), harm }
}

mod long {
    use super::*;

    /// Row `tuning::generated` of `measurements`: For 31 of 100 generated scenarios, the search for
    /// better settings finds only a trade-off.
    #[test]
    fn no_recommendation_does_worse_than_the_users_own_setting() {
        let (count, steps) = if is_long_sample() { (100, DEFAULT_STEPS) } else { (2, 1) };
        // Two threads take turns, because the long sample takes minutes.
        let judge_from =
            |first: u64| (first..count).step_by(2).map(|seed| judge(seed, steps)).collect();
        let mut results = thread::scope(|scope| {
            let odd = scope.spawn(|| judge_from(1));
            let even: Vec<Advice> = judge_from(0);
            [even, odd.join().unwrap()].concat()
        });
        // A short sample goes on until it has a recommendation to judge.
        for seed in count..8 {
            if results.iter().any(|it| it.is_recommended) {
                break;
            }
            results.push(judge(seed, steps));
        }
        let count = results.len();
        let recommended = results.iter().filter(|it| it.is_recommended).count();
        let trade_offs = results.iter().filter(|it| it.has_trade_off && !it.is_recommended).count();
        let harmed: Vec<_> = results.iter().filter_map(|it| it.harm.as_ref()).collect();
        println!("of {count}: {recommended} recommendations, {trade_offs} trade-offs only");
        assert!(harmed.is_empty(), "{harmed:#?}");
        assert!(recommended > 0, "withholding all advice is no cure");
    }
}
