//! A record of every entry that any server has stored, in the form in which it was first stored.
//!
//! Compaction drops entries from a log, sometimes in the step that applies them. This record keeps
//! them. An entry that is still in a log is read from that log.
//!
//! A dropped entry is found by walking back from the snapshot's last entry. An index and a term
//! identify an entry (the Log Matching Property). So each recorded entry holds the term of the
//! entry before it, which is enough to look that one up.

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;

use crate::raft::configuration::Configuration;
use crate::raft::log::{Command, Index, Log, Payload, Proposal, Term};

/// The content of an entry, reduced to what the checks need.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Asks {
    /// No command: a no-op or a configuration.
    Nothing,
    /// A command from the initial log.
    Preset,
    /// A client's command.
    Client {
        /// The client.
        client: NodeId,
        /// The client's number for the request.
        request: u64,
        /// Whether the leader accepted the command within the client's session.
        in_session: bool,
    },
}

impl Asks {
    fn of<C>(proposal: &Proposal<C>) -> Self {
        let Proposal { client, request, in_session, ref payload, .. } = *proposal;
        match (payload, client) {
            (Payload::Blank | Payload::Configuration(_), _) => Self::Nothing,
            (Payload::Command(_), None) => Self::Preset,
            (Payload::Command(_), Some(client)) => Self::Client { client, request, in_session },
        }
    }
}

/// An entry as it was first stored anywhere.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Stored {
    pub term: Term,
    /// The hash of the log up to and including this entry.
    pub prefix_hash: u64,
    /// The term of the entry before it.
    previous_term: Term,
    /// The server that stored it first.
    pub by: NodeId,
    pub asks: Asks,
}

/// All entries ever stored.
#[derive(Clone, Debug, Default)]
pub(super) struct Entries {
    /// For each index, the first entry that any server stored there.
    first: SharedList<Stored>,
    /// Entries whose term differs from that of the first entry at their index. They are rare,
    /// because they arise only when logs conflict.
    rivals: LiteMap<(Index, Term), Stored>,
    /// The configurations in those entries.
    configurations: LiteMap<(Index, Term), Configuration>,
}

impl Entries {
    /// Returns the entry with this index and term, if any server has stored it.
    pub(super) fn known(&self, index: Index, term: Term) -> Option<&Stored> {
        let first = self.first.get(place_of(index)?)?;
        if first.term == term { Some(first) } else { self.rivals.get(&(index, term)) }
    }

    /// Returns the configuration in the entry with this index and term, if it holds one.
    pub(super) fn configuration(&self, index: Index, term: Term) -> Option<&Configuration> {
        self.configurations.get(&(index, term))
    }

    /// Tells whether any server has stored a configuration entry.
    pub(super) fn has_configurations(&self) -> bool {
        !self.configurations.is_empty()
    }

    /// Returns every stored configuration with its entry's index and term, ordered by those.
    pub(super) fn configurations(
        &self,
    ) -> impl DoubleEndedIterator<Item = (&(Index, Term), &Configuration)> {
        self.configurations.iter()
    }

    /// Returns the last entry of `log` that is on record. This may be the snapshot's last entry.
    pub(super) fn last_known<C: Command>(&self, log: &Log<C>) -> Option<(Index, &Stored)> {
        (log.base().index.max(1)..=log.last_index())
            .rev()
            .find_map(|index| Some((index, self.known(index, log.term_at(index)?)?)))
    }

    /// Records the entries of `log` from index `from` on. They must not be on record yet.
    pub(super) fn record<C: Command>(&mut self, from: Index, log: &Log<C>, by: NodeId) {
        for index in from.max(log.first_index())..=log.last_index() {
            let entry = log.entry(index).zip(log.prefix_hash(index));
            let Some(((entry, prefix_hash), previous_term)) = entry.zip(log.term_at(index - 1))
            else {
                return;
            };
            let (term, asks) = (entry.term, Asks::of(&entry.proposal));
            if let Payload::Configuration(configuration) = &entry.proposal.payload {
                self.configurations.insert((index, term), **configuration);
            }
            let stored = Stored { term, prefix_hash, previous_term, by, asks };
            if place_of(index) == Some(self.first.len()) {
                self.first.push(stored);
            } else {
                self.rivals.insert((index, term), stored);
            }
        }
    }

    /// Calls `each` for the entries of `log` from `from` to `to`, including compacted ones. Skips
    /// those before a gap in the record, which only a protocol bug can cause.
    pub(super) fn of_log<C: Command>(
        &self,
        log: &Log<C>,
        (from, to): (Index, Index),
        mut each: impl FnMut(Index, &Stored),
    ) {
        if from < log.first_index() {
            self.dropped(log, (from, to)).iter().rev().for_each(|(index, at)| each(*index, at));
        }
        for index in from.max(log.first_index())..=to.min(log.last_index()) {
            let known = log.term_at(index).and_then(|term| self.known(index, term));
            let Some((stored, prefix_hash)) = known.zip(log.prefix_hash(index)) else { break };
            each(index, &Stored { prefix_hash, ..*stored });
        }
    }

    /// Returns the compacted entries of `log` from `from` to `to`, last first.
    fn dropped<C: Command>(
        &self,
        log: &Log<C>,
        (from, to): (Index, Index),
    ) -> Vec<(Index, Stored)> {
        let mut index = log.base().index;
        let mut next = self.known(index, log.base().term);
        let mut found = Vec::new();
        while let Some(stored) = next.filter(|_| index >= from) {
            if index <= to {
                found.push((index, *stored));
            }
            index -= 1;
            next = self.known(index, stored.previous_term);
        }
        found
    }
}

/// Converts a log index, counted from 1, to a position in a record.
pub(super) fn place_of(index: Index) -> Option<usize> {
    usize::try_from(index.checked_sub(1)?).ok()
}
