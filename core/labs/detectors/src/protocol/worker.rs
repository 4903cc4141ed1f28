//! The jobs that nodes run for each other. A node can send heartbeats while its worker is stalled.

use lockstep_kernel::process::NodeId;

/// A node's worker.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Worker {
    /// Whether the worker is stalled.
    is_stuck: bool,
    /// The queued jobs, each with its requester and the requester's job number.
    waiting: Vec<(NodeId, u32)>,
    /// The number of jobs done.
    done: u32,
    /// The number of job requests that this node has sent.
    asked: u32,
    /// The number of replies to those requests.
    answered: u32,
}

impl Worker {
    /// Tells whether the worker is stalled.
    #[must_use]
    pub const fn is_stuck(&self) -> bool {
        self.is_stuck
    }

    /// Returns the number of queued jobs.
    #[must_use]
    pub const fn waiting(&self) -> usize {
        self.waiting.len()
    }

    /// Returns the number of jobs done.
    #[must_use]
    pub const fn done(&self) -> u32 {
        self.done
    }

    /// Returns the number of job requests sent, and the number of replies received.
    #[must_use]
    pub const fn asked(&self) -> (u32, u32) {
        (self.asked, self.answered)
    }

    /// Counts a new job request and returns its number.
    pub(super) const fn next_request(&mut self) -> u32 {
        self.asked += 1;
        self.asked
    }

    /// Counts a reply to a job request.
    pub(super) const fn count_reply(&mut self) {
        self.answered += 1;
    }

    /// Runs a job and returns `true`, or queues it and returns `false` if the worker is stalled.
    pub(super) fn submit(&mut self, by: NodeId, number: u32) -> bool {
        if self.is_stuck {
            self.waiting.push((by, number));
        } else {
            self.done += 1;
        }
        !self.is_stuck
    }

    /// Stalls or resumes the worker. Resuming runs the queued jobs and returns them.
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
