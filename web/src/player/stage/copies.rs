//! The count of a leader's entry towards a majority (Raft §5.3).

use lockstep_core::lab::view::{EntryView, PeerView, ServerView};
use lockstep_core::lab::{LabView, NodeName};

use crate::shared::words::{Language, say};

/// Lists the voters that store an entry, in their log or snapshot, and whose copy the leader
/// knows of.
pub(super) fn holders<'a>(
    view: &'a LabView,
    leader: &ServerView,
    entry: &EntryView,
) -> Vec<&'a ServerView> {
    let members = &leader.members;
    let holds = |server: &&ServerView| {
        // After a lie or a lost vote, two commands may have the same index and term.
        let is_copy = |it: &EntryView| {
            (it.index, it.term, &it.operation) == (entry.index, entry.term, &entry.operation)
        };
        let is_unsynced = server.syncing && view.hung_disks.contains(server.node);
        let is_stored = server.log.iter().any(is_copy) && !is_unsynced;
        let votes =
            members.voters.contains(&server.name) || members.outgoing.contains(&server.name);
        let has_replied = |it: &PeerView| it.name == server.name && it.match_index >= entry.index;
        let is_known = server.name == leader.name || leader.peers.iter().any(has_replied);
        votes && is_known && (is_stored || entry.committed && entry.index < server.first_index)
    };
    view.servers.iter().filter(holds).collect()
}

/// Writes the count as "3 of 5". A joint configuration counts the old and the new voters apart.
pub(super) fn tally(language: Language, leader: &ServerView, holders: &[&ServerView]) -> String {
    let count = |voters: &[NodeName]| {
        (holders.iter().filter(|it| voters.contains(&it.name)).count(), voters.len())
    };
    let (some, all) = count(&leader.members.voters);
    match count(&leader.members.outgoing) {
        (_, 0) => say!(language, "{some} of {all}"),
        (some_old, all_old) => format!("{some_old}/{all_old}+{some}/{all}"),
    }
}
