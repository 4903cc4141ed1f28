//! The part of a [client](super::client) that another protocol can replace: which servers it asks,
//! and which replies it accepts.
//!
//! The client still queues operations, gives up after its timeout and records its history, so
//! scenario files, metrics and the linearizability checker treat all clients alike.

use std::any::Any;
use std::fmt;
use std::hash::{Hash, Hasher};

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::{NodeId, Process};

use super::message::Message;
use super::state_machine::StateMachine;
use super::store::{Answer, Operation};

/// One attempt at an operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call<M> {
    /// The message.
    pub message: M,
    /// Its receivers.
    pub to: NodeSet,
    /// The time until the next attempt, in microseconds.
    pub retry_us: u64,
}

/// The protocol-specific part of a key-value client: it chooses the servers to ask, and interprets
/// their replies. Its state survives the client's crash.
pub trait Caller: Clone + Eq + Hash + 'static {
    /// The servers' process.
    type Server: Process;

    /// Whether a user can choose the server that this caller asks.
    const CAN_CONNECT: bool = false;

    /// Returns the server to ask next, such as the presumed leader.
    fn target(&self) -> NodeId;

    /// Makes `server` the target of later requests, if it [can connect](Self::CAN_CONNECT).
    fn connect(&mut self, _server: NodeId) {}

    /// Called when the client abandons its request after a timeout or a crash. Only called if this
    /// caller [can connect](Self::CAN_CONNECT).
    fn give_up(&mut self) {}

    /// Builds one attempt: the message, its receivers and the retry delay. Requests and their
    /// attempts are numbered from 1.
    fn call(
        &mut self,
        request: u64,
        attempt: u32,
        operation: &Operation,
    ) -> Call<<Self::Server as Process>::Message>;

    /// Handles a message. Returns the answer to the latest request once enough replies have
    /// arrived, and `None` until then.
    fn receive(
        &mut self,
        from: NodeId,
        message: <Self::Server as Process>::Message,
    ) -> Option<Answer>;

    /// See [`Process::set`].
    fn set(&mut self, _setting: u16, _value: u64) {}

    /// See [`Process::plant`].
    fn plant(&mut self, _bug: u16, _planted: bool) {}
}

/// A [`Caller`] as a trait object. The client knows only this trait, so the web page need not
/// download a caller's code until its protocol is used. For the undocumented methods, see
/// [`Caller`].
#[allow(missing_docs, reason = "the trait that it stands for says it")]
pub trait AnyCaller<S: StateMachine> {
    /// Returns the caller for downcasting.
    fn as_any(&self) -> &dyn Any;
    /// Clones the caller.
    fn copied(&self) -> Box<dyn AnyCaller<S>>;
    /// Tells whether `other` has the same type and value.
    fn is_same(&self, other: &dyn Any) -> bool;
    /// Feeds the caller to `hasher`.
    fn hash_into(&self, hasher: &mut dyn Hasher);
    fn target(&self) -> NodeId;
    fn can_connect(&self) -> bool {
        false
    }
    fn connect(&mut self, _server: NodeId) {}
    fn give_up(&mut self) {}
    /// Converts a generated command into one that the servers accept.
    fn accepted(&self, command: S::Command) -> S::Command {
        command
    }
    fn call(&mut self, request: u64, attempt: u32, command: &S::Command) -> Call<Message<S>>;
    fn receive(&mut self, from: NodeId, message: Message<S>) -> Option<S::Answer>;
    fn set(&mut self, setting: u16, value: u64);
    fn plant(&mut self, bug: u16, planted: bool);
}

/// A state machine whose clients can call servers of type `P`. It converts between its own types
/// and those of a [`Caller`]. With these conversions, every caller of such servers implements
/// [`AnyCaller`].
pub trait ServedBy<P: Process>: StateMachine {
    /// The offset of the protocol's setting and bug numbers: the protocol's setting `n` is the
    /// cluster's setting `FIRST + n`, and likewise for bugs.
    const FIRST: u16;

    /// Converts a generated command into one that the servers accept.
    fn accepted(command: Self::Command) -> Self::Command;

    /// Returns the store's operation in a client's command.
    fn operation(command: &Self::Command) -> &Operation;

    /// Converts the store's answer to the state machine's type.
    fn answer(answer: Answer) -> Self::Answer;

    /// Converts a message of the protocol to the cluster's type.
    fn wrap(message: P::Message) -> Message<Self>;

    /// Converts a message of the cluster. Returns `None` if it does not belong to the protocol.
    fn unwrap(message: Message<Self>) -> Option<P::Message>;
}

impl<C: Caller, S: ServedBy<C::Server>> AnyCaller<S> for C {
    fn as_any(&self) -> &dyn Any {
        self
    }

    fn copied(&self) -> Box<dyn AnyCaller<S>> {
        Box::new(self.clone())
    }

    fn is_same(&self, other: &dyn Any) -> bool {
        other.downcast_ref() == Some(self)
    }

    fn hash_into(&self, mut hasher: &mut dyn Hasher) {
        self.hash(&mut hasher);
    }

    fn target(&self) -> NodeId {
        Caller::target(self)
    }

    fn can_connect(&self) -> bool {
        C::CAN_CONNECT
    }

    fn connect(&mut self, server: NodeId) {
        Caller::connect(self, server);
    }

    fn give_up(&mut self) {
        Caller::give_up(self);
    }

    fn accepted(&self, command: S::Command) -> S::Command {
        S::accepted(command)
    }

    fn call(&mut self, request: u64, attempt: u32, command: &S::Command) -> Call<Message<S>> {
        let Call { message, to, retry_us } =
            Caller::call(self, request, attempt, S::operation(command));
        Call { message: S::wrap(message), to, retry_us }
    }

    fn receive(&mut self, from: NodeId, message: Message<S>) -> Option<S::Answer> {
        Caller::receive(self, from, S::unwrap(message)?).map(S::answer)
    }

    fn set(&mut self, setting: u16, value: u64) {
        if let Some(setting) = setting.checked_sub(S::FIRST) {
            Caller::set(self, setting, value);
        }
    }

    fn plant(&mut self, bug: u16, planted: bool) {
        if let Some(bug) = bug.checked_sub(S::FIRST) {
            Caller::plant(self, bug, planted);
        }
    }
}

impl<S: StateMachine> Clone for Box<dyn AnyCaller<S>> {
    fn clone(&self) -> Self {
        (**self).copied()
    }
}

impl<S: StateMachine> fmt::Debug for dyn AnyCaller<S> {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("AnyCaller")
    }
}

impl<S: StateMachine> PartialEq for dyn AnyCaller<S> {
    fn eq(&self, other: &Self) -> bool {
        self.is_same(other.as_any())
    }
}

impl<S: StateMachine> Eq for dyn AnyCaller<S> {}

impl<S: StateMachine> Hash for dyn AnyCaller<S> {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.hash_into(hasher);
    }
}
