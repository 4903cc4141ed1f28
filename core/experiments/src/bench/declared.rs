//! The workload of every declared lab.

use lockstep_framework::lab::LabConfig;
use lockstep_framework::lab::declared::Manifest;
use lockstep_framework::lab::faults::Rng;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::raft::ClusterNode;
use lockstep_kernel::monitor::Monitor;
use lockstep_kernel::run::{Goal, Run};
use lockstep_kernel::world::World;

/// Returns a lab's configuration. Clients of the key-value store are as busy as in Raft's workload.
pub(super) fn config(manifest: &Manifest) -> LabConfig {
    let mut config = manifest.lab.schema().default_config();
    (manifest.workload)(&mut config);
    manifest.clamp(&mut config);
    if config.asks_store() {
        let raft = super::config();
        (config.clients, config.load_us) = (raft.clients, raft.load_us);
        manifest.clamp(&mut config);
    }
    config
}

/// Takes `steps` steps. Whenever the run comes to rest, it gets a random request.
pub(super) fn keep_busy<M: Monitor<ClusterNode<AnyStateMachine>>>(
    mut run: Run<ClusterNode<AnyStateMachine>, M>,
    manifest: &Manifest,
    config: &LabConfig,
    steps: u64,
) -> World<ClusterNode<AnyStateMachine>> {
    let (mut rng, mut choices) = (Rng::new(1), Vec::new());
    while run.step(&choices, Goal::Steps(steps)).is_some() {}
    while run.world.steps() < steps
        && run.applied() == choices.len()
        && let Some(request) = manifest.random_request(config, &mut rng)
    {
        choices.push((run.world.moment(), request));
        while run.step(&choices, Goal::Steps(steps)).is_some() {}
    }
    run.world
}
