//! The answers to the moves of the PBFT lab.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::OperationView;
use lockstep_core::labs::pbft::picture::Board;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::reach::{most_reached, quorum_left, reached};
use crate::labs::declared::store;
use crate::labs::fault_words;
use crate::labs::pbft::situation::Situation;
use crate::labs::play::{Answer, Moved};
use crate::shared::words::{Language, plural, say};

pub(super) fn opening(language: Language, view: &LabView) -> Option<String> {
    (view.picture::<Board>()?.tolerated > 0).then(|| {
        say!(
            language,
            "The replicas must agree even if one lies. Write a value, then make one lie."
        )
    })
}

pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let situation = Situation::new(language, moved.now)?;
    let (now, board) = (moved.now, situation.board);
    let replicas = NodeSet::first(moved.session.names().servers);
    let has_quorum = most_reached(now, replicas) >= board.quorum;
    let is_led = reached(now, board.primary).len() >= board.quorum;
    let left = || quorum_left(language, moved, replicas, board.quorum);
    let Some((client, asked)) = store::begun(moved) else {
        let fault = fault_words::stated(language, moved)?;
        if let Some(answer) = fault_words::of_client(language, moved) {
            return Some(answer.after(fault));
        }
        // The backups may have been waiting for this very replica.
        let primary = |view: &LabView| view.picture::<Board>().map(|it| it.primary);
        if let Some(replaced) = replacement(situation, moved) {
            return Some(Answer::result(replaced).after(fault));
        } else if !is_led && moved.stays(|later| primary(later) != primary(now)) {
            return Some(moved.waiting(say!(language, "The view is changing.")).after(fault));
        }
        let missed = match reached(moved.before, board.primary).len() >= board.quorum {
            true => say!(language, "The backups have not noticed: PBFT has no heartbeats."),
            false => say!(language, "The backups have a quorum, but no primary that reaches it."),
        };
        return Some(
            if has_quorum && !is_led { Answer::result(missed) } else { left() }.after(fault),
        );
    };
    let reason = match asked.answer {
        Some(_) => why_accepted(situation, moved, client, asked).map(Answer::result),
        None if !has_quorum => Some(left()),
        None if !is_led => Some(Answer::result(say!(language, "The primary reaches no quorum."))),
        None => replacement(situation, moved).map(Answer::result),
    };
    // A reply that comes after the client's decision may be the lie.
    let is_replying = now.messages.iter().any(|it| it.id.to == client);
    Some(store::answer(language, moved, (client, asked), reason).once(!is_replying))
}

/// Tells whether the primary has been replaced, and whether the honest replicas disagree.
pub(super) fn facts(moved: &Moved<'_>) -> Vec<u64> {
    let [Some(before), Some(now)] = [moved.before, moved.now].map(LabView::picture::<Board>) else {
        return Vec::new();
    };
    [before.primary != now.primary, now.fork.is_some()].map(u64::from).into()
}

fn why_accepted(
    situation: Situation<'_>,
    moved: &Moved<'_>,
    node: NodeId,
    asked: &OperationView,
) -> Option<String> {
    let Situation { language, view, board, .. } = situation;
    let card = board.clients.iter().find(|card| card.node == node)?;
    let matching = card.replies.iter().filter(|reply| **reply == asked.answer).count();
    // A client that takes the first reply holds no vote.
    let count = if card.needed == 1 { 1 } else { matching };
    let differs = |node: NodeId| {
        let reply = &card.replies[node.index()];
        reply.is_some() && *reply != asked.answer
    };
    if let Some(replaced) = replacement(situation, moved) {
        return Some(replaced);
    }
    if let Some(liar) = view.liars.iter().find(|it| differs(it.node)).map(|it| it.name) {
        return Some(plural!(
            language,
            count,
            "{liar} lies about the result, but {count} reply came first.",
            "{liar} lies about the result, but {count} matching replies outvote it.",
        ));
    }
    let split = view.liars.iter().find(|it| it.sides.is_some() && board.fork.is_none());
    if let Some(liar) = split.map(|it| it.name) {
        return Some(say!(language, "{liar} lies, but the honest replicas keep one order."));
    }
    let (client, needed) = (asked.client, card.needed);
    Some(plural!(
        language,
        needed,
        "{client} has believed {needed} reply.",
        "{client} waited for {needed} matching replies, because any one could be a lie.",
    ))
}

/// Says that the primary has changed since the move, if it has.
fn replacement(situation: Situation<'_>, moved: &Moved<'_>) -> Option<String> {
    let primaries = [moved.before.picture::<Board>()?.primary, situation.board.primary];
    let [old, new] = primaries.map(|node| situation.replica(node));
    (old != new).then(|| {
        say!(
            situation.language,
            "The backups gave up waiting for {old}, and made {new} the primary."
        )
    })
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use crate::app::update::playground::assert_lesson;

    #[test]
    fn a_liar_is_outvoted_and_a_silent_primary_is_replaced() {
        assert_lesson(
            Lab::Pbft,
            &[
                ("write", "x=1 is written. c1 waited for 2 matching replies"),
                ("lie", "c1 reads x=1. n4 lies about the result, but 3 matching replies outvote"),
                ("lie", "n4 has stopped lying."),
                ("crash", "n1 is down. The backups have not noticed: PBFT has no heartbeats."),
                ("write", "x=2 is written. The backups gave up waiting for n1, and made n2"),
                ("partition", "n2 is cut off. A quorum needs 3 of 4, but only 2 can take part."),
                ("write", "c1 gets no answer, and gives up. A quorum needs 3 of 4"),
            ],
        );
    }
}
