//! The work that nodes do for each other, which is what heartbeats are to tell of, and do not.

use crate::sim::process::NodeId;

/// A node's worker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Worker {
    /// Whether it stands still.
    is_stuck: bool,
    /// What it has yet to do: for whom, and their number for it.
    waiting: Vec<(NodeId, u32)>,
    /// How much it has done.
    done: u32,
    /// How much this node has asked others for.
    asked: u32,
    /// How much of that was done.
    answered: u32,
}

impl Worker {
    /// Whether it stands still.
    #[must_use]
    pub const fn is_stuck(&self) -> bool {
        self.is_stuck
    }

    /// How many jobs wait.
    #[must_use]
    pub const fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// How many jobs it has done.
    #[must_use]
    pub const fn done(&self) -> u32 {
        self.done
    }

    /// How many jobs others were asked for, and how many of these they have done.
    #[must_use]
    pub const fn asked(&self) -> (u32, u32) {
        (self.asked, self.answered)
    }

    /// Others are asked for one more job: its number.
    pub(super) const fn ask(&mut self) -> u32 {
        self.asked += 1;
        self.asked
    }

    /// Somebody else has done a job.
    pub(super) const fn answered(&mut self) {
        self.answered += 1;
    }

    /// A job has come. `true`: it is done at once.
    pub(super) fn take(&mut self, by: NodeId, number: u32) -> bool {
        if self.is_stuck {
            self.waiting.push((by, number));
        } else {
            self.done += 1;
        }
        !self.is_stuck
    }

    /// The work stands still from now on, or goes on. The jobs that are done at once.
    pub(super) fn set_stuck(&mut self, is_stuck: bool) -> Vec<(NodeId, u32)> {
        self.is_stuck = is_stuck;
        if is_stuck {
            return Vec::new();
        }
        let waiting = std::mem::take(&mut self.waiting);
        self.done += u32::try_from(waiting.len()).unwrap_or(u32::MAX);
        waiting
    }
}
