//! The two generals: however many messages two actors exchange, they cannot agree for certain over
//! a network that may lose any of them.
//!
//! Two generals must attack the same enemy at the same hour; a general who attacks alone is
//! defeated. The first general sends the plan to the second. The messenger may be captured, so the
//! second general confirms the plan. That messenger may be captured too, so the first general
//! confirms the confirmation, and so on. The problem is from Akkoyunlu, Ekanadham and Huber, "Some
//! constraints and tradeoffs in the design of network communications" (1975); the generals are from
//! Gray, "Notes on Data Base Operating Systems" (1978).
//!
//! **The rule.** The number of confirmations is agreed in advance (a [`Setting`]), so both generals
//! know which message is the last. A general attacks if he knows that all messages but the last
//! have arrived. The rule cannot include the last message: no reply follows it, so its sender never
//! learns whether it arrived.
//!
//! **Its limit.** If an earlier message is lost, neither general attacks. If only the last one is
//! lost, its sender attacks alone. More confirmations only change which message is the last.
//!
//! A lost message is not resent. A general has no disk, so a crash erases the messages that he has
//! received. If he restarts after the hour, he does not attack.
//!
//! - [`rules`]: the settings and planted bugs.

pub mod rules;
#[cfg(test)]
mod tests;

use std::convert::Infallible;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::process::{Context, NodeId, Process, TimerKind};

use rules::{Bug, Setting};

/// The general who sends the plan.
const FIRST: NodeId = NodeId(0);
/// The general who receives the plan.
const SECOND: NodeId = NodeId(1);

/// A message, identified by its number. Message 1 is the plan; each later one confirms the previous
/// one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message(pub u8);

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.0.into());
    }
}

/// The only timer. It expires at the hour of attack.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hour;

impl TimerKind for Hour {
    const ALL: &'static [Self] = &[Self];

    fn number(self) -> u8 {
        0
    }
}

/// A general's trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// The general attacked at the hour.
    Attacked,
    /// The general did not attack at the hour.
    Stayed,
}

impl TraceEvent {
    /// Returns the event's name in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Attacked => "attacked",
            Self::Stayed => "stayed",
        }
    }
}

/// A general.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct General {
    /// The time of the attack by the general's own clock, in microseconds.
    hour_us: u64,
    /// [`Setting::Confirmations`].
    confirmations: u8,
    /// [`Bug::AttackUnconfirmed`].
    attacks_unconfirmed: bool,
    /// The highest message number received. All earlier messages have arrived too, or this one
    /// would not have been sent. The first general starts with 0, because he knows the plan without
    /// a message. The second starts with `None`.
    heard: Option<u8>,
    /// Whether he attacked, once he has decided.
    attacked: Option<bool>,
}

impl General {
    /// Creates a general who has received nothing yet.
    #[must_use]
    pub const fn new(hour_us: u64, confirmations: u8) -> Self {
        let attacks_unconfirmed = false;
        Self { hour_us, confirmations, attacks_unconfirmed, heard: None, attacked: None }
    }

    /// Returns the agreed number of confirmations.
    #[must_use]
    pub const fn confirmations(&self) -> u8 {
        self.confirmations
    }

    /// Returns the highest message number received, or 0 if he made the plan and has no reply yet.
    /// Returns `None` if he does not know the plan.
    #[must_use]
    pub const fn heard(&self) -> Option<u8> {
        self.heard
    }

    /// Tells whether he attacked, once he has decided.
    #[must_use]
    pub const fn attacked(&self) -> Option<bool> {
        self.attacked
    }

    /// Tells whether he knows that all messages but the last have arrived. With 2 confirmations,
    /// the plan is message 1 and the confirmations are messages 2 and 3. So he must have received
    /// message 2 or a later one.
    fn is_sure(&self) -> bool {
        self.heard >= Some(self.confirmations)
    }
}

impl Process for General {
    type Message = Message;
    type Timer = Hour;
    type Durable = ();
    type Operation = Infallible;
    type TraceEvent = TraceEvent;

    fn start(&mut self, context: &mut Context<'_, Self>) {
        let Some(left_us) = self.hour_us.checked_sub(context.now_us()) else {
            // Restarted after the hour: the general has missed the attack.
            self.attacked = Some(false);
            return;
        };
        context.set_timer(Hour, left_us);
        // The first general opens the exchange with the plan.
        if context.node() == FIRST {
            self.heard = Some(0);
            context.send(SECOND, Message(1));
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let Message(number) = message;
        self.heard = self.heard.max(Some(number));
        // Confirm every message but the last: a finite protocol has to end somewhere.
        if number <= self.confirmations {
            context.send(from, Message(number + 1));
        }
    }

    fn timeout(&mut self, _: Hour, context: &mut Context<'_, Self>) {
        let has_plan = self.heard.is_some();
        // Attack only if all messages but the last have arrived. With the planted bug, knowing the
        // plan is enough.
        let attacks = self.is_sure() || self.attacks_unconfirmed && has_plan;
        self.attacked = Some(attacks);
        context.trace(|| if attacks { TraceEvent::Attacked } else { TraceEvent::Stayed });
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if bug == Bug::AttackUnconfirmed as u16 {
            self.attacks_unconfirmed = planted;
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        if setting == Setting::Confirmations as u16 {
            self.confirmations = Setting::Confirmations.clamped(value);
        }
    }

    fn durable(&self) {}

    fn recover(&self, (): &()) -> Self {
        Self { heard: None, attacked: None, ..self.clone() }
    }
}
