//! A node of the failure detector lab: it runs heartbeats, SWIM, Lifeguard and a worker.
//!
//! A *group* is the node's instance of SWIM or of Lifeguard. Deadlines use the *steady clock*, a
//! monotonic clock that does not jump when the wall clock does.

use lockstep_kernel::process::{NodeId, Process};

use super::bug::Bug;
use super::claim::Rumour;
use super::kernel::{Kept, RawContext, Timer};
use super::membership::Membership;
use super::message::{Group, Packet, Request, SwimMessage};
use super::note::{Evidence, TraceEvent};
use super::old::OldRule;
use super::opinion::{Detector, Detectors, MemberState};
use super::probing::START_DELAY_STREAM;
use super::setting::{Sender, SettingValues};
use super::setup::NodeConfig;
use super::watch::{Beat, Watch};
use super::worker::Worker;

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    setup: NodeConfig,
    /// The settings from which the current deadlines and timers were computed.
    applied_settings: SettingValues,
    /// The generation, a number that increases with every restart. It is the start time on the
    /// node's clock, or the previous generation plus 1 if that is higher.
    life: u64,
    /// The time of the next heartbeat, on the steady clock.
    beat_us: u64,
    /// The number of heartbeats sent in this generation.
    beats: u32,
    /// The heartbeat records, indexed by node. The node's own entry is unused.
    watches: Vec<Watch>,
    /// The time at which `Timer::Watch` expires, on the steady clock.
    watch_us: Option<u64>,
    /// The last known state of the connection to each node.
    connected: Vec<bool>,
    groups: [Membership; 2],
    worker: Worker,
    /// The receiver of the last automatic job request.
    last_job_target: NodeId,
}

impl Node {
    /// Creates a node that has not started.
    #[must_use]
    pub fn new(setup: NodeConfig) -> Self {
        Self::with(setup, Kept::default(), true)
    }

    fn with(setup: NodeConfig, kept: Kept, connected: bool) -> Self {
        let nodes = usize::from(setup.nodes);
        let group =
            |group: Group| Membership::new(group, &setup, kept.incarnations[group as usize]);
        Self {
            setup,
            applied_settings: setup.features,
            life: kept.life,
            beat_us: 0,
            beats: 0,
            watches: vec![Watch::new(&setup, 0); nodes],
            watch_us: None,
            connected: vec![connected; nodes],
            groups: Group::ALL.map(group),
            worker: Worker::default(),
            last_job_target: setup.node,
        }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    /// Returns the node's generation, which increases with every restart.
    #[must_use]
    pub const fn life(&self) -> u64 {
        self.life
    }

    /// Returns the number of heartbeats sent to each other node in this generation.
    #[must_use]
    pub const fn beats(&self) -> u32 {
        self.beats
    }

    /// Returns the record of another node's heartbeats.
    #[must_use]
    pub fn watch(&self, node: NodeId) -> &Watch {
        &self.watches[node.index()]
    }

    /// Returns the node's state in SWIM or in Lifeguard.
    #[must_use]
    pub const fn group(&self, group: Group) -> &Membership {
        &self.groups[group as usize]
    }

    /// Returns the node's worker.
    #[must_use]
    pub const fn worker(&self) -> &Worker {
        &self.worker
    }

    /// Tells whether the connection to `node` is up, as far as this node knows.
    #[must_use]
    pub fn is_connected(&self, node: NodeId) -> bool {
        self.connected[node.index()]
    }

    /// Tells whether a detector is enabled.
    #[must_use]
    pub const fn runs(&self, by: Detector) -> bool {
        let features = &self.setup.features;
        match by {
            Detector::Connection => self.setup.streams,
            Detector::Swim => features.swim,
            Detector::Lifeguard => features.lifeguard,
            _ => features.heartbeats,
        }
    }

    /// Returns the detectors that consider `about` failed.
    #[must_use]
    pub fn failed_by(&self, about: NodeId) -> Detectors {
        let features = &self.setup.features;
        let heartbeats = features.heartbeats.then(|| self.watch(about).failed_by());
        let mut failed = heartbeats.unwrap_or_default();
        failed.mark(Detector::Connection, self.setup.streams && !self.is_connected(about));
        let has_failed =
            |group| self.group(group).member(about).claim.opinion >= MemberState::Failed;
        failed.mark(Detector::Swim, features.swim && has_failed(Group::Swim));
        failed.mark(Detector::Lifeguard, features.lifeguard && has_failed(Group::Lifeguard));
        failed
    }

    /// Returns a detector's opinion of `about`, or `None` if the detector is disabled.
    #[must_use]
    pub fn opinion(&self, about: NodeId, by: Detector) -> Option<MemberState> {
        if !self.runs(by) {
            return None;
        }
        let failed = |failed| if failed { MemberState::Failed } else { MemberState::Alive };
        Some(match by {
            Detector::Connection => failed(!self.is_connected(about)),
            Detector::Swim => self.group(Group::Swim).member(about).claim.opinion,
            Detector::Lifeguard => self.group(Group::Lifeguard).member(about).claim.opinion,
            _ => {
                let estimate = self.watch(about).estimate(by);
                failed(estimate.is_some_and(|estimate| estimate.failed_us.is_some()))
            }
        })
    }

    /// Handles the heartbeat timer: sends a heartbeat to every other node.
    fn send_heartbeats(&mut self, kernel: &mut RawContext<'_>) {
        let NodeConfig { features, .. } = self.setup;
        self.set_heartbeat_timer(features.beat_us, kernel);
        let by_worker = features.sent_by == Sender::Worker && !self.setup.has(Bug::BeatsWhileStuck);
        // If the worker sends the heartbeats, they stop while it is stalled (Kafka before KIP-62).
        if features.heartbeats && !(by_worker && self.worker.is_stuck()) {
            self.beats += 1;
            let (life, number, apart) = (self.life, self.beats, features.own_connection);
            for to in self.setup.others() {
                let heartbeat = Packet::Heartbeat { life, number, apart };
                if kernel.rules().has(OldRule::GenerationByClock) {
                    kernel.send_without_sync(to, heartbeat);
                } else {
                    // `send` holds the heartbeat until the generation is on disk. A restart then
                    // picks a higher generation than any that the other nodes have seen.
                    kernel.send(to, heartbeat);
                }
            }
        }
        // Heartbeats are disabled, so silence is no evidence of failure.
        if !features.heartbeats {
            let now_us = kernel.steady_now_us();
            self.watches.iter_mut().for_each(|watch| watch.reset_silence(now_us));
        }
        self.arm_watches(kernel);
        self.begin_groups(kernel);
    }

    fn set_heartbeat_timer(&mut self, delay_us: u64, kernel: &mut RawContext<'_>) {
        self.beat_us = kernel.steady_now_us() + delay_us;
        kernel.set_steady_timer(Timer::Beat, delay_us);
    }

    /// Starts each group that is enabled but not yet running.
    fn begin_groups(&mut self, kernel: &mut RawContext<'_>) {
        for group in Group::ALL {
            if self.runs(group.detector()) && !self.group(group).runs() {
                self.groups[group as usize].begin(&self.setup, kernel);
            }
        }
    }

    /// Sets `Timer::Watch` to the earliest deadline, unless it already expires by then.
    fn arm_watches(&mut self, kernel: &mut RawContext<'_>) {
        let dues = self.setup.others().filter_map(|node| self.watch(node).due_us(&self.setup));
        let Some(due_us) = dues.min().filter(|_| self.setup.features.heartbeats) else { return };
        if self.watch_us.is_none_or(|watch_us| due_us < watch_us) {
            self.watch_us = Some(due_us);
            let left_us = due_us.saturating_sub(kernel.steady_now_us());
            kernel.set_steady_timer(Timer::Watch, left_us);
        }
    }

    /// Tells whether `timer` fired late because this node was paused. If so, sets the timer again
    /// with no delay, so that the node reads its waiting messages before it blames anyone.
    fn fired_late(&self, due_us: Option<u64>, timer: Timer, kernel: &mut RawContext<'_>) -> bool {
        let late = due_us.is_some_and(|due_us| kernel.steady_now_us() > due_us);
        let waits = late && !self.setup.has(Bug::BlamesOthers);
        if waits {
            kernel.set_steady_timer(timer, 0);
        }
        waits
    }

    /// Handles `Timer::Watch`: checks the heartbeat deadlines of every other node.
    fn check_deadlines(&mut self, kernel: &mut RawContext<'_>) {
        let due_us = self.watch_us.take();
        if self.fired_late(due_us, Timer::Watch, kernel) {
            self.watch_us = Some(kernel.steady_now_us());
            return;
        }
        if self.setup.features.heartbeats {
            for about in self.setup.others() {
                self.watches[about.index()].check_deadlines(about, &self.setup, kernel);
            }
        }
        self.arm_watches(kernel);
    }

    /// Handles a group's timer.
    fn tick(&mut self, group: Group, kernel: &mut RawContext<'_>) {
        let due_us = self.groups[group as usize].due_us;
        if self.fired_late(due_us, group.timer(), kernel) {
            self.groups[group as usize].due_us = Some(kernel.steady_now_us());
            return;
        }
        if self.runs(group.detector()) {
            self.groups[group as usize].tick(&self.setup, kernel);
        } else {
            // The group is disabled. Drop its state, which would be stale when it is enabled again.
            self.groups[group as usize] = Membership::new(group, &self.setup, 0);
        }
    }

    /// Handles a message of a group, and writes the incarnation to disk if the message raises it.
    fn receive_group_message(
        &mut self,
        group: Group,
        from: NodeId,
        (incarnation, rumours, speech): (u32, &[Rumour], SwimMessage),
        kernel: &mut RawContext<'_>,
    ) {
        let before = self.group(group).incarnation();
        self.groups[group as usize].apply_gossip(from, (incarnation, rumours), &self.setup, kernel);
        let must_write =
            self.group(group).incarnation() != before && !self.setup.has(Bug::NumberKeptOnce);
        let replies_first =
            kernel.rules().has(OldRule::NumberSentFirst) || self.setup.has(Bug::NumberSentFirst);
        // The reply carries the new incarnation, so the number must reach the disk first. Otherwise
        // the node could reuse it after a crash. A message waits only for writes issued before it,
        // so the write is issued before the reply.
        if must_write && !replies_first {
            self.persist(kernel);
        }
        self.groups[group as usize].reply(from, (incarnation, speech), &self.setup, kernel);
        if must_write && replies_first {
            self.persist(kernel);
        }
    }

    /// Writes the generation, and each group's incarnation for the next restart, to disk. Does
    /// nothing unless `kept_number` is set.
    fn persist(&self, kernel: &mut RawContext<'_>) {
        if self.setup.features.kept_number {
            let incarnations = Group::ALL.map(|group| self.group(group).incarnation() + 1);
            kernel.persist(Kept { life: self.life, incarnations });
        }
    }

    /// Sets the timer for the next automatic job request, if a load is configured.
    fn set_load(&self, kernel: &mut RawContext<'_>) {
        let Some(load_us) = self.setup.load_us else { return };
        if kernel.rules().has(OldRule::LoadByClock) {
            kernel.set_timer(Timer::Load, load_us);
        } else {
            kernel.set_steady_timer(Timer::Load, load_us);
        }
    }

    /// Sends a job request to `to`.
    fn request_job(&mut self, to: NodeId, kernel: &mut RawContext<'_>) {
        let number = self.worker.next_request();
        kernel.send_without_sync(to, Packet::Job(number));
    }

    /// Records the state of the connection to `peer`, and traces a change.
    fn set_connected(&mut self, peer: NodeId, connected: bool, kernel: &mut RawContext<'_>) {
        let before = std::mem::replace(&mut self.connected[peer.index()], connected);
        if before != connected {
            let (by, evidence) = (Detector::Connection, Evidence::Connection);
            kernel.trace(|| match connected {
                true => TraceEvent::Recovered(peer, by, evidence),
                false => TraceEvent::Failed(peer, by, evidence),
            });
        }
    }
}

impl Process for Node {
    type Message = Packet;
    type Timer = Timer;
    type Durable = Kept;
    type Operation = Request;
    type TraceEvent = TraceEvent;

    fn start(&mut self, kernel: &mut RawContext<'_>) {
        // Settings may have changed while the node was down.
        self.applied_settings = self.setup.features;
        let shown = kernel.now_us() + 1;
        let by_clock = kernel.rules().has(OldRule::GenerationByClock);
        // Exceed the stored generation even if the clock went back. Otherwise the other nodes would
        // drop the new heartbeats as stale.
        self.life = if by_clock { shown } else { shown.max(self.life + 1) };
        let now_us = kernel.steady_now_us();
        self.watches = vec![Watch::new(&self.setup, now_us); self.watches.len()];
        // Delay the first heartbeat at random, so that nodes that start together do not send
        // together.
        let wait_us = kernel.random_between(START_DELAY_STREAM, 0, self.setup.features.beat_us);
        self.set_heartbeat_timer(wait_us, kernel);
        if self.setup.features.kept_number || by_clock {
            self.persist(kernel);
        } else {
            kernel.persist(Kept { life: self.life, ..Kept::default() });
        }
        self.arm_watches(kernel);
        self.begin_groups(kernel);
        self.set_load(kernel);
    }

    fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut RawContext<'_>) {
        let Self { setup, watches, .. } = self;
        let watch = &mut watches[from.index()];
        match &packet {
            Packet::Heartbeat { life, number, .. } => {
                let beat = Beat { life: *life, number: *number };
                watch.handle_heartbeat((from, beat), setup, kernel);
            }
            // With `any_traffic`, every message is a sign of life, as in RabbitMQ.
            _ if setup.features.any_traffic => {
                watch.record_sign_of_life(from, Evidence::Traffic(0), kernel)
            }
            _ => {}
        }
        self.arm_watches(kernel);
        match packet {
            Packet::Heartbeat { .. } => {}
            Packet::Job(number) => {
                if self.worker.submit(from, number) {
                    kernel.send_without_sync(from, Packet::Done(number));
                }
            }
            Packet::Done(_) => self.worker.count_reply(),
            Packet::Member { group, incarnation, rumours, speech } => {
                if self.runs(group.detector()) {
                    self.receive_group_message(
                        group,
                        from,
                        (incarnation, &rumours, speech),
                        kernel,
                    );
                }
            }
        }
    }

    fn timeout(&mut self, timer: Timer, kernel: &mut RawContext<'_>) {
        match timer {
            Timer::Beat => self.send_heartbeats(kernel),
            Timer::Watch => self.check_deadlines(kernel),
            Timer::Swim => self.tick(Group::Swim, kernel),
            Timer::Lifeguard => self.tick(Group::Lifeguard, kernel),
            Timer::Load => {
                self.set_load(kernel);
                if let Some(to) = self.setup.next_after(self.last_job_target) {
                    self.last_job_target = to;
                    self.request_job(to, kernel);
                }
            }
        }
    }

    fn connected(&mut self, peer: NodeId, kernel: &mut RawContext<'_>) {
        self.set_connected(peer, true, kernel);
    }

    fn disconnected(&mut self, peer: NodeId, kernel: &mut RawContext<'_>) {
        self.set_connected(peer, false, kernel);
    }

    fn is_apart(packet: &Packet) -> bool {
        packet.is_apart()
    }

    fn operate(&mut self, order: Request, kernel: &mut RawContext<'_>) -> bool {
        match order {
            Request::Work(works) if works != self.worker.is_stuck() => return false,
            Request::Work(works) => {
                kernel.trace(
                    || if works { TraceEvent::WorkResumed } else { TraceEvent::WorkStopped },
                );
                for (by, number) in self.worker.set_stuck(!works) {
                    kernel.send_without_sync(by, Packet::Done(number));
                }
            }
            Request::Ask(to) if to == self.setup.node => return false,
            Request::Ask(to) => self.request_job(to, kernel),
        }
        true
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        self.setup.plant(bug, planted);
    }

    fn set(&mut self, setting: u16, value: u64) {
        self.setup.set(setting, value);
    }

    /// Recomputes the deadlines and timers after a settings change.
    fn adjust(&mut self, _: bool, kernel: &mut RawContext<'_>) {
        let (setup, now_us) = (self.setup, kernel.steady_now_us());
        let before = std::mem::replace(&mut self.applied_settings, setup.features);
        for watch in &mut self.watches {
            if !before.heartbeats {
                watch.reset_silence(now_us);
            }
            watch.adjust(&setup);
        }
        if now_us + setup.features.beat_us < self.beat_us {
            self.set_heartbeat_timer(setup.features.beat_us, kernel);
        }
        for group in Group::ALL {
            if !self.group(group).runs() {
                continue;
            }
            if self.runs(group.detector()) {
                self.groups[group as usize].adjust(&setup, kernel);
            } else {
                // The group is disabled. Drop its state, which would be stale when it is enabled
                // again.
                self.groups[group as usize] = Membership::new(group, &setup, 0);
                kernel.cancel_timer(group.timer());
            }
        }
        self.begin_groups(kernel);
        self.arm_watches(kernel);
        if !before.kept_number {
            self.persist(kernel);
        }
    }

    fn durable(&self) -> Kept {
        Kept::default()
    }

    fn recover(&self, kept: &Kept) -> Self {
        Self::with(self.setup, *kept, false)
    }
}
