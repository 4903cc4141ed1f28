//! Published curves of failure detectors, drawn again by the detectors here.

use lockstep_detectors::checks::DetectorMonitor;
use lockstep_detectors::config::DetectorConfig;
use lockstep_detectors::ext::*;
use lockstep_detectors::protocol::bug::Bug;
use lockstep_detectors::protocol::message::Group;
use lockstep_detectors::protocol::node::Node;
use lockstep_detectors::protocol::opinion::Detector;
use lockstep_framework::lab::LabConfig;
use lockstep_framework::registry::AnyConfig;
use lockstep_kernel::choice::Choice;
use lockstep_kernel::network::{LinkSettings, Transport};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::random::Probability;
use lockstep_kernel::run::Goal;
use lockstep_kernel::time::{MILLISECOND_US, Moment, SECOND_US};

const HOUR_US: u64 = 3_600 * SECOND_US;

/// After how many periods some node first pings one that has crashed, on average, in thousandths:
/// SWIM's figure 3a, where each draws its target anew in each period.
#[must_use]
pub fn first_detection(nodes: u8, runs: u64) -> u64 {
    let mut own = DetectorConfig { nodes, bugs: vec![Bug::RandomTarget], ..Default::default() };
    own.features.heartbeats = false;
    let period_us = own.features.period_us;
    let config = LabConfig { own: AnyConfig::from(own), ..LabConfig::of_detectors() };
    let crashed = NodeId(0);
    let periods = (0..runs).map(|seed| {
        let mut run = config.begin(seed, false);
        let begin_us = 5 * period_us;
        while run.step(&[], Goal::Moment(Moment::after(begin_us))).is_some() {}
        run.settle(Goal::Moment(Moment::after(begin_us)));
        // Whoever pings it from now on has no answer.
        let probes = |node: &Node| node.group(Group::Swim).probes();
        let nodes = |world: &lockstep_kernel::world::World<_>| -> Vec<u32> {
            let own = world.nodes().iter();
            own.filter_map(
                |seat: &lockstep_kernel::world::Node<lockstep_framework::raft::ClusterNode<_>>| {
                    seat.process.own::<Node>().map(probes)
                },
            )
            .collect()
        };
        let before = nodes(&run.world);
        run.world.apply(&Choice::Crash(crashed));
        loop {
            run.step(&[], Goal::Steps(u64::MAX)).expect("nodes ping for ever");
            let hit = run.world.nodes().iter().zip(&before).skip(1).any(|(seat, before)| {
                let group = seat.process.own::<Node>().map(|node| node.group(Group::Swim));
                group.is_some_and(|group| {
                    let target = group.probe().map(|probe| probe.target);
                    group.probes() > *before && target == Some(crashed)
                })
            });
            if hit {
                return (run.world.now_us() - begin_us) / period_us + 1;
            }
        }
    });
    periods.sum::<u64>() * 1_000 / runs
}

/// A network that loses so many of a thousand messages, with a heartbeat every 100 ms that takes 5
/// to 15 ms; and how often one node takes the other for failed within an hour, by one detector.
fn mistakes(seed: u64, per_mille: u64, by: Detector, set: impl FnOnce(&mut DetectorConfig)) -> u64 {
    let mut own = DetectorConfig { nodes: 2, ..Default::default() };
    own.features.swim = false;
    set(&mut own);
    let loss = Probability::from_parts((per_mille << 32) / 1_000).unwrap_or_default();
    let (delay_min_us, delay_max_us) = (5 * MILLISECOND_US, 15 * MILLISECOND_US);
    let config = LabConfig {
        own: AnyConfig::from(own),
        transport: Transport::Datagrams,
        network: LinkSettings { delay_min_us, delay_max_us, loss, ..LinkSettings::default() },
        ..LabConfig::of_detectors()
    };
    let mut run = config.begin(seed, false);
    while run.step(&[], Goal::Moment(Moment::after(HOUR_US))).is_some() {}
    let monitor = run.monitor.own_as::<DetectorMonitor>().expect("it watches this lab");
    // Each of the two watches the other.
    monitor.record(by).0 / 2
}

/// How long it takes on average from one mistake to the next, in milliseconds, if a crash is to be
/// found out within so long: Chen's trade-off, with a tenth of all heartbeats lost. Measured
/// over so many hours.
#[must_use]
pub fn between_mistakes_ms(bound_ms: u64, hours: u64) -> u64 {
    // The last heartbeat before a crash takes up to 15 ms.
    let timeout_us = (bound_ms - 15) * MILLISECOND_US;
    let within =
        |seed| mistakes(seed, 100, Detector::Timeout, |own| own.features.timeout_us = timeout_us);
    hours * 3_600_000 / (1..=hours).map(within).sum::<u64>().max(1)
}

/// How often an hour φ of the paper is wrong, with a threshold of 8 and a long memory, if so many
/// of a thousand heartbeats are lost: on a worse link it learns to expect losses.
#[must_use]
pub fn mistakes_by_loss(per_mille: u64) -> u64 {
    mistakes(1, per_mille, Detector::Phi, |own| own.features.window = 1_000)
}
