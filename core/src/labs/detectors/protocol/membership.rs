//! What a node knows of all others by SWIM or Lifeguard, and how it changes its mind.
//!
//! Departures from the papers: a node that counts as failed may still object, as in memberlist
//! ([`claim`](super::claim)). And where they leave it open: a failed node is forgotten after a
//! while, as in memberlist, and only its own word brings it back. Whoever answers a node says what
//! is thought of it, if that is worse than what it says of itself, so that it can object. A full
//! sync goes to any node, also to one that counts as failed: else the two sides of a network that
//! was parted for long would never find together again.

use super::bug::Bug;
use super::claim::{Claim, Rumour};
use super::kernel::Kernel;
use super::message::{Group, Packet, Speech};
use super::note::{Evidence, Note};
use super::opinion::Opinion;
use super::probing::{Errand, Probe};
use super::setup::Setup;
use super::spreading::Spread;
use super::suspicion::{Patience, Suspicion};
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;

/// How much a node of Lifeguard can doubt itself.
pub const MAX_SCORE: u8 = 7;

/// What a node knows of another one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Member {
    /// What it thinks.
    pub claim: Claim,

    /// Who has told it what it thinks.
    pub told_by: NodeId,
    /// Since when it thinks so, on its steady clock, in microseconds.
    pub since_us: u64,
    /// For how long the other may object, if it is a suspect.
    pub suspicion: Option<Suspicion>,
}

/// One node's part in a group.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Membership {
    pub(super) group: Group,
    /// The node's own incarnation.
    pub(super) incarnation: u32,

    /// By node; its own entry is never used.
    pub(super) members: Vec<Member>,
    /// Who is still to be probed in this round, the next one last.
    pub(super) round: Vec<NodeId>,
    pub(super) probe: Option<Probe>,
    /// How many probes there were.
    pub(super) probes: u32,
    /// What it does for others.
    pub(super) errands: Vec<Errand>,
    pub(super) rumours: Vec<Spread>,
    /// How much it doubts itself.
    pub(super) score: u8,
    /// Counts its pings.
    pub(super) pings: u32,
    /// When the next period begins, and the next full sync, on the steady clock.
    pub(super) period_us: u64,
    pub(super) sync_us: Option<u64>,
    /// With whom the last full sync was.
    pub(super) partner: NodeId,
    /// When its timer runs out; `None` while the group does not run.
    pub(super) due_us: Option<u64>,
}

impl Membership {
    /// A node that believes all others to be alive, and has this incarnation.
    #[must_use]
    pub fn new(group: Group, setup: &Setup, incarnation: u32) -> Self {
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
            errands: Vec::new(),
            rumours: Vec::new(),
            score: 0,
            pings: 0,
            period_us: 0,
            sync_us: None,
            partner: setup.node,
            due_us: None,
        }
    }

    /// The node's own incarnation.
    #[must_use]
    pub const fn incarnation(&self) -> u32 {
        self.incarnation
    }

    /// What it knows of another node.
    #[must_use]
    pub fn member(&self, node: NodeId) -> &Member {
        &self.members[node.index()]
    }

    /// How much it doubts itself, up to [`MAX_SCORE`].
    #[must_use]
    pub const fn score(&self) -> u8 {
        self.score
    }

    /// The probe that is under way.
    #[must_use]
    pub const fn probe(&self) -> Option<&Probe> {
        self.probe.as_ref()
    }

    /// How many probes there were.
    #[must_use]
    pub const fn probes(&self) -> u32 {
        self.probes
    }

    /// Whether it runs.
    #[must_use]
    pub const fn runs(&self) -> bool {
        self.due_us.is_some()
    }

    /// How many nodes it knows of, itself included.
    pub(super) fn size(&self, setup: &Setup) -> u64 {
        let listed = |node: &NodeId| self.member(*node).claim.opinion != Opinion::Forgotten;
        setup.others().filter(listed).count() as u64 + 1
    }

    /// Whether it goes by the rules of Lifeguard.
    #[must_use]
    pub const fn is_lifeguard(&self) -> bool {
        matches!(self.group, Group::Lifeguard)
    }

    /// Takes in the sender's incarnation and the rumours of a message. Sends nothing.
    pub(super) fn listen(
        &mut self,
        from: NodeId,
        (incarnation, rumours): (u32, &[Rumour]),
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        self.hear(
            Rumour { about: from, claim: Claim::alive(incarnation), from },
            from,
            setup,
            kernel,
        );
        for rumour in rumours {
            self.hear(*rumour, from, setup, kernel);
        }
    }

    /// Answers a message, after [`Self::listen`]. `incarnation` is the sender's.
    pub(super) fn reply(
        &mut self,
        from: NodeId,
        (incarnation, speech): (u32, Speech),
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        match speech {
            Speech::Ping(number) => {
                self.say(from, Speech::Ack(number), Some(incarnation), setup, kernel);
            }
            Speech::Ack(number) => self.answered(number, setup, kernel),
            Speech::Nack(number) if setup.has(Bug::NackIsAck) => {
                self.answered(number, setup, kernel)
            }
            Speech::Nack(number) => self.refused(number),
            Speech::PingRequest(number, target) => {
                self.run_errand((from, number), target, setup, kernel);
            }
            Speech::Sync(answers) => {
                if answers {
                    self.tell_all(from, false, setup, kernel);
                }
            }
        }
        self.arm(setup, kernel);
    }

    /// Says something, and passes on what is new. `spoken`: the incarnation that the other one has
    /// just called its own; then it hears what is thought of it, if that says more.
    pub(super) fn say(
        &mut self,
        to: NodeId,
        speech: Speech,
        spoken: Option<u32>,
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        let claim = self.member(to).claim;
        let own_word = spoken.map(Claim::alive);
        // Lifeguard also tells a suspect that it pings: it cannot object too early.
        let warns = self.is_lifeguard() && claim.opinion == Opinion::Suspect;
        let tells = own_word.is_some_and(|own| claim > own && claim.opinion != Opinion::Forgotten);
        let told = Rumour { about: to, claim, from: setup.node };
        let mut rumours = self.passed_on(to, setup);
        if (tells || warns) && !rumours.iter().any(|rumour| rumour.about == to) {
            rumours.push(told);
        }
        self.send(to, rumours, speech, setup, kernel);
    }

    /// Tells another node all that this one knows.
    pub(super) fn tell_all(
        &self,
        to: NodeId,
        answers: bool,
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        let known = setup.others().map(|about| {
            let Member { claim, told_by, .. } = *self.member(about);
            Rumour { about, claim, from: told_by }
        });
        let listed = known.filter(|rumour| rumour.claim.opinion != Opinion::Forgotten);
        self.send(to, listed.collect(), Speech::Sync(answers), setup, kernel);
    }

    fn send(
        &self,
        to: NodeId,
        mut rumours: Vec<Rumour>,
        speech: Speech,
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        rumours.retain(|rumour| {
            let of_restart = rumour.claim.opinion == Opinion::Alive;
            let bug = if of_restart { Bug::RestartUnheard } else { Bug::SilentToFailed };
            rumour.about != to || !setup.has(bug)
        });
        let (group, incarnation) = (self.group, self.incarnation);
        kernel.send(to, Packet::Member { group, incarnation, rumours: rumours.into(), speech });
    }

    /// Hears something about a node from `teller`, and changes its mind if that counts for more.
    pub(super) fn hear(
        &mut self,
        rumour: Rumour,
        teller: NodeId,
        setup: &Setup,
        kernel: &mut Kernel<'_>,
    ) {
        let Rumour { about, claim, from } = rumour;
        if about == setup.node {
            return self.hear_of_itself(claim, setup, kernel);
        }
        let member = &mut self.members[about.index()];
        let before = member.claim;
        if before.opinion == Opinion::Forgotten {
            // Somebody else may only have missed its end.
            let may_return = teller == about || setup.has(Bug::HearsayRevives);
            if claim.opinion != Opinion::Alive || !may_return {
                return;
            }
        } else {
            let objects = claim.opinion == Opinion::Alive && before.opinion != Opinion::Alive;
            if objects && setup.has(Bug::DeafToRefutation) {
                return;
            }

            if claim == before && claim.opinion == Opinion::Suspect {
                return self.hear_accuser(rumour, setup, kernel);
            }
            let ties = objects && claim.incarnation == before.incarnation;
            if claim <= before && !(ties && setup.has(Bug::AliveWinsTies)) {
                return;
            }
        }
        self.believe(rumour, teller, setup, kernel);
        let size = self.size(setup);
        if claim.opinion == Opinion::Suspect {
            let (since_us, patience) =
                (kernel.steady_now_us(), Patience::of(setup, self.is_lifeguard(), size));
            let until_us = since_us + patience.lasts_us(0);
            let accusers = NodeSet::of(from);
            self.members[about.index()].suspicion =
                Some(Suspicion { since_us, until_us, accusers, further: 0, patience });
        }
        if claim.opinion != Opinion::Alive || !setup.has(Bug::GoodNewsKept) {
            self.spread(rumour);
        }
    }

    /// A rumour is believed from now on.
    fn believe(&mut self, rumour: Rumour, teller: NodeId, setup: &Setup, kernel: &mut Kernel<'_>) {
        let Rumour { about, claim, from } = rumour;
        let (by, now_us) = (self.group.detector(), kernel.steady_now_us());
        let member = &mut self.members[about.index()];
        let before = member.claim.opinion;
        let runs_on = claim.opinion == Opinion::Alive && setup.has(Bug::SuspicionRunsOn);
        let suspicion = member.suspicion.take_if(|_| !runs_on);
        (member.claim, member.told_by, member.since_us) = (claim, teller, now_us);
        match (before, claim.opinion) {
            (Opinion::Alive, Opinion::Alive) | (Opinion::Suspect, Opinion::Suspect) => {}
            (_, Opinion::Suspect) => kernel.note(|| Note::Suspected(about, by, from)),
            (Opinion::Failed, Opinion::Failed) | (_, Opinion::Forgotten) => {}
            (_, Opinion::Failed) => kernel.note(|| {
                let waited = suspicion.filter(|_| teller == setup.node);
                let evidence = waited.map_or(Evidence::Told(teller), |suspicion| {
                    Evidence::NoObjection(now_us - suspicion.since_us)
                });
                Note::Failed(about, by, evidence)
            }),
            (before, Opinion::Alive) => kernel.note(|| {
                let own = Evidence::OwnWord(claim.incarnation);
                let evidence = if from == about { own } else { Evidence::Told(teller) };
                match before {
                    Opinion::Suspect => Note::Cleared(about, by, evidence),
                    _ => Note::Recovered(about, by, evidence),
                }
            }),
        }
    }

    /// Somebody accuses a node that is a suspect already.
    fn hear_accuser(&mut self, rumour: Rumour, setup: &Setup, kernel: &mut Kernel<'_>) {
        let Rumour { about, from, .. } = rumour;
        let Some(suspicion) = &mut self.members[about.index()].suspicion else { return };
        let is_known = suspicion.accusers.contains(from);
        let counts = !is_known || setup.has(Bug::AccuserCountsTwice);
        if !counts || suspicion.further >= suspicion.patience.accusers {
            return;
        }
        suspicion.accusers = suspicion.accusers.with(from);
        suspicion.further += 1;
        let lasts_us = suspicion.patience.lasts_us(suspicion.further);
        suspicion.until_us = (suspicion.since_us + lasts_us).max(kernel.steady_now_us());
        self.spread(rumour);
    }

    /// Hears something about itself: it objects if it is accused, and goes on above the number of
    /// an earlier life.
    fn hear_of_itself(&mut self, claim: Claim, setup: &Setup, kernel: &mut Kernel<'_>) {
        let Claim { incarnation, opinion } = claim;
        let is_accused = opinion != Opinion::Alive && incarnation >= self.incarnation;
        if !is_accused && incarnation <= self.incarnation {
            return;
        }
        if is_accused {
            self.doubt(1, kernel);
        }
        let raised = !setup.has(Bug::RefutesEqual);
        self.incarnation = incarnation + u32::from(raised);
        let (by, incarnation) = (self.group.detector(), self.incarnation);
        if is_accused {
            kernel.note(|| Note::Objected(by, incarnation));
        }
        let (about, claim) = (setup.node, Claim::alive(incarnation));
        self.spread(Rumour { about, claim, from: about });
    }

    /// A node of Lifeguard trusts itself less, or more.
    pub(super) fn doubt(&mut self, by: i8, kernel: &mut Kernel<'_>) {
        let score = self.score.saturating_add_signed(by).min(MAX_SCORE);
        if self.is_lifeguard() && score != self.score {
            self.score = score;
            kernel.note(|| Note::ScoreChanged(score));
        }
    }
}
