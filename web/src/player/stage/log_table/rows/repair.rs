//! The facts of log repair (Raft §5.3) that the last move has brought about.

use lockstep_core::lab::view::{RoleView, ServerView};
use lockstep_core::lab::{EventKind, LabView, TraceEvent};
use lockstep_core::raft::message::{AppendResult, Message};
use lockstep_core::raft::note::VoteRefusal;
use lockstep_core::sim::process::NodeId;

use crate::shared::run::Run;

/// A follower's consistency check of the entry that precedes a leader's new entries, or its
/// comparison of a candidate's last entry with its own (§5.4.1).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Comparison {
    pub(super) sender: NodeId,
    pub(super) follower: NodeId,
    /// The index of the sender's entry.
    pub(super) index: u64,
    /// The index of the follower's entry.
    pub(super) own_index: u64,
    pub(super) is_match: bool,
}

/// The entries that the last move has compared and stored.
#[derive(Debug, Default)]
pub(super) struct Repair {
    /// The latest comparison of each follower.
    pub(super) comparisons: Vec<Comparison>,
    /// The entries that were appended, each with its server.
    pub(super) stored: Vec<(NodeId, u64)>,
    /// The index that the last message was about, which the table keeps in view.
    pub(super) focus: Option<u64>,
}

impl Repair {
    /// Reads the events of the last move.
    pub(super) fn of(run: &Run) -> Self {
        let (mut repair, view) = (Self::default(), &run.scene.view);
        for event in &*run.last_events() {
            let (node, server) = (event.node, view.servers.get(event.node.index()));
            match &event.what {
                EventKind::Delivered {
                    id,
                    message: Message::AppendEntries { term, previous_index, previous_term, .. },
                    ..
                } => {
                    // A message of an older term is refused unread, and index 0 has no entry.
                    let is_read = server.is_some_and(|it| it.current_term == *term);
                    if !is_read || *previous_index == 0 {
                        continue;
                    }
                    repair.comparisons.retain(|other| other.follower != node);
                    let (sender, index) = (id.from, *previous_index);
                    // A planted bug may accept what does not match, so the log decides.
                    let is_match = server.is_some_and(|it| may_hold(it, index, *previous_term));
                    repair.comparisons.push(Comparison {
                        sender,
                        follower: node,
                        index,
                        own_index: index,
                        is_match,
                    });
                    repair.focus = Some(index);
                }
                EventKind::Delivered {
                    id,
                    message: Message::Appended { result: AppendResult::Conflict { .. }, .. },
                    ..
                } => {
                    let follower = run.session.names().name(id.from);
                    let peer = server.and_then(|it| it.peers.iter().find(|it| it.name == follower));
                    repair.focus = peer.map(|peer| peer.next_index).or(repair.focus);
                }
                EventKind::Noted(TraceEvent::RefusedEntries { .. }) => {
                    let last = repair.comparisons.last_mut().filter(|it| it.follower == node);
                    last.into_iter().for_each(|comparison| comparison.is_match = false);
                }
                EventKind::Noted(TraceEvent::RefusedVote {
                    candidate,
                    reason: VoteRefusal::StaleLog,
                }) => {
                    // An empty log is marked at its first place.
                    let last = |node: NodeId| view.servers[node.index()].last_index.max(1);
                    repair.comparisons.push(Comparison {
                        sender: *candidate,
                        follower: node,
                        index: last(*candidate),
                        own_index: last(node),
                        is_match: false,
                    });
                }
                EventKind::Noted(TraceEvent::Stored { index } | TraceEvent::Proposed { index }) => {
                    repair.stored.push((node, *index));
                }
                _ => {}
            }
        }
        repair
    }
}

/// Tells whether a log may have this entry. The view omits the terms of old entries.
fn may_hold(server: &ServerView, index: u64, term: u64) -> bool {
    let differs = server.log.iter().any(|entry| entry.index == index && entry.term != term);
    index <= server.last_index && !differs
}

/// Returns the running leader of the highest term.
pub(super) fn leader(view: &LabView) -> Option<&ServerView> {
    let leaders = view.servers.iter().filter(|it| it.up && it.role == RoleView::Leader);
    leaders.max_by_key(|leader| leader.current_term)
}
