//! The work that is timed where two revisions are compared, natively and in WebAssembly.

use lockstep_core::bench;
use lockstep_core::lab::Lab;
use lockstep_core::lab::faults::{RandomOptions, draw};
use lockstep_core::raft::setting::SettingValues;
use lockstep_core::scenario::Scenario;
use lockstep_core::sim::run::Goal;

/// The workload of each lab, the same as `bench::workload` says.
const WORKLOADS: [(&str, &str); 6] = [
    ("raft", include_str!("../workloads/raft.json")),
    ("locks", include_str!("../workloads/locks.json")),
    ("cache", include_str!("../workloads/cache.json")),
    ("queue", include_str!("../workloads/queue.json")),
    ("detectors", include_str!("../workloads/detectors.json")),
    ("system", include_str!("../workloads/system.json")),
];

/// What a piece of work came to.
pub(crate) struct Done {
    /// How many steps the runs took, or how many states the search found.
    steps: u64,
    /// The same for the same work, if the engine is the same.
    digest: u64,
}

impl std::fmt::Display for Done {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(formatter, "{} {:016x}", self.steps, self.digest)
    }
}

/// Does a piece of work so many times. Nothing if this revision cannot: it has no such lab.
///
/// - `steps LAB`: takes steps of the lab's workload, with all checks;
/// - `random LAB`: draws random runs of the lab and judges them;
/// - `commits`: has five servers of Raft commit commands, with all checks;
/// - `states`: goes through every interleaving of a small cache.
pub(crate) fn work(what: &str, times: u32) -> Option<Done> {
    let (kind, lab) = what.split_once(' ').unwrap_or((what, ""));
    match kind {
        "steps" => steps(lab, times),
        "random" => random(lab, times),
        "commits" => {
            let world = bench::commits(times.into(), SettingValues::default(), true);
            Some(Done { steps: world.steps(), digest: world.digest().value() })
        }
        "states" => {
            let mut all = Done { steps: 0, digest: 0 };
            for _ in 0..times {
                let (_, model) = bench::caches::small_caches().into_iter().next()?;
                let found = bench::caches::every_interleaving(&model);
                all.steps += u64::from(found.states);
                all.digest = found.states.into();
            }
            Some(all)
        }
        _ => None,
    }
}

fn steps(lab: &str, steps: u32) -> Option<Done> {
    let (_, workload) = WORKLOADS.into_iter().find(|(name, _)| *name == lab)?;
    // A revision that does not know the lab refuses the file.
    let scenario = Scenario::from_json(workload).ok()?;
    let mut run = scenario.config.begin(scenario.seed, false);
    while run.step(&[], Goal::Steps(steps.into())).is_some() {}
    Some(Done { steps: run.world.steps(), digest: run.world.digest().value() })
}

fn random(lab: &str, runs: u32) -> Option<Done> {
    let demand = RandomOptions { lab: Lab::named(lab)?, ..RandomOptions::default() };
    let mut all = Done { steps: 0, digest: 0 };
    for seed in 0..runs.into() {
        let drawn = draw(seed, demand);
        std::hint::black_box(drawn.violation());
        all.steps += drawn.run.world.steps();
        all.digest ^= drawn.run.world.digest().value();
    }
    Some(all)
}
