//! Bounds checks for choices. External input is validated before it is applied.

use lockstep_kernel::bounds::Bounds;
use lockstep_kernel::disk::DiskSpeed;
use lockstep_kernel::process::{NodeId, TimerKind};
use lockstep_kernel::time::LONGEST_RUN_US;

use super::{ConfigProblem, Constraint, LONGEST_TEXT, check_network};
use crate::lab::Choice;
use crate::lab::machine::AnyRequest;
use crate::lab::numbered::{AnyBug, AnySetting};
use crate::raft::bug::Bug;
use crate::raft::instruction::Instruction;
use crate::raft::participant::Timer;
use crate::raft::setting::Setting;
use crate::raft::store::{Operation, Text};

/// Checks the lengths of the keys and values in a store operation.
pub(super) fn check_texts(operation: &Operation) -> Result<(), Constraint> {
    let short = |text: &Text| text.len() as u64 <= LONGEST_TEXT;
    match operation.texts().into_iter().flatten().all(short) {
        true => Ok(()),
        false => Err(Constraint::BeShort(LONGEST_TEXT)),
    }
}

/// Checks that a choice is within bounds. [`allows`](crate::lab::LabConfig::allows) checks that
/// everything it names exists.
///
/// # Errors
/// The field that is out of bounds.
pub fn check_choice(choice: &Choice) -> Result<(), ConfigProblem> {
    let bounded = |field, value: u64, low, high, must: fn(u64, u64) -> Constraint| {
        let problem = ConfigProblem { field, must: must(low, high) };
        if (low..=high).contains(&value) { Ok(()) } else { Err(problem) }
    };
    let hour = LONGEST_RUN_US;
    match choice {
        Choice::Fire { timer, .. } | Choice::FireTwin { timer, .. } => {
            let last = Timer::ALL.len() as u64 - 1;
            bounded("timer", (*timer).into(), 0, last, Constraint::LieBetween)
        }
        Choice::Plant { bug, .. } => {
            let must = Constraint::LieBetween(0, Bug::ALL.len() as u64 - 1);
            let known = AnyBug::numbered(*bug).is_some();
            if known { Ok(()) } else { Err(ConfigProblem { field: "plant", must }) }
        }
        Choice::Delay { by_us, .. } => bounded("by", *by_us, 0, hour, Constraint::LastBetween),
        Choice::ClockRate { rate_ppm, .. } => {
            bounded("rate", *rate_ppm, 1, 100_000_000, Constraint::BeFactorBetween)
        }
        Choice::ClockJump { by_us, .. } => {
            bounded("jump", by_us.unsigned_abs(), 0, hour, Constraint::LastBetween)
        }
        Choice::Disk { speed: DiskSpeed::Slow(sync_us), .. } => {
            bounded("sync", *sync_us, 0, hour, Constraint::LastBetween)
        }
        Choice::Network(settings) => check_network(settings),
        Choice::Operate { operation, .. } => {
            let checked = match operation {
                AnyRequest::Store(operation) => check_texts(operation),
                _ => Ok(()),
            };
            checked.map_err(|must| ConfigProblem { field: "client", must })
        }
        Choice::Cut { from, to, .. } | Choice::Heal { from, to, .. } => apart("cut", *from, *to),
        Choice::Link { from, to, settings, .. } => {
            apart("on", *from, *to)?;
            check_network(settings)
        }
        Choice::Set { setting, value } => {
            let known = AnySetting::numbered(*setting);
            let last = Setting::ALL.len() as u64 - 1;
            let must = Constraint::LieBetween(0, last);
            let setting = known.ok_or(ConfigProblem { field: "set", must })?;
            let Bounds { low, high } = setting.bounds();
            bounded("to", *value, low, high, Constraint::LieBetween)
        }
        Choice::Instruct { instruction, operand, .. } => {
            let last = u64::from(Instruction::KINDS) - 1;
            bounded("instruction", (*instruction).into(), 0, last, Constraint::LieBetween)?;
            let known = Instruction::from_numbers(*instruction, *operand).is_some();
            let problem = ConfigProblem { field: "instruction", must: Constraint::NameServers };
            if known { Ok(()) } else { Err(problem) }
        }
        Choice::Partition(groups) => check_groups(groups),
        Choice::Twin { node, sides } => {
            sides.iter().try_for_each(|side| check_peers("sides", *node, side))
        }
        Choice::Tamper { node, towards, .. } => check_peers("towards", *node, towards),
        // A message may go to its own sender, as in users' code.
        Choice::Lose(_)
        | Choice::Duplicate(_)
        | Choice::Hold(_)
        | Choice::Deliver(_)
        | Choice::Crash(_)
        | Choice::StopLying(_)
        | Choice::Overrule { .. }
        | Choice::DestroyDisk(_)
        | Choice::Disk { .. }
        | Choice::Restart(_)
        | Choice::Pause(_)
        | Choice::Resume(_)
        | Choice::HealAll
        | Choice::AtPlace { .. }
        | Choice::Locate { .. }
        | Choice::Manual(_)
        | Choice::Reseed(_) => Ok(()),
    }
}

/// Checks that the two nodes differ: no node has a link to itself.
fn apart(field: &'static str, from: NodeId, to: NodeId) -> Result<(), ConfigProblem> {
    if from == to { Err(ConfigProblem { field, must: Constraint::NameTwoNodes }) } else { Ok(()) }
}

/// Checks that a liar's peers are distinct, and do not include the liar.
fn check_peers(field: &'static str, liar: NodeId, peers: &[NodeId]) -> Result<(), ConfigProblem> {
    let group = [&[liar], peers].concat();
    check_groups(&[group]).map_err(|problem| ConfigProblem { field, ..problem })
}

/// Checks that no group is empty and that each node is in at most one, which bounds the number and
/// size of the groups.
fn check_groups(groups: &[Vec<NodeId>]) -> Result<(), ConfigProblem> {
    let mut seen = 0_u64;
    for node in groups.iter().flatten() {
        let bit = 1_u64.checked_shl(node.0.into()).unwrap_or(0);
        if bit == 0 || seen & bit != 0 {
            return Err(ConfigProblem { field: "partition", must: Constraint::NameEachOnce });
        }
        seen |= bit;
    }
    if groups.iter().any(Vec::is_empty) {
        return Err(ConfigProblem { field: "partition", must: Constraint::HaveNoEmptyGroup });
    }
    Ok(())
}
