//! The record of what a cluster has committed, from which queries are answered.
//!
//! Servers forget: a snapshot drops entries, and a crash resets the commit index and the state
//! machine. This record does not. Unlike the checks' record, it also follows a run that breaks
//! Raft's guarantees: an entry that a planted bug or a destroyed disk has lost is taken out.
//!
//! The lists are shared between copies, so a keyframe costs a few words for each client.

use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared::SharedList;
use lockstep_kernel::world::World;

use crate::lab::Node;
use crate::lab::machine::{AnyStateMachine, Command};
use crate::raft::log::{Entry, Index, Log, Term};
use crate::raft::server::{PerServer, Server};

/// A log entry that a leader made for a client's request. A retried request has several.
#[derive(Clone, Copy, Debug)]
struct Logged {
    client: NodeId,
    request: u64,
    index: Index,
    prefix_hash: u64,
}

impl Logged {
    /// Tells whether a log has this request at this index.
    fn is_in(&self, log: &Log<Command>) -> bool {
        let asked = log.entry(self.index).map(|it| (it.proposal.client, it.proposal.request));
        asked == Some((Some(self.client), self.request))
    }
}

/// A server as it was after its last step.
#[derive(Clone, Copy, Debug, Default)]
struct Seen {
    last_applied: Index,
    last_index: Index,
    is_leader: bool,
}

/// The record of one cluster.
#[derive(Clone, Debug, Default)]
pub struct Commits {
    servers: NodeSet,
    seen: PerServer<Seen>,
    /// The prefix hash of each entry that is committed and not lost, from index 1.
    committed: SharedList<u64>,
    /// The term in which the last of them was committed.
    term: Term,
    /// The most advanced state machine that a crash has wiped, and its last applied index.
    wiped: Option<Rc<(Index, AnyStateMachine)>>,
    /// The first of the committed entries that were lost last, if a server still stored it then.
    lost: Option<Rc<(Index, Entry<Command>)>>,
    /// By client: the entries of its requests to the key-value store, sorted by request.
    in_order: Vec<SharedList<Logged>>,
    /// The entries of requests that reached a leader after a later one of the same client.
    late: SharedList<Logged>,
}

impl Commits {
    /// Creates an empty record for the cluster of these servers.
    pub(crate) fn of(servers: NodeSet) -> Self {
        Self { servers, ..Self::default() }
    }

    fn servers<'a>(
        &self,
        world: &'a World<Node>,
    ) -> impl Iterator<Item = &'a Server<AnyStateMachine>> {
        self.servers.iter().filter_map(|node| world.node(node).process.server())
    }

    pub(crate) fn server<'a>(
        &self,
        node: NodeId,
        world: &'a World<Node>,
    ) -> Option<&'a Server<AnyStateMachine>> {
        self.servers.contains(node).then(|| world.node(node).process.server())?
    }

    fn last_index(&self) -> Index {
        self.committed.len() as Index
    }

    fn is_committed(&self, index: Index, prefix_hash: u64) -> bool {
        let place = index.checked_sub(1).and_then(|place| usize::try_from(place).ok());
        place.and_then(|place| self.committed.get(place)) == Some(&prefix_hash)
    }

    /// Returns the last index, at most `limit`, up to which a log matches the committed entries.
    pub(crate) fn common_prefix(&self, log: &Log<Command>, limit: Index) -> Index {
        let (base, last) = (log.base().index, limit.min(self.last_index()).min(log.last_index()));
        let agrees =
            |index: &Index| log.prefix_hash(*index).is_some_and(|it| self.is_committed(*index, it));
        // Entries inside a snapshot cannot be compared: they are taken to agree.
        (base..=last).rev().find(agrees).unwrap_or(base.saturating_sub(1).min(last))
    }

    /// Forgets the entries after an index, which are lost.
    fn truncate(&mut self, index: Index) {
        self.committed.truncate(usize::try_from(index).unwrap_or(usize::MAX));
        self.wiped.take_if(|wiped| wiped.0 > index);
    }

    /// Saves the committed entry after an index, if there is one: it is about to be lost.
    fn before_loss(&mut self, kept: Index, world: &World<Node>) {
        let index = kept + 1;
        let has_it = |log: &&Log<Command>| {
            log.prefix_hash(index).is_some_and(|prefix_hash| self.is_committed(index, prefix_hash))
        };
        let log = self.servers(world).map(Server::log).find(has_it);
        if let Some(entry) = log.and_then(|log| log.entry(index)) {
            self.lost = Some(Rc::new((index, entry.clone())));
        }
    }

    /// Returns the first of the committed entries that were lost last, with its index.
    pub(crate) fn lost(&self) -> Option<&(Index, Entry<Command>)> {
        self.lost.as_deref()
    }

    /// Saves the state machine of a node that is about to crash, if it is the most advanced.
    pub(crate) fn before_crash(&mut self, node: NodeId, world: &World<Node>) {
        let Some(server) = self.server(node, world) else { return };
        let applied = server.last_applied();
        let is_ahead = applied > self.wiped.as_ref().map_or(0, |wiped| wiped.0);
        if is_ahead && self.common_prefix(server.log(), applied) == applied {
            self.wiped = Some(Rc::new((applied, server.machine().clone())));
        }
    }

    /// Updates the record after a step that has changed a server.
    pub(crate) fn observe(&mut self, node: NodeId, world: &World<Node>) {
        let Some(server) = self.server(node, world) else { return };
        let log = server.log();
        let (last_applied, is_leader) = (server.last_applied(), server.is_leader());
        let now = Seen { last_applied, last_index: log.last_index(), is_leader };
        let before = std::mem::replace(&mut self.seen[node.index()], now);
        // Only a leader creates entries.
        if is_leader && now.last_index > before.last_index && server.machine().store().is_some() {
            (before.last_index + 1..=now.last_index).for_each(|index| self.note_entry(log, index));
        }
        // A leader of a later term must have every committed entry (Raft §5.4), and overwrites
        // those that it lacks. After the loss of a disk, terms may be used again.
        let lost_disk = || self.servers.iter().any(|it| world.node(it).disk.destroyed() > 0);
        if is_leader && !before.is_leader && (server.current_term() > self.term || lost_disk()) {
            let kept = self.common_prefix(log, Index::MAX);
            self.before_loss(kept, world);
            self.truncate(kept);
        }
        // An entry is lost, too, once no server stores it.
        if now.last_index < before.last_index {
            let stored = self.servers(world).map(|it| self.common_prefix(it.log(), Index::MAX));
            self.truncate(stored.max().unwrap_or(0));
        }
        // A follower applies what a leader has applied before it, and so is seldom the first.
        if last_applied > before.last_applied && (is_leader || last_applied > self.last_index()) {
            self.note_applied(server);
        }
    }

    /// Adds the entries that a server is the first to apply, in place of any that they contradict.
    fn note_applied(&mut self, server: &Server<AnyStateMachine>) {
        let (log, applied) = (server.log(), server.last_applied());
        let common = self.common_prefix(log, applied);
        if common < applied {
            if common < self.last_index() {
                self.truncate(common);
            }
            for index in common + 1..=applied {
                self.committed.push(log.prefix_hash(index).unwrap_or_default());
            }
            self.term = server.current_term();
        }
    }

    /// Indexes a leader's new entry by its client's request.
    fn note_entry(&mut self, log: &Log<Command>, index: Index) {
        let Some((entry, prefix_hash)) = log.entry(index).zip(log.prefix_hash(index)) else {
            return;
        };
        let (Some(client), request) = (entry.proposal.client, entry.proposal.request) else {
            return;
        };
        if self.in_order.len() <= client.index() {
            self.in_order.resize(client.index() + 1, SharedList::default());
        }
        let in_order = &mut self.in_order[client.index()];
        let is_late = in_order.last().is_some_and(|last| last.request > request);
        let list = if is_late { &mut self.late } else { in_order };
        list.push(Logged { client, request, index, prefix_hash });
    }

    /// Finds every entry that was ever made for a request.
    fn entries(&self, client: NodeId, request: u64) -> Vec<Logged> {
        let Some(list) = self.in_order.get(client.index()) else { return Vec::new() };
        let (mut low, mut high) = (0, list.len());
        while low < high {
            let middle = low.midpoint(high);
            match list.get(middle).is_some_and(|entry| entry.request < request) {
                true => low = middle + 1,
                false => high = middle,
            }
        }
        let is_it = |entry: &&Logged| (entry.client, entry.request) == (client, request);
        let in_order = (low..).map_while(|place| list.get(place).filter(is_it));
        in_order.chain(self.late.iter().filter(is_it)).copied().collect()
    }

    /// Tells whether a client's request is committed, and has not been lost since.
    pub(crate) fn is_kept(&self, (client, request): (NodeId, u64), world: &World<Node>) -> bool {
        self.entries(client, request).iter().any(|entry| {
            // Where a bug has split the cluster, each side commits entries of its own.
            let knows = |it: &Server<AnyStateMachine>| {
                entry.index <= it.commit_index() && entry.is_in(it.log())
            };
            self.is_committed(entry.index, entry.prefix_hash) || self.servers(world).any(knows)
        })
    }

    /// Counts the servers that store a client's request, in their log or in their snapshot.
    pub(crate) fn copies(&self, (client, request): (NodeId, u64), world: &World<Node>) -> usize {
        let entries = self.entries(client, request);
        let stores = |server: &&Server<AnyStateMachine>| {
            let (log, base) = (server.log(), server.log().base());
            let is_in_snapshot = |entry: &Logged| {
                entry.index <= base.index
                    && self.is_committed(entry.index, entry.prefix_hash)
                    && self.is_committed(base.index, base.prefix_hash)
            };
            entries.iter().any(|entry| entry.is_in(log) || is_in_snapshot(entry))
        };
        self.servers(world).filter(stores).count()
    }

    /// Returns the state machine that a crash has wiped, until a server has applied as much again.
    pub fn wiped(&self, world: &World<Node>) -> Option<&AnyStateMachine> {
        let (applied, machine) = self.wiped.as_deref()?;
        self.servers(world).all(|server| server.last_applied() < *applied).then_some(machine)
    }
}
