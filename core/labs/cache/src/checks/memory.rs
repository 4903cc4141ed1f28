//! The checks of homes and the bus: the contents of memory, and the record of copies.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::CacheCheck;
use super::evidence::Seen;
use super::monitor::{CacheMonitor, Observation};
use crate::protocol::address::Line;
use crate::protocol::bus::Bus;
use crate::protocol::home::Home;
use crate::protocol::state::DirectoryState;
use crate::protocol::table::Interconnect;

/// Lists the lines in a bit set, for a memory of `count` lines.
fn lines(mut mask: u64, count: usize) -> impl Iterator<Item = Line> {
    mask &= u64::MAX >> (64 - count);
    std::iter::from_fn(move || {
        #[expect(clippy::cast_possible_truncation, reason = "a line is a bit of 64")]
        let line = (mask != 0).then(|| Line(mask.trailing_zeros() as u8));
        mask &= mask.wrapping_sub(1);
        line
    })
}

impl CacheMonitor {
    /// Checks a home after one of its steps.
    pub fn observe_home(&mut self, look: &Observation<'_, Home>) {
        self.unexpected(look, look.process.unexpected());
        if self.store.is_some() && *look.process.assignment() != self.assignment {
            self.observe_takeovers(look);
        }
        if self.circumstances.leases() {
            self.observe_losses(look);
        }
        for line in lines(look.touched, self.lines.len()) {
            if self.is_home_of(look, line) {
                self.compare_memory(look, line);
            }
        }
    }

    /// Checks the bus after one of its steps.
    pub fn observe_bus(&mut self, look: &Observation<'_, Bus>) {
        self.unexpected(look, look.process.unexpected());
        for line in lines(look.touched, self.lines.len()) {
            let there = look.process.line(line);
            let record = &mut self.lines[line.index()];
            record.owner = there.owner;
            record.remembers(there.words);
            record.busy = look.process.serving().is_some_and(|serving| serving.line == line);
            if there.owner.is_none() && !record.busy && there.words != record.words {
                self.stale_memory(look, line);
            }
            self.agree(look, line);
        }
    }

    /// Fails `NoUnexpected` if the count of unexpected messages at a home or the bus has risen.
    fn unexpected<N>(&mut self, look: &Observation<'_, N>, count: u32) {
        let place = self.placement.place_of_home(look.node);
        if std::mem::replace(&mut self.homes[place].unexpected, count) < count {
            self.fail(CacheCheck::NoUnexpected, vec![look.node], (None, None), look.now);
        }
    }

    fn stale_memory<N>(&mut self, look: &Observation<'_, N>, line: Line) {
        let record = &self.lines[line.index()];
        let writer = record.writer;
        let evidence = record.differs((Seen::Memory, look.node), line, &record.memory);
        let nodes = [look.node].into_iter().chain(writer).collect();
        self.fail(CacheCheck::DataValue, nodes, (Some(line), evidence), look.now);
    }

    /// Records a home's entry for `line`, and checks its memory against the latest write.
    fn compare_memory(&mut self, look: &Observation<'_, Home>, line: Line) {
        let home = look.process.line(line);
        let record = &mut self.lines[line.index()];
        (record.directory, record.owner, record.sharers) = (home.state, home.owner, home.sharers);
        record.busy = home.open.is_some();
        record.parties = home.open.map_or(NodeSet::EMPTY, |grant| {
            let both = [Some(grant.transaction.requester), grant.supplier];
            both.into_iter().flatten().collect()
        });
        record.parties = home.owner.map_or(record.parties, |owner| record.parties.with(owner));
        let serves = matches!(home.state, DirectoryState::I | DirectoryState::S);
        if record.awaits_memory && home.state.is_stable() {
            // The home may have forwarded the data that it waited for in the same step.
            record.awaits_memory = false;
            (record.words, record.before_loss) = (home.words, None);
        }
        if serves {
            record.recalls(|words| *words == home.words);
        }
        if serves && home.words != record.words && record.before_loss.is_some() {
            // The data of the owner before the lost one have reached the home: newer than what
            // memory had, older than what may be lost.
            record.words = home.words;
        }
        record.remembers(home.words);
        let gave_up = record.gave_up && serves;
        record.gave_up &= !serves;
        // With no owner, memory must hold the latest write (data-value invariant, Primer §2.3).
        if serves && home.words != record.words {
            if gave_up {
                self.lost(look, line);
            } else {
                self.stale_memory(look, line);
            }
        }
        self.agree(look, line);
    }

    /// Checks that the directory or the bus agrees with the caches, unless `line` is in a
    /// transaction.
    pub(super) fn agree<N>(&mut self, look: &Observation<'_, N>, line: Line) {
        let record = &self.lines[line.index()];
        if !record.unstable.is_empty() || record.busy || !record.directory.is_stable() {
            return;
        }
        let owner = record.owner.map_or(NodeSet::EMPTY, NodeSet::of);
        let odd = if self.placement.interconnect == Interconnect::Bus {
            // A bus knows the owner only.
            record.writers.minus(owner).union(owner.minus(record.writers))
        } else {
            let owns = matches!(record.directory, DirectoryState::E | DirectoryState::M);
            let writers = if owns { owner } else { NodeSet::EMPTY };
            let known = record.sharers.union(owner);
            // With leases, the directory may still list a cache that has dropped its copy.
            let leases = self.circumstances.leases();
            let gone = if leases { NodeSet::EMPTY } else { known.minus(record.readers) };
            record.readers.minus(known).union(gone).union(record.writers.minus(writers))
        };
        if odd.is_empty() {
            return;
        }
        let uses = |node: &NodeId| (look.uses)(*node, line);
        let odd: Vec<NodeId> = odd.iter().filter(uses).collect();
        if !odd.is_empty() {
            let home = self.assignment.home_of(line);
            let evidence = self.contradiction(look.state, line, &odd);
            let nodes = [home].into_iter().chain(odd).collect();
            self.fail(CacheCheck::DirectoryAgrees, nodes, (Some(line), Some(evidence)), look.now);
        }
    }
}
