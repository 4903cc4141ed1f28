//! The periods in which nodes have faults, from the choices of a branch.

use lockstep_core::lab::{Choice, Session};
use lockstep_core::labs::detectors::protocol::message::Request;
use lockstep_core::sim::place::PlaceAction;
use lockstep_core::sim::process::NodeId;
use lockstep_core::sim::time::Moment;

/// A fault of a node, from the gravest to the mildest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fault {
    Down,
    Paused,
    /// The link from the watched node to the observer is cut.
    Cut,
    /// The node's worker is stuck.
    Stuck,
}

/// A period in which a node has a fault.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Spell {
    pub(crate) node: NodeId,
    pub(crate) fault: Fault,
    pub(crate) from: Moment,
    /// The moment of the choice that ends it, if the branch has one.
    pub(crate) to: Option<Moment>,
}

impl Spell {
    /// Tells whether the fault is present at a moment.
    pub(crate) fn lasts_at(&self, moment: Moment) -> bool {
        self.from < moment && self.to.is_none_or(|to| to >= moment)
    }
}

/// Lists the spells of a branch, past and future, in the order of their beginnings.
pub(super) fn of_branch(session: &Session, branch: usize, pair: (NodeId, NodeId)) -> Vec<Spell> {
    let (observer, watched) = pair;
    let mut spells = Vec::new();
    for (at, choice) in session.choices_of(branch) {
        let mut set = |node, fault, is_on| set(&mut spells, *at, (node, fault), is_on);
        match *choice {
            Choice::Crash(node) | Choice::DestroyDisk(node) => set(node, Fault::Down, true),
            Choice::Restart(node) => set(node, Fault::Down, false),
            Choice::Pause(node) => set(node, Fault::Paused, true),
            Choice::Resume(node) => set(node, Fault::Paused, false),
            Choice::Operate { node, ref operation }
                if let Some(&Request::Work(works)) = operation.get::<Request>() =>
            {
                set(node, Fault::Stuck, !works);
            }
            Choice::Cut { from, to, both_ways } | Choice::Heal { from, to, both_ways }
                if (to, from) == pair || both_ways && (from, to) == pair =>
            {
                set(watched, Fault::Cut, matches!(choice, Choice::Cut { .. }));
            }
            Choice::HealAll => set(watched, Fault::Cut, false),
            Choice::Partition(ref groups) => {
                let side = |node| groups.iter().position(|group| group.contains(&node));
                if let Some((one, other)) = side(observer).zip(side(watched)) {
                    set(watched, Fault::Cut, one != other);
                }
            }
            Choice::AtPlace { place, action } => {
                let is_there = |node: &NodeId| session.place_of(*node) == Some(place);
                let is_on = matches!(action, PlaceAction::PowerOff | PlaceAction::CutOff);
                if matches!(action, PlaceAction::PowerOff | PlaceAction::PowerOn) {
                    let nodes = (0..session.names().servers).map(NodeId).filter(is_there);
                    nodes.for_each(|node| set(node, Fault::Down, is_on));
                } else if is_there(&observer) != is_there(&watched) {
                    set(watched, Fault::Cut, is_on);
                }
            }
            _ => {}
        }
    }
    spells
}

/// Begins or ends a node's fault. Like the kernel, ignores a choice that does not apply.
fn set(spells: &mut Vec<Spell>, at: Moment, (node, fault): (NodeId, Fault), is_on: bool) {
    let mut is_ignored = !is_on;
    for spell in spells.iter_mut().filter(|spell| spell.node == node && spell.to.is_none()) {
        // A crash ends a pause and a stall, but not a cut.
        let is_wiped = fault == Fault::Down && matches!(spell.fault, Fault::Paused | Fault::Stuck);
        if is_on && is_wiped || !is_on && spell.fault == fault {
            spell.to = Some(at);
        }
        is_ignored |= spell.fault == fault || spell.fault == Fault::Down && fault != Fault::Cut;
    }
    if !is_ignored {
        spells.push(Spell { node, fault, from: at, to: None });
    }
}
