//! The sentences of findings. Each says what happened, and never how to fix it.

use lockstep_framework::lab::Names;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_words::{English, Translator, say};

use super::{Exchange, Finding, Flaw, Loss};
use crate::{State, go};

impl Finding {
    /// Says in English what happened.
    #[must_use]
    pub fn sentence(&self, names: Names) -> String {
        self.wording(English, names)
    }

    /// Says what happened. The user's own names and values are not translated.
    #[must_use]
    pub fn wording(&self, language: impl Translator, names: Names) -> String {
        let name = |node: &NodeId| names.name(*node);
        let list = |nodes: &NodeSet| {
            language.listed(&Vec::from_iter(nodes.iter().map(|node| name(&node).to_string())))
        };
        match self {
            Self::Halted { node, halt } => {
                let (node, stopped) = (name(node), halt.wording(language));
                // Translators: {stopped} is a predicate, such as "used up its 16 MB of memory".
                let stopped = say!(language, "{node} {stopped}.", node, stopped);
                let hint = halt.hint.as_ref().map(|hint| hint.wording(language));
                let lines = Vec::from_iter(halt.callers.iter().map(u32::to_string));
                let lines = Some(language.enumerated(&lines)).filter(|it| !it.is_empty());
                let callers = lines.map(|lines| say!(language, "Calling lines: {lines}.", lines));
                language.sentences(&[
                    stopped,
                    hint.unwrap_or_default(),
                    callers.unwrap_or_default(),
                ])
            }
            Self::TooManyEchoes { sent, allowed, requests, open } => say!(
                language,
                "n1 sent {sent} messages to n2, where the budget allowed {allowed}. Requests so \
                 far: {requests}; still without a reply: {open}.",
                sent,
                allowed,
                requests,
                open
            ),
            Self::WrongToken { id, token, expected } => say!(
                language,
                "n1 answered request {id} with the token {token}, but n2's token for its text is \
                 \"{expected}\".",
                id,
                token,
                expected
            ),
            Self::NoReply { id, arrived_us } => {
                let ms = arrived_us / 1_000;
                say!(
                    language,
                    "n1 got request {id} at {ms} ms, and had sent no reply 5 s after the last \
                     fault.",
                    id,
                    ms
                )
            }
            Self::FieldMissing { node, field } => {
                let node = name(node);
                let kind = match *field {
                    "role" => say!(language, "\"follower\", \"candidate\" or \"leader\""),
                    "log" => say!(language, "an array whose entries each have a term of 1 or more"),
                    _ => say!(language, "a whole number from 0"),
                };
                // Translators: {kind} is a noun phrase, such as "a whole number from 0".
                say!(
                    language,
                    "{node} does not show the field {field} as {kind}.",
                    node,
                    field,
                    kind
                )
            }
            Self::NotLinearizable { wrong, others } if others.is_empty() => {
                let wrong = wrong.clause(language, names);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, which no order of the requests explains.", wrong)
            }
            Self::NotLinearizable { wrong, others } => {
                let others: Vec<_> =
                    others.iter().map(|other| other.clause(language, names)).collect();
                let (wrong, others) =
                    (wrong.clause(language, names), language.listed_clauses(&others));
                // Translators: {wrong} is a clause about a request, and {others} a list of them.
                say!(
                    language,
                    "{wrong}. No order of the requests explains that, given that {others}.",
                    wrong,
                    others
                )
            }
            Self::TotalTooHigh { wrong, sum } => {
                let wrong = wrong.clause(language, names);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, but all requests so far add up to only {sum}.", wrong, sum)
            }
            Self::AppliedTwice { read, write } => {
                let wrong = read.clause(language, names);
                // Translators: {wrong} is a clause, such as "c1's get x (5–9 ms) returned 1".
                say!(language, "{wrong}, but \"{write}\" was written only once.", wrong, write)
            }
            Self::NotProposed { client, value } => {
                let client = name(client);
                say!(
                    language,
                    "{client} was told the decision {value}, which nobody had proposed.",
                    client,
                    value
                )
            }
            Self::TwoDecisions([(first, one), (second, other)]) => {
                let (first, second) = (name(first), name(second));
                // Translators: {first} and {second} are servers. {one} and {other} are values.
                say!(
                    language,
                    "{first} answered that {one} was decided, and later {second} answered {other}.",
                    first,
                    one,
                    second,
                    other
                )
            }
            Self::NeverPosted { node, value } => {
                let node = name(node);
                say!(language, "{node} delivered {value}, which nobody had posted.", node, value)
            }
            Self::DeliveredTwice { node, value } => {
                let node = name(node);
                say!(language, "{node} delivered {value} a second time.", node, value)
            }
            Self::OutOfOrder { node, value, origin, earlier } => {
                let (node, origin) = (name(node), name(origin));
                say!(
                    language,
                    "{node} delivered {value} before {earlier}, but {origin} already had \
                     {earlier} when {value} was posted there.",
                    node,
                    value,
                    earlier,
                    origin
                )
            }
            Self::OwnPostLate { node, value } => {
                let node = name(node);
                say!(
                    language,
                    "{node} had not delivered its own post {value} after 100 ms.",
                    node,
                    value
                )
            }
            Self::NotDelivered { node, value, origin, has_crashed, by } => {
                let (node, origin, others) = (name(node), name(origin), list(by));
                let posted = if *has_crashed {
                    say!(
                        language,
                        "{value} was posted at {origin}, which then crashed.",
                        value,
                        origin
                    )
                } else {
                    say!(language, "{value} was posted at {origin}.", value, origin)
                };
                let missed = if by.is_empty() {
                    say!(language, "{node} had not delivered it 5 s after the last fault.", node)
                } else {
                    say!(
                        language,
                        "{node} had not delivered it 5 s after the last fault, unlike {others}.",
                        node,
                        others
                    )
                };
                language.sentences(&[posted, missed])
            }
            Self::Unserved { client, down, roles, limit_us } => {
                let (client, servers, seconds) = (name(client), list(down), limit_us / SECOND_US);
                let unserved = if down.is_empty() {
                    say!(
                        language,
                        "{client} got no reply for {seconds} s, with no faults and all servers up.",
                        client,
                        seconds
                    )
                } else {
                    say!(
                        language,
                        "{client} got no reply for {seconds} s, with no faults and only {servers} \
                         down.",
                        client,
                        seconds,
                        servers
                    )
                };
                language.sentences(&[unserved, roles_sentence(language, roles, names)])
            }
            Self::TwoLeaders { term, nodes: [first, second] } => {
                let (first, second) = (name(first), name(second));
                say!(
                    language,
                    "{second} became leader in term {term}, in which {first} had already been \
                     leader.",
                    second,
                    term,
                    first
                )
            }
            Self::MinorityLeader { node, term, heard } if heard.is_empty() => {
                let node = name(node);
                say!(
                    language,
                    "{node} became leader in term {term}, in which it had heard from nobody: no \
                     majority.",
                    node,
                    term
                )
            }
            Self::MinorityLeader { node, term, heard } => {
                let (node, others) = (name(node), list(heard));
                say!(
                    language,
                    "{node} became leader in term {term}, in which it had heard from only \
                     {others}: no majority.",
                    node,
                    term,
                    others
                )
            }
            Self::NoStableLeader(roles) => {
                let unstable = say!(
                    language,
                    "For 5 s without faults, no leader lasted a second with all running servers \
                     in its term."
                );
                language.sentences(&[unstable, roles_sentence(language, roles, names)])
            }
            Self::TermBehindLog { node, term, entry_term } => {
                let node = name(node);
                say!(
                    language,
                    "{node} is in term {term}, but its log already holds an entry of term \
                     {entry_term}.",
                    node,
                    term,
                    entry_term
                )
            }
            Self::CommitBeyondLog { node, commit, length } => {
                let node = name(node);
                say!(
                    language,
                    "{node} shows entry {commit} as committed, but its log has length {length}.",
                    node,
                    commit,
                    length
                )
            }
            Self::CommitsDiffer { index, entries: [(first, one), (second, other)] } => {
                let (first, second) = (name(first), name(second));
                // Translators: {first} and {second} are servers. {one} and {other} are entries.
                say!(
                    language,
                    "{first} committed {one} at index {index}, and later {second} committed \
                     {other} there.",
                    first,
                    one,
                    index,
                    second,
                    other
                )
            }
            Self::AppliedDiffer { index, entries: [(first, one), (second, other)] } => {
                let (first, second) = (name(first), name(second));
                // Translators: {first} and {second} are servers. {one} and {other} are entries.
                say!(
                    language,
                    "{first} applied {one} at index {index}, and later {second} applied {other} \
                     there.",
                    first,
                    one,
                    index,
                    second,
                    other
                )
            }
            Self::AppliedOutOfOrder { node, index, expected } => {
                let node = name(node);
                say!(
                    language,
                    "{node} applied index {index}, but index {expected} was next.",
                    node,
                    index,
                    expected
                )
            }
            Self::CommitWithoutLeader { node, index } => {
                let node = name(node);
                say!(
                    language,
                    "{node} is not the leader, but committed entry {index} before any leader had.",
                    node,
                    index
                )
            }
            Self::CommitCanBeLost { index, term, by, in_term, node, voters, loss } => {
                let (by, node, voters) = (name(by), name(node), list(voters));
                let committed = say!(
                    language,
                    "In term {in_term}, {by} committed entry {index} of term {term}.",
                    in_term,
                    by,
                    index,
                    term
                );
                let lacks = say!(
                    language,
                    "Now {node} lacks it, and could be elected by {voters}.",
                    node,
                    voters
                );
                language.sentences(&[
                    committed,
                    loss.map(|loss| loss.sentence(language, names)).unwrap_or_default(),
                    lacks,
                ])
            }
            Self::CommitTooEarly { index, term, by, in_term, holders, node, voters } => {
                let is_majority = 2 * holders.len() > names.servers.into();
                let (by, holders, node, voters) =
                    (name(by), list(holders), name(node), list(voters));
                if !is_majority {
                    return say!(
                        language,
                        "{by} committed entry {index} while only {holders} held it: no majority.",
                        by,
                        index,
                        holders
                    );
                }
                say!(
                    language,
                    "In term {in_term}, {by} committed entry {index} of term {term}, which \
                     {holders} held. But {node} lacked it, and could still be elected by {voters}.",
                    in_term,
                    by,
                    index,
                    term,
                    holders,
                    node,
                    voters
                )
            }
            Self::LeaderLacksCommit { node, term, index, by, in_term } => {
                let (node, by) = (name(node), name(by));
                say!(
                    language,
                    "{node} leads term {term} without entry {index}, which {by} had committed in \
                     term {in_term}.",
                    node,
                    term,
                    index,
                    by,
                    in_term
                )
            }
            Self::ReplyIgnored { client, server, flaw, .. } => language.sentences(&[
                flaw.sentence(language, [*server, *client], names),
                say!(
                    language,
                    "The client ignored it, and had no answer 5 s after the last fault."
                ),
                match flaw {
                    // A node for Maelstrom answers so to a type that it does not know.
                    Flaw::Type(kind) if **kind == *"error" => go::not_maelstrom(language),
                    _ => String::new(),
                },
            ]),
            Self::NoLastingLeader { .. } | Self::Behind { .. } | Self::Hangs { .. } => {
                self.liveness_wording(language, names)
            }
            Self::NotBegun { .. }
            | Self::Refuses { .. }
            | Self::StartDisagrees { .. }
            | Self::WrongIndex { .. }
            | Self::WrongSnapshot { .. }
            | Self::StaleSnapshot { .. }
            | Self::LogNotCut { .. }
            | Self::SentAgain { .. }
            | Self::TooManyCalls { .. } => self.part_wording(language, names),
            Self::WriteNotCommitted { client, server, request } => {
                let (client, server) = (name(client), name(server));
                say!(
                    language,
                    "{server} answered {client}'s {request}, but no committed entry of any \
                     server's log holds that value.",
                    server,
                    client,
                    request
                )
            }
        }
    }
}

impl Flaw {
    /// Says what a server has sent to a client.
    fn sentence(&self, language: impl Translator, nodes: [NodeId; 2], names: Names) -> String {
        let [server, client] = nodes.map(|node| names.name(node));
        match self {
            Self::Type(kind) => say!(
                language,
                "{server} sent {client} a message of type \"{kind}\", which is no reply.",
                server,
                client,
                kind
            ),
            Self::NoId => {
                say!(language, "{server} sent {client} a reply without an id.", server, client)
            }
            Self::WrongId(id) => say!(
                language,
                "{server} sent {client} a reply with the id {id}, which no request had.",
                server,
                client,
                id
            ),
        }
    }
}

impl Loss {
    /// Says how a server has lost an entry.
    fn sentence(self, language: impl Translator, names: Names) -> String {
        let (node, ms) = (names.name(self.node), self.time_us / 1_000);
        if self.is_restart {
            say!(language, "{node} restarted without it at {ms} ms.", node, ms)
        } else {
            say!(language, "{node} removed it at {ms} ms.", node, ms)
        }
    }
}

impl Exchange {
    /// Describes a request and its answer in a clause.
    fn clause(&self, language: impl Translator, names: Names) -> String {
        let client = names.name(self.client);
        let (request, from) = (&self.request, self.asked_us / 1_000);
        match (&self.answer, self.answered_us.map(|time_us| time_us / 1_000)) {
            (Some(answer), Some(to)) => say!(
                language,
                "{client}'s {request} ({from}–{to} ms) returned {answer}",
                client,
                request,
                from,
                to,
                answer
            ),
            (None, Some(to)) => say!(
                language,
                "{client}'s {request} ({from}–{to} ms) was done",
                client,
                request,
                from,
                to
            ),
            (_, None) => say!(
                language,
                "{client}'s {request} (from {from} ms) had no reply",
                client,
                request,
                from
            ),
        }
    }
}

/// Says which roles and terms the servers show. The text is empty if they show none.
pub(super) fn roles_sentence(
    language: impl Translator,
    roles: &[(NodeId, State, u64)],
    names: Names,
) -> String {
    let clause = |(node, role, term): &(NodeId, State, u64)| {
        let (node, role) = (names.name(*node), language.translate(role.name()));
        say!(language, "{node} is {role} in term {term}", node, role, term)
    };
    match roles.iter().map(clause).collect::<Vec<_>>().as_slice() {
        [] => String::new(),
        // Translators: {clause} is "n1 is leader in term 2".
        [clause] => say!(language, "Now {clause}.", clause),
        [others @ .., last] => {
            let others = language.clauses(others);
            // Translators: {others} and {last} are clauses such as "n1 is leader in term 2".
            say!(language, "Now {others} and {last}.", others, last)
        }
    }
}
