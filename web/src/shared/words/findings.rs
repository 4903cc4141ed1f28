//! The titles of the findings on users' code. The core has their sentences.

use lockstep_core::labs::code::{Cause, Finding, Reason};

use crate::shared::words::{Language, tr};

impl Language {
    /// Names a finding in a few words, in lower case.
    #[must_use]
    pub fn finding_title(self, finding: &Finding) -> &'static str {
        match finding {
            Finding::Halted { halt, .. } => match halt.reason {
                Reason::Sandbox(
                    Cause::Thrown(_) | Cause::Trap | Cause::NoEngine | Cause::NoFile,
                ) => {
                    tr!(self, "the code stopped with an error")
                }
                _ => tr!(self, "the code reached a limit"),
            },
            Finding::TooManyEchoes { .. } | Finding::TooManyCalls { .. } => {
                tr!(self, "too many messages")
            }
            Finding::WrongToken { .. }
            | Finding::NotLinearizable { .. }
            | Finding::TotalTooHigh { .. }
            | Finding::NotProposed { .. } => tr!(self, "a wrong answer"),
            Finding::ReplyIgnored { .. } => tr!(self, "a reply that the client ignores"),
            Finding::NoReply { .. } | Finding::Unserved { .. } => {
                tr!(self, "a request without a reply")
            }
            Finding::AppliedTwice { .. } => {
                tr!(self, "a write applied twice")
            }
            Finding::TwoDecisions(_) => tr!(self, "two decisions"),
            Finding::NeverPosted { .. } => {
                tr!(self, "a value that nobody posted")
            }
            Finding::DeliveredTwice { .. } => {
                tr!(self, "a value delivered twice")
            }
            Finding::OutOfOrder { .. } => {
                tr!(self, "posts out of order")
            }
            Finding::OwnPostLate { .. } | Finding::NotDelivered { .. } => {
                tr!(self, "a value not delivered")
            }
            Finding::FieldMissing { .. } => {
                tr!(self, "a field is missing")
            }
            Finding::TwoLeaders { .. } => {
                tr!(self, "two leaders in one term")
            }
            Finding::MinorityLeader { .. } => {
                tr!(self, "a leader without a majority")
            }
            Finding::NoStableLeader(_) | Finding::NoLastingLeader { .. } => {
                tr!(self, "no stable leader")
            }
            Finding::LeaderLacksCommit { .. } => tr!(self, "a leader without a committed entry"),
            Finding::CommitBeyondLog { .. }
            | Finding::CommitTooEarly { .. }
            | Finding::CommitWithoutLeader { .. } => {
                tr!(self, "a commit that came too early")
            }
            Finding::TermBehindLog { .. } => {
                tr!(self, "a term behind the log")
            }
            Finding::CommitsDiffer { .. } => {
                tr!(self, "committed entries differ")
            }
            Finding::AppliedDiffer { .. } => tr!(self, "applied entries differ"),
            Finding::AppliedOutOfOrder { .. } => tr!(self, "an entry applied out of order"),
            Finding::CommitCanBeLost { .. } => {
                tr!(self, "a committed entry can be lost")
            }
            Finding::WriteNotCommitted { .. } => {
                tr!(self, "an answered write is not committed")
            }
            Finding::Behind { .. } => tr!(self, "a server stays behind"),
            Finding::Hangs { .. } => tr!(self, "a server hangs"),
            Finding::NotBegun { .. } => tr!(self, "the part is not begun"),
            Finding::Refuses { .. }
            | Finding::StartDisagrees { .. }
            | Finding::WrongIndex { .. } => {
                tr!(self, "a wrong result of Start")
            }
            Finding::WrongSnapshot { .. } | Finding::StaleSnapshot { .. } => {
                tr!(self, "a wrong snapshot")
            }
            Finding::LogNotCut { .. } => tr!(self, "a log that is never cut"),
            Finding::SentAgain { .. } => tr!(self, "an entry sent again"),
        }
    }
}

#[cfg(test)]
mod tests {
    use lockstep_core::lab::Names;
    use lockstep_core::labs::code::{Exchange, Flaw, Halt, Limit, Loss, Part, State, Wait};
    use lockstep_core::sim::node_set::NodeSet;
    use lockstep_core::sim::process::NodeId;

    use super::*;
    use crate::shared::words::assert_translated;

    fn halt_at(reason: Reason, line: Option<u32>) -> Halt {
        Halt { reason, line, file: None, callers: Vec::new(), hint: None }
    }

    #[test]
    fn a_stop_is_translated_but_its_error_is_not() {
        let thrown = Reason::Sandbox(Cause::Thrown("Error: leader".to_owned()));
        let halt = halt_at(thrown, Some(3));
        assert_eq!(halt.wording(Language::ENGLISH), "stopped with Error: leader (line 3)");
        assert_eq!(halt.wording(Language::indonesian()), "berhenti dengan Error: leader (baris 3)");
        let limits = [
            Limit::Work,
            Limit::TotalWork,
            Limit::Messages,
            Limit::Disk,
            Limit::Timers,
            Limit::Fields,
        ];
        let causes =
            [Cause::Fuel, Cause::Depth, Cause::Memory, Cause::Output, Cause::Trap, Cause::NoEngine];
        for reason in limits.map(Reason::Limit).into_iter().chain(causes.map(Reason::Sandbox)) {
            let halt = halt_at(reason, None);
            assert_translated(&halt.wording(Language::indonesian()), &halt.reason.predicate());
        }
    }

    /// Lists a finding for each sentence.
    fn samples() -> Vec<Finding> {
        let [node, origin, server, client] = [0, 1, 2, 3].map(NodeId);
        let (a, b) = (|| "a".into(), || "b".into());
        let asked = |answer, answered_us| Exchange {
            client,
            request: a(),
            answer,
            asked_us: 5_000,
            answered_us,
        };
        let wrong = || asked(Some(b()), Some(9_000));
        let mut all = vec![
            Finding::Halted { node, halt: halt_at(Limit::Disk.into(), Some(3)) },
            Finding::TooManyEchoes { sent: 9, allowed: 8, requests: 2, open: 1 },
            Finding::WrongToken { id: 1, token: a(), expected: b() },
            Finding::NoReply { id: 1, arrived_us: 5_000 },
            Finding::NotLinearizable { wrong: wrong(), others: Vec::new() },
            Finding::NotLinearizable {
                wrong: wrong(),
                others: vec![asked(None, Some(7_000)), asked(None, None)],
            },
            Finding::AppliedTwice { read: wrong(), write: a() },
            Finding::TotalTooHigh { wrong: wrong(), sum: 4 },
            Finding::NotProposed { client, value: a() },
            Finding::TwoDecisions([(node, a()), (server, b())]),
            Finding::NeverPosted { node, value: a() },
            Finding::DeliveredTwice { node, value: a() },
            Finding::OutOfOrder { node, value: a(), origin, earlier: b() },
            Finding::OwnPostLate { node, value: a() },
            Finding::TwoLeaders { term: 2, nodes: [node, server] },
            Finding::TermBehindLog { node, term: 1, entry_term: 2 },
            Finding::CommitBeyondLog { node, commit: 3, length: 2 },
            Finding::CommitsDiffer { index: 1, entries: [(node, a()), (server, b())] },
            Finding::CommitWithoutLeader { node, index: 2 },
            Finding::WriteNotCommitted { client, server, request: a() },
        ];
        all.push(Finding::LeaderLacksCommit { node, term: 3, index: 1, by: server, in_term: 2 });
        let flaws = [Flaw::Type(a()), Flaw::NoId, Flaw::WrongId(a())];
        all.extend(flaws.map(|flaw| Finding::ReplyIgnored { client, server, step: 1, flaw }));
        all.extend(["role", "log", "term"].map(|field| Finding::FieldMissing { node, field }));
        let wait = Wait { function: a(), file: Some("a"), line: 3, operation: b() };
        let (calls, shown) = (vec![(a(), 5_000)], (State::Follower, 2));
        all.extend([
            Finding::Hangs { node, calls, step: 1, now_us: 9_000, waits: vec![wait] },
            Finding::Refuses { node, term: 2 },
            Finding::StartDisagrees { node, term: 1, shown },
            Finding::WrongIndex { leader: node, command: a(), given: 2, node, applied: 1 },
            Finding::StaleSnapshot { node, index: 7, applied: 9 },
            Finding::LogNotCut { node, index: 105, bytes: 900 },
            Finding::SentAgain { node, to: server, command: a(), age_us: 5_000 },
            Finding::TooManyCalls { node, allowed: 70 },
        ]);
        all.extend(Part::ALL.map(|part| Finding::NotBegun { part, node }));
        let indexes = [(Some(7), Some(14)), (Some(7), None), (None, None)];
        all.extend(indexes.map(|(claimed, holds)| Finding::WrongSnapshot { node, claimed, holds }));
        for count in 0..4 {
            let nodes: NodeSet = (0..count).map(NodeId).collect();
            let roles: Vec<_> = nodes.iter().map(|node| (node, State::Follower, 2)).collect();
            let is_odd = count % 2 == 1;
            let loss = (count > 0).then_some(Loss { node, time_us: 5_000, is_restart: is_odd });
            all.extend([
                Finding::NoStableLeader(roles.clone()),
                Finding::NoLastingLeader {
                    span_us: 2_000_000,
                    limit_us: 7_000_000,
                    roles: roles.clone(),
                    absent: nodes,
                },
                Finding::Behind {
                    leader: node,
                    index: 3,
                    command: is_odd.then(a),
                    behind: vec![(server, count.into())],
                    absent: nodes,
                    limit_us: 5_000_000,
                },
                Finding::Unserved { client, down: nodes, roles, limit_us: 5_000_000 },
                Finding::AppliedDiffer { index: 1, entries: [(node, a()), (origin, a())] },
                Finding::AppliedOutOfOrder { node, index: 3, expected: 1 },
                Finding::NotDelivered { node, value: a(), origin, has_crashed: is_odd, by: nodes },
                Finding::MinorityLeader { node, term: 2, heard: nodes },
                Finding::CommitCanBeLost {
                    index: 1,
                    term: 2,
                    by: server,
                    in_term: 3,
                    node,
                    voters: nodes,
                    loss,
                },
            ]);
        }
        all
    }

    #[test]
    fn each_sentence_of_the_core_is_translated() {
        let names = Names { servers: 3, clients: 1, ..Names::default() };
        for finding in samples() {
            let english = finding.sentence(names);
            assert_eq!(finding.wording(Language::ENGLISH, names), english);
            assert_translated(&finding.wording(Language::indonesian(), names), &english);
        }
    }
}
