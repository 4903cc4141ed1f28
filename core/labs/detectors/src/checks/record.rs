//! How soon each detector noticed a failure, and how often it was wrong. Neither fails a check.

use lockstep_kernel::process::{NodeId, Process};
use lockstep_kernel::world::World;

use crate::protocol::node::Node;
use crate::protocol::opinion::{Detector, Detectors};

/// The number of recent detection times kept.
const LATEST: usize = 500;

/// The statistics of all detectors.
#[derive(Clone, Debug, Default)]
pub(super) struct Record {
    /// By node: the time at which it went down, in microseconds.
    down_us: Vec<Option<u64>>,
    /// By observer and observed node: the detectors that consider the observed node failed.
    failed: Vec<Vec<Detectors>>,
    /// By detector: how often a node that had not crashed was declared failed.
    pub(super) mistakes: [u64; Detector::ALL.len()],
    /// By detector: the time from a crash to its detection, once for each observer.
    pub(super) found_us: [Vec<u64>; Detector::ALL.len()],
    /// By detector: how often a node that was down was declared failed.
    pub(super) detections: [u64; Detector::ALL.len()],
    /// By node: the jobs that it has done before its last crash, and since.
    pub(super) jobs: Vec<(u64, u64)>,
}

impl Record {
    /// Updates the statistics after a step of node `at`.
    pub(super) fn look<P: Process>(&mut self, at: NodeId, node: &Node, world: &World<P>) {
        let (nodes, now_us) = (usize::from(node.setup().nodes), world.now_us());
        if self.failed.is_empty() {
            self.down_us.resize(nodes, None);
            self.jobs.resize(nodes, (0, 0));
            self.failed.resize_with(nodes, || vec![Detectors::default(); nodes]);
        }
        let (earlier, since_crash) = &mut self.jobs[at.index()];
        let done = u64::from(node.worker().done());
        // A crash resets the node's own count.
        *earlier += std::mem::replace(since_crash, done).saturating_sub(done);
        if !world.node(at).up {
            self.down_us[at.index()].get_or_insert(now_us);
            self.failed[at.index()].fill(Detectors::default());
            return;
        }
        self.down_us[at.index()] = None;
        for about in node.setup().others() {
            let failed = node.failed_by(about);
            let before = std::mem::replace(&mut self.failed[at.index()][about.index()], failed);
            let new = failed.minus(before);
            if !new.is_empty() {
                self.count(about, new, now_us);
            }
        }
    }

    /// Counts the detectors in `new`, which have just declared `about` failed.
    fn count(&mut self, about: NodeId, new: Detectors, now_us: u64) {
        for by in Detector::ALL.into_iter().filter(|by| new.contains(*by)) {
            let place = by as usize;
            let Some(down_us) = self.down_us[about.index()] else {
                self.mistakes[place] += 1;
                continue;
            };
            self.detections[place] += 1;
            let found_us = &mut self.found_us[place];
            if found_us.len() == LATEST {
                found_us.remove(0);
            }
            found_us.push(now_us - down_us);
        }
    }
}
