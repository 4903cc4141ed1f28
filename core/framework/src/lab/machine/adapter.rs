//! Protocol adapters, for nodes that do not use Raft and are written as if their protocol were the
//! only one in the world.
//!
//! The lab maps its node's types to the shared ones, and says how the node is displayed. The rest
//! is the same for all such labs: the adapter forwards the kernel's calls to the node, and
//! translates the node's outputs.

use lockstep_kernel::decision::Decision;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::process::{NodeId, Output, OutputOf, Process, TimerKind};

use super::{
    AnyDurable, AnyRequest, AnyStateMachine, AnyTraceEvent, Context, ErasedActor, Payload,
};
use crate::check::LaneState;
use crate::raft::ClusterNode;
use crate::raft::message::Message;
use crate::raft::note::TraceEvent;
use crate::raft::participant::{DurableState, Timer};

/// A process that runs as an actor, with the mapping of its types to the shared ones.
pub trait ProtocolAdapter: Process<Durable: 'static> {
    /// The shared timer for each of the process's timers, indexed by timer number.
    const TIMERS: &'static [Timer];
    /// The number of its first setting and its first bug in links.
    const FIRST: u16;

    /// Wraps a message in the shared payload type.
    fn payload(message: Self::Message) -> Payload;

    /// Unwraps a payload, if it belongs to this protocol.
    fn message(payload: Payload) -> Option<Self::Message>;

    /// Converts a message to the shared type. By default it travels as a payload.
    #[inline]
    fn wrap(message: Self::Message) -> Message<AnyStateMachine> {
        Message::Payload(Self::payload(message))
    }

    /// Converts a shared message, if it belongs to this protocol.
    #[inline]
    fn unwrap(message: Message<AnyStateMachine>) -> Option<Self::Message> {
        if let Message::Payload(payload) = message { Self::message(payload) } else { None }
    }

    /// Returns the initial content of the node's disk. By default the disk is empty.
    fn initial_disk(&self) -> Option<AnyDurable> {
        None
    }

    /// Wraps a trace event in the shared type.
    fn wrap_event(note: Self::TraceEvent) -> AnyTraceEvent;

    /// Unwraps a request, if this process accepts it.
    fn operation(_ask: AnyRequest) -> Option<Self::Operation> {
        None
    }

    /// See [`Process::tamper`].
    fn edit(&self, _edit: Edit, _message: &mut Message<AnyStateMachine>) {}

    /// See [`Process::requester`].
    fn client_of(&self, _message: &Message<AnyStateMachine>) -> Option<NodeId> {
        None
    }

    /// Returns the value of one of its settings, which are numbered from 0.
    fn feature(&self, setting: u16) -> Option<u64>;

    /// Counts the operations that it has begun.
    fn begun(&self) -> u64 {
        0
    }

    /// Counts the operations that have completed or were abandoned.
    fn completed(&self) -> u64 {
        0
    }

    /// See [`ErasedActor::aspects`].
    fn aspects(&self) -> u8 {
        1
    }

    /// See [`ErasedActor::touched`].
    fn touched(&self) -> u64 {
        1
    }

    /// See [`ErasedActor::lane`].
    fn lane(&self, aspect: u8) -> LaneState;
}

/// Translates an output of the adapted process to the shared types.
#[inline]
fn output<G: ProtocolAdapter>(output: OutputOf<G>) -> OutputOf<ClusterNode<AnyStateMachine>> {
    let shared = |timer: G::Timer| G::TIMERS[usize::from(timer.number())];
    match output {
        Output::Send { to, message, waits } => {
            Output::Send { to, message: G::wrap(message), waits }
        }
        Output::SetTimer { timer, delay_us, steady } => {
            Output::SetTimer { timer: shared(timer), delay_us, steady }
        }
        Output::CancelTimer(timer) => Output::CancelTimer(shared(timer)),
        Output::Persist(durable) => Output::Persist(DurableState::Actor(AnyDurable::new(durable))),
        Output::TraceEvent { note, causes } => {
            Output::TraceEvent { note: TraceEvent::Own(G::wrap_event(note)), causes }
        }
    }
}

impl<G: ProtocolAdapter + 'static> ErasedActor for G {
    fn copied(&self) -> Box<dyn ErasedActor> {
        Box::new(self.clone())
    }

    fn recovered(&self) -> Box<dyn ErasedActor> {
        Box::new(self.recover(&G::Durable::default()))
    }

    fn initial_disk(&self) -> Option<AnyDurable> {
        ProtocolAdapter::initial_disk(self)
    }

    fn recovered_from(&self, kept: &AnyDurable) -> Box<dyn ErasedActor> {
        kept.get().map_or_else(|| self.recovered(), |durable| Box::new(self.recover(durable)))
    }

    fn start(&mut self, context: &mut Context<'_>) {
        context.nested(output::<G>, |context| Process::start(self, context));
    }

    fn receive(
        &mut self,
        from: NodeId,
        message: Message<AnyStateMachine>,
        context: &mut Context<'_>,
    ) {
        if let Some(message) = G::unwrap(message) {
            context.nested(output::<G>, |context| Process::receive(self, from, message, context));
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        if let Some(place) = G::TIMERS.iter().position(|own| *own == timer) {
            let timer = G::Timer::ALL[place];
            context.nested(output::<G>, |context| Process::timeout(self, timer, context));
        }
    }

    fn connected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        context.nested(output::<G>, |context| Process::connected(self, peer, context));
    }

    fn disconnected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        context.nested(output::<G>, |context| Process::disconnected(self, peer, context));
    }

    fn synced(&mut self, kept: &AnyDurable, context: &mut Context<'_>) {
        if let Some(durable) = kept.get() {
            context.nested(output::<G>, |context| Process::synced(self, durable, context));
        }
    }

    fn operate(&mut self, ask: AnyRequest, context: &mut Context<'_>) -> bool {
        let Some(operation) = G::operation(ask) else { return false };
        context.nested(output::<G>, |context| Process::operate(self, operation, context))
    }

    fn overrule(&mut self, decision: Decision, operand: u32, context: &mut Context<'_>) -> bool {
        context.nested(output::<G>, |context| Process::overrule(self, decision, operand, context))
    }

    fn setting(&self, setting: u16) -> Option<u64> {
        self.feature(setting.checked_sub(G::FIRST)?)
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = setting.checked_sub(G::FIRST) {
            Process::set(self, setting, value);
        }
    }

    fn adjust(&mut self, slept: bool, context: &mut Context<'_>) {
        context.nested(output::<G>, |context| Process::adjust(self, slept, context));
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = bug.checked_sub(G::FIRST) {
            Process::plant(self, bug, planted);
        }
    }

    fn tamper(&self, edit: Edit, message: &mut Message<AnyStateMachine>) {
        self.edit(edit, message);
    }

    fn requester(&self, message: &Message<AnyStateMachine>) -> Option<NodeId> {
        self.client_of(message)
    }

    fn begun(&self) -> u64 {
        ProtocolAdapter::begun(self)
    }

    fn completed(&self) -> u64 {
        ProtocolAdapter::completed(self)
    }

    fn aspects(&self) -> u8 {
        ProtocolAdapter::aspects(self)
    }

    fn touched(&self) -> u64 {
        ProtocolAdapter::touched(self)
    }

    fn lane(&self, aspect: u8) -> Option<LaneState> {
        Some(ProtocolAdapter::lane(self, aspect))
    }
}
