//! A Raft server: its state, and the dispatch of its messages and timers (Raft §5.1).
//!
//! The state is named as in the paper's figure 2. [`Durable`] is the persistent state; the rest is
//! lost in a crash. Other modules hold the rules: `role` for role transitions, `election` for
//! elections, `replication` and `follower` for log replication, `leadership`, `reads` and
//! `membership` for the leader's other work, `apply` for committing, and `install` for snapshots.

use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::event::EventId;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::{NodeId, Process, RawContext};

use super::bug::{Bug, Bugs};
use super::configuration::Configuration;
use super::instruction::Instruction;
use super::leadership::Leading;
use super::log::{Index, Log, Term};
use super::message::Message;
use super::note::TraceEvent;
use super::old::OldRule;
use super::progress::Progress;
use super::session::Sessions;
use super::setting::{Setting, SettingValues};
use super::snapshot::Snapshot;
use super::state_machine::{LeaderTask, OWN, StateMachine};
use super::stored::DurableState;
use super::timer::Timer;
use super::tuning::Tuning;

/// The largest cluster.
pub const MAX_SERVERS: usize = 9;

/// One value per server, indexed by node number. Slots beyond the cluster's size are unused.
pub type PerServer<T> = [T; MAX_SERVERS];

/// The context that all nodes of a cluster run in, whether or not they are servers.
pub type ServerContext<'a, S> =
    RawContext<'a, Message<S>, Timer, DurableState<S>, TraceEvent<<S as StateMachine>::TraceEvent>>;

/// A cluster's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Settings {
    /// The number of servers, members or not: 1 to [`MAX_SERVERS`], numbered from 0.
    pub servers: u8,
    /// The node number of the first member. It can be above 0 if one simulation has several
    /// clusters.
    pub first: u8,
    /// The number of initial members, counted from `first`.
    pub voters: u8,
    /// The shortest election timeout, in microseconds. Timeouts are random (Raft §5.2).
    pub election_min_us: u64,
    /// The longest election timeout, in microseconds.
    pub election_max_us: u64,
    /// The interval between heartbeats, and between retries of unanswered requests, in
    /// microseconds.
    pub heartbeat_us: u64,
    /// The maximum number of entries in one message.
    pub max_entries: u32,
    /// The optional features beyond Raft §5.
    pub features: SettingValues,
}

impl Settings {
    /// Returns the cluster's initial configuration.
    #[must_use]
    pub const fn first_configuration(&self) -> Configuration {
        let (before, all) = (NodeSet::first(self.first), NodeSet::first(self.first + self.voters));
        Configuration::of(all.minus(before))
    }

    /// Returns the length of a leader's read lease, in microseconds: the minimum election timeout,
    /// less 10% for clock drift (dissertation §6.4.1).
    ///
    /// The lease is safe only with the feature `check_quorum`. That feature makes a follower refuse
    /// votes for the minimum election timeout after it hears from the leader. A leadership transfer
    /// is the one exception.
    #[must_use]
    pub const fn lease_us(&self) -> u64 {
        self.election_min_us - self.election_min_us / 10
    }
}

/// The state that survives a crash (Raft figure 2, §7).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Durable<S: StateMachine> {
    /// The latest term the server has seen.
    pub current_term: Term,
    /// The candidate that it voted for in that term.
    pub voted_for: Option<NodeId>,
    /// The log.
    pub log: Log<S::Command>,
    /// The snapshot that replaces the compacted part of the log, if any.
    pub snapshot: Option<Rc<Snapshot<S>>>,
}

impl<S: StateMachine> Default for Durable<S> {
    fn default() -> Self {
        Self { current_term: 0, voted_for: None, log: Log::default(), snapshot: None }
    }
}

/// A voter's reply to a candidate.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Ballot {
    /// Whether the vote was granted.
    pub granted: bool,
    /// The simulation event in which the reply arrived. The trace cites it as a cause of the win.
    pub event: EventId,
}

/// A server's role (Raft §5.1, figure 4).
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
#[expect(clippy::large_enum_variant, reason = "inline, a server is copied without allocating")]
pub enum Role {
    /// Passive: answers requests from leaders and candidates.
    Follower,
    /// Asks whether it would be elected, before it raises its term (dissertation §9.6).
    PreCandidate {
        /// The replies so far.
        ballots: PerServer<Option<Ballot>>,
    },
    /// Asks for votes.
    Candidate {
        /// The replies so far.
        ballots: PerServer<Option<Ballot>>,
        /// Whether this election is part of a leadership transfer (dissertation §3.10).
        transfer: bool,
    },
    /// Handles all client requests.
    Leader {
        /// The replication progress of each server, including the leader.
        progress: PerServer<Progress>,
    },
}

/// A read that was answered without a log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Served {
    /// The client.
    pub client: NodeId,
    /// The client's number for the request.
    pub request: u64,
    /// The last applied index at the time of the read.
    pub index: Index,
}

/// A server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Server<S: StateMachine> {
    pub(super) id: NodeId,
    pub(super) settings: Settings,
    pub(super) bugs: Bugs,
    pub(super) durable: Durable<S>,
    /// Whether `durable` was changed since it was last persisted.
    pub(super) dirty: bool,
    /// The term and last log index that the latest disk sync made durable. `(0, 0)` until the first
    /// sync after a start or restart.
    pub(super) synced: (Term, Index),
    pub(super) role: Role,
    /// Leader-only state other than replication progress. Empty in other roles.
    pub(super) leading: Leading<S>,
    pub(super) leader: Option<NodeId>,
    pub(super) role_since_us: u64,
    /// The local time of the last message from a leader, or of a restart.
    pub(super) heard_us: Option<u64>,
    /// How long after `heard_us` the server refuses votes, if `check_quorum` is on. This is the
    /// minimum election timeout: the tuned one if the last leader sent one, or else the configured.
    pub(super) vote_refusal_us: u64,
    /// The range from which election timeouts are drawn: the configured one, or one tuned to
    /// measured round-trip times.
    pub(super) election_us: (u64, u64),
    /// A leader's round-trip measurements, if it tunes timeouts.
    pub(super) tuning: Option<Box<Tuning>>,
    pub(super) commit_index: Index,
    pub(super) last_applied: Index,
    /// The initial state machine, kept for restarts.
    blank: S,
    pub(super) machine: S,
    /// The task that proposes time-driven commands, such as the expiry of a lock's lease, while
    /// this server leads.
    pub(super) leader_task: S::LeaderTask,
    /// The time at which the leader task is next due, on the server's clock, in microseconds.
    pub(super) leader_task_due_us: Option<u64>,
    pub(super) sessions: Sessions<S::Answer>,
    /// The number of commands executed, including those in the snapshot.
    pub(super) effects: u64,
    /// The last read answered without a log entry since the server started.
    pub(super) served: Option<Served>,
    /// The entries that a reader has told this server to remove at its leader's next message.
    pub(super) told_to_remove: Option<u32>,
}

impl<S: StateMachine> Server<S> {
    /// Creates server `id` of a cluster from the contents of its disk. `blank` is the state machine
    /// in its initial state, and `leader_task` must already be configured.
    ///
    /// # Panics
    /// If the settings are invalid or exclude this server. The caller must validate them first.
    #[must_use]
    pub fn carrying(
        (blank, leader_task): (S, S::LeaderTask),
        id: NodeId,
        settings: Settings,
        mut durable: Durable<S>,
    ) -> Self {
        let Settings { servers, first, voters, .. } = settings;
        assert!(id.0 < servers && usize::from(servers) <= MAX_SERVERS);
        assert!(first < servers && (1..=servers - first).contains(&voters));
        assert!(settings.election_min_us <= settings.election_max_us);
        if durable.log.base().index == 0 {
            durable.log.begin_with(settings.first_configuration());
        }
        let base = durable.snapshot.as_deref().cloned();
        let (machine, sessions, effects) = match base {
            Some(snapshot) => (snapshot.machine, snapshot.sessions, snapshot.effects),
            None => (blank.clone(), Sessions::default(), 0),
        };
        let applied = durable.log.base().index;
        Self {
            id,
            settings,
            bugs: Bugs::default(),
            durable,
            dirty: false,
            synced: (0, 0),
            role: Role::Follower,
            leading: Leading::default(),
            leader: None,
            role_since_us: 0,
            heard_us: None,
            vote_refusal_us: settings.election_min_us,
            election_us: (settings.election_min_us, settings.election_max_us),
            tuning: None,
            commit_index: applied,
            last_applied: applied,
            blank,
            machine,
            leader_task,
            leader_task_due_us: None,
            sessions,
            effects,
            served: None,
            told_to_remove: None,
        }
    }

    /// Creates server `id` with the default state machine and leader task.
    ///
    /// # Panics
    /// As [`Self::carrying`].
    #[must_use]
    pub fn new(id: NodeId, settings: Settings, durable: Durable<S>) -> Self
    where
        S: Default,
        S::LeaderTask: Default,
    {
        Self::carrying((S::default(), S::LeaderTask::default()), id, settings, durable)
    }

    /// Plants or removes a bug.
    pub fn plant(&mut self, bug: Bug, planted: bool) {
        self.bugs.set(bug, planted);
    }

    /// Tells whether this server has no planted bug.
    #[must_use]
    pub const fn is_sound(&self) -> bool {
        self.bugs.is_empty()
    }

    /// Returns this server's node number.
    #[must_use]
    pub const fn id(&self) -> NodeId {
        self.id
    }

    /// Returns the cluster's settings.
    #[must_use]
    pub const fn settings(&self) -> &Settings {
        &self.settings
    }

    /// Returns the in-memory copy of the durable state. It is ahead of the disk during a sync.
    #[must_use]
    pub const fn durable(&self) -> &Durable<S> {
        &self.durable
    }

    /// Returns the current term.
    #[must_use]
    pub const fn current_term(&self) -> Term {
        self.durable.current_term
    }

    /// Returns the log.
    #[must_use]
    pub const fn log(&self) -> &Log<S::Command> {
        &self.durable.log
    }

    /// Returns the current role.
    #[must_use]
    pub const fn role(&self) -> &Role {
        &self.role
    }

    /// Returns the local time at which the current role began, in microseconds.
    #[must_use]
    pub const fn role_since_us(&self) -> u64 {
        self.role_since_us
    }

    /// Tells whether this server is the leader of its term.
    #[must_use]
    pub const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
    }

    /// Returns the leader of the current term, if known.
    #[must_use]
    pub const fn leader(&self) -> Option<NodeId> {
        self.leader
    }

    /// Returns the highest index known to be committed.
    #[must_use]
    pub const fn commit_index(&self) -> Index {
        self.commit_index
    }

    /// Returns the highest index applied to the state machine.
    #[must_use]
    pub const fn last_applied(&self) -> Index {
        self.last_applied
    }

    /// Returns the state machine.
    #[must_use]
    pub const fn machine(&self) -> &S {
        &self.machine
    }

    /// Returns the configuration in effect: the latest in the log, committed or not (Raft §6).
    #[must_use]
    pub fn configuration(&self) -> &Configuration {
        self.durable.log.configuration()
    }

    /// Returns the leader task, which proposes the state machine's time-driven commands.
    #[must_use]
    pub const fn leader_task(&self) -> &S::LeaderTask {
        &self.leader_task
    }

    /// Returns the client sessions.
    #[must_use]
    pub const fn sessions(&self) -> &Sessions<S::Answer> {
        &self.sessions
    }

    /// Returns the number of commands executed, including those in the snapshot.
    #[must_use]
    pub const fn effects(&self) -> u64 {
        self.effects
    }

    /// Returns the last read served without a log entry since the server started.
    #[must_use]
    pub const fn served(&self) -> Option<Served> {
        self.served
    }

    /// Returns the snapshot, if any.
    #[must_use]
    pub fn snapshot(&self) -> Option<&Snapshot<S>> {
        self.durable.snapshot.as_deref()
    }

    /// Returns the leader-only state, which is empty in other roles.
    #[must_use]
    pub const fn leading(&self) -> &Leading<S> {
        &self.leading
    }

    /// Returns the local time of the last message from a leader, in microseconds. A restart counts
    /// as such a message, because one may have arrived just before the crash.
    #[must_use]
    pub const fn heard_us(&self) -> Option<u64> {
        self.heard_us
    }

    /// Returns for how long after [`Self::heard_us`] it refuses votes, if check quorum is on.
    #[must_use]
    pub const fn vote_refusal_us(&self) -> u64 {
        self.vote_refusal_us
    }

    /// Returns the server after a restart: only its disk, settings and planted bugs survive.
    #[must_use]
    pub(super) fn recovered(&self, durable: Durable<S>) -> Self {
        let carried = (self.blank.clone(), self.leader_task.recovered());
        Self { bugs: self.bugs, ..Self::carrying(carried, self.id, self.settings, durable) }
    }

    /// Adopts a higher term from a message. A campaign or a leadership belongs to the old term and
    /// ends with it, so the server becomes a follower (Raft §5.1).
    fn observe_term(
        &mut self,
        from: NodeId,
        message: &Message<S>,
        context: &mut ServerContext<'_, S>,
    ) {
        let Some(term) = message.term().filter(|term| *term > self.current_term()) else { return };
        // A pre-vote only proposes a term: do not adopt it (dissertation §9.6).
        if matches!(message, Message::PreVote { .. }) && !self.bugs.has(Bug::PreVoteRaisesTerm) {
            return;
        }
        if self.is_leader() && self.bugs.has(Bug::NoStepDown) {
            self.durable.current_term = term;
            self.durable.voted_for = None;
            self.dirty = true;
        } else {
            // A leader records in the trace any transfer or membership change that it abandons. To
            // tell whether a transfer failed, it guesses the next leader: the sender of a request.
            // A reply gives no such hint.
            let is_answer = matches!(
                message,
                Message::Appended { .. } | Message::Vote { .. } | Message::PreVoteAnswer { .. }
            );
            self.note_abandoned_work((!is_answer).then_some(from), context);
            // The message has a higher term: adopt that term, and become a follower (Raft §5.1).
            // Rule: higher_term
            self.become_follower(term, None, context);
        }
    }

    fn handle(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>) {
        match message {
            Message::RequestVote { term, last_log_index, last_log_term, .. } => {
                self.answer_vote_request(from, term, (last_log_term, last_log_index), context);
            }
            Message::Vote { request_term, granted, .. } => {
                self.count_vote(from, (request_term, false), granted, context);
            }
            Message::PreVote { term, last_log_index, last_log_term } => {
                self.answer_pre_vote(from, term, (last_log_term, last_log_index), context);
            }
            Message::PreVoteAnswer { request_term, granted, .. } => {
                self.count_vote(from, (request_term, true), granted, context);
            }
            Message::AppendEntries { .. } => self.append_entries(from, message, context),
            Message::Appended { term, result, round } => {
                self.hear_append(from, (term, round), result, context);
            }
            Message::InstallSnapshot { term, snapshot, round } => {
                self.install_snapshot(from, (term, round), snapshot, context);
            }
            Message::TimeoutNow { term } => self.campaign_now(term, context),
            Message::Request { request, attempt, command } => {
                self.take_request(from, (request, attempt), command, context);
            }
            Message::TimedHeartbeat { term, number, sent_us, timeout_us } => {
                self.echo(from, (term, number, sent_us), timeout_us, context);
            }
            Message::Echo { term, number, sent_us } => {
                self.hear_echo(from, (term, number, sent_us), context);
            }
            Message::Answer { .. } | Message::Payload(_) => {}
        }
    }

    /// Persists the durable state if it changed. Call this before sending anything that depends on
    /// it, so that a crash cannot take back what a reply has promised (figure 2).
    pub(super) fn save(&mut self, context: &mut ServerContext<'_, S>) {
        if !self.dirty {
            return;
        }
        self.dirty = false;
        // The term, the vote or the log has changed: write them to disk. Replies wait until the
        // write is complete, so that no crash can take them back (Raft, figure 2).
        let mut durable = self.durable.clone();
        if self.bugs.has(Bug::VoteNotPersisted) {
            durable.voted_for = None;
        }
        // Rule: persist
        context.persist(DurableState::Server(durable));
    }

    /// Persists the durable state, and sends `message` once that state is on disk (figure 2).
    pub(super) fn answer(
        &mut self,
        to: NodeId,
        message: Message<S>,
        context: &mut ServerContext<'_, S>,
    ) {
        self.save(context);
        if self.bugs.has(Bug::AnswerBeforeSync) {
            context.send_without_sync(to, message);
        } else {
            context.send(to, message);
        }
    }
}

impl<S: StateMachine> Process for Server<S> {
    type Message = Message<S>;
    type Timer = Timer;
    type Durable = DurableState<S>;
    type Operation = S::Request;
    type TraceEvent = TraceEvent<S::TraceEvent>;

    /// Starts the server as a follower, whatever it was before a crash (Raft §5.2).
    fn start(&mut self, context: &mut ServerContext<'_, S>) {
        assert!(matches!(self.role, Role::Follower));
        // A server with a term above 0 may have heard from a leader just before it crashed. Assume
        // that it did, because that leader may hold a read lease, which is safe only while this
        // server refuses to vote (dissertation §6.4.1).
        self.heard_us = (self.current_term() > 0).then(|| context.now_us());
        self.reset_election_timer(context);
    }

    fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>) {
        match timer {
            Timer::Election => self.stand_for_election(context),
            // A leader sends heartbeats; a candidate repeats its unanswered vote requests.
            Timer::Heartbeat => self.on_heartbeat_timer(context),
            // Clear the due time, so that the leader task can set its timer again, and run the
            // task. Old saved runs do not clear it, because they must replay as they were recorded.
            Timer::Duty => {
                if !context.rules().has(OldRule::EarlyDutiesForgotten) {
                    self.leader_task_due_us = None;
                }
                self.run_leader_task(context);
            }
            Timer::Probe => self.send_timed_heartbeats(context),
            Timer::RequestTimeout
            | Timer::Retry
            | Timer::Load
            | Timer::Work
            | Timer::Renewal
            | Timer::Retransmission
            | Timer::Silence
            | Timer::OtherProbe
            | Timer::Lodged(_) => {}
        }
        self.save(context);
    }

    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>) {
        if !self.sticks_to_leader(from, &message, context) {
            self.observe_term(from, &message, context);
            self.handle(from, message, context);
        }
        self.save(context);
    }

    /// Tells whether a message uses a second connection, where it does not queue behind the others.
    /// Only the state machine's own messages (`Payload`) can use that connection.
    fn is_apart(message: &Message<S>) -> bool {
        if let Message::Payload(payload) = message { S::is_apart(payload) } else { false }
    }

    fn synced(&mut self, stored: &DurableState<S>, context: &mut ServerContext<'_, S>) {
        if let DurableState::Server(durable) = stored {
            self.handle_sync(durable, context);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        match picked(&Bug::ALL, bug) {
            Some(bug) => self.bugs.set(bug, planted),
            // Numbers from `OWN` upwards belong to the state machine, not to Raft.
            None if bug >= OWN => self.leader_task.plant(bug - OWN, planted),
            None => {}
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        match picked(&Setting::ALL, setting) {
            Some(setting) => self.settings.features.set(setting, value),
            None if setting >= OWN => self.leader_task.set(setting - OWN, value),
            None => {}
        }
    }

    fn adjust(&mut self, _slept: bool, context: &mut ServerContext<'_, S>) {
        self.handle_settings_change(context);
    }

    fn instruct(
        &mut self,
        instruction: u8,
        operand: u64,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        Instruction::from_numbers(instruction, operand)
            .is_some_and(|instruction| self.handle_instruction(instruction, context))
    }

    fn overrule(
        &mut self,
        decision: Decision,
        operand: u32,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        self.handle_decision(decision, operand, context)
    }

    fn durable(&self) -> DurableState<S> {
        DurableState::Server(self.durable.clone())
    }

    fn recover(&self, stored: &DurableState<S>) -> Self {
        match stored {
            // A restart: follow, with the term, vote and log from the disk. The commit index and
            // the state are rebuilt from the log (Raft figure 2).
            // Rule: restart
            DurableState::Server(durable) => self.recovered(durable.clone()),
            _ => self.recovered(Durable::default()),
        }
    }
}
