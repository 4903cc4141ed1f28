//! Views of a cluster's membership and of the contents of log entries.

use std::fmt;

use lockstep_kernel::node_set::NodeSet;
use serde::{Serialize, Serializer};

use crate::lab::machine::Command;
use crate::lab::{Names, NodeName};
use crate::raft::configuration::Configuration;
use crate::raft::log::{Entry, Payload};
use crate::raft::store::Operation;

/// The members of a cluster.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct MembersView {
    /// The voters; in a joint configuration, the new voters.
    pub voters: Vec<NodeName>,
    /// The old voters of a joint configuration, whose majority is needed too. Otherwise empty.
    pub outgoing: Vec<NodeName>,
    /// The servers that receive the log but do not vote.
    pub learners: Vec<NodeName>,
    /// The servers that become learners when the joint configuration ends.
    pub learners_next: Vec<NodeName>,
}

/// A server's membership status.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// A voter.
    Voter,
    /// A voter in only the new half of a joint configuration.
    Joining,
    /// A voter in only the old half of a joint configuration.
    Leaving,
    /// A server that receives the log but does not vote.
    Learner,
    /// A server that is not a member.
    Outside,
}

impl MembersView {
    /// Returns a server's status in this configuration.
    #[must_use]
    pub fn standing(&self, server: NodeName) -> Standing {
        let has = |list: &[NodeName]| list.contains(&server);
        let joint = !self.outgoing.is_empty();
        match (has(&self.voters), has(&self.outgoing)) {
            (true, false) if joint => Standing::Joining,
            (true, _) => Standing::Voter,
            (_, true) => Standing::Leaving,
            _ if has(&self.learners) => Standing::Learner,
            _ => Standing::Outside,
        }
    }

    /// Returns the number of voters for which `counts` holds, and the size of a majority. In a
    /// joint configuration, reports the half that is further from its majority.
    pub fn tally(&self, counts: impl Fn(NodeName) -> bool) -> (u8, u8) {
        let lists = [&self.voters, &self.outgoing].into_iter().filter(|list| !list.is_empty());
        let tallies = lists.map(|list| {
            let majority = count(list.iter()) / 2 + 1;
            (count(list.iter().filter(|name| counts(**name))), majority)
        });
        let lacks = |(counted, majority): &(u8, u8)| majority.saturating_sub(*counted);
        tallies.max_by_key(lacks).unwrap_or((0, 1))
    }
}

fn count<T>(items: impl Iterator<Item = T>) -> u8 {
    u8::try_from(items.count()).unwrap_or(u8::MAX)
}

impl fmt::Display for MembersView {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let list = |names: &[NodeName]| {
            let names: Vec<String> = names.iter().map(ToString::to_string).collect();
            names.join(" ")
        };
        write!(formatter, "{{{}}}", list(&self.voters))?;
        if !self.outgoing.is_empty() {
            write!(formatter, " + {{{}}}", list(&self.outgoing))?;
        }
        let learners = [&*self.learners, &*self.learners_next].concat();
        if learners.is_empty() { Ok(()) } else { write!(formatter, " ({})", list(&learners)) }
    }
}

/// The content of a log entry.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum EntryContent {
    /// The no-op with which a leader starts its term.
    Blank,
    /// The membership from this entry on.
    Configuration(MembersView),
    /// A command for the store.
    #[serde(untagged)]
    Operation(Operation),
    /// A command for a lab-specific state machine.
    #[serde(untagged)]
    Own(CommandWords),
}

/// A command as text. JSON results key it by its kind: `{ "lock": "c1 lock orders x" }`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CommandWords {
    /// The kind of command.
    pub kind: &'static str,
    /// A description of the command and its sender.
    pub words: String,
}

impl Serialize for CommandWords {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map([(self.kind, &self.words)])
    }
}

impl fmt::Display for EntryContent {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Blank => formatter.write_str("·"),
            Self::Configuration(members) => write!(formatter, "{members}"),
            Self::Operation(operation) => write!(formatter, "{operation}"),
            Self::Own(command) => formatter.write_str(&command.words),
        }
    }
}

/// Returns an entry's content, with nodes identified by name.
pub(crate) fn content(entry: &Entry<Command>, names: Names) -> EntryContent {
    match &entry.proposal.payload {
        Payload::Command(command) => match command.as_ref() {
            Command::Store(operation) => EntryContent::Operation(operation.clone()),
            command => {
                let words =
                    command.lab().runtime().command_words(command, entry.proposal.client, names);
                EntryContent::Own(CommandWords { kind: command.kind(), words })
            }
        },
        Payload::Blank => EntryContent::Blank,
        Payload::Configuration(configuration) => {
            EntryContent::Configuration(members_view(configuration))
        }
    }
}

/// Returns the members of a configuration, by name.
#[must_use]
pub fn members_view(configuration: &Configuration) -> MembersView {
    let list = |nodes: NodeSet| nodes.iter().map(|node| NodeName::Server(node.0 + 1)).collect();
    MembersView {
        voters: list(configuration.voters),
        outgoing: list(configuration.outgoing),
        learners: list(configuration.learners),
        learners_next: list(configuration.learners_next),
    }
}
