//! A node of the detectors' world, as the kernel runs it: heartbeats, two groups and a worker.

use super::bug::Bug;
use super::claim::Rumour;
use super::kernel::{Kept, Kernel, Timer};
use super::membership::Membership;
use super::message::{Group, Order, Packet, Speech};
use super::note::{Evidence, Note};
use super::old::OldRule;
use super::opinion::{Detector, Detectors, Opinion};
use super::probing::BEGINNING;
use super::setting::{Features, Sender};
use super::setup::Setup;
use super::watch::{Beat, Watch};
use super::worker::Worker;
use crate::sim::process::{NodeId, Process};

/// A node.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Node {
    setup: Setup,
    /// What was set when it worked out last what follows from that.
    known: Features,
    /// Its generation: when it started, by its own clock, but higher than that of any life before.
    life: u64,
    /// When its next heartbeat is due, on the steady clock.
    beat_us: u64,
    /// How many heartbeats it has sent.
    beats: u32,
    /// By node; its own entry is never used.
    watches: Vec<Watch>,
    /// When the timer of the watches runs out, on the steady clock.
    watch_us: Option<u64>,
    /// Whom it is connected with, as far as it knows.
    connected: Vec<bool>,
    groups: [Membership; 2],
    worker: Worker,
    /// Whom it asked for work last, by itself.
    last_asked: NodeId,
}

impl Node {
    /// A node that has not started.
    #[must_use]
    pub fn new(setup: Setup) -> Self {
        Self::with(setup, Kept::default(), true)
    }

    fn with(setup: Setup, kept: Kept, connected: bool) -> Self {
        let nodes = usize::from(setup.nodes);
        let group =
            |group: Group| Membership::new(group, &setup, kept.incarnations[group as usize]);
        Self {
            setup,
            known: setup.features,
            life: kept.life,
            beat_us: 0,
            beats: 0,
            watches: vec![Watch::new(&setup, 0); nodes],
            watch_us: None,
            connected: vec![connected; nodes],
            groups: Group::ALL.map(group),
            worker: Worker::default(),
            last_asked: setup.node,
        }
    }

    /// What it knows from the beginning, and what was set since.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    /// Its generation: a later life has a higher one.
    #[must_use]
    pub const fn life(&self) -> u64 {
        self.life
    }

    /// How many heartbeats it has sent to each of the others in this life.
    #[must_use]
    pub const fn beats(&self) -> u32 {
        self.beats
    }

    /// What it has recorded of another node's heartbeats.
    #[must_use]
    pub fn watch(&self, node: NodeId) -> &Watch {
        &self.watches[node.index()]
    }

    /// Its part in a group.
    #[must_use]
    pub const fn group(&self, group: Group) -> &Membership {
        &self.groups[group as usize]
    }

    /// Its worker.
    #[must_use]
    pub const fn worker(&self) -> &Worker {
        &self.worker
    }

    /// Whether it is connected with another node, as far as it knows.
    #[must_use]
    pub fn is_connected(&self, node: NodeId) -> bool {
        self.connected[node.index()]
    }

    /// Whether a detector runs.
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

    /// The detectors with which another node counts as failed.
    #[must_use]
    pub fn failed_by(&self, about: NodeId) -> Detectors {
        let features = &self.setup.features;
        let heartbeats = features.heartbeats.then(|| self.watch(about).failed_by());
        let mut failed = heartbeats.unwrap_or_default();
        failed.mark(Detector::Connection, self.setup.streams && !self.is_connected(about));
        let has_failed = |group| self.group(group).member(about).claim.opinion >= Opinion::Failed;
        failed.mark(Detector::Swim, features.swim && has_failed(Group::Swim));
        failed.mark(Detector::Lifeguard, features.lifeguard && has_failed(Group::Lifeguard));
        failed
    }

    /// What a detector makes of another node, if it runs.
    #[must_use]
    pub fn opinion(&self, about: NodeId, by: Detector) -> Option<Opinion> {
        if !self.runs(by) {
            return None;
        }
        let failed = |failed| if failed { Opinion::Failed } else { Opinion::Alive };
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

    /// The next heartbeat is due. Where none are sent, silence says nothing.
    fn beat(&mut self, kernel: &mut Kernel<'_>) {
        let Setup { features, .. } = self.setup;
        self.set_beat(features.beat_us, kernel);
        let by_worker = features.sent_by == Sender::Worker && !self.setup.has(Bug::BeatsWhileStuck);
        if features.heartbeats && !(by_worker && self.worker.is_stuck()) {
            self.beats += 1;
            let (life, number, apart) = (self.life, self.beats, features.own_connection);
            for to in self.setup.others() {
                let heartbeat = Packet::Heartbeat { life, number, apart };
                if kernel.rules().has(OldRule::GenerationByClock) {
                    kernel.send_without_sync(to, heartbeat);
                } else {
                    // The next life must know of this one's generation.
                    kernel.send(to, heartbeat);
                }
            }
        }
        if !features.heartbeats {
            let now_us = kernel.steady_now_us();
            self.watches.iter_mut().for_each(|watch| watch.rest(now_us));
        }
        self.arm_watches(kernel);
        self.begin_groups(kernel);
    }

    fn set_beat(&mut self, delay_us: u64, kernel: &mut Kernel<'_>) {
        self.beat_us = kernel.steady_now_us() + delay_us;
        kernel.set_steady_timer(Timer::Beat, delay_us);
    }

    /// Groups that were switched on begin to run.
    fn begin_groups(&mut self, kernel: &mut Kernel<'_>) {
        for group in Group::ALL {
            if self.runs(group.detector()) && !self.group(group).runs() {
                self.groups[group as usize].begin(&self.setup, kernel);
            }
        }
    }

    /// Sets the timer of the watches, if something is due before it would run out.
    fn arm_watches(&mut self, kernel: &mut Kernel<'_>) {
        let dues = self.setup.others().filter_map(|node| self.watch(node).due_us(&self.setup));
        let Some(due_us) = dues.min().filter(|_| self.setup.features.heartbeats) else { return };
        if self.watch_us.is_none_or(|watch_us| due_us < watch_us) {
            self.watch_us = Some(due_us);
            let left_us = due_us.saturating_sub(kernel.steady_now_us());
            kernel.set_steady_timer(Timer::Watch, left_us);
        }
    }

    /// Whether this node was paused itself when a timer should have run out. Then it reads first
    /// what has come meanwhile: the timer runs out once more, after that.
    fn has_overslept(&self, due_us: Option<u64>, timer: Timer, kernel: &mut Kernel<'_>) -> bool {
        let late = due_us.is_some_and(|due_us| kernel.steady_now_us() > due_us);
        let waits = late && !self.setup.has(Bug::BlamesOthers);
        if waits {
            kernel.set_steady_timer(timer, 0);
        }
        waits
    }

    fn look(&mut self, kernel: &mut Kernel<'_>) {
        let due_us = self.watch_us.take();
        if self.has_overslept(due_us, Timer::Watch, kernel) {
            self.watch_us = Some(kernel.steady_now_us());
            return;
        }
        if self.setup.features.heartbeats {
            for about in self.setup.others() {
                self.watches[about.index()].look(about, &self.setup, kernel);
            }
        }
        self.arm_watches(kernel);
    }

    fn tick(&mut self, group: Group, kernel: &mut Kernel<'_>) {
        let due_us = self.groups[group as usize].due_us;
        if self.has_overslept(due_us, group.timer(), kernel) {
            self.groups[group as usize].due_us = Some(kernel.steady_now_us());
            return;
        }
        if self.runs(group.detector()) {
            self.groups[group as usize].tick(&self.setup, kernel);
        } else {
            // It was switched off. What it knew is out of date when it is switched on again.
            self.groups[group as usize] = Membership::new(group, &self.setup, 0);
        }
    }

    /// Handles a message of a group, and writes the incarnation to disk if the message raises it.
    fn receive_in(
        &mut self,
        group: Group,
        from: NodeId,
        (incarnation, rumours, speech): (u32, &[Rumour], Speech),
        kernel: &mut Kernel<'_>,
    ) {
        let before = self.group(group).incarnation();
        self.groups[group as usize].listen(from, (incarnation, rumours), &self.setup, kernel);
        let must_write =
            self.group(group).incarnation() != before && !self.setup.has(Bug::NumberKeptOnce);
        let replies_first =
            kernel.rules().has(OldRule::NumberSentFirst) || self.setup.has(Bug::NumberSentFirst);
        // The reply carries the new incarnation. A message waits only for earlier writes, so the
        // write comes first; otherwise a crash could make the next life reuse the number.
        if must_write && !replies_first {
            self.keep(kernel);
        }
        self.groups[group as usize].reply(from, (incarnation, speech), &self.setup, kernel);
        if must_write && replies_first {
            self.keep(kernel);
        }
    }

    fn keep(&self, kernel: &mut Kernel<'_>) {
        if self.setup.features.kept_number {
            let incarnations = Group::ALL.map(|group| self.group(group).incarnation() + 1);
            kernel.persist(Kept { life: self.life, incarnations });
        }
    }

    /// If it asks for work by itself, it does so again after a while.
    fn set_load(&self, kernel: &mut Kernel<'_>) {
        let Some(load_us) = self.setup.load_us else { return };
        if kernel.rules().has(OldRule::LoadByClock) {
            kernel.set_timer(Timer::Load, load_us);
        } else {
            kernel.set_steady_timer(Timer::Load, load_us);
        }
    }

    /// Asks another node for work.
    fn ask(&mut self, to: NodeId, kernel: &mut Kernel<'_>) {
        let number = self.worker.ask();
        kernel.send_without_sync(to, Packet::Job(number));
    }

    fn connection(&mut self, peer: NodeId, connected: bool, kernel: &mut Kernel<'_>) {
        let before = std::mem::replace(&mut self.connected[peer.index()], connected);
        if before != connected {
            let (by, evidence) = (Detector::Connection, Evidence::Connection);
            kernel.note(|| match connected {
                true => Note::Recovered(peer, by, evidence),
                false => Note::Failed(peer, by, evidence),
            });
        }
    }
}

impl Process for Node {
    type Message = Packet;
    type Timer = Timer;
    type Durable = Kept;
    type Operation = Order;
    type Note = Note;

    fn start(&mut self, kernel: &mut Kernel<'_>) {
        // Settings may have changed while it was down.
        self.known = self.setup.features;
        let shown = kernel.now_us() + 1;
        let by_clock = kernel.rules().has(OldRule::GenerationByClock);
        self.life = if by_clock { shown } else { shown.max(self.life + 1) };
        let now_us = kernel.steady_now_us();
        self.watches = vec![Watch::new(&self.setup, now_us); self.watches.len()];
        // Nodes that start together do not send together.
        let wait_us = kernel.random_between(BEGINNING, 0, self.setup.features.beat_us);
        self.set_beat(wait_us, kernel);
        if self.setup.features.kept_number || by_clock {
            self.keep(kernel);
        } else {
            kernel.persist(Kept { life: self.life, ..Kept::default() });
        }
        self.arm_watches(kernel);
        self.begin_groups(kernel);
        self.set_load(kernel);
    }

    fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut Kernel<'_>) {
        let Self { setup, watches, .. } = self;
        let watch = &mut watches[from.index()];
        match &packet {
            Packet::Heartbeat { life, number, .. } => {
                let beat = Beat { life: *life, number: *number };
                watch.beat((from, beat), setup, kernel);
            }
            _ if setup.features.any_traffic => watch.sign(from, Evidence::Traffic(0), kernel),
            _ => {}
        }
        self.arm_watches(kernel);
        match packet {
            Packet::Heartbeat { .. } => {}
            Packet::Job(number) => {
                if self.worker.take(from, number) {
                    kernel.send_without_sync(from, Packet::Done(number));
                }
            }
            Packet::Done(_) => self.worker.answered(),
            Packet::Member { group, incarnation, rumours, speech } => {
                if self.runs(group.detector()) {
                    self.receive_in(group, from, (incarnation, &rumours, speech), kernel);
                }
            }
        }
    }

    fn timeout(&mut self, timer: Timer, kernel: &mut Kernel<'_>) {
        match timer {
            Timer::Beat => self.beat(kernel),
            Timer::Watch => self.look(kernel),
            Timer::Swim => self.tick(Group::Swim, kernel),
            Timer::Lifeguard => self.tick(Group::Lifeguard, kernel),
            Timer::Load => {
                self.set_load(kernel);
                if let Some(to) = self.setup.next_after(self.last_asked) {
                    self.last_asked = to;
                    self.ask(to, kernel);
                }
            }
        }
    }

    fn connected(&mut self, peer: NodeId, kernel: &mut Kernel<'_>) {
        self.connection(peer, true, kernel);
    }

    fn disconnected(&mut self, peer: NodeId, kernel: &mut Kernel<'_>) {
        self.connection(peer, false, kernel);
    }

    fn is_apart(packet: &Packet) -> bool {
        packet.is_apart()
    }

    fn operate(&mut self, order: Order, kernel: &mut Kernel<'_>) -> bool {
        match order {
            Order::Work(works) if works != self.worker.is_stuck() => return false,
            Order::Work(works) => {
                kernel.note(|| if works { Note::WorkResumed } else { Note::WorkStopped });
                for (by, number) in self.worker.set_stuck(!works) {
                    kernel.send_without_sync(by, Packet::Done(number));
                }
            }
            Order::Ask(to) if to == self.setup.node => return false,
            Order::Ask(to) => self.ask(to, kernel),
        }
        true
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        self.setup.plant(bug, planted);
    }

    fn set(&mut self, setting: u16, value: u64) {
        self.setup.set(setting, value);
    }

    /// All that was worked out or wound up by other settings is done anew here, and only here.
    fn adjust(&mut self, _: bool, kernel: &mut Kernel<'_>) {
        let (setup, now_us) = (self.setup, kernel.steady_now_us());
        let before = std::mem::replace(&mut self.known, setup.features);
        for watch in &mut self.watches {
            if !before.heartbeats {
                watch.rest(now_us);
            }
            watch.adjust(&setup);
        }
        if now_us + setup.features.beat_us < self.beat_us {
            self.set_beat(setup.features.beat_us, kernel);
        }
        for group in Group::ALL {
            if !self.group(group).runs() {
                continue;
            }
            if self.runs(group.detector()) {
                self.groups[group as usize].adjust(&setup, kernel);
            } else {
                // What it knows will be out of date when it is switched on again.
                self.groups[group as usize] = Membership::new(group, &setup, 0);
                kernel.cancel_timer(group.timer());
            }
        }
        self.begin_groups(kernel);
        self.arm_watches(kernel);
        if !before.kept_number {
            self.keep(kernel);
        }
    }

    fn durable(&self) -> Kept {
        Kept::default()
    }

    fn recover(&self, kept: &Kept) -> Self {
        Self::with(self.setup, *kept, false)
    }
}
