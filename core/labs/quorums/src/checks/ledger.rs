//! The record of who wrote what, and what each writer had read. It decides which write may replace
//! which, and reads no version vector.

use lockstep_kernel::shared_map::{SharedMap, SharedSet};
use lockstep_raft::store::Text;

use crate::protocol::{Object, RequestId, Sibling, Version, Versions};

/// A client's `put`.
#[derive(Clone, Debug)]
struct Write {
    /// The number of puts that began before it.
    order: usize,
    /// The result of its client's last read of the key.
    read: Object,
    /// The first version with which it has been seen.
    version: Option<Version>,
    /// The time at which that version was first seen.
    seen_us: u64,
}

/// A way in which versions and puts fail to pair up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Clash {
    /// Two puts have the same version.
    VersionReused,
    /// A put has two versions.
    PutRepeated,
}

/// The record of all puts.
#[derive(Clone, Debug)]
pub(super) struct Ledger {
    versions: Versions,
    writes: SharedMap<RequestId, Write>,
    /// The versions that have been seen, each with its key.
    used: SharedSet<(Version, Text)>,
}

impl Ledger {
    pub(super) fn new(versions: Versions) -> Self {
        Self { versions, writes: SharedMap::default(), used: SharedSet::default() }
    }

    /// Returns the source of versions.
    pub(super) const fn versions(&self) -> Versions {
        self.versions
    }

    /// Returns the number of puts that began before a put.
    pub(super) fn order(&self, request: RequestId) -> usize {
        self.writes.get(&request).map_or(0, |write| write.order)
    }

    /// Returns the time at which a write was first on a disk or in a delivered message.
    pub(super) fn seen_us(&self, sibling: &Sibling) -> u64 {
        self.writes.get(&sibling.request).map_or(0, |write| write.seen_us)
    }

    /// Records the start of a put, whose client has last read `read`.
    pub(super) fn begin(&mut self, request: RequestId, read: Object) {
        let order = self.writes.len();
        self.writes.insert(request, Write { order, read, version: None, seen_us: 0 });
    }

    /// Records a write that is on a disk or in a message.
    pub(super) fn see(&mut self, key: &Text, sibling: &Sibling, now_us: u64) -> Option<Clash> {
        match self.writes.get(&sibling.request)?.version {
            Some(version) => (version != sibling.version).then_some(Clash::PutRepeated),
            None => {
                let write = self.writes.get_mut(&sibling.request)?;
                (write.version, write.seen_us) = (Some(sibling.version), now_us);
                let count = self.used.len();
                self.used.insert((sibling.version, key.clone()));
                (self.used.len() == count).then_some(Clash::VersionReused)
            }
        }
    }

    /// Tells whether `holder` has each of `writes`, or a successor: a write with a higher version,
    /// or with vectors one whose client had read it, directly or through other writes.
    pub(super) fn includes(&self, holder: &Object, writes: &[Sibling]) -> bool {
        let held = holder.siblings();
        let mut missing = writes.iter().filter(|write| held.binary_search(write).is_err());
        if self.versions == Versions::Vector {
            self.unread(held, missing.collect()).is_empty()
        } else {
            missing.all(|write| holder.version() > Some(write.version))
        }
    }

    /// Returns those of `ancestors` that were not read on the way to one of `held`.
    pub(super) fn unread<'a>(
        &self,
        held: &[Sibling],
        mut ancestors: Vec<&'a Sibling>,
    ) -> Vec<&'a Sibling> {
        let orders = ancestors.iter().map(|ancestor| self.order(ancestor.request));
        let Some(first) = orders.min() else { return ancestors };
        let mut open: Vec<RequestId> = held.iter().map(|sibling| sibling.request).collect();
        let mut visited = SharedSet::default();
        while let Some(request) = open.pop().filter(|_| !ancestors.is_empty()) {
            // A client can only have read writes that began before its own.
            let write = self.writes.get(&request).filter(|write| write.order > first);
            if let Some(write) = write.filter(|_| !visited.contains(&request)) {
                visited.insert(request);
                let read = write.read.siblings();
                ancestors.retain(|ancestor| read.binary_search(ancestor).is_err());
                open.extend(read.iter().map(|sibling| sibling.request));
            }
        }
        ancestors
    }

    /// Tells whether the client of one sibling had read another.
    pub(super) fn has_false_siblings(&self, object: &Object) -> bool {
        let siblings = object.siblings();
        let writes = siblings.iter().filter_map(|sibling| self.writes.get(&sibling.request));
        let mut read = writes.flat_map(|write| write.read.siblings());
        siblings.len() > 1 && read.any(|earlier| siblings.binary_search(earlier).is_ok())
    }
}
