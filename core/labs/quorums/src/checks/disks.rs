//! The checks on the servers' disks. Each sync is compared with the one before it.

use lockstep_framework::lab::declared::{Assumption, Observed, ObservedNode, Report};
use lockstep_kernel::process::NodeId;
use lockstep_raft::store::Text;

use super::Checks;
use super::ledger::Clash;
use crate::Check;
use crate::protocol::{Disk, Object, Server, Sibling};

/// The checker's record of one server.
#[derive(Clone, Debug, Default)]
pub(super) struct Watch {
    /// The synced content of its disk.
    pub(super) disk: Disk,
    /// A fallback's state after its last step, synced or not.
    pub(super) written: Disk,
    last_sync: u64,
    disks_destroyed: u64,
}

impl Checks {
    /// Tells whether a server's disk includes `writes`. A destroyed disk may have, and a fallback
    /// may have handed them off, so both get the benefit of the doubt.
    pub(super) fn is_on_disk(&self, server: NodeId, key: &Text, writes: &[Sibling]) -> bool {
        let watch = &self.watches[server.index()];
        let includes = |object: &Object| self.ledger.includes(object, writes);
        if watch.disks_destroyed > 0 {
            true
        } else if self.cluster.replicas.contains(server) {
            includes(&watch.disk.copy(key))
        } else {
            let hints = watch.disk.hinted(key);
            let is_here_or_handed_off = |write: &Sibling| {
                let write = std::slice::from_ref(write);
                self.ledger.includes(&hints, write)
                    || self.cluster.replicas.iter().any(|it| self.is_on_disk(it, key, write))
            };
            writes.iter().all(is_here_or_handed_off)
        }
    }

    /// Tells whether each of `writes` is in a replica's copy or in a hint on some disk.
    pub(super) fn survive(&self, key: &Text, writes: &[Sibling]) -> bool {
        let held = |server: NodeId| {
            let disk = &self.watches[server.index()].disk;
            if self.cluster.replicas.contains(server) { disk.copy(key) } else { disk.hinted(key) }
        };
        writes.chunks(1).all(|write| {
            self.cluster.servers.iter().any(|server| self.ledger.includes(&held(server), write))
        })
    }

    /// Checks that the loss of disks has left a copy of every acknowledged write.
    fn check_survivors(&self, server: NodeId, report: &mut Report<'_>) {
        if !self.results.iter().all(|(key, results)| self.survive(key, results.written())) {
            let excuse = Some(Assumption::DisksDestroyed);
            report.fail_unless(excuse, Check::WriteSurvives, vec![server]);
        }
    }

    /// Checks the versions and the siblings of an object that `server` has stored or sent.
    pub(super) fn check_object(
        &mut self,
        (server, key, object): (NodeId, &Text, &Object),
        world: &Observed<'_, Server>,
        report: &mut Report<'_>,
    ) {
        let now_us = world.now_us();
        for clash in object.siblings().iter().filter_map(|it| self.ledger.see(key, it, now_us)) {
            // An empty disk does not know the puts that its server has coordinated.
            let excuse = world.disk_loss().filter(|_| clash == Clash::PutRepeated);
            report.fail_unless(excuse, Check::VersionUnique, vec![server]);
        }
        if self.ledger.has_false_siblings(object) {
            report.fail(Check::SiblingsConcurrent, vec![server]);
        }
    }

    /// Checks a server's latest sync: a copy gives way only to its successors, and a hint goes only
    /// once its replica has it.
    pub(super) fn check_disk(
        &mut self,
        node: &ObservedNode<'_, Server>,
        world: &Observed<'_, Server>,
        report: &mut Report<'_>,
    ) {
        let disks_destroyed = node.disks_destroyed();
        if self.watches[node.id.index()].disks_destroyed != disks_destroyed {
            self.watches[node.id.index()] = Watch { disks_destroyed, ..Watch::default() };
            self.has_lost_disk = true;
            self.check_survivors(node.id, report);
        }
        let watch = &mut self.watches[node.id.index()];
        if std::mem::replace(&mut watch.last_sync, node.last_sync()) == node.last_sync() {
            return;
        }
        let Some(now) = node.disk() else { return };
        let before = std::mem::replace(&mut watch.disk, now.clone());
        let mut kept = 0;
        for (key, copy) in now.copies.iter() {
            let old = before.copies.get(key);
            if old == Some(copy) {
                kept += 1;
                continue;
            }
            self.check_object((node.id, key, copy), world, report);
            kept += usize::from(old.is_some_and(|old| self.ledger.includes(copy, old.siblings())));
        }
        let keeps_copies = kept == before.copies.len();
        let includes = |now: Option<&Object>, old: &Object| {
            now.is_some_and(|now| now == old || self.ledger.includes(now, old.siblings()))
        };
        let keeps_hints = before.hints.iter().all(|(place, old)| {
            includes(now.hints.get(place), old)
                || self.is_on_disk(place.1, &place.0, old.siblings())
        });
        if !keeps_copies || !keeps_hints {
            report.fail(Check::WriteSurvives, vec![node.id]);
        }
        // A replica may have lost a hint with its disk, after it had acknowledged it.
        if self.has_lost_disk && before.hints.keys().any(|place| !now.hints.contains_key(place)) {
            self.check_survivors(node.id, report);
        }
    }
}
