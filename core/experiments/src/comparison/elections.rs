//! The times at which a run gets a new leader.

use lockstep_kernel::process::NodeId;
use lockstep_kernel::time::Window;

use super::Verdict;

/// The changes of leader so far.
#[derive(Debug, Default)]
pub(super) struct Elections {
    /// The highest term, round or view that has had a leader, and that leader.
    latest: Option<(u64, NodeId)>,
    /// The time at which each new leader took over.
    times_us: Vec<u64>,
}

impl Elections {
    /// Records that a server leads in a term, round or view.
    pub(super) fn observe(&mut self, server: NodeId, epoch: u64, now_us: u64) {
        if self.latest >= Some((epoch, server)) {
            return;
        }
        // Every run begins with n1 as its leader.
        if self.latest.is_some() || server != NodeId(0) {
            self.times_us.push(now_us);
        }
        self.latest = Some((epoch, server));
    }

    /// Returns the time from the beginning of a phase to its first new leader. If the clients
    /// resume after a gap, it is the last leader that took over before the gap ended.
    pub(super) fn new_leader_us(&self, phase: Window, service: Verdict) -> Option<u64> {
        let mut times_us =
            self.times_us.iter().filter(|it| (phase.from_us..phase.to_us).contains(it));
        let time_us = match service {
            Verdict::Resumes { gap } => times_us.rfind(|time_us| **time_us <= gap.to_us),
            _ => times_us.next(),
        };
        Some(time_us? - phase.from_us)
    }
}
