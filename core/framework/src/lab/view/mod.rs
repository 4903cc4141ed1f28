//! The visible state of a run, as plain values.
//!
//! The page draws these views and the command line prints them; neither can access the state behind
//! them. Building a view has no side effects.

pub(crate) mod build;
pub mod kind;
mod liar;
pub mod messages;
mod outline;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use serde::Serialize;

pub use self::liar::LiarView;
pub use super::cluster::answers::stored_by;
pub use super::cluster::leader::{ReadView, SessionView, SnapshotView};
pub use super::cluster::members::{EntryContent, MembersView, Standing, members_view};
pub use super::cluster::server::{Countdown, EntryView, PeerView, RoleView, ServerView, countdown};
use super::cluster::situation::Situation;
pub use super::view::messages::{
    MessageKind, MessageView, message_fields, message_kind, message_kind_name,
};
use crate::lab::NodeName;
use crate::lab::machine::AnyStateMachine;
use crate::raft::client::{HistoryEntry, Outcome};
use crate::raft::log::Index;
use crate::raft::store::{Answer, Operation};
pub use crate::registry::view::AnyView;

/// The visible state of a run in any lab.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct LabView {
    /// True time, in microseconds.
    pub time_us: u64,
    /// The number of steps since the start.
    pub steps: u64,
    /// A summary of the current situation.
    pub situation: Situation,
    /// The first log index that is shown.
    pub first_index: Index,
    /// The last index of the longest log.
    pub last_index: Index,
    /// The servers, in order.
    pub servers: Vec<ServerView>,
    /// The clients, in order.
    pub clients: Vec<ClientView>,
    /// The messages in flight.
    pub messages: Vec<MessageView>,
    /// The links that are cut, as (from, to).
    pub cuts: Vec<(NodeName, NodeName)>,
    /// The links whose settings differ from those of the network, as (from, to).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub clogged: Vec<(NodeName, NodeName)>,
    /// The pairs of running nodes whose connection is broken, as (from, to). Empty if the transport
    /// has no connections.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub broken: Vec<(NodeName, NodeName)>,
    /// The pairs of running nodes whose connection is being reopened, as (from, to).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub opening: Vec<(NodeName, NodeName)>,
    /// The servers that lie now.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub liars: Vec<LiarView>,
    /// Whether the manual mode is on.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    pub manual: bool,
    /// The nodes whose disks are slow.
    #[serde(skip)]
    pub slow_disks: NodeSet,
    /// The nodes whose disks are hung.
    #[serde(skip)]
    pub hung_disks: NodeSet,
    /// The lab-specific view, if any.
    #[serde(flatten)]
    pub own: Option<AnyView>,
}

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ClientView {
    /// Its number in the kernel.
    #[serde(skip)]
    pub node: NodeId,
    /// Its name.
    pub name: NodeName,
    /// Whether it is running.
    pub up: bool,
    /// Whether it is paused.
    pub paused: bool,
    /// The server that it believes to be the leader.
    pub target: NodeName,
    /// The number of operations queued behind the current one.
    pub waiting: u64,
    /// Its newest operation.
    pub last: Option<OperationView>,
}

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct OperationView {
    /// The client.
    pub client: NodeName,
    /// The client's request number.
    pub request: u64,
    /// The requested operation.
    pub operation: Operation,
    /// The invocation time, in microseconds.
    pub invoked_us: u64,
    /// The time at which it completed or was abandoned, in microseconds.
    pub completed_us: Option<u64>,
    /// The outcome.
    pub outcome: OutcomeView,
    /// The answer, if there was one.
    pub answer: Option<Answer>,
}

/// The outcome of an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum OutcomeView {
    /// Not answered yet.
    Pending,
    /// Completed.
    Ok,
    /// Abandoned: it may or may not have taken effect.
    Unknown,
}

/// Builds the view of an operation from a client's record.
#[must_use]
pub fn operation_view(client: NodeName, operated: &HistoryEntry<AnyStateMachine>) -> OperationView {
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
