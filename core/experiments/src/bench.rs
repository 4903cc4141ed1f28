//! The work that the benchmarks measure, without a clock: the command line times it natively, a
//! script in Node times it in WebAssembly.
//!
//! The workload is the Raft lab as people run it, under load: five servers, two clients that ask
//! again a few milliseconds after each answer, the default network and disk, checks on, the digest
//! on, no events collected. Beside it stands [`commits`], which counts what a cluster achieves and
//! not what the kernel does, so that it can be measured against another implementation of Raft.
//! What the lock table does by itself is in [`locks`], what the cache does in [`caches`],
//! and what the queue does in [`queues`]. [`elections`] measures simulated time: how long a cluster
//! is without a leader.

pub mod caches;
mod declared;
pub mod detectors;
pub mod elections;
pub mod locks;
pub mod queues;

use lockstep_framework::lab::config::MAX_CLIENTS;
use lockstep_framework::lab::machine::AnyStateMachine;
use lockstep_framework::lab::unwatched::unwatched;
use lockstep_framework::lab::{Lab, LabConfig, Session};
use lockstep_framework::raft::ClusterNode;
use lockstep_framework::raft::setting::SettingValues;
use lockstep_framework::raft::store::{Operation, Text};
use lockstep_kernel::choice::Choice;
use lockstep_kernel::monitor::Monitor;
use lockstep_kernel::network::LinkSettings;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::mix;
use lockstep_kernel::run::{Goal, Run};
use lockstep_kernel::world::{Node, World};
use lockstep_system::ext::*;

/// How long the run is that seeking is measured in, in steps.
pub const LONG_RUN_STEPS: u64 = 1_000_000;

/// How many operations are given to a client of [`commits`] at once, and how few it may have left.
const FEW_WAITING: usize = 400;

/// The configuration of the workload.
#[must_use]
pub fn config() -> LabConfig {
    LabConfig { clients: 2, load_us: Some(5_000), ..LabConfig::default() }
}

/// The same with everything on that Raft can be set to.
#[must_use]
pub fn full_config() -> LabConfig {
    LabConfig { features: SettingValues::full(), ..config() }
}

/// The workload of each lab: as people run it, with everybody busy. The two generals have nothing
/// to do but to agree.
#[must_use]
pub fn workload(lab: Lab) -> LabConfig {
    match lab {
        Lab::Raft => config(),
        Lab::Cache => caches::config(),
        Lab::Queue => queues::config(),
        Lab::System => LabConfig::of_busy_system(),
        Lab::Generals => lab.schema().default_config(),
        _ if let Some(manifest) = lab.manifest() => declared::config(manifest),
        _ => LabConfig { load_us: Some(5_000), ..lab.schema().default_config() },
    }
}

/// Takes so many steps of a lab's workload, with all checks or with none. It takes fewer if nothing
/// is left to happen.
#[must_use]
pub fn steps(lab: Lab, steps: u64, checks: bool) -> World<ClusterNode<AnyStateMachine>> {
    let config = workload(lab);
    let run = config.begin(1, false);
    match (lab.manifest(), checks) {
        (None, true) => stepped(run, steps),
        (None, false) => stepped(unwatched(run), steps),
        (Some(manifest), true) => declared::keep_busy(run, manifest, &config, steps),
        (Some(manifest), false) => declared::keep_busy(unwatched(run), manifest, &config, steps),
    }
}

/// Takes so many steps of the workload, with all checks, and returns the digest.
#[must_use]
pub fn steps_with_checks(steps: u64) -> u64 {
    take_steps(config().begin(1, false), steps)
}

/// The same with everything on.
#[must_use]
pub fn full_steps_with_checks(steps: u64) -> u64 {
    take_steps(full_config().begin(1, false), steps)
}

/// The same without checks.
#[must_use]
pub fn steps_without_checks(steps: u64) -> u64 {
    take_steps(unwatched(config().begin(1, false)), steps)
}

fn take_steps<M: Monitor<ClusterNode<AnyStateMachine>>>(
    run: Run<ClusterNode<AnyStateMachine>, M>,
    steps: u64,
) -> u64 {
    stepped(run, steps).digest().value()
}

fn stepped<M: Monitor<ClusterNode<AnyStateMachine>>>(
    mut run: Run<ClusterNode<AnyStateMachine>, M>,
    steps: u64,
) -> World<ClusterNode<AnyStateMachine>> {
    while run.step(&[], Goal::Steps(steps)).is_some() {}
    run.world
}

/// A cluster whose commits are counted: one entry a message, messages in order, quick disks. How
/// quick makes no difference to what a commit costs, but that fewer heartbeats fall to it.
#[must_use]
pub fn commit_config(features: SettingValues) -> LabConfig {
    LabConfig {
        clients: MAX_CLIENTS,
        max_entries: 1,
        network: LinkSettings { delay_min_us: 100, delay_max_us: 100, ..LinkSettings::default() },
        sync_min_us: 10,
        sync_max_us: 20,
        features,
        ..LabConfig::default()
    }
}

/// Has every server of [`commit_config`] apply so many commands of eight bytes, asked for by
/// clients each of which asks again as soon as it is answered. Returns the world: the steps that
/// it took, and what need not be thrown away while a clock is running.
#[must_use]
pub fn commits(
    commands: u64,
    features: SettingValues,
    checks: bool,
) -> World<ClusterNode<AnyStateMachine>> {
    let run = commit_config(features).begin(1, false);
    if checks { take_commits(run, commands) } else { take_commits(unwatched(run), commands) }
}

fn take_commits<M: Monitor<ClusterNode<AnyStateMachine>>>(
    mut run: Run<ClusterNode<AnyStateMachine>, M>,
    commands: u64,
) -> World<ClusterNode<AnyStateMachine>> {
    let mut asked = 0;
    let is_done = |node: &Node<ClusterNode<AnyStateMachine>>| {
        node.process.server().is_none_or(|server| server.last_applied() >= commands)
    };
    while !run.world.nodes().iter().all(is_done) {
        ask(&mut run, &mut asked);
        let goal = Goal::Steps(run.world.steps() + FEW_WAITING as u64);
        while run.step(&[], goal).is_some() {}
    }
    run.world
}

/// Gives something to do to each client that has little left.
fn ask<M: Monitor<ClusterNode<AnyStateMachine>>>(
    run: &mut Run<ClusterNode<AnyStateMachine>, M>,
    asked: &mut u64,
) {
    let nodes = (0..).map(NodeId).zip(run.world.nodes());
    let has_little = |node: &Node<ClusterNode<AnyStateMachine>>| {
        node.process.client().is_some_and(|client| client.waiting() < FEW_WAITING)
    };
    let idle: Vec<NodeId> = nodes.filter(|(_, node)| has_little(node)).map(|(id, _)| id).collect();
    // A key of one byte, and a value of seven.
    let key = Text::from("x");
    for node in idle {
        for _ in 0..FEW_WAITING {
            *asked += 1;
            let operation = Operation::Put(key.clone(), seven_digits(*asked));
            let stepped = run.world.apply(&Choice::Operate { node, operation: operation.into() });
            run.monitor.observe(stepped, &run.world);
        }
    }
}

/// A number in seven digits. It is written by hand, because what is measured is what becomes of a
/// command, not how long it takes to make one up.
fn seven_digits(mut number: u64) -> Text {
    let mut digits = [b'0'; 7];
    for digit in digits.iter_mut().rev() {
        *digit += u8::try_from(number % 10).expect("a digit");
        number /= 10;
    }
    std::str::from_utf8(&digits).expect("digits are text").into()
}

/// A session that has seen [`LONG_RUN_STEPS`] steps.
#[must_use]
pub fn long_run() -> Session {
    let mut session = Session::open(&config(), 1, Vec::new());
    session.go(Goal::Steps(LONG_RUN_STEPS));
    session
}

/// Seeks to the `number`th of a fixed list of places all over the long run.
pub fn seek(session: &mut Session, number: u64) {
    session.go(Goal::Steps(mix(number) % LONG_RUN_STEPS));
}
