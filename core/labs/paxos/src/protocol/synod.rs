//! The synod: the rules by which one value is chosen.
//!
//! From Lamport, *Paxos Made Simple* (2001), section 2.2. This file has no messages, timers or
//! disks. Its caller must put an acceptor on disk before it sends that acceptor's reply, and must
//! never use a ballot twice (section 2.5).

use std::fmt;

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

/// A proposal number. Ballots are ordered by round, then by server, so no two servers share one.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Ballot {
    /// The round.
    pub round: u64,
    /// The proposer that owns the ballot.
    pub server: NodeId,
}

impl Ballot {
    /// Returns the ballot of `server` in the round after that of `seen`, or in round 1.
    #[must_use]
    pub const fn after(seen: Option<Self>, server: NodeId) -> Self {
        let round = if let Some(seen) = seen { seen.round + 1 } else { 1 };
        Self { round, server }
    }
}

impl fmt::Display for Ballot {
    /// Writes `2.3` for round 2 of the third node.
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}.{}", self.round, self.server.0 + 1)
    }
}

impl Encode for Ballot {
    fn encode(&self, digest: &mut Digest) {
        digest.word(self.round);
        digest.word(self.server.0.into());
    }
}

/// A proposal that an acceptor has accepted.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Vote<V> {
    /// The ballot.
    pub ballot: Ballot,
    /// The value.
    pub value: V,
}

impl<V: Encode> Encode for Vote<V> {
    fn encode(&self, digest: &mut Digest) {
        self.ballot.encode(digest);
        self.value.encode(digest);
    }
}

/// An acceptor's state. All of it belongs on disk.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Acceptor<V> {
    /// The highest ballot that it has promised or voted in.
    pub promised: Option<Ballot>,
    /// Its last vote.
    pub vote: Option<Vote<V>>,
}

impl<V> Default for Acceptor<V> {
    fn default() -> Self {
        Self { promised: None, vote: None }
    }
}

impl<V> Acceptor<V> {
    /// Phase 1b: promises never to vote below `ballot`. The promise must report [`Self::vote`].
    ///
    /// # Errors
    /// Returns the ballot that is already promised, if it is not lower.
    pub fn prepare(&mut self, ballot: Ballot) -> Result<(), Ballot> {
        match self.promised {
            Some(promised) if promised >= ballot => Err(promised),
            _ => {
                self.promised = Some(ballot);
                Ok(())
            }
        }
    }

    /// Phase 2b: votes for `value` in `ballot`.
    ///
    /// # Errors
    /// Returns the ballot that is already promised, if it is higher.
    pub fn accept(&mut self, ballot: Ballot, value: V) -> Result<(), Ballot> {
        match self.promised {
            Some(promised) if promised > ballot => Err(promised),
            // A vote also raises the promise, or a lower ballot could overwrite it. The paper's
            // text omits this rule; Lamport's TLA+ specification has it.
            _ => {
                *self = Self { promised: Some(ballot), vote: Some(Vote { ballot, value }) };
                Ok(())
            }
        }
    }
}

/// The promises that a proposer has collected for one ballot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Promises<V> {
    acceptors: NodeSet,
    highest: Option<(NodeId, Vote<V>)>,
}

impl<V> Default for Promises<V> {
    fn default() -> Self {
        Self { acceptors: NodeSet::EMPTY, highest: None }
    }
}

impl<V: Clone> Promises<V> {
    /// Records the promise of `acceptor`, with the last vote that it reports.
    pub fn add(&mut self, acceptor: NodeId, vote: Option<Vote<V>>) {
        self.acceptors = self.acceptors.with(acceptor);
        // A reported vote may already be chosen. Keep the one with the highest ballot: the
        // proposer adopts its value (Paxos Made Simple §2.2).
        if let Some(vote) = vote
            && self.highest.as_ref().is_none_or(|(_, highest)| vote.ballot > highest.ballot)
        {
            // Rule: adopt, with value
            // Rule: adopt_in_slot, with value
            self.highest = Some((acceptor, vote));
        }
    }

    /// Returns the acceptors that have promised.
    #[must_use]
    pub const fn acceptors(&self) -> NodeSet {
        self.acceptors
    }

    /// Returns the reported vote with the highest ballot, and the first acceptor to report it.
    #[must_use]
    pub const fn highest(&self) -> Option<&(NodeId, Vote<V>)> {
        self.highest.as_ref()
    }

    /// Phase 2a: returns the value to propose once a quorum has promised. The highest reported
    /// vote may have been chosen, so its value wins. Only if there is none may `own` be proposed.
    pub fn value(&self, own: V) -> V {
        self.highest.as_ref().map_or(own, |(_, vote)| vote.value.clone())
    }
}
