//! The audit of a table's journal: each line must be valid after the earlier ones.
//!
//! A log entry is audited once, when the first server applies it. The other servers' journals are
//! then compared with that one ([`super::monitor`]). The audit first takes in the entry itself: a
//! call renews its session, and a release of all locks ends the transaction. It then checks each
//! journal line of the entry, and finally the invariants that hold between entries.

use lockstep_framework::check::{Assumption, Now};
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::calls::Meant;
use super::monitor::{Circumstances, Move, Moved};
use super::reasons::Asked;
use super::shadow::{Person, Shadow, Waiting};
use super::{Findings, LockCheck, cycles};
use crate::protocol::command::Cause;
use crate::protocol::journal::{Change, Ending, Happening};
use crate::protocol::mode::Mode;
use crate::protocol::policy::{Policy, Victim};
use crate::protocol::queue::Grant;
use crate::protocol::{Owner, Place, Token};

/// The number of times that a waiter may be overtaken to break a deadlock. The protocol has no such
/// limit, but each overtaking takes a new cycle through the waiter.
pub const MAX_OVERTAKEN: u32 = 16;

/// The context of an audit.
#[derive(Clone, Copy, Debug)]
pub(super) struct Setting {
    /// The server whose journal is audited.
    pub server: NodeId,
    pub now: Now,
    /// The violated assumption, if a clock has been wrong.
    pub stray: Option<Assumption>,
    pub circumstances: Circumstances,
    /// The rule that chooses a deadlock's victim, or `None` if the setting was ever changed.
    pub victim: Option<Victim>,
    /// Whether readers were ever allowed to overtake.
    pub may_overtake: bool,
    /// Whether a rule other than youngest-first may have chosen a victim.
    pub ignores_age: bool,
}

/// The additions that an entry made to the wait-for graph.
#[derive(Debug, Default)]
pub(super) struct Growth {
    /// The clients that began to wait.
    pub waits: Vec<Owner>,
    /// Whether the graph may have a new edge. If not, no cycle can have formed.
    pub edges: bool,
}

/// Inserts `item` into a small sorted list, unless it is already there.
fn enter<T: Ord>(list: &mut Vec<T>, item: T) {
    if let Err(place) = list.binary_search(&item) {
        list.insert(place, item);
    }
}

/// The audit of one log entry.
pub(super) struct Audit<'a> {
    pub setting: Setting,
    pub shadow: &'a mut Shadow,
    /// The other tables, if the table is split.
    pub others: Vec<&'a Shadow>,
    pub findings: &'a mut Findings,
    /// The grants and revocations, recorded for the history checker.
    pub moves: &'a mut SharedList<Moved>,
    pub index: u64,
    pub term: Option<u64>,
    /// The resources whose locks changed.
    places: Vec<Place>,
    /// The clients that must neither hold nor wait for a lock after this entry.
    emptied: Vec<Owner>,
    growth: Growth,
    /// The entry's request for a lock, if it has one.
    pub(super) asked: Option<Asked>,
    /// The calling client, and the effect that its call may have.
    pub(super) call: Option<(Owner, Meant)>,
    /// The policy under which the entry is applied.
    pub(super) policy: Option<Policy>,
}

impl<'a> Audit<'a> {
    pub(super) fn new(
        setting: Setting,
        (shadow, others): (&'a mut Shadow, Vec<&'a Shadow>),
        findings: &'a mut Findings,
        moves: &'a mut SharedList<Moved>,
        index: u64,
    ) -> Self {
        Self {
            setting,
            shadow,
            others,
            findings,
            moves,
            index,
            term: None,
            places: Vec::new(),
            emptied: Vec::new(),
            growth: Growth::default(),
            asked: None,
            call: None,
            policy: None,
        }
    }

    /// Records a violation of `check` that involves `owners`.
    pub(super) fn fail(&mut self, check: LockCheck, owners: &[Owner]) {
        self.fail_unless(None, check, owners);
    }

    pub(super) fn fail_unless(
        &mut self,
        missing: Option<Assumption>,
        check: LockCheck,
        owners: &[Owner],
    ) {
        let owners = owners.iter().filter_map(|owner| owner.node());
        let nodes = [self.setting.server].into_iter().chain(owners).collect();
        let place = (self.term, Some(self.index));
        self.findings.fail_unless(missing, check, nodes, place, self.setting.now);
    }

    /// Checks one journal line of the entry, and applies it to the shadow.
    pub(super) fn line(&mut self, line: &Happening) {
        let owner = line.owner;
        self.check_line(line);
        match line.what {
            Change::Began { transaction, attempt, age } => {
                self.begin(owner, (transaction, attempt), age);
            }
            Change::Granted { place, mode, token, request, waited } => {
                self.moved(owner, place, Move::Given { request, mode, token });
                self.grant(owner, place, Grant { mode, token }, waited);
            }
            Change::Queued { place, mode, request, upgrade } => {
                self.check_queued(owner);
                self.begin_wait(owner);
                let waiting = Waiting { owner, request, mode, upgrade, overtaken: 0 };
                self.shadow.lock(place).enqueue(waiting);
                enter(&mut self.places, place);
                self.growth.edges = true;
                enter(&mut self.growth.waits, owner);
            }
            Change::Withdrew { place, .. } => {
                self.shadow.lock(place).dequeue(owner);
                enter(&mut self.places, place);
            }
            Change::Released { place, token, ending, .. } => {
                self.release(owner, place, token, ending);
            }
            Change::Downgraded { place, token } => self.downgrade(owner, place, token),
            Change::TimedOut { .. } => self.check_wait(owner, false),
            Change::Aborted { cause, claimed, .. } => {
                if cause == Cause::Deadlock {
                    self.check_victim(owner, claimed);
                }
                self.shadow.person(owner).is_over = true;
                if !claimed {
                    self.check_reason(owner, cause);
                }
                enter(&mut self.emptied, owner);
            }
            Change::Expired { session, .. } => self.expire(owner, session),
            Change::Overtook { place, before } => self.overtake(owner, place, before),
        }
    }

    fn moved(&mut self, owner: Owner, place: Place, what: Move) {
        let at_us = self.setting.now.moment.time_us;
        self.moves.push(Moved { at_us, owner, place, what });
    }

    fn begin(&mut self, owner: Owner, attempt: (u64, u64), age: u64) {
        if self.shadow.has(owner) {
            self.fail(LockCheck::NothingLeftBehind, &[owner]);
        }
        let person = self.shadow.person(owner);
        let same = person.attempt.0 == attempt.0;
        let kept = !same || person.age.is_none_or(|before| before == age);
        (person.attempt, person.age) = (attempt, Some(age));
        (person.was_youngest, person.was_cheapest) = (false, false);
        if !same {
            (person.wronged, person.misjudged) = (0, 0);
        }
        if !kept {
            self.fail(LockCheck::AgeKept, &[owner]);
        }
    }

    fn grant(&mut self, owner: Owner, place: Place, grant: Grant, waited: bool) {
        enter(&mut self.places, place);
        let before = self.shadow.last_token;
        self.shadow.last_token = grant.token.max(before);
        if grant.token <= before {
            self.fail(LockCheck::TokensGrow, &[owner]);
        }
        let lock = self.shadow.lock(place);
        let held = lock.holders.insert(owner, grant);
        let against = lock.against(owner, grant.mode).next();
        let position = lock.position(owner).filter(|_| waited);
        let ahead = &lock.queue[..position.unwrap_or(lock.queue.len())];
        // An upgrade by an existing holder may pass the waiters.
        let passed = ahead.iter().filter(|_| held.is_none());
        let passed = passed.filter(|other| !other.mode.is_compatible(grant.mode));
        let passed = passed.map(|other| other.owner).next();
        if waited {
            lock.dequeue(owner);
        }
        // The remaining waiters may now wait for the new holder.
        self.growth.edges |= !lock.queue.is_empty();
        if let Some(other) = against {
            self.fail(LockCheck::Compatibility, &[owner, other]);
        }
        if held.is_some_and(|held| held.mode.covers(grant.mode)) {
            self.fail(LockCheck::GrantsStand, &[owner]);
        }
        if let Some(other) = passed {
            self.fail(LockCheck::Fairness, &[owner, other]);
        }
    }

    fn release(&mut self, owner: Owner, place: Place, token: Token, ending: Ending) {
        enter(&mut self.places, place);
        let lock = self.shadow.lock(place);
        let own = lock.holders.get(&owner).is_some_and(|grant| grant.token == token);
        let with_token = lock.holders.iter().find(|(_, grant)| grant.token == token);
        let holder = if own { Some(owner) } else { with_token.map(|(other, _)| *other) };
        if let Some(holder) = holder {
            lock.holders.remove(&holder);
        }
        if holder != Some(owner) {
            let owners: Vec<Owner> = [owner].into_iter().chain(holder).collect();
            self.fail(LockCheck::GrantsStand, &owners);
        }
        match ending {
            Ending::Released | Ending::Ended => {}
            Ending::Aborted | Ending::Expired | Ending::Superseded => {
                self.moved(holder.unwrap_or(owner), place, Move::Taken);
            }
        }
    }

    fn downgrade(&mut self, owner: Owner, place: Place, token: Token) {
        enter(&mut self.places, place);
        let exclusive = Grant { mode: Mode::Exclusive, token };
        let shared = Grant { mode: Mode::Shared, token };
        let before = self.shadow.lock(place).holders.insert(owner, shared);
        if before != Some(exclusive) {
            self.growth.edges = true;
            self.fail(LockCheck::GrantsStand, &[owner]);
        }
    }

    /// Checks that the victim of a deadlock is on a cycle.
    fn check_victim(&mut self, owner: Owner, claimed: bool) {
        let tables = std::iter::once(&*self.shadow).chain(self.others.iter().copied());
        if !cycles::is_on_cycle(tables, owner) {
            self.shadow.needless = Some(self.index);
            let missing = (claimed && !self.others.is_empty()).then_some(Assumption::GraphsApart);
            self.fail_unless(missing, LockCheck::NoNeedlessVictim, &[owner]);
        }
    }

    /// Checks the expiry of a session, and ends the session in the shadow.
    fn expire(&mut self, owner: Owner, session: u64) {
        self.check_lease(owner, session);
        *self.shadow.person(owner) = Person { ended: session, ..Person::default() };
        enter(&mut self.emptied, owner);
    }

    fn overtake(&mut self, owner: Owner, place: Place, before: Owner) {
        if !self.setting.may_overtake {
            self.fail(LockCheck::PolicyKept, &[owner, before]);
        }
        enter(&mut self.places, place);
        let lock = self.shadow.lock(place);
        let (Some(from), Some(to)) = (lock.position(owner), lock.position(before)) else { return };
        if to >= from {
            return;
        }
        self.growth.edges = true;
        let waiting = lock.queue.remove(from);
        let mode = waiting.mode;
        lock.queue.insert(to, waiting);
        let mut over = None;
        let passed = lock.queue[to + 1..=from].iter_mut();
        for other in passed.filter(|other| !other.mode.is_compatible(mode)) {
            other.overtaken += 1;
            if other.overtaken > MAX_OVERTAKEN {
                over = Some(other.owner);
            }
        }
        if let Some(other) = over {
            self.fail(LockCheck::Fairness, &[owner, other]);
        }
    }

    /// Checks the invariants that hold after an entry, and returns its additions to the graph.
    pub(super) fn close(mut self) -> Growth {
        self.check_asked();
        self.check_call();
        for place in std::mem::take(&mut self.places) {
            if let Some(owner) = self.shadow.lock(place).overlooked() {
                self.fail(LockCheck::NoLostWakeUp, &[owner]);
            }
        }
        for owner in std::mem::take(&mut self.emptied) {
            if self.shadow.has(owner) {
                self.fail(LockCheck::NothingLeftBehind, &[owner]);
            }
        }
        self.growth
    }
}
