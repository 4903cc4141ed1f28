//! The lock manager's monitor, which feeds each journal line to the checks.
//!
//! All servers of a cluster apply the same entries, and each keeps a journal. The first server to
//! apply an entry sets the *record*, whose lines are [audited](super::audit) once. Every other
//! server's journal is compared with the record, line by line, as it catches up. Its table is
//! compared with the record's [shadow](super::shadow) when both have applied the same entries.
//! Tables that disagree have no common history, so the monitor stops checking that cluster's table.
//!
//! A deadlock is broken by its table's leader, or by the collector if it spans several tables.
//! While a deadlock exists that the responsible node cannot break, the verdict reports that, even
//! if earlier deadlocks were broken ([`LockMonitor::unattended`]).

use lockstep_framework::check::{Assumption, Failure, Now, Overdue, Verdict, Void};
use lockstep_kernel::network::MessageId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_raft::server::{MAX_SERVERS, PerServer};

use super::audit::{Audit, Setting};
use super::calls::Meant;
use super::clients::Clients;
use super::cycles::{Broken, Deadlocks, cycle_length, do_span};
use super::fault_free::{Asker, FaultFree, Leader, Peace};
use super::shadow::Shadow;
use super::vault::Guard;
use super::{Findings, LockCheck};
use crate::leases::LeaseRecorder;
use crate::protocol::client::Client;
use crate::protocol::command::{Action, Answer, Command};
use crate::protocol::journal::{Change, Happening};
use crate::protocol::leader_task::LeaderTask;
use crate::protocol::mode::Mode;
use crate::protocol::payload::Payload;
use crate::protocol::policy::{Policy, Victim};
use crate::protocol::setting::SettingValues;
use crate::protocol::table::LockTable;
use crate::protocol::vault::Vault;
use crate::protocol::{Owner, Place, Token, payload};

/// An entry of the log.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// The entry's term.
    pub term: u64,
    /// The calling client, if any.
    pub owner: Option<Owner>,
    /// The client's request number.
    pub request: u64,
    /// The command, if the entry is for the table.
    pub command: Option<&'a Command>,
}

/// A server after a step, as the checks see it.
pub struct Observation<'a> {
    /// The server's node.
    pub server: NodeId,
    /// Whether the server is running.
    pub up: bool,
    /// The server's term, if it is the leader.
    pub leads: Option<u64>,
    /// The highest index that it has applied.
    pub applied: u64,
    /// The last index of its log.
    pub last_index: u64,
    /// Its table.
    pub table: &'a LockTable,
    /// Its leader task.
    pub steward: &'a LeaderTask,
    /// A lookup of the entries that its log still holds, by index.
    pub entry: &'a dyn Fn(u64) -> Option<Entry<'a>>,
    /// The current step and time of the run.
    pub now: Now,
}

/// The settings and faults that decide which guarantees apply.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Circumstances {
    /// Whether the vault checks tokens.
    pub fencing: bool,
    /// The servers' settings.
    pub features: SettingValues,
    /// Whether servers recompute derived values after a settings change. An old rule did not.
    pub follows_settings: bool,
    /// Whether there is a vault.
    pub has_vault: bool,
    /// Whether a clock is wrong now.
    pub strays: bool,
    /// The servers that run and reach a majority, and so can lead.
    pub able: NodeSet,
    /// Whether a collector runs and reaches all servers in `able`.
    pub collects: bool,
    /// Whether a server's disk was destroyed. Every guarantee here depends on Raft's log.
    pub disks_destroyed: bool,
    /// Whether a rule other than youngest-first may choose a victim.
    pub ignores_age: bool,
    /// The fault-free period that lasts until the next intervention, if there is one.
    pub peace: Option<Peace>,
}

impl Circumstances {
    /// Returns the reason why no leader among `servers` can break a deadlock, if there is one.
    fn no_leader(&self, servers: NodeSet) -> Option<Assumption> {
        if self.features.policy == Policy::TimeOut {
            return Some(Assumption::NoDetection);
        }
        self.able.intersection(servers).is_empty().then_some(Assumption::NoMajority)
    }
}

/// A grant or a revocation of a lock.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moved {
    /// The time at which the entry was first applied, in microseconds.
    pub at_us: u64,
    /// The client that gains or loses the lock.
    pub owner: Owner,
    /// The resource's index.
    pub place: Place,
    /// The change.
    pub what: Move,
}

/// A change to a lock that its holder may never learn of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// The lock was granted.
    Given {
        /// The client's request number.
        request: u64,
        /// The granted mode.
        mode: Mode,
        /// The grant's fencing token.
        token: Token,
    },
    /// The lock was revoked by an abort or an expiry, or by a newer session or attempt.
    Taken,
}

/// The point up to which a server's journal has been compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Seen {
    applied: u64,
    lines: usize,
}

/// The monitor's state for one cluster.
#[derive(Clone, Debug)]
struct Group {
    servers: NodeSet,
    /// The record, with which every server's journal is compared.
    journal: SharedList<Happening>,
    /// The last log index that the record covers.
    applied: u64,
    /// The first server that applied that index.
    by: NodeId,
    shadow: Shadow,
    deadlocks: Deadlocks,
    moves: SharedList<Moved>,
    seen: PerServer<Seen>,
    /// The time at which the tables were found to disagree, in microseconds.
    diverged_us: Option<u64>,
    /// The term of the leader whose table is up to date, and the time since which that has been so
    /// under the current settings, in microseconds.
    office: Option<(u64, u64)>,
}

impl Group {
    fn new(servers: NodeSet) -> Self {
        Self {
            servers,
            journal: SharedList::default(),
            applied: 0,
            by: NodeId(0),
            shadow: Shadow::default(),
            deadlocks: Deadlocks::default(),
            moves: SharedList::default(),
            seen: PerServer::default(),
            diverged_us: None,
            office: None,
        }
    }

    /// Tells whether the new lines of a server's journal match the record, where both have them.
    fn agrees(&self, look: &Observation<'_>, seen: Seen) -> bool {
        let journal = look.table.journal();
        let common = journal.len().min(self.journal.len());
        let same = |place: &usize| journal.get(*place) == self.journal.get(*place);
        if !(seen.lines.min(common)..common).all(|place| same(&place)) {
            return false;
        }
        // Any extra line must come from an entry that only one of the two has applied.
        let both = look.applied.min(self.applied);
        let is_later = |line: Option<&Happening>| line.is_none_or(|line| line.index > both);
        is_later(journal.get(common)) && is_later(self.journal.get(common))
    }
}

/// The monitor that runs the lock manager's checks.
#[derive(Clone, Debug)]
pub struct LockMonitor {
    groups: Vec<Group>,
    guard: Guard,
    clients: Clients,
    /// The rule that chooses a deadlock's victim, or `None` if the setting was ever changed.
    victim: Option<Victim>,
    /// The client that was aborted last, in any cluster.
    last_victim: Option<Owner>,
    /// The number of clients in the longest deadlock so far.
    longest_cycle: usize,
    /// Whether readers were ever allowed to overtake.
    may_overtake: bool,
    /// Whether `survey` has been called.
    has_begun: bool,
    circumstances: Circumstances,
    /// The time since which a deadlock has spanned several tables.
    spanning_us: Option<u64>,
    /// Whether such a deadlock was broken while the collector was able to break it.
    kept: bool,
    /// Whether a clock was ever wrong.
    strayed: bool,
    /// Whether a rule other than youngest-first was ever in force.
    ignored_age: bool,
    fault_free: FaultFree,
    pub(crate) waits: super::waits::Waits,
    pub(crate) leases: Option<Box<LeaseRecorder>>,
    /// Whether the circumstances may have changed since the last call of `settle`.
    changed: bool,
    findings: Findings,
}

impl LockMonitor {
    /// Creates a monitor for the tables of `clusters` and for the vault.
    #[must_use]
    pub fn of(clusters: impl IntoIterator<Item = NodeSet>) -> Self {
        Self {
            groups: clusters.into_iter().map(Group::new).collect(),
            guard: Guard::default(),
            clients: Clients::default(),
            victim: None,
            last_victim: None,
            longest_cycle: 0,
            may_overtake: false,
            has_begun: false,
            circumstances: Circumstances::default(),
            spanning_us: None,
            kept: false,
            strayed: false,
            ignored_age: false,
            fault_free: FaultFree::default(),
            waits: super::waits::Waits::default(),
            leases: None,
            changed: true,
            findings: Findings::default(),
        }
    }

    /// Returns the verdict of `check` on the run so far.
    #[must_use]
    pub fn verdict(&self, check: LockCheck) -> Verdict {
        if check != LockCheck::DeadlockBroken {
            let is_reached = match check {
                LockCheck::ClientsAgree | LockCheck::DeadFreed | LockCheck::SessionKept => {
                    self.fault_free.was_checked()
                }
                _ => true,
            };
            return self.findings.verdict(check, is_reached);
        }
        let kept = self.kept || self.groups.iter().any(|group| group.deadlocks.is_kept());
        let verdict = self.findings.verdict(check, kept);
        match self.unattended() {
            Some(assumption) if verdict.failure().is_none() => {
                Verdict::AssumptionVoid(Void { assumption, failure: None })
            }
            _ => verdict,
        }
    }

    /// Returns the time since which `check` has not inspected the run, if that is long ago.
    pub(crate) fn uninspected(&self, check: LockCheck, now_us: u64) -> Option<Overdue> {
        self.fault_free.uninspected(now_us).filter(|_| check != LockCheck::DeadlockBroken)
    }

    /// Returns the start of the oldest deadlock that still stands.
    pub(crate) fn deadlocked_us(&self) -> Option<u64> {
        let within = self.groups.iter().filter_map(|group| group.deadlocks.oldest_us());
        within.chain(self.spanning_us).min()
    }

    /// Tells whether `check` has ended its audit, because the tables disagree.
    pub(crate) fn has_stopped(&self, check: LockCheck) -> bool {
        use LockCheck::{ClientHeeds, HolderServed, MutualExclusion, UpdatesKept};
        let needs_table =
            !matches!(check, MutualExclusion | UpdatesKept | HolderServed | ClientHeeds);
        needs_table && self.groups.iter().any(|group| group.diverged_us.is_some())
    }

    /// Tells whether a leader was overloaded at the last inspection.
    pub fn was_overloaded(&self) -> bool {
        self.fault_free.was_overloaded()
    }

    /// Tells whether entry `index` of cluster `group` aborted that cluster's latest victim that was
    /// on no cycle.
    #[must_use]
    pub fn was_needless(&self, group: usize, index: u64) -> bool {
        self.groups.get(group).is_some_and(|group| group.shadow.needless == Some(index))
    }

    /// Returns the client that was aborted last. `None` if none was, or if tables disagree: the
    /// record ends there.
    #[must_use]
    pub fn last_victim(&self) -> Option<Owner> {
        self.last_victim.filter(|_| self.groups.iter().all(|group| group.diverged_us.is_none()))
    }

    /// Returns the number of clients in the longest deadlock so far, or 0. A deadlock counts as the
    /// shortest cycle through the wait that closed it, so clients that only queue behind it do not.
    #[must_use]
    pub const fn longest_cycle(&self) -> usize {
        self.longest_cycle
    }

    /// Returns the reason why a current deadlock cannot be broken, if there is one.
    #[must_use]
    pub fn unattended(&self) -> Option<Assumption> {
        let stuck = self.groups.iter().filter(|group| !group.deadlocks.is_empty());
        let within = stuck.filter(|group| group.diverged_us.is_none());
        let mut within = within.filter_map(|group| self.circumstances.no_leader(group.servers));
        within.next().or_else(|| self.no_collector().filter(|_| self.spanning_us.is_some()))
    }

    /// Returns the reason why a deadlock across tables cannot be broken, if there is one.
    fn no_collector(&self) -> Option<Assumption> {
        let collector_gone = (!self.circumstances.collects).then_some(Assumption::CollectorGone);
        let is_led =
            |group: &Group| !self.circumstances.able.intersection(group.servers).is_empty();
        let led = self.groups.iter().all(is_led);
        collector_gone.or_else(|| (!led).then_some(Assumption::NoMajority))
    }

    /// Returns the checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (LockCheck, &Failure)> {
        self.findings.failures()
    }

    /// Returns, for each table, the deadlocks within it that were broken, oldest first.
    pub fn broken(&self) -> impl Iterator<Item = &SharedList<Broken>> {
        self.groups.iter().map(|group| group.deadlocks.broken())
    }

    /// Returns each cluster's grants and revocations in order, and the time in microseconds at
    /// which its tables were found to disagree. Its history is unknown from then on.
    pub fn moves(&self) -> impl Iterator<Item = (&SharedList<Moved>, Option<u64>)> {
        self.groups.iter().map(|group| (&group.moves, group.diverged_us))
    }

    /// Takes in the circumstances at the start of the run, or after an intervention.
    pub fn survey(&mut self, circumstances: Circumstances, now_us: u64) {
        let before = std::mem::replace(&mut self.circumstances, circumstances).features;
        let SettingValues { victim, overtaking, .. } = circumstances.features;
        let is_first = !std::mem::replace(&mut self.has_begun, true);
        self.victim = Some(victim).filter(|victim| is_first || self.victim == Some(*victim));
        self.may_overtake |= overtaking;
        self.guard.excuse();
        self.strayed |= circumstances.strays;
        self.ignored_age |= circumstances.ignores_age;
        self.fault_free.survey(circumstances.peace);
        if circumstances.disks_destroyed {
            self.findings.lose_ground(Assumption::DisksDestroyed);
        }
        self.changed = true;
        for group in &mut self.groups {
            group.deadlocks.excuse();
            if before != circumstances.features {
                group.shadow.follow_settings(&circumstances, now_us);
                group.office = None;
            }
        }
    }

    /// Records which checks have lost an assumption, once time passes after a change.
    pub fn settle(&mut self) {
        if !std::mem::take(&mut self.changed) {
            return;
        }
        let findings = &mut self.findings;
        if !self.circumstances.fencing {
            findings.void(LockCheck::MutualExclusion, Assumption::FencingOff);
            findings.void(LockCheck::UpdatesKept, Assumption::FencingOff);
        }
        if self.circumstances.features.policy == Policy::TimeOut {
            findings.void(LockCheck::DeadlockBroken, Assumption::NoDetection);
        }
        if self.groups.len() > 1 {
            findings.void(LockCheck::NoNeedlessVictim, Assumption::GraphsApart);
        }
        if self.strayed {
            findings.void(LockCheck::LeaseRespected, Assumption::ClocksStray);
        }
        if self.ignored_age {
            findings.void(LockCheck::OldestGetsThrough, Assumption::AgeIgnored);
        }
    }

    /// Tells whether [`Self::look`] should be called now.
    #[must_use]
    pub const fn is_due(&self, now_us: u64) -> bool {
        self.fault_free.is_due(now_us)
    }

    /// Checks that clients and tables agree. `leader` returns the leader of a set of servers.
    pub fn look(
        &mut self,
        leader: impl Fn(NodeSet) -> Option<Leader>,
        askers: &[Asker<'_>],
        now: Now,
    ) {
        let groups = self.groups.iter();
        let leaders =
            groups.map(|group| leader(group.servers).filter(|_| group.diverged_us.is_none()));
        let leaders: Option<Vec<Leader>> = leaders.collect();
        let tables = self.groups.iter().map(|group| (&group.shadow, group.applied));
        let tables: Vec<(&Shadow, u64)> = tables.collect();
        self.fault_free.look(&tables, leaders, askers, now, &mut self.findings);
    }

    fn stray(&self) -> Option<Assumption> {
        self.strayed.then_some(Assumption::ClocksStray)
    }

    /// Observes a server's answer just before the client receives it.
    pub fn before_answer(
        &mut self,
        client: (NodeId, &Client),
        from: NodeId,
        answer: (u64, &Answer),
    ) {
        self.clients.before_answer(client, from, answer);
    }

    /// Observes an order to stop just before the client receives it.
    pub fn before_stop(&mut self, node: NodeId, client: &Client) {
        self.clients.before_stop(node, client);
    }

    /// Observes a message to or from the vault, sent in `sent_step`, just before its delivery.
    pub fn before_payload(
        &mut self,
        (id, sent_step): (MessageId, u64),
        payload: &Payload,
        now: Now,
    ) {
        match payload {
            Payload::Issued { resource, token } => self.guard.before_token(resource, *token),
            Payload::Access { access, .. } => {
                self.guard.before_access(id.from, access, now.step + 1)
            }
            Payload::Judged { verdict: payload::Verdict::Unheard { .. }, .. } => {
                self.guard.before_unheard(id.to, sent_step, now, &mut self.findings);
            }
            Payload::Judged { .. } => {}
        }
    }

    /// Checks a client after its step. `renews` tells whether its renewal timer is set.
    pub fn observe_client(
        &mut self,
        client: (NodeId, &Client),
        renews: impl FnOnce() -> bool,
        now: Now,
    ) {
        if client.1.links().iter().any(|link| link.is_open()) && !renews() {
            self.findings.fail(LockCheck::SessionKept, vec![client.0], (None, None), now);
        }
        self.clients.observe(client, now, &mut self.findings);
        self.guard.observe_time(now, &mut self.findings);
    }

    /// Checks the vault's new accesses after its step.
    pub fn observe_vault(&mut self, vault: (NodeId, &Vault), now: Now) {
        self.guard.observe(vault, now, &mut self.findings);
    }

    /// Tells whether a running server can be skipped, as it can after most steps: its table has not
    /// changed since it was last observed, and has no deadlock.
    #[must_use]
    pub fn is_as_before(&self, server: NodeId, applied: u64, table: &LockTable) -> bool {
        let now = Seen { applied, lines: table.journal().len() };
        let group = self.groups.iter().find(|group| group.servers.contains(server));
        group.is_some_and(|group| group.seen[server.index()] == now && group.deadlocks.is_empty())
    }

    /// Checks a server after its step.
    pub fn observe_server(&mut self, look: &Observation<'_>) {
        let place = look.server.index();
        assert!(place < MAX_SERVERS);
        let mut all = self.groups.iter();
        let Some(at) = all.position(|group| group.servers.contains(look.server)) else { return };
        let group = &mut self.groups[at];
        if group.diverged_us.is_some() {
            return;
        }
        if !look.up {
            group.seen[place] = Seen::default();
            return;
        }
        let now = Seen { applied: look.applied, lines: look.table.journal().len() };
        let seen = std::mem::replace(&mut group.seen[place], now);
        if now != seen {
            // After a restart or a snapshot the server may have gone back: compare from the start.
            let back = now.applied < seen.applied || now.lines < seen.lines;
            let seen = if back { Seen::default() } else { seen };
            self.compare(at, look, seen);
        }
        let stray = self.stray();
        let group = &mut self.groups[at];
        if let Some(term) = look.leads
            && now != seen
            && look.applied == group.applied
        {
            let known = group.office.filter(|(of, _)| *of == term);
            let (_, office_us) =
                *group.office.insert(known.unwrap_or((term, look.now.moment.time_us)));
            if look.applied == look.last_index
                && look.applied > seen.applied
                && group.diverged_us.is_none()
            {
                group.shadow.check_overdue(
                    look,
                    office_us,
                    (&self.circumstances, stray),
                    &mut self.findings,
                );
            }
        }
        if !group.deadlocks.is_empty() {
            let applies = now.applied > seen.applied;
            group.deadlocks.observe(look, applies, stray, &mut self.findings);
        }
    }

    /// Compares a server with the record, and extends the record if the server is ahead.
    fn compare(&mut self, at: usize, look: &Observation<'_>, seen: Seen) {
        let group = &self.groups[at];
        let mut agrees = group.agrees(look, seen);
        if agrees && look.applied > group.applied {
            self.audit(at, look);
        }
        let group = &mut self.groups[at];
        if agrees && look.applied == group.applied {
            agrees = group.shadow.difference(look.table).is_none();
        }
        if !agrees {
            let other = Some(look.server).filter(|server| *server != group.by);
            let nodes = [group.by].into_iter().chain(other).collect();
            let place = (None, Some(look.applied.min(group.applied)));
            group.diverged_us = Some(look.now.moment.time_us);
            self.findings.fail(LockCheck::TablesAgree, nodes, place, look.now);
        }
    }

    /// Audits the entries that this server is the first to apply.
    fn audit(&mut self, at: usize, look: &Observation<'_>) {
        let setting = Setting {
            server: look.server,
            now: look.now,
            stray: self.stray(),
            circumstances: self.circumstances,
            victim: self.victim,
            may_overtake: self.may_overtake,
            ignores_age: self.ignored_age,
        };
        let (before, rest) = self.groups.split_at_mut(at);
        let (group, after) = rest.split_first_mut().expect("it is one of them");
        let missing = self.circumstances.no_leader(group.servers);
        let lines = group.journal.len();
        let others: Vec<&Shadow> =
            before.iter().chain(&*after).map(|group| &group.shadow).collect();
        let journal = look.table.journal();
        for index in group.applied + 1..=look.applied {
            let tables = (&mut group.shadow, others.clone());
            let mut audit =
                Audit::new(setting, tables, &mut self.findings, &mut group.moves, index);
            if let Some(entry) = (look.entry)(index) {
                let resource = match entry.command.map(|command| &command.action) {
                    Some(Action::Call(call)) => call.ask.resource(),
                    _ => None,
                };
                let place = resource.and_then(|resource| look.table.place(resource));
                audit.enter(&entry, place);
            }
            let mut changes = false;
            while let Some(line) = journal.get(group.journal.len())
                && line.index <= index
            {
                audit.line(line);
                if let Change::Aborted { .. } = line.what {
                    self.last_victim = Some(line.owner);
                }
                group.journal.push(*line);
                changes = true;
            }
            let call = audit.call;
            let growth = audit.close();
            let now_us = look.now.moment.time_us;
            // A stream that gives up on its last old message needs two round trips to reconnect.
            let has_begun = |period: &Peace| now_us >= period.since_us + 2 * period.round_us;
            let period =
                self.circumstances.peace.filter(has_begun).filter(|_| self.circumstances.has_vault);
            if let (Some((holder, Meant::Renewal)), Some(period)) = (call, period) {
                for (place, token) in group.shadow.held_by(holder) {
                    let resource = &look.table.resources()[usize::from(place)];
                    self.guard.expect_token(resource, (token, holder), now_us + period.round_us);
                }
            }
            if changes {
                let victim = self.circumstances.features.victim;
                group.deadlocks.survey(
                    &mut group.shadow,
                    (index, now_us),
                    &growth,
                    (missing, victim),
                );
            }
            // With a single table, the survey has already found whether there is a cycle.
            if !group.deadlocks.is_empty() || !others.is_empty() {
                let tables = others.iter().copied().chain(std::iter::once(&group.shadow));
                let closed = growth.waits.iter().filter_map(|it| cycle_length(tables.clone(), *it));
                self.longest_cycle = closed.fold(self.longest_cycle, usize::max);
            }
        }
        (group.applied, group.by) = (look.applied, look.server);
        let changes = group.journal.len() > lines;
        if changes && self.groups.len() > 1 {
            let spans = do_span(self.groups.iter().map(|group| &group.shadow));
            self.kept |= self.spanning_us.is_some() && !spans && self.no_collector().is_none();
            self.spanning_us = spans.then(|| self.spanning_us.unwrap_or(look.now.moment.time_us));
        }
    }
}
