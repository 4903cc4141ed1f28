//! The work that is left at the end of a run: copies that replicas lack, and quorums that cannot
//! form. The [liveness checks](super::progress) judge only fault-free periods, so they need this
//! record to stop holding after an earlier one.
//!
//! The comments of the two checks say when their work is overdue. These cases add to them:
//!
//! Row `quorums` of `overdue-work`: Work of `replicas_converge` is also overdue if running replicas
//! have disagreed on a key for ten timeouts, ever since some time during a fault. For
//! `quorum_answers`, a server with a hung disk, or behind a link that loses half of its messages,
//! counts as unreachable unless a write is acknowledged.

use lockstep_framework::lab::declared::Observed;
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;
use lockstep_kernel::shared_map::SharedMap;
use lockstep_raft::store::Text;

use super::{Checks, Demands, Outcome};
use crate::protocol::{Object, Server, Sibling};

/// The record of lasting faults and their effects.
#[derive(Clone, Debug)]
pub(super) struct Outages {
    /// For each server that is up and not paused, the time since which it has been so.
    running_since_us: Vec<Option<u64>>,
    /// The time since which no coordinator has reached both a read quorum and a write quorum.
    no_quorum_since_us: Option<u64>,
    /// The keys on which the running replicas have disagreed in every sample since a time during a
    /// fault. While both sides of a partition take writes, no single write is missing for long.
    split_since_us: SharedMap<Text, u64>,
    next_sample_us: u64,
}

impl Outages {
    pub(super) fn new(servers: u8) -> Self {
        Self {
            running_since_us: vec![Some(0); servers.into()],
            no_quorum_since_us: None,
            split_since_us: SharedMap::default(),
            next_sample_us: 0,
        }
    }

    /// Forgets the disagreements, once copies have reached all running replicas again.
    pub(super) fn end_splits(&mut self) {
        self.split_since_us = SharedMap::default();
    }

    /// Lists those of `servers` that are up and not paused.
    fn running(&self, servers: NodeSet) -> NodeSet {
        servers.iter().filter(|id| self.running_since_us[id.index()].is_some()).collect()
    }
}

impl Checks {
    /// Follows the faults after an intervention, and samples the replicas once in each timeout.
    pub(super) fn observe_outages(&mut self, world: &Observed<'_, Server>) {
        let now_us = world.now_us();
        if world.last_fault_us() == now_us {
            self.survey(world);
        }
        if now_us >= self.outages.next_sample_us {
            self.outages.next_sample_us = now_us + self.cluster.timeout_us;
            self.sample_splits(world);
        }
    }

    #[cold]
    fn survey(&mut self, world: &Observed<'_, Server>) {
        let now_us = world.now_us();
        for (node, since_us) in world.nodes().zip(&mut self.outages.running_since_us) {
            *since_us = (node.up && !node.paused).then(|| since_us.unwrap_or(now_us));
        }
        let running = self.outages.running(self.cluster.servers);
        let working = || running.iter().filter(|id| !world.node(*id).has_hung_disk());
        let eligible = Demands::of(&self.settings).eligible(&self.cluster);
        let needed = self.settings.read_replies.max(self.settings.write_acks);
        let has_quorum = |coordinator: NodeId| {
            let is_reached = |id: &NodeId| *id == coordinator || world.can_talk(coordinator, *id);
            working().filter(is_reached).collect::<NodeSet>().intersection(eligible).len() >= needed
        };
        let since_us = self.outages.no_quorum_since_us.unwrap_or(now_us);
        self.outages.no_quorum_since_us = (!working().any(has_quorum)).then_some(since_us);
    }

    #[cold]
    fn sample_splits(&mut self, world: &Observed<'_, Server>) {
        let (known, replicas) = (&self.outages.split_since_us, self.running_replicas());
        let is_faulty = world.fault_free_since_us().is_none() || self.has_stopped_replica(world);
        if !is_faulty && known.is_empty() {
            return;
        }
        let mut splits = SharedMap::default();
        for key in replicas.iter().flat_map(|id| self.watches[id.index()].disk.copies.keys()) {
            let since_us = known.get(key).copied().or_else(|| is_faulty.then(|| world.now_us()));
            if let Some(since_us) = since_us.filter(|_| self.is_split(key)) {
                splits.insert(key.clone(), since_us);
            }
        }
        self.outages.split_since_us = splits;
    }

    fn running_replicas(&self) -> NodeSet {
        self.outages.running(self.cluster.replicas)
    }

    /// Tells whether a running replica is partitioned off, or waits for a hung disk.
    pub(super) fn has_stopped_replica(&self, world: &Observed<'_, Server>) -> bool {
        self.running_replicas().iter().any(|replica| !world.takes_part(replica))
    }

    /// Tells whether the running replicas have different copies of a key.
    fn is_split(&self, key: &Text) -> bool {
        let replicas = self.running_replicas().iter();
        let mut copies = replicas.map(|id| self.watches[id.index()].disk.copies.get(key));
        copies.next().is_some_and(|first| copies.any(|copy| copy != first))
    }

    /// Returns the time since which the running replicas have not converged, if they have not.
    pub(super) fn diverged_since_us(&self) -> Option<u64> {
        let lacks = self.cluster.servers.iter().flat_map(|holder| {
            let disk = &self.watches[holder.index()].disk;
            let copies = disk.copies.iter().filter(move |_| self.cluster.replicas.contains(holder));
            let copies = copies.map(|(key, copy)| (key, copy, self.cluster.replicas));
            let hints = disk.hints.iter().map(|((key, to), hint)| (key, hint, NodeSet::of(*to)));
            copies.chain(hints).flat_map(move |(key, object, replicas)| {
                replicas.iter().filter_map(move |to| self.lacked_since_us(to, key, object, holder))
            })
        });
        let splits = self.outages.split_since_us.iter().filter(|(key, _)| self.is_split(key));
        lacks.chain(splits.map(|(_, since_us)| *since_us)).min()
    }

    /// Returns the time since which a running replica has lacked a part of `holder`'s object.
    fn lacked_since_us(
        &self,
        replica: NodeId,
        key: &Text,
        object: &Object,
        holder: NodeId,
    ) -> Option<u64> {
        let running_since_us = |server: NodeId| self.outages.running_since_us[server.index()];
        let started_us = running_since_us(replica)?;
        let copy = self.watches[replica.index()].disk.copy(key);
        let acknowledged = self.results.get(key).map_or(&[][..], |results| results.written());
        let since_us = |write: &[Sibling]| {
            // Nobody is owed a write that has failed, while its holder is down.
            let is_owed = acknowledged.contains(&write[0]);
            let offered_us = if is_owed { 0 } else { running_since_us(holder)? };
            Some(self.ledger.seen_us(&write[0]).max(offered_us).max(started_us))
        };
        let lacked = object.siblings().chunks(1).filter(|it| !self.ledger.includes(&copy, it));
        lacked.filter_map(since_us).min()
    }

    /// Returns the time since which no quorum could form, whether or not a client has asked.
    pub(super) fn no_quorum_since_us(&self) -> Option<u64> {
        // A write that has got through a lossy network shows that a quorum is possible.
        Some(self.outages.no_quorum_since_us?.max(self.last_write_us))
    }

    /// Returns the start of the last operation, if it is unanswered and a fault lasts. With small
    /// quorums the servers can work on while the clients are cut off from all of them.
    pub(super) fn unanswered_since_us(&self, world: &Observed<'_, Server>) -> Option<u64> {
        let last = self.operations.last()?;
        let is_unanswered = !matches!(last.outcome, Outcome::Answered(_))
            && world.node(last.request.client).up
            && world.fault_free_since_us().is_none();
        is_unanswered.then_some(last.begun_us)
    }
}
