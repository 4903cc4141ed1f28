//! The deterministic state machine that Raft replicates (Raft §2), and its supporting traits.
//!
//! Raft does not interpret commands; it only makes every server apply the same ones in the same
//! order. A key-value store is one such machine, a lock table another.
//!
//! A cluster also has clients and other [non-server nodes](super::party).
//!
//! Some commands depend on time, such as lease expiry, but a state machine has no clock. So the
//! leader runs a [`LeaderTask`]. The leader task reads the leader's clock and the machine, and
//! proposes commands as a client would. These commands may be out of date by the time they are
//! applied, so the machine validates them again.

use std::convert::Infallible;
use std::fmt::Debug;
use std::hash::Hash;
use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::digest::Encode;
use lockstep_kernel::numbers::first;
use lockstep_kernel::process::NodeId;

use super::log::{Command, Index, Term};
use super::party::Actor;

/// The first bug or setting number that belongs to the state machine rather than to Raft.
pub const OWN: u16 = first(2);

/// A command's sender and its position in the log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Origin {
    /// The client; `None` if the leader proposed the command itself.
    pub client: Option<NodeId>,
    /// The client's number for the request.
    pub request: u64,
    /// The index of its entry.
    pub index: Index,
    /// The term of its entry.
    pub term: Term,
}

/// The outputs of a command other than its answer. Only a leader sends them, and they may be lost.
#[derive(Clone, Debug)]
pub struct Effects<S: StateMachine> {
    /// Whether the server will send the outputs, as a leader does. If not, the machine may omit
    /// them.
    pub is_heard: bool,
    /// Whether trace events are ignored. If so, the machine may omit them.
    pub is_quiet: bool,
    /// Delayed answers to earlier requests, each as client, request number and answer.
    pub answers: Vec<(NodeId, u64, S::Answer)>,
    /// Payloads to send, each with its receiver.
    pub parcels: Vec<(NodeId, S::Payload)>,
    /// Trace events.
    pub notes: Vec<S::TraceEvent>,
}

impl<S: StateMachine> Default for Effects<S> {
    fn default() -> Self {
        Self {
            is_heard: true,
            is_quiet: false,
            answers: Vec::new(),
            parcels: Vec::new(),
            notes: Vec::new(),
        }
    }
}

/// A state machine's trace event, used to explain a run to the user.
pub trait NamedEvent: Clone + Eq + Hash + Debug {
    /// Returns the event's name in results.
    fn name(&self) -> &'static str;
}

impl NamedEvent for Infallible {
    fn name(&self) -> &'static str {
        match *self {}
    }
}

/// A deterministic state machine.
pub trait StateMachine: Clone + Eq + Hash + Debug {
    /// A command.
    type Command: Command;
    /// The result of a command.
    type Answer: Clone + Eq + Hash + Debug + Encode;
    /// The cluster's non-server nodes, such as clients.
    type Actor: Actor<Self>;
    /// An operation that a user or a script can ask of a non-server node.
    type Request: Clone + Eq + Hash + Debug + Encode;
    /// An application payload to or from a non-server node, sent outside the log.
    type Payload: Clone + Eq + Hash + Debug + Encode;
    /// The leader task, which proposes time-driven commands.
    type LeaderTask: LeaderTask<Self>;
    /// A trace event, used to explain a run to the user.
    type TraceEvent: NamedEvent;

    /// Executes a command. The result must depend only on the machine's state, the command and its
    /// origin.
    fn apply(
        &mut self,
        origin: &Origin,
        command: &Self::Command,
        effects: &mut Effects<Self>,
    ) -> Self::Answer;

    /// Tells whether a command is read-only, and so need not be replicated.
    fn is_read(_command: &Self::Command) -> bool {
        false
    }

    /// Tells whether the machine's clients tolerate stale reads. If not, local reads are served
    /// like `ReadIndex` reads: by the leader, once it has confirmed its leadership.
    fn allows_stale_reads(&self) -> bool {
        false
    }

    /// Tells whether a payload uses a second connection, and so does not queue behind other
    /// messages (see [`Process::is_apart`](lockstep_kernel::process::Process::is_apart)).
    fn is_apart(_payload: &Self::Payload) -> bool {
        false
    }

    /// Tells whether the machine detects duplicates of this command itself, so that it needs no
    /// client session (dissertation §6.3).
    fn remembers(_command: &Self::Command) -> bool {
        false
    }

    /// Takes a reader's decision for this one copy of the machine. Returns `false` if it does not
    /// apply.
    fn overrule(&mut self, _decision: Decision) -> bool {
        false
    }
}

/// A state machine whose clients send one command at a time, and generate random ones under load.
pub trait Sampled: StateMachine {
    /// Generates a command for a client under load. `draw(n)` returns a random number below `n`;
    /// `count` is the number of commands that this client has sent.
    fn sample(count: u64, draw: impl FnMut(u64) -> u64) -> Self::Command;

    /// Converts a user's operation into a command. Returns `None` if it is not for this client.
    fn command(ask: Self::Request) -> Option<Self::Command>;
}

/// The actions that a leader task requests.
#[derive(Clone, Debug)]
pub struct Duties<S: StateMachine> {
    /// The commands to append to the log.
    pub propose: Vec<S::Command>,
    /// The commands to execute on this server only, bypassing the log. Only a planted bug uses
    /// this.
    pub alone: Vec<S::Command>,
    /// Trace events.
    pub notes: Vec<S::TraceEvent>,
    /// The latest local time at which to run the task again, in microseconds.
    pub next_us: Option<u64>,
}

impl<S: StateMachine> Default for Duties<S> {
    fn default() -> Self {
        Self { propose: Vec::new(), alone: Vec::new(), notes: Vec::new(), next_us: None }
    }
}

/// A leader-only task that proposes time-driven commands, such as lease expiry. Its state is
/// neither durable nor replicated, so each leader starts afresh.
pub trait LeaderTask<S: StateMachine>: Clone + Eq + Hash + Debug {
    /// Tells whether the task ever has work. Called after entries are applied.
    fn is_needed(&self) -> bool {
        true
    }

    /// Returns the leader task as it restarts after a crash: with its settings and no other state.
    #[must_use]
    fn recovered(&self) -> Self;

    /// Changes a setting of the state machine. Settings are numbered from 0.
    fn set(&mut self, setting: u16, value: u64);

    /// Called after a settings change, with the server's local time in microseconds.
    fn adjust(&mut self, _now_us: u64) {}

    /// Plants or removes a bug of the state machine. Bugs are numbered from 0.
    fn plant(&mut self, bug: u16, planted: bool);

    /// Returns the command as it will be logged. If a setting or planted bug affects the command's
    /// result, the leader writes its own value into the command. All servers then execute the
    /// command alike.
    fn stamped(&self, command: Rc<S::Command>) -> Rc<S::Command>;

    /// Returns `true` only if [`Self::stamped`] would leave `command` unchanged. The caller can
    /// then skip that call, and avoid copying the command.
    fn is_stamped(&self, _command: &S::Command) -> bool {
        false
    }

    /// Called when the server becomes leader, with its local time in microseconds.
    fn take_office(&mut self, machine: &S, now_us: u64);

    /// Called when the server steps down.
    fn leave_office(&mut self);

    /// Called after a command has been executed.
    fn applied(&mut self, machine: &S, origin: &Origin, command: &S::Command, now_us: u64);

    /// Returns the actions that are due. Called only on a leader, unless [`Self::acts_alone`].
    fn attend(&mut self, machine: &S, now_us: u64) -> Duties<S>;

    /// Tells whether the task also runs on servers that are not the leader. Only a planted bug
    /// makes it do so.
    fn acts_alone(&self) -> bool {
        false
    }
}

/// The empty leader task, for machines without time-driven commands.
impl<S: StateMachine> LeaderTask<S> for () {
    fn is_needed(&self) -> bool {
        false
    }

    fn recovered(&self) -> Self {}

    fn set(&mut self, _: u16, _: u64) {}

    fn plant(&mut self, _: u16, _: bool) {}

    fn stamped(&self, command: Rc<S::Command>) -> Rc<S::Command> {
        command
    }

    fn take_office(&mut self, _: &S, _: u64) {}

    fn leave_office(&mut self) {}

    fn applied(&mut self, _: &S, _: &Origin, _: &S::Command, _: u64) {}

    fn attend(&mut self, _: &S, _: u64) -> Duties<S> {
        Duties::default()
    }
}
