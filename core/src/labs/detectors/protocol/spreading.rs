//! How words get round: each message takes a few along (SWIM §4.1).

use super::claim::Rumour;
use super::membership::Membership;
use super::setup::Setup;
use crate::sim::order::arrange;
use crate::sim::process::NodeId;

/// How many rumours a message takes along at most.
const MAX_RUMOURS: usize = 6;
/// memberlist's `RetransmitMult`.
const REPEATS: u32 = 4;

/// A rumour that is passed on, and how often it was.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Spread {
    rumour: Rumour,
    sent: u32,
}

/// How often each node passes a rumour on, in a cluster of so many: the number of decimal digits,
/// times a factor.
const fn repeats(factor: u32, nodes: u64) -> u32 {
    match nodes.checked_ilog10() {
        Some(digits) => factor * (digits + 1),
        None => 0,
    }
}

impl Membership {
    /// Something new is passed on from now on, in place of what was said of the same node before.
    pub(super) fn spread(&mut self, rumour: Rumour) {
        self.rumours.retain(|other| other.rumour.about != rumour.about);
        self.rumours.push(Spread { rumour, sent: 0 });
    }

    /// A node is on no list any more.
    pub(super) fn hush(&mut self, about: NodeId) {
        self.rumours.retain(|other| other.rumour.about != about);
    }

    /// What the next message to a node takes along: what was passed on least. Nobody is told their
    /// own word.
    pub(super) fn passed_on(&mut self, to: NodeId, setup: &Setup) -> Vec<Rumour> {
        let most = repeats(REPEATS, self.size(setup));
        arrange(&mut self.rumours, |spread| (spread.sent.into(), 0));
        let mut taken = Vec::new();
        for Spread { rumour, sent } in &mut self.rumours {
            let is_own_word = rumour.about == to && rumour.from == to;
            if taken.len() < MAX_RUMOURS && !is_own_word {
                taken.push(*rumour);
                *sent += 1;
            }
        }
        self.rumours.retain(|spread| spread.sent < most);
        taken
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn memberlist_repeats_a_rumour_as_often() {
        // util_test.go, for a multiplier of three.
        assert_eq!([0, 1, 99].map(|nodes| repeats(3, nodes)), [0, 3, 6]);
    }
}
