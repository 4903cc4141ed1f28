//! Checks the opinions that the members of a group have of each other.
//!
//! A member's opinions follow from the claims that it has received, its own probes and its clock.
//! This module computes them independently and compares.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::DetectorCheck;
use super::look::{Observation, Said};
use super::probes::SeenProbes;
use crate::protocol::claim::{Claim, Rumour};
use crate::protocol::membership::Membership;
use crate::protocol::message::Group;
use crate::protocol::normal::log2;
use crate::protocol::opinion::MemberState;

/// The ratio of Lifeguard's maximum suspicion timeout to its minimum.
const MAX_FACTOR: u64 = 6;

/// The opinion that one member should have of another. Times are on the member's steady clock, in
/// microseconds.
#[derive(Clone, Copy, Debug)]
struct Known {
    claim: Claim,
    /// The time at which the claim was accepted.
    since_us: u64,
    /// The accusers, if the node is a suspect.
    accusers: NodeSet,
    /// The number of additional accusers that reduce the timeout to the minimum.
    wanted: u32,
    /// The time at which a suspect is declared failed, or a failed node is forgotten.
    due_us: u64,
    /// The member's probe count when the node was last probed or rejoined the list.
    probed: u32,
}

/// The monitor's record of one member of a group.
#[derive(Clone, Debug)]
pub(super) struct SeenGroup {
    group: Group,
    incarnation: u32,
    probes: SeenProbes,
    /// The expected opinions, indexed by node. The member's own entry is unused.
    known: Vec<Known>,
    /// The earliest deadline in `known`.
    due_us: u64,
    /// The nodes about which the member has an update to gossip.
    pub news: NodeSet,
}

impl SeenGroup {
    /// Creates the record of a member that has just started.
    pub(super) fn new(group: Group, look: &Observation<'_>) -> Self {
        let known = Known {
            claim: Claim::alive(0),
            since_us: 0,
            accusers: NodeSet::EMPTY,
            wanted: 0,
            due_us: u64::MAX,
            probed: 0,
        };
        Self {
            group,
            incarnation: look.node.group(group).incarnation(),
            probes: SeenProbes::default(),
            known: vec![known; look.node.setup().nodes.into()],
            due_us: u64::MAX,
            news: NodeSet::EMPTY,
        }
    }

    /// Returns the member's incarnation at the last check.
    pub(super) const fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// Checks a member after one of its steps. `used` holds the highest incarnation that each node
    /// has used, and `reachable` returns the nodes that must not be accused. Returns the nodes of
    /// which the member's opinion has changed.
    pub(super) fn look(
        &mut self,
        look: &mut Observation<'_>,
        used: &[u32],
        reachable: &impl Fn() -> NodeSet,
    ) -> NodeSet {
        let (member, said) = (look.node.group(self.group), look.said(self.group));
        if look.is_late(self.due_us) {
            self.check_overdue(look);
        }
        // A message of another kind changes nothing here.
        if look.arrival.is_some() && said.is_none() {
            return NodeSet::EMPTY;
        }
        let accused = self.check_refutation(look, member, said);
        let has_probed = member.probes() > self.probes.count;
        let had_helpers = self.probes.has_helpers() && !has_probed;
        let unanswered = self.probes.look(look, member, (said, accused));
        let mut changed = said.map_or(NodeSet::EMPTY, |said| self.hear(said, look));
        for about in look.node.setup().others() {
            let (claim, expected) = (member.member(about).claim, self.known[about.index()].claim);
            if claim == expected && unanswered != Some(about) {
                continue;
            }
            look.fail_if(claim.incarnation > used[about.index()], DetectorCheck::OwnNumber, about);
            if said.is_some() {
                let is_forgotten = expected.opinion.max(claim.opinion) == MemberState::Forgotten;
                let check = if is_forgotten {
                    DetectorCheck::StaysForgotten
                } else {
                    DetectorCheck::GreatestCounts
                };
                look.fail_if(true, check, about);
            } else {
                self.check_conclusion(look, (about, claim), unanswered == Some(about), reachable);
            }
            if claim != expected {
                self.believe(Rumour { about, claim, from: look.node.setup().node }, look);
                changed = changed.with(about);
                // Continue from the member's own state, so that one mistake is reported once.
                self.known[about.index()].since_us = member.member(about).since_us;
            }
        }
        // Recompute the waits only now: a node forgotten in this step can no longer accuse.
        let affected =
            if look.before.is_some() { look.node.setup().others().collect() } else { changed };
        affected.iter().for_each(|about| self.begin_wait(about, look));
        if has_probed {
            self.check_turns(look, member);
        }
        if !had_helpers && changed.is_empty() {
            self.check_helpers(look, member);
        }
        if said.is_some() {
            self.check_deadlines(look, member);
        }
        self.due_us = self.known.iter().map(|known| known.due_us).min().unwrap_or(u64::MAX);
        changed
    }

    /// Checks that the member's incarnation exceeds that of every accusation in the message.
    /// Returns the number of accusations that it had to refute.
    fn check_refutation(
        &mut self,
        look: &mut Observation<'_>,
        member: &Membership,
        said: Option<Said<'_>>,
    ) -> u8 {
        let own = look.node.setup().node;
        let mut least = std::mem::replace(&mut self.incarnation, member.incarnation());
        let mut accused = 0;
        for Rumour { claim, .. } in
            said.iter().flat_map(|said| said.rumours).filter(|it| it.about == own)
        {
            if *claim > Claim::alive(least) {
                accused += u8::from(claim.opinion != MemberState::Alive);
                least = claim.incarnation + 1;
            }
        }
        look.fail_if(self.incarnation < least, DetectorCheck::AccusedObject, own);
        accused
    }

    /// Applies the claims of a message. Returns the nodes whose expected claim has changed.
    fn hear(&mut self, said: Said<'_>, look: &Observation<'_>) -> NodeSet {
        let own_word =
            Rumour { about: said.by, claim: Claim::alive(said.incarnation), from: said.by };
        let mut changed = NodeSet::EMPTY;
        for rumour in std::iter::once(&own_word).chain(said.rumours) {
            let Rumour { about, claim, from } = *rumour;
            let before = self.known[about.index()].claim;
            let is_news = match before.opinion {
                _ if about == look.node.setup().node => continue,
                MemberState::Forgotten => about == said.by && claim.opinion == MemberState::Alive,
                _ => claim > before,
            };
            if is_news {
                self.believe(*rumour, look);
                changed = changed.with(about);
            } else if claim == before {
                self.count_accuser(about, from, look);
            }
        }
        changed
    }

    /// Checks an opinion that changed without a message, or that follows an unanswered probe.
    fn check_conclusion(
        &mut self,
        look: &mut Observation<'_>,
        (about, claim): (NodeId, Claim),
        is_unanswered: bool,
        reachable: &impl Fn() -> NodeSet,
    ) {
        let known = self.known[about.index()];
        let may_object = look.features.suspicion > 0;
        let (is_wrong, check) = match (known.claim.opinion, claim.opinion) {
            (MemberState::Alive, MemberState::Alive) => (is_unanswered, DetectorCheck::ProbeCounts),
            (MemberState::Alive, _) if !is_unanswered => (true, DetectorCheck::AccusedForCause),
            (MemberState::Alive, opinion) => {
                look.fail_if(reachable().contains(about), DetectorCheck::DetourFound, about);
                ((opinion == MemberState::Suspect) != may_object, DetectorCheck::TimeToObject)
            }
            (MemberState::Suspect, MemberState::Suspect) => {
                self.count_accuser(about, look.node.setup().node, look);
                (!is_unanswered, DetectorCheck::AccusedForCause)
            }
            (MemberState::Suspect, MemberState::Failed) => {
                (look.is_early(known.due_us), DetectorCheck::TimeToObject)
            }
            (MemberState::Failed, MemberState::Forgotten) => {
                (look.is_early(known.due_us), DetectorCheck::StaysForgotten)
            }
            _ => (claim != known.claim, DetectorCheck::GreatestCounts),
        };
        look.fail_if(is_wrong, check, about);
    }

    /// Checks that the member asked the configured number of helpers, as far as enough members are
    /// alive (SWIM §3.1).
    fn check_helpers(&self, look: &mut Observation<'_>, member: &Membership) {
        let Some(probe) = member.probe().filter(|probe| probe.helpers > 0) else { return };
        let can_help = |other: &NodeId| {
            *other != probe.target && self.known[other.index()].claim.opinion == MemberState::Alive
        };
        let able = look.node.setup().others().filter(can_help).count();
        let is_other = usize::from(probe.helpers) != able.min(look.features.helpers.into());
        look.fail_if(is_other, DetectorCheck::AccusedForCause, probe.target);
    }

    /// Checks that no suspicion timer is shorter than the rule says, even if it never expires.
    fn check_deadlines(&self, look: &mut Observation<'_>, member: &Membership) {
        let suspects = (0..)
            .map(NodeId)
            .zip(&self.known)
            .filter(|(_, known)| known.claim.opinion == MemberState::Suspect);
        for (about, known) in suspects {
            let suspicion = member.member(about).suspicion;
            let is_short = suspicion.is_some_and(|it| look.is_short(it.until_us, known.due_us));
            look.fail_if(is_short, DetectorCheck::TimeToObject, about);
        }
    }

    /// Reports each node that has stayed suspect or failed for longer than the rule says.
    fn check_overdue(&self, look: &mut Observation<'_>) {
        for (about, known) in (0..).map(NodeId).zip(&self.known) {
            let is_suspect = known.claim.opinion == MemberState::Suspect;
            let check = if is_suspect {
                DetectorCheck::TimeToObject
            } else {
                DetectorCheck::StaysForgotten
            };
            look.fail_if(look.is_late(known.due_us), check, about);
        }
    }

    /// Checks the round-robin order when a probe begins. The longest gap is from the first place in
    /// one round to the last place in the next (SWIM §4.3).
    fn check_turns(&mut self, look: &mut Observation<'_>, member: &Membership) {
        let longest = 2 * (u32::from(look.node.setup().nodes) - 1);
        for about in look.node.setup().others() {
            let known = &mut self.known[about.index()];
            let is_probed = member.probe().is_some_and(|probe| probe.target == about);
            if is_probed || known.claim.opinion >= MemberState::Failed {
                known.probed = self.probes.count;
            }
            look.fail_if(
                self.probes.count - known.probed > longest,
                DetectorCheck::AllProbed,
                about,
            );
        }
    }

    /// Accepts a claim as the expected opinion.
    fn believe(&mut self, Rumour { about, claim, from }: Rumour, look: &Observation<'_>) {
        let known = &mut self.known[about.index()];
        // A failed node is not probed, so its wait for a probe starts when it returns.
        if known.claim.opinion >= MemberState::Failed {
            known.probed = self.probes.count;
        }
        (known.claim, known.since_us, known.accusers) = (claim, look.now_us, NodeSet::of(from));
        self.begin_wait(about, look);
    }

    /// Computes how many additional accusers to wait for. Only Lifeguard waits, and only if there
    /// are enough members besides the suspect and its first accuser.
    fn begin_wait(&mut self, about: NodeId, look: &Observation<'_>) {
        let listed =
            self.known.iter().filter(|known| known.claim.opinion != MemberState::Forgotten);
        let wanted = look.features.suspicion.saturating_sub(2);
        let is_shared = self.group == Group::Lifeguard && listed.count() >= usize::from(wanted) + 2;
        self.known[about.index()].wanted = if is_shared { wanted.into() } else { 0 };
        self.known[about.index()].set_due(look);
    }

    /// Counts `from` as an accuser if `about` is a suspect.
    fn count_accuser(&mut self, about: NodeId, from: NodeId, look: &Observation<'_>) {
        let known = &mut self.known[about.index()];
        if known.claim.opinion == MemberState::Suspect && known.accusers.len() <= known.wanted {
            known.accusers = known.accusers.with(from);
            known.set_due(look);
        }
    }
}

impl Known {
    fn set_due(&mut self, look: &Observation<'_>) {
        let features = look.features;
        let least_us = u64::from(features.suspicion) * features.period_us;
        let lasts_us = match self.claim.opinion {
            // The timeout falls from its maximum to its minimum with the logarithm of the number of
            // accusers.
            MemberState::Suspect if self.accusers.len() <= self.wanted => {
                let (part, whole) =
                    (log2(self.accusers.len().into()), log2(u64::from(self.wanted) + 1));
                MAX_FACTOR * least_us - (MAX_FACTOR - 1) * least_us * part / whole
            }
            MemberState::Suspect => least_us,
            MemberState::Failed if features.forget_us > 0 => features.forget_us,
            _ => u64::MAX,
        };
        self.due_us = self.since_us.saturating_add(lasts_us).max(look.now_us);
    }
}
