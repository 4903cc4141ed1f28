//! The simulator's lines: the faults that no node can write down.

use lockstep_framework::format::text::duration;
use lockstep_framework::lab::{Choice, Names};
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::process::NodeId;

/// Tells whether a choice begins or ends a fault of a node or a link.
pub(super) const fn logs(choice: &Choice) -> bool {
    matches!(
        choice,
        Choice::Crash(_)
            | Choice::Restart(_)
            | Choice::Pause(_)
            | Choice::Resume(_)
            | Choice::Cut { .. }
            | Choice::Heal { .. }
            | Choice::HealAll
            | Choice::Partition(_)
            | Choice::DestroyDisk(_)
            | Choice::Disk { .. }
            | Choice::ClockRate { .. }
            | Choice::ClockJump { .. }
            | Choice::Twin { .. }
            | Choice::Tamper { .. }
            | Choice::StopLying(_)
            | Choice::AtPlace { .. }
    )
}

/// Describes a choice that the simulator [`logs`].
pub(super) fn words(choice: &Choice, names: Names) -> String {
    let name = |node: &NodeId| names.name(*node).to_string();
    let of = |node: &NodeId, words: &str| name(node) + words;
    let link = |from: &NodeId, to: &NodeId, both_ways: bool| {
        format!("link {} {} {}", name(from), if both_ways { "↔" } else { "→" }, name(to))
    };
    match choice {
        Choice::Crash(node) => of(node, " failed (crash)"),
        Choice::Restart(node) => of(node, " recovered (restart)"),
        Choice::Pause(node) => of(node, " paused"),
        Choice::Resume(node) => of(node, " resumed"),
        Choice::Cut { from, to, both_ways } => link(from, to, *both_ways) + " cut",
        Choice::Heal { from, to, both_ways } => link(from, to, *both_ways) + " healed",
        Choice::HealAll => "network healed".to_owned(),
        Choice::Partition(sides) => {
            let sides = sides.iter().map(|side| Vec::from_iter(side.iter().map(name)).join(" "));
            format!("partition: {}", Vec::from_iter(sides).join(" | "))
        }
        Choice::DestroyDisk(node) => of(node, "'s disk failed (all data lost)"),
        Choice::Disk { node, speed: DiskSpeed::Normal } => of(node, "'s disk recovered"),
        Choice::Disk { node, speed: DiskSpeed::Hung } => of(node, "'s disk hung"),
        Choice::Disk { node, speed: DiskSpeed::Slow(sync_us) } => {
            format!("{}'s disk slowed to {} a sync", name(node), duration(*sync_us))
        }
        Choice::ClockRate { node, .. } => of(node, "'s clock changed its rate"),
        Choice::ClockJump { node, .. } => of(node, "'s clock jumped"),
        Choice::Twin { node, .. } | Choice::Tamper { node, .. } => of(node, " began lying"),
        Choice::StopLying(node) => of(node, " stopped lying"),
        Choice::AtPlace { place, action } => {
            format!("{}: {}", place.name(), action.name().replace('_', " "))
        }
        _ => String::new(),
    }
}
