//! Cluster configurations and the valid changes between them (dissertation, chapter 4).
//!
//! Servers cannot all switch configuration at the same moment. If some count majorities of the new
//! members while others count majorities of the old ones, those majorities may not overlap, and one
//! term could have two leaders. The dissertation gives two solutions, and this module implements
//! both.
//!
//! - **One server at a time** (§4.1): if one server is added or removed, every old majority
//!   overlaps every new one, so the change can take effect at once. See [`Configuration::simple`].
//! - **Joint consensus** (§4.3): any change can pass through a *joint* configuration, in which each
//!   decision needs a majority of the old voters (`outgoing`) and a majority of the new ones
//!   (`voters`). Its quorums overlap both the old and the new ones. See
//!   [`Configuration::enter_joint`] and [`Configuration::leave_joint`].
//!
//! A *learner* (§4.2.1) receives the log, but has no vote and counts towards no quorum. An outgoing
//! voter that will become a learner stays in `learners_next` until the joint configuration ends.
//!
//! The rules follow the `confchange` package of etcd's raft, and pass its published test cases. A
//! configuration is a small plain value; the server decides when it takes effect.

use std::error::Error;
use std::fmt::{self, Display, Formatter};

use lockstep_kernel::digest::{Digest, Encode};
use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::log::Index;
use super::quorum::{self, VoteResult};

/// A cluster's members. The configuration is joint if `outgoing` is not empty.
///
/// Invariants: no learner is in `voters` or `outgoing`, and every server in `learners_next` is in
/// `outgoing` but not in `voters`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Configuration {
    /// The voters; in a joint configuration, the new voters.
    pub voters: NodeSet,
    /// The old voters of a joint configuration; otherwise empty.
    pub outgoing: NodeSet,
    /// The members that receive the log but do not vote.
    pub learners: NodeSet,
    /// The outgoing voters that become learners when the joint configuration ends.
    pub learners_next: NodeSet,
    /// Whether the leader leaves the joint configuration automatically once it is committed.
    pub auto_leave: bool,
}

/// A change to one server's membership.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Change {
    /// Makes the server a voter.
    Voter(NodeId),
    /// Makes the server a learner.
    Learner(NodeId),
    /// Removes the server.
    Remove(NodeId),
}

/// The reason why a configuration change is invalid.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ChangeError {
    /// No voter would remain.
    NoVoterLeft,
    /// More than one voter would change, so old and new majorities might not overlap.
    NotOneAtATime,
    /// A simple change was requested in a joint configuration, which must be left first.
    SimpleWhileJoint,
    /// The configuration is already joint.
    AlreadyJoint,
    /// A configuration without voters cannot become joint.
    NoVotersYet,
    /// Only a joint configuration can be left.
    NotJoint,
}

impl Display for ChangeError {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        formatter.write_str(match self {
            Self::NoVoterLeft => "removed all voters",
            Self::NotOneAtATime => "more than one voter changed without entering joint config",
            Self::SimpleWhileJoint => "can't apply simple config change in joint config",
            Self::AlreadyJoint => "config is already joint",
            Self::NoVotersYet => "can't make a zero-voter config joint",
            Self::NotJoint => "can't leave a non-joint config",
        })
    }
}

impl Error for ChangeError {}

impl Configuration {
    /// Creates a configuration with these voters and no learners.
    #[must_use]
    pub const fn of(voters: NodeSet) -> Self {
        Self {
            voters,
            outgoing: NodeSet::EMPTY,
            learners: NodeSet::EMPTY,
            learners_next: NodeSet::EMPTY,
            auto_leave: false,
        }
    }

    /// Tells whether decisions need majorities of both the old and the new voters.
    #[must_use]
    pub const fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// Returns all servers that receive the log: voters and learners.
    #[must_use]
    pub const fn members(&self) -> NodeSet {
        self.all_voters().union(self.learners).union(self.learners_next)
    }

    /// Returns all voters, including the outgoing voters of a joint configuration.
    #[must_use]
    pub const fn all_voters(&self) -> NodeSet {
        self.voters.union(self.outgoing)
    }

    /// Tells whether the vote of `node` counts.
    #[must_use]
    pub const fn is_voter(&self, node: NodeId) -> bool {
        self.all_voters().contains(node)
    }

    /// Tells whether `node` is a learner. A server in `learners_next` is still a voter.
    #[must_use]
    pub const fn is_learner(&self, node: NodeId) -> bool {
        self.learners.contains(node)
    }

    /// Returns the highest index that a quorum stores, or [`Index::MAX`] without voters. In a joint
    /// configuration, a quorum is a majority of the old voters together with a majority of the new
    /// ones (dissertation §4.3).
    #[must_use]
    pub fn committed(&self, match_index: impl Fn(NodeId) -> Index) -> Index {
        let of_new = quorum::committed(self.voters, &match_index);
        if self.is_joint() {
            of_new.min(quorum::committed(self.outgoing, match_index))
        } else {
            of_new
        }
    }

    /// Returns the state of a vote. A joint vote must be won among both the old and the new voters,
    /// and is lost if it is lost among either (dissertation §4.3).
    #[must_use]
    pub fn vote(&self, ballot: impl Fn(NodeId) -> Option<bool>) -> VoteResult {
        let of_new = quorum::vote(self.voters, &ballot);
        match (of_new, quorum::vote(self.outgoing, ballot)) {
            (VoteResult::Won, VoteResult::Won) => VoteResult::Won,
            (VoteResult::Lost, _) | (_, VoteResult::Lost) => VoteResult::Lost,
            _ => VoteResult::Pending,
        }
    }

    /// Tells whether `nodes` includes a quorum.
    #[must_use]
    pub const fn reached(&self, nodes: NodeSet) -> bool {
        quorum::reached(self.voters, nodes) && quorum::reached(self.outgoing, nodes)
    }

    /// Tells whether every quorum of this configuration overlaps every quorum of `other`. Without
    /// that, the two could make conflicting decisions (dissertation §4.1).
    ///
    /// Searches for two disjoint quorums by trying every way to divide the common voters between
    /// them. With `n` common voters there are 2ⁿ ways, and a cluster has at most nine voters.
    #[must_use]
    pub fn overlaps(&self, other: &Self) -> bool {
        let common = self.all_voters().intersection(other.all_voters());
        let mut side = common;
        loop {
            // This configuration gets the common voters in `side`, and `other` gets the rest. Each
            // also gets the voters that only it has. If both then have a quorum, the two quorums
            // share no voter.
            let own = self.all_voters().minus(common).union(side);
            let others = other.all_voters().minus(side);
            if self.reached(own) && other.reached(others) {
                return false;
            }
            if side.is_empty() {
                return true;
            }
            // The next smaller subset.
            side = NodeSet::from_bits(side.bits() - 1).intersection(common);
        }
    }

    /// Applies changes directly, without a joint configuration. They may add or remove at most one
    /// voter, and any number of learners (dissertation §4.1).
    ///
    /// # Errors
    /// If the configuration is joint, more than one voter would change, or no voter would remain.
    pub fn simple(&self, changes: &[Change]) -> Result<Self, ChangeError> {
        if self.is_joint() {
            return Err(ChangeError::SimpleWhileJoint);
        }
        let changed = self.with(changes)?;
        let came_or_went =
            self.voters.minus(changed.voters).union(changed.voters.minus(self.voters));
        if came_or_went.len() > 1 {
            return Err(ChangeError::NotOneAtATime);
        }
        Ok(changed)
    }

    /// Returns the joint configuration of this one and the changed one (dissertation §4.3). With
    /// `auto_leave`, the leader moves on to the changed configuration as soon as the joint one is
    /// committed.
    ///
    /// # Errors
    /// If the configuration is already joint or has no voters, or if no voter would remain.
    pub fn enter_joint(&self, auto_leave: bool, changes: &[Change]) -> Result<Self, ChangeError> {
        if self.is_joint() {
            return Err(ChangeError::AlreadyJoint);
        }
        if self.voters.is_empty() {
            return Err(ChangeError::NoVotersYet);
        }
        Self { outgoing: self.voters, auto_leave, ..*self }.with(changes)
    }

    /// Returns the new configuration that follows this joint one (dissertation §4.3).
    ///
    /// # Errors
    /// If the configuration is not joint.
    pub fn leave_joint(&self) -> Result<Self, ChangeError> {
        if !self.is_joint() {
            return Err(ChangeError::NotJoint);
        }
        let learners = self.learners.union(self.learners_next);
        let left = Self { learners, ..Self::of(self.voters) };
        left.assert_consistent();
        Ok(left)
    }

    /// Returns the changes that lead to `voters` and `learners`: additions first, then removals.
    /// Omits changes that already hold, or that will hold once a joint configuration ends.
    #[must_use]
    pub fn changes_to(&self, voters: NodeSet, learners: NodeSet) -> Vec<Change> {
        let new_voters = voters.minus(self.voters);
        let new_learners = learners.minus(self.learners.union(self.learners_next));
        let here = self.voters.union(self.learners).union(self.learners_next);
        let gone = here.minus(voters).minus(learners);
        let coming = new_voters.iter().map(Change::Voter);
        let coming = coming.chain(new_learners.iter().map(Change::Learner));
        coming.chain(gone.iter().map(Change::Remove)).collect()
    }

    /// Applies the changes in order.
    fn with(&self, changes: &[Change]) -> Result<Self, ChangeError> {
        let changed = changes.iter().fold(*self, |configuration, change| match *change {
            Change::Voter(node) => configuration.with_voter(node),
            Change::Learner(node) => configuration.with_learner(node),
            Change::Remove(node) => configuration.without(node),
        });
        changed.assert_consistent();
        if changed.voters.is_empty() { Err(ChangeError::NoVoterLeft) } else { Ok(changed) }
    }

    fn with_voter(self, node: NodeId) -> Self {
        let changed = self.without(node);
        Self { voters: changed.voters.with(node), ..changed }
    }

    fn with_learner(self, node: NodeId) -> Self {
        let changed = self.without(node);
        if self.outgoing.contains(node) {
            Self { learners_next: changed.learners_next.with(node), ..changed }
        } else {
            Self { learners: changed.learners.with(node), ..changed }
        }
    }

    /// Removes `node`. An outgoing voter keeps its vote until the joint configuration ends.
    fn without(self, node: NodeId) -> Self {
        Self {
            voters: self.voters.without(node),
            learners: self.learners.without(node),
            learners_next: self.learners_next.without(node),
            ..self
        }
    }

    fn assert_consistent(&self) {
        assert!(self.learners.intersection(self.all_voters()).is_empty(), "learners do not vote");
        assert!(self.learners_next.minus(self.outgoing).is_empty(), "they still vote");
        assert!(self.learners_next.intersection(self.voters).is_empty(), "they will not vote");
        assert!(self.is_joint() || !self.auto_leave, "there is something to leave");
    }
}

impl Encode for Configuration {
    fn encode(&self, digest: &mut Digest) {
        let sets = [self.voters, self.outgoing, self.learners, self.learners_next];
        sets.iter().for_each(|set| digest.word(set.bits()));
        digest.word(u64::from(self.auto_leave));
    }
}

/// A set of nodes, displayed with numbers from 1, as in server names.
struct Names(NodeSet);

impl Display for Names {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        let names: Vec<String> =
            self.0.iter().map(|node| (u32::from(node.0) + 1).to_string()).collect();
        write!(formatter, "({})", names.join(" "))
    }
}

/// Uses etcd's format, with nodes numbered from 1 like their names: `voters=(2 3)&&(1 2)
/// learners=(4) learners_next=(1) autoleave`.
impl Display for Configuration {
    fn fmt(&self, formatter: &mut Formatter<'_>) -> fmt::Result {
        write!(formatter, "voters={}", Names(self.voters))?;
        if self.is_joint() {
            write!(formatter, "&&{}", Names(self.outgoing))?;
        }
        if !self.learners.is_empty() {
            write!(formatter, " learners={}", Names(self.learners))?;
        }
        if !self.learners_next.is_empty() {
            write!(formatter, " learners_next={}", Names(self.learners_next))?;
        }
        if self.auto_leave { formatter.write_str(" autoleave") } else { Ok(()) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(nodes: &[u8]) -> NodeSet {
        nodes.iter().map(|node| NodeId(*node)).collect()
    }

    /// Dissertation §4.1, figure 4.2: if three servers become five in one step, majorities need not
    /// overlap.
    #[test]
    fn majorities_of_three_and_of_five_need_not_meet() {
        let (three, five) =
            (Configuration::of(set(&[0, 1, 2])), Configuration::of(set(&[0, 1, 2, 3, 4])));
        assert!(!three.overlaps(&five));
        let changes = three.changes_to(five.voters, NodeSet::EMPTY);
        assert_eq!(three.simple(&changes), Err(ChangeError::NotOneAtATime));
        let joint = three.enter_joint(true, &changes).expect("three voters");
        assert!(three.overlaps(&joint) && joint.overlaps(&five) && joint.overlaps(&joint));
        assert_eq!(joint.leave_joint(), Ok(five));
    }

    #[test]
    fn a_configuration_is_written_with_the_names_of_its_servers() {
        let joint = Configuration {
            voters: set(&[1, 2]),
            outgoing: set(&[0, 1]),
            learners: set(&[3]),
            learners_next: set(&[0]),
            auto_leave: true,
        };
        let written = "voters=(2 3)&&(1 2) learners=(4) learners_next=(1) autoleave";
        assert_eq!(joint.to_string(), written);
        assert_eq!(Configuration::default().to_string(), "voters=()");
    }

    #[test]
    fn configurations_that_differ_are_encoded_differently() {
        let of = |configuration: Configuration| {
            let mut digest = Digest::new();
            configuration.encode(&mut digest);
            digest.value()
        };
        let (one, base) = (set(&[1]), Configuration::of(set(&[0])));
        let different = [
            base,
            Configuration { voters: one, ..base },
            Configuration { outgoing: one, ..base },
            Configuration { learners: one, ..base },
            Configuration { learners_next: one, ..base },
            Configuration { auto_leave: true, ..base },
        ];
        let mut digests = different.map(of);
        digests.sort_unstable();
        assert!(digests.windows(2).all(|pair| pair[0] != pair[1]));
    }
}
