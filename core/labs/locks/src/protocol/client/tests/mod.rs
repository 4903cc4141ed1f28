//! Unit tests of the client. A bench feeds it one answer or timeout at a time, and records its
//! outputs.

mod endings;
mod open;
mod steps;
mod talk;

use lockstep_kernel::clock::Clock;
use lockstep_kernel::event::EventId;
use lockstep_kernel::process::{NodeLuck, Output, RawContext};
use lockstep_kernel::random::RandomStream;
use lockstep_raft::message::{Message, Reply};
use lockstep_raft::note::TraceEvent as RaftEvent;
use lockstep_raft::party::Actor as Trait;
use lockstep_raft::server::ServerContext;
use lockstep_raft::state_machine::{Effects, OWN, Origin, StateMachine};

use super::transaction::{Mishap, Why};
use super::*;
use crate::protocol::bug::Bug;
use crate::protocol::command::{Action, Answer, Call, Cause, Command, Refusal};
use crate::protocol::party::LockActor;
use crate::protocol::payload::{Access, Payload, Verdict};

/// A state machine that does nothing, because the tests supply the answers.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(in crate::protocol) struct Nothing;

impl StateMachine for Nothing {
    type Command = Command;
    type Answer = Answer;
    type Actor = LockActor;
    type Request = Request;
    type Payload = Payload;
    type LeaderTask = ();
    type TraceEvent = TraceEvent;

    fn apply(&mut self, _: &Origin, _: &Command, _: &mut Effects<Self>) -> Answer {
        Answer::Alive
    }
}

const N0: NodeId = NodeId(0);
const N1: NodeId = NodeId(1);
const CLIENT: NodeId = NodeId(8);
const VAULT: NodeId = NodeId(9);
const TIMEOUT_US: u64 = 300_000;
const RETRY_US: u64 = 50_000;
const BACK_OFF_US: (u64, u64) = (20_000, 160_000);

/// The client's outputs for one event.
#[derive(Clone, Debug, Default)]
struct Wanted {
    sent: Vec<(NodeId, Message<Nothing>)>,
    timers: Vec<(Timer, u64)>,
    stopped: Vec<Timer>,
    notes: Vec<TraceEvent>,
}

impl Wanted {
    /// Returns the calls sent, each with its server, request number and attempt.
    fn calls(&self) -> Vec<(NodeId, u64, u32, Call)> {
        let calls = self.sent.iter().filter_map(|(to, message)| match message {
            Message::Request { request, attempt, command } => match &command.action {
                Action::Call(call) => Some((*to, *request, *attempt, call.clone())),
                _ => None,
            },
            _ => None,
        });
        calls.collect()
    }

    /// Returns the request of the only call sent.
    fn ask(&self) -> TableRequest {
        match &self.calls()[..] {
            [(_, _, _, call)] => call.ask.clone(),
            calls => panic!("one call was expected: {calls:?}"),
        }
    }

    /// Returns the only access sent to the vault, with its number.
    fn access(&self) -> (u64, Access) {
        match &self.sent[..] {
            [(VAULT, Message::Payload(Payload::Access { number, access }))] => {
                (*number, access.clone())
            }
            sent => panic!("an access was expected: {sent:?}"),
        }
    }

    /// Returns the delay with which `timer` was last set, in microseconds.
    fn delay_us(&self, timer: Timer) -> Option<u64> {
        self.timers.iter().rev().find(|(set, _)| *set == timer).map(|(_, delay_us)| *delay_us)
    }
}

/// A client under test.
struct Bench {
    party: LockActor,
    rng: NodeLuck,
    steps: u64,
    passed_us: u64,
    last: Wanted,
}

fn settings() -> ClientSettings {
    ClientSettings {
        groups: [Group { first: N0, count: 3 }].into(),
        resources: ["a", "b", "c", "d"].map(Resource::from).into(),
        vault: Some(VAULT),
        script: None,
        request_timeout_us: TIMEOUT_US,
        retry_us: RETRY_US,
        back_off_us: BACK_OFF_US,
        load_us: None,
        features: SettingValues::default(),
    }
}

impl Bench {
    fn new() -> Self {
        Self::with(settings())
    }

    fn with(settings: ClientSettings) -> Self {
        let party = LockActor::Client(Box::new(Client::new(settings)));
        let rng = NodeLuck::new(RandomStream::new(3));
        let mut bench = Self { party, rng, steps: 0, passed_us: 0, last: Wanted::default() };
        bench.event(Trait::start);
        bench
    }

    /// Creates a client that has just started `script`.
    fn running(script: &str) -> Self {
        let mut bench = Self::new();
        bench.run(script);
        bench
    }

    /// Creates a client that has been granted the first lock of `script` with `token`.
    fn holding(token: Token, script: &str) -> Self {
        let mut bench = Self::running(script);
        bench.grant(token);
        bench
    }

    fn client(&self) -> &Client {
        self.party.client().expect("a client is on the bench")
    }

    fn event(
        &mut self,
        handle: impl FnOnce(&mut LockActor, &mut ServerContext<'_, Nothing>),
    ) -> &Wanted {
        self.steps += 1;
        let mut outputs = Vec::new();
        let now_us = self.steps + self.passed_us;
        let event = EventId::new(self.steps, 0);
        let clock = Clock::default();
        let mut context =
            RawContext::new(CLIENT, (&clock, now_us), event, &mut self.rng, &mut outputs, true);
        handle(&mut self.party, &mut context);
        let mut wanted = Wanted::default();
        for output in outputs {
            match output {
                Output::Send { to, message, .. } => wanted.sent.push((to, message)),
                Output::SetTimer { timer, delay_us, .. } => wanted.timers.push((timer, delay_us)),
                Output::CancelTimer(timer) => wanted.stopped.push(timer),
                Output::TraceEvent { note: RaftEvent::Own(note), .. } => wanted.notes.push(note),
                Output::TraceEvent { .. } | Output::Persist(_) => panic!("no client does this"),
            }
        }
        self.last = wanted;
        &self.last
    }

    fn order(&mut self, order: Request) -> bool {
        let mut willing = false;
        self.event(|party, context| willing = party.operate(order, context));
        willing
    }

    fn run(&mut self, script: &str) -> bool {
        self.order(Request::Run(script.parse().expect("it is a script")))
    }

    fn time_out(&mut self, timer: Timer) -> &Wanted {
        self.event(|party, context| party.timeout(timer, context))
    }

    /// Delivers a server's answer to `request`.
    fn answer(&mut self, from: NodeId, request: u64, answer: Answer) -> &Wanted {
        let reply = Reply::Applied(answer);
        let message = Message::Answer { request, attempt: 0, reply };
        self.event(|party, context| party.receive(from, message, context))
    }

    /// Delivers a server's reply that it is not the leader.
    fn redirect(&mut self, (request, attempt): (u64, u32), leader: Option<NodeId>) -> &Wanted {
        let reply = Reply::NotLeader(leader);
        let message = Message::Answer { request, attempt, reply };
        self.event(|party, context| party.receive(N0, message, context))
    }

    /// Delivers `answer` to the last call, from the server that was called.
    fn reply(&mut self, answer: Answer) -> &Wanted {
        let (to, request, ..) = self.last.calls().pop().expect("something was asked");
        self.answer(to, request, answer)
    }

    /// Grants the last request for a lock.
    fn grant(&mut self, token: Token) -> &Wanted {
        let calls = self.last.calls();
        let mode = match calls.last().map(|(_, _, _, call)| &call.ask) {
            Some(TableRequest::Acquire { mode, .. }) => *mode,
            Some(TableRequest::Upgrade { .. }) => Mode::Exclusive,
            ask => panic!("no lock was asked for: {ask:?}"),
        };
        self.reply(Answer::Granted { token, mode })
    }

    /// Delivers the vault's verdict on the last access.
    fn give_verdict(&mut self, verdict: Verdict) -> &Wanted {
        let (number, _) = self.last.access();
        self.give_verdict_on(number, verdict)
    }

    fn give_verdict_on(&mut self, number: u64, verdict: Verdict) -> &Wanted {
        let message = Message::Payload(Payload::Judged { number, verdict });
        self.event(|party, context| party.receive(VAULT, message, context))
    }

    /// Delivers an abort of the current attempt.
    fn abort(&mut self) -> &Wanted {
        let current = self.client().current().expect("a transaction is under way");
        let (transaction, attempt) = (current.number(), current.attempt());
        let request = self.client().record().iter().count() as u64;
        self.answer(N0, request, aborted(transaction, attempt))
    }

    fn crash(&mut self) {
        self.party = Trait::<Nothing>::recovered(&self.party);
        self.event(Trait::start);
    }

    fn held(&self) -> Vec<(&str, Token, Mode)> {
        let holds = self.client().holds();
        holds.map(|(resource, held)| (&**resource, held.token, held.mode)).collect()
    }

    fn why(&self) -> Option<Why> {
        self.client().last_mishap().map(|mishap| mishap.why)
    }
}

fn aborted(transaction: u64, attempt: u64) -> Answer {
    Answer::Aborted { transaction, attempt, cause: Cause::Deadlock }
}

const RELEASED: Answer = Answer::Released { locks: 1 };
