//! Majority quorums: the index that a majority stores, and the result of a vote.
//!
//! Raft's safety rests on one fact: any two majorities of the same set share a member. So if a
//! majority stores an entry, at least one server that votes for the next leader has it (Raft
//! §5.4.3). And two candidates cannot both win one term (§5.2).
//!
//! During joint consensus (dissertation §4.3), a decision needs a majority of the old members *and*
//! a majority of the new ones. [`configuration`](super::configuration) combines the two. A
//! configuration that is not joint has an empty set of old voters. These functions treat an empty
//! set as agreeing to everything, so only the new voters decide.
//!
//! These functions are pure, and run for every reply that a leader receives. Tests compare them
//! with the published cases of etcd's raft and with a brute-force count over all subsets.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::log::Index;

/// The capacity of a `NodeSet`.
const MAX_VOTERS: usize = u64::BITS as usize;

/// The state of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum VoteResult {
    /// A quorum granted the vote. Further replies cannot change that.
    Won,
    /// Too many voters refused. Further replies cannot change that.
    Lost,
    /// The result depends on outstanding replies.
    Pending,
}

/// Returns the size of a majority: more than half of `voters`, or 1 if there are none.
#[must_use]
pub const fn majority(voters: NodeSet) -> u32 {
    voters.len() / 2 + 1
}

/// Tells whether `nodes` includes a majority of `voters`. Always true if there are no voters.
#[must_use]
pub const fn reached(voters: NodeSet, nodes: NodeSet) -> bool {
    voters.is_empty() || voters.intersection(nodes).len() >= majority(voters)
}

/// Returns the highest index that a majority of `voters` stores, given each voter's match index.
/// Returns [`Index::MAX`] if there are no voters.
///
/// The caller must still check that the entry is from the leader's current term before it commits
/// it (Raft §5.4.2).
#[must_use]
pub fn committed(voters: NodeSet, match_index: impl Fn(NodeId) -> Index) -> Index {
    // Insertion sort, highest first. For so few voters it takes half the time of counting the
    // replicas of each index.
    let mut sorted = [0; MAX_VOTERS];
    let mut count = 0;
    for voter in voters.iter() {
        let index = match_index(voter);
        let mut slot = count;
        while slot > 0 && sorted[slot - 1] < index {
            sorted[slot] = sorted[slot - 1];
            slot -= 1;
        }
        sorted[slot] = index;
        count += 1;
    }
    if count == 0 { Index::MAX } else { sorted[majority(voters) as usize - 1] }
}

/// Returns the state of a vote. `ballot` gives each voter's reply, if any. A vote without voters is
/// won.
#[must_use]
pub fn vote(voters: NodeSet, ballot: impl Fn(NodeId) -> Option<bool>) -> VoteResult {
    let (mut granted, mut refused) = (NodeSet::EMPTY, NodeSet::EMPTY);
    for voter in voters.iter() {
        match ballot(voter) {
            Some(true) => granted = granted.with(voter),
            Some(false) => refused = refused.with(voter),
            None => {}
        }
    }
    if reached(voters, granted) {
        VoteResult::Won
    } else if reached(voters, voters.minus(refused)) {
        VoteResult::Pending
    } else {
        VoteResult::Lost
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_is_more_than_half() {
        let sizes = [0, 1, 2, 3, 4, 5, 9, 64].map(|count| majority(NodeSet::first(count)));
        assert_eq!(sizes, [1, 1, 2, 2, 3, 3, 5, 33]);
    }

    #[test]
    fn sixty_four_voters_are_counted_too() {
        let all = NodeSet::first(64);
        assert_eq!(committed(all, |node| Index::from(node.0)), 31);
        assert_eq!(vote(all, |node| Some(node.0 < 33)), VoteResult::Won);
        assert_eq!(vote(all, |node| (node.0 < 32).then_some(true)), VoteResult::Pending);
        assert_eq!(vote(all, |node| Some(node.0 < 32)), VoteResult::Lost);
    }
}
