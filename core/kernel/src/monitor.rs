//! Observing a run from outside the nodes.
//!
//! Checks must not live in the nodes: a node that forgets its vote would also forget the evidence.
//! A [`Monitor`] is called after every step and keeps its own records. It is copied into keyframes
//! with the world, so rewinding a run also rewinds the monitor.

use std::fmt::Debug;

use super::choice::Choice;
use super::process::Process;
use super::world::{Flight, Node, Stepped, World};

/// The external input that a node receives in the next step.
#[derive(Debug)]
pub enum Coming<'a, P: Process> {
    /// A message that its receiver is about to handle.
    Message(&'a Flight<P::Message>),
    /// A choice. It may be refused.
    Choice(&'a Choice<P::Operation>),
}

/// The costs of a run that its steps and messages do not show. Only runs of users' code have any.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Load {
    /// The work since the start of the run, as a number of ordinary steps that take as long.
    pub work: u64,
    /// The memory that one more copy of the run may keep alive, in bytes.
    pub own_bytes: usize,
    /// The memory that all copies of all runs on this thread share, in bytes.
    pub shared_bytes: usize,
}

/// An observer of a run of `P`.
pub trait Monitor<P: Process>: Clone + Debug {
    /// Observes the initial world. Called once.
    fn begin(&mut self, world: &World<P>);

    /// Observes an input before the step that handles the message or applies the choice. This lets
    /// a check know what a node received without asking the node. The world's time is already that
    /// of the step.
    fn before_step(&mut self, _coming: &Coming<'_, P>, _world: &World<P>) {}

    /// Observes the world after every step.
    fn observe(&mut self, stepped: Stepped, world: &World<P>);

    /// Returns the run's hidden costs. They limit slices of work and keyframes, but never a step.
    fn load(&self, _world: &World<P>) -> Load {
        Load::default()
    }

    /// Returns the number of the node's *aspects*: states that the timeline draws in separate
    /// lanes. The number is at least one and never changes.
    fn aspects(_node: &Node<P>) -> u8 {
        1
    }

    /// Returns a bit set of the aspects that may have changed in a step of this node that was not
    /// an intervention.
    fn changed(_node: &Node<P>) -> u64 {
        1
    }

    /// Returns a small number for the state of `aspect`, which determines how its lane is drawn.
    fn band(node: &Node<P>, aspect: u8) -> u8;
}
