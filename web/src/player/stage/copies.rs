//! The count of a leader's entry towards a majority (Raft §5.3).

use lockstep_core::lab::view::{EntryView, ServerView};
use lockstep_core::lab::{LabView, NodeName};

use crate::shared::words::{Language, say};

/// Lists the leader's voters that store an entry, in their log or in their snapshot.
pub(super) fn holders<'a>(
    view: &'a LabView,
    leader: &ServerView,
    entry: &EntryView,
) -> Vec<&'a ServerView> {
    let members = &leader.members;
    let holds = |server: &&ServerView| {
        let is_stored =
            server.log.iter().any(|it| (it.index, it.term) == (entry.index, entry.term));
        let votes =
            members.voters.contains(&server.name) || members.outgoing.contains(&server.name);
        votes && (is_stored || entry.committed && entry.index < server.first_index)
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
