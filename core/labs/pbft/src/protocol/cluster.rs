//! The configuration that replicas and clients share.

use lockstep_kernel::node_set::NodeSet;
use lockstep_kernel::process::NodeId;

use super::{Number, View};

/// The number of times that the view timeout doubles at most.
const MAX_DOUBLINGS: u64 = 5;

/// The configuration. It is fixed for a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct Cluster {
    /// The number of replicas: the paper's n.
    pub size: u8,
    /// The number of replicas whose votes make a certificate.
    pub quorum: u32,
    /// The view timeout before any doubling.
    pub view_timeout_us: u64,
    /// The time after which a client or replica that makes no progress sends again.
    pub resend_us: u64,
    /// The number of requests between two checkpoints.
    pub checkpoint_interval: Number,
}

impl Cluster {
    /// Returns the number of liars that `size` replicas tolerate: the paper's f.
    #[must_use]
    pub const fn tolerated_by(size: u8) -> u8 {
        size.saturating_sub(1) / 3
    }

    /// Returns the smallest quorum of which any two share f + 1 replicas. That is the paper's
    /// 2f + 1 only if there are exactly 3f + 1.
    #[must_use]
    pub const fn safe_quorum(size: u8) -> u32 {
        (size as u32 + Self::tolerated_by(size) as u32 + 1).div_ceil(2)
    }

    /// Returns the number of liars that the cluster tolerates.
    #[must_use]
    pub const fn tolerated(&self) -> u32 {
        Self::tolerated_by(self.size) as u32
    }

    /// Returns the replicas.
    #[must_use]
    pub const fn replicas(&self) -> NodeSet {
        NodeSet::first(self.size)
    }

    /// Returns the primary of a view: the replicas take turns.
    #[must_use]
    pub fn primary(&self, view: View) -> NodeId {
        NodeId(u8::try_from(view % u64::from(self.size)).unwrap_or(0))
    }

    /// Returns the view timeout after so many views in a row that have executed nothing.
    #[must_use]
    pub fn timeout_after_us(&self, failed_views: u64) -> u64 {
        self.view_timeout_us << failed_views.min(MAX_DOUBLINGS)
    }
}
