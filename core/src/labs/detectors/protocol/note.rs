//! What nodes write into their logs: what they concluded, and from what.

use super::opinion::Detector;
use crate::sim::process::NodeId;

/// What a conclusion rests on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Evidence {
    /// No sign of life for so long, and no longer was allowed, in microseconds.
    Silence {
        /// How long.
        silent_us: u64,
        /// How long it may be.
        allowed_us: u64,
    },
    /// A heartbeat.
    Heartbeat {
        /// Its number.
        number: u32,
        /// How long there was no sign of life before, in microseconds: so long a silence should
        /// have been allowed.
        silent_us: u64,
    },
    /// Another message, where any counts, after so long a silence, in microseconds.
    Traffic(u64),
    /// The state of the connection.
    Connection,
    /// The suspect has not objected in time, in microseconds.
    NoObjection(u64),
    /// Somebody said so.
    Told(NodeId),
    /// The node itself said so, with this incarnation.
    OwnWord(u32),
}

impl Evidence {
    /// A sign of life that came after so long a silence.
    pub(super) const fn after(self, silent_us: u64) -> Self {
        match self {
            Self::Heartbeat { number, .. } => Self::Heartbeat { number, silent_us },
            Self::Traffic(_) => Self::Traffic(silent_us),
            other => other,
        }
    }
}

/// Something worth telling.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Note {
    /// A node counts as failed.
    Failed(NodeId, Detector, Evidence),
    /// A node that had counted as failed is alive.
    Recovered(NodeId, Detector, Evidence),
    /// A node is suspected, and may object. Who accuses it.
    Suspected(NodeId, Detector, NodeId),
    /// A suspect has objected.
    Cleared(NodeId, Detector, Evidence),
    /// A failed node is on no list any more.
    Forgotten(NodeId, Detector),
    /// This node has heard that it is suspected, or counts as failed, and objects with this
    /// incarnation.
    Objected(Detector, u32),
    /// No answer: others are asked to try.
    HelpersAsked(NodeId, Detector),
    /// How much a node of Lifeguard doubts itself has changed.
    ScoreChanged(u8),
    /// The work stands still.
    WorkStopped,
    /// The work goes on.
    WorkResumed,
}

impl Note {
    /// Its name in results and logs.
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

    /// The node that it is about, if it is about another one.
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

    /// The detector that it comes from, if it comes from one.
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
