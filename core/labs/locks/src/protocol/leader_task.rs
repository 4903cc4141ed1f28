//! The leader task, which expires leases, times out waits and detects deadlocks.
//!
//! The table has no clock. The leader task uses the leader's clock to track when each session was
//! last renewed and when each waiter began to wait. When a lease or a wait expires, it *proposes* a
//! command to the log, as a client would. If the command is out of date by the time it is applied,
//! the table ignores it.
//!
//! The task keeps its state only in memory. A new leader cannot know what the old leader's clock
//! said, so it restarts every lease and wait in full. A lease may therefore last longer than its
//! nominal duration, but never shorter (Burrows 2006, §2.9).
//!
//! The task searches for deadlocks either periodically or whenever a client begins to wait, since
//! only a new wait can close a cycle. A prevention policy lets no cycle form, but the task still
//! searches, because a cycle may be left from before the policy was changed. Under the timeout
//! policy it does not search: timeouts end deadlocks.
//!
//! A deadlock is broken by an abort or by an *overtaking*, which moves a waiting reader ahead of a
//! writer. Until such a command is applied, later searches act as if it had been, so that it is not
//! proposed twice. If the aborted or moved client still waits once the command is applied, the task
//! searches from that client again.

use std::collections::BTreeMap;

use lockstep_kernel::shared_map::{SharedMap, SharedSet};

use super::Owner;
use super::bug::{Bug, Bugs};
use super::command::{Action, Call, Command, Patience, TableRequest};
use super::effects::Origin;
use super::journal::Change;
use super::note::TraceEvent;
use super::policy::Policy;
use super::resolution::{Resolution, Rules, Whose, resolve};
use super::session::Session;
use super::setting::{Directives, Setting, SettingValues};
use super::table::LockTable;

/// A map from owners to times, which can also find the earliest time quickly.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
struct Times {
    of: SharedMap<Owner, u64>,
    in_order: SharedSet<(u64, Owner)>,
}

impl Times {
    fn set(&mut self, owner: Owner, time_us: u64) {
        if let Some(before_us) = self.of.insert(owner, time_us) {
            self.in_order.remove(&(before_us, owner));
        }
        self.in_order.insert((time_us, owner));
    }

    fn remove(&mut self, owner: Owner) {
        if let Some(time_us) = self.of.remove(&owner) {
            self.in_order.remove(&(time_us, owner));
        }
    }

    /// Returns the earliest time plus `later_us`.
    fn first(&self, later_us: u64) -> Option<u64> {
        self.in_order.first().map(|(time_us, _)| time_us.saturating_add(later_us))
    }

    /// Removes and returns the owners whose time plus `later_us` has been reached.
    fn take_due(&mut self, later_us: u64, now_us: u64) -> Vec<Owner> {
        let mut due = Vec::new();
        while self.first(later_us).is_some_and(|first_us| first_us <= now_us) {
            let Some((_, owner)) = self.in_order.first().copied() else { break };
            self.remove(owner);
            due.push(owner);
        }
        due
    }
}

/// A leader-only task that proposes lease expiries, timeouts and the resolution of deadlocks.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LeaderTask {
    features: SettingValues,
    bugs: Bugs,
    /// Whether this server is the leader.
    in_office: bool,
    /// The time of each session's last renewal.
    renewed: Times,
    /// The lease duration at the last call of `adjust`, in microseconds. `adjust` compares it with
    /// the setting to notice that the lease was shortened.
    lease_us: u64,
    /// The start of each wait.
    waiting: Times,
    /// The deadline of each wait for which the client set a limit.
    patience: Times,
    /// The waiters that the next search for deadlocks starts from.
    suspects: SharedSet<Owner>,
    /// Whether the next search covers all clients.
    suspects_all: bool,
    /// The time of the next periodic search. `None` unless detection is periodic and a client
    /// waits.
    detection_us: Option<u64>,
    /// The actions that were proposed to break deadlocks and are not applied yet.
    under_way: Vec<Action>,
    /// The number of journal lines that the task has read.
    read: u64,
}

/// The work that the leader task hands to its server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Duties {
    /// The commands to append to the log.
    pub propose: Vec<Command>,
    /// The commands to apply to this server's table alone, for [`Bug::LeaseByOwnClock`].
    pub alone: Vec<Command>,
    /// The trace events.
    pub notes: Vec<TraceEvent>,
    /// The time at which to run the task again, if nothing happens earlier.
    pub next_us: Option<u64>,
}

impl LeaderTask {
    /// Creates the leader task of a server that is not the leader.
    #[must_use]
    pub fn new(features: SettingValues, bugs: Bugs) -> Self {
        Self {
            features,
            bugs,
            in_office: false,
            renewed: Times::default(),
            lease_us: features.lease_us,
            waiting: Times::default(),
            patience: Times::default(),
            suspects: SharedSet::default(),
            suspects_all: false,
            detection_us: None,
            under_way: Vec::new(),
            read: 0,
        }
    }

    /// Returns the task after a crash. It keeps only its settings and planted bugs.
    #[must_use]
    pub fn recovered(&self) -> Self {
        Self::new(self.features, self.bugs)
    }

    /// Returns the settings.
    #[must_use]
    pub const fn features(&self) -> &SettingValues {
        &self.features
    }

    /// Returns the planted bugs.
    #[must_use]
    pub const fn bugs(&self) -> Bugs {
        self.bugs
    }

    /// Changes a setting, and schedules a search for deadlocks that the old settings left unbroken.
    pub fn set(&mut self, setting: Setting, value: u64) {
        self.features.set(setting, value);
        (self.suspects_all, self.detection_us) = (true, None);
    }

    /// Adapts running leases to a shorter `lease` setting. Each lease expires at its old deadline
    /// or one new duration from now, whichever is earlier.
    ///
    /// Counting the new duration from the last renewal would be unfair. If the lease drops from ten
    /// seconds to one, a client that renewed two seconds ago would lose its session at once.
    pub fn adjust(&mut self, now_us: u64) {
        let before_us = std::mem::replace(&mut self.lease_us, self.features.lease_us);
        let Some(shorter_us) = before_us.checked_sub(self.lease_us).filter(|by_us| *by_us > 0)
        else {
            return;
        };
        let renewed = std::mem::take(&mut self.renewed);
        for (owner, renewed_us) in renewed.of.iter() {
            self.renewed.set(*owner, (renewed_us + shorter_us).min(now_us));
        }
    }

    /// Plants or removes a bug.
    pub fn plant(&mut self, bug: Bug, planted: bool) {
        self.bugs.set(bug, planted);
        self.suspects_all = true;
    }

    /// Tells whether each server expires leases by itself, without the log. Only the planted bug
    /// [`Bug::LeaseByOwnClock`] causes that.
    #[must_use]
    pub fn acts_alone(&self) -> bool {
        self.bugs.has(Bug::LeaseByOwnClock)
    }

    /// Returns `command` with this leader's directives (deadlock policy and planted bugs), ready
    /// for the log.
    #[must_use]
    pub fn stamped(&self, command: &Command) -> Command {
        Command { directives: self.directives(), action: command.action.clone() }
    }

    /// Returns the rules by which the tables must apply this leader's commands.
    pub(super) const fn directives(&self) -> Directives {
        Directives { policy: self.features.policy, bugs: self.bugs }
    }

    /// Returns when the lease of `owner` expires on this server's clock, if this server tracks it.
    #[must_use]
    pub fn lease_until(&self, owner: Owner) -> Option<u64> {
        self.renewed.of.get(&owner).map(|renewed_us| renewed_us + self.features.lease_us)
    }

    /// Starts the task on a new leader, and restarts every lease and wait in full (Burrows §2.9).
    pub fn take_office(&mut self, table: &LockTable, now_us: u64) {
        let own_clock = self.acts_alone().then(|| self.renewed.clone());
        *self = Self { in_office: true, suspects_all: true, ..self.recovered() };
        self.renewed = own_clock.unwrap_or_default();
        self.read = table.journal().len() as u64;
        for (owner, session) in table.sessions() {
            // The new leader cannot know when a lease was last renewed: start it again in full
            // (Burrows §2.9).
            if !self.renewed.of.contains_key(&owner) && !self.bugs.has(Bug::OfficeWithoutLeases) {
                // Rule: restart
                self.renewed.set(owner, now_us);
            }
            if session.waiting.is_some() {
                self.begin_wait(table, owner, now_us);
            }
        }
    }

    /// Stops the task when its server is no longer the leader.
    pub fn leave_office(&mut self) {
        let renewed = std::mem::take(&mut self.renewed);
        *self = self.recovered();
        if self.acts_alone() {
            self.renewed = renewed;
        }
    }

    fn begin_wait(&mut self, table: &LockTable, owner: Owner, now_us: u64) {
        let Some((_, waiter)) = table.waiting(owner) else { return };
        self.waiting.set(owner, now_us);
        match waiter.patience {
            Patience::Endless | Patience::None => {}
            Patience::For(time_us) => self.patience.set(owner, now_us.saturating_add(time_us)),
        }
        self.suspects.insert(owner);
    }

    fn end_wait(&mut self, owner: Owner) {
        self.waiting.remove(owner);
        if !self.bugs.has(Bug::LimitOutlivesWait) {
            self.patience.remove(owner);
        }
        self.suspects.remove(&owner);
    }

    /// Updates the lease and wait timers after the table has applied `command`.
    pub fn applied(&mut self, table: &LockTable, origin: Origin, command: &Command, now_us: u64) {
        if !self.in_office && !self.acts_alone() {
            return;
        }
        if let (Action::Call(call), Some(owner)) = (&command.action, origin.owner) {
            self.renew_lease(table, owner, call, now_us);
        }
        if !self.in_office {
            return;
        }
        let journal = table.journal();
        while let Some(happening) = usize::try_from(self.read).ok().and_then(|at| journal.get(at)) {
            self.read += 1;
            let owner = happening.owner;
            match happening.what {
                Change::Queued { .. } => self.begin_wait(table, owner, now_us),
                Change::Granted { waited: true, .. } | Change::Withdrew { .. } => {
                    self.end_wait(owner)
                }
                Change::Expired { .. } => self.renewed.remove(owner),
                Change::Began { .. }
                | Change::Granted { waited: false, .. }
                | Change::Released { .. }
                | Change::Downgraded { .. }
                | Change::TimedOut { .. }
                | Change::Aborted { .. }
                | Change::Overtook { .. } => {}
            }
        }
        self.arrives(table, &command.action);
    }

    /// Renews the lease of `owner`, if `call` belongs to its current session.
    fn renew_lease(&mut self, table: &LockTable, owner: Owner, call: &Call, now_us: u64) {
        match table.session(owner).map(|session| session.number) {
            None => self.renewed.remove(owner),
            Some(number) if number == call.session && call.ask != TableRequest::Graph => {
                self.renewed.set(owner, now_us);
            }
            Some(_) => {}
        }
    }

    /// Marks a proposed abort or overtaking as applied. If its client still waits, the action came
    /// too late or did not help, so the client is checked again.
    fn arrives(&mut self, table: &LockTable, action: &Action) {
        let (Action::Abort { owner, .. } | Action::Overtake { owner, .. }) = action else { return };
        self.under_way.retain(|other| other != action);
        if table.waiting(*owner).is_some() {
            self.suspects.insert(*owner);
        }
    }

    /// Returns the work that is due at `now_us`.
    pub fn attend(&mut self, table: &LockTable, now_us: u64) -> Duties {
        let mut duties = Duties::default();
        if !self.in_office && !self.acts_alone() {
            return duties;
        }
        self.end_leases(table, now_us, &mut duties);
        if self.in_office {
            self.end_waits(table, now_us, &mut duties);
            self.detect(table, now_us, &mut duties);
        }
        duties.next_us = self.next_us();
        duties
    }

    fn end_leases(&mut self, table: &LockTable, now_us: u64, duties: &mut Duties) {
        // Lease expired: propose to end the session (Burrows 2006). The renewal count lets the
        // table ignore the proposal if a renewal gets into the log first.
        for owner in self.renewed.take_due(self.features.lease_us, now_us) {
            let Some(&Session { renewals, .. }) = table.session(owner) else { continue };
            let command = self.stamped(&Action::Expire { owner, renewals }.into());
            let alone = self.acts_alone();
            (if alone { &mut duties.alone } else { &mut duties.propose }).push(command);
        }
    }

    fn end_waits(&mut self, table: &LockTable, now_us: u64, duties: &mut Duties) {
        // The client's own limit has passed: end the wait, but do not abort the transaction.
        let impatient = self.patience.take_due(0, now_us);
        let mut ends: BTreeMap<Owner, bool> =
            impatient.into_iter().map(|owner| (owner, false)).collect();
        if self.features.policy == Policy::TimeOut {
            // Timeout policy: presume a deadlock after `longest_wait`, and abort the transaction.
            for owner in self.waiting.take_due(self.features.longest_wait_us, now_us) {
                ends.entry(owner).or_insert(true);
            }
        }
        for (owner, aborts) in ends {
            let Some((_, waiter)) = table.waiting(owner) else { continue };
            let request = waiter.request;
            duties.propose.push(self.stamped(&Action::TimeOut { owner, request, aborts }.into()));
        }
    }

    /// Searches for deadlocks, if a search is due.
    fn detect(&mut self, table: &LockTable, now_us: u64, duties: &mut Duties) {
        let every_us = self.features.detect_every_us;
        if self.features.policy == Policy::TimeOut {
            self.detection_us = None;
            return;
        }
        // Periodic detection: search the whole graph once per interval, while any client waits.
        if every_us > 0 {
            if self.waiting.of.is_empty() {
                self.detection_us = None;
                return;
            }
            let at_us = *self.detection_us.get_or_insert(now_us.saturating_add(every_us));
            if now_us < at_us {
                return;
            }
            self.detection_us = Some(now_us.saturating_add(every_us));
            self.suspects_all = true;
        }
        if std::mem::take(&mut self.suspects_all) {
            self.suspects = SharedSet::default();
            self.resolve_deadlocks(table, Whose::Everybody, duties);
        }
        while let Some(owner) = self.suspects.first().copied() {
            self.suspects.remove(&owner);
            self.resolve_deadlocks(table, Whose::Of(owner), duties);
        }
    }

    fn resolve_deadlocks(&mut self, table: &LockTable, whose: Whose, duties: &mut Duties) {
        let rules = Rules::new(&self.features, self.bugs);
        // Search the wait-for graph for cycles, and choose a remedy for each.
        for Resolution { cycle, action } in resolve(table, whose, &rules, &self.under_way) {
            let victim = if let Action::Abort { owner, .. } = action { Some(owner) } else { None };
            let length = u8::try_from(cycle.len()).unwrap_or(u8::MAX);
            duties.notes.push(TraceEvent::DeadlockFound { length, victim });
            // Clients wait for each other in a cycle, so none can go on: propose the remedy. It
            // goes through the log, so that all servers apply it.
            // Rule: find_deadlock, with cycle_within
            duties.propose.push(self.stamped(&action.clone().into()));
            self.under_way.push(action);
        }
    }

    /// Returns the task's next deadline on this server's clock.
    #[must_use]
    pub fn next_us(&self) -> Option<u64> {
        let lease = self.renewed.first(self.features.lease_us);
        if !self.in_office {
            return lease;
        }
        let longest = match self.features.policy {
            Policy::TimeOut => self.waiting.first(self.features.longest_wait_us),
            Policy::Detect | Policy::WaitDie | Policy::WoundWait | Policy::NoWait => None,
        };
        [lease, self.patience.first(0), longest, self.detection_us].into_iter().flatten().min()
    }
}
