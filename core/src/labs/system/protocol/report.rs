//! Reports: the leader's machine tells the store whom its failure detector has given up.
//!
//! The keeper of the ring is then asked to remove these brokers, as a person would ask it, and to
//! add them when they are trusted again. That is sooner than by its own grace, and more often
//! wrong. Machines may disagree, so only the leader of the highest term is listened to.

use super::rules::{Bug, Bugs};
use crate::labs::detectors::protocol::node::Node;
use crate::labs::detectors::protocol::opinion::{Detector, Opinion};
use crate::sim::digest::{Digest, Encode};
use crate::sim::node_set::NodeSet;

/// After how long a report is repeated, in microseconds: it may have been lost.
const REPEAT_US: u64 = 500_000;

/// Whom the leader's machine takes for failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// The term that it leads.
    pub term: u64,
    /// The machines that it has given up.
    pub failed: NodeSet,
}

impl Encode for Report {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.term);
        digest.word(self.failed.bits());
    }
}

/// Who reports for a machine.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reporter {
    /// The term that the machine leads, if it does.
    pub leads: Option<u64>,
    /// The last report, and when it was sent, in microseconds of the machine's clock.
    last: Option<(Report, u64)>,
}

impl Reporter {
    /// The report that is to be sent now, if one is.
    pub fn due(&mut self, detectors: &Node, by: Detector, now_us: u64) -> Option<Report> {
        let term = self.leads?;
        let failed = detectors
            .setup()
            .others()
            .filter(|about| detectors.opinion(*about, by) >= Some(Opinion::Failed));
        let report = Report { term, failed: failed.collect() };
        if self
            .last
            .is_some_and(|(last, at_us)| last == report && now_us.abs_diff(at_us) < REPEAT_US)
        {
            return None;
        }
        self.last = Some((report, now_us));
        Some(report)
    }
}

/// What the store remembers of reports. It outlives a crash, as the keeper's list of removed
/// brokers does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Heard {
    /// The highest term of a report.
    pub term: u64,
    /// The brokers that were removed because of reports, and not by a person.
    pub removed: NodeSet,
}

impl Heard {
    /// Returns what the store remembers after a crash.
    #[must_use]
    pub fn recovered(self, bugs: Bugs) -> Self {
        if bugs.has(Bug::RemovalsForgotten) { Self::default() } else { self }
    }
}
