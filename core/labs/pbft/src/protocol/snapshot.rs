//! Snapshots, with which a stable checkpoint shortens the journal (section 4.3).
//!
//! A replica takes a snapshot when a checkpoint becomes stable. Once the records up to there are on
//! disk, the snapshot replaces them, and the next write stores the shorter journal. A restart
//! rebuilds the same state from either journal.

use std::collections::BTreeMap;
use std::rc::Rc;

use lockstep_kernel::node_set::NodeSet;

use super::{
    Checkpoint, Journal, NewView, Number, Record, Replica, Signed, Slot, Stable, State, View,
    ViewChange,
};

/// The length below which a journal is not worth shortening.
const MIN_RECORDS: usize = 64;

/// The fields of a [`Replica`] that a restart rebuilds from the journal.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot {
    /// The number of records that it replaces, counted from the start of the run.
    records: usize,
    view: View,
    view_change: Option<Signed<ViewChange>>,
    pub(crate) new_view: Option<Signed<NewView>>,
    served_view: View,
    assigned: Number,
    log: BTreeMap<Number, Slot>,
    state: State,
    pub(crate) stable: Rc<Stable>,
    checkpoints: Vec<(Checkpoint, State)>,
}

/// Returns the number of records by which a journal has been shortened.
fn records_saved(journal: &Journal) -> usize {
    if let Some(Record::Snapshot(snapshot)) = journal.get(0) { snapshot.records - 1 } else { 0 }
}

/// Counts the records that were ever written to a journal, including those in its snapshot.
#[must_use]
pub fn records_written(journal: &Journal) -> usize {
    records_saved(journal) + journal.len()
}

/// Lists the records after the first `count` that were ever written. If its snapshot replaces more
/// than these, the list starts with the snapshot.
pub fn records_from(journal: &Journal, count: usize) -> impl Iterator<Item = &Record> {
    journal.iter_from(count.saturating_sub(records_saved(journal)))
}

impl Replica {
    /// Returns the state that a replay of its journal would produce.
    #[must_use]
    pub fn snapshot(&self) -> Snapshot {
        // The journal has only its own votes, and the pre-prepares that it has accepted.
        let own = NodeSet::of(self.id);
        let primary = self.cluster.primary(self.new_view.as_ref().map_or(0, |it| it.view));
        let mut log = BTreeMap::new();
        for (number, slot) in &self.log {
            let slot = Slot {
                accepted: slot.accepted.clone(),
                prepares: slot.prepares.replayed(own.with(primary)),
                commits: slot.commits.replayed(own),
                prepared: slot.prepared.clone(),
                decided: slot.decided.clone(),
            };
            if slot != Slot::default() {
                log.insert(*number, slot);
            }
        }
        Snapshot {
            records: records_written(&self.journal),
            view: self.view,
            view_change: self.view_change.clone(),
            new_view: self.new_view.clone(),
            served_view: self.served_view,
            assigned: self.assigned,
            log,
            state: self.state.clone(),
            stable: Rc::clone(&self.stable),
            checkpoints: self.checkpoints.clone(),
        }
    }

    /// Sets the state to that of a snapshot.
    pub(super) fn restore(&mut self, snapshot: &Snapshot) {
        Snapshot {
            records: _,
            view: self.view,
            view_change: self.view_change,
            new_view: self.new_view,
            served_view: self.served_view,
            assigned: self.assigned,
            log: self.log,
            state: self.state,
            stable: self.stable,
            checkpoints: self.checkpoints,
        } = snapshot.clone();
    }

    /// Takes a snapshot, unless the journal is short or an earlier one still waits for the disk.
    pub(super) fn plan_snapshot(&mut self) {
        if self.journal.len() >= MIN_RECORDS && self.next_snapshot.is_none() {
            self.next_snapshot = Some(Rc::new(self.snapshot()));
        }
    }

    /// Replaces the oldest records by the snapshot, if they are all on `disk`.
    pub(super) fn shorten_journal(&mut self, disk: &Journal) {
        let Some(snapshot) = self.next_snapshot.take_if(|it| it.records <= records_written(disk))
        else {
            return;
        };
        let (long, replaced) = (std::mem::take(&mut self.journal), snapshot.records);
        self.journal.push(Record::Snapshot(snapshot));
        records_from(&long, replaced).for_each(|record| self.journal.push(record.clone()));
    }
}
