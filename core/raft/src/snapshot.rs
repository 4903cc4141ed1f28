//! Snapshots, which replace a prefix of the log with the state that it produced (Raft §7).
//!
//! A server saves its state to disk, and then no longer needs the entries that led to that state. A
//! snapshot holds the last included index and term (for the next consistency check), the
//! configuration at that index, the state machine *and* the client sessions.
//!
//! A leader that no longer has the next entry a follower needs sends its snapshot instead.
//!
//! A server takes a snapshot just before it applies new entries, not right after. So every
//! committed entry stays in a log long enough for the simulator's checks to see it.
//!
//! Difference from the paper: a snapshot travels in one message. Figure 13 splits it into chunks
//! because packets are small, but no rule depends on that.

use lockstep_kernel::digest::{Digest, Encode};

use super::log::{Base, Index};
use super::session::Sessions;
use super::state_machine::StateMachine;

/// A snapshot.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Snapshot<S: StateMachine> {
    /// The last included index and term, and the configuration at that index.
    pub base: Base,
    /// The state machine at that index.
    pub machine: S,
    /// The client sessions at that index.
    pub sessions: Sessions<S::Answer>,
    /// The number of commands executed up to that index.
    pub effects: u64,
}

impl<S: StateMachine> Snapshot<S> {
    /// Returns the index of the last included entry.
    #[must_use]
    pub const fn last_index(&self) -> Index {
        self.base.index
    }
}

impl<S: StateMachine> Encode for Snapshot<S> {
    /// Encodes the hash of the compacted entries. The state machine is left out, because those
    /// entries determine it. The configuration and the session count are included because a planted
    /// bug can lose them.
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.base.index);
        digest.word(self.base.term);
        digest.word(self.base.prefix_hash);
        self.base.configuration.encode(digest);
        digest.word(self.sessions.iter().count() as u64);
        digest.word(self.effects);
    }
}
