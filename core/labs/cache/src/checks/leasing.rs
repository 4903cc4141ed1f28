//! The checks of leases, lost writes and write-back deadlines.
//!
//! - A cache uses a copy only while its lease is valid by its own clock. A home gives up on a cache
//!   only after that lease has expired.
//! - If a line reverts to older contents, the home has reported a possible loss. The older contents
//!   then count as the latest write, unless a cache turns out to have the newer ones.
//! - No line stays modified for longer than the write-back bound. The time starts when a cache is
//!   first seen with a latest write that memory lacks, even another cache's write. It ends when the
//!   copy leaves `M` or memory has the data. With leases, data passed between owners also goes to
//!   the home; without them, the time restarts for the next owner.

use lockstep_kernel::process::NodeId;

use super::CacheCheck;
use super::evidence::Seen;
use super::monitor::{CacheMonitor, Observation};
use crate::protocol::address::Line;
use crate::protocol::home::{Home, HomeLine};
use crate::protocol::lease::Tenancy;
use crate::protocol::node::CacheNode;

/// The time that a fast clock may skip through rounding, in microseconds.
const ROUNDED_US: u64 = 2;

impl CacheMonitor {
    fn fail_timed(
        &mut self,
        check: CacheCheck,
        nodes: Vec<NodeId>,
        line: Option<Line>,
        look: &Observation<'_, impl Sized>,
    ) {
        let place = (None, line.map(|line| u64::from(line.0)));
        self.findings.fail_unless(self.missing.clocks(), check, nodes, place, look.now);
    }

    /// Checks that the cache had a valid lease when it served an operation on `line`.
    pub(super) fn check_lease(&mut self, look: &Observation<'_, CacheNode>, line: Line) {
        let controller = look.process.controller();
        let home = self.assignment.home_of(line);
        let until_us = controller.lease_until_us(home);
        if until_us.is_none_or(|until_us| until_us <= look.clock_us) {
            self.fail_timed(CacheCheck::LeaseRespected, vec![look.node], Some(line), look);
        }
    }

    /// Records a cache's new write-back bound, and restarts the time for its unsaved lines.
    pub(super) fn bound(&mut self, look: &Observation<'_, CacheNode>, bound_us: u64) {
        self.caches[look.node.index()].bound_us = bound_us;
        for record in &mut self.lines {
            if record.unsaved.is_some_and(|(node, _)| node == look.node) {
                record.unsaved = Some((look.node, look.clock_us));
            }
        }
    }

    /// Checks that no line of the observed cache is modified past its write-back deadline.
    pub(super) fn observe_deadlines(&mut self, look: &Observation<'_, CacheNode>) {
        let unsaved = (0..).map(Line).zip(&self.lines).filter_map(|(line, record)| {
            let (node, since_us) = record.unsaved?;
            (node == look.node && look.up).then_some((since_us, line))
        });
        let Some((first_us, line)) = unsaved.min() else { return };
        self.bounded = true;
        let due_us = first_us + self.caches[look.node.index()].bound_us + ROUNDED_US;
        let late_us = look.clock_us.saturating_sub(due_us);
        // A cache that is paused, or may have been at the deadline, is not at fault.
        let since_us = look.now.moment.time_us.saturating_sub(late_us);
        if late_us > 0 && since_us > self.surveyed_us && !self.circumstances.held {
            self.fail_timed(CacheCheck::LossBounded, vec![look.node], Some(line), look);
        }
    }

    /// Records the sessions that a home has ended, and the losses that it has reported.
    pub(super) fn observe_losses(&mut self, look: &Observation<'_, Home>) {
        let place = self.placement.place_of_home(look.node);
        let tenancies = look.process.tenancies();
        let mut before = std::mem::take(&mut self.homes[place].tenancies);
        before.resize(tenancies.len(), Tenancy::default());
        for (cache, (before, now)) in (0..).map(NodeId).zip(before.iter().zip(tenancies)) {
            let ended = before.heard_us.is_some() && now.number == before.number;
            if before.number != now.number && before.number != 0 {
                self.gives_up(look.node, cache);
            }
            if ended && now.heard_us.is_none() {
                self.gives_up(look.node, cache);
                self.check_given_up(look, cache, now.number);
            }
        }
        before.copy_from_slice(tenancies);
        self.homes[place].tenancies = before;
        let losses = look.process.losses();
        let count = look.process.losses_count();
        let seen = std::mem::replace(&mut self.homes[place].losses, count);
        for loss in losses.iter().filter(|loss| loss.number > seen) {
            if !self.is_home_of(look, loss.line) {
                continue;
            }
            let HomeLine { words, open, .. } = *look.process.line(loss.line);
            let record = &mut self.lines[loss.line.index()];
            if open.is_some_and(|grant| grant.orphaned) {
                // The home waits for the previous owner's data, which will be the surviving value.
                record.awaits_memory = true;
            } else if words != record.words {
                record.before_loss = Some(record.words);
                record.words = words;
            }
        }
    }

    /// Marks the lines of `home` whose only copy may have been with `cache`, whose session has
    /// ended.
    fn gives_up(&mut self, home: NodeId, cache: NodeId) {
        for (line, record) in (0..).map(Line).zip(&mut self.lines) {
            record.gave_up |=
                self.assignment.home_of(line) == home && record.parties.contains(cache);
        }
    }

    /// Checks that the lease of `cache` had expired when the home gave up on it.
    fn check_given_up(&mut self, look: &Observation<'_, Home>, cache: NodeId, session: u32) {
        let lasts = (look.lease)(cache, look.node).is_some_and(|number| number == session);
        if lasts {
            self.fail_timed(CacheCheck::LeaseRespected, vec![look.node, cache], None, look);
        }
    }

    /// Fails `LossReported`: the line reverted to older contents after the home gave up on a cache,
    /// and the home reported no loss.
    pub(super) fn lost(&mut self, look: &Observation<'_, Home>, line: Line) {
        let record = &mut self.lines[line.index()];
        let writer = record.writer;
        let words = look.process.line(line).words;
        let evidence = record.differs((Seen::Memory, look.node), line, &words);
        record.words = words;
        let nodes = [look.node].into_iter().chain(writer).collect();
        self.fail(CacheCheck::LossReported, nodes, (Some(line), evidence), look.now);
    }
}
