//! The view of how messages are placed, and of the last time that brokers joined or left.

use lockstep_framework::lab::{Names, NodeName};
use lockstep_kernel::node_set::NodeSet;

use super::fields::id_name;
use super::view::{MAX_LISTED, listed_points};
use crate::checks::{QueueMonitor, Rebalance};
use crate::protocol::keeper::Keeper;
use crate::protocol::member::Broker;
use crate::protocol::ring::{Placement, Table};

/// The placement of messages by the newest ring.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlacementView {
    /// The placement algorithm.
    pub algorithm: Placement,
    /// The length of each broker's queue.
    pub loads: Vec<u64>,
    /// Whether the keeper has made a newer ring, which is not on its disk yet.
    pub is_changing: bool,
    /// The last change of the members, unless the points or the algorithm have changed since.
    pub change: Option<MembershipChange>,
}

/// A change of the ring's members. Its counts are of the messages that were unfinished then.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MembershipChange {
    /// The brokers that have joined.
    pub joined: NodeSet,
    /// The brokers that have left.
    pub left: NodeSet,
    /// The points before the change, like [`RingView::points`](super::view::RingView::points).
    pub points: Vec<(u64, NodeName)>,
    /// The number of messages.
    pub all: u64,
    /// The number of messages that have changed owner.
    pub moved: u64,
    /// For each broker, the numbers of messages that it has gained and lost.
    pub balances: Vec<(u64, u64)>,
    /// The placement for comparison, and the number of messages that it would have moved.
    pub rival: (Placement, u64),
    /// The listed unfinished messages that have changed owner, each with its previous owner.
    pub moves: Vec<(String, NodeName)>,
}

/// Describes the placement. `table` is the newest ring.
pub(super) fn placement_view(
    (monitor, table): (&QueueMonitor, &Table),
    keeper: &Keeper,
    brokers: &[&Broker],
    names: Names,
) -> PlacementView {
    let change = |rebalance: &Rebalance| {
        let (before, after) = (rebalance.before.ring().members, table.ring().members);
        let listed = monitor.undone().take(MAX_LISTED);
        let older = listed.filter(|(_, message)| message.since_us <= rebalance.at_us);
        let moves = older.filter_map(|(id, message)| {
            let owner = |table: &Table| table.places(message.content.key, message.shift).owner;
            let from = owner(&rebalance.before);
            (from != owner(table)).then(|| (id_name(id, names), names.name(from)))
        });
        MembershipChange {
            joined: after.minus(before),
            left: before.minus(after),
            points: listed_points(&rebalance.before, names),
            all: rebalance.all,
            moved: rebalance.moved(),
            balances: rebalance.gained.into_iter().zip(rebalance.lost).collect(),
            rival: (rebalance.rival, rebalance.rival_moved),
            moves: moves.collect(),
        }
    };
    PlacementView {
        algorithm: table.ring().placement,
        loads: brokers.iter().map(|broker| broker.queue().len().into()).collect(),
        is_changing: keeper.ring().epoch > table.ring().epoch,
        change: monitor.rebalance().map(change),
    }
}
