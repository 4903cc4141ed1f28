//! The contents of a node's disk, in one type for all nodes of a cluster.

use super::host::Written;
use super::party::Actor;
use super::server::Durable;
use super::state_machine::StateMachine;

/// The contents of a node's disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub enum DurableState<S: StateMachine> {
    /// An empty disk.
    #[default]
    Nothing,
    /// The durable state of a server.
    Server(Durable<S>),
    /// The durable state of a non-server node.
    Actor(<S::Actor as Actor<S>>::Durable),
    /// The durable states of a server and a non-server node that share a machine.
    Host(Box<Written<S>>),
}

impl<S: StateMachine> DurableState<S> {
    /// Returns the server's durable state, if any.
    #[must_use]
    pub const fn server(&self) -> Option<&Durable<S>> {
        match self {
            Self::Server(durable) => Some(durable),
            Self::Host(written) => Some(&written.server),
            Self::Nothing | Self::Actor(_) => None,
        }
    }

    /// Returns the non-server node's durable state, if it has written any.
    #[must_use]
    pub const fn actor(&self) -> Option<&<S::Actor as Actor<S>>::Durable> {
        match self {
            Self::Actor(durable) => Some(durable),
            Self::Host(written) => written.party.as_ref(),
            Self::Nothing | Self::Server(_) => None,
        }
    }
}
