//! The client, which runs scripts that take and release locks.
//!
//! A *table* is a lock table, replicated by one *group* of Raft servers. The *vault* is the store
//! that the locks protect. It checks the fencing token of each read or write (an *access*).
//!
//! The client does one thing at a time. It sends each request to the server that it believes to be
//! the leader, and repeats it until it is answered. Requests are numbered, so a duplicate is
//! answered twice but executed once. If the client must wait for a lock, the table says so and
//! sends the grant later. The client still repeats the request periodically, because the grant can
//! be lost.
//!
//! The client *believes* that it holds a granted lock until it releases the lock or learns of its
//! loss. A table reports the loss when it has ended the session or aborted the transaction. The
//! vault reveals the loss by rejecting the token. The client does not check its lease against its
//! own clock, because a pause right after the check would invalidate the result. The belief can be
//! wrong, so the vault checks every access.
//!
//! A transaction completes when its script ends. It is *abandoned* if a lock is refused or times
//! out, or if the user stops it. It is *retried* if it is aborted or loses its locks. The delay
//! before a retry is random and its bound doubles with each attempt, so that the same clients are
//! unlikely to collide again. In every case the client first releases all its locks. A transaction
//! that the user extends step by step is *open*, and neither ends by itself nor is retried.
//!
//! With several tables, the resources are assigned to them round-robin, and the client has a
//! session with each. Its state for one table is called a [`link`].
//!
//! A crash erases the client's scripts and its beliefs about locks. It restarts with a new session,
//! which ends the old one. Its counters, such as the request number, continue where they were (a
//! real client would derive them from a clock). Its [`record`] of operations survives too, because
//! it stands for what an outside observer has seen.

mod calls;
pub mod link;
mod load;
mod open;
pub mod record;
pub mod selling;
mod steps;
pub mod transaction;

use std::collections::VecDeque;
use std::rc::Rc;

use litemap::LiteMap;
use lockstep_kernel::enums::variant_name;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::party::Activity;
use lockstep_raft::timer::Timer;
use serde::Serialize;

use super::bug::{Bug, Bugs};
use super::command::TableRequest;
use super::mode::Mode;
use super::note::TraceEvent;
use super::party::{LockContext, Locks, wrap_event};
use super::payload::Request;
use super::script::Script;
use super::setting::{Setting, SettingValues};
use super::{Resource, Token};
use link::{Group, Link};
use record::HistoryEntry;
use transaction::{Mishap, Phase, Transaction};

/// The maximum number of scripts that can queue behind the running one.
pub const MAX_WAITING: usize = 1_000;
/// The minimum pause between two transactions of a repeating script, in microseconds.
pub const SHORTEST_PAUSE_US: u64 = 1_000;
/// The maximum number of tries of an access while the vault answers that the leader has not
/// reported the access's token yet.
pub const MAX_UNHEARD: u32 = 5;

/// A client's settings.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ClientSettings {
    /// The servers of each table: at least one group.
    pub groups: Rc<[Group]>,
    /// The lockable resources, assigned to the groups round-robin.
    pub resources: Rc<[Resource]>,
    /// The vault's node, if there is one.
    pub vault: Option<NodeId>,
    /// The script to run at the start and after every restart.
    pub script: Option<Script>,
    /// The time after which an unanswered request is repeated, in microseconds.
    pub request_timeout_us: u64,
    /// The delay before a retry after a temporary refusal, in microseconds.
    pub retry_us: u64,
    /// The first and the highest bound on the random delay before a retry, in microseconds. The
    /// bound doubles with each attempt.
    pub back_off_us: (u64, u64),
    /// The mean idle time before a random transaction, in microseconds. With `None`, the client
    /// generates no transactions.
    pub load_us: Option<u64>,
    /// The lock manager's settings.
    pub features: SettingValues,
}

/// A lock that a client believes that it holds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Held {
    /// The granted mode.
    pub mode: Mode,
    /// The token of the grant.
    pub token: Token,
    /// The time at which the client learned of the grant, in microseconds of *true time*: the
    /// simulator's clock, not the client's.
    pub since_us: u64,
}

/// A lock that a client waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Awaited<'a> {
    /// The resource.
    pub resource: &'a Resource,
    /// The requested mode.
    pub mode: Mode,
    /// The time of the first try, in microseconds of true time.
    pub since_us: u64,
    /// The number of waiters ahead, as last reported. `None` if the client was not told to wait.
    pub ahead: Option<u32>,
}

/// A request that has no final answer yet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Question {
    /// The index of the table's group, or `None` for a request to the vault.
    pub group: Option<usize>,
    /// The request number.
    pub number: u64,
}

/// A client's current activity.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, strum::VariantNames,
)]
#[serde(rename_all = "snake_case")]
#[strum(serialize_all = "snake_case")]
pub enum ClientStatus {
    /// The client runs no script, or its open transaction has no step left.
    Idle,
    /// The client waits for a table's answer.
    Asking,
    /// The client waits in a lock's queue.
    Waiting,
    /// The client reads from the vault.
    Reading,
    /// The client writes to the vault.
    Writing,
    /// The client spends time on work.
    Working,
    /// The client releases all its locks.
    LettingGo,
    /// The client waits before it retries a transaction.
    BackingOff,
    /// The client waits before the next transaction of a repeating script.
    Resting,
}

impl ClientStatus {
    /// Returns the name used in results.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }
}

/// The counts of a client's transactions, by outcome.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Tally {
    /// Completed transactions.
    pub ended: u64,
    /// Abandoned transactions.
    pub given_up: u64,
    /// Attempts that were aborted.
    pub aborted: u64,
    /// Attempts that lost their locks without an abort.
    pub lost: u64,
}

/// A client of the lock manager.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client {
    settings: ClientSettings,
    /// The link to each group.
    links: Vec<Link>,
    /// The queued scripts, each with the true time at which it was asked for.
    waiting: VecDeque<(Script, u64)>,
    current: Option<Transaction>,
    holds: LiteMap<Resource, Held>,
    /// Whether the renewal timer runs.
    renewing: bool,
    /// The lease duration for which the renewal timer was set, in microseconds.
    lease_us: u64,
    /// The time of the last renewal of all sessions, in microseconds of the steady (monotonic)
    /// clock.
    renewed_all_us: u64,
    bugs: Bugs,
    flaws: selling::Flaws,
    /// The number of transactions begun.
    transactions: u64,
    /// The number of accesses to the vault.
    accesses: u64,
    last_mishap: Option<Mishap>,
    tally: Tally,
    record: SharedList<HistoryEntry>,
}

impl Client {
    /// Creates an idle client.
    ///
    /// # Panics
    /// If `settings` has no group.
    #[must_use]
    pub fn new(settings: ClientSettings) -> Self {
        assert!(!settings.groups.is_empty(), "a client needs somebody to ask");
        Self {
            links: settings.groups.iter().map(|group| Link::new(*group)).collect(),
            settings,
            waiting: VecDeque::new(),
            current: None,
            holds: LiteMap::new(),
            renewing: false,
            lease_us: 0,
            renewed_all_us: 0,
            bugs: Bugs::default(),
            flaws: selling::Flaws::default(),
            transactions: 0,
            accesses: 0,
            last_mishap: None,
            tally: Tally::default(),
            record: SharedList::default(),
        }
    }

    /// Returns the client after a crash, with new sessions and without scripts or locks.
    pub(super) fn recovered(&self) -> Self {
        let mut client = Self {
            links: self.links.iter().map(Link::recovered).collect(),
            bugs: self.bugs,
            flaws: self.flaws,
            transactions: self.transactions,
            accesses: self.accesses,
            tally: self.tally,
            record: self.record.clone(),
            ..Self::new(self.settings.clone())
        };
        record::forget(&mut client.record);
        client
    }

    /// Returns the settings.
    #[must_use]
    pub const fn settings(&self) -> &ClientSettings {
        &self.settings
    }

    /// Returns the link to each group.
    #[must_use]
    pub fn links(&self) -> &[Link] {
        &self.links
    }

    /// Returns the locks that the client believes that it holds, by resource name.
    pub fn holds(&self) -> impl Iterator<Item = (&Resource, &Held)> {
        self.holds.iter()
    }

    /// Returns the current transaction. It may be waiting to be retried or repeated.
    #[must_use]
    pub const fn current(&self) -> Option<&Transaction> {
        self.current.as_ref()
    }

    /// Returns the scripts that queue behind the running one, in order.
    pub fn waiting(&self) -> impl Iterator<Item = &Script> {
        self.waiting.iter().map(|(script, _)| script)
    }

    /// Returns the last failure of a step, in any transaction.
    #[must_use]
    pub const fn last_mishap(&self) -> Option<Mishap> {
        self.last_mishap
    }

    /// Returns the counts of transactions by outcome.
    #[must_use]
    pub const fn tally(&self) -> Tally {
        self.tally
    }

    /// Returns the operations that the client has sent to a table or the vault, oldest first.
    #[must_use]
    pub const fn record(&self) -> &SharedList<HistoryEntry> {
        &self.record
    }

    /// Returns the locks that the client still believes that it holds, although it has no open
    /// session with their table.
    pub fn holds_in_vain(&self) -> impl Iterator<Item = &Held> {
        let is_open = |resource: &Resource| self.links[self.link_of(resource)].is_open();
        self.holds.iter().filter(move |(resource, _)| !is_open(resource)).map(|(_, held)| held)
    }

    /// Returns the lock that the client has requested, until the final answer arrives.
    #[must_use]
    pub fn awaits(&self) -> Option<Awaited<'_>> {
        let Phase::Calling(calling) = self.current.as_ref()?.phase() else { return None };
        let (resource, mode) = match &calling.ask {
            TableRequest::Acquire { resource, mode, .. } => (resource, *mode),
            TableRequest::Upgrade { resource, .. } => (resource, Mode::Exclusive),
            TableRequest::Downgrade { .. }
            | TableRequest::Release { .. }
            | TableRequest::ReleaseAll
            | TableRequest::KeepAlive
            | TableRequest::Graph => return None,
        };
        let (since_us, ahead) = (calling.since_us, calling.ahead);
        Some(Awaited { resource, mode, since_us, ahead })
    }

    /// Returns the outstanding request, until the final answer arrives.
    #[must_use]
    pub fn asks(&self) -> Option<Question> {
        match self.current.as_ref()?.phase() {
            Phase::Calling(calling) => {
                Some(Question { group: Some(calling.link.into()), number: calling.request })
            }
            Phase::Accessing(accessing) => Some(Question { group: None, number: accessing.number }),
            Phase::Working | Phase::BackingOff | Phase::Resting => None,
        }
    }

    /// Returns the current activity.
    #[must_use]
    pub fn doing(&self) -> ClientStatus {
        let Some(current) = &self.current else { return ClientStatus::Idle };
        match current.phase() {
            Phase::Calling(_) if current.ending().is_some() => ClientStatus::LettingGo,
            Phase::Calling(calling) if calling.ahead.is_some() => ClientStatus::Waiting,
            Phase::Calling(_) => ClientStatus::Asking,
            Phase::Accessing(accessing) if accessing.access.writes.is_some() => {
                ClientStatus::Writing
            }
            Phase::Accessing(_) => ClientStatus::Reading,
            Phase::Working if current.is_idle() => ClientStatus::Idle,
            Phase::Working => ClientStatus::Working,
            Phase::BackingOff => ClientStatus::BackingOff,
            Phase::Resting => ClientStatus::Resting,
        }
    }

    /// Returns the activity that the client's lane on the timeline shows.
    #[must_use]
    pub fn activity(&self) -> Activity {
        match self.doing() {
            ClientStatus::Waiting => Activity::Waiting,
            ClientStatus::BackingOff => Activity::BackingOff,
            _ if !self.holds.is_empty() => Activity::Holding,
            ClientStatus::Idle
            | ClientStatus::Asking
            | ClientStatus::Reading
            | ClientStatus::Writing
            | ClientStatus::Working
            | ClientStatus::LettingGo
            | ClientStatus::Resting => Activity::Idle,
        }
    }

    /// Returns the index of `resource` in the configuration's list.
    fn index_of(&self, resource: &str) -> Option<usize> {
        self.settings.resources.iter().position(|name| **name == *resource)
    }

    /// Returns the index of the group that manages `resource`. An unknown resource maps to the
    /// first group, which refuses it.
    #[must_use]
    pub fn link_of(&self, resource: &str) -> usize {
        self.index_of(resource).map_or(0, |index| index % self.links.len())
    }

    pub(super) fn start<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        match self.settings.script.clone() {
            Some(script) => self.run(script, context),
            None => self.set_load_timer(context),
        }
    }

    pub(super) fn set(&mut self, setting: Setting, value: u64) {
        self.settings.features.set(setting, value);
    }

    /// Renews all open sessions at once if the lease was shortened, since the renewal timer may now
    /// fire after the lease has expired.
    pub(super) fn adjust<S: Locks>(&mut self, context: &mut LockContext<'_, S>) {
        if self.renewing && self.settings.features.lease_us < self.lease_us {
            for link in 0..self.links.len() {
                if self.links[link].is_open() {
                    self.renew_now(link, context);
                }
            }
            self.set_renewal_timer(context);
        }
    }

    /// Plants or removes a bug.
    pub fn plant(&mut self, bug: Bug, planted: bool) {
        self.bugs.set(bug, planted);
    }

    /// Handles a user's instruction. Returns `false` if the queue of scripts is full, or if the
    /// transaction cannot be extended.
    pub(super) fn order<S: Locks>(
        &mut self,
        order: Request,
        context: &mut LockContext<'_, S>,
    ) -> bool {
        match order {
            Request::Stop => self.stop(context),
            Request::Run(script) if self.current.is_none() => self.run(script, context),
            Request::Run(script) if self.waiting.len() < MAX_WAITING => {
                self.waiting.push_back((script, context.true_now_us()));
                self.end_after_last_step(context);
            }
            Request::Run(_) => return false,
            Request::Extend(steps) => return self.extend(steps, context),
        }
        true
    }

    pub(super) fn timeout<S: Locks>(&mut self, timer: Timer, context: &mut LockContext<'_, S>) {
        match timer {
            Timer::RequestTimeout => self.ask_again(true, context),
            Timer::Retry => self.ask_again(false, context),
            Timer::Load => {
                if self.current.is_none() {
                    let script = self.random_script(context);
                    self.run(script, context);
                }
            }
            Timer::Work => self.resume(context),
            Timer::Renewal => self.renew(context),
            Timer::Election
            | Timer::Heartbeat
            | Timer::Duty
            | Timer::Retransmission
            | Timer::Silence
            | Timer::Probe
            | Timer::OtherProbe
            | Timer::Lodged(_) => {}
        }
    }

    /// Records a trace event.
    fn trace<S: Locks>(note: TraceEvent, context: &mut LockContext<'_, S>) {
        context.trace(|| wrap_event(note));
    }
}

#[cfg(test)]
pub(super) mod tests;
