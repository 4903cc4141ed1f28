//! Checks the four properties of Raft's figure 3 that concern logs and leaders. The fifth, State
//! Machine Safety, is in `applied`.
//!
//! A *prefix hash* covers an entry and all entries before it (see [`Log`]), so one comparison tells
//! whether two logs agree up to an index. Every entry ever stored is on record, so only new entries
//! need checking. In a compacted log, the hash at the *base* (the snapshot's last index) stands for
//! the dropped entries.

use litemap::LiteMap;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::world::World;

use super::entries::{Entries, place_of};
use super::seen::Observation;
use super::{Findings, RaftCheck};
use crate::raft::ClusterNode;
use crate::raft::configuration::Configuration;
use crate::raft::log::{Command, Index, Log, Term};
use crate::raft::server::Server;
use crate::raft::state_machine::StateMachine;

/// A committed entry: its prefix hash, and the term of the first server to see it committed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Committed {
    prefix_hash: u64,
    in_term: Term,
}

/// A leader, with its log at the time of its election.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Elected<C: Clone> {
    leader: NodeId,
    log: Log<C>,
}

/// The leaders and committed entries of a cluster whose commands are `C`.
#[derive(Clone, Debug)]
pub(super) struct Figure3<C: Clone> {
    /// The leader of each term.
    leaders: LiteMap<Term, NodeId>,
    /// Leaders that were elected while a leader of an earlier term was still active. That earlier
    /// leader may yet commit entries, and each later leader must have had them at its election.
    successors: LiteMap<Term, Elected<C>>,
    committed: SharedList<Committed>,
    /// The latest committed configuration.
    configuration: Configuration,
    /// The initial configuration.
    first: Configuration,
}

impl<C: Clone> Default for Figure3<C> {
    fn default() -> Self {
        Self {
            leaders: LiteMap::new(),
            successors: LiteMap::new(),
            committed: SharedList::default(),
            configuration: Configuration::default(),
            first: Configuration::default(),
        }
    }
}

impl<C: Command> Figure3<C> {
    /// Tells whether any server has been elected.
    pub(super) fn has_leaders(&self) -> bool {
        !self.leaders.is_empty()
    }

    /// Returns the highest index that any server knew to be committed.
    pub(super) fn committed(&self) -> Index {
        self.committed.len() as Index
    }

    /// Returns the latest configuration that any server knew to be committed.
    pub(super) const fn configuration(&self) -> &Configuration {
        &self.configuration
    }

    /// Sets the initial configuration.
    pub(super) const fn begin_with(&mut self, configuration: Configuration) {
        self.configuration = configuration;
        self.first = configuration;
    }

    /// Returns the last configuration in `log` up to `index`, including its compacted entries. Uses
    /// the record of entries, so as not to trust the configuration that the log has cached.
    pub(super) fn in_force(&self, entries: &Entries, log: &Log<C>, index: Index) -> Configuration {
        let has = |at: Index, term: Term| match log.term_at(at) {
            Some(found) => found == term,
            None => {
                let known = entries.known(at, term).map(|stored| stored.prefix_hash);
                at < log.base().index && known.is_some() && known == self.committed_hash(at)
            }
        };
        let mut latest_first = entries.configurations().rev();
        let found = latest_first.find(|((at, term), _)| *at <= index && has(*at, *term));
        found.map_or(self.first, |(_, configuration)| *configuration)
    }

    /// Checks a server that has changed. Returns whether the committed configuration has changed.
    pub(super) fn observe<S: StateMachine<Command = C>>(
        &mut self,
        look: &Observation<'_, S>,
        entries: &mut Entries,
        findings: &mut Findings,
    ) -> bool {
        let Observation { server, before, now, world } = *look;
        if (now.last_index, now.prefix_hash) != (before.last_index, before.prefix_hash) {
            check_append_only(look, findings);
            check_matching(look, entries, findings);
        }
        if look.elected().is_some() {
            self.check_elected(server, world, findings);
        }
        if now.commit_index <= self.committed() {
            return false;
        }
        let members = self.configuration;
        self.observe_commit(server, entries, world, findings);
        self.configuration != members
    }

    /// Checks Election Safety (Raft §5.2) and Leader Completeness (§5.4) for a new leader.
    fn check_elected<S: StateMachine<Command = C>>(
        &mut self,
        server: &Server<S>,
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        let term = server.current_term();
        let first = *self.leaders.entry(term).or_insert_with(|| server.id());
        if first != server.id() {
            let nodes = vec![first, server.id()];
            findings.fail(RaftCheck::ElectionSafety, nodes, (Some(term), None), world);
        }
        let elected = Elected { leader: server.id(), log: server.log().clone() };
        self.check_complete(term, &elected, world, findings);
        self.successors.insert(term, elected);
        // A saved log is checked again only if a leader of an earlier term commits. So drop the
        // logs for which no such leader is left.
        let servers = world.nodes().iter().filter_map(|node| node.process.server());
        let oldest = servers.filter(|server| server.is_leader()).map(Server::current_term).min();
        let oldest = oldest.unwrap_or(term);
        self.successors.retain(|term, _| *term > oldest);
    }

    fn committed_hash(&self, index: Index) -> Option<u64> {
        self.committed.get(place_of(index)?).map(|committed| committed.prefix_hash)
    }

    /// Checks Leader Completeness: at its election, a leader had every entry committed in an
    /// earlier term (Raft §5.4).
    fn check_complete<S: StateMachine<Command = C>>(
        &self,
        term: Term,
        Elected { leader, log }: &Elected<C>,
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        let earlier = (1..=self.committed()).rev().find(|index| {
            let committed = place_of(*index).and_then(|place| self.committed.get(place));
            committed.is_some_and(|committed| committed.in_term < term)
        });
        // Compacted entries are compared at the snapshot's last index.
        let Some(index) = earlier.map(|index| index.max(log.base().index)) else { return };
        let known = self.committed_hash(index);
        if known.is_some() && log.prefix_hash(index) != known {
            let differs = |at: &Index| log.prefix_hash(*at) != self.committed_hash(*at);
            let missing = (log.base().index.max(1)..=index).find(differs);
            let place = (Some(term), missing);
            findings.fail(RaftCheck::LeaderCompleteness, vec![*leader], place, world);
        }
    }

    /// Records newly committed entries, and checks that the leaders of later terms had them when
    /// they were elected.
    fn observe_commit<S: StateMachine<Command = C>>(
        &mut self,
        server: &Server<S>,
        entries: &Entries,
        world: &World<ClusterNode<S>>,
        findings: &mut Findings,
    ) {
        let (log, in_term) = (server.log(), server.current_term());
        let known = self.committed();
        let Self { committed, configuration, .. } = self;
        entries.of_log(log, (known + 1, server.commit_index()), |index, stored| {
            if place_of(index) == Some(committed.len()) {
                committed.push(Committed { prefix_hash: stored.prefix_hash, in_term });
                if let Some(changed) = entries.configuration(index, stored.term) {
                    *configuration = *changed;
                }
            }
        });
        if self.committed() > known {
            for (term, elected) in self.successors.iter().filter(|(term, _)| **term > in_term) {
                self.check_complete(*term, elected, world, findings);
            }
        }
    }
}

/// Checks Leader Append-Only: a leader's previous log is a prefix of its current one (Raft §5.3).
fn check_append_only<S: StateMachine>(look: &Observation<'_, S>, findings: &mut Findings) {
    let Observation { server, before, now, world } = *look;
    if now.led.is_none() || now.led != before.led || before.last_index < server.log().base().index {
        return;
    }
    if server.log().prefix_hash(before.last_index) != Some(before.prefix_hash) {
        let place = (Some(now.term), Some(before.last_index));
        findings.fail(RaftCheck::LeaderAppendOnly, vec![server.id()], place, world);
    }
}

/// Checks Log Matching: entries with the same index and term have the same prefix (Raft §5.3). A
/// prefix hash covers all earlier entries, so only the log's last known entry is compared. The
/// entries after it are added to the record.
fn check_matching<S: StateMachine>(
    look: &Observation<'_, S>,
    entries: &mut Entries,
    findings: &mut Findings,
) {
    let (server, log) = (look.server, look.server.log());
    // Fast path: another server has already stored the same entries.
    let last = entries.known(look.now.last_index, log.last_term());
    if last.is_some_and(|known| known.prefix_hash == look.now.prefix_hash) {
        return;
    }
    let last_known = entries.last_known(log);
    if let Some((index, known)) = last_known
        && log.prefix_hash(index) != Some(known.prefix_hash)
    {
        let nodes = vec![known.by, server.id()];
        let place = (Some(known.term), Some(index));
        findings.fail(RaftCheck::LogMatching, nodes, place, look.world);
    }
    let first_new = last_known.map_or(1, |(index, _)| index + 1);
    entries.record(first_new, log, server.id());
}
