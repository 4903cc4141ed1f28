//! Views of a server's state beyond figure 2 of the Raft paper: its snapshot, its client sessions,
//! and a leader's pending reads.

use serde::Serialize;

use super::members::{MembersView, members_view};
use crate::lab::machine::{Answer, AnyStateMachine};
use crate::lab::{Names, NodeName};
use crate::raft::log::{Index, Term};
use crate::raft::server::Server;
use crate::raft::snapshot::Snapshot;

/// A read that is pending at a leader.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ReadView {
    /// The client that sent the read.
    pub client: NodeName,
    /// The client's request number.
    pub request: u64,
    /// The read index, once known: the leader must apply up to it before answering.
    pub index: Option<Index>,
    /// Whether a majority has confirmed the leadership since the read arrived.
    pub confirmed: bool,
}

/// The last command of a client that a server remembers.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SessionView {
    /// The client that owns the session.
    pub client: NodeName,
    /// The client's request number.
    pub request: u64,
    /// The cached answer.
    pub answer: Answer,
}

/// A snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct SnapshotView {
    /// The index of the last entry that the snapshot covers.
    pub last_index: Index,
    /// That entry's term.
    pub last_term: Term,
    /// The membership at that index.
    pub members: MembersView,
    /// The number of client sessions in the snapshot.
    pub sessions: u64,
}

pub(super) fn snapshot_view(snapshot: &Snapshot<AnyStateMachine>) -> SnapshotView {
    SnapshotView {
        last_index: snapshot.base.index,
        last_term: snapshot.base.term,
        members: members_view(&snapshot.base.configuration),
        sessions: snapshot.sessions.iter().count() as u64,
    }
}

pub(super) fn sessions_view(server: &Server<AnyStateMachine>, names: Names) -> Vec<SessionView> {
    let sessions = server.sessions().iter();
    let view = sessions.map(|(client, session)| SessionView {
        client: names.name(client),
        request: session.request,
        answer: session.answer.clone(),
    });
    view.collect()
}

pub(super) fn reads_view(server: &Server<AnyStateMachine>, names: Names) -> Vec<ReadView> {
    let confirmed = server.confirmed_round();
    let reads = server.leading().reads.iter();
    let view = reads.map(|read| ReadView {
        client: names.name(read.client),
        request: read.request,
        index: read.index,
        confirmed: read.round <= confirmed,
    });
    view.collect()
}
