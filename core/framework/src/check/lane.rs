//! The state of a node as a small number, which determines the colour of its timeline lane.

use lockstep_kernel::enums::{variant_name, variants};
use lockstep_kernel::world::Node;
use strum::VariantArray;

use crate::raft::ClusterNode;
use crate::raft::party::{Activity, Actor};
use crate::raft::server::{Role, Server};
use crate::raft::state_machine::StateMachine;

/// The state that a node's timeline lane shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq, VariantArray, strum::VariantNames)]
#[strum(serialize_all = "snake_case")]
pub enum LaneState {
    /// A follower.
    Follower,
    /// A candidate: a server that requests votes.
    Candidate,
    /// A leader.
    Leader,
    /// A node that is down.
    Down,
    /// A node that is paused.
    Paused,
    /// A running client.
    Client,
    /// A server that asks for pre-votes.
    PreCandidate,
    /// A client that waits for a lock.
    Waiting,
    /// A client that holds a lock, and waits for none.
    Holding,
    /// A client that was aborted, and waits before it tries again.
    BackingOff,
    /// A node that serves others, such as a store.
    Serving,
    /// A cache without a copy of the selected line.
    Invalid,
    /// A cache with a read-only copy, or a directory that knows of such copies.
    Shared,
    /// A cache with the only copy, which matches memory, or a directory that knows of one.
    Exclusive,
    /// A cache with the only copy, which differs from memory, or a directory that knows of one.
    Modified,
    /// A cache that waits for a copy to read, or a directory that waits for the owner's data.
    AwaitingCopy,
    /// A cache that waits for write permission.
    AwaitingWrite,
    /// A cache that is giving up its copy.
    GivingUp,
    /// A general that attacks.
    Attacking,
    /// A general that has decided not to attack.
    StayingBack,
    /// An idle node.
    Idle,
    /// A broker with messages waiting for delivery.
    Lined,
    /// A busy producer or consumer, or a broker whose messages are being processed.
    Working,
    /// A broker that is receiving a handover of messages from other brokers.
    Settling,
    /// A consumer that has unsubscribed.
    Away,
    /// A node that suspects another node.
    Doubting,
    /// A node that considers another node failed.
    Missing,
    /// A node that considers all others alive.
    Trusting,
}

impl LaneState {
    /// Every state, in the order of its number.
    pub const ALL: [Self; Self::VARIANTS.len()] = variants();

    /// Returns the state's name in a trace.
    #[must_use]
    pub const fn name(self) -> &'static str {
        variant_name::<Self>(self as usize)
    }

    /// Returns the state with this number.
    #[must_use]
    pub fn from_number(number: u8) -> Option<Self> {
        Self::ALL.get(usize::from(number)).copied()
    }

    /// Returns the state of a Raft server or of a non-server node (a `Actor`).
    pub(super) fn of<S: StateMachine>(node: &Node<ClusterNode<S>>) -> Self {
        match &node.process {
            _ if !node.up => Self::Down,
            _ if node.paused => Self::Paused,
            ClusterNode::Actor(party) => match party.activity() {
                Activity::Idle => Self::Client,
                Activity::Waiting => Self::Waiting,
                Activity::Holding => Self::Holding,
                Activity::BackingOff => Self::BackingOff,
                Activity::Serving => Self::Serving,
            },
            ClusterNode::Server(_) | ClusterNode::Host(_) => {
                match node.process.server().map(Server::role) {
                    None | Some(Role::Follower) => Self::Follower,
                    Some(Role::PreCandidate { .. }) => Self::PreCandidate,
                    Some(Role::Candidate { .. }) => Self::Candidate,
                    Some(Role::Leader { .. }) => Self::Leader,
                }
            }
        }
    }
}
