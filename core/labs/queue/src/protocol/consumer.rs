//! A consumer: it receives messages, processes them and acknowledges them.
//!
//! It processes one message at a time, in order of arrival. The others are *prefetched*: they wait
//! while their visibility timeouts run. The consumer finishes a message even if its timeout has
//! expired and another consumer has received it.
//!
//! If there is a *ledger* (a database outside the queue), processing has an effect there. The
//! consumer has the ledger record the effect before it acknowledges the message.
//!
//! A *manual* consumer (the setting `manual_consumers`) gives brokers no credit. When it is told to
//! *take*, it gives one broker credit for one message, like a long poll in Amazon SQS. It then
//! processes that message until it is told to *ack*.
//!
//! *True time* is the simulator's own clock. It is recorded only for the *checks*, which test the
//! queue's guarantees. The protocol uses the node's *steady clock*, which never jumps.

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::bug::Bug;
use super::kernel::{RawContext, Timer, set_timer, steady_us};
use super::message::Packet;
use super::note::TraceEvent;
use super::old::OldRule;
use super::record::{Content, Id};
use super::setup::{NodeConfig, RETRY_US};

/// The interval at which a consumer renews its subscriptions, in microseconds. Renewals are needed
/// because a broker may have restarted, or a delivery may have been lost.
const RENEWAL_US: u64 = 1_000_000;
/// The index of the random stream from which processing times are drawn.
const WORK_STREAM: usize = 0;

/// The outcome of processing a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Outcome {
    /// Processing has not finished.
    Working,
    /// Processing succeeded.
    Done,
    /// Processing failed, or the consumer left before it finished.
    Failed,
    /// The message crashed the consumer.
    Killed,
}

/// One attempt to process a message. It is kept for the checks; no rule of the protocol reads it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Run {
    /// The message.
    pub id: Id,
    /// The message's content.
    pub content: Rc<Content>,
    /// The delivery's number, from 1.
    pub delivery: u32,
    /// The start of processing, in microseconds of true time.
    pub began_us: u64,
    /// The end of processing, in microseconds of true time.
    pub ended_us: Option<u64>,
    /// The outcome.
    pub outcome: Outcome,
    /// The time at which a broker confirmed the acknowledgement, in microseconds of true time.
    pub acked_us: Option<u64>,
    /// Whether a broker replied that the acknowledgement came too late.
    pub too_late: bool,
}

/// A message that a consumer holds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Held {
    /// The broker that delivered it.
    pub from: NodeId,
    /// The message's id.
    pub id: Id,
    /// The message's content.
    pub content: Rc<Content>,
    /// The delivery's number, from 1.
    pub delivery: u32,
    /// The consumer's estimate of when the visibility timeout expires, in microseconds on its
    /// steady clock.
    pub until_us: u64,
}

/// An acknowledgement that is repeated until it is answered.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct PendingAck {
    held: Held,
    /// The index of the attempt in `runs`.
    run: usize,
    /// Whether the ledger has recorded the effect, or there is no ledger.
    is_booked: bool,
    /// The number of sends so far. It first counts the requests to the ledger. Once the ledger has
    /// recorded the effect, it restarts at 0 and counts the acknowledgements.
    attempts: u8,
    /// The time of the last send, in microseconds on the consumer's steady clock.
    sent_us: u64,
}

/// A consumer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Consumer {
    setup: NodeConfig,
    /// The minimum and maximum processing time of a message that specifies none, in microseconds.
    work_us: (u64, u64),
    is_subscribed: bool,
    /// The incarnation number. It rises when the consumer restarts or rejoins.
    life: u32,
    /// The unfinished messages. The consumer processes the first.
    pub(super) prefetched: VecDeque<Held>,
    /// Whether the timer for extending visibility timeouts is set.
    pub(super) is_extending: bool,
    /// The broker that a manual consumer has asked for a message, until one arrives.
    pub(super) asked: Option<NodeId>,
    /// The number of deliveries accepted so far.
    given: u64,
    /// The last delivery refused for lack of room, with its broker. It is kept for the checks.
    refused: Option<(Id, u32, NodeId)>,
    /// The index in `runs` of the current attempt.
    run: Option<usize>,
    pending_acks: Vec<PendingAck>,
    /// The brokers that have delivered a message since the last renewal. Under
    /// [`OldRule::PocketsUntold`], a renewal skips them.
    delivering: NodeSet,
    runs: SharedList<Run>,
    /// The number of successful attempts.
    works: u64,
}

impl Consumer {
    /// Creates a consumer that holds no messages.
    #[must_use]
    pub fn new(setup: NodeConfig, work_us: (u64, u64)) -> Self {
        Self {
            setup,
            work_us,
            is_subscribed: true,
            life: 0,
            prefetched: VecDeque::new(),
            is_extending: false,
            asked: None,
            given: 0,
            refused: None,
            run: None,
            pending_acks: Vec::new(),
            delivering: NodeSet::EMPTY,
            runs: SharedList::default(),
            works: 0,
        }
    }

    /// Returns the consumer after a crash, without its messages. Its history is kept for the
    /// checks.
    pub(super) fn recovered(&self) -> Self {
        let (runs, is_subscribed, life) = (self.runs.clone(), self.is_subscribed, self.life + 1);
        let (works, given) = (self.works, self.given);
        Self { runs, is_subscribed, life, works, given, ..Self::new(self.setup, self.work_us) }
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &NodeConfig {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut NodeConfig {
        &mut self.setup
    }

    /// Returns the messages that the consumer holds and has not finished.
    pub fn prefetched(&self) -> impl ExactSizeIterator<Item = &Held> {
        self.prefetched.iter()
    }

    /// Returns the number of deliveries accepted so far. New deliveries join the end of
    /// [`Self::prefetched`]: if this number has risen by 2, at most the last two there are new.
    #[must_use]
    pub const fn given(&self) -> u64 {
        self.given
    }

    /// Returns the last delivery refused for lack of room: the message, the delivery's number and
    /// the broker.
    #[must_use]
    pub const fn refused(&self) -> Option<(Id, u32, NodeId)> {
        self.refused
    }

    /// Returns the message and delivery number of each unanswered acknowledgement.
    pub fn pending_acks(&self) -> impl Iterator<Item = (Id, u32)> {
        self.pending_acks.iter().map(|done| (done.held.id, done.held.delivery))
    }

    /// Tells whether the first of [`Self::pending_acks`] is held back until the ledger answers.
    #[must_use]
    pub fn awaits_ledger(&self) -> bool {
        self.pending_acks.first().is_some_and(|done| !done.is_booked)
    }

    /// Tells whether the consumer takes and acknowledges messages only when it is told to.
    #[must_use]
    pub const fn is_manual(&self) -> bool {
        self.setup.features.manual_consumers
    }

    /// Returns the broker from which a manual consumer awaits a message.
    #[must_use]
    pub const fn asked(&self) -> Option<NodeId> {
        self.asked
    }

    /// Tells whether the consumer is subscribed, that is, has not left.
    #[must_use]
    pub const fn is_subscribed(&self) -> bool {
        self.is_subscribed
    }

    /// Returns the current attempt to process a message.
    #[must_use]
    pub fn run(&self) -> Option<&Run> {
        self.runs.get(self.run?)
    }

    /// Returns the number of successful attempts.
    #[must_use]
    pub const fn works(&self) -> u64 {
        self.works
    }

    /// Returns all attempts so far.
    #[must_use]
    pub const fn runs(&self) -> &SharedList<Run> {
        &self.runs
    }

    pub(super) fn start(&mut self, kernel: &mut RawContext<'_>) {
        set_timer(kernel, Timer::Renewal, RENEWAL_US);
        self.subscribe_to_all(kernel);
    }

    /// Subscribes at every broker, unless the consumer has left.
    fn subscribe_to_all(&self, kernel: &mut RawContext<'_>) {
        if self.is_subscribed {
            let brokers = self.setup.layout.brokers();
            brokers.for_each(|broker| self.subscribe(broker, kernel));
        }
    }

    fn subscribe(&self, broker: NodeId, kernel: &mut RawContext<'_>) {
        let is_told = Self::reports_held_messages(kernel);
        let own = self.prefetched.iter().filter(|held| is_told && held.from == broker);
        let has = own.map(|held| (held.id, held.delivery)).collect();
        let (credit, life) = (self.credit(broker), self.life);
        kernel.send(broker, Packet::Subscribe { credit, life, has });
    }

    /// Returns the number of messages that the consumer is willing to hold from `broker`.
    fn credit(&self, broker: NodeId) -> u32 {
        if self.is_manual() {
            u32::from(self.asked == Some(broker))
        } else {
            self.setup.features.credit
        }
    }

    /// Asks `broker` for one message, in place of any earlier request. Returns `false` unless the
    /// consumer is manual, subscribed and without a message.
    pub(super) fn take(&mut self, broker: NodeId, kernel: &mut RawContext<'_>) -> bool {
        let is_free = self.is_manual() && self.is_subscribed && self.prefetched.is_empty();
        if !is_free || broker.0 >= self.setup.layout.brokers {
            return false;
        }
        if self.asked != Some(broker) {
            self.stop_asking(kernel);
        }
        self.asked = Some(broker);
        self.subscribe(broker, kernel);
        true
    }

    /// Withdraws the credit that a manual consumer has given, if any.
    fn stop_asking(&mut self, kernel: &mut RawContext<'_>) {
        if let Some(broker) = self.asked.take() {
            self.subscribe(broker, kernel);
        }
    }

    /// Finishes the current message. Returns `false` unless the consumer is manual and has one.
    pub(super) fn ack(&mut self, kernel: &mut RawContext<'_>) -> bool {
        let has_message = self.is_manual() && self.run.is_some();
        if has_message {
            self.finish(kernel);
        }
        has_message
    }

    /// Tells whether subscriptions list the messages that the consumer holds.
    fn reports_held_messages(kernel: &RawContext<'_>) -> bool {
        !kernel.rules().has(OldRule::PocketsUntold)
    }

    /// Subscribes again when a connection opens: the broker may have restarted and lost the
    /// subscription.
    pub(super) fn connected(&self, peer: NodeId, kernel: &mut RawContext<'_>) {
        if self.is_subscribed && peer.0 < self.setup.layout.brokers {
            self.subscribe(peer, kernel);
        }
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut RawContext<'_>) {
        match packet {
            Packet::Deliver { id, content, delivery, visible_us, life } => {
                self.delivering = self.delivering.with(from);
                let is_known = |held: &Held| (held.id, held.delivery) == (id, delivery);
                let is_done = |done: &PendingAck| is_known(&done.held);
                // Delivery to an earlier incarnation: subscribe again, so that the broker learns of
                // the restart and requeues the message.
                if self.is_subscribed && life != self.life {
                    return self.subscribe(from, kernel);
                }
                if !self.is_subscribed {
                    // The broker does not know that this consumer has left: tell it again.
                    if !kernel.rules().has(OldRule::LeaversDropSilently) {
                        kernel.send(from, Packet::Unsubscribe { life });
                    }
                    return;
                }
                // Duplicate of a delivery that is held or being acknowledged: drop it.
                if self.prefetched.iter().any(is_known) || self.pending_acks.iter().any(is_done) {
                    return;
                }
                // Over the prefetch limit: reject the message, so that the broker requeues it.
                if Self::reports_held_messages(kernel) && !self.has_room_for(from) {
                    self.refused = Some((id, delivery, from));
                    // The broker has missed that a manual consumer has withdrawn its credit.
                    if self.is_manual() {
                        self.subscribe(from, kernel);
                    }
                    return kernel.send(from, Packet::Nack { id, delivery });
                }
                let until_us = steady_us(kernel) + visible_us;
                self.prefetched.push_back(Held { from, id, content, delivery, until_us });
                self.given += 1;
                self.stop_asking(kernel);
                self.extend_later(kernel);
                self.start_processing(kernel);
            }
            Packet::Acked { id } => self.ack_answered(id, false, kernel),
            Packet::TooLate { id } => self.ack_answered(id, true, kernel),
            // The broker has restarted the visibility timeout.
            Packet::Extended { id } => {
                let until_us = steady_us(kernel) + self.setup.features.visibility_us;
                let held = self.prefetched.iter_mut().filter(|held| held.id == id);
                held.for_each(|held| held.until_us = until_us);
            }
            // The ledger has the effect, so the message may now be acknowledged.
            Packet::Booked { id } => {
                let same = |done: &&mut PendingAck| done.held.id == id && !done.is_booked;
                if let Some(done) = self.pending_acks.iter_mut().find(same) {
                    done.is_booked = true;
                    done.attempts = 0;
                    self.send_acks(kernel);
                }
            }
            _ => {}
        }
    }

    /// Tells whether the consumer holds fewer messages from `broker` than its credit (prefetch
    /// limit). The broker's own test is not enough: a delivery may arrive late, or the credit may
    /// have changed since the broker sent it.
    fn has_room_for(&self, broker: NodeId) -> bool {
        let own = self.prefetched.iter().filter(|held| held.from == broker);
        own.count() < self.credit(broker) as usize
    }

    /// Records a broker's reply to an acknowledgement, and stops repeating that acknowledgement.
    fn ack_answered(&mut self, id: Id, too_late: bool, kernel: &mut RawContext<'_>) {
        let Some(index) = self.pending_acks.iter().position(|done| done.held.id == id) else {
            return;
        };
        let run = self.pending_acks.remove(index).run;
        let now_us = kernel.true_now_us();
        self.runs.update(run, |run| {
            run.too_late = too_late;
            run.acked_us = (!too_late).then_some(now_us);
        });
    }

    /// Starts processing the next message, if the consumer is idle.
    fn start_processing(&mut self, kernel: &mut RawContext<'_>) {
        let Some(held) = self.prefetched.front().filter(|_| self.run.is_none()) else { return };
        self.schedule_work(kernel);
        let (id, content) = (held.id, Rc::clone(&held.content));
        kernel.trace(|| TraceEvent::Began(id));
        self.run = Some(self.runs.len());
        self.runs.push(Run {
            id,
            content,
            delivery: held.delivery,
            began_us: kernel.true_now_us(),
            ended_us: None,
            outcome: Outcome::Working,
            acked_us: None,
            too_late: false,
        });
    }

    /// Sets the timer that ends the processing of the first message. A manual consumer has none.
    pub(super) fn schedule_work(&self, kernel: &mut RawContext<'_>) {
        let Some(held) = self.prefetched.front().filter(|_| !self.is_manual()) else {
            return kernel.cancel_timer(Timer::Work);
        };
        let (low, high) = self.work_us;
        let default_us = kernel.random_between(WORK_STREAM, low, high);
        set_timer(kernel, Timer::Work, held.content.draft.work_us.unwrap_or(default_us));
    }

    pub(super) fn timeout(&mut self, timer: Timer, kernel: &mut RawContext<'_>) {
        match timer {
            Timer::Work => self.finish(kernel),
            Timer::Retry => self.send_acks(kernel),
            // Extend the visibility timeout of every held message, including the prefetched ones.
            Timer::Visibility => {
                self.is_extending = false;
                for held in &self.prefetched {
                    let (id, delivery) = (held.id, held.delivery);
                    kernel.send(held.from, Packet::Extend { id, delivery });
                }
                if !self.setup.has(Bug::ExtendsOnce) {
                    self.extend_later(kernel);
                }
            }
            Timer::Renewal => {
                let renews_all = Self::reports_held_messages(kernel);
                for broker in self.setup.layout.brokers().filter(|_| self.is_subscribed) {
                    if renews_all || !self.delivering.contains(broker) {
                        self.subscribe(broker, kernel);
                    }
                }
                self.delivering = NodeSet::EMPTY;
                set_timer(kernel, Timer::Renewal, RENEWAL_US);
            }
            _ => {}
        }
    }

    /// Sets the timer for extending the visibility timeouts of all held messages, unless it is
    /// already set. It fires after a third of the visibility timeout, which leaves time for a
    /// second request if the first is lost.
    fn extend_later(&mut self, kernel: &mut RawContext<'_>) {
        if !self.setup.features.extending || self.prefetched.is_empty() {
            return;
        }
        let visibility_us = self.setup.features.visibility_us;
        if kernel.rules().has(OldRule::ArrivalsPutExtensionsOff) {
            set_timer(kernel, Timer::Visibility, visibility_us / 2);
        } else if !self.is_extending {
            self.is_extending = true;
            set_timer(kernel, Timer::Visibility, visibility_us / 3);
        }
    }

    /// Ends the processing of the current message, and starts on the next.
    fn finish(&mut self, kernel: &mut RawContext<'_>) {
        let (Some(run), Some(held)) = (self.run.take(), self.prefetched.pop_front()) else {
            return;
        };
        let (id, delivery) = (held.id, held.delivery);
        let draft = &held.content.draft;
        let (outcome, note) = match () {
            () if draft.kills => (Outcome::Killed, TraceEvent::Killed(id)),
            () if delivery <= draft.fails.into() => (Outcome::Failed, TraceEvent::Failed(id)),
            () => (Outcome::Done, TraceEvent::Worked(id)),
        };
        let now_us = kernel.true_now_us();
        self.runs.update(run, |run| (run.outcome, run.ended_us) = (outcome, Some(now_us)));
        kernel.trace(|| note);
        match outcome {
            Outcome::Killed => {
                // Poison message: a supervisor restarts the consumer at once, without its messages.
                self.prefetched.clear();
                self.pending_acks.clear();
                self.life += 1;
                self.subscribe_to_all(kernel);
            }
            // Failure: reject the message, so that the broker need not wait for the timeout.
            Outcome::Failed => kernel.send(held.from, Packet::Nack { id, delivery }),
            // Success. The consumer acknowledges only after processing, so that a crash during
            // processing causes a redelivery instead of losing the message.
            Outcome::Working | Outcome::Done => {
                self.works += 1;
                let is_booked = self.setup.layout.ledger().is_none();
                self.pending_acks.push(PendingAck {
                    held,
                    run,
                    is_booked,
                    attempts: 0,
                    sent_us: 0,
                });
                // The work is done: acknowledge the message, until the broker confirms that.
                // Rule: finish_work
                self.send_acks(kernel);
            }
        }
        self.start_processing(kernel);
    }

    /// Sends the acknowledgements that are new or due for a retry. If the ledger has not recorded a
    /// message's effect yet, sends the effect instead.
    fn send_acks(&mut self, kernel: &mut RawContext<'_>) {
        let (layout, confirmed) = (self.setup.layout, self.setup.features.confirmed_acks);
        let (now_us, awaits) = (steady_us(kernel), !kernel.rules().has(OldRule::AnswersNotAwaited));
        let is_due = |done: &&mut PendingAck| {
            !awaits || done.attempts == 0 || done.sent_us + RETRY_US <= now_us
        };
        for done in self.pending_acks.iter_mut().filter(is_due) {
            done.sent_us = now_us;
            let Held { from, id, delivery, ref content, .. } = done.held;
            let first = done.attempts == 0;
            done.attempts = done.attempts.wrapping_add(1);
            match layout.ledger().filter(|_| !done.is_booked) {
                Some(ledger) => {
                    kernel.send(ledger, Packet::Book { id, content: Rc::clone(content) })
                }
                None => {
                    // The broker that delivered the message may be gone. Each retry therefore goes
                    // to the next broker, which forwards it to the message's owner.
                    let next = from.0.wrapping_add(done.attempts) % layout.brokers;
                    let to = if first { from } else { NodeId(next) };
                    let (key, by) = (content.key, self.setup.node);
                    kernel.send(to, Packet::Ack { id, delivery, key, by });
                }
            }
        }
        // Without `confirmed_acks`, an acknowledgement is sent only once.
        if !confirmed {
            self.pending_acks.retain(|done| !done.is_booked);
        }
        match self.pending_acks.iter().map(|done| done.sent_us).min() {
            None => kernel.cancel_timer(Timer::Retry),
            Some(_) if !awaits => set_timer(kernel, Timer::Retry, RETRY_US),
            Some(first_us) => {
                set_timer(kernel, Timer::Retry, (first_us + RETRY_US).saturating_sub(now_us));
            }
        }
    }

    /// Leaves and gives back the held messages, or rejoins. Returns `false` if nothing changes.
    pub(super) fn set_subscribed(
        &mut self,
        is_subscribed: bool,
        kernel: &mut RawContext<'_>,
    ) -> bool {
        if self.is_subscribed == is_subscribed {
            return false;
        }
        self.is_subscribed = is_subscribed;
        if is_subscribed {
            self.life += 1;
            self.subscribe_to_all(kernel);
            return true;
        }
        if let Some(run) = self.run.take() {
            let now_us = kernel.true_now_us();
            self.runs
                .update(run, |run| (run.outcome, run.ended_us) = (Outcome::Failed, Some(now_us)));
            kernel.cancel_timer(Timer::Work);
        }
        self.prefetched.clear();
        self.asked = None;
        let life = self.life;
        self.setup
            .layout
            .brokers()
            .for_each(|broker| kernel.send(broker, Packet::Unsubscribe { life }));
        true
    }
}
