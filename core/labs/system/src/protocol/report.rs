//! Reports of failed machines. The Raft leader asks its own failure detector which machines have
//! failed, and sends the list to the node `store`.
//!
//! Each *machine* runs a Raft server and a queue broker. The *keeper*, on `store`, decides which
//! brokers are on the queue's hash ring. Without reports, the keeper removes a broker that has been
//! silent for a *grace period*.
//!
//! When a report lists a machine, the store asks the keeper to remove its broker, as an operator
//! would. When a later report no longer lists the machine, the store has the broker added back.
//! This is faster than the grace period, but removes live brokers more often. A deposed leader may
//! still send reports, so the store accepts only those of the highest term that it has seen.

use lockstep_detectors::protocol::node::Node;
use lockstep_detectors::protocol::opinion::{Detector, MemberState};
use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;

use super::rules::{Bug, Bugs};

/// The interval at which an unchanged report is resent in case it was lost, in microseconds.
const REPEAT_US: u64 = 500_000;

/// A report of the machines that the leader's machine considers failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Report {
    /// The leader's term.
    pub term: u64,
    /// The machines considered failed.
    pub failed: NodeSet,
}

impl Encode for Report {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.term);
        digest.word(self.failed.bits());
    }
}

/// The sender of a machine's reports.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Reporter {
    /// The machine's term, if it is the Raft leader.
    pub leads: Option<u64>,
    /// The last report, and when it was sent, in microseconds of the machine's clock.
    last: Option<(Report, u64)>,
}

impl Reporter {
    /// Returns the report to send now, if any. `by` selects the detector.
    pub fn due(&mut self, detectors: &Node, by: Detector, now_us: u64) -> Option<Report> {
        // Only the leader reports, because the machines' detectors may disagree.
        let term = self.leads?;
        let failed = detectors
            .setup()
            .others()
            .filter(|about| detectors.opinion(*about, by) >= Some(MemberState::Failed));
        let report = Report { term, failed: failed.collect() };
        if self
            .last
            .is_some_and(|(last, at_us)| last == report && now_us.abs_diff(at_us) < REPEAT_US)
        {
            // Unchanged and sent recently: wait before repeating it.
            return None;
        }
        self.last = Some((report, now_us));
        Some(report)
    }
}

/// The store's state about reports. It survives a crash, like the keeper's list of removed brokers.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Heard {
    /// The highest Raft term of any report received.
    pub term: u64,
    /// The brokers that were removed because of reports, and not by an operator.
    pub removed: NodeSet,
}

impl Heard {
    /// Returns what the store remembers after a crash.
    #[must_use]
    pub fn recovered(self, bugs: Bugs) -> Self {
        if bugs.has(Bug::RemovalsForgotten) { Self::default() } else { self }
    }
}
