//! Checks the outcome of each probe (SWIM §3.1), and its effect on Lifeguard's score.

use lockstep_kernel::process::NodeId;

use super::DetectorCheck;
use super::look::{Observation, Said};
use crate::protocol::membership::{MAX_SCORE, Membership};
use crate::protocol::message::SwimMessage;

/// A running probe, and the replies received for it.
#[derive(Clone, Copy, Debug)]
struct Probing {
    target: NodeId,
    number: u32,
    /// The earliest and latest end of the probe's period, on the node's steady clock, in
    /// microseconds. The two differ after a settings change.
    ends_us: (u64, u64),
    is_answered: bool,
    helpers: u8,
    nacks: u8,
}

/// The monitor's record of one member's probes.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct SeenProbes {
    /// The number of probes started.
    pub count: u32,
    probing: Option<Probing>,
    score: u8,
}

impl SeenProbes {
    /// Tells whether helpers were asked for the running probe.
    pub(super) fn has_helpers(&self) -> bool {
        self.probing.is_some_and(|probing| probing.helpers > 0)
    }

    /// Checks a member after a step in which it received `said` and was accused `accused` times.
    /// Returns the target of a probe that ended without an ack, which the member must now accuse.
    pub(super) fn look(
        &mut self,
        look: &mut Observation<'_>,
        group: &Membership,
        (said, accused): (Option<Said<'_>>, u8),
    ) -> Option<NodeId> {
        let has_begun = std::mem::replace(&mut self.count, group.probes()) < group.probes();
        if let Some(probing) = &mut self.probing {
            probing.follow(look, said);
            look.fail_if(
                look.is_late(probing.ends_us.1),
                DetectorCheck::ProbeCounts,
                probing.target,
            );
        }
        let ended = self.probing.take_if(|_| has_begun || group.probe().is_none());
        if let Some(ended) = ended.filter(|ended| !ended.is_answered) {
            look.fail_if(
                look.is_early(ended.ends_us.0),
                DetectorCheck::AccusedForCause,
                ended.target,
            );
        }
        self.check_score(look, group, ended, accused);
        if let Some(probe) = group.probe() {
            // A higher score lengthens the period (Lifeguard).
            let end_us = look.now_us + look.features.period_us * (u64::from(self.score) + 1);
            let probing = self.probing.get_or_insert(Probing {
                target: probe.target,
                number: probe.number,
                ends_us: (end_us, end_us),
                is_answered: false,
                helpers: 0,
                nacks: 0,
            });
            probing.helpers = probe.helpers;
        }
        ended.filter(|ended| !ended.is_answered).map(|ended| ended.target)
    }

    /// Checks the score. It rises with each accusation and with each missing nack of a failed
    /// probe, and falls with each answered probe (Lifeguard §IV.A).
    fn check_score(
        &mut self,
        look: &mut Observation<'_>,
        group: &Membership,
        ended: Option<Probing>,
        accused: u8,
    ) {
        let before = std::mem::replace(&mut self.score, group.score());
        let raised = |by: u8| before.saturating_add(by).min(MAX_SCORE);
        let expected = match ended {
            _ if !group.is_lifeguard() => 0..=0,
            None => raised(accused)..=raised(accused),
            Some(probe) if probe.is_answered => before.saturating_sub(1)..=before.saturating_sub(1),
            // After a pause, helpers may have been asked in this very step.
            Some(probe) if probe.helpers == 0 => raised(1)..=MAX_SCORE,
            Some(probe) => {
                let silent = probe.helpers.saturating_sub(probe.nacks);
                raised(silent)..=raised(silent)
            }
        };
        let own = look.node.setup().node;
        look.fail_if(!expected.contains(&self.score), DetectorCheck::DoubtFollows, own);
    }
}

impl Probing {
    /// Records an ack or nack, and a settings change.
    fn follow(&mut self, look: &Observation<'_>, said: Option<Said<'_>>) {
        match said.map(|said| said.speech) {
            Some(SwimMessage::Ack(number)) if number == self.number => self.is_answered = true,
            Some(SwimMessage::Nack(number)) if number == self.number => {
                self.nacks = (self.nacks + 1).min(self.helpers);
            }
            _ => {}
        }
        if look.before.is_some() {
            let period_us = look.features.period_us;
            let longest_us = period_us * (u64::from(MAX_SCORE) + 1);
            let (earliest_us, latest_us) = self.ends_us;
            self.ends_us =
                (earliest_us.min(look.now_us + period_us), latest_us.min(look.now_us + longest_us));
        }
    }
}
