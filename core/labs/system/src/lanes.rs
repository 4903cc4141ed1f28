//! The *aspects* that a node's timeline lane can show, numbered consecutively across all layers.

use lockstep_detectors::protocol::opinion::Detector;

/// A machine's role in Raft, or a client's locking state.
pub const RAFT: u8 = 0;
/// A node's state in the queue.
pub const QUEUE: u8 = 1;
/// The combined opinion of a machine's detectors. One aspect per detector follows.
pub const DETECTORS: u8 = 2;
/// The first line of the cache; the others follow.
#[expect(clippy::cast_possible_truncation, reason = "there are few detectors")]
pub const LINES: u8 = DETECTORS + 1 + Detector::ALL.len() as u8;
