//! Guests: nodes that know no Raft, and were written for a world that holds nobody else.
//!
//! A lab of such nodes says here what theirs is called in the world of the laboratory, and what is
//! to be seen of them. All else is the same for each: what the kernel tells a party is handed on,
//! and what the node asks of the kernel in return is translated.

use super::{Ask, Context, Kept, Machine, Own, OwnParty, Payload};
use crate::check::LaneState;
use crate::raft::Participant;
use crate::raft::message::Message;
use crate::raft::note::Note;
use crate::raft::participant::{Stored, Timer};
use crate::sim::process::{NodeId, Output, OutputOf, Process, TimerKind};

/// A node of such a lab.
pub trait ProtocolAdapter: Process<Durable: 'static> {
    /// What each of its timers is called among those of all participants, by number.
    const TIMERS: &'static [Timer];
    /// The number that its first setting and its first bug have in links.
    const FIRST: u16;

    /// A message, as it travels here.
    fn parcel(message: Self::Message) -> Payload;

    /// What a parcel says, if it is one of its own.
    fn message(payload: Payload) -> Option<Self::Message>;

    /// What it says about itself.
    fn own_note(note: Self::Note) -> Own;

    /// What somebody asks of it, if that is something that it can be asked.
    fn operation(_ask: Ask) -> Option<Self::Operation> {
        None
    }

    /// The number that one of its settings is set to; numbered from 0.
    fn feature(&self, setting: u16) -> Option<u64>;

    /// How many operations it has begun.
    fn begun(&self) -> u64 {
        0
    }

    /// How many of them are done, or were given up.
    fn completed(&self) -> u64 {
        0
    }

    /// See [`OwnParty::aspects`].
    fn aspects(&self) -> u8 {
        1
    }

    /// See [`OwnParty::touched`].
    fn touched(&self) -> u64 {
        1
    }

    /// See [`OwnParty::lane`].
    fn lane(&self, aspect: u8) -> LaneState;
}

/// What a guest asks of the kernel.
#[inline]
fn output<G: ProtocolAdapter>(output: OutputOf<G>) -> OutputOf<Participant<Machine>> {
    let shared = |timer: G::Timer| G::TIMERS[usize::from(timer.number())];
    match output {
        Output::Send { to, message, waits } => {
            Output::Send { to, message: Message::Parcel(G::parcel(message)), waits }
        }
        Output::SetTimer { timer, delay_us, steady } => {
            Output::SetTimer { timer: shared(timer), delay_us, steady }
        }
        Output::CancelTimer(timer) => Output::CancelTimer(shared(timer)),
        Output::Persist(durable) => Output::Persist(Stored::Party(Kept::new(durable))),
        Output::Note { note, causes } => {
            Output::Note { note: Note::Own(G::own_note(note)), causes }
        }
    }
}

impl<G: ProtocolAdapter + 'static> OwnParty for G {
    fn copied(&self) -> Box<dyn OwnParty> {
        Box::new(self.clone())
    }

    fn recovered(&self) -> Box<dyn OwnParty> {
        Box::new(self.recover(&G::Durable::default()))
    }

    fn recovered_from(&self, kept: &Kept) -> Box<dyn OwnParty> {
        kept.get().map_or_else(|| self.recovered(), |durable| Box::new(self.recover(durable)))
    }

    fn start(&mut self, context: &mut Context<'_>) {
        context.nested(output::<G>, |context| Process::start(self, context));
    }

    fn receive(&mut self, from: NodeId, message: Message<Machine>, context: &mut Context<'_>) {
        if let Message::Parcel(payload) = message
            && let Some(message) = G::message(payload)
        {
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

    fn synced(&mut self, kept: &Kept, context: &mut Context<'_>) {
        if let Some(durable) = kept.get() {
            context.nested(output::<G>, |context| Process::synced(self, durable, context));
        }
    }

    fn operate(&mut self, ask: Ask, context: &mut Context<'_>) -> bool {
        let Some(operation) = G::operation(ask) else { return false };
        context.nested(output::<G>, |context| Process::operate(self, operation, context))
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
