//! A cache's part in moving a *shard* (a group of lines) from a failed home to another home. The
//! numbered rules are in [`store`].
//!
//! [`store`]: crate::protocol::store

use lockstep_kernel::process::NodeId;

use super::{CacheController, CachedLine};
use crate::protocol::address::Line;
use crate::protocol::assignment::Seat;
use crate::protocol::message::Request;
use crate::protocol::outlet::Outlet;
use crate::protocol::state::CacheState;
use crate::protocol::store::StoreMessage;

impl CacheController {
    /// Sets the store: the node that keeps the homes' memory durable.
    pub(in crate::protocol) const fn use_store(&mut self, store: NodeId) {
        self.store = Some(store);
    }

    /// Hands back the copies from `home` before the session with it ends (rule 4).
    ///
    /// The cache cannot tell whether the home is alive. So it sends its modified lines to the home.
    /// A live home takes them, unless it has already given up on this cache. The cache also sends
    /// every copy to the store, in case the shard moves to a new home.
    pub(super) fn return_copies(&mut self, home: NodeId, outlet: &mut dyn Outlet) {
        use CacheState::{EI_A, MI_A, SI_A};
        let Some(store) = self.store else { return };
        let session = self.session_with(home);
        for line in (0..).map(Line).take(self.lines.len()) {
            let CachedLine { state, words, .. } = *self.line(line);
            let has_data = state.may_read() || matches!(state, MI_A | EI_A | SI_A);
            if !has_data || self.assignment.home_of(line) != home {
                continue;
            }
            if state == CacheState::M {
                self.request(line, Request::PutM(words), outlet);
            }
            outlet.send_unlinked(store, StoreMessage::Return { home, session, line, words });
        }
    }

    /// Records the new home of `shard`, drops its stale lines, and retries a pending operation on
    /// such a line.
    pub(super) fn handle_shard_move(&mut self, shard: u8, seat: Seat, outlet: &mut dyn Outlet) {
        let is_same_home = self.assignment.seat(shard).home == seat.home;
        if !self.assignment.learn(shard, seat) {
            return;
        }
        // The new home starts with an empty directory, so drop all lines of the shard (rule 3). The
        // exception is a shard that returns to the same home, for example after a restart. That
        // home may already have served this cache in a new session, so drop only the requests that
        // still wait for data.
        let is_stale = |(line, copy): &(Line, &CachedLine)| {
            self.assignment.shard_of(*line) == shard && (!is_same_home || copy.state.awaits_data())
        };
        let lines = (0..).map(Line).zip(&self.lines);
        let stale: u64 = lines.filter(is_stale).map(|(line, _)| line.bit()).sum();
        let has_moved = |line: Line| stale & line.bit() != 0;
        self.drop_lines(has_moved, outlet);
        let asked = self.asked.map(|asked| asked.operation.line());
        if let Some(line) = asked.filter(|line| has_moved(*line)) {
            self.advance_operation(line, outlet);
        }
    }
}
