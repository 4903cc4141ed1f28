//! A node's membership list in SWIM or Lifeguard, and the rules that update it.
//!
//! A *claim* says that a node is alive, suspect or failed at an incarnation number. A *rumour* is a
//! claim that spreads by gossip. In a *full sync*, two nodes exchange their whole lists.
//!
//! This code follows the memberlist library. So, unlike in the papers, a node can refute even the
//! claim that it has failed ([`claim`](super::claim)). Where the papers leave a choice:
//!
//! - A failed node is forgotten after a while, as in memberlist. Only a message from the node
//!   itself brings it back.
//! - If A considers B suspect or failed and B pings A, then A's ack tells B so. B can then refute
//!   the claim. Likewise, A tells a restarted B the higher incarnation that B had before.
//! - A full sync may go to any node, even a failed one. Otherwise the two sides of a long partition
//!   would never merge again.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::claim::{Claim, Rumour};
use super::gossip::QueuedRumour;
use super::kernel::RawContext;
use super::message::{Group, Packet, SwimMessage};
use super::note::{Evidence, TraceEvent};
use super::old::OldRule;
use super::opinion::MemberState;
use super::probing::{IndirectProbe, Probe};
use super::setup::NodeConfig;
use super::suspicion::{Patience, Suspicion};

/// The maximum of Lifeguard's local health score. A higher score means worse health.
pub const MAX_SCORE: u8 = 7;

/// An entry of the membership list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// The accepted claim about the member.
    pub claim: Claim,

    /// The node from which the claim was received.
    pub told_by: NodeId,
    /// The time at which the claim was accepted, on the steady (monotonic) clock, in microseconds.
    pub since_us: u64,
    /// The running suspicion, if the member is a suspect.
    pub suspicion: Option<Suspicion>,
}

/// One node's state in SWIM or in Lifeguard.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    pub(super) group: Group,
    /// The node's own incarnation.
    pub(super) incarnation: u32,

    /// The membership list, indexed by node. The node's own entry is unused.
    pub(super) members: Vec<Member>,
    /// The members still to be probed in this round. The next target is last.
    pub(super) round: Vec<NodeId>,
    pub(super) probe: Option<Probe>,
    /// The number of probes started.
    pub(super) probes: u32,
    /// The indirect probes that this node is running for others.
    pub(super) indirect_probes: Vec<IndirectProbe>,
    /// The gossip queue.
    pub(super) rumours: Vec<QueuedRumour>,
    /// Lifeguard's local health score: evidence that this node itself is slow. 0 is healthy.
    pub(super) score: u8,
    /// The sequence number of the last ping.
    pub(super) pings: u32,
    /// The start of the next protocol period, on the steady (monotonic) clock.
    pub(super) period_us: u64,
    /// The time of the next full sync, if one is scheduled.
    pub(super) sync_us: Option<u64>,
    /// The partner of the last full sync.
    pub(super) partner: NodeId,
    /// The time at which the group's timer expires, or `None` while the group is not running.
    pub(super) due_us: Option<u64>,
}

impl Membership {
    /// Creates the state of a node that has `incarnation` and considers all other nodes alive.
    #[must_use]
    pub fn new(group: Group, setup: &NodeConfig, incarnation: u32) -> Self {
        let claim = Claim::alive(0);
        let told_by = setup.node;
        let member = Member { claim, told_by, since_us: 0, suspicion: None };
        Self {
            group,
            incarnation,

            members: vec![member; usize::from(setup.nodes)],
            round: Vec::new(),
            probe: None,
            probes: 0,
            indirect_probes: Vec::new(),
            rumours: Vec::new(),
            score: 0,
            pings: 0,
            period_us: 0,
            sync_us: None,
            partner: setup.node,
            due_us: None,
        }
    }

    /// Returns the node's own incarnation number.
    #[must_use]
    pub const fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// Returns the entry for another node.
    #[must_use]
    pub fn member(&self, node: NodeId) -> &Member {
        &self.members[node.index()]
    }

    /// Returns Lifeguard's local health score, from 0 (healthy) to [`MAX_SCORE`].
    #[must_use]
    pub const fn score(&self) -> u8 {
        self.score
    }

    /// Returns the probe of the current period.
    #[must_use]
    pub const fn probe(&self) -> Option<&Probe> {
        self.probe.as_ref()
    }

    /// Returns the number of probes started.
    #[must_use]
    pub const fn probes(&self) -> u32 {
        self.probes
    }

    /// Tells whether the group is running.
    #[must_use]
    pub const fn runs(&self) -> bool {
        self.due_us.is_some()
    }

    /// Returns the number of members that are not forgotten, including this node.
    pub(super) fn size(&self, setup: &NodeConfig) -> u64 {
        let listed = |node: &NodeId| self.member(*node).claim.opinion != MemberState::Forgotten;
        setup.others().filter(listed).count() as u64 + 1
    }

    /// Tells whether the group follows Lifeguard's rules.
    #[must_use]
    pub const fn is_lifeguard(&self) -> bool {
        matches!(self.group, Group::Lifeguard)
    }

    /// Applies a message's piggybacked rumours, and the implied claim that its sender is alive in
    /// `incarnation`. Sends nothing.
    pub(super) fn apply_gossip(
        &mut self,
        from: NodeId,
        (incarnation, rumours): (u32, &[Rumour]),
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        self.handle_rumour(
            Rumour { about: from, claim: Claim::alive(incarnation), from },
            from,
            setup,
            kernel,
        );
        for rumour in rumours {
            self.handle_rumour(*rumour, from, setup, kernel);
        }
    }

    /// Answers a message, after [`Self::apply_gossip`]. `incarnation` is the sender's.
    pub(super) fn reply(
        &mut self,
        from: NodeId,
        (incarnation, speech): (u32, SwimMessage),
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        match speech {
            // Ping: reply with an ack (SWIM §3.1).
            SwimMessage::Ping(number) => {
                self.send_with_gossip(
                    from,
                    SwimMessage::Ack(number),
                    Some(incarnation),
                    setup,
                    kernel,
                );
            }
            // Ack: complete our own probe, or relay the ack as a helper (SWIM §3.1).
            SwimMessage::Ack(number) => self.handle_ack(number, setup, kernel),
            SwimMessage::Nack(number) if setup.has(Bug::NackIsAck) => {
                self.handle_ack(number, setup, kernel)
            }
            // Nack: the helper is reachable but has no ack from the target (Lifeguard).
            SwimMessage::Nack(number) => self.handle_nack(number),
            // Ping-req: probe the target on the sender's behalf (SWIM §3.1).
            SwimMessage::PingRequest(number, target) => {
                self.handle_ping_request((from, number), target, setup, kernel);
            }
            // Full sync: send our list back if the sender asks for it (memberlist's push/pull).
            SwimMessage::Sync(answers) => {
                if answers {
                    self.send_full_sync(from, false, setup, kernel);
                }
            }
        }
        self.arm(setup, kernel);
    }

    /// Sends `speech` with piggybacked rumours (SWIM §4.1).
    ///
    /// `spoken` is the incarnation that the receiver has just announced, if any. If our claim about
    /// the receiver overrides "alive at `spoken`", the message also carries our claim, so that the
    /// receiver can refute it.
    pub(super) fn send_with_gossip(
        &mut self,
        to: NodeId,
        speech: SwimMessage,
        spoken: Option<u32>,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let claim = self.member(to).claim;
        let own_word = spoken.map(Claim::alive);
        // Buddy system: tell a suspect of the suspicion, so that it can refute early (Lifeguard).
        let warns = self.is_lifeguard() && claim.opinion == MemberState::Suspect;
        let tells =
            own_word.is_some_and(|own| claim > own && claim.opinion != MemberState::Forgotten);
        let told = Rumour { about: to, claim, from: setup.node };
        let mut rumours = self.take_piggyback(to, setup);
        if (tells || warns) && !rumours.iter().any(|rumour| rumour.about == to) {
            rumours.push(told);
        }
        self.send(to, rumours, speech, setup, kernel);
    }

    /// Sends a full sync: the claims about all members that are not forgotten. `answers` asks the
    /// receiver to send its own list back.
    pub(super) fn send_full_sync(
        &self,
        to: NodeId,
        answers: bool,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let names_accusers = !kernel.rules().has(OldRule::RelayerAccuses);
        let known = setup.others().map(|about| {
            let Member { claim, told_by, suspicion, .. } = *self.member(about);
            // A suspicion names a node that has raised it. Only independent suspicions count, so
            // passing one on makes no accuser (Lifeguard).
            let suspicion =
                suspicion.filter(|_| names_accusers && claim.opinion == MemberState::Suspect);
            let accuser = suspicion.and_then(|suspicion| suspicion.accusers.iter().next());
            Rumour { about, claim, from: accuser.unwrap_or(told_by) }
        });
        let listed = known.filter(|rumour| rumour.claim.opinion != MemberState::Forgotten);
        self.send(to, listed.collect(), SwimMessage::Sync(answers), setup, kernel);
    }

    fn send(
        &self,
        to: NodeId,
        mut rumours: Vec<Rumour>,
        speech: SwimMessage,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        // Keep every rumour, unless a planted bug hides from the receiver what is said about it.
        rumours.retain(|rumour| {
            let of_restart = rumour.claim.opinion == MemberState::Alive;
            let bug = if of_restart { Bug::RestartUnheard } else { Bug::SilentToFailed };
            rumour.about != to || !setup.has(bug)
        });
        let (group, incarnation) = (self.group, self.incarnation);
        kernel.send(to, Packet::Member { group, incarnation, rumours: rumours.into(), speech });
    }

    /// Handles a rumour received from `sender`. Accepts and gossips it if it overrides the current
    /// claim.
    pub(super) fn handle_rumour(
        &mut self,
        rumour: Rumour,
        sender: NodeId,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let Rumour { about, claim, from } = rumour;
        if about == setup.node {
            return self.handle_own_claim(claim, setup, kernel);
        }
        let member = &mut self.members[about.index()];
        let before = member.claim;
        if before.opinion == MemberState::Forgotten {
            // Forgotten member: only the node itself can announce its return. Any other sender may
            // just have missed the failure.
            let may_return = sender == about || setup.has(Bug::HearsayRevives);
            if claim.opinion != MemberState::Alive || !may_return {
                return;
            }
        } else {
            let objects =
                claim.opinion == MemberState::Alive && before.opinion != MemberState::Alive;
            if objects && setup.has(Bug::DeafToRefutation) {
                return;
            }

            // The same suspicion again: it may come from a new accuser (Lifeguard).
            if claim == before && claim.opinion == MemberState::Suspect {
                return self.count_accuser(rumour, setup, kernel);
            }
            let ties = objects && claim.incarnation == before.incarnation;
            // The claim does not override the current one: ignore it (SWIM §4.2).
            if claim <= before && !(ties && setup.has(Bug::AliveWinsTies)) {
                return;
            }
        }
        self.accept_claim(rumour, sender, setup, kernel);
        let size = self.size(setup);
        // New suspicion: start its timeout (SWIM §4.2).
        if claim.opinion == MemberState::Suspect {
            let (since_us, patience) =
                (kernel.steady_now_us(), Patience::of(setup, self.is_lifeguard(), size));
            let until_us = since_us + patience.lasts_us(0);
            let accusers = NodeSet::of(from);
            self.members[about.index()].suspicion =
                Some(Suspicion { since_us, until_us, accusers, further: 0, patience });
        }
        // Gossip every accepted claim (SWIM §4.1).
        if claim.opinion != MemberState::Alive || !setup.has(Bug::GoodNewsKept) {
            self.queue_rumour(rumour);
        }
    }

    /// Stores a rumour's claim, ends any running suspicion of the member, and traces the change.
    fn accept_claim(
        &mut self,
        rumour: Rumour,
        sender: NodeId,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let Rumour { about, claim, from } = rumour;
        let (by, now_us) = (self.group.detector(), kernel.steady_now_us());
        let member = &mut self.members[about.index()];
        let before = member.claim.opinion;
        let runs_on = claim.opinion == MemberState::Alive && setup.has(Bug::SuspicionRunsOn);
        let suspicion = member.suspicion.take_if(|_| !runs_on);
        (member.claim, member.told_by, member.since_us) = (claim, sender, now_us);
        match (before, claim.opinion) {
            (MemberState::Alive, MemberState::Alive)
            | (MemberState::Suspect, MemberState::Suspect) => {}
            (_, MemberState::Suspect) => kernel.trace(|| TraceEvent::Suspected(about, by, from)),
            (MemberState::Failed, MemberState::Failed) | (_, MemberState::Forgotten) => {}
            (_, MemberState::Failed) => kernel.trace(|| {
                let waited = suspicion.filter(|_| sender == setup.node);
                let evidence = waited.map_or(Evidence::Told(sender), |suspicion| {
                    Evidence::NoObjection(now_us - suspicion.since_us)
                });
                TraceEvent::Failed(about, by, evidence)
            }),
            (before, MemberState::Alive) => kernel.trace(|| {
                let own = Evidence::OwnWord(claim.incarnation);
                let evidence = if from == about { own } else { Evidence::Told(sender) };
                match before {
                    MemberState::Suspect => TraceEvent::Cleared(about, by, evidence),
                    _ => TraceEvent::Recovered(about, by, evidence),
                }
            }),
        }
    }

    /// Handles another accusation of a suspect. Each new accuser shortens the suspicion
    /// (Lifeguard).
    fn count_accuser(&mut self, rumour: Rumour, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let Rumour { about, from, .. } = rumour;
        let Some(suspicion) = &mut self.members[about.index()].suspicion else { return };
        let is_known = suspicion.accusers.contains(from);
        let counts = !is_known || setup.has(Bug::AccuserCountsTwice);
        // Count each accuser once, and only until the timeout has reached its minimum.
        if !counts || suspicion.further >= suspicion.patience.accusers {
            return;
        }
        suspicion.accusers = suspicion.accusers.with(from);
        suspicion.further += 1;
        let lasts_us = suspicion.patience.lasts_us(suspicion.further);
        suspicion.until_us = (suspicion.since_us + lasts_us).max(kernel.steady_now_us());
        self.queue_rumour(rumour);
    }

    /// Handles a claim about this node. Refutes an accusation by raising the node's incarnation
    /// number (SWIM §4.2).
    ///
    /// A restarted node may also hear that it is alive at a higher number than its own. That number
    /// is from before the restart, and the node raises its own above it.
    fn handle_own_claim(&mut self, claim: Claim, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let Claim { incarnation, opinion } = claim;
        let is_accused = opinion != MemberState::Alive && incarnation >= self.incarnation;
        // The claim is out of date, or agrees with ours: there is nothing to refute.
        if !is_accused && incarnation <= self.incarnation {
            return;
        }
        // Having to refute suggests that this node is slow: raise its score (Lifeguard).
        if is_accused {
            self.adjust_health_score(1, kernel);
        }
        // Others suspect this node: announce that it is alive, with a higher incarnation number,
        // which overrides the suspicion (SWIM §4.2).
        // Rule: refute
        self.incarnation = incarnation + 1;
        if setup.has(Bug::RefutesEqual) {
            self.incarnation = incarnation;
        }
        let (by, incarnation) = (self.group.detector(), self.incarnation);
        if is_accused {
            kernel.trace(|| TraceEvent::Objected(by, incarnation));
        }
        let (about, claim) = (setup.node, Claim::alive(incarnation));
        self.queue_rumour(Rumour { about, claim, from: about });
    }

    /// Adds `by` to the local health score, within 0 and `MAX_SCORE`. Does nothing in plain SWIM.
    pub(super) fn adjust_health_score(&mut self, by: i8, kernel: &mut RawContext<'_>) {
        let score = self.score.saturating_add_signed(by).min(MAX_SCORE);
        if self.is_lifeguard() && score != self.score {
            self.score = score;
            kernel.trace(|| TraceEvent::ScoreChanged(score));
        }
    }
}
