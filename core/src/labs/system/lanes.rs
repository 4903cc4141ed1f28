//! What the lane of a node can be painted for: the *aspects* of all layers, one after the other.

use crate::labs::detectors::protocol::opinion::Detector;

/// A machine's role in Raft, and what a client does about locks.
pub const RAFT: u8 = 0;
/// What a node does in the queue.
pub const QUEUE: u8 = 1;
/// What all detectors of a machine think; each by itself follows.
pub const DETECTORS: u8 = 2;
/// The first line of the cache; the others follow.
#[expect(clippy::cast_possible_truncation, reason = "there are few detectors")]
pub const LINES: u8 = DETECTORS + 1 + Detector::ALL.len() as u8;
