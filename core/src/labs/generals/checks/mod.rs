//! What the two generals promise: that nobody attacks alone.
//!
//! No protocol can keep that promise on a network that loses messages, so it rests on an
//! assumption: that the last message comes in time, and that nobody crashes. A general who attacks
//! alone, although all messages but the last have come, is not to blame for it: the verdict says
//! what was missing, and keeps that he was alone. If less has come, he must not attack, whatever
//! the network does, and the check fails. Each attacks at the hour of his own clock; how far apart
//! the two are is not looked at.

use crate::check::findings::Findings;
use crate::check::{Assumption, Failure, Kind, MAX_DRIFT_PPM, Verdict};
use crate::labs::generals::protocol::General;
use crate::sim::process::{NodeId, Process};
use crate::sim::world::World;

/// A property of the two generals. Links name them by their place in the list: **never reordered,
/// new ones come last.**
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum GeneralsCheck {
    /// No general attacks at the hour while the other does not.
    AttackTogether,
}

impl GeneralsCheck {
    /// Every check, in the order in which they are shown.
    pub const ALL: [Self; 1] = [Self::AttackTogether];

    /// What kind of promise it is.
    #[must_use]
    pub const fn kind(self) -> Kind {
        match self {
            Self::AttackTogether => Kind::Always,
        }
    }

    /// Its name in scenario files and results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::AttackTogether => "attack_together",
        }
    }
}

/// What a general did at the hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Deed {
    /// He did not attack.
    Stayed,
    /// He attacked. `entitled`: all messages but the last had come by then.
    Attacked { entitled: bool },
}

/// Watches the two generals.
#[derive(Clone, Debug, Default)]
pub struct GeneralsMonitor {
    /// What each did. A general who crashes later forgets it, this record does not.
    deeds: [Option<Deed>; 2],
    /// Whether a general was ever down.
    has_failed: bool,
    /// Whether a general was ever paused.
    was_paused: bool,
    findings: Findings<GeneralsCheck>,
}

impl GeneralsMonitor {
    /// What a check says of the run so far.
    #[must_use]
    pub fn verdict(&self, check: GeneralsCheck) -> Verdict {
        self.findings.verdict(check, true)
    }

    /// The checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (GeneralsCheck, &Failure)> {
        self.findings.failures()
    }

    /// Tells whether a general attacked, once he has decided.
    #[must_use]
    pub fn attacked(&self, general: NodeId) -> Option<bool> {
        Some((*self.deeds.get(general.index())?)? != Deed::Stayed)
    }

    /// Looks at the world after a step. `of`: the general that a process is.
    pub fn observe<P: Process>(&mut self, world: &World<P>, of: impl Fn(&P) -> Option<&General>) {
        for (deed, node) in self.deeds.iter_mut().zip(world.nodes()) {
            self.has_failed |= !node.up;
            self.was_paused |= node.paused;
            *deed = deed.or_else(|| of(&node.process).and_then(deed_of));
        }
        for (one, other) in [(NodeId(0), NodeId(1)), (NodeId(1), NodeId(0))] {
            let Some(Deed::Attacked { entitled }) = self.deeds[one.index()] else { continue };
            // Whoever is down at the hour does not attack either.
            let is_alone = match self.deeds[other.index()] {
                Some(deed) => deed == Deed::Stayed,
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

/// What a general has done, once he has decided.
fn deed_of(general: &General) -> Option<Deed> {
    let entitled = general.heard() >= Some(general.confirmations());
    let attacked = general.attacked()?;
    Some(if attacked { Deed::Attacked { entitled } } else { Deed::Stayed })
}
