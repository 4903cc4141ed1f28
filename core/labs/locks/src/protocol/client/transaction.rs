//! A running transaction: its progress and its failed steps.

use std::rc::Rc;

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;

use crate::protocol::command::{Cause, Command, Refusal, TableRequest};
use crate::protocol::payload::{Access, Verdict};
use crate::protocol::script::{MAX_STEPS, Script, Step};
use crate::protocol::{Resource, Token};

/// The reason why a step failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Why {
    /// A table refused the request.
    Refused(Refusal),
    /// The wait for a lock timed out.
    TimedOut,
    /// The vault rejected the access.
    Judged(Verdict),
    /// The attempt was aborted. The cause is `None` if the table no longer knows it.
    Aborted(Option<Cause>),
    /// The session ended, and its locks are lost.
    LostSession,
    /// The item is sold out.
    SoldOut,
}

impl Why {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Refused(refusal) => refusal.name(),
            Self::TimedOut => "timed_out",
            Self::Judged(verdict) => verdict.name(),
            Self::Aborted(Some(cause)) => cause.name(),
            Self::Aborted(None) => "aborted",
            Self::LostSession => "lost_session",
            Self::SoldOut => "sold_out",
        }
    }
}

/// The failure of a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Mishap {
    /// The transaction number.
    pub transaction: u64,
    /// The attempt of the transaction.
    pub attempt: u64,
    /// The index of the step in the script.
    pub place: u8,
    /// The reason why the step failed.
    pub why: Why,
    /// The time, in microseconds of true time.
    pub at_us: u64,
}

/// An outstanding call to a table.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Calling {
    /// The request.
    pub ask: TableRequest,
    /// The time of the first try, in microseconds of true time.
    pub since_us: u64,
    /// The number of waiters ahead, as last reported. `None` if the client was not told to wait.
    pub ahead: Option<u32>,
    /// The index of the table's group.
    pub(super) link: u8,
    pub(super) request: u64,
    pub(super) tries: u32,
    /// The server that was asked last.
    pub(super) to: NodeId,
    pub(super) command: Rc<Command>,
    /// Whether a reply has arrived since the last try.
    pub(super) heard: bool,
    /// Whether the last try was answered with "not the leader", and the next is not sent yet.
    pub(super) refused: bool,
}

/// An outstanding access to the vault.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Accessing {
    /// The access.
    pub access: Access,
    /// The time of the first try, in microseconds of true time.
    pub since_us: u64,
    pub(super) number: u64,
    /// The number of times that the vault did not know the token.
    pub(super) unheard: u32,
    /// Whether the token is that of the client's own grant. Only then does a stale token mean that
    /// the client has lost its lock.
    pub(super) own: bool,
}

/// The phase of a transaction.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Phase {
    /// The client waits for a table's answer.
    Calling(Calling),
    /// The client waits for the vault's answer.
    Accessing(Accessing),
    /// The client works, waits for the shop's checkout to run an `ask` step, or waits for the user
    /// to extend an open transaction.
    Working,
    /// The client waits before it retries the transaction.
    BackingOff,
    /// The transaction has ended, and the client waits before it repeats the script.
    Resting,
}

/// The way in which an attempt ends, once all its locks are released.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Ending {
    /// The transaction is complete.
    Done,
    /// The transaction is abandoned.
    GivenUp,
    /// The transaction will be retried.
    Again,
}

/// A transaction, or the pause after one.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Transaction {
    script: Script,
    number: u64,
    attempt: u64,
    place: u8,
    pub(super) phase: Phase,
    pub(super) ending: Option<Ending>,
    /// Whether the user has stopped the script, so that it does not repeat.
    pub(super) stopped: bool,
    /// Whether the user has extended the transaction, so that it outlasts its last step.
    pub(super) is_open: bool,
    pub(super) held_back_us: u64,
    /// The start of the current step on the client's clock, in microseconds.
    pub(super) step_us: u64,
    /// The time worked in this attempt, in microseconds.
    pub(super) spent_us: u64,
    /// The last known value of each resource, with the token under which it was read or written.
    pub(super) known: LiteMap<Resource, (Token, u64)>,
    mishaps: Vec<Mishap>,
}

impl Transaction {
    pub(super) const fn new(script: Script, number: u64) -> Self {
        Self {
            script,
            number,
            attempt: 1,
            place: 0,
            phase: Phase::Resting,
            ending: None,
            stopped: false,
            is_open: false,
            held_back_us: 0,
            step_us: 0,
            spent_us: 0,
            known: LiteMap::new(),
            mishaps: Vec::new(),
        }
    }

    /// Restarts the script as a new transaction.
    pub(super) fn renumbered(&mut self, number: u64) {
        assert!(number > self.number && !self.stopped);
        *self = Self::new(self.script.clone(), number);
    }

    /// Restarts the transaction as a new attempt.
    pub(super) fn again(&mut self) {
        let attempt = self.attempt + 1;
        *self = Self { attempt, ..Self::new(self.script.clone(), self.number) };
    }

    /// Returns the script.
    #[must_use]
    pub const fn script(&self) -> &Script {
        &self.script
    }

    /// Returns the transaction number, from 1.
    #[must_use]
    pub const fn number(&self) -> u64 {
        self.number
    }

    /// Returns the time for which the first attempt waited behind earlier scripts, in microseconds.
    #[must_use]
    pub const fn held_back_us(&self) -> u64 {
        self.held_back_us
    }

    /// Returns the attempt, from 1.
    #[must_use]
    pub const fn attempt(&self) -> u64 {
        self.attempt
    }

    /// Returns the index of the current step, or the number of steps after the last.
    #[must_use]
    pub const fn place(&self) -> u8 {
        self.place
    }

    /// Returns the current step.
    #[must_use]
    pub fn step(&self) -> Option<&Step> {
        self.script.steps().get(usize::from(self.place))
    }

    /// Returns the current phase.
    #[must_use]
    pub const fn phase(&self) -> &Phase {
        &self.phase
    }

    /// Returns how the attempt ends, if it is releasing its locks.
    #[must_use]
    pub const fn ending(&self) -> Option<Ending> {
        self.ending
    }

    /// Returns the failures of this attempt, oldest first.
    #[must_use]
    pub fn mishaps(&self) -> &[Mishap] {
        &self.mishaps
    }

    /// Tells whether an attempt is running. Between attempts or repetitions, the client holds and
    /// requests no locks.
    #[must_use]
    pub const fn is_live(&self) -> bool {
        match self.phase {
            Phase::Calling(_) | Phase::Accessing(_) | Phase::Working => true,
            Phase::BackingOff | Phase::Resting => false,
        }
    }

    /// Tells whether the transaction is open: the user extends it step by step.
    #[must_use]
    pub const fn is_open(&self) -> bool {
        self.is_open
    }

    /// Tells whether the transaction has run all its steps, and waits for more.
    pub(super) fn is_idle(&self) -> bool {
        matches!(self.phase, Phase::Working) && self.step().is_none()
    }

    /// Appends steps, and opens the transaction. An ordinary script loses the steps that have not
    /// begun. Returns `false`, and changes nothing, if the result is no valid script.
    pub(super) fn extend(&mut self, more: &Script) -> bool {
        let kept = if self.is_open { MAX_STEPS } else { usize::from(self.place) + 1 };
        let steps = self.script.steps().iter().take(kept).chain(more.steps());
        let Ok(script) = Script::new(steps.cloned().collect()) else { return false };
        (self.script, self.is_open) = (script, true);
        true
    }

    /// Returns the pause between transactions, or `None` if the script does not repeat.
    #[must_use]
    pub(super) fn pause_us(&self) -> Option<u64> {
        match self.script.steps().last() {
            Some(Step::Repeat { after_us }) if !self.stopped => Some(after_us.unwrap_or(0)),
            _ => None,
        }
    }

    /// Moves to the next step.
    pub(super) fn pass(&mut self) {
        assert!(self.step().is_some() && self.ending.is_none());
        self.place += 1;
    }

    /// Records and returns a failure of the current step.
    pub(super) fn mishap(&mut self, why: Why, at_us: u64) -> Mishap {
        let (transaction, attempt, place) = (self.number, self.attempt, self.place);
        let mishap = Mishap { transaction, attempt, place, why, at_us };
        self.mishaps.push(mishap);
        mishap
    }

    /// Returns the outstanding call to group `link`, if there is one.
    pub(super) fn calling(&mut self, link: usize) -> Option<&mut Calling> {
        match &mut self.phase {
            Phase::Calling(calling) if usize::from(calling.link) == link => Some(calling),
            Phase::Calling(_)
            | Phase::Accessing(_)
            | Phase::Working
            | Phase::BackingOff
            | Phase::Resting => None,
        }
    }
}
