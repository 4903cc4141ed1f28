//! Dissemination: every message piggybacks a few membership updates, or *rumours* (SWIM §4.1).

use lockstep_kernel::order::arrange;
use lockstep_kernel::process::NodeId;

use super::claim::Rumour;
use super::membership::Membership;
use super::setup::NodeConfig;

/// The maximum number of queued rumours that one message piggybacks.
const MAX_RUMOURS: usize = 6;
/// The number of times that a node sends each rumour in a cluster of up to 9 nodes. This is
/// `RetransmitMult` in memberlist, a SWIM library.
const RETRANSMIT_MULT: u32 = 4;

/// A rumour in the gossip queue, and the number of times that it has been sent.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct QueuedRumour {
    rumour: Rumour,
    sent: u32,
}

/// Returns how many times each node sends a rumour: `factor` times the number of decimal digits in
/// the cluster size (memberlist). With a factor of 4, that is 4 for 9 nodes and 8 for 10 nodes.
const fn retransmit_limit(factor: u32, nodes: u64) -> u32 {
    match nodes.checked_ilog10() {
        Some(digits) => factor * (digits + 1),
        None => 0,
    }
}

impl Membership {
    /// Queues a rumour for gossip, replacing any queued rumour about the same node.
    pub(super) fn queue_rumour(&mut self, rumour: Rumour) {
        self.rumours.retain(|other| other.rumour.about != rumour.about);
        self.rumours.push(QueuedRumour { rumour, sent: 0 });
    }

    /// Removes any queued rumour about `about`. Called when this node forgets a failed member.
    pub(super) fn drop_rumour(&mut self, about: NodeId) {
        self.rumours.retain(|other| other.rumour.about != about);
    }

    /// Returns the rumours to piggyback on a message to `to`, the least sent first (SWIM §4.1).
    /// Skips the receiver's own claim about itself, and drops rumours that were sent often enough.
    pub(super) fn take_piggyback(&mut self, to: NodeId, setup: &NodeConfig) -> Vec<Rumour> {
        let max_sends = retransmit_limit(RETRANSMIT_MULT, self.size(setup));
        arrange(&mut self.rumours, |queued| (queued.sent.into(), 0));
        let mut taken = Vec::new();
        for QueuedRumour { rumour, sent } in &mut self.rumours {
            let is_own_word = rumour.about == to && rumour.from == to;
            if taken.len() < MAX_RUMOURS && !is_own_word {
                taken.push(*rumour);
                *sent += 1;
            }
        }
        self.rumours.retain(|queued| queued.sent < max_sends);
        taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_retransmit_limit_matches_memberlist() {
        // util_test.go, for a multiplier of three.
        assert_eq!([0, 1, 99].map(|nodes| retransmit_limit(3, nodes)), [0, 3, 6]);
    }
}
