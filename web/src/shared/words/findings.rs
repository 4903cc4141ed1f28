//! The findings of the checks on users' code. The English repeats the core's sentences.

use lockstep_core::lab::{Names, NodeName};
use lockstep_core::labs::code::{Cause, Exchange, Finding, Halt, Limit, Loss, Reason, State};
use lockstep_core::sim::node_set::NodeSet;
use lockstep_core::sim::process::NodeId;

use crate::shared::words::{Language, Text, say, sentences, text, tr};

/// The predicate of each reason for a stop, except a thrown error. Its subject is a server.
const REASONS: [(Reason, Text); 12] = [
    (Reason::Sandbox(Cause::Fuel), text!("did not finish one event within its limit on work")),
    (Reason::Sandbox(Cause::Depth), text!("nested its calls or values too deeply")),
    (Reason::Sandbox(Cause::Memory), text!("used up its 16 MB of memory")),
    (Reason::Sandbox(Cause::Output), text!("sent, saved and printed over 256 KB in one event")),
    (Reason::Sandbox(Cause::Trap), text!("broke the JavaScript engine or the node API")),
    (Reason::Sandbox(Cause::NoEngine), text!("could not start: the JavaScript engine is missing")),
    (Reason::Limit(Limit::Work), text!("kept computing for too many events in a row")),
    (Reason::Limit(Limit::TotalWork), text!("used up the work that a node has for one run")),
    (Reason::Limit(Limit::Messages), text!("kept sending over 1,000 messages or 1 MB a second")),
    (Reason::Limit(Limit::Disk), text!("saved more than the 1 MB that its disk holds")),
    (Reason::Limit(Limit::Timers), text!("had more than 1,000 timers running")),
    (Reason::Limit(Limit::Fields), text!("showed more than 32 fields or 100,000 log entries")),
];

impl Language {
    /// Says what a check has found. The user's own names and values stay as they are.
    #[must_use]
    pub fn finding(self, finding: &Finding, names: Names) -> String {
        let name = |node: &NodeId| names.name(*node);
        match finding {
            Finding::Halted { node, halt } => {
                let (node, stopped) = (name(node), self.halt(halt));
                // Translators: {stopped} is a predicate, such as "used up its 16 MB of memory".
                say!(self, "{node} {stopped}.")
            }
            Finding::TooManyEchoes { sent, allowed, requests, open } => say!(
                self,
                "n1 sent {sent} messages to n2, where the budget allowed {allowed}. Requests so \
                 far: {requests}; still without a reply: {open}.",
            ),
            Finding::WrongToken { id, token, expected } => say!(
                self,
                "n1 answered request {id} with the token {token}, but n2's token for its text is \
                 \"{expected}\".",
            ),
            Finding::NoReply { id, arrived_us } => {
                let ms = arrived_us / 1_000;
                say!(
                    self,
                    "n1 got request {id} at {ms} ms, and had sent no reply 5 s after the last \
                     fault.",
                )
            }
            Finding::FieldMissing { node, field } => {
                let node = name(node);
                let kind = match *field {
                    "role" => tr!(self, "\"follower\", \"candidate\" or \"leader\""),
                    "log" => tr!(self, "an array whose entries each have a term of 1 or more"),
                    _ => tr!(self, "a whole number from 0"),
                };
                // Translators: {kind} is a noun phrase, such as "a whole number from 0".
                say!(self, "{node} does not show the field {field} as {kind}.")
            }
            _ => Writer { language: self, names }.answer(finding),
        }
    }

    /// Names a finding in a few words, in lower case.
    #[must_use]
    pub fn finding_title(self, finding: &Finding) -> &'static str {
        match finding {
            Finding::Halted { halt, .. } => match halt.reason {
                Reason::Sandbox(Cause::Thrown(_) | Cause::Trap | Cause::NoEngine) => {
                    tr!(self, "the code stopped with an error")
                }
                _ => tr!(self, "the code reached a limit"),
            },
            Finding::TooManyEchoes { .. } => {
                tr!(self, "too many messages")
            }
            Finding::WrongToken { .. }
            | Finding::NotLinearizable { .. }
            | Finding::TotalTooHigh { .. }
            | Finding::NotProposed { .. } => tr!(self, "a wrong answer"),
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
            Finding::NoStableLeader(_) => {
                tr!(self, "no stable leader")
            }
            Finding::CommitBeyondLog { .. } | Finding::CommitWithoutLeader { .. } => {
                tr!(self, "a commit that came too early")
            }
            Finding::TermBehindLog { .. } => {
                tr!(self, "a term behind the log")
            }
            Finding::CommitsDiffer { .. } => {
                tr!(self, "committed entries differ")
            }
            Finding::CommitCanBeLost { .. } => {
                tr!(self, "a committed entry can be lost")
            }
            Finding::WriteNotCommitted { .. } => {
                tr!(self, "an answered write is not committed")
            }
        }
    }

    /// Says how a server's code has stopped, as the rest of a sentence that begins with its name.
    #[must_use]
    pub fn halt(self, halt: &Halt) -> String {
        self.stop(&halt.reason.predicate(), halt.line.map(u64::from))
    }

    /// Does the same for the English predicate of a reason, which is all that a trace event has.
    pub(crate) fn stop(self, predicate: &str, line: Option<u64>) -> String {
        let thrown = Reason::Sandbox(Cause::Thrown(String::new())).predicate();
        let stopped = if let Some(error) = predicate.strip_prefix(&thrown) {
            // Translators: This follows a server's name. {error} is a JavaScript error message.
            say!(self, "stopped with {error}")
        } else {
            let known = REASONS.into_iter().find(|(reason, _)| reason.predicate() == predicate);
            known.map_or(predicate, |(_, text)| self.translate(text)).to_owned()
        };
        match line {
            Some(line) => say!(self, "{stopped} (line {line})"),
            None => stopped,
        }
    }
}

/// A writer of the findings' sentences. Each method passes on the findings that are not its own.
#[derive(Clone, Copy)]
struct Writer {
    language: Language,
    names: Names,
}

impl Writer {
    /// Describes a wrong answer.
    fn answer(self, finding: &Finding) -> String {
        let language = self.language;
        match finding {
            Finding::NotLinearizable { wrong, others } if others.is_empty() => {
                let wrong = self.clause(wrong);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, which no order of the requests explains.")
            }
            Finding::NotLinearizable { wrong, others } => {
                let others: Vec<_> = others.iter().map(|other| self.clause(other)).collect();
                let (wrong, others) = (self.clause(wrong), language.listed_clauses(&others));
                // Translators: {wrong} is a clause about a request, and {others} a list of them.
                say!(
                    language,
                    "{wrong}. No order of the requests explains that, given that {others}.",
                )
            }
            Finding::TotalTooHigh { wrong, sum } => {
                let wrong = self.clause(wrong);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, but all requests so far add up to only {sum}.")
            }
            Finding::AppliedTwice { read, write } => {
                let wrong = self.clause(read);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, but \"{write}\" was written only once.")
            }
            Finding::NotProposed { client, value } => {
                let client = self.name(*client);
                say!(language, "{client} was told the decision {value}, which nobody had proposed.")
            }
            Finding::TwoDecisions([(first, one), (second, other)]) => {
                let (first, second) = (self.name(*first), self.name(*second));
                // Translators: {first} and {second} are servers. {one} and {other} are values.
                say!(
                    language,
                    "{first} answered that {one} was decided, and later {second} answered {other}.",
                )
            }
            _ => self.delivery(finding),
        }
    }

    /// Describes a broadcast that went wrong.
    fn delivery(self, finding: &Finding) -> String {
        let language = self.language;
        match finding {
            Finding::NeverPosted { node, value } => {
                let node = self.name(*node);
                say!(language, "{node} delivered {value}, which nobody had posted.")
            }
            Finding::DeliveredTwice { node, value } => {
                let node = self.name(*node);
                say!(language, "{node} delivered {value} a second time.")
            }
            Finding::OutOfOrder { node, value, origin, earlier } => {
                let (node, origin) = (self.name(*node), self.name(*origin));
                say!(
                    language,
                    "{node} delivered {value} before {earlier}, but {origin} already had \
                     {earlier} when {value} was posted there.",
                )
            }
            Finding::OwnPostLate { node, value } => {
                let node = self.name(*node);
                say!(language, "{node} had not delivered its own post {value} after 100 ms.")
            }
            Finding::NotDelivered { node, value, origin, has_crashed, by } => {
                let (node, origin, others) = (self.name(*node), self.name(*origin), self.list(*by));
                let posted = if *has_crashed {
                    say!(language, "{value} was posted at {origin}, which then crashed.")
                } else {
                    say!(language, "{value} was posted at {origin}.")
                };
                let missed = if by.is_empty() {
                    say!(language, "{node} had not delivered it 5 s after the last fault.")
                } else {
                    say!(
                        language,
                        "{node} had not delivered it 5 s after the last fault, unlike {others}.",
                    )
                };
                sentences([posted, missed])
            }
            _ => self.leadership(finding),
        }
    }

    /// Describes a wrong or a missing leader.
    fn leadership(self, finding: &Finding) -> String {
        let language = self.language;
        match finding {
            Finding::Unserved { client, down, roles } => {
                let (client, servers) = (self.name(*client), self.list(*down));
                let unserved = if down.is_empty() {
                    say!(
                        language,
                        "{client} got no reply for 5 s, with no faults and all servers up.",
                    )
                } else {
                    say!(
                        language,
                        "{client} got no reply for 5 s, with no faults and only {servers} down.",
                    )
                };
                sentences([unserved, self.roles(roles)])
            }
            Finding::TwoLeaders { term, nodes: [first, second] } => {
                let (first, second) = (self.name(*first), self.name(*second));
                say!(
                    language,
                    "{second} became leader in term {term}, in which {first} had already been \
                     leader.",
                )
            }
            Finding::MinorityLeader { node, term, heard } if heard.is_empty() => {
                let node = self.name(*node);
                say!(
                    language,
                    "{node} became leader in term {term}, in which it had heard from nobody: no \
                     majority.",
                )
            }
            Finding::MinorityLeader { node, term, heard } => {
                let (node, others) = (self.name(*node), self.list(*heard));
                say!(
                    language,
                    "{node} became leader in term {term}, in which it had heard from only \
                     {others}: no majority.",
                )
            }
            Finding::NoStableLeader(roles) => {
                let unstable = say!(
                    language,
                    "For 5 s without faults, no leader lasted a second with all running servers \
                     in its term.",
                );
                sentences([unstable, self.roles(roles)])
            }
            _ => self.log(finding),
        }
    }

    /// Describes an unsafe log or commit.
    fn log(self, finding: &Finding) -> String {
        let language = self.language;
        match finding {
            Finding::TermBehindLog { node, term, entry_term } => {
                let node = self.name(*node);
                say!(
                    language,
                    "{node} is in term {term}, but its log already holds an entry of term \
                     {entry_term}.",
                )
            }
            Finding::CommitBeyondLog { node, commit, length } => {
                let node = self.name(*node);
                say!(
                    language,
                    "{node} shows entry {commit} as committed, but its log has length {length}.",
                )
            }
            Finding::CommitsDiffer { index, entries: [(first, one), (second, other)] } => {
                let (first, second) = (self.name(*first), self.name(*second));
                // Translators: {first} and {second} are servers. {one} and {other} are entries.
                say!(
                    language,
                    "{first} committed {one} at index {index}, and later {second} committed \
                     {other} there.",
                )
            }
            Finding::CommitWithoutLeader { node, index } => {
                let node = self.name(*node);
                say!(
                    language,
                    "{node} is not the leader, but committed entry {index} before any leader had.",
                )
            }
            Finding::CommitCanBeLost { index, term, by, in_term, node, voters, loss } => {
                let (by, node, voters) = (self.name(*by), self.name(*node), self.list(*voters));
                let committed = say!(
                    language,
                    "In term {in_term}, {by} committed entry {index} of term {term}.",
                );
                let lacks =
                    say!(language, "Now {node} lacks it, and could be elected by {voters}.");
                sentences([committed, loss.map(|loss| self.loss(loss)).unwrap_or_default(), lacks])
            }
            Finding::WriteNotCommitted { client, server, request } => {
                let (client, server) = (self.name(*client), self.name(*server));
                say!(
                    language,
                    "{server} answered {client}'s {request}, but no committed entry of any \
                     server's log holds that value.",
                )
            }
            _ => String::new(),
        }
    }

    /// Says how a server has lost an entry.
    fn loss(self, Loss { node, time_us, is_restart }: Loss) -> String {
        let (language, node, ms) = (self.language, self.name(node), time_us / 1_000);
        if is_restart {
            say!(language, "{node} restarted without it at {ms} ms.")
        } else {
            say!(language, "{node} removed it at {ms} ms.")
        }
    }

    /// Describes a request and its answer in a clause.
    fn clause(self, exchange: &Exchange) -> String {
        let (language, client) = (self.language, self.name(exchange.client));
        let (request, from) = (&exchange.request, exchange.asked_us / 1_000);
        match (&exchange.answer, exchange.answered_us.map(|time_us| time_us / 1_000)) {
            (Some(answer), Some(to)) => {
                say!(language, "{client}'s {request} ({from}–{to} ms) returned {answer}")
            }
            (None, Some(to)) => say!(language, "{client}'s {request} ({from}–{to} ms) was done"),
            (_, None) => say!(language, "{client}'s {request} (from {from} ms) had no reply"),
        }
    }

    /// Says which roles and terms the servers show. The text is empty if they show none.
    fn roles(self, roles: &[(NodeId, State, u64)]) -> String {
        let language = self.language;
        let clause = |(node, role, term): &(NodeId, State, u64)| {
            let (node, role) = (self.name(*node), language.role_named(role.name()));
            say!(language, "{node} is {role} in term {term}")
        };
        match roles.iter().map(clause).collect::<Vec<_>>().as_slice() {
            [] => String::new(),
            // Translators: {clause} is "n1 is leader in term 2".
            [clause] => say!(language, "Now {clause}."),
            [others @ .., last] => {
                let others = language.clauses(others);
                // Translators: {others} and {last} are clauses such as "n1 is leader in term 2".
                say!(language, "Now {others} and {last}.")
            }
        }
    }

    const fn name(self, node: NodeId) -> NodeName {
        self.names.name(node)
    }

    fn list(self, nodes: NodeSet) -> String {
        self.language.list(&nodes.iter().map(|node| self.name(node)).collect::<Vec<_>>())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stop_is_translated_but_its_error_is_not() {
        let thrown = Reason::Sandbox(Cause::Thrown("Error: leader".to_owned()));
        let halt = Halt { reason: thrown, line: Some(3) };
        assert_eq!(Language::ENGLISH.halt(&halt), "stopped with Error: leader (line 3)");
        assert_eq!(Language::indonesian().halt(&halt), "berhenti dengan Error: leader (baris 3)");
        for (reason, text) in REASONS {
            assert_eq!(Language::ENGLISH.translate(text), reason.predicate());
            let halt = Halt { reason, line: None };
            assert_eq!(Language::indonesian().halt(&halt), Language::indonesian().translate(text));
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
            Finding::Halted { node, halt: Halt { reason: Limit::Disk.into(), line: Some(3) } },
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
        all.extend(["role", "log", "term"].map(|field| Finding::FieldMissing { node, field }));
        for count in 0..4 {
            let nodes: NodeSet = (0..count).map(NodeId).collect();
            let roles: Vec<_> = nodes.iter().map(|node| (node, State::Follower, 2)).collect();
            let is_odd = count % 2 == 1;
            let loss = (count > 0).then_some(Loss { node, time_us: 5_000, is_restart: is_odd });
            all.extend([
                Finding::NoStableLeader(roles.clone()),
                Finding::Unserved { client, down: nodes, roles },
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
    fn the_english_sentences_are_those_of_the_core() {
        let names = Names { servers: 3, clients: 1, ..Names::default() };
        for finding in samples() {
            assert_eq!(Language::ENGLISH.finding(&finding, names), finding.sentence(names));
        }
    }
}
