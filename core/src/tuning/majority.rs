//! The majority that is slowest to elect.
//!
//! A leader's crash leaves the nearest servers to elect, which hides timeouts that are too short
//! for the others. So each setting also starts a run in which only the slowest majority is up.

use crate::lab::{Choice, LabConfig, Node, Timed};
use crate::sim::disk::DiskSpeed;
use crate::sim::history::keep_ascending;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::time::Moment;
use crate::sim::world::World;

/// Returns the voters of the first Raft cluster, at the start of a run.
pub(super) fn voters(world: &World<Node>) -> Option<NodeSet> {
    Some(world.nodes().first()?.process.server()?.configuration().all_voters())
}

/// Tells whether a choice changes the speed of a link or a disk, without stopping it.
pub(super) const fn changes_speed(choice: &Choice) -> bool {
    match choice {
        Choice::Disk { speed, .. } => !matches!(speed, DiskSpeed::Hung),
        Choice::Network(_) | Choice::Link { .. } | Choice::Locate { .. } => true,
        _ => false,
    }
}

/// Returns a script that begins with the links and disks under which a majority is slowest at any
/// time of `choices`, and crashes the other voters.
pub(super) fn script(config: &LabConfig, choices: &[Timed]) -> Vec<Timed> {
    let mut changes: Vec<_> =
        choices.iter().map(|(_, choice)| choice).filter(|it| changes_speed(it)).cloned().collect();
    let mut world = config.begin(0, false).world;
    let voters = voters(&world).unwrap_or(NodeSet::EMPTY);
    let (mut worst, mut applied) = (slowest(&world, voters), 0);
    for (count, change) in (1..).zip(&changes) {
        world.apply(change);
        let now = slowest(&world, voters);
        if now.0 > worst.0 {
            (worst, applied) = (now, count);
        }
    }
    changes.truncate(applied);
    changes.extend(voters.minus(worst.1).iter().map(Choice::Crash));
    let mut script: Vec<_> = changes.into_iter().map(|choice| (Moment::START, choice)).collect();
    keep_ascending(&mut script);
    script
}

/// Returns the majority whose best-placed member waits longest for its votes, with that wait and
/// the sum of all members' waits, which breaks ties.
fn slowest(world: &World<Node>, voters: NodeSet) -> ((u64, u64), NodeSet) {
    let one_way_us = |from: NodeId, to: NodeId| {
        let sync_us = match world.node(from).disk.speed() {
            DiskSpeed::Slow(sync_us) => sync_us,
            DiskSpeed::Normal | DiskSpeed::Hung => world.surroundings().sync_max_us,
        };
        sync_us + world.link(from, to).settings.delay_max_us
    };
    let waits_us = |members: NodeSet| {
        let waits_us = members.iter().filter_map(|candidate| {
            let round_trip_us = |voter| one_way_us(candidate, voter) + one_way_us(voter, candidate);
            members.without(candidate).iter().map(round_trip_us).max()
        });
        (waits_us.clone().min().unwrap_or(0), waits_us.sum())
    };
    let majorities = (0..=voters.bits())
        .map(NodeSet::from_bits)
        .filter(|it| it.minus(voters).is_empty() && it.len() == voters.len() / 2 + 1);
    let rated = majorities.map(|members| (waits_us(members), members));
    rated.max_by_key(|(waits_us, _)| *waits_us).unwrap_or(((0, 0), voters))
}
