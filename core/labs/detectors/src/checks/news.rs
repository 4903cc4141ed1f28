//! Checks that a member gossips each new update with its next message (SWIM §4.1).

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::DetectorCheck;
use super::look::Observation;
use crate::protocol::claim::Rumour;
use crate::protocol::membership::Membership;
use crate::protocol::message::{Group, Packet, SwimMessage};

/// A message with this many rumours has no room for another.
const FULL: usize = 6;

/// Checks the messages that a member sent in a step, each given with its receiver. `news` holds the
/// nodes about which it had an update to gossip. Returns those whose update is still pending.
pub(super) fn look<'a>(
    look: &mut Observation<'_>,
    (of, member): (Group, &Membership),
    news: NodeSet,
    sent: impl Iterator<Item = (NodeId, &'a Packet)>,
) -> NodeSet {
    let (mut told, mut owed) = (NodeSet::EMPTY, NodeSet::EMPTY);
    for (to, packet) in sent {
        let Packet::Member { group, rumours, speech, .. } = packet else { continue };
        if *group != of || matches!(speech, SwimMessage::Sync(_)) {
            continue;
        }
        let is_newest = |rumour: &&Rumour| rumour.claim == member.member(rumour.about).claim;
        let named = rumours.iter().filter(is_newest).map(|rumour| rumour.about).collect();
        told = told.union(if rumours.len() >= FULL { news } else { named });
        // An update about the receiver itself is not required.
        owed = owed.union(news.without(to));
    }
    for about in owed.minus(told).iter() {
        look.fail_if(true, DetectorCheck::NewsSpread, about);
    }
    news.minus(told).minus(owed)
}
