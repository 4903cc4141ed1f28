//! The check of the two generals: no general attacks alone.
//!
//! No protocol can guarantee this on a network that loses messages. So the check assumes that the
//! last message arrives in time and that no general crashes. If a general attacks alone after all
//! messages but the last have arrived, the failure is recorded with the violated assumption, and is
//! no violation. If fewer messages have arrived, he must not attack on any network, and the check
//! fails. Each general attacks by his own clock; the time between the attacks is not checked.

use lockstep_framework::check::findings::Findings;
use lockstep_framework::check::{Assumption, Failure, Kind, MAX_DRIFT_PPM, Verdict};
use lockstep_framework::lab::declared::{Property, declare};
use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use crate::protocol::General;

declare! {
    /// A check of the two generals. Links store their positions: **never reorder them, and add new
    /// ones at the end.**
    GeneralsCheck: Property {
        /// No general attacks at the hour while the other does not.
        AttackTogether = Property::always("attack_together"),
    }
}

impl GeneralsCheck {
    /// Returns the kind of property that the check tests.
    #[must_use]
    pub const fn kind(self) -> Kind {
        self.row().kind
    }
}

/// A general's action at the hour of attack.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Action {
    /// He did not attack.
    Stayed,
    /// He attacked. `entitled` is true if all messages but the last had arrived by then.
    Attacked { entitled: bool },
}

/// The monitor of the two generals.
#[derive(Clone, Debug, Default)]
pub struct GeneralsMonitor {
    /// Each general's action. The record survives a later crash of that general.
    actions: [Option<Action>; 2],
    /// Whether a general was ever down.
    has_failed: bool,
    /// Whether a general was ever paused.
    was_paused: bool,
    findings: Findings<GeneralsCheck>,
}

impl GeneralsMonitor {
    /// Returns the verdict of `check` on the run so far.
    #[must_use]
    pub fn verdict(&self, check: GeneralsCheck) -> Verdict {
        self.findings.verdict(check, true)
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (GeneralsCheck, &Failure)> {
        self.findings.failures()
    }

    /// Tells whether a general attacked, once he has decided.
    #[must_use]
    pub fn attacked(&self, general: NodeId) -> Option<bool> {
        Some((*self.actions.get(general.index())?)? != Action::Stayed)
    }

    /// Checks the world after a step. `of` returns the general in a process.
    pub fn observe<P: Process>(&mut self, world: &World<P>, of: impl Fn(&P) -> Option<&General>) {
        for (action, node) in self.actions.iter_mut().zip(world.nodes()) {
            self.has_failed |= !node.up;
            self.was_paused |= node.paused;
            *action = action.or_else(|| of(&node.process).and_then(action_of));
        }
        for (one, other) in [(NodeId(0), NodeId(1)), (NodeId(1), NodeId(0))] {
            let Some(Action::Attacked { entitled }) = self.actions[one.index()] else { continue };
            // A general who is down at the hour does not attack.
            let is_alone = match self.actions[other.index()] {
                Some(action) => action == Action::Stayed,
                None => !world.node(other).up,
            };
            if is_alone {
                let missing = entitled.then(|| self.cause(other, world, &of));
                let check = GeneralsCheck::AttackTogether;
                self.findings.fail_unless(missing, check, vec![one, other], (None, None), world);
            }
        }
    }

    /// Returns why the last message had not reached the general who stayed, at his hour.
    fn cause<P: Process>(
        &self,
        stayed: NodeId,
        world: &World<P>,
        of: impl Fn(&P) -> Option<&General>,
    ) -> Assumption {
        let general = of(&world.node(stayed).process);
        let has_come = general.is_some_and(|it| it.heard() >= Some(it.confirmations()));
        let is_late = has_come
            || world.unhandled(stayed).next().is_some()
            || world.flights().any(|flight| flight.breaks.is_none());
        if self.has_failed || is_late && self.was_paused {
            Assumption::NodesFailed
        } else if !is_late {
            Assumption::LinksDisorderly
        } else if world.nodes().iter().any(|node| node.clock.strays(MAX_DRIFT_PPM)) {
            Assumption::ClocksStray
        } else {
            Assumption::NetworkSlow
        }
    }
}

/// Returns a general's action, once he has decided.
fn action_of(general: &General) -> Option<Action> {
    let entitled = general.heard() >= Some(general.confirmations());
    let attacked = general.attacked()?;
    Some(if attacked { Action::Attacked { entitled } } else { Action::Stayed })
}
