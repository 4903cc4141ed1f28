//! The results that clients have got for one key, against which later answers are compared.

use std::rc::Rc;

use super::Ledger;
use crate::protocol::{Object, RequestId, Sibling, Version, Versions};

/// A result that a single copy would not have given.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Anomaly {
    /// A read lacks a write that was acknowledged before it began.
    Stale,
    /// A read lacks a write that an earlier read has returned.
    Reversed,
    /// A write has a lower version than one that was acknowledged before it began.
    Lost,
}

/// An acknowledged write whose version is below that of an earlier result.
#[derive(Clone, Copy, Debug)]
struct Loser {
    request: RequestId,
    /// The highest version that any client knew of when the write began.
    winner: Version,
}

/// The results for a key so far.
#[derive(Clone, Debug, Default)]
pub(super) struct Results {
    /// The acknowledged writes that no other one has replaced. Without vectors, that is the one
    /// with the highest version. `None` spares an empty list its allocation.
    written: Option<Rc<[Sibling]>>,
    /// The merged results of all reads.
    read: Object,
    /// The last acknowledged write that has lost, until a write exceeds its winner. Versions do not
    /// show that it has replaced the earlier values.
    loser: Option<Loser>,
}

impl Results {
    /// Returns the acknowledged writes that no other one has replaced.
    pub(super) fn written(&self) -> &[Sibling] {
        self.written.as_deref().unwrap_or_default()
    }

    /// Records the result of a read.
    pub(super) fn add_read(&mut self, answer: &Object) {
        self.read = self.read.merged(answer);
    }

    /// Records an acknowledged write. `before` has the results from the time when it began.
    pub(super) fn add_write(&mut self, write: &Sibling, before: &Self, ledger: &Ledger) {
        if ledger.versions() == Versions::Vector {
            let kept = ledger.unread(std::slice::from_ref(write), self.written().iter().collect());
            self.written = Some(kept.into_iter().chain([write]).cloned().collect());
            return;
        }
        if self.highest_written() < Some(write.version) {
            self.written = Some(Rc::new([write.clone()]));
        }
        match before.highest_written().max(before.read.version()) {
            Some(winner) if winner > write.version => {
                self.loser = Some(Loser { request: write.request, winner });
            }
            _ => self.loser = self.loser.filter(|loser| loser.winner > write.version),
        }
    }

    fn highest_written(&self) -> Option<Version> {
        self.written().first().map(|write| write.version)
    }

    /// Compares the answer to a write that began after these results.
    pub(super) fn anomaly_of_write(&self, answer: &Object, ledger: &Ledger) -> Option<Anomaly> {
        let is_ordered = ledger.versions() != Versions::Vector;
        (is_ordered && !ledger.includes(answer, self.written())).then_some(Anomaly::Lost)
    }

    /// Compares the answer to a read that began after these results.
    pub(super) fn anomaly_of_read(&self, answer: &Object, ledger: &Ledger) -> Option<Anomaly> {
        // Up to the winner's version, the order in time decides which value is the newer one.
        let loser = self.loser.filter(|loser| answer.version() <= Some(loser.winner));
        if let (Some(loser), [write]) = (loser, answer.siblings())
            && ledger.order(write.request) >= ledger.order(loser.request)
        {
            return None;
        }
        if !ledger.includes(answer, self.read.siblings()) {
            return Some(Anomaly::Reversed);
        }
        (loser.is_some() || !ledger.includes(answer, self.written())).then_some(Anomaly::Stale)
    }
}
