//! The checks that need only events. Each says so if the events have nothing for it to judge.
//!
//! A check reads only what lines state, and no inference. It fails on two lines that contradict
//! each other, unless terms may have begun again between them.

use std::collections::BTreeMap;

use lockstep_histories::store::Text;

use super::Ordered;
use super::epochs::Epochs;
use super::leaders::stated_leader;
use crate::summary::{
    Check, Failure, Fate, Finding, Lane, Message, Period, Quote, Report, Verdict,
};
use crate::trace::EventKind;

/// Runs the checks of elections and logs. Also returns the lines on which they fail.
pub(super) fn of_events(
    ordered: Ordered<'_>,
    epochs: &Epochs,
    messages: &[Message],
    lanes: &[Lane],
) -> (Vec<Report>, Vec<(Check, Quote)>) {
    let judge = || Judge { epochs, has_evidence: false, excused: None, conflict: None };
    let judges = [
        (Check::ElectionSafety, election_safety(ordered, judge())),
        (Check::OneVotePerTerm, one_vote_per_term(ordered, messages, judge())),
        (Check::LogMatching, log_matching(ordered, judge())),
    ];
    let data_loss = data_loss(ordered);
    let lost_before = |rank| data_loss.filter(|it| it.1 <= ordered.time_us(rank)).map(|it| it.0);
    let mut evidence = Vec::new();
    let report = |(check, judge): (Check, Judge<'_>)| {
        let verdict = match (judge.conflict, judge.excused) {
            (Some((ranks, finding)), _) => lost_before(ranks[1]).map_or_else(
                || {
                    evidence.extend(ranks.map(|rank| (check, ordered.quote(rank, lanes))));
                    let period = Period::new(ordered.time_us(ranks[0]), ordered.time_us(ranks[1]));
                    Verdict::Fails(Failure { period, finding })
                },
                Verdict::DataLost,
            ),
            (None, Some((node, rank))) => {
                lost_before(rank).map_or(Verdict::Rewound(node), Verdict::DataLost)
            }
            (None, None) if judge.has_evidence => Verdict::Holds,
            (None, None) => Verdict::NoEvidence,
        };
        Report { check, verdict }
    };
    let reports = judges.into_iter().map(report).collect();
    (reports, evidence)
}

/// The findings of one check.
struct Judge<'a> {
    epochs: &'a Epochs,
    has_evidence: bool,
    /// The node whose lower term excuses a conflict, and the rank of that conflict's second line.
    excused: Option<(usize, usize)>,
    /// The first conflict that nothing excuses, with the ranks of its lines.
    conflict: Option<([usize; 2], Finding)>,
}

impl Judge<'_> {
    /// Compares a line with the first one about the same term; `finding` is their conflict, if they
    /// have one. Returns whether the line takes the first one's place, in a new epoch.
    fn compare(&mut self, ranks: [usize; 2], finding: Option<Finding>) -> bool {
        self.has_evidence = true;
        let rewound = self.epochs.rewound_between(ranks[0], ranks[1]);
        match (finding, rewound) {
            (Some(_), Some(node)) => self.excused = self.excused.or(Some((node, ranks[1]))),
            (Some(finding), None) if self.conflict.is_none() => {
                self.conflict = Some((ranks, finding));
            }
            _ => {}
        }
        rewound.is_some()
    }
}

/// Finds the first node that has started without its data after it had had a term.
fn data_loss(ordered: Ordered<'_>) -> Option<(usize, u64)> {
    let mut had_term = std::collections::BTreeSet::new();
    ordered.iter().find_map(|(_, time_us, event)| match event.what {
        EventKind::State { term: Some(_), .. } => {
            had_term.insert(event.node);
            None
        }
        EventKind::Started { is_empty: true } if had_term.contains(&event.node) => {
            Some((event.node, time_us))
        }
        _ => None,
    })
}

/// Checks that at most one leader is elected in a term (Raft, figure 3).
fn election_safety<'a>(ordered: Ordered<'_>, mut judge: Judge<'a>) -> Judge<'a> {
    let mut elected = BTreeMap::new();
    for (rank, _, event) in ordered.iter() {
        let Some((leader, term)) = stated_leader(event) else { continue };
        let first = elected.entry(term).or_insert((leader, rank));
        let finding =
            (first.0 != leader).then_some(Finding::TwoLeaders { term, nodes: [first.0, leader] });
        if judge.compare([first.1, rank], finding) {
            *first = (leader, rank);
        }
    }
    judge
}

/// Checks that a node votes for at most one candidate in a term (Raft §5.2).
fn one_vote_per_term<'a>(
    ordered: Ordered<'_>,
    messages: &[Message],
    mut judge: Judge<'a>,
) -> Judge<'a> {
    let mut votes = BTreeMap::new();
    let mut crashes = BTreeMap::<usize, Vec<usize>>::new();
    for (rank, _, event) in ordered.iter() {
        if matches!(&event.what, EventKind::Started { .. })
            || matches!(&event.what, EventKind::State { name, .. } if &**name == "down")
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
        let vote = (candidate, sent.event, fate, life);
        let first = votes.entry((voter, term)).or_insert(vote);
        let finding = Finding::TwoVotes { term, voter, candidates: [first.0, candidate] };
        // A vote is logged before it is stored and sent, so a crash can take it back.
        let is_taken_back = first.2 != Fate::Arrived && first.3 != life;
        let finding = (first.0 != candidate && !is_taken_back).then_some(finding);
        if judge.compare([first.1, sent.event], finding) || is_taken_back {
            *first = vote;
        } else if fate == Fate::Arrived {
            first.2 = fate;
        }
    }
    judge
}

/// An entry as the first node stored it.
#[derive(Clone, Copy)]
struct Stored<'a> {
    node: usize,
    rank: usize,
    content: &'a Text,
    previous_term: Option<u64>,
}

/// Checks that an index and a term determine an entry and the term before it. By induction, they
/// then determine the whole log up to it (Raft §5.3).
fn log_matching<'a>(ordered: Ordered<'_>, mut judge: Judge<'a>) -> Judge<'a> {
    let mut known = BTreeMap::<(u64, u64), Stored<'_>>::new();
    for (rank, _, event) in ordered.iter() {
        let EventKind::Stored(entries) = &event.what else { continue };
        let mut before: Option<(u64, u64)> = None;
        for &(index, term, ref content) in entries {
            let previous_term =
                before.filter(|it| index.checked_sub(1) == Some(it.0)).map(|it| it.1);
            let stored = Stored { node: event.node, rank, content, previous_term };
            let first = known.entry((index, term)).or_insert(stored);
            first.previous_term = first.previous_term.or(previous_term);
            let differs = first.content != content
                || previous_term.is_some_and(|it| Some(it) != first.previous_term);
            let finding = Finding::LogsDiffer { index, term, nodes: [first.node, event.node] };
            if judge.compare([first.rank, rank], differs.then_some(finding)) {
                *first = stored;
            }
            before = Some((index, term));
        }
    }
    judge
}
