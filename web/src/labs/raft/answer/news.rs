//! The trace events that matter more than the move: refused votes, snapshots, and changes of
//! members.

use lockstep_core::lab::TraceEvent;
use lockstep_core::lab::view::ServerView;
use lockstep_core::raft::note::VoteRefusal;
use lockstep_core::sim::process::NodeId;

use crate::labs::play::{Answer, Moved};
use crate::labs::raft::reach::majority_leader;
use crate::shared::words::{Language, say, sentences};

/// Tells of a candidate other than the `winner` that was refused for its log (Raft §5.4.1).
pub(super) fn stale_candidate(
    language: Language,
    moved: &Moved<'_>,
    winner: NodeId,
) -> Option<Answer> {
    let names = moved.session.names();
    moved.find(|event, note| match *note {
        TraceEvent::RefusedVote { candidate: id, reason: VoteRefusal::StaleLog }
            if id != winner =>
        {
            let (voter, candidate) = (names.name(event.node), names.name(id));
            let text =
                say!(language, "{voter} refuses to vote for {candidate}, whose log is behind.");
            Some(moved.telling(text, event, &[id]))
        }
        _ => None,
    })
}

/// Tells why a pre-vote that a server has asked for was refused (dissertation §9.6).
pub(super) fn refused_pre_vote(
    language: Language,
    moved: &Moved<'_>,
    id: NodeId,
) -> Option<Answer> {
    let names = moved.session.names();
    moved.find(|event, note| {
        let TraceEvent::RefusedPreVote { candidate, reason } = *note else { return None };
        let (voter, node) = (names.name(event.node), names.name(id));
        let text = match reason {
            _ if candidate != id => return None,
            VoteRefusal::HearsLeader(Some(leader)) if leader != event.node => {
                say!(language, "{voter} refuses {node}'s pre-vote, because it hears a leader.")
            }
            VoteRefusal::StaleLog => {
                say!(language, "{voter} refuses {node}'s pre-vote, because that log is behind.")
            }
            _ => return None,
        };
        Some(moved.telling(text, event, &[id]))
    })
}

/// Tells that a follower has installed a snapshot (Raft §7).
pub(super) fn snapshot(
    language: Language,
    moved: &Moved<'_>,
    server: &ServerView,
) -> Option<Answer> {
    moved.find(|event, note| match *note {
        TraceEvent::SnapshotInstalled { index, .. } if event.node == server.node => {
            let node = server.name;
            let text =
                say!(language, "{node} catches up by a snapshot, which ends at entry {index}.");
            Some(moved.telling(text, event, &[]))
        }
        _ => None,
    })
}

/// Says how a change of members has ended. `asked` words the move.
pub(super) fn change_of_members(language: Language, moved: &Moved<'_>, asked: String) -> Answer {
    let names = moved.session.names();
    let failure = moved.find(|event, note| {
        let has_failed =
            matches!(note, TraceEvent::FellBehind { .. } | TraceEvent::ChangeDropped { .. });
        Some(moved.telling(has_failed.then(|| language.event(names, event))??, event, &[]))
    });
    let success = || {
        let leader = majority_leader(moved.now).filter(|it| it.members.outgoing.is_empty())?;
        let was = &moved.before.servers[leader.node.index()].members;
        let is_settled = leader.members != *was && leader.commit_index == leader.last_index;
        let (voters, all) = (language.list(&leader.members.voters), leader.members.voters.len());
        let needed = all / 2 + 1;
        let majority = say!(language, "A majority is now {needed} of {all}.");
        moved.find(|event, note| {
            (is_settled && matches!(note, TraceEvent::ChangeCommitted { .. })).then(|| {
                let leader = names.name(event.node);
                let text = say!(language, "{leader} commits the change. The voters are {voters}.");
                moved.telling(sentences([&text, &majority]), event, &[])
            })
        })
    };
    failure.or_else(success).unwrap_or_else(|| moved.waiting(asked))
}
