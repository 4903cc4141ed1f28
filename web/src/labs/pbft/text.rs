//! The picture as text: a line for each replica, with the votes that it has from each author.

use lockstep_core::lab::{Lab, Session};
use lockstep_core::labs::pbft::picture::{ClientCard, ReplicaCard, ReplicaState, Tag};

use crate::labs::declared::state;
use crate::labs::pbft::client::groups;
use crate::labs::pbft::request::name;
use crate::labs::pbft::situation::{Situation, executed};
use crate::shared::words::{say, tr, words};

pub(super) fn lines(situation: Situation<'_>, session: &Session) -> Vec<String> {
    let Situation { language, board, .. } = situation;
    let rule = [situation.subject(), situation.quorum(), situation.tolerance()];
    let mut lines = vec![language.clauses(rule), situation.fork().unwrap_or_default()];
    lines.extend(board.replicas.iter().map(|card| replica(situation, session, card)));
    lines.extend(board.clients.iter().filter_map(|card| replies(situation, card)));
    lines
}

/// Describes a replica, or what each copy of a split one proposes.
fn replica(situation: Situation<'_>, session: &Session, card: &ReplicaCard) -> String {
    let (language, node) =
        (situation.language, &situation.view.declared_nodes()[card.node.index()]);
    let mut parts = vec![state(language, Lab::Pbft, node).1.to_owned()];
    if let Some(twin) = &card.twin {
        let told = |(copy, letter): (&ReplicaState, char)| {
            let told = name(language, situation.round(copy)?.told.as_ref()?);
            Some(language.with_label(&format!("{}{letter}", node.name), &told))
        };
        parts.extend([(&card.own, 'a'), (twin, 'b')].into_iter().filter_map(told));
    } else {
        if let Some(round) = situation.round(&card.own) {
            parts.push(votes(situation, "prepare", &round.prepares));
            parts.push(votes(situation, "commit", &round.commits));
        }
        parts.push(situation.outcome(card).1);
        let timer = situation.view_timer(session, card);
        parts.extend(timer.map(|left| language.with_label(tr!(language, "view timer"), &left)));
        let log = card.own.rounds.iter().filter_map(|round| {
            Some(format!("{} {}", round.number, name(language, executed(round)?)))
        });
        let log = Some(language.enumerated(log)).filter(|log| !log.is_empty());
        parts.extend(log.map(|log| language.with_label(tr!(language, "log"), &log)));
    }
    language.with_label(&node.name, &language.with_semicolons(parts))
}

/// Describes the seats of one phase, the empty ones too.
fn votes(situation: Situation<'_>, phase: &'static str, seats: &[Option<Tag>]) -> String {
    let language = situation.language;
    let seat = |(card, seat): (&ReplicaCard, &Option<Tag>)| {
        let author = situation.replica(card.node);
        match seat.as_ref().map(|tag| name(language, tag)) {
            Some(request) => say!(language, "{request} from {author}"),
            None => say!(language, "none from {author}"),
        }
    };
    let seats = Vec::from_iter(situation.board.replicas.iter().zip(seats).map(seat));
    language.with_facts(&words(Lab::Pbft).term(language, phase), &seats)
}

/// Lists the replies to a client's request.
fn replies(situation: Situation<'_>, card: &ClientCard) -> Option<String> {
    let (language, ClientCard { matching, needed, .. }) = (situation.language, card);
    let author = situation.view.clients.iter().find(|it| it.node == card.node)?.name;
    let request = name(language, card.request.as_ref()?);
    let mut facts = vec![say!(language, "matching replies: {matching}/{needed}")];
    facts.extend(groups(situation, card).into_iter().map(|(_, label)| label));
    Some(language.with_facts(&say!(language, "{request} from {author}"), &facts))
}
