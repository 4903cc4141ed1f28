//! Probing: in each period a node pings one member, and asks helpers to ping it if no ack arrives
//! (SWIM §3.1).
//!
//! A *helper* is another member, asked with a *ping-req*. In Lifeguard, a helper that gets no ack
//! replies with a *nack*. Times are on the node's steady (monotonic) clock.

use lockstep_kernel::process::NodeId;

use super::bug::Bug;
use super::claim::{Claim, Rumour};
use super::kernel::RawContext;
use super::membership::Membership;
use super::message::SwimMessage;
use super::note::TraceEvent;
use super::opinion::MemberState;
use super::setting::SettingValues;
use super::setup::NodeConfig;
use super::suspicion::Patience;

// The node's random streams, one for each purpose.
const ORDER_STREAM: usize = 0;
const HELPERS_STREAM: usize = 1;
pub(super) const START_DELAY_STREAM: usize = 2;

/// A probe of another node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Probe {
    /// The probed node.
    pub target: NodeId,
    /// The sequence number of the ping.
    pub number: u32,
    /// Whether the target has acked, directly or through a helper.
    pub answered: bool,
    /// The number of helpers asked.
    pub helpers: u8,
    /// The number of helpers that have sent a nack.
    pub nacks: u8,
    /// The time at which to ask helpers, in microseconds, or `u64::MAX` once that has been tried.
    pub(super) ping_request_us: u64,
}

/// An indirect probe that this node runs as a helper.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct IndirectProbe {
    /// The node that sent the ping-req.
    by: NodeId,
    /// The sequence number in the ping-req.
    request_number: u32,
    /// The sequence number of the helper's own ping.
    number: u32,
    /// The time at which the helper gives up, on the steady clock.
    pub(super) until_us: u64,
}

impl Membership {
    /// Starts the protocol. Random delays keep nodes that start together from probing together.
    pub(super) fn begin(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let now_us = kernel.steady_now_us();
        let mut soon = |max_us: u64| now_us + kernel.random_between(START_DELAY_STREAM, 0, max_us);
        self.period_us = soon(setup.features.period_us);
        self.sync_us = Some(soon(setup.features.full_sync_us));
        (self.due_us, self.probe) = (None, None);
        self.arm(setup, kernel);
    }

    /// Applies changed settings. Brings deadlines forward where the new settings are shorter, and
    /// recomputes the timeout of each running suspicion.
    pub(super) fn adjust(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let SettingValues { period_us, ping_timeout_us, full_sync_us, .. } = setup.features;
        let now_us = kernel.steady_now_us();
        let periods = u64::from(self.score) + 1;
        self.period_us = self.period_us.min(now_us + period_us * periods);
        let sync_us = self.sync_us.unwrap_or(u64::MAX).min(now_us + full_sync_us);
        self.sync_us = (full_sync_us > 0).then_some(sync_us);
        let answered_us = now_us + ping_timeout_us;
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.ping_request_us < u64::MAX) {
            probe.ping_request_us = probe.ping_request_us.min(answered_us);
        }
        for indirect_probe in &mut self.indirect_probes {
            indirect_probe.until_us = indirect_probe.until_us.min(answered_us);
        }
        let patience = Patience::of(setup, self.is_lifeguard(), self.size(setup));
        for suspicion in self.members.iter_mut().filter_map(|member| member.suspicion.as_mut()) {
            suspicion.patience = patience;
            suspicion.until_us = suspicion.since_us + patience.lasts_us(suspicion.further);
        }
        self.arm(setup, kernel);
    }

    /// Returns the earliest deadline, on the steady clock.
    fn next_us(&self, setup: &NodeConfig) -> u64 {
        let mut next_us = self.period_us;
        let mut or = |time_us: u64| next_us = next_us.min(time_us);
        if let Some(probe) = &self.probe
            && !probe.answered
            && probe.helpers == 0
            && setup.features.helpers > 0
        {
            or(probe.ping_request_us);
        }
        self.indirect_probes.iter().for_each(|indirect_probe| or(indirect_probe.until_us));
        self.sync_us.into_iter().for_each(&mut or);
        for node in setup.others() {
            let member = self.member(node);
            member.suspicion.iter().for_each(|suspicion| or(suspicion.until_us));
            if member.claim.opinion == MemberState::Failed && setup.features.forget_us > 0 {
                or(member.since_us + setup.features.forget_us);
            }
        }
        next_us
    }

    /// Sets the protocol's timer to the earliest deadline.
    pub(super) fn arm(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let next_us = self.next_us(setup);
        if self.due_us != Some(next_us) {
            self.due_us = Some(next_us);
            let left_us = next_us.saturating_sub(kernel.steady_now_us());
            kernel.set_steady_timer(self.group.timer(), left_us);
        }
    }

    /// Handles the protocol's timer: acts on every deadline that has passed.
    pub(super) fn tick(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let now_us = kernel.steady_now_us();
        self.due_us = None;
        self.expire_indirect_probes(now_us, setup, kernel);
        // No ack within the ping timeout: probe indirectly (SWIM §3.1).
        if self.probe.is_some_and(|probe| !probe.answered && probe.ping_request_us <= now_us) {
            self.ask_helpers(setup, kernel);
        }
        for about in setup.others() {
            let Claim { incarnation, opinion } = self.member(about).claim;
            let member = &mut self.members[about.index()];
            let forget_us = setup.features.forget_us;
            // A suspect that has not objected in time is declared failed (SWIM §4.2). A member that
            // has been failed for `forget_us` is forgotten (memberlist).
            if member.suspicion.is_some_and(|suspicion| suspicion.until_us <= now_us) {
                // Rule: confirm_failure
                self.declare(
                    about,
                    Claim { incarnation, opinion: MemberState::Failed },
                    setup,
                    kernel,
                );
            } else if opinion == MemberState::Failed
                && forget_us > 0
                && member.since_us + forget_us <= now_us
            {
                member.claim = Claim { incarnation: 0, opinion: MemberState::Forgotten };
                self.drop_rumour(about);
                let by = self.group.detector();
                kernel.trace(|| TraceEvent::Forgotten(about, by));
            }
        }
        if self.sync_us.is_none_or(|sync_us| sync_us <= now_us) {
            self.sync(now_us, setup, kernel);
        }
        if self.period_us <= now_us {
            self.end_period(setup, kernel);
            self.begin_period(now_us, setup, kernel);
        }
        self.arm(setup, kernel);
    }

    /// Applies a claim that this node makes itself, by the same rules as a received one.
    fn declare(
        &mut self,
        about: NodeId,
        claim: Claim,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let from = setup.node;
        self.handle_rumour(Rumour { about, claim, from }, from, setup, kernel);
    }

    /// Starts a full sync with the next node in turn, even if that node is considered failed.
    fn sync(&mut self, now_us: u64, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let every_us = setup.features.full_sync_us;
        self.sync_us = (every_us > 0).then_some(now_us + every_us);
        if every_us > 0
            && let Some(partner) = setup.next_after(self.partner)
        {
            self.partner = partner;
            self.send_full_sync(partner, true, setup, kernel);
        }
    }

    /// Ends the protocol period. If the probe got no ack, accuses its target.
    fn end_period(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let Some(probe) = self.probe.take() else { return };
        // Successful probe: lower the local health score (Lifeguard).
        if probe.answered {
            return self
                .adjust_health_score(if setup.has(Bug::DoubtStays) { 0 } else { -1 }, kernel);
        }
        // Failed probe: raise the score by 1 for each helper that sent no nack, or by 1 if no
        // helper was asked. A helper should reply even if the target is down, so its silence
        // suggests that this node is the faulty one (Lifeguard, as in memberlist).
        let silent = i8::try_from(probe.helpers.saturating_sub(probe.nacks)).unwrap_or(i8::MAX);
        self.adjust_health_score(if probe.helpers == 0 { 1 } else { silent }, kernel);

        // Neither the target nor a helper has sent an ack in this period.
        let Claim { incarnation, opinion } = self.member(probe.target).claim;
        // The target is already failed or forgotten.
        if !matches!(opinion, MemberState::Alive | MemberState::Suspect) {
            return;
        }
        let may_object = setup.features.suspicion > 0;
        // No ping of this period was answered: suspect the target (SWIM §4.2). If suspicion is
        // disabled, declare it failed (SWIM §3.1).
        let opinion = if may_object { MemberState::Suspect } else { MemberState::Failed };
        let mut claim = Claim { incarnation, opinion };
        if setup.has(Bug::RaisedByOthers) {
            claim.incarnation += 1;
        }
        // Rule: suspect
        self.declare(probe.target, claim, setup, kernel);
    }

    /// Starts a protocol period and pings the next target (SWIM §3.1).
    fn begin_period(&mut self, now_us: u64, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        // A node in poor health lengthens its period, giving the target more time (Lifeguard).
        let lasts_us = setup.features.period_us * (u64::from(self.score) + 1);
        self.period_us = now_us + lasts_us;
        let Some(target) = self.next_target(setup, kernel) else { return };
        self.pings += 1;
        self.probes += 1;
        let (number, ping_request_us) = (self.pings, now_us + setup.features.ping_timeout_us);
        self.probe =
            Some(Probe { target, number, answered: false, helpers: 0, nacks: 0, ping_request_us });
        self.send_with_gossip(target, SwimMessage::Ping(number), None, setup, kernel);
    }

    /// Returns the next probe target. Each round probes every member once, in a new random order.
    /// Unlike a random choice in each period, this bounds the time between two probes of a member
    /// (SWIM §4.3).
    fn next_target(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) -> Option<NodeId> {
        let is_probed = |node: &NodeId| {
            matches!(
                self.members[node.index()].claim.opinion,
                MemberState::Alive | MemberState::Suspect
            )
        };
        self.round.retain(is_probed);
        if self.round.is_empty() || setup.has(Bug::RandomTarget) {
            self.round = shuffled(setup.others().filter(is_probed).collect(), ORDER_STREAM, kernel);
        }
        self.round.pop()
    }

    /// Sends a ping-req to randomly chosen live members (SWIM §3.1).
    fn ask_helpers(&mut self, setup: &NodeConfig, kernel: &mut RawContext<'_>) {
        let Some(Probe { target, number, .. }) = self.probe else { return };
        let can_help = |node: &NodeId| {
            *node != target && self.member(*node).claim.opinion == MemberState::Alive
        };
        let mut helpers =
            shuffled(setup.others().filter(can_help).collect(), HELPERS_STREAM, kernel);
        helpers.truncate(setup.features.helpers.into());
        if let Some(probe) = &mut self.probe {
            probe.helpers = u8::try_from(helpers.len()).unwrap_or(u8::MAX);
            // Try only once per probe, even if there is no helper to ask.
            probe.ping_request_us = u64::MAX;
        }
        if !helpers.is_empty() {
            let by = self.group.detector();
            kernel.trace(|| TraceEvent::HelpersAsked(target, by));
        }
        // The target has not answered a ping: ask other nodes to ping it, because only the link to
        // it may be at fault (SWIM §3.1).
        for helper in helpers {
            let request = SwimMessage::PingRequest(number, target);
            // Rule: ask_helpers
            self.send_with_gossip(helper, request, None, setup, kernel);
        }
    }

    /// Handles a ping-req from `by`: pings `target` on its behalf (SWIM §3.1).
    pub(super) fn handle_ping_request(
        &mut self,
        (by, request_number): (NodeId, u32),
        target: NodeId,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        self.pings += 1;
        let number = self.pings;
        let until_us = kernel.steady_now_us() + setup.features.ping_timeout_us;
        self.indirect_probes.push(IndirectProbe { by, request_number, number, until_us });
        self.send_with_gossip(target, SwimMessage::Ping(number), None, setup, kernel);
    }

    /// Ends the indirect probes that this node runs as a helper and that have timed out.
    fn expire_indirect_probes(
        &mut self,
        now_us: u64,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        let is_over = |indirect_probe: &IndirectProbe| indirect_probe.until_us <= now_us;
        let over: Vec<IndirectProbe> =
            self.indirect_probes.iter().copied().filter(is_over).collect();
        self.indirect_probes.retain(|indirect_probe| !is_over(indirect_probe));
        for IndirectProbe { by, request_number, .. } in over {
            // The target has not answered the helper in time: send a nack (Lifeguard).
            if self.is_lifeguard() {
                self.send_with_gossip(by, SwimMessage::Nack(request_number), None, setup, kernel);
            }
        }
    }

    /// Handles an ack, for this node's own probe or for one that it runs as a helper.
    pub(super) fn handle_ack(
        &mut self,
        number: u32,
        setup: &NodeConfig,
        kernel: &mut RawContext<'_>,
    ) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
            probe.answered = true;
        }
        let indirect_probe =
            self.indirect_probes.iter().position(|indirect_probe| indirect_probe.number == number);
        let Some(IndirectProbe { by, request_number, .. }) =
            indirect_probe.map(|index| self.indirect_probes.remove(index))
        else {
            return;
        };
        // Relay the ack to the node that sent the ping-req (SWIM §3.1).
        if !setup.has(Bug::HelperKeepsAck) {
            self.send_with_gossip(by, SwimMessage::Ack(request_number), None, setup, kernel);
        }
    }

    /// Counts a helper's nack for the current probe.
    pub(super) fn handle_nack(&mut self, number: u32) {
        if let Some(probe) = self.probe.as_mut().filter(|probe| probe.number == number) {
            probe.nacks = (probe.nacks + 1).min(probe.helpers);
        }
    }
}

/// Returns `nodes` in random order (Fisher–Yates shuffle).
fn shuffled(mut nodes: Vec<NodeId>, purpose: usize, kernel: &mut RawContext<'_>) -> Vec<NodeId> {
    for last in (1..nodes.len()).rev() {
        let drawn = kernel.random_between(purpose, 0, last as u64);
        nodes.swap(last, usize::try_from(drawn).unwrap_or(last));
    }
    nodes
}
