//! The checks that need only events. Each says so if the events have nothing for it to judge.

use std::collections::BTreeMap;

use super::Ordered;
use crate::raft::store::Text;
use crate::recording::summary::{
    Check, Failure, Fate, Finding, Leadership, Message, Period, Report, Verdict,
};
use crate::recording::trace::What;

/// Runs the checks of elections and logs.
pub(super) fn of_events(
    ordered: Ordered<'_>,
    leaders: &[Leadership],
    messages: &[Message],
) -> Vec<Report> {
    let verdicts = [
        (Check::ElectionSafety, election_safety(leaders)),
        (Check::OneVotePerTerm, one_vote_per_term(ordered, messages)),
        (Check::LogMatching, log_matching(ordered)),
    ];
    let data_loss = data_loss(ordered);
    let report = |(check, verdict)| match (&verdict, data_loss) {
        (Verdict::Fails(failure), Some((node, time_us))) if time_us <= failure.period.to_us => {
            Report { check, verdict: Verdict::DataLost(node) }
        }
        _ => Report { check, verdict },
    };
    verdicts.into_iter().map(report).collect()
}

/// Finds the first node that has started without its data after it had had a term.
fn data_loss(ordered: Ordered<'_>) -> Option<(usize, u64)> {
    let mut had_term = std::collections::BTreeSet::new();
    ordered.iter().find_map(|(_, time_us, event)| match event.what {
        What::State { term: Some(_), .. } => {
            had_term.insert(event.node);
            None
        }
        What::Started { is_empty: true } if had_term.contains(&event.node) => {
            Some((event.node, time_us))
        }
        _ => None,
    })
}

fn failure(first_us: u64, second_us: u64, finding: Finding) -> Verdict {
    Verdict::Fails(Failure { period: Period::new(first_us, second_us), finding })
}

const fn holds_if(has_evidence: bool) -> Verdict {
    if has_evidence { Verdict::Holds } else { Verdict::NoEvidence }
}

/// Checks that at most one leader is elected in a term (Raft, figure 3).
fn election_safety(leaders: &[Leadership]) -> Verdict {
    let mut elected = BTreeMap::new();
    for leader in leaders {
        let Some(term) = leader.term else { continue };
        let first: &Leadership = elected.entry(term).or_insert(leader);
        if first.node != leader.node {
            let finding = Finding::TwoLeaders { term, nodes: [first.node, leader.node] };
            return failure(first.period.from_us, leader.period.from_us, finding);
        }
    }
    holds_if(!elected.is_empty())
}

/// Checks that a node votes for at most one candidate in a term (Raft §5.2).
fn one_vote_per_term(ordered: Ordered<'_>, messages: &[Message]) -> Verdict {
    let mut votes = BTreeMap::new();
    let mut crashes = BTreeMap::<usize, Vec<usize>>::new();
    for (rank, _, event) in ordered.iter() {
        if matches!(&event.what, What::Started { .. })
            || matches!(&event.what, What::State { name, .. } if &**name == "down")
        {
            crashes.entry(event.node).or_default().push(rank);
        }
    }
    for message in messages.iter().filter(|message| &*message.kind == "vote_granted") {
        let Message {
            from: Some(voter),
            to: Some(candidate),
            term: Some(term),
            sent: Some(sent),
            fate,
            ..
        } = *message
        else {
            continue;
        };
        let life =
            crashes.get(&voter).map_or(0, |ranks| ranks.partition_point(|it| *it < sent.event));
        let vote = (candidate, sent.time_us, fate, life);
        let first = votes.entry((voter, term)).or_insert(vote);
        // A vote is logged before it is stored and sent, so a crash can take it back.
        if first.2 != Fate::Arrived && first.3 != life {
            *first = vote;
        } else if first.0 != candidate {
            let finding = Finding::TwoVotes { term, voter, candidates: [first.0, candidate] };
            return failure(first.1, sent.time_us, finding);
        } else if fate == Fate::Arrived {
            first.2 = fate;
        }
    }
    holds_if(!votes.is_empty())
}

/// An entry as the first node stored it.
struct Stored<'a> {
    node: usize,
    time_us: u64,
    content: &'a Text,
    previous_term: Option<u64>,
}

/// Checks that an index and a term determine an entry and the term before it. By induction, they
/// then determine the whole log up to it (Raft §5.3).
fn log_matching(ordered: Ordered<'_>) -> Verdict {
    let mut known = BTreeMap::<(u64, u64), Stored<'_>>::new();
    for (_, time_us, event) in ordered.iter() {
        let What::Stored(entries) = &event.what else { continue };
        let mut before: Option<(u64, u64)> = None;
        for (index, term, content) in entries {
            let previous_term =
                before.filter(|it| index.checked_sub(1) == Some(it.0)).map(|it| it.1);
            let stored = Stored { node: event.node, time_us, content, previous_term };
            let first = known.entry((*index, *term)).or_insert(stored);
            first.previous_term = first.previous_term.or(previous_term);
            if first.content != content
                || previous_term.is_some_and(|it| Some(it) != first.previous_term)
            {
                let finding = Finding::LogsDiffer {
                    index: *index,
                    term: *term,
                    nodes: [first.node, event.node],
                };
                return failure(first.time_us, time_us, finding);
            }
            before = Some((*index, *term));
        }
    }
    holds_if(!known.is_empty())
}
