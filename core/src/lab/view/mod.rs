//! What there is to see of a cluster: plain values, made from the state of the run.
//!
//! The page draws these, the command line prints them, and neither can reach past them. Making a
//! view changes nothing.

pub(crate) mod build;
pub mod kind;
pub mod messages;
mod outline;

use serde::Serialize;

pub use super::cluster::answers::stored_by;
pub use super::cluster::leader::{ReadView, SessionView, SnapshotView};
pub use super::cluster::members::{EntryContent, MembersView, Standing, members_view};
pub use super::cluster::server::{Countdown, EntryView, PeerView, RoleView, ServerView, countdown};
use super::cluster::situation::Situation;
pub use super::view::messages::{
    MessageKind, MessageView, message_fields, message_kind, message_kind_name,
};
use crate::lab::NodeName;
use crate::lab::machine::Machine;
use crate::raft::client::{Operated, Outcome};
use crate::raft::log::Index;
use crate::raft::store::{Answer, Operation};
pub use crate::registry::view::OwnView;
use crate::sim::process::NodeId;

/// The whole visible state.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LabView {
    /// True time, in microseconds.
    pub time_us: u64,
    /// Steps since the beginning.
    pub steps: u64,
    /// What is going on.
    pub situation: Situation,
    /// The first index of the window of the logs that is shown.
    pub first_index: Index,
    /// The last index of the longest log.
    pub last_index: Index,
    /// The servers, in order.
    pub servers: Vec<ServerView>,
    /// The clients, in order.
    pub clients: Vec<ClientView>,
    /// The messages on their way.
    pub messages: Vec<MessageView>,
    /// Links that are cut: from, to.
    pub cuts: Vec<(NodeName, NodeName)>,
    /// Links that behave otherwise than the network at large: from, to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub clogged: Vec<(NodeName, NodeName)>,
    /// Pairs of running nodes whose connection is broken, where there are connections: from, to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub broken: Vec<(NodeName, NodeName)>,
    /// Those whose connection is being opened anew: from, to.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub opening: Vec<(NodeName, NodeName)>,
    /// What is of this lab alone, if there is something.
    #[serde(flatten)]
    pub own: Option<OwnView>,
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClientView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it runs.
    pub up: bool,
    /// Whether it is frozen.
    pub paused: bool,
    /// The server it believes to lead.
    pub target: NodeName,
    /// How many operations wait for the one under way.
    pub waiting: u64,
    /// Its newest operation.
    pub last: Option<OperationView>,
}

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationView {
    /// Whose.
    pub client: NodeName,
    /// The client's number for it.
    pub request: u64,
    /// What was asked.
    pub operation: Operation,
    /// When it began, in microseconds.
    pub invoked_us: u64,
    /// When its outcome was known or given up, in microseconds.
    pub completed_us: Option<u64>,
    /// What became of it.
    pub outcome: OutcomeView,
    /// The answer, if there was one.
    pub answer: Option<Answer>,
}

/// What became of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OutcomeView {
    /// Not answered yet.
    Pending,
    /// Carried out.
    Ok,
    /// Given up: it may have been carried out.
    Unknown,
}

/// What a client has on record of one operation.
#[must_use]
pub fn operation_view(client: NodeName, operated: &Operated<Machine>) -> OperationView {
    let (outcome, answer) = match &operated.outcome {
        Outcome::Pending => (OutcomeView::Pending, None),
        Outcome::Ok(answer) => (OutcomeView::Ok, Some(answer.of_store().clone())),
        Outcome::Unknown => (OutcomeView::Unknown, None),
    };
    OperationView {
        client,
        request: operated.request,
        operation: operated.command.operation().clone(),
        invoked_us: operated.invoked_us,
        completed_us: operated.completed_us,
        outcome,
        answer,
    }
}
