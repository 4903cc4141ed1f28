//! The execution of a single step.
//!
//! In a step, a message is delivered, lost or queued for a paused node, a timer expires, a sync
//! completes, or a node crashes. If the step involves the process, the kernel calls it and then
//! carries out its outputs in order. This module also enforces that no message leaves before
//! earlier writes are on disk: [`World::carry_out`] puts the message in the outbox, and
//! [`World::release`] sends it.

use super::connection::{Connection, Ending};
use super::digest::Encode;
use super::disk::DiskSpeed;
use super::event::{EventId, EventKind, LossReason};
use super::network::{DeliveryPlan, MessageId};
use super::process::{Context, NodeId, Output, OutputOf, Process, RawContext, TimerKind};
use super::queue::HELD;
use super::time::LONGEST_RUN_US;
use super::timers::Setting;
use super::world::{Flight, Item, Node, Outgoing, Stepped, World, WorldConfig};

// The tags of step kinds in the digest. Tags are never reused.
const DELIVER: u64 = 1;
const LOSE: u64 = 2;
pub(super) const QUEUE: u64 = 3;
const TIME_OUT: u64 = 4;
const SYNC: u64 = 5;
pub(super) const CHOOSE: u64 = 6;
pub(super) const CONNECT: u64 = 7;
pub(super) const DISCONNECT: u64 = 8;
pub(super) const UNANSWERED: u64 = 9;
const TWIN_TIME_OUT: u64 = 10;

/// A copy of a message that is about to be sent. See [`Flight`] for the fields.
pub(super) struct Departure<M> {
    pub(super) id: MessageId,
    pub(super) message: M,
    pub(super) cause: EventId,
    pub(super) meddling: Option<EventId>,
    pub(super) copies: u8,
}

impl<P: Process> World<P> {
    pub(super) fn start(&mut self, node: NodeId, causes: &[EventId]) {
        let event = self.emit(node, causes, || EventKind::Started);
        self.call(node, event, |process, _, context| process.start(context));
    }

    pub(super) fn time_out(&mut self, time_us: u64) -> Stepped {
        self.begin_step(time_us);
        let (node, timer, cause) = self.timers.take_next();
        if let Some(node) = self.timers.twin_owner(node) {
            self.record(TWIN_TIME_OUT, node, u64::from(timer));
            self.ring_twin(node, timer, cause);
            return Stepped { node: Some(node), meddled: false };
        }
        self.record(TIME_OUT, node, u64::from(timer));
        self.ring(node, timer, cause);
        Stepped { node: Some(node), meddled: false }
    }

    /// Delivers the expiry of `timer` to the process on `node`.
    pub(super) fn ring(&mut self, node: NodeId, timer: u8, cause: EventId) {
        assert!(self.nodes[node.index()].up, "timers of a node that is down are stopped");
        let timer = P::Timer::ALL[usize::from(timer)];
        let event = self.emit(node, &[cause], || EventKind::TimedOut(timer));
        self.call(node, event, |process, _, context| process.timeout(timer, context));
    }

    /// Tells whether a message that is due now is delivered, rather than lost or queued.
    pub(super) fn gets_through(&self, flight: &Flight<P::Message>) -> bool {
        flight.breaks.is_none() && self.nodes[flight.id.to.index()].runs()
    }

    /// Delivers a message to a running node.
    #[inline]
    pub(super) fn deliver(&mut self, flight: Flight<P::Message>) {
        let Flight { id, sent_us, message, cause, meddling, .. } = flight;
        self.record(DELIVER, id.to, 0);
        id.encode(&mut self.digest);
        message.encode(&mut self.digest);
        let event = self.emit_on_the_way((id, cause, meddling), || EventKind::Delivered {
            id,
            sent_us,
            message: message.clone(),
        });
        if self.node(id.to).lies() && !self.deliver_to_twin(id, &message, event) {
            return;
        }
        self.call(id.to, event, |process, _, context| process.receive(id.from, message, context));
    }

    /// Handles a message that is lost in flight, or that reaches a crashed or paused node.
    pub(super) fn miss(&mut self, flight: Flight<P::Message>) {
        let MessageId { from, to, .. } = flight.id;
        if let Some((_, reason)) = flight.breaks {
            self.record(LOSE, to, reason as u64);
            let event = self.lose(&flight, reason);
            if reason == LossReason::Chance && self.has_streams() {
                // All retransmissions were lost, so the connection breaks.
                self.break_connection(from, to, Ending::Reset, event);
                self.dial(Connection::place(from, to), event);
            }
        } else if !self.nodes[to.index()].up {
            self.record(LOSE, to, LossReason::Down as u64);
            self.lose(&flight, LossReason::Down);
        } else {
            self.record(QUEUE, to, 0);
            flight.id.encode(&mut self.digest);
            let Flight { id, cause, meddling, .. } = flight;
            self.emit_on_the_way((id, cause, meddling), || EventKind::Queued);
            self.nodes[to.index()].backlog.push(Item::Arrived(flight));
        }
    }

    pub(super) fn lose(&mut self, flight: &Flight<P::Message>, reason: LossReason) -> EventId {
        flight.id.encode(&mut self.digest);
        let Flight { id, sent_us, due_us, ref message, cause, meddling, .. } = *flight;
        self.emit_on_the_way((id, cause, meddling), || EventKind::Lost {
            id,
            sent_us,
            due_us,
            message: message.clone(),
            reason,
        })
    }

    /// Emits an event for a message in flight. Its causes are the send event and the last
    /// intervention that affected the message, if any.
    fn emit_on_the_way(
        &mut self,
        (id, cause, meddling): (MessageId, EventId, Option<EventId>),
        what: impl FnOnce() -> EventKind<P>,
    ) -> EventId {
        match meddling {
            Some(meddling) => self.emit(id.to, &[cause, meddling], what),
            None => self.emit(id.to, &[cause], what),
        }
    }

    /// Calls `handle` with the node's process and synced state, then carries out the outputs.
    pub(super) fn call(
        &mut self,
        node: NodeId,
        event: EventId,
        handle: impl FnOnce(&mut P, &P::Durable, &mut Context<'_, P>),
    ) {
        let narrates = self.events.is_some();
        let Node { process, disk, clock, luck, .. } = &mut self.nodes[node.index()];
        let (now, outputs) = ((&*clock, self.now_us), &mut self.outputs);
        let mut context =
            RawContext::new(node, now, event, luck, outputs, narrates).by(self.surroundings.rules);
        handle(process, disk.synced(), &mut context);
        if !self.outputs.is_empty() {
            if self.node(node).lies() {
                self.censor_outputs(node);
            }
            let mut outputs = std::mem::take(&mut self.outputs);
            for output in outputs.drain(..) {
                self.carry_out(node, event, output);
            }
            self.outputs = outputs;
        }
    }

    fn carry_out(&mut self, node: NodeId, event: EventId, output: OutputOf<P>) {
        match output {
            Output::Send { to, message, waits } => {
                let Node { disk, outbox, .. } = &mut self.nodes[node.index()];
                if waits && disk.is_behind() {
                    let needs = disk.requested();
                    outbox.push_back(Outgoing { to, message, needs, cause: event });
                } else {
                    self.send(node, to, message, &[event]);
                }
            }
            Output::SetTimer { timer, delay_us, steady } => {
                let (now_us, sequence) = (self.now_us, self.next_sequence());
                let setting = Setting { now_us, delay_us, steady, sequence, cause: event };
                let clock = &self.nodes[node.index()].clock;
                self.timers.set(node, timer.number(), clock, setting);
            }
            Output::CancelTimer(timer) => self.timers.stop(node, timer.number()),
            Output::Persist(durable) => {
                let cause = self.emit(node, &[event], || EventKind::Persisted);
                if self.nodes[node.index()].disk.persist(durable, cause) {
                    self.begin_sync(node);
                }
            }
            Output::TraceEvent { note, causes } => self.keep_note(node, event, note, causes),
        }
    }

    /// Records a trace event that a node emitted while it handled `event`.
    pub(super) fn keep_note(
        &mut self,
        node: NodeId,
        event: EventId,
        note: P::TraceEvent,
        mut causes: Vec<EventId>,
    ) {
        causes.insert(0, event);
        let id = EventId::new(self.steps, self.note_ordinal);
        self.note_ordinal += 1;
        self.keep(id, node, &causes, || EventKind::Noted(note));
    }

    pub(super) fn send(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: P::Message,
        causes: &[EventId],
    ) {
        if self.has_streams() {
            return self.stream((from, to), message, causes);
        }
        let place = self.link_place(from, to);
        let (count, plan, doubled) = self.links[place].accept();
        let id = MessageId { from, to, count, copy: 0 };
        let due_us = self.now_us + plan.delay_us;
        let cause =
            self.emit(from, causes, || EventKind::Sent { id, due_us, message: message.clone() });
        let meddling = self.links[place].cut_by;
        let copies = u8::from(doubled.is_some());
        if let Some(plan) = doubled {
            let id = MessageId { copy: 1, ..id };
            let message = message.clone();
            self.launch(plan, Departure { id, message, cause, meddling, copies });
        }
        self.launch(plan, Departure { id, message, cause, meddling, copies });
    }

    #[inline(always)]
    pub(super) fn launch(&mut self, plan: DeliveryPlan, departure: Departure<P::Message>) {
        let Departure { id, message, cause, meddling, copies } = departure;
        let sent_us = self.now_us;
        let due_us = sent_us + plan.delay_us;
        let reason =
            if self.link(id.from, id.to).up { LossReason::Chance } else { LossReason::Cut };
        let breaks = plan.breaks_us.map(|after_us| (sent_us + after_us, reason));
        let key = (breaks.map_or(due_us, |(time_us, _)| time_us), self.next_sequence());
        let (held_us, alone_us, holds) = (None, due_us, false);
        let flight = Flight {
            id,
            sent_us,
            due_us,
            breaks,
            message,
            cause,
            meddling,
            copies,
            held_us,
            alone_us,
            apart: false,
            holds,
        };
        self.queue.push(key, Item::Flight(flight));
        if self.manual.is_on {
            self.hold_flights(Some(id));
        }
    }

    fn begin_sync(&mut self, node: NodeId) {
        let WorldConfig { sync_min_us, sync_max_us, .. } = self.surroundings;
        let Node { disk, sync_luck, .. } = &self.nodes[node.index()];
        let number = disk.running().expect("a sync begins with a write");
        let speed = disk.speed;
        let delay_us = match speed {
            DiskSpeed::Slow(sync_us) => sync_us,
            _ => sync_luck.between(number, 0, sync_min_us, sync_max_us),
        };
        let key = (self.now_us + delay_us, self.next_sequence());
        let key = if matches!(speed, DiskSpeed::Hung) { HELD } else { key };
        self.queue.push(key, Item::Sync { node, number });
    }

    /// Takes a node's sync out of the queue. Returns `false` if it had none there.
    fn cancel_sync(&mut self, at: NodeId) -> bool {
        let queued = self.queue.len();
        self.queue.retain(|item| !matches!(item, Item::Sync { node, .. } if *node == at));
        self.queue.len() < queued
    }

    /// Changes the speed of a node's disk, and starts its sync again. A sync that has already
    /// finished, and waits only for its paused node, stays finished.
    pub(super) fn set_disk(&mut self, at: NodeId, speed: DiskSpeed) {
        let before = std::mem::replace(&mut self.nodes[at.index()].disk.speed, speed);
        if before != speed && self.cancel_sync(at) {
            self.begin_sync(at);
        }
        self.survey_disks();
    }

    /// Recomputes [`Self::max_sync_us`] after a change of a disk, a crash or a restart.
    #[inline(never)]
    pub(super) fn survey_disks(&mut self) {
        self.max_sync_us = self.surroundings.sync_max_us;
        for node in &self.nodes {
            let sync_us = match node.disk.speed {
                DiskSpeed::Slow(sync_us) if node.up => sync_us,
                DiskSpeed::Hung if node.up => LONGEST_RUN_US,
                _ => 0,
            };
            self.max_sync_us = self.max_sync_us.max(sync_us);
        }
    }

    pub(super) fn complete_sync(&mut self, at: NodeId, number: u64) {
        let node = &mut self.nodes[at.index()];
        assert_eq!(node.disk.running(), Some(number), "a crash takes its syncs out of the queue");
        if node.paused {
            let cause = node.disk.cause();
            node.backlog.push(Item::Sync { node: at, number });
            self.record(QUEUE, at, number);
            self.emit(at, cause.as_slice(), || EventKind::Queued);
            return;
        }
        let cause = node.disk.complete();
        self.record(SYNC, at, number);
        let event = self.emit(at, &[cause], || EventKind::Synced);
        if self.nodes[at.index()].disk.running().is_some() {
            self.begin_sync(at);
        }
        self.release(at, event);
        self.call(at, event, |process, durable, context| process.synced(durable, context));
    }

    /// Sends the messages in the outbox whose writes are now durable.
    fn release(&mut self, at: NodeId, event: EventId) {
        loop {
            let Node { disk, outbox, .. } = &mut self.nodes[at.index()];
            let synced = disk.synced_number();
            if outbox.front().is_none_or(|outgoing| outgoing.needs > synced) {
                return;
            }
            let Some(Outgoing { to, message, cause, .. }) = outbox.pop_front() else { return };
            self.send(at, to, message, &[cause, event]);
        }
    }

    /// Crashes a node, which loses everything except the synced state on its disk.
    pub(super) fn crash(&mut self, at: NodeId, event: EventId) {
        self.stop_lying(at);
        let node = &mut self.nodes[at.index()];
        node.up = false;
        (node.paused, node.is_set_anew) = (false, false);
        node.outbox.clear();
        node.disk.lose_unsynced();
        node.process = node.process.recover(node.disk.synced());
        let backlog = std::mem::take(&mut node.backlog);
        self.timers.stop_all(at);
        self.cancel_sync(at);
        self.survey_disks();
        for item in backlog {
            if let Item::Arrived(flight) = item {
                self.lose(&flight, LossReason::Down);
            }
        }
        if self.has_streams() {
            self.disconnect_all(at, event);
        }
    }
}
