//! The sentences of moments. The user's own names and values are not translated.

use lockstep_framework::lab::Names;
use lockstep_kernel::event::LossReason;
use lockstep_kernel::node_set::NodeSet;
use lockstep_words::{English, Translator, say};

use super::{Deed, KeyMoment, Remark};

impl KeyMoment {
    /// Says what happens.
    #[must_use]
    pub fn title(&self, language: impl Translator, names: Names) -> String {
        let node = names.name(self.node);
        match &self.deed {
            Deed::Starts => say!(language, "{node} starts.", node),
            Deed::Restarts => say!(language, "{node} restarts after a crash.", node),
            Deed::Crashes => say!(language, "{node} crashes, and stays down.", node),
            Deed::Stops => say!(language, "The code of {node} stops.", node),
            Deed::Becomes(role, term) => {
                let role = language.translate(role.name());
                say!(language, "{node} becomes {role} in term {term}.", node, role, term)
            }
            Deed::Commits(index) => {
                say!(language, "{node} commits up to entry {index}.", node, index)
            }
            Deed::Applies(index) => {
                say!(language, "{node} applies up to entry {index}.", node, index)
            }
            Deed::Votes(peer) => {
                let peer = names.name(*peer);
                say!(language, "{node} votes for {peer}.", node, peer)
            }
            Deed::IsOffered(1) => say!(language, "{node}'s Start is called.", node),
            Deed::IsOffered(count) => {
                say!(language, "{node}'s Start is called {count} times.", node, count)
            }
            Deed::Installs(index) => {
                say!(language, "{node} applies the snapshot up to entry {index}.", node, index)
            }
            Deed::Calls(kind, peer) => {
                let peer = names.name(*peer);
                say!(language, "{node} sends {kind} to {peer}.", node, kind, peer)
            }
            Deed::Hangs => say!(language, "{node}'s goroutines still wait.", node),
            Deed::Delivers(value) => say!(language, "{node} delivers {value}.", node, value),
            Deed::Answers(peer) => {
                let peer = names.name(*peer);
                say!(language, "{node} answers {peer}.", node, peer)
            }
            Deed::Handles(Some(peer)) => {
                let peer = names.name(*peer);
                say!(language, "{node} handles a message from {peer}.", node, peer)
            }
            Deed::Sends(kind) => say!(language, "{node} sends {kind} to others.", node, kind),
            Deed::Handles(None) => say!(language, "{node} handles the user's request.", node),
            Deed::Expires(timer) => {
                say!(language, "{node}'s timer “{timer}” expires.", node, timer)
            }
            Deed::Loses(peer, reason) => {
                let peer = names.name(*peer);
                if *reason == LossReason::Down {
                    say!(language, "{node}'s message finds {peer} down.", node, peer)
                } else {
                    say!(language, "{node}'s message to {peer} is lost.", node, peer)
                }
            }
            Deed::Overdue => say!(language, "The work is overdue."),
        }
    }

    /// Says the remarks.
    #[must_use]
    pub fn remark(&self, language: impl Translator, names: Names) -> String {
        let sentence = |remark: &Remark| remark.sentence(language, names);
        language.sentences(&Vec::from_iter(self.remarks.iter().map(sentence)))
    }

    /// Writes the moment in English, as lines: the first has its time, title and line.
    #[must_use]
    pub fn lines(&self, names: Names) -> Vec<String> {
        let repeats = if self.repeats > 1 { format!(" ×{}", self.repeats) } else { String::new() };
        let line = match (self.file, self.line) {
            (Some(file), Some(line)) => format!(" ({file}:{line})"),
            (None, Some(line)) => format!(" (line {line})"),
            (_, None) => String::new(),
        };
        let first =
            format!("{} ms: {}{repeats}{line}", self.time_us / 1_000, self.title(English, names));
        let details = self.details.iter().map(|(function, text)| format!("{function} {text}"));
        let remark = Some(self.remark(English, names)).filter(|it| !it.is_empty());
        let unchanged = Some(&self.unchanged).filter(|it| !it.is_empty());
        let unchanged = unchanged.map(|fields| format!("unchanged {fields}"));
        [first].into_iter().chain(remark).chain(details).chain(unchanged).collect()
    }
}

impl Remark {
    fn sentence(&self, language: impl Translator, names: Names) -> String {
        let list = |nodes: &NodeSet| {
            language.listed(&Vec::from_iter(nodes.iter().map(|it| names.name(it).to_string())))
        };
        match self {
            Self::NotOnDisk(keys) => {
                let keys =
                    language.enumerated(&Vec::from_iter(keys.iter().map(|it| it.to_string())));
                say!(language, "Not on its disk: {keys}.", keys)
            }
            Self::SameAs(index) => {
                let number = index + 1;
                say!(language, "It sends the same message as in moment {number}.", number)
            }
            Self::Stale(term, age_us) => {
                let ms = age_us / 1_000;
                say!(language, "The message was sent in term {term}, {ms} ms earlier.", term, ms)
            }
            Self::Outdated(old, new) => {
                say!(language, "The message answers “{old}”, but “{new}” was sent since.", old, new)
            }
            Self::FiredEarly => say!(language, "Its timer was fired early."),
            Self::Duplicate => say!(language, "This very message has arrived before."),
            Self::LogEnds(node, 0, _) => {
                let node = names.name(*node);
                say!(language, "{node}'s log was empty.", node)
            }
            Self::LogEnds(node, index, term) => {
                let node = names.name(*node);
                say!(
                    language,
                    "{node}'s log ended with entry {index} of term {term}.",
                    node,
                    index,
                    term
                )
            }
            Self::Holders(index, term, holders) => {
                let holders = list(holders);
                say!(
                    language,
                    "Entry {index} of term {term} is held by {holders}.",
                    index,
                    term,
                    holders
                )
            }
            Self::AnsweredBy(servers) => {
                let servers = list(servers);
                say!(language, "Answers have come from {servers}.", servers)
            }
            Self::Superseded(node, term) => {
                let node = names.name(*node);
                say!(language, "{node} has already led term {term}.", node, term)
            }
            Self::HeardLeader(leader, age_us) => {
                let (leader, ms) = (names.name(*leader), age_us / 1_000);
                say!(language, "It had heard from the leader {leader} {ms} ms before.", leader, ms)
            }
            Self::SilentLeader(leader, age_us) => {
                let (leader, ms) = (names.name(*leader), age_us / 1_000);
                say!(
                    language,
                    "It has heard nothing from {leader}, which became leader {ms} ms before.",
                    leader,
                    ms
                )
            }
            Self::LastToReturn(call) => say!(
                language,
                "This is the last handler that returns before the hang: the call of {call} right \
                 after it does not.",
                call
            ),
            Self::NeverReturns(call) => {
                say!(language, "This call of {call} does not return.", call)
            }
            Self::Lacks(candidate, command) => {
                let candidate = names.name(*candidate);
                say!(
                    language,
                    "It has had {command}, which {candidate} was never sent.",
                    command,
                    candidate
                )
            }
            Self::SentOnlyTo(command, servers) => {
                let servers = list(servers);
                say!(
                    language,
                    "{command} has reached only {servers}: no majority.",
                    command,
                    servers
                )
            }
            Self::OfTerm(command, term) => say!(
                language,
                "{command} is from term {term}, and this leader has had no command in its own \
                 term.",
                command,
                term
            ),
            Self::NoSnapshot => {
                say!(language, "It had a snapshot before, but none is on its disk.")
            }
            Self::SnapshotCalled(index) => say!(
                language,
                "Snapshot({index}) is called. This service takes 120 ms for a snapshot, longer \
                 than the course's, so that races with it show.",
                index
            ),
            Self::SavedBeforeCall => {
                say!(language, "It saves another snapshot here, before its service calls Snapshot.")
            }
            Self::LastChange => say!(language, "No server's fields change after this."),
        }
    }
}
