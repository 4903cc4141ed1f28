//! A producer: it puts one message at a time, and retries until the message is reported as stored.
//!
//! The producer computes each message's *owner*, the broker that accepts the put, from the ring. It
//! learns of new rings from the *keeper* (the membership controller). A broker that gets a put for
//! a message that it does not own also replies with its ring.
//!
//! A retry keeps the message's number, so that brokers can deduplicate it. A producer that gets no
//! reply cannot know whether the message is stored.

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::kernel::{Kernel, Timer, set_timer};
use super::message::{Attempt, Packet, Passing};
use super::note::Note;
use super::old::OldRule;
use super::record::{Content, Draft, Id};
use super::ring::{Ring, Table};
use super::setup::{RETRY_US, Setup};

/// The maximum number of messages that wait behind the current put.
pub const MAX_WAITING: usize = 10_000;
/// The indexes of the producer's random streams: for the delays between generated messages, and for
/// their groups.
const LOAD_STREAM: usize = 0;
const SAMPLE_STREAM: usize = 1;
/// The groups of generated messages. Half of the generated messages have no group.
const GROUPS: [&str; 3] = ["red", "green", "blue"];

/// A producer's timing.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Pace {
    /// The timeout of the first attempt, in microseconds.
    pub timeout_us: u64,
    /// The mean time between two generated messages, in microseconds. With `None`, the producer
    /// puts messages only on request.
    pub load_us: Option<u64>,
}

/// A message that was put. It is kept for the checks; no rule of the protocol reads it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Put {
    /// The message's content.
    pub content: Rc<Content>,
    /// The time of the first attempt, in microseconds of true time (the simulator's own clock).
    pub began_us: u64,
    /// The time at which the producer learned that the message is stored, in microseconds of true
    /// time.
    pub stored_us: Option<u64>,
    /// Whether the producer crashed before it got a reply.
    pub is_forgotten: bool,
}

/// A producer.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Producer {
    setup: Setup,
    pace: Pace,
    table: Rc<Table>,
    waiting: VecDeque<Draft>,
    /// The number of attempts at the current put, or `None` if there is no current put.
    attempts: Option<u32>,
    puts: SharedList<Put>,
}

impl Producer {
    /// Creates a producer that has put nothing.
    #[must_use]
    pub fn new(setup: Setup, pace: Pace) -> Self {
        let table = Rc::new(Table::new(setup.first_ring(), 0));
        Self {
            setup,
            pace,
            table,
            waiting: VecDeque::new(),
            attempts: None,
            puts: SharedList::default(),
        }
    }

    /// Returns the producer after a crash. It continues its message numbers, because brokers would
    /// mistake a reused number for a retry. A real producer could take its numbers from a clock.
    pub(super) fn recovered(&self) -> Self {
        let mut new = Self { puts: self.puts.clone(), ..Self::new(self.setup, self.pace) };
        if self.attempts.is_some()
            && let Some(put) = new.puts.pop()
        {
            new.puts.push(Put { is_forgotten: true, ..put });
        }
        new
    }

    /// Returns the node's identity and current settings.
    #[must_use]
    pub const fn setup(&self) -> &Setup {
        &self.setup
    }

    pub(super) const fn setup_mut(&mut self) -> &mut Setup {
        &mut self.setup
    }

    /// Returns all puts so far, including the current one.
    #[must_use]
    pub const fn puts(&self) -> &SharedList<Put> {
        &self.puts
    }

    /// Returns the number of messages that wait behind the current put.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Returns the number of attempts at the current put, if there is one.
    #[must_use]
    pub const fn attempts(&self) -> Option<u32> {
        self.attempts
    }

    /// Returns the message of the current put, if there is one.
    #[must_use]
    pub fn pending(&self) -> Option<Id> {
        let number = u32::try_from(self.puts.len()).unwrap_or(u32::MAX);
        self.attempts.map(|_| Id::new(self.setup.node, number, 0))
    }

    pub(super) fn start(&mut self, kernel: &mut Kernel<'_>) {
        self.schedule_load(kernel);
    }

    /// Sets the timer for the next generated message, if the producer generates any.
    fn schedule_load(&self, kernel: &mut Kernel<'_>) {
        if let Some(mean_us) = self.pace.load_us {
            let delay_us = kernel.random_between(LOAD_STREAM, mean_us / 2, mean_us + mean_us / 2);
            set_timer(kernel, Timer::Load, delay_us.max(1));
        }
    }

    /// Queues `times` puts of `draft`. Returns `false` if too many messages would be waiting.
    pub(super) fn enqueue(&mut self, draft: &Draft, times: u16, kernel: &mut Kernel<'_>) -> bool {
        if self.waiting.len() + usize::from(times) > MAX_WAITING {
            return false;
        }
        self.waiting.extend((0..times).map(|_| draft.clone()));
        self.put_next(kernel);
        true
    }

    /// Puts the next message, if none is being put.
    fn put_next(&mut self, kernel: &mut Kernel<'_>) {
        if self.attempts.is_some() {
            return;
        }
        let Some(draft) = self.waiting.pop_front() else { return };
        let number = u32::try_from(self.puts.len() + 1).unwrap_or(u32::MAX);
        let producer = self.setup.node;
        let content = Rc::new(Content::new(producer, number, draft));
        kernel.note(|| Note::Put(Id::new(producer, number, 0)));
        let began_us = kernel.true_now_us();
        self.puts.push(Put { content, began_us, stored_us: None, is_forgotten: false });
        self.attempts = Some(0);
        self.send(kernel);
    }

    /// Returns the owner of the current put's message.
    fn owner(&self) -> Option<NodeId> {
        self.attempts?;
        Some(self.table.places(self.puts.last()?.content.key, 0).owner)
    }

    /// Sends the newest message to its owner.
    fn send(&mut self, kernel: &mut Kernel<'_>) {
        if let Some(owner) = self.owner() {
            self.attempt(&[owner], kernel);
        }
    }

    /// Repeats a put that was not answered in time.
    fn retry_put(&mut self, kernel: &mut Kernel<'_>) {
        let (Some(number), Some(owner)) = (self.attempts, self.owner()) else { return };
        let members = self.table.ring().members;
        let in_turn = |among: NodeSet, turn: u32| {
            among.iter().cycle().nth(turn as usize % among.len().max(1) as usize)
        };
        if kernel.rules().has(OldRule::ProducersNotTold) {
            let other = in_turn(members, number / 2).filter(|_| number % 2 == 1);
            return self.attempt(&[other.unwrap_or(owner)], kernel);
        }
        // The owner may have changed, and the keeper's new ring may have been lost. So send the put
        // to one other broker too, because a broker that is not the owner replies with its ring.
        // Successive retries take the other brokers in turn.
        match in_turn(members.without(owner), number - 1) {
            Some(other) => self.attempt(&[owner, other], kernel),
            None => self.attempt(&[owner], kernel),
        }
    }

    /// Sends the newest message to `brokers`, and sets the timer for the next attempt.
    fn attempt(&mut self, brokers: &[NodeId], kernel: &mut Kernel<'_>) {
        let (Some(number), Some(put)) = (self.attempts, self.puts.last()) else { return };
        let attempt = Attempt { number, epoch: self.table.ring().epoch };
        for broker in brokers {
            let content = Rc::clone(&put.content);
            kernel.send(*broker, Packet::Put { content, attempt, passing: Passing::default() });
        }
        self.attempts = Some(number.saturating_add(1));
        // Back off: double the timeout, but only once. Longer timeouts would delay the retry that
        // finds a new owner after a crash.
        let max_doublings = if kernel.rules().has(OldRule::ProducersNotTold) { 3 } else { 1 };
        let timeout_us = self.pace.timeout_us << number.min(max_doublings);
        set_timer(kernel, Timer::RequestTimeout, timeout_us);
    }

    pub(super) fn receive(&mut self, from: NodeId, packet: Packet, kernel: &mut Kernel<'_>) {
        let newest = self.puts.last().map(|put| put.content.number);
        match packet {
            // The current put is stored. Only now start the next, which keeps the puts in order.
            Packet::Stored { number } if newest == Some(number) && self.attempts.is_some() => {
                self.attempts = None;
                kernel.cancel_timer(Timer::RequestTimeout);
                if let Some(put) = self.puts.pop() {
                    let producer = self.setup.node;
                    kernel.note(|| Note::Stored(Id::new(producer, number, 0)));
                    self.puts.push(Put { stored_us: Some(kernel.true_now_us()), ..put });
                }
                self.put_next(kernel);
            }
            // Wrong broker, and its ring is newer: retry at the owner under that ring.
            Packet::Moved { number, ring } if self.adopt(ring) && newest == Some(number) => {
                self.send(kernel);
            }
            _ if kernel.rules().has(OldRule::ProducersNotTold) => {}
            // Our ring names the sender as the owner, but the sender disagrees, because it has not
            // learned of that ring yet. Retry soon.
            Packet::Moved { number, .. }
                if newest == Some(number) && self.owner() == Some(from) =>
            {
                set_timer(kernel, Timer::RequestTimeout, RETRY_US.min(self.pace.timeout_us));
            }
            // New ring: if the owner has changed, retry at once.
            Packet::Ring { ring, .. } => {
                let before = self.owner();
                if self.adopt(ring) && self.owner() != before {
                    self.send(kernel);
                }
            }
            _ => {}
        }
    }

    /// Adopts `ring` if it is newer, and tells whether it was.
    fn adopt(&mut self, ring: Ring) -> bool {
        let is_newer = ring.epoch > self.table.ring().epoch;
        if is_newer {
            self.table = Rc::new(Table::new(ring, 0));
        }
        is_newer
    }

    pub(super) fn timeout(&mut self, timer: Timer, kernel: &mut Kernel<'_>) {
        match timer {
            Timer::RequestTimeout => self.retry_put(kernel),
            Timer::Load => {
                let sample = kernel.random_between(SAMPLE_STREAM, 0, 2 * GROUPS.len() as u64 - 1);
                // Backpressure: generate no messages while the brokers cannot keep up.
                if self.waiting.len() < 10 {
                    let group = GROUPS.get(usize::try_from(sample).unwrap_or(usize::MAX));
                    let body = format!("job {}", self.puts.len() + self.waiting.len() + 1);
                    let group = group.map(ToString::to_string);
                    self.waiting.push_back(Draft { body, group, ..Draft::default() });
                    self.put_next(kernel);
                }
                self.schedule_load(kernel);
            }
            _ => {}
        }
    }

    /// Returns the members of the newest ring that the producer knows.
    #[must_use]
    pub fn members(&self) -> NodeSet {
        self.table.ring().members
    }
}
