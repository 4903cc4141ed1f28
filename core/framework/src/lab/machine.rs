//! The state machines that Raft clusters replicate, and the actors (non-server nodes) of all labs.
//!
//! All labs run in the same type of world, so the kernel, Raft and its checks are compiled once. An
//! [`AnyStateMachine`] is either the Raft lab's key-value store or a lab-specific machine behind a
//! trait object ([`own`]). Leader tasks and actors follow the same pattern. Their commands and
//! messages are type-erased too ([`commands`], [`messages`]). These wrappers add nothing to digests
//! and links: a wrapped store encodes bit for bit like a bare one.
//!
//! A state machine is written as if its cluster could run no other, and [`carried`] adapts it to
//! the shared types. A protocol that does not use Raft runs as actors in a world without servers,
//! through [`adapter`].
//!
//! [`commands`]: crate::registry::commands
//! [`messages`]: crate::registry::messages

pub mod adapter;
pub mod carried;
pub mod own;

use std::any::TypeId;
use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::process::NodeId;

use crate::check::LaneState;
use crate::raft::ClusterNode;
use crate::raft::client::Client;
use crate::raft::message::Message;
use crate::raft::participant::Timer;
use crate::raft::party::{self, Activity};
use crate::raft::server::ServerContext;
use crate::raft::state_machine::{self, Duties, Effects, Origin, Sampled, StateMachine};
use crate::raft::store::Store;
pub use crate::registry::commands::{Answer, AnyRequest, Command};
pub use crate::registry::messages::{AnyTraceEvent, Payload};
pub use adapter::ProtocolAdapter;
pub use own::{AnyDurable, ErasedActor, ErasedLeaderTask, ErasedStateMachine, SharedDurable};

/// The context of a node while it handles one event.
pub type Context<'a> = ServerContext<'a, AnyStateMachine>;

/// The replicated state machine of any lab.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AnyStateMachine {
    /// A key-value store.
    Store(Store),
    /// A lab-specific state machine.
    Own(Box<dyn ErasedStateMachine>),
}

impl AnyStateMachine {
    /// Returns the key-value store, if this machine is one.
    #[must_use]
    pub const fn store(&self) -> Option<&Store> {
        match self {
            Self::Store(store) => Some(store),
            Self::Own(_) => None,
        }
    }

    /// Returns the lab-specific machine, if it has type `M`.
    #[must_use]
    pub fn own<M: 'static>(&self) -> Option<&M> {
        match self {
            Self::Store(_) => None,
            Self::Own(machine) => own::seen_as(&**machine),
        }
    }
}

impl StateMachine for AnyStateMachine {
    type Command = Command;
    type Answer = Answer;
    type Actor = AnyActor;
    type Request = AnyRequest;
    type Payload = Payload;
    type LeaderTask = AnyLeaderTask;
    type TraceEvent = AnyTraceEvent;

    fn apply(&mut self, origin: &Origin, command: &Command, effects: &mut Effects<Self>) -> Answer {
        match self {
            Self::Store(store) => Answer::Store(store.carry_out(command.operation())),
            Self::Own(machine) => machine.apply(origin, command, effects),
        }
    }

    fn is_read(command: &Command) -> bool {
        command.is_read()
    }

    fn allows_stale_reads(&self) -> bool {
        self.store().is_some()
    }

    fn is_apart(payload: &Payload) -> bool {
        payload.is_apart()
    }

    fn remembers(command: &Command) -> bool {
        command.is_remembered()
    }

    fn overrule(&mut self, decision: Decision) -> bool {
        let Self::Own(machine) = self else { return false };
        machine.overrule(decision)
    }
}

impl Sampled for AnyStateMachine {
    /// Draws a store command: only the store's clients generate commands one at a time.
    fn sample(count: u64, draw: impl FnMut(u64) -> u64) -> Command {
        Command::Store(Store::sample(count, draw))
    }

    fn command(ask: AnyRequest) -> Option<Command> {
        match ask {
            AnyRequest::Store(operation) => Some(Command::Store(operation)),
            _ => None,
        }
    }
}

/// A leader-only task that proposes time-driven commands, such as lease expiry.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AnyLeaderTask {
    /// The key-value store's task, which does nothing.
    Store,
    /// The task of a lab-specific machine.
    Own(Box<dyn ErasedLeaderTask>),
}

impl AnyLeaderTask {
    /// Returns the value of one of the machine's settings, which are numbered from 0.
    #[must_use]
    pub fn setting(&self, setting: u16) -> Option<u64> {
        match self {
            Self::Store => None,
            Self::Own(leader_task) => leader_task.setting(setting),
        }
    }

    /// Returns the lab-specific task, if it has type `S`.
    #[must_use]
    pub fn own<S: 'static>(&self) -> Option<&S> {
        match self {
            Self::Store => None,
            Self::Own(leader_task) => own::seen_as(&**leader_task),
        }
    }
}

impl state_machine::LeaderTask<AnyStateMachine> for AnyLeaderTask {
    fn is_needed(&self) -> bool {
        matches!(self, Self::Own(_))
    }

    fn recovered(&self) -> Self {
        match self {
            Self::Store => Self::Store,
            Self::Own(leader_task) => Self::Own(leader_task.recovered()),
        }
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Self::Own(leader_task) = self {
            leader_task.set(setting, value);
        }
    }

    fn adjust(&mut self, now_us: u64) {
        if let Self::Own(leader_task) = self {
            leader_task.adjust(now_us);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Self::Own(leader_task) = self {
            leader_task.plant(bug, planted);
        }
    }

    fn stamped(&self, command: Rc<Command>) -> Rc<Command> {
        match self {
            Self::Store => command,
            Self::Own(leader_task) => leader_task.stamped(command),
        }
    }

    fn take_office(&mut self, machine: &AnyStateMachine, now_us: u64) {
        if let Self::Own(leader_task) = self {
            leader_task.take_office(machine, now_us);
        }
    }

    fn leave_office(&mut self) {
        if let Self::Own(leader_task) = self {
            leader_task.leave_office();
        }
    }

    fn applied(
        &mut self,
        machine: &AnyStateMachine,
        origin: &Origin,
        command: &Command,
        now_us: u64,
    ) {
        if let Self::Own(leader_task) = self {
            leader_task.applied(machine, origin, command, now_us);
        }
    }

    fn attend(&mut self, machine: &AnyStateMachine, now_us: u64) -> Duties<AnyStateMachine> {
        match self {
            Self::Store => Duties::default(),
            Self::Own(leader_task) => leader_task.attend(machine, now_us),
        }
    }

    fn acts_alone(&self) -> bool {
        match self {
            Self::Store => false,
            Self::Own(leader_task) => leader_task.acts_alone(),
        }
    }
}

/// An actor: a node that is not a Raft server.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum AnyActor {
    /// A client of the key-value store.
    Client(Client<AnyStateMachine>),
    /// A lab-specific node.
    Own(Box<dyn ErasedActor>),
}

impl AnyActor {
    /// Returns the value of a lab-specific setting.
    #[must_use]
    pub fn setting(&self, setting: u16) -> Option<u64> {
        match self {
            Self::Client(_) => None,
            Self::Own(party) => party.setting(setting),
        }
    }

    /// Counts the recorded operations that have completed or were abandoned.
    #[must_use]
    pub fn completed(&self) -> u64 {
        match self {
            Self::Client(client) => {
                let record = client.record();
                // Only the newest can be pending: a client runs one operation at a time.
                let pending = record.last().is_some_and(|last| last.completed_us.is_none());
                (record.len() - usize::from(pending)) as u64
            }
            Self::Own(party) => party.completed(),
        }
    }
}

impl ClusterNode<AnyStateMachine> {
    /// Returns the client of the key-value store, if this node is one.
    #[must_use]
    pub const fn client(&self) -> Option<&Client<AnyStateMachine>> {
        match self.actor() {
            Some(AnyActor::Client(client)) => Some(client),
            _ => None,
        }
    }

    /// Returns the lab-specific actor, if this node is one.
    #[must_use]
    pub fn own_actor(&self) -> Option<&dyn ErasedActor> {
        match self.actor() {
            Some(AnyActor::Own(party)) => Some(&**party),
            _ => None,
        }
    }

    /// Returns the lab-specific actor if it has type `P`, or else its first co-located layer of
    /// that type.
    #[must_use]
    pub fn own<P: 'static>(&self) -> Option<&P> {
        own::seen_as(self.own_actor()?).or_else(|| self.lodger(0))
    }

    /// Returns a lodger: one of several layers that are co-located on this node. `place` counts the
    /// layers of type `P` from 0.
    #[must_use]
    #[inline(never)]
    pub fn lodger<P: 'static>(&self, place: usize) -> Option<&P> {
        own::seen_as(self.own_actor()?.lodger(TypeId::of::<P>(), place)?)
    }

    /// Returns the lane state for one of an actor's aspects, or `None` if the lane shows the node's
    /// role in its cluster.
    #[must_use]
    pub fn lane(&self, aspect: u8) -> Option<LaneState> {
        self.own_actor().and_then(|party| party.lane(aspect))
    }
}

impl party::Actor<AnyStateMachine> for AnyActor {
    type Durable = AnyDurable;

    fn start(&mut self, context: &mut Context<'_>) {
        match self {
            Self::Client(client) => party::Actor::start(client, context),
            Self::Own(party) => party.start(context),
        }
    }

    fn receive(
        &mut self,
        from: NodeId,
        message: Message<AnyStateMachine>,
        context: &mut Context<'_>,
    ) {
        match self {
            Self::Client(client) => party::Actor::receive(client, from, message, context),
            Self::Own(party) => party.receive(from, message, context),
        }
    }

    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>) {
        match self {
            Self::Client(client) => party::Actor::timeout(client, timer, context),
            Self::Own(party) => party.timeout(timer, context),
        }
    }

    fn connected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        if let Self::Own(party) = self {
            party.connected(peer, context);
        }
    }

    fn disconnected(&mut self, peer: NodeId, context: &mut Context<'_>) {
        if let Self::Own(party) = self {
            party.disconnected(peer, context);
        }
    }

    fn server_leads(&mut self, term: Option<u64>, context: &mut Context<'_>) {
        if let Self::Own(party) = self {
            party.server_leads(term, context);
        }
    }

    fn synced(&mut self, kept: &AnyDurable, context: &mut Context<'_>) {
        if let Self::Own(party) = self {
            party.synced(kept, context);
        }
    }

    fn operate(&mut self, ask: AnyRequest, context: &mut Context<'_>) -> bool {
        match self {
            Self::Client(client) => match ask {
                AnyRequest::Connect(server) => {
                    client.connect(server);
                    true
                }
                ask => client.operate(ask, context),
            },
            Self::Own(party) => party.operate(ask, context),
        }
    }

    fn overrule(&mut self, decision: Decision, operand: u32, context: &mut Context<'_>) -> bool {
        let Self::Own(party) = self else { return false };
        party.overrule(decision, operand, context)
    }

    fn tamper(&self, edit: Edit, message: &mut Message<AnyStateMachine>) {
        if let Self::Own(party) = self {
            party.tamper(edit, message);
        }
    }

    fn requester(&self, message: &Message<AnyStateMachine>) -> Option<NodeId> {
        if let Self::Own(party) = self { party.requester(message) } else { None }
    }

    fn set(&mut self, setting: u16, value: u64) {
        match self {
            Self::Client(client) => client.set(setting, value),
            Self::Own(party) => party.set(setting, value),
        }
    }

    fn adjust(&mut self, slept: bool, context: &mut Context<'_>) {
        if let Self::Own(party) = self {
            party.adjust(slept, context);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        match self {
            Self::Client(client) => client.plant(bug, planted),
            Self::Own(party) => party.plant(bug, planted),
        }
    }

    fn initial_disk(&self) -> Option<AnyDurable> {
        if let Self::Own(party) = self { party.initial_disk() } else { None }
    }

    fn recovered(&self) -> Self {
        match self {
            Self::Client(client) => Self::Client(party::Actor::recovered(client)),
            Self::Own(party) => Self::Own(party.recovered()),
        }
    }

    fn recovered_from(&self, kept: &AnyDurable) -> Self {
        match self {
            Self::Client(client) => Self::Client(party::Actor::recovered(client)),
            Self::Own(party) => Self::Own(party.recovered_from(kept)),
        }
    }

    fn ended(&self) -> Option<party::Ended> {
        match self {
            Self::Client(client) => party::Actor::ended(client),
            Self::Own(_) => None,
        }
    }

    fn begun(&self) -> u64 {
        match self {
            Self::Client(client) => client.begun(),
            Self::Own(party) => party.begun(),
        }
    }

    fn activity(&self) -> Activity {
        match self {
            Self::Client(_) => Activity::Idle,
            Self::Own(party) => party.activity(),
        }
    }
}
