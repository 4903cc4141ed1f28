//! The state of a run with its whole logs, without holding all entries at once.
//!
//! Results and golden scripts list every log entry. They take an *outline*, a view whose logs have
//! only the entries that its situation depends on, and read the logs one entry at a time.

use std::collections::BTreeSet;

use lockstep_kernel::process::NodeId;

use super::build::{server_views, view_of_servers};
use crate::lab::cluster::server::{EntryView, entry_view};
use crate::lab::machine::AnyStateMachine;
use crate::lab::{LabView, Session};
use crate::raft::log::Index;
use crate::raft::server::Server;

impl Session {
    /// Returns the same as `view(u64::MAX)`, except that most log entries are left out.
    pub fn outline(&self) -> LabView {
        let (run, names) = (self.history().run(), self.names());
        let servers = || run.world.nodes().iter().filter_map(|node| node.process.server());
        let leaders = || servers().filter(|server| server.is_leader());
        let conflicts: BTreeSet<Index> = leaders()
            .flat_map(|leader| servers().filter_map(|other| first_conflict(leader, other)))
            .collect();
        let mut views = server_views(&run.world, names, Index::MAX);
        for (view, server) in views.iter_mut().zip(servers()) {
            // The situation names the first conflict with a leader, and its uncommitted entries.
            let mut indexes = conflicts.clone();
            if server.is_leader() {
                indexes.extend(server.commit_index() + 1..=server.log().last_index());
            }
            view.log = indexes.iter().filter_map(|at| entry_view(server, names, *at)).collect();
        }
        view_of_servers(&run.world, names, (views, 1), &run.monitor)
    }

    /// Returns the entries in the log of `node`, in order. Only a server has any.
    pub fn log_entries(&self, node: NodeId) -> impl Iterator<Item = EntryView> {
        let server = self.history().run().world.node(node).process.server();
        let names = self.names();
        server.into_iter().flat_map(move |server| {
            let indexes = server.log().first_index()..=server.log().last_index();
            indexes.filter_map(move |index| entry_view(server, names, index))
        })
    }
}

/// Finds the first index at which both servers have an entry, and the terms differ.
fn first_conflict(one: &Server<AnyStateMachine>, other: &Server<AnyStateMachine>) -> Option<Index> {
    let (one, other) = (one.log(), other.log());
    let first = one.first_index().max(other.first_index());
    let last = one.last_index().min(other.last_index());
    (first..=last).find(|index| one.term_at(*index) != other.term_at(*index))
}
