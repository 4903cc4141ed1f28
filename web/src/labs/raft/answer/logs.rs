//! The sentences on entries that a move has overwritten, copied or committed.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::{EntryView, ServerView};

use crate::labs::play::Moved;
use crate::labs::raft::reach::{minority_leader, open_write, reached, write_in};
use crate::player::stage::server::command;
use crate::shared::words::{Language, plural, say};

fn entry_at(server: &ServerView, index: u64) -> Option<&EntryView> {
    server.log.iter().find(|entry| entry.index == index)
}

/// Returns a server's copy of an entry. An index and a term identify it (Raft §5.3).
fn copy<'a>(server: &'a ServerView, entry: &EntryView) -> Option<&'a EntryView> {
    entry_at(server, entry.index).filter(|it| it.term == entry.term)
}

/// Counts the copies of a write that a leader without a majority has accepted.
pub(super) fn stranded(language: Language, view: &LabView) -> Option<String> {
    let server = minority_leader(view)?;
    let entry = open_write(server)?;
    let copies = view.servers.iter().filter_map(|it| copy(it, entry)).count();
    let (leader, write) = (server.name, command(language, entry)?);
    let all = server.members.voters.len();
    // Translators: It follows "n3 commits x=3 with 3 of 5." The numbers count servers.
    (copies < usize::from(server.majority))
        .then(|| say!(language, "{leader}'s {write} is on only {copies} of {all}."))
}

/// Names the first write that a conflict has removed from a log since the move.
pub(super) fn overwritten(language: Language, moved: &Moved<'_>) -> Option<String> {
    let mut servers = moved.before.servers.iter().zip(&moved.now.servers);
    let (lost, winner, server) = servers.find_map(|(was, is)| {
        let conflicts =
            |new: &&EntryView| entry_at(was, new.index).is_some_and(|it| it.term != new.term);
        let winner = is.log.iter().find(conflicts)?;
        let lost = was.log.iter().find(|it| it.index >= winner.index && write_in(it).is_some())?;
        Some((lost, winner, is))
    })?;
    let (old, new) = (command(language, lost)?, command(language, winner)?);
    let retried = lost.asked.filter(|_| server.log.iter().any(|it| it.asked == lost.asked));
    Some(match retried {
        Some((client, _)) => say!(language, "{old} is overwritten, but {client} has retried it."),
        None if lost.committed || moved.session.lost_entry().is_some() || !server.sound => {
            say!(language, "{old} is overwritten.")
        }
        None if write_in(winner).is_none() => {
            say!(language, "{old} was never committed, and is overwritten.")
        }
        None => say!(language, "{new} overwrites {old}, which was never committed."),
    })
}

/// Names a write that a follower stores beyond the end of its leader's log.
pub(super) fn left_over(language: Language, view: &LabView, leader: &ServerView) -> Option<String> {
    let mut entries = reached(view, leader).filter(|it| it.sound).flat_map(|it| &it.log);
    let entry = entries.find(|it| it.index > leader.last_index && write_in(it).is_some())?;
    let write = command(language, entry)?;
    let leader = leader.name;
    Some(say!(language, "{write} is still uncommitted, and lost if {leader} writes next."))
}

/// Says whether a new leader has a write that was uncommitted before the move, and that some
/// of its voters lacked.
pub(super) fn inherited(
    language: Language,
    moved: &Moved<'_>,
    server: &ServerView,
) -> Option<String> {
    let logs = &moved.before.servers;
    let is_open = |entry: &&EntryView| {
        write_in(entry).is_some()
            && entry.index > logs.iter().map(|it| it.commit_index).max().unwrap_or(0)
            && reached(moved.now, server).any(|it| copy(&logs[it.node.index()], entry).is_none())
    };
    let entry = logs.iter().flat_map(|it| &it.log).filter(is_open).max_by_key(|it| it.term)?;
    let (leader, write) = (server.name, command(language, entry)?);
    let is_known = server.sound && entry.index >= moved.now.first_index;
    Some(match copy(server, entry) {
        Some(_) => say!(language, "{leader} has {write} in its log, so that write survives."),
        None if !is_known || server.log.iter().any(|it| it.asked == entry.asked) => return None,
        None => say!(language, "{leader} lacks {write}, which was never committed."),
    })
}

/// Names a write that lacked a majority before the move, and says whether it is committed now.
pub(super) fn resumed(
    language: Language,
    moved: &Moved<'_>,
    leader: &ServerView,
) -> Option<String> {
    let entry = copy(leader, open_write(minority_leader(moved.before)?)?)?;
    let write = command(language, entry)?;
    Some(match entry.committed {
        true => say!(language, "With a majority again, {write} is committed."),
        false => say!(language, "{write} is kept, but not yet committed."),
    })
}

/// Counts the entries that a follower lacked before the move, and has now.
pub(super) fn caught_up(
    language: Language,
    before: &LabView,
    server: &ServerView,
) -> Option<String> {
    let (node, had) = (server.name, before.servers.get(server.node.index())?.last_index);
    let count = server.last_index.min(before.last_index).saturating_sub(had);
    (count > 0).then(|| {
        plural!(
            language,
            count,
            "{node} catches up on {count} entry.",
            "{node} catches up on {count} entries.",
        )
    })
}
