//! The two generals: however many messages two parties exchange, they cannot agree for certain over
//! a network that may lose any of them.
//!
//! Two generals are to attack the same enemy at the same hour. Whoever attacks alone is beaten. The
//! first general decides on it and sends the second one the plan. But the messenger may be caught,
//! so the second general confirms that the plan has come; that messenger may be caught as well, so
//! the first general confirms the confirmation; and so on. The problem is from Akkoyunlu, Ekanadham
//! and Huber, "Some constraints and tradeoffs in the design of network communications" (1975); the
//! generals are from Gray, "Notes on Data Base Operating Systems" (1978).
//!
//! **The rule.** How many confirmations there are is agreed on before (a [`Setting`]), so both know
//! which message is the last. A general attacks if all messages but the last have come. Of two
//! generals, the one who sends the last message cannot ask for more: nothing will come after it.
//!
//! **What it is worth.** If an earlier message is lost, nobody attacks. If exactly the last one is
//! lost, its sender attacks alone. With more confirmations another message is the last one, and
//! that is all that changes.
//!
//! Nobody sends a message twice. A general has no disk: whoever crashes forgets what has come, and
//! whoever comes back after the hour has missed it.
//!
//! - [`rules`]: what can be set, and what can be broken.

pub mod rules;
#[cfg(test)]
mod tests;

use std::convert::Infallible;

use crate::sim::digest::{Digest, Encode};
use crate::sim::process::{Context, NodeId, Process, TimerKind};
use rules::{Bug, Setting};

/// The general who sends the plan.
const FIRST: NodeId = NodeId(0);
/// The general who gets it.
const SECOND: NodeId = NodeId(1);

/// A message, by its number. The first is the plan, and each later one confirms the one before.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Message(pub u8);

impl Encode for Message {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.0.into());
    }
}

/// The only timer: it runs out at the hour.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Hour;

impl TimerKind for Hour {
    const ALL: &'static [Self] = &[Self];

    fn number(self) -> u8 {
        0
    }
}

/// What a general says about himself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// It is the hour, and he attacks.
    Attacked,
    /// It is the hour, and he does not.
    Stayed,
}

impl Note {
    /// Its name in results.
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
    /// When to attack, on the general's own clock, in microseconds.
    hour_us: u64,
    /// [`Setting::Confirmations`].
    confirmations: u8,
    /// [`Bug::AttackUnconfirmed`].
    attacks_unconfirmed: bool,
    /// The number of the last message that has come: all before it have come too, else it would not
    /// have been sent. Who made the plan begins with 0, and who has not heard of it has nothing.
    heard: Option<u8>,
    /// Whether he attacked, once it has been decided.
    attacked: Option<bool>,
}

impl General {
    /// A general who has heard nothing yet.
    #[must_use]
    pub const fn new(hour_us: u64, confirmations: u8) -> Self {
        let attacks_unconfirmed = false;
        Self { hour_us, confirmations, attacks_unconfirmed, heard: None, attacked: None }
    }

    /// How many confirmations there are.
    #[must_use]
    pub const fn confirmations(&self) -> u8 {
        self.confirmations
    }

    /// The number of the last message that has come; 0: he made the plan, and nothing has come.
    #[must_use]
    pub const fn heard(&self) -> Option<u8> {
        self.heard
    }

    /// Whether he attacked, once it has been decided.
    #[must_use]
    pub const fn attacked(&self) -> Option<bool> {
        self.attacked
    }

    /// Whether he knows that all messages but the last have come. With the plan there is one more
    /// message than there are confirmations, so that the last but one has their number.
    fn is_sure(&self) -> bool {
        self.heard >= Some(self.confirmations)
    }
}

impl Process for General {
    type Message = Message;
    type Timer = Hour;
    type Durable = ();
    type Operation = Infallible;
    type Note = Note;

    fn start(&mut self, context: &mut Context<'_, Self>) {
        let Some(left_us) = self.hour_us.checked_sub(context.now_us()) else {
            self.attacked = Some(false);
            return;
        };
        context.set_timer(Hour, left_us);
        if context.node() == FIRST {
            self.heard = Some(0);
            context.send(SECOND, Message(1));
        }
    }

    fn receive(&mut self, from: NodeId, message: Message, context: &mut Context<'_, Self>) {
        let Message(number) = message;
        self.heard = self.heard.max(Some(number));
        if number <= self.confirmations {
            context.send(from, Message(number + 1));
        }
    }

    fn timeout(&mut self, _: Hour, context: &mut Context<'_, Self>) {
        let has_plan = self.heard.is_some();
        let attacks = self.is_sure() || self.attacks_unconfirmed && has_plan;
        self.attacked = Some(attacks);
        context.note(|| if attacks { Note::Attacked } else { Note::Stayed });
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
