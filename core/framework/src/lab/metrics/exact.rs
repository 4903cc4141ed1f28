//! Measurements that must not depend on the width of a [`Record`](super::Record)'s buckets.
//!
//! In a run of an hour, a bucket is a second wide. It would miss an election of a quarter of a
//! second, or count it as a whole second. These values are therefore taken at each step.

use std::ops::Range;

use lockstep_kernel::time::SECOND_US;

use super::Run;
use crate::lab::cluster::meter::has_leader;
use crate::lab::cluster::stalls::Stalls;
use crate::lab::{Event, EventKind};

/// The times without a leader, and the messages of the quietest server in each second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Exact {
    has_raft: bool,
    stalls: Stalls,
    leaderless_us: Vec<Range<u64>>,
    /// The number of messages that each server has sent in the current second.
    sent: Vec<u64>,
    fewest_sent: Vec<u64>,
}

impl Exact {
    pub(super) fn new(servers: usize, has_raft: bool) -> Self {
        let leaderless_us = has_raft.then_some(0..u64::MAX).into_iter().collect();
        let stalls = Stalls::default();
        Self { has_raft, stalls, leaderless_us, sent: vec![0; servers], fewest_sent: Vec::new() }
    }

    /// Lists the intervals, in microseconds, in which no Raft leader could commit.
    /// One that is not over ends at `u64::MAX`.
    #[must_use]
    pub fn leaderless_us(&self) -> &[Range<u64>] {
        &self.leaderless_us
    }

    /// Lists, for each whole second of the run, the fewest messages that any server sent in it.
    #[must_use]
    pub fn fewest_sent(&self) -> &[u64] {
        &self.fewest_sent
    }

    /// Closes every second that has ended by `time_us`.
    pub(super) fn pass(&mut self, time_us: u64) {
        while (self.fewest_sent.len() as u64) < time_us / SECOND_US {
            self.fewest_sent.push(self.sent.iter().copied().min().unwrap_or(0));
            self.sent.fill(0);
        }
    }

    /// Counts a message that a server has sent to another node, and follows the leaders' commits.
    pub(super) fn see(&mut self, event: &Event) {
        self.stalls.see(event);
        if let (EventKind::Sent { id, .. }, Some(sent)) =
            (&event.what, self.sent.get_mut(event.node.index()))
            && id.from != id.to
        {
            *sent += 1;
        }
    }

    /// Notes whether the run has a leader after a step at `now_us`.
    pub(super) fn look(&mut self, now_us: u64, run: &Run) {
        let is_leaderless = self.has_raft && !has_leader(run, &self.stalls, now_us);
        match self.leaderless_us.last_mut().filter(|last| last.end == u64::MAX) {
            Some(open) if !is_leaderless => open.end = now_us,
            None if is_leaderless => self.leaderless_us.push(now_us..u64::MAX),
            _ => {}
        }
    }
}
