//! The manual mode, in which no message arrives and no timer expires unless a choice asks for it.
//!
//! [`Choice::Manual`] switches it. The choices that move the run on are the ordinary
//! [`Choice::Deliver`], [`Choice::Lose`] and [`Choice::Fire`], so a manual run has links, digests
//! and branches like any other.
//!
//! - **Messages** between two nodes are held. A cut link still loses them, but chance does not.
//! - **Timers** become overdue and wait. Clocks go on showing simulated time, because protocols
//!   read them: with frozen time, no pre-vote would ever be granted.
//! - **Syncs, a node's messages to itself and connection signals** go on by themselves.
//!
//! A choice that waits until [`World::earliest_us`] makes things late but never early, so leases
//! and other guarantees that rest on clocks keep holding.
//!
//! When the mode ends, each message travels for the rest of its delay, and each overdue timer
//! starts again. If they all expired at once, every follower would stand for election.

use super::choice::Choice;
use super::event::EventId;
use super::network::MessageId;
use super::order::arrange;
use super::process::{NodeId, Process, TimerKind};
use super::queue::HELD;
use super::timers::Slot;
use super::world::{Flight, Item, World};

/// The world's record of the manual mode.
#[derive(Clone, Debug, Default)]
pub(super) struct Manual {
    pub(super) is_on: bool,
    /// The messages under a [`Choice::Hold`], which outlasts the mode.
    held: Vec<MessageId>,
    /// The time at which the mode last ended, if it has.
    ended_us: Option<u64>,
    /// The earliest end of the mode at which a timer was started again that may still be running.
    late_since_us: u64,
    /// The expiry of the last timer that was started again.
    late_until_us: u64,
}

impl<P: Process> World<P> {
    /// Tells whether the manual mode is on.
    #[must_use]
    pub const fn is_manual(&self) -> bool {
        self.manual.is_on
    }

    /// Tells whether a choice holds a message back, or the manual mode holds all.
    #[must_use]
    pub fn is_held(&self) -> bool {
        self.is_manual() || self.flights().any(|flight| flight.held_us.is_some())
    }

    /// Tells whether the manual mode has left a timer running that expires later than its node
    /// asked, or may do so.
    #[must_use]
    pub fn has_late_timers(&self) -> bool {
        self.is_manual() || self.manual.ended_us.is_some() && self.now_us <= self.late_until_us()
    }

    /// Returns the time by which the timers that the manual mode has made late have expired, or 0
    /// if the mode has never ended.
    #[must_use]
    pub const fn late_until_us(&self) -> u64 {
        self.manual.late_until_us
    }

    /// Returns the time by which the pending connection signals have arrived and the late timers
    /// have expired. A fault-free period starts no earlier.
    #[must_use]
    pub fn settles_us(&self) -> u64 {
        self.connections_settle_us().max(self.late_until_us())
    }

    /// Lists the held messages in the order in which they were sent.
    #[must_use]
    pub fn waiting(&self) -> Vec<&Flight<P::Message>> {
        let mut held: Vec<_> = self.flights().filter(|flight| flight.held_us.is_some()).collect();
        arrange(&mut held, |Flight { cause, id, .. }| {
            (cause.step(), u64::from(cause.ordinal()) << 8 | u64::from(id.copy))
        });
        held
    }

    /// Tells whether an earlier message on its stream has to arrive before `flight`.
    #[must_use]
    pub fn is_behind_another(&self, flight: &Flight<P::Message>) -> bool {
        let MessageId { from, to, count, .. } = flight.id;
        let is_ahead = |other: &Flight<P::Message>| {
            other.is_on((from, to), flight.apart) && other.id.count < count && !other.is_lost()
        };
        self.has_streams() && self.flights().any(is_ahead)
    }

    /// Returns a timer of a node's second copy, if the node is split and the timer is running.
    #[must_use]
    pub fn twin_timer(&self, node: NodeId, timer: P::Timer) -> Option<&Slot> {
        self.node(node).twin()?;
        self.timers.get(self.timers.twin_of(node), timer.number())
    }

    /// Returns the running timer that a choice makes expire.
    #[must_use]
    pub fn fired_by(&self, choice: &Choice<P::Operation>) -> Option<&Slot> {
        let known = |timer: u8| P::Timer::ALL.get(usize::from(timer)).copied();
        match *choice {
            Choice::Fire { node, timer } => self.timer(node, known(timer)?),
            Choice::FireTwin { node, timer } => self.twin_timer(node, known(timer)?),
            _ => None,
        }
    }

    /// Returns the first time from now on at which `choice` makes no message arrive and no timer
    /// expire before it is due.
    #[must_use]
    pub fn earliest_us(&self, choice: &Choice<P::Operation>) -> u64 {
        let due_us = match choice {
            Choice::Deliver(id) => self.flights().find(|it| it.id == *id).map(|it| it.due_us),
            _ => self.fired_by(choice).map(|slot| slot.due_us),
        };
        due_us.unwrap_or(0).max(self.now_us)
    }

    /// Switches the manual mode on or off.
    pub(super) fn set_manual(&mut self, is_on: bool, event: EventId) {
        match (std::mem::replace(&mut self.manual.is_on, is_on), is_on) {
            (false, true) => {
                let streams = self.has_streams();
                let is_chosen = |it: &&Flight<_>| it.holds || !streams && it.held_us.is_some();
                self.manual.held = self.flights().filter(is_chosen).map(|it| it.id).collect();
                self.hold_flights(None);
            }
            (true, false) => {
                self.release_flights(event);
                self.release_timers();
            }
            _ => {}
        }
    }

    /// Holds again what `choice` has set going: a restart and a resume thaw a node's timers, and a
    /// delay ends a hold.
    pub(super) fn stay_manual(&mut self, choice: &Choice<P::Operation>) {
        match *choice {
            Choice::Hold(id) => self.manual.held.push(id),
            Choice::Delay { message, .. } => {
                self.manual.held.retain(|id| *id != message);
                self.hold_flights(Some(message));
            }
            _ => {}
        }
        for node in (0..).map(NodeId).take(self.nodes.len()) {
            self.timers.freeze(node, true);
        }
    }

    /// Holds one message, or all. Those that are lost or stay on their node are left alone.
    #[cold]
    pub(super) fn hold_flights(&mut self, only: Option<MessageId>) {
        let now_us = self.now_us;
        self.queue.reschedule(|_, item| {
            let Item::Flight(flight) = item else { return None };
            let id = flight.id;
            if only.is_some_and(|only| only != id) || id.from == id.to || flight.is_lost() {
                return None;
            }
            (flight.breaks, flight.holds) = (None, true);
            flight.held_us.get_or_insert(now_us);
            Some(HELD)
        });
    }

    /// Lets each message that the mode holds travel for the rest of its delay.
    fn release_flights(&mut self, event: EventId) {
        let (chosen, streams) = (std::mem::take(&mut self.manual.held), self.has_streams());
        let mut heads: Vec<(MessageId, bool)> = Vec::new();
        let Self { queue, sequence, now_us, .. } = self;
        queue.reschedule(|_, item| {
            let Item::Flight(flight) = item else { return None };
            let held_us = flight.held_us.filter(|_| !chosen.contains(&flight.id))?;
            let due_us = now_us.saturating_add(flight.due_us.saturating_sub(held_us));
            (flight.alone_us, flight.holds, flight.meddling) = (due_us, false, Some(event));
            if streams {
                if !heads.iter().any(|(id, apart)| flight.is_on((id.from, id.to), *apart)) {
                    heads.push((flight.id, flight.apart));
                }
                return None;
            }
            (flight.due_us, flight.held_us) = (due_us, None);
            *sequence += 1;
            Some((due_us, *sequence))
        });
        heads.into_iter().for_each(|(id, _)| self.rank(id, 0, event));
    }

    /// Starts the overdue timers again, and lets those of running nodes expire.
    fn release_timers(&mut self) {
        if self.now_us > self.late_until_us() {
            self.manual.late_since_us = self.now_us;
        }
        self.manual.ended_us = Some(self.now_us);
        self.manual.late_until_us = self.late_until_us().max(self.now_us);
        for (id, node) in (0..).map(NodeId).zip(&self.nodes) {
            let rules = self.surroundings.rules;
            let due_us = self.timers.restart_overdue(id, &node.clock, self.now_us, rules);
            self.manual.late_until_us = self.manual.late_until_us.max(due_us);
            self.timers.freeze(id, node.paused);
        }
    }

    /// Follows the timers of `node` that were started again, after its clock has moved them.
    pub(super) fn follow_late_timers(&mut self, node: NodeId) {
        let Some(ended_us) = self.manual.ended_us else { return };
        let restarts_us = self.manual.late_since_us..=ended_us;
        let running = P::Timer::ALL.iter().filter_map(|timer| self.timer(node, *timer));
        let late = running.filter(|slot| restarts_us.contains(&slot.set_us));
        self.manual.late_until_us = late.map(|it| it.due_us).fold(self.late_until_us(), u64::max);
    }
}
