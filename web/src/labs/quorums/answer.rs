//! The answers to the moves of the quorums lab.

use lockstep_core::lab::LabView;
use lockstep_core::lab::view::OutcomeView;
use lockstep_core::labs::quorums::picture::{Board, Cell, Row};
use lockstep_core::labs::quorums::protocol::Fallbacks;
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::labs::declared::reach::{listed, most_reached, quorum_left, reached};
use crate::labs::declared::store;
use crate::labs::fault_words;
use crate::labs::play::{Answer, Claim, Moved};
use crate::shared::words::{Language, say, sentences};

pub(super) fn opening(language: Language) -> String {
    say!(language, "Each replica keeps a copy of x, and none leads. Write x, and then read it.")
}

/// Returns `None` for an anomaly, which has a headline of its own.
pub(super) fn of(language: Language, moved: &Moved<'_>) -> Option<Answer> {
    let (now, board) = (moved.now, moved.now.picture::<Board>()?);
    let Some((client, asked)) = store::begun(moved) else {
        let fault = fault_words::stated(language, moved);
        let of_fault = fault.map(|fault| standing(language, moved, board).after(fault));
        return of_fault.or_else(|| store::overtaken(language, moved));
    };
    let reason = match (asked.outcome, board.rows.iter().rfind(|it| it.request.client == client)) {
        (OutcomeView::Pending, _) | (_, None) => None,
        (_, Some(row)) if row.anomaly.is_some() => return None,
        (OutcomeView::Ok, Some(row)) => Some(why_answered(language, now, board, row)),
        (OutcomeView::Unknown, Some(row)) => {
            let (server, (count, needed)) =
                (moved.session.names().name(row.coordinator), row.tally);
            (row.phase.is_some() && count < needed).then(|| {
                say!(language, "{server} needed a quorum of {needed}, and reached only {count}.")
            })
        }
    };
    Some(store::answer(language, moved, (client, asked), reason.map(Answer::result)))
}

fn why_answered(language: Language, view: &LabView, board: &Board, row: &Row) -> String {
    let has_write = |node: &NodeId| {
        matches!(row.cells[node.index()], Cell::Replied { has_last_write: true, .. })
    };
    let fresh: NodeSet = row.quorum.iter().filter(has_write).collect();
    let write = board.rows.iter().find(|it| Some(it.request) == board.last_write && !it.is_query);
    let shared = write.map_or(NodeSet::EMPTY, |write| write.quorum.intersection(fresh));
    let [quorum, overlap, stale] =
        [row.quorum, shared, row.quorum.minus(fresh)].map(|nodes| listed(language, view, nodes));
    if shared.is_empty() {
        let (count, all) = (row.quorum.len(), board.cluster.replicas.len());
        say!(language, "That took a quorum of {count} of the {all} copies: {quorum}.")
    } else if fresh == row.quorum {
        say!(language, "The read's quorum overlaps the write's at {overlap}.")
    } else {
        let is_repaired = row.quorum.iter().all(|it| board.columns[it.index()].has_last_write);
        let repair = is_repaired.then(|| say!(language, "Now it has reached {stale} too."));
        let reason =
            say!(language, "{stale} had missed the write, but the quorums overlap at {overlap}.");
        sentences([reason, repair.unwrap_or_default()])
    }
}

/// Names the replicas that take part without the last write, or else says whether a quorum is left.
fn standing(language: Language, moved: &Moved<'_>, board: &Board) -> Answer {
    let (view, cluster, settings) = (moved.now, board.cluster, board.settings);
    let has_write = |node: NodeId| board.columns[node.index()].has_last_write;
    let is_stale = |node: &NodeId| !has_write(*node) && reached(view, *node).iter().any(has_write);
    let stale: NodeSet = cluster.replicas.iter().filter(is_stale).collect();
    if !stale.is_empty() {
        let stale = listed(language, view, stale);
        return Answer::result(say!(
            language,
            "The last write is missing at {stale}. Will a read find it?"
        ));
    }
    let is_sloppy = settings.fallbacks == Fallbacks::Sloppy;
    let members = if is_sloppy { cluster.servers } else { cluster.replicas };
    let (reads, writes) = (settings.read_replies, settings.write_acks);
    let answer = quorum_left(language, moved, members, reads.max(writes));
    if reads == writes || !matches!(answer.claims[..], [Claim::Serves(_)]) {
        return answer;
    }
    let (count, all) = (most_reached(view, members), members.len());
    let text = say!(
        language,
        "At most {count} of {all} reach each other. A read needs {reads}, and a write {writes}."
    );
    Answer { text, ..answer }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Lab;

    use crate::app::update::playground::assert_lesson;

    #[test]
    fn a_read_at_a_stale_replica_finds_the_write_in_the_overlap() {
        assert_lesson(
            Lab::Quorums,
            &[
                ("write", "x=1 is written. That took a quorum of 2 of the 3 copies: n1 and n2."),
                ("read", "c1 reads x=1. The read's quorum overlaps the write's at n1."),
                ("crash", "n3 is down. The others can go on"),
                ("write", "x=2 is written."),
                ("crash", "n3 is back. The last write is missing at n3."),
                ("read", "c1 reads x=2. n3 had missed the write, but the quorums overlap at n1."),
                ("partition", "n3 is cut off."),
                ("read", "c1 gets no answer, and gives up. n3 needed a quorum of 2"),
            ],
        );
    }
}
