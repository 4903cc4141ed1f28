//! What watches the lock manager: it shows each line of the journals to every check.
//!
//! All servers of a cluster apply the same entries, and each keeps a journal. The first server to
//! have applied an entry sets the *record*: its lines are [audited](super::audit), once, and every
//! other server is compared with them, line by line, when it has come as far; so is its table with
//! the record's [shadow](super::shadow), where both have applied the same. Tables that disagree
//! have no common history any more: from then on nothing else is said of that cluster's table.
//!
//! A deadlock is broken by the leader of its table, or by the collector if it goes through several.
//! While there is one and whoever is to break it cannot, the verdict says so, whatever was broken
//! before ([`LockMonitor::unattended`]).

use super::audit::{Audit, Setting};
use super::calls::Meant;
use super::clients::Clients;
use super::cycles::{Broken, Deadlocks, cycle_length, do_span};
use super::fault_free::{Asker, FaultFree, Leader, Peace};
use super::shadow::Shadow;
use super::vault::Guard;
use super::{Findings, LockCheck};
use crate::check::{Assumption, Failure, Now, Verdict, Void};
use crate::labs::locks::protocol::client::Client;
use crate::labs::locks::protocol::command::{Action, Answer, Command};
use crate::labs::locks::protocol::journal::{Happening, What};
use crate::labs::locks::protocol::leader_task::LeaderTask;
use crate::labs::locks::protocol::mode::Mode;
use crate::labs::locks::protocol::payload;
use crate::labs::locks::protocol::payload::Payload;
use crate::labs::locks::protocol::policy::{Policy, Victim};
use crate::labs::locks::protocol::setting::Features;
use crate::labs::locks::protocol::table::LockTable;
use crate::labs::locks::protocol::vault::Vault;
use crate::labs::locks::protocol::{Owner, Place, Token};
use crate::raft::server::{MAX_SERVERS, PerServer};
use crate::sim::network::MessageId;
use crate::sim::node_set::NodeSet;
use crate::sim::process::NodeId;
use crate::sim::shared::SharedList;

/// An entry of the log.
#[derive(Clone, Copy, Debug)]
pub struct Entry<'a> {
    /// Its term.
    pub term: u64,
    /// The client that asked, if one did.
    pub owner: Option<Owner>,
    /// Its number for what it asked.
    pub request: u64,
    /// What is to be done, if that is for the table.
    pub command: Option<&'a Command>,
}

/// A server after a step, as the checks see it.
pub struct Look<'a> {
    /// Which.
    pub server: NodeId,
    /// Whether it runs.
    pub up: bool,
    /// The term that it leads, if it leads.
    pub leads: Option<u64>,
    /// The highest index that it has applied.
    pub applied: u64,
    /// The last index of its log.
    pub last_index: u64,
    /// Its table.
    pub table: &'a LockTable,
    /// Its leader task.
    pub steward: &'a LeaderTask,
    /// The entries of its log, as far as it still has them.
    pub entry: &'a dyn Fn(u64) -> Option<Entry<'a>>,
    /// Where the run is.
    pub now: Now,
}

/// What is switched on, and whether clocks are right.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Circumstances {
    /// Whether the vault looks at tokens.
    pub fencing: bool,
    /// How the servers are set.
    pub features: Features,
    /// Whether they work out anew what a changed setting leads to. By the rule of old they did not.
    pub follows_settings: bool,
    /// Whether there is a vault.
    pub has_vault: bool,
    /// Whether a clock is wrong now.
    pub strays: bool,
    /// The servers that run and reach a majority: one of them can lead.
    pub able: NodeSet,
    /// Whether a collector runs and reaches all of those.
    pub collects: bool,
    /// Whether a server's disk was destroyed: all that is promised here stands on Raft's log.
    pub disks_destroyed: bool,
    /// Whether somebody else than the youngest may have to give way in a deadlock.
    pub ignores_age: bool,
    /// What can be promised while nobody meddles, if all is well.
    pub peace: Option<Peace>,
}

impl Circumstances {
    /// Why no leader of these servers can break a deadlock, if that is so.
    fn no_leader(&self, servers: NodeSet) -> Option<Assumption> {
        if self.features.policy == Policy::TimeOut {
            return Some(Assumption::NoDetection);
        }
        self.able.intersection(servers).is_empty().then_some(Assumption::NoMajority)
    }
}

/// A lock was granted, or taken away.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moved {
    /// When, in microseconds: when the entry was applied first.
    pub at_us: u64,
    /// To whom, or from whom.
    pub owner: Owner,
    /// Of what.
    pub place: Place,
    /// What happened.
    pub what: Move,
}

/// What can happen to a lock that its holder need not hear of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// It was granted.
    Given {
        /// The owner's number for what it had asked.
        request: u64,
        /// In which mode.
        mode: Mode,
        /// With which token.
        token: Token,
    },
    /// It was taken away, otherwise than by its holder's own doing.
    Taken,
}

/// How far a server's journal was compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Seen {
    applied: u64,
    lines: usize,
}

/// One cluster.
#[derive(Clone, Debug)]
struct Group {
    servers: NodeSet,
    /// The record.
    journal: SharedList<Happening>,
    /// Up to which index it goes.
    applied: u64,
    /// Who was first to come so far.
    by: NodeId,
    shadow: Shadow,
    deadlocks: Deadlocks,
    moves: SharedList<Moved>,
    seen: PerServer<Seen>,
    /// When its tables were found to disagree, in microseconds.
    torn_us: Option<u64>,
    /// The term of the leader that knows the table as it is, and since when it has, under the
    /// present settings, in microseconds.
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
            torn_us: None,
            office: None,
        }
    }

    /// Compares what is new in a server's journal with the record, as far as that goes.
    fn agrees(&self, look: &Look<'_>, seen: Seen) -> bool {
        let journal = look.table.journal();
        let common = journal.len().min(self.journal.len());
        let same = |place: &usize| journal.get(*place) == self.journal.get(*place);
        if !(seen.lines.min(common)..common).all(|place| same(&place)) {
            return false;
        }
        // Of what either has beyond, nothing belongs to what both have applied.
        let both = look.applied.min(self.applied);
        let is_later = |line: Option<&Happening>| line.is_none_or(|line| line.index > both);
        is_later(journal.get(common)) && is_later(self.journal.get(common))
    }
}

/// Watches the lock manager.
#[derive(Clone, Debug)]
pub struct LockMonitor {
    groups: Vec<Group>,
    guard: Guard,
    clients: Clients,
    /// Who gives way in a deadlock, unless that was ever changed.
    victim: Option<Victim>,
    /// The client that was aborted last, in any cluster.
    last_victim: Option<Owner>,
    /// The number of clients in the longest deadlock so far.
    longest_cycle: usize,
    /// Whether readers were ever allowed to overtake.
    may_overtake: bool,
    /// Whether it has looked at the world at all.
    has_begun: bool,
    circumstances: Circumstances,
    /// Whether somebody is in a deadlock that goes through several tables.
    spans: bool,
    /// Whether such a deadlock was broken while the collector could.
    kept: bool,
    /// Whether a clock was ever wrong.
    strayed: bool,
    /// Whether somebody else than the youngest ever had to give way.
    ignored_age: bool,
    fault_free: FaultFree,
    pub(crate) waits: super::waits::Waits,
    /// Whether something may have changed since the last step that was no choice.
    changed: bool,
    findings: Findings,
}

impl LockMonitor {
    /// Watches the tables of these clusters, and what they protect.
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
            spans: false,
            kept: false,
            strayed: false,
            ignored_age: false,
            fault_free: FaultFree::default(),
            waits: super::waits::Waits::default(),
            changed: true,
            findings: Findings::default(),
        }
    }

    /// What a check says of the run so far.
    #[must_use]
    pub fn verdict(&self, check: LockCheck) -> Verdict {
        if check != LockCheck::DeadlockBroken {
            let is_reached = match check {
                LockCheck::ClientsAgree | LockCheck::DeadFreed | LockCheck::SessionKept => {
                    self.fault_free.was_judged()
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

    /// Whether the last who was aborted for a deadlock and was in none was so by this entry of this
    /// cluster.
    #[must_use]
    pub fn was_needless(&self, group: usize, index: u64) -> bool {
        self.groups.get(group).is_some_and(|group| group.shadow.needless == Some(index))
    }

    /// Returns the client that was aborted last. `None` if none was, or if tables disagree: the
    /// record ends there.
    #[must_use]
    pub fn last_victim(&self) -> Option<Owner> {
        self.last_victim.filter(|_| self.groups.iter().all(|group| group.torn_us.is_none()))
    }

    /// Returns the number of clients in the longest deadlock so far, or 0. A deadlock counts as the
    /// shortest cycle through the wait that closed it, so clients that only queue behind it do not.
    #[must_use]
    pub const fn longest_cycle(&self) -> usize {
        self.longest_cycle
    }

    /// Why nobody can break a deadlock that there is now, if that is so.
    #[must_use]
    pub fn unattended(&self) -> Option<Assumption> {
        let stuck = self.groups.iter().filter(|group| !group.deadlocks.is_empty());
        let within = stuck.filter(|group| group.torn_us.is_none());
        let mut within = within.filter_map(|group| self.circumstances.no_leader(group.servers));
        within.next().or_else(|| self.no_collector().filter(|_| self.spans))
    }

    /// Why nobody can break a deadlock that goes through several tables, if that is so.
    fn no_collector(&self) -> Option<Assumption> {
        let deaf = (!self.circumstances.collects).then_some(Assumption::CollectorGone);
        let is_led =
            |group: &Group| !self.circumstances.able.intersection(group.servers).is_empty();
        let led = self.groups.iter().all(is_led);
        deaf.or_else(|| (!led).then_some(Assumption::NoMajority))
    }

    /// The checks that failed, each with its first failure.
    pub fn failures(&self) -> impl Iterator<Item = (LockCheck, &Failure)> {
        self.findings.failures()
    }

    /// The deadlocks within one table that were broken, of each table in order.
    pub fn broken(&self) -> impl Iterator<Item = &SharedList<Broken>> {
        self.groups.iter().map(|group| group.deadlocks.broken())
    }

    /// Of each cluster, which locks were granted and taken away, in order; and when its tables were
    /// found to disagree, in microseconds: nothing is known of what happened in them since.
    pub fn moves(&self) -> impl Iterator<Item = (&SharedList<Moved>, Option<u64>)> {
        self.groups.iter().map(|group| (&group.moves, group.torn_us))
    }

    /// Looks at the world as it begins, or after somebody meddled with it.
    pub fn survey(&mut self, circumstances: Circumstances, now_us: u64) {
        let before = std::mem::replace(&mut self.circumstances, circumstances).features;
        let Features { victim, overtaking, .. } = circumstances.features;
        let is_first = !std::mem::replace(&mut self.has_begun, true);
        self.victim = Some(victim).filter(|victim| is_first || self.victim == Some(*victim));
        self.may_overtake |= overtaking;
        self.guard.excuse();
        self.strayed |= circumstances.strays;
        self.ignored_age |= circumstances.ignores_age;
        self.fault_free.survey(circumstances.peace.filter(|_| !self.strayed));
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

    /// Time goes on after a change: notes which checks lack what they rest on.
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

    /// Whether [`Self::look`] should be called now.
    #[must_use]
    pub const fn is_due(&self, now_us: u64) -> bool {
        self.fault_free.is_due(now_us)
    }

    /// Looks whether clients and tables agree. `leader`: who leads these servers, if anybody does.
    pub fn look(
        &mut self,
        leader: impl Fn(NodeSet) -> Option<Leader>,
        askers: &[Asker<'_>],
        now: Now,
    ) {
        let groups = self.groups.iter();
        let leaders = groups.map(|group| leader(group.servers).filter(|_| group.torn_us.is_none()));
        let leaders: Option<Vec<Leader>> = leaders.collect();
        let tables = self.groups.iter().map(|group| (&group.shadow, group.applied));
        let tables: Vec<(&Shadow, u64)> = tables.collect();
        self.fault_free.look(&tables, leaders, askers, now, &mut self.findings);
    }

    fn stray(&self) -> Option<Assumption> {
        self.strayed.then_some(Assumption::ClocksStray)
    }

    /// A client is about to hear what a server answers to one of its requests.
    pub fn foresee_answer(
        &mut self,
        client: (NodeId, &Client),
        from: NodeId,
        answer: (u64, &Answer),
    ) {
        self.clients.foresee_answer(client, from, answer);
    }

    /// A client is about to be told to stop.
    pub fn foresee_stop(&mut self, node: NodeId, client: &Client) {
        self.clients.foresee_stop(node, client);
    }

    /// Something is about to come to the vault, or from it. It was sent in this step.
    pub fn foresee_payload(
        &mut self,
        (id, sent_step): (MessageId, u64),
        payload: &Payload,
        now: Now,
    ) {
        match payload {
            Payload::Issued { resource, token } => self.guard.foresee_token(resource, *token),
            Payload::Access { access, .. } => {
                self.guard.foresee_access(id.from, access, now.step + 1)
            }
            Payload::Judged { verdict: payload::Verdict::Unheard { .. }, .. } => {
                self.guard.foresee_unheard(id.to, sent_step, now, &mut self.findings);
            }
            Payload::Judged { .. } => {}
        }
    }

    /// Looks at a client after a step of it. `renews`: whether it has a timer set to renew its
    /// lease.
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

    /// Looks at the vault after a step of it.
    pub fn observe_vault(&mut self, vault: (NodeId, &Vault), now: Now) {
        self.guard.observe(vault, now, &mut self.findings);
    }

    /// Whether a server that runs is as it was when it was looked at last, and need not do anything
    /// about a deadlock: after most steps that is so.
    #[must_use]
    pub fn is_as_before(&self, server: NodeId, applied: u64, table: &LockTable) -> bool {
        let now = Seen { applied, lines: table.journal().len() };
        let group = self.groups.iter().find(|group| group.servers.contains(server));
        group.is_some_and(|group| group.seen[server.index()] == now && group.deadlocks.is_empty())
    }

    /// Looks at a server after a step of it.
    pub fn observe_server(&mut self, look: &Look<'_>) {
        let place = look.server.index();
        assert!(place < MAX_SERVERS);
        let mut all = self.groups.iter();
        let Some(at) = all.position(|group| group.servers.contains(look.server)) else { return };
        let group = &mut self.groups[at];
        if group.torn_us.is_some() {
            return;
        }
        if !look.up {
            group.seen[place] = Seen::default();
            return;
        }
        let now = Seen { applied: look.applied, lines: look.table.journal().len() };
        let seen = std::mem::replace(&mut group.seen[place], now);
        if now != seen {
            // What it has comes from a snapshot, or from the beginning again.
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
                && group.torn_us.is_none()
            {
                group.shadow.judge_overdue(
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

    /// Compares a server with the record, and carries the record on if the server is ahead of it.
    fn compare(&mut self, at: usize, look: &Look<'_>, seen: Seen) {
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
            group.torn_us = Some(look.now.moment.time_us);
            self.findings.fail(LockCheck::TablesAgree, nodes, place, look.now);
        }
    }

    /// Goes through what a server was the first to apply.
    fn audit(&mut self, at: usize, look: &Look<'_>) {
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
                if let What::Aborted { .. } = line.what {
                    self.last_victim = Some(line.owner);
                }
                group.journal.push(*line);
                changes = true;
            }
            let call = audit.call;
            let growth = audit.close();
            let now_us = look.now.moment.time_us;
            // A stream that gives up on its last old message needs two round trips to reconnect.
            let has_begun = |peace: &Peace| now_us >= peace.since_us + 2 * peace.round_us;
            let peace =
                self.circumstances.peace.filter(has_begun).filter(|_| self.circumstances.has_vault);
            if let (Some((holder, Meant::Renewal)), Some(peace)) = (call, peace) {
                for (place, token) in group.shadow.held_by(holder) {
                    let resource = &look.table.resources()[usize::from(place)];
                    self.guard.expect_token(resource, (token, holder), now_us + peace.round_us);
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
            self.kept |= self.spans && !spans && self.no_collector().is_none();
            self.spans = spans;
        }
    }
}
