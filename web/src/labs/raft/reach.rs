//! The servers that can work together at one moment, and the leaders among them.

use lockstep_core::lab::view::{EntryContent, EntryView, ServerView};
use lockstep_core::lab::{LabView, NodeName};
use lockstep_core::raft::store::Operation;

use crate::player::interventions::leads;

/// Lists the servers that are neither down nor paused.
pub(super) fn running(view: &LabView) -> impl Iterator<Item = &ServerView> {
    view.servers.iter().filter(|server| server.up && !server.paused)
}

/// Lists the running voters that have a link to and from a server, including that server.
pub(super) fn reached<'a>(
    view: &'a LabView,
    server: &'a ServerView,
) -> impl Iterator<Item = &'a ServerView> {
    let (own, members) = (server.name, &server.members);
    running(view).filter(move |other| {
        let name = other.name;
        let is_cut = view.cuts.contains(&(own, name)) || view.cuts.contains(&(name, own));
        !is_cut && (members.voters.contains(&name) || members.outgoing.contains(&name))
    })
}

/// A count of the voters that a server reaches.
#[derive(Clone, Copy, Debug)]
pub(super) struct Reach {
    pub(super) some: usize,
    pub(super) all: usize,
    pub(super) majority: usize,
}

impl Reach {
    /// Counts the voters. Of a joint configuration, it takes the old ones if too few are reached.
    pub(super) fn of(view: &LabView, server: &ServerView) -> Self {
        let among = |voters: &[NodeName]| Self {
            some: reached(view, server).filter(|it| voters.contains(&it.name)).count(),
            all: voters.len(),
            majority: voters.len() / 2 + 1,
        };
        let old = among(&server.members.outgoing);
        if old.all > 0 && old.some < old.majority { old } else { among(&server.members.voters) }
    }
}

/// Tells whether a server reaches a majority of its voters.
pub(super) fn has_majority(view: &LabView, server: &ServerView) -> bool {
    let Reach { some, majority, .. } = Reach::of(view, server);
    some >= majority
}

/// Returns the newest running leader that reaches a majority.
pub(super) fn majority_leader(view: &LabView) -> Option<&ServerView> {
    let leaders = view.servers.iter().filter(|it| leads(it) && has_majority(view, it));
    leaders.max_by_key(|leader| leader.current_term)
}

/// Returns the newest running leader that reaches no majority.
pub(super) fn minority_leader(view: &LabView) -> Option<&ServerView> {
    let leaders = view.servers.iter().filter(|it| leads(it) && !has_majority(view, it));
    leaders.max_by_key(|leader| leader.current_term)
}

/// Returns an entry's operation, if it changes the store.
pub(super) const fn write_in(entry: &EntryView) -> Option<&Operation> {
    match &entry.operation {
        EntryContent::Operation(Operation::Get(_)) => None,
        EntryContent::Operation(operation) => Some(operation),
        _ => None,
    }
}

/// Returns the last write that a leader has accepted in its term, and has not committed.
pub(super) fn open_write(leader: &ServerView) -> Option<&EntryView> {
    let is_open = |entry: &EntryView| !entry.committed && entry.term == leader.current_term;
    leader.log.iter().rfind(|entry| is_open(entry) && write_in(entry).is_some())
}
