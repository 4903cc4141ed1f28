//! The sentences of the findings about a Raft's liveness, and about the parts of a course's lab.

use lockstep_framework::lab::Names;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::SECOND_US;
use lockstep_words::{Translator, say};

use super::Finding;
use super::wording::roles_sentence;
use crate::{Part, Wait};

/// The most places that a sentence names. The failure's last moment has all.
const MAX_WAITS: usize = 3;

/// Says which faults there were in the time that a sentence has named.
fn faults_sentence(language: impl Translator, absent: NodeSet, names: Names) -> String {
    if absent.is_empty() {
        return say!(language, "There were no faults in that time.");
    }
    let servers = Vec::from_iter(absent.iter().map(|node| names.name(node).to_string()));
    let servers = language.listed(&servers);
    say!(
        language,
        "There were no faults in that time, with only {servers} down or cut off.",
        servers
    )
}

/// Says where goroutines wait for the same kind of thing.
fn waits_sentence(language: impl Translator, waits: &[Wait]) -> String {
    let places = language.listed(&Vec::from_iter(waits.iter().map(Wait::place)));
    if waits[0].is_for_lock() {
        return say!(
            language,
            "Goroutines wait for a lock that is still held, at {places}.",
            places
        );
    }
    let operation = &waits[0].operation;
    // Translators: {operation} is Go's own name, such as "chan send".
    say!(language, "Goroutines wait in {operation} at {places}.", operation, places)
}

impl Wait {
    fn is_for_lock(&self) -> bool {
        self.operation.contains("Mutex")
    }

    /// Writes the place, such as `raft.go:95`.
    pub(crate) fn place(&self) -> String {
        format!("{}:{}", self.file.unwrap_or_default(), self.line)
    }
}

impl Finding {
    pub(super) fn liveness_wording(&self, language: impl Translator, names: Names) -> String {
        let name = |node: &NodeId| names.name(*node);
        match self {
            Self::NoLastingLeader { span_us, limit_us, roles, absent } => {
                let (span, seconds) = (span_us / SECOND_US, limit_us / SECOND_US);
                let unstable = say!(
                    language,
                    "For {seconds} s, no leader lasted {span} s with all running servers in its \
                     term.",
                    seconds,
                    span
                );
                let faults = faults_sentence(language, *absent, names);
                language.sentences(&[unstable, faults, roles_sentence(language, roles, names)])
            }
            Self::Behind { leader, index, command, behind, absent, limit_us } => {
                let (leader, seconds) = (name(leader), limit_us / SECOND_US);
                let goal = match command {
                    Some(command) if *index == usize::MAX => {
                        say!(language, "The leader {leader} accepted {command}.", leader, command)
                    }
                    Some(command) => say!(
                        language,
                        "The leader {leader} accepted {command} for index {index}.",
                        leader,
                        command,
                        index
                    ),
                    None => {
                        say!(language, "The leader {leader} reached entry {index}.", leader, index)
                    }
                };
                let clause = |(node, own): &(NodeId, usize)| match (name(node), own) {
                    (node, 0) => say!(language, "{node} at no entry", node),
                    (node, _) => say!(language, "{node} at entry {own}", node, own),
                };
                let servers = language.listed(&Vec::from_iter(behind.iter().map(clause)));
                let lag = if command.is_some() {
                    // Translators: {servers} lists phrases such as "n2 at entry 4".
                    say!(
                        language,
                        "After {seconds} s, applying was still behind: {servers}.",
                        seconds,
                        servers
                    )
                } else {
                    // Translators: {servers} lists phrases such as "n2 at entry 4".
                    say!(language, "After {seconds} s, still behind: {servers}.", seconds, servers)
                };
                language.sentences(&[goal, lag, faults_sentence(language, *absent, names)])
            }
            Self::Hangs { node, calls, now_us, waits, .. } => {
                let (node, now) = (name(node), now_us / 1_000);
                let clause = |(call, since_us): &(_, u64)| {
                    let ms = since_us / 1_000;
                    say!(language, "{call} since {ms} ms", call, ms)
                };
                let calls = language.listed(&Vec::from_iter(calls.iter().map(clause)));
                // Translators: {calls} lists phrases such as "GetState since 412 ms".
                let open = say!(
                    language,
                    "{node} hangs. At {now} ms, these calls had not returned: {calls}.",
                    node,
                    now,
                    calls
                );
                let first = &waits[..waits.len().min(MAX_WAITS)];
                let is_alike = |one: &Wait, other: &Wait| {
                    one.operation == other.operation || one.is_for_lock() && other.is_for_lock()
                };
                let waits = first.chunk_by(is_alike).map(|all| waits_sentence(language, all));
                language.sentences(&Vec::from_iter([open].into_iter().chain(waits)))
            }
            _ => unreachable!("the finding is about liveness"),
        }
    }

    pub(super) fn part_wording(&self, language: impl Translator, names: Names) -> String {
        let node = names.name(self.nodes()[0]);
        match self {
            Self::NotBegun { part: Part::A | Part::B, .. } => {
                say!(language, "{node} leads, but its Start gives a command no index.", node)
            }
            Self::NotBegun { part: Part::C, .. } => {
                say!(language, "{node} applied an entry, but no server has saved anything.", node)
            }
            Self::NotBegun { part: Part::D, .. } => say!(
                language,
                "Snapshot was called again and again on {node}, but no server has saved a \
                 snapshot or a shorter state.",
                node
            ),
            Self::Refuses { term, .. } => say!(
                language,
                "{node} leads term {term}, but its Start has refused every command for 5 s.",
                node,
                term
            ),
            Self::StartDisagrees { term, shown: (role, own), .. } => {
                let role = language.translate(role.name());
                say!(
                    language,
                    "{node}'s Start accepted a command in term {term}, but by GetState it is \
                     {role} in term {own}.",
                    node,
                    term,
                    role,
                    own
                )
            }
            Self::WrongIndex { command, given, node: other, applied, .. } => {
                let other = names.name(*other);
                say!(
                    language,
                    "{node}'s Start gave {command} the index {given}, but {other} applied it at \
                     index {applied}.",
                    node,
                    command,
                    given,
                    other,
                    applied
                )
            }
            Self::WrongSnapshot { claimed: Some(claimed), holds: Some(holds), .. } => say!(
                language,
                "{node} applied a snapshot for index {claimed}, but its bytes are those for index \
                 {holds}.",
                node,
                claimed,
                holds
            ),
            Self::WrongSnapshot { claimed: Some(claimed), .. } => say!(
                language,
                "{node} applied a snapshot for index {claimed}, but Snapshot was never given its \
                 bytes.",
                node,
                claimed
            ),
            Self::WrongSnapshot { .. } => say!(
                language,
                "{node} restarted with a saved snapshot, but Snapshot was never given its bytes.",
                node
            ),
            Self::StaleSnapshot { index, applied, .. } => say!(
                language,
                "{node} applied the snapshot for index {index} after entry {applied}, which sets \
                 its service back.",
                node,
                index,
                applied
            ),
            Self::LogNotCut { index, bytes, .. } => say!(
                language,
                "{node} was given snapshots up to index {index}, but its saved state has grown to \
                 {bytes} bytes, and no server's has ever shrunk.",
                node,
                index,
                bytes
            ),
            Self::SentAgain { to, command, age_us, .. } => {
                let (other, ms) = (names.name(*to), age_us / 1_000);
                say!(
                    language,
                    "Without any fault, {node} still sends {command} to {other}, which applied it \
                     {ms} ms before.",
                    node,
                    command,
                    other,
                    ms
                )
            }
            Self::TooManyCalls { allowed, .. } => say!(
                language,
                "Without any fault or command, {node} made more than {allowed} calls in a second.",
                node,
                allowed
            ),
            _ => unreachable!("the finding is about a part"),
        }
    }
}
