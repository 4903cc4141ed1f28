//! Trace events: the conclusions that nodes log, and the evidence for them.

use lockstep_kernel::process::NodeId;

use super::opinion::Detector;

/// The evidence for a conclusion.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Evidence {
    /// The node was silent until its deadline.
    Silence {
        /// The length of the silence, in microseconds.
        silent_us: u64,
        /// The longest silence allowed, in microseconds.
        allowed_us: u64,
    },
    /// A heartbeat.
    Heartbeat {
        /// The heartbeat's sequence number.
        number: u32,
        /// The length of the silence that the heartbeat ended, in microseconds. To avoid its
        /// mistake, the detector would have had to wait this long.
        silent_us: u64,
    },
    /// A message other than a heartbeat, if the setting `any_traffic` is on. It ended a silence of
    /// this many microseconds.
    Traffic(u64),
    /// The state of the connection.
    Connection,
    /// The suspect did not refute the suspicion within this many microseconds.
    NoObjection(u64),
    /// Gossip from the given node.
    Told(NodeId),
    /// The node's own claim to be alive, with this incarnation number.
    OwnWord(u32),
}

impl Evidence {
    /// Returns this sign of life with the length of the silence that it ended.
    pub(super) const fn after(self, silent_us: u64) -> Self {
        match self {
            Self::Heartbeat { number, .. } => Self::Heartbeat { number, silent_us },
            Self::Traffic(_) => Self::Traffic(silent_us),
            other => other,
        }
    }
}

/// A trace event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum TraceEvent {
    /// A node is declared failed.
    Failed(NodeId, Detector, Evidence),
    /// A node that was considered failed is alive.
    Recovered(NodeId, Detector, Evidence),
    /// The first node is suspected. The second node is its accuser.
    Suspected(NodeId, Detector, NodeId),
    /// A suspect has refuted the suspicion.
    Cleared(NodeId, Detector, Evidence),
    /// A failed node is removed from the membership list.
    Forgotten(NodeId, Detector),
    /// This node has learned that it is suspected or considered failed, and refutes the accusation.
    /// The number is its new incarnation.
    Objected(Detector, u32),
    /// A ping got no ack in time, so helpers are asked to probe the node.
    HelpersAsked(NodeId, Detector),
    /// Lifeguard's local health score has changed to this value.
    ScoreChanged(u8),
    /// The worker has stalled.
    WorkStopped,
    /// The worker has resumed.
    WorkResumed,
}

impl TraceEvent {
    /// Returns the event's name in results and logs.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Failed(..) => "failed",
            Self::Recovered(..) => "recovered",
            Self::Suspected(..) => "suspected",
            Self::Cleared(..) => "cleared",
            Self::Forgotten(..) => "forgotten",
            Self::Objected(..) => "objected",
            Self::HelpersAsked(..) => "helpers_asked",
            Self::ScoreChanged(_) => "score_changed",
            Self::WorkStopped => "work_stopped",
            Self::WorkResumed => "work_resumed",
        }
    }

    /// Returns the other node that the event is about, if any.
    #[must_use]
    pub const fn about(&self) -> Option<NodeId> {
        match self {
            Self::Failed(node, ..)
            | Self::Recovered(node, ..)
            | Self::Suspected(node, ..)
            | Self::Cleared(node, ..)
            | Self::Forgotten(node, _)
            | Self::HelpersAsked(node, _) => Some(*node),
            Self::Objected(..) | Self::ScoreChanged(_) | Self::WorkStopped | Self::WorkResumed => {
                None
            }
        }
    }

    /// Returns the detector that produced the event, if any.
    #[must_use]
    pub const fn detector(&self) -> Option<Detector> {
        match self {
            Self::Failed(_, detector, _)
            | Self::Recovered(_, detector, _)
            | Self::Suspected(_, detector, _)
            | Self::Cleared(_, detector, _)
            | Self::Forgotten(_, detector)
            | Self::HelpersAsked(_, detector)
            | Self::Objected(detector, _) => Some(*detector),
            Self::ScoreChanged(_) => Some(Detector::Lifeguard),
            Self::WorkStopped | Self::WorkResumed => None,
        }
    }
}
