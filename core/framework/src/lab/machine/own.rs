//! Traits for lab-specific state machines, leader tasks and actors.
//!
//! The shared world holds them as trait objects. The shared code therefore needs no list of them,
//! and the page loads a lab's code only with that lab ([`parts`](crate::lab::parts)).

use std::any::{Any, TypeId};
use std::fmt;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use lockstep_kernel::decision::Decision;
use lockstep_kernel::liar::Edit;
use lockstep_kernel::process::NodeId;

use super::{Answer, AnyRequest, AnyStateMachine, Command, Context};
use crate::check::LaneState;
use crate::raft::message::Message;
use crate::raft::participant::Timer;
use crate::raft::party::Activity;
use crate::raft::state_machine::{Duties, Effects, Origin};
use crate::registry::erased::Value;

/// Downcasts a value to `T`.
#[inline]
pub(super) fn seen_as<T: 'static>(value: &dyn Any) -> Option<&T> {
    value.downcast_ref()
}

/// A lab-specific [state machine](crate::raft::state_machine::StateMachine).
pub trait ErasedStateMachine: Value {
    /// Clones the machine.
    fn copied(&self) -> Box<dyn ErasedStateMachine>;

    /// Applies a command.
    fn apply(
        &mut self,
        origin: &Origin,
        command: &Command,
        effects: &mut Effects<AnyStateMachine>,
    ) -> Answer;

    /// Takes a reader's decision. Returns `false` if it does not apply.
    fn overrule(&mut self, _decision: Decision) -> bool {
        false
    }
}

/// A lab-specific [leader task](crate::raft::state_machine::LeaderTask). Undocumented methods
/// correspond to those of that trait.
#[allow(missing_docs, reason = "the trait that it stands for says it")]
pub trait ErasedLeaderTask: Value {
    /// Clones the task.
    fn copied(&self) -> Box<dyn ErasedLeaderTask>;
    fn recovered(&self) -> Box<dyn ErasedLeaderTask>;
    /// Returns the value of one of its settings, which are numbered from 0.
    fn setting(&self, setting: u16) -> Option<u64>;
    fn set(&mut self, setting: u16, value: u64);
    fn adjust(&mut self, now_us: u64);
    fn plant(&mut self, bug: u16, planted: bool);
    fn stamped(&self, command: Rc<Command>) -> Rc<Command>;
    fn take_office(&mut self, machine: &AnyStateMachine, now_us: u64);
    fn leave_office(&mut self);
    fn applied(
        &mut self,
        machine: &AnyStateMachine,
        origin: &Origin,
        command: &Command,
        now_us: u64,
    );
    fn attend(&mut self, machine: &AnyStateMachine, now_us: u64) -> Duties<AnyStateMachine>;
    fn acts_alone(&self) -> bool;
}

/// The type-erased durable state of a lab-specific actor.
#[derive(Clone)]
pub struct AnyDurable(Rc<dyn Value>);

/// The durable states of two actors that share a disk.
pub type SharedDurable = [Option<AnyDurable>; 2];

impl PartialEq for AnyDurable {
    fn eq(&self, other: &Self) -> bool {
        self.0.is_same(&*other.0)
    }
}

impl Eq for AnyDurable {}

impl Hash for AnyDurable {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        self.0.hash_into(hasher);
    }
}

impl AnyDurable {
    /// Wraps a durable state.
    pub fn new<T: Any + Eq + Hash>(value: T) -> Self {
        Self(Rc::new(value))
    }

    /// Returns the state, if it has type `T`.
    #[must_use]
    pub fn get<T: 'static>(&self) -> Option<&T> {
        seen_as(&*self.0)
    }
}

impl fmt::Debug for AnyDurable {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("Kept")
    }
}

/// A lab-specific [party](crate::raft::party::Actor) (non-server node). Undocumented methods
/// correspond to those of that trait.
#[allow(missing_docs, reason = "the trait that it stands for says it")]
pub trait ErasedActor: Value {
    /// Clones the actor.
    fn copied(&self) -> Box<dyn ErasedActor>;
    fn recovered(&self) -> Box<dyn ErasedActor>;
    fn initial_disk(&self) -> Option<AnyDurable> {
        None
    }
    fn recovered_from(&self, _kept: &AnyDurable) -> Box<dyn ErasedActor> {
        self.recovered()
    }
    fn server_leads(&mut self, _term: Option<u64>, _context: &mut Context<'_>) {}
    /// Returns a co-located layer, if this actor consists of several. The place counts the layers
    /// of the given type from 0.
    fn lodger(&self, _of: TypeId, _place: usize) -> Option<&dyn Any> {
        None
    }
    fn synced(&mut self, _kept: &AnyDurable, _context: &mut Context<'_>) {}
    fn start(&mut self, context: &mut Context<'_>);
    fn receive(
        &mut self,
        from: NodeId,
        message: Message<AnyStateMachine>,
        context: &mut Context<'_>,
    );
    fn timeout(&mut self, timer: Timer, context: &mut Context<'_>);
    fn connected(&mut self, _peer: NodeId, _context: &mut Context<'_>) {}
    fn disconnected(&mut self, _peer: NodeId, _context: &mut Context<'_>) {}
    fn operate(&mut self, _ask: AnyRequest, _context: &mut Context<'_>) -> bool {
        false
    }
    fn overrule(&mut self, _: Decision, _operand: u32, _: &mut Context<'_>) -> bool {
        false
    }
    /// Returns the value of a setting, if the actor has it. Settings and bugs are numbered as in
    /// links: a protocol's numbers start at its [`First`](crate::check::First).
    fn setting(&self, _setting: u16) -> Option<u64> {
        None
    }
    fn set(&mut self, _setting: u16, _value: u64) {}
    fn adjust(&mut self, _slept: bool, _context: &mut Context<'_>) {}
    fn plant(&mut self, _bug: u16, _planted: bool) {}
    fn tamper(&self, _edit: Edit, _message: &mut Message<AnyStateMachine>) {}
    fn requester(&self, _message: &Message<AnyStateMachine>) -> Option<NodeId> {
        None
    }
    fn begun(&self) -> u64 {
        0
    }
    /// Counts the recorded operations that have completed or were abandoned.
    fn completed(&self) -> u64 {
        0
    }
    fn activity(&self) -> Activity {
        Activity::Idle
    }

    /// Returns the number of aspects. An aspect is a part of the actor's state, such as a memory
    /// line, that its timeline lane can show. The lane shows one aspect at a time.
    fn aspects(&self) -> u8 {
        1
    }

    /// Returns a bit mask of the aspects that the last step touched.
    fn touched(&self) -> u64 {
        1
    }

    /// Returns the lane state for an aspect, or `None` if the lane shows the actor's activity.
    fn lane(&self, _aspect: u8) -> Option<LaneState> {
        None
    }
}

/// Implements `Clone`, `Debug`, `Eq` and `Hash` for boxed trait objects.
macro_rules! values {
    ($($name:ident)+) => { $(
        impl Clone for Box<dyn $name> {
            fn clone(&self) -> Self {
                (**self).copied()
            }
        }

        /// Prints only the trait's name. Printing the contents would take more code than running
        /// them.
        impl fmt::Debug for dyn $name {
            fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
                formatter.write_str(stringify!($name))
            }
        }

        impl PartialEq for dyn $name {
            fn eq(&self, other: &Self) -> bool {
                self.is_same(other)
            }
        }

        impl Eq for dyn $name {}

        impl Hash for dyn $name {
            fn hash<H: Hasher>(&self, hasher: &mut H) {
                self.hash_into(hasher);
            }
        }
    )+ };
}

values! { ErasedStateMachine ErasedLeaderTask ErasedActor }
