//! Adapts a state machine, written as if its cluster could run no other, to the shared types.
//!
//! The lab maps the machine's types to the shared ones ([`Carried`]). This module does the rest: it
//! translates commands and answers, and runs actors in a
//! [nested context](lockstep_kernel::process::RawContext::nested) that translates their outputs.

use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::process::{NodeId, Output, OutputOf};

use super::{
    Answer, AnyRequest, AnyStateMachine, AnyTraceEvent, Command, Context, ErasedActor,
    ErasedLeaderTask, ErasedStateMachine, Payload,
};
use crate::raft::ClusterNode;
use crate::raft::message::{Message, Reply};
use crate::raft::note::TraceEvent;
use crate::raft::participant::Timer;
use crate::raft::party::{Activity, Actor as _};
use crate::raft::state_machine::{Duties, Effects, LeaderTask as _, OWN, Origin, StateMachine};

/// A state machine that a lab's cluster replicates, with the mapping of its types to the shared
/// ones.
pub trait Carried: StateMachine + 'static {
    /// The number of its first bug and setting among those of all machines; at least [`OWN`]. The
    /// machine itself numbers them from 0, and its actors number them from [`OWN`].
    const FIRST: u16;

    /// Wraps a command.
    fn command(command: Self::Command) -> Command;
    /// Unwraps a command, if it is for this machine.
    fn own_command(command: &Command) -> Option<&Self::Command>;
    /// Wraps an answer.
    fn answer(answer: Self::Answer) -> Answer;
    /// Unwraps an answer, if it is from this machine.
    fn own_answer(answer: Answer) -> Option<Self::Answer>;
    /// Wraps a payload that its actors exchange.
    fn payload(payload: Self::Payload) -> Payload;
    /// Unwraps a payload, if it is for this machine's actors.
    fn own_payload(payload: Payload) -> Option<Self::Payload>;
    /// Unwraps a request, if it is for this machine's actors.
    fn own_request(ask: AnyRequest) -> Option<Self::Request>;
    /// Wraps a trace event.
    fn note(note: Self::TraceEvent) -> AnyTraceEvent;
    /// Returns the value of one of its settings, which are numbered from 0.
    fn setting(leader_task: &Self::LeaderTask, setting: u16) -> Option<u64>;
    /// Counts an actor's recorded operations that have completed or were abandoned.
    fn completed(party: &Self::Actor) -> u64;
}

impl<S: Carried> ErasedStateMachine for S {
    fn copied(&self) -> Box<dyn ErasedStateMachine> {
        Box::new(self.clone())
    }

    fn overrule(&mut self, decision: Decision) -> bool {
        StateMachine::overrule(self, decision)
    }

    fn apply(
        &mut self,
        origin: &Origin,
        command: &Command,
        effects: &mut Effects<AnyStateMachine>,
    ) -> Answer {
        let command = S::own_command(command).expect("a cluster carries one kind of machine");
        let Effects { is_heard, is_quiet, .. } = *effects;
        let mut own = Effects { is_heard, is_quiet, ..Effects::default() };
        let answer = StateMachine::apply(self, origin, command, &mut own);
        if !is_heard {
            return S::answer(answer);
        }
        let told = own.answers.into_iter();
        effects
            .answers
            .extend(told.map(|(client, request, answer)| (client, request, S::answer(answer))));
        let parcels = own.parcels.into_iter();
        effects.parcels.extend(parcels.map(|(to, payload)| (to, S::payload(payload))));
        effects.notes.extend(own.notes.into_iter().map(S::note));
        S::answer(answer)
    }
}

/// The leader task of the state machine `S`, adapted to the shared types.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct LeaderTaskOf<S: Carried>(pub S::LeaderTask);

fn carried<S: Carried>(machine: &AnyStateMachine) -> &S {
    machine.own().expect("a steward serves its own machine")
}

impl<S: Carried> ErasedLeaderTask for LeaderTaskOf<S> {
    fn copied(&self) -> Box<dyn ErasedLeaderTask> {
        Box::new(self.clone())
    }

    fn recovered(&self) -> Box<dyn ErasedLeaderTask> {
        Box::new(Self(self.0.recovered()))
    }

    fn setting(&self, setting: u16) -> Option<u64> {
        S::setting(&self.0, setting.checked_sub(S::FIRST - OWN)?)
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = setting.checked_sub(S::FIRST - OWN) {
            self.0.set(setting, value);
        }
    }

    fn adjust(&mut self, now_us: u64) {
        self.0.adjust(now_us);
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = bug.checked_sub(S::FIRST - OWN) {
            self.0.plant(bug, planted);
        }
    }

    fn stamped(&self, command: Rc<Command>) -> Rc<Command> {
        let Some(own) = S::own_command(&command) else { return command };
        if self.0.is_stamped(own) {
            return command;
        }
        let stamped = self.0.stamped(Rc::new(own.clone()));
        Rc::new(S::command(Rc::unwrap_or_clone(stamped)))
    }

    fn take_office(&mut self, machine: &AnyStateMachine, now_us: u64) {
        self.0.take_office(carried(machine), now_us);
    }

    fn leave_office(&mut self) {
        self.0.leave_office();
    }

    fn applied(
        &mut self,
        machine: &AnyStateMachine,
        origin: &Origin,
        command: &Command,
        now_us: u64,
    ) {
        if let Some(command) = S::own_command(command) {
            self.0.applied(carried(machine), origin, command, now_us);
        }
    }

    fn attend(&mut self, machine: &AnyStateMachine, now_us: u64) -> Duties<AnyStateMachine> {
        let Duties { propose, alone, notes, next_us } = self.0.attend(carried(machine), now_us);
        let commands = |list: Vec<_>| list.into_iter().map(S::command).collect();
        let notes = notes.into_iter().map(S::note).collect();
        Duties { propose: commands(propose), alone: commands(alone), notes, next_us }
    }

    fn acts_alone(&self) -> bool {
        self.0.acts_alone()
    }
}

/// An actor of the state machine `S`, adapted to the shared types.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ActorOf<S: Carried>(pub S::Actor);

/// Translates an actor's output to the shared types.
fn translated<S: Carried>(
    output: OutputOf<ClusterNode<S>>,
) -> OutputOf<ClusterNode<AnyStateMachine>> {
    match output {
        Output::Send { to, message, waits } => {
            let message = match message {
                Message::Request { request, attempt, command } => {
                    let command = Rc::new(S::command(Rc::unwrap_or_clone(command)));
                    Message::Request { request, attempt, command }
                }
                Message::Payload(payload) => Message::Payload(S::payload(payload)),
                other => unreachable!("only servers say {other:?}"),
            };
            Output::Send { to, message, waits }
        }
        Output::SetTimer { timer, delay_us, steady } => {
            Output::SetTimer { timer, delay_us, steady }
        }
        Output::CancelTimer(timer) => Output::CancelTimer(timer),
        Output::Persist(_) => unreachable!("only servers have a disk"),
        Output::TraceEvent { note, causes } => {
            let note = match note {
                TraceEvent::Own(note) => TraceEvent::Own(S::note(note)),
                other => unreachable!("only servers and clients of a store say {other:?}"),
            };
            Output::TraceEvent { note, causes }
        }
    }
}

/// Translates a message for an actor of `S`. Returns `None` if it is not for such an actor.
fn understood<S: Carried>(message: Message<AnyStateMachine>) -> Option<Message<S>> {
    match message {
        Message::Answer { request, attempt, reply } => {
            let reply = match reply {
                Reply::Applied(answer) => Reply::Applied(S::own_answer(answer)?),
                Reply::NotLeader(leader) => Reply::NotLeader(leader),
            };
            Some(Message::Answer { request, attempt, reply })
        }
        Message::Payload(payload) => S::own_payload(payload).map(Message::Payload),
        _ => None,
    }
}

impl<S: Carried> ErasedActor for ActorOf<S> {
    fn copied(&self) -> Box<dyn ErasedActor> {
        Box::new(self.clone())
    }

    fn recovered(&self) -> Box<dyn ErasedActor> {
        Box::new(Self(self.0.recovered()))
    }

    fn start(&mut self, context: &mut Context<'_>) {
        context.nested(translated::<S>, |context| self.0.start(context));
    }

    fn receive(
        &mut self,
        from: NodeId,
        message: Message<AnyStateMachine>,
        context: &mut Context<'_>,
    ) {
        if let Some(message) = understood::<S>(message) {
            context.nested(translated::<S>, |context| self.0.receive(from, message, context));
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        context.nested(translated::<S>, |context| self.0.timeout(timer, context));
    }

    fn operate(&mut self, ask: AnyRequest, context: &mut Context<'_>) -> bool {
        let Some(ask) = S::own_request(ask) else { return false };
        context.nested(translated::<S>, |context| self.0.operate(ask, context))
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = setting.checked_sub(S::FIRST) {
            self.0.set(OWN + setting, value);
        }
    }

    fn adjust(&mut self, slept: bool, context: &mut Context<'_>) {
        context.nested(translated::<S>, |context| self.0.adjust(slept, context));
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = bug.checked_sub(S::FIRST) {
            self.0.plant(OWN + bug, planted);
        }
    }

    fn begun(&self) -> u64 {
        self.0.begun()
    }

    fn completed(&self) -> u64 {
        S::completed(&self.0)
    }

    fn activity(&self) -> Activity {
        self.0.activity()
    }
}
