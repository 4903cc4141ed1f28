//! A client: sends one request at a time, finds the leader, and records its operations.
//!
//! *Under load*, a client also generates random operations by itself.
//!
//! A command that is sent twice may be executed twice. So by default a client resends only after a
//! *definite* refusal: a reply that says that the server did not store the command. Without an
//! answer, the outcome stays *unknown*: the command may be executed now, later or never. With
//! [`Setting::Retries`] the client also resends after a timeout, a limited number of times. That is
//! safe only with [`Setting::Sessions`] on the servers (dissertation §6.3).
//!
//! With *local reads*, any member answers reads from its own state. A client then starts every
//! operation at one chosen server, its *endpoint*, as an etcd client does. That server answers
//! reads itself, and redirects writes to the leader.
//!
//! Protocols other than Raft reuse this client. They can give it a [caller](super::caller), which
//! chooses the servers to ask and interprets their replies.
//!
//! The *record* lists each operation with its start, end and outcome, for the linearizability
//! checker. It represents what the client's user saw, so it survives the client's crashes. Its
//! times are *true time*: the simulator's clock, not the node's.
//!
//! [`Setting::Retries`]: super::setting::Setting::Retries
//! [`Setting::Sessions`]: super::setting::Setting::Sessions

use std::collections::VecDeque;
use std::rc::Rc;

use lockstep_kernel::numbers::picked;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use super::caller::{AnyCaller, Call};
use super::message::{Message, Reply};
use super::note::TraceEvent;
use super::party::{Activity, Actor, Ended};
use super::server::ServerContext;
use super::setting::{Reads, Setting, SettingValues};
use super::state_machine::{Sampled, StateMachine};
use super::timer::Timer;

/// The RNG stream for a client's load. Election timeouts use stream 0.
const LOAD_RNG_STREAM: usize = 1;

/// With retries on, the number of timeouts after which a client gives up.
pub const MAX_TRIES: u32 = 5;
/// The maximum number of operations queued behind the current one.
pub const MAX_WAITING: usize = 1_000;

/// A client's settings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct ClientSettings {
    /// The number of servers.
    pub servers: u8,
    /// The time to wait for an answer, in microseconds.
    pub request_timeout_us: u64,
    /// The delay after a refusal that names no leader, in microseconds.
    pub retry_us: u64,
    /// Under load, the mean time from one answer to the next operation, in microseconds.
    pub load_us: Option<u64>,
    /// The optional features.
    pub features: SettingValues,
}

/// An operation's outcome, as far as its client knows.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Outcome<A> {
    /// No answer has arrived yet.
    Pending,
    /// The operation was executed, with this answer.
    Ok(A),
    /// The client gave up. The operation may have been executed, or may be executed later.
    Unknown,
}

/// A recorded operation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct HistoryEntry<S: StateMachine> {
    /// The client's number for the request.
    pub request: u64,
    /// The command.
    pub command: Rc<S::Command>,
    /// The time of the invocation, in microseconds of true time.
    pub invoked_us: u64,
    /// The time for which it waited behind earlier operations before that, in microseconds.
    pub held_back_us: u64,
    /// The time at which the answer arrived or the client gave up, in microseconds of true time.
    pub completed_us: Option<u64>,
    /// The outcome.
    pub outcome: Outcome<S::Answer>,
}

/// The operation in progress.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Current<C> {
    request: u64,
    attempt: u32,
    command: Rc<C>,
    /// Whether the last attempt was refused, so that it is safe to send again. Also `true` before
    /// the first attempt.
    refused: bool,
    /// The number of attempts that timed out.
    unanswered: u32,
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client<S: StateMachine> {
    pub(super) settings: ClientSettings,
    /// The presumed leader.
    target: NodeId,
    /// The server at which operations start while reads are local. `None` selects the default: see
    /// [`Self::endpoint`].
    endpoint: Option<NodeId>,
    /// The number of operations begun, which is also the latest request's number.
    requests: u64,
    current: Option<Current<S::Command>>,
    /// The queued commands, each with the true time at which it was asked for.
    waiting: VecDeque<(S::Command, u64)>,
    record: SharedList<HistoryEntry<S>>,
    caller: Option<Box<dyn AnyCaller<S>>>,
}

impl<S: Sampled> Client<S> {
    /// Creates a client with an empty record.
    #[must_use]
    pub fn new(settings: ClientSettings) -> Self {
        Self {
            settings,
            target: NodeId(0),
            endpoint: None,
            requests: 0,
            current: None,
            waiting: VecDeque::new(),
            record: SharedList::default(),
            caller: None,
        }
    }

    /// Creates a client that asks through `caller`, if there is one.
    #[must_use]
    pub fn with_caller(settings: ClientSettings, caller: Option<Box<dyn AnyCaller<S>>>) -> Self {
        let target = caller.as_ref().map_or(NodeId(0), |caller| caller.target());
        Self { target, caller, ..Self::new(settings) }
    }

    /// Returns the client's caller, if it has one of type `C`.
    #[must_use]
    pub fn caller<C: 'static>(&self) -> Option<&C> {
        self.caller.as_ref()?.as_any().downcast_ref()
    }

    /// Tells whether the client has a caller. Such a client resends on a timer, even without a
    /// refusal, until it has an answer or gives up.
    #[must_use]
    pub const fn has_caller(&self) -> bool {
        self.caller.is_some()
    }

    /// Tells whether a user can choose the client's server with `connect`. This is true unless the
    /// client has a caller that forbids it.
    #[must_use]
    pub fn can_connect(&self) -> bool {
        self.caller.as_ref().is_none_or(|caller| caller.can_connect())
    }

    /// Returns the time to wait for an answer, in microseconds.
    #[must_use]
    pub const fn request_timeout_us(&self) -> u64 {
        self.settings.request_timeout_us
    }

    /// Returns the server that the client asks next.
    #[must_use]
    pub const fn target(&self) -> NodeId {
        self.target
    }

    /// Returns the server at which the client on `node` starts its operations while reads are
    /// local. By default the first client uses the first server, the second the second, and so on.
    #[must_use]
    pub fn endpoint(&self, node: NodeId) -> NodeId {
        self.endpoint.unwrap_or(NodeId(node.0 % self.settings.servers))
    }

    /// Makes `server` the client's endpoint, and the server that it asks next.
    pub fn connect(&mut self, server: NodeId) {
        (self.target, self.endpoint) = (server, Some(server));
        self.caller.iter_mut().for_each(|caller| caller.connect(server));
    }

    /// Tells the client's `caller` that the request is abandoned. The caller then chooses the
    /// server to ask next. Does nothing if there is no caller, or if its `can_connect` is false.
    fn give_up_call(&mut self) {
        if let Some(caller) = self.caller.as_mut().filter(|caller| caller.can_connect()) {
            caller.give_up();
            self.target = caller.target();
        }
    }

    /// Returns all operations that the client has begun, in order.
    #[must_use]
    pub const fn record(&self) -> &SharedList<HistoryEntry<S>> {
        &self.record
    }

    /// Returns the number of operations queued behind the current one.
    #[must_use]
    pub fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Returns the client after a restart. The outcome of an interrupted operation stays unknown.
    pub(super) fn recovered(&self) -> Self {
        let mut client = Self {
            target: self.target,
            endpoint: self.endpoint,
            requests: self.requests,
            record: self.record.clone(),
            caller: self.caller.clone(),
            ..Self::new(self.settings)
        };
        if self.current.is_some()
            && let Some(last) = client.record.pop()
        {
            client.record.push(HistoryEntry { outcome: Outcome::Unknown, ..last });
            client.give_up_call();
        }
        client
    }

    pub(super) fn start(&self, context: &mut ServerContext<'_, S>) {
        self.set_load_timer(context);
    }

    /// Begins a command, or queues it behind the current one. Returns `false` if the queue is full.
    pub(super) fn invoke(
        &mut self,
        command: S::Command,
        context: &mut ServerContext<'_, S>,
    ) -> bool {
        if self.current.is_none() {
            self.begin(command, 0, context);
            return true;
        }
        let room = self.waiting.len() < MAX_WAITING;
        if room {
            self.waiting.push_back((command, context.true_now_us()));
        }
        room
    }

    fn begin(
        &mut self,
        command: S::Command,
        held_back_us: u64,
        context: &mut ServerContext<'_, S>,
    ) {
        assert!(self.current.is_none(), "a client does one thing at a time");
        self.requests += 1;
        let request = self.requests;
        let command = Rc::new(command);
        self.record.push(HistoryEntry {
            request,
            command: Rc::clone(&command),
            invoked_us: context.true_now_us(),
            held_back_us,
            completed_us: None,
            outcome: Outcome::Pending,
        });
        let current = Current { request, attempt: 0, command, refused: true, unanswered: 0 };
        self.current = Some(current);
        if self.settings.features.reads == Reads::Local {
            self.target = self.endpoint(context.node());
        }
        context.trace(|| TraceEvent::Invoked { request });
        context.set_timer(Timer::RequestTimeout, self.settings.request_timeout_us);
        self.attempt(context);
    }

    fn attempt(&mut self, context: &mut ServerContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        if let Some(caller) = &mut self.caller {
            current.attempt += 1;
            let Call { message, to, retry_us } =
                caller.call(current.request, current.attempt, &current.command);
            to.iter().for_each(|server| context.send(server, message.clone()));
            return context.set_timer(Timer::Retry, retry_us);
        }
        let again = current.refused || current.unanswered > 0;
        assert!(again, "a client sends again only after a refusal, or if it is to retry");
        current.attempt += 1;
        current.refused = false;
        let Current { request, attempt, .. } = *current;
        let command = Rc::clone(&current.command);
        context.send(self.target, Message::Request { request, attempt, command });
    }

    pub(super) fn receive(&mut self, message: Message<S>, context: &mut ServerContext<'_, S>) {
        let Message::Answer { request, attempt, reply } = message else { return };
        let Some(current) = &self.current else { return };
        // Drop the answer to an earlier request.
        if current.request != request {
            return;
        }
        match reply {
            Reply::Applied(answer) => self.complete(Outcome::Ok(answer), context),
            Reply::NotLeader(leader) => {
                // Only a refusal of the latest attempt counts, and only once. Otherwise a
                // duplicated refusal would make the client send the command twice.
                if current.attempt == attempt && !current.refused {
                    self.redirect(leader, context);
                }
            }
        }
    }

    /// Retries after a refusal. If the refusal names a leader, asks that leader at once (Raft §8).
    /// Otherwise waits, and then asks the next server.
    fn redirect(&mut self, leader: Option<NodeId>, context: &mut ServerContext<'_, S>) {
        let Some(current) = &mut self.current else { return };
        current.refused = true;
        let request = current.request;
        let to = leader.unwrap_or_else(|| self.next_target());
        self.target = to;
        context.trace(|| TraceEvent::Redirected { request, to });
        if leader.is_some() {
            self.attempt(context);
        } else {
            context.set_timer(Timer::Retry, self.settings.retry_us);
        }
    }

    const fn next_target(&self) -> NodeId {
        NodeId((self.target.0 + 1) % self.settings.servers)
    }

    pub(super) fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>) {
        match timer {
            Timer::RequestTimeout => {
                // No answer: the server may be down, so make the next one the target and the
                // endpoint. A client with a caller leaves that choice to the caller.
                if self.caller.is_none() {
                    self.connect(self.next_target());
                }
                if !self.retry(context) {
                    self.give_up_call();
                    self.complete(Outcome::Unknown, context);
                }
            }
            Timer::Retry => self.attempt(context),
            Timer::Load => {
                let count = self.requests;
                let command = S::sample(count, |below| {
                    context.random_between(LOAD_RNG_STREAM, 0, below.saturating_sub(1))
                });
                let command = match &self.caller {
                    Some(caller) => caller.accepted(command),
                    None => command,
                };
                self.invoke(command, context);
            }
            Timer::Election
            | Timer::Heartbeat
            | Timer::Duty
            | Timer::Work
            | Timer::Renewal
            | Timer::Retransmission
            | Timer::Silence
            | Timer::Probe
            | Timer::OtherProbe
            | Timer::Lodged(_) => {}
        }
    }

    /// Resends the request if retries are on and not used up. Returns `true` if it did.
    fn retry(&mut self, context: &mut ServerContext<'_, S>) -> bool {
        let Some(current) = &mut self.current else { return false };
        let retries = self.settings.features.retries && current.unanswered + 1 < MAX_TRIES;
        // No answer has come in time: send the request again with the same number, by which the
        // servers can recognize a duplicate (dissertation §6.3).
        if retries {
            current.unanswered += 1;
            let (request, to) = (current.request, self.target);
            context.trace(|| TraceEvent::Retried { request, to });
            context.cancel_timer(Timer::Retry);
            context.set_timer(Timer::RequestTimeout, self.settings.request_timeout_us);
            // Rule: ask_again
            self.attempt(context);
        }
        retries
    }

    fn complete(&mut self, outcome: Outcome<S::Answer>, context: &mut ServerContext<'_, S>) {
        let Some(current) = self.current.take() else { return };
        let request = current.request;
        context.cancel_timer(Timer::RequestTimeout);
        context.cancel_timer(Timer::Retry);
        match outcome {
            Outcome::Ok(_) => context.trace(|| TraceEvent::Completed { request }),
            _ => context.trace(|| TraceEvent::GaveUp { request }),
        }
        let last = self.record.pop().expect("what is under way is on record");
        assert!(last.request == request && last.outcome == Outcome::Pending);
        let completed_us = Some(context.true_now_us());
        self.record.push(HistoryEntry { completed_us, outcome, ..last });
        if let Some((command, wanted_us)) = self.waiting.pop_front() {
            self.begin(command, context.true_now_us() - wanted_us, context);
        } else {
            self.set_load_timer(context);
        }
    }

    /// Under load, schedules the next operation after 0.5 to 1.5 times the mean delay.
    fn set_load_timer(&self, context: &mut ServerContext<'_, S>) {
        if let Some(load_us) = self.settings.load_us {
            let delay_us =
                context.random_between(LOAD_RNG_STREAM, load_us / 2, load_us + load_us / 2);
            context.set_timer(Timer::Load, delay_us);
        }
    }
}

impl<S: Sampled> Actor<S> for Client<S> {
    type Durable = ();

    fn start(&mut self, context: &mut ServerContext<'_, S>) {
        Self::start(self, context);
    }

    fn receive(&mut self, from: NodeId, message: Message<S>, context: &mut ServerContext<'_, S>) {
        let Some(caller) = &mut self.caller else { return Self::receive(self, message, context) };
        if let Some(answer) = caller.receive(from, message) {
            self.target = caller.target();
            self.complete(Outcome::Ok(answer), context);
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut ServerContext<'_, S>) {
        Self::timeout(self, timer, context);
    }

    fn operate(&mut self, ask: S::Request, context: &mut ServerContext<'_, S>) -> bool {
        S::command(ask).is_some_and(|command| self.invoke(command, context))
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = picked(&Setting::ALL, setting) {
            self.settings.features.set(setting, value);
        } else if let Some(caller) = &mut self.caller {
            caller.set(setting, value);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(caller) = &mut self.caller {
            caller.plant(bug, planted);
        }
    }

    fn recovered(&self) -> Self {
        Self::recovered(self)
    }

    fn begun(&self) -> u64 {
        self.requests
    }

    fn ended(&self) -> Option<Ended> {
        let last = self.record.len().checked_sub(1 + usize::from(self.current.is_some()))?;
        let HistoryEntry { invoked_us, completed_us, ref outcome, .. } = *self.record.get(last)?;
        let is_answered = matches!(outcome, Outcome::Ok(_));
        Some(Ended { begun_us: invoked_us, ended_us: completed_us?, is_answered })
    }

    fn activity(&self) -> Activity {
        Activity::Idle
    }
}
