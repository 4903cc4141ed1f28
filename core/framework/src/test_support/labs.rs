//! Private parts of single labs.

use lockstep_kernel::process::NodeId;

use crate::lab::Session;
use crate::labs::detectors::sweep::TRIED;
use crate::labs::system::excuses;

pub use crate::labs::cache::history::{as_verdict, unexplained};

/// The number of parts of the failure detectors' sweep.
pub const SWEEP_PARTS: usize = TRIED.len();

/// Tells whether the whole system's excuses take a server for removed.
pub fn is_removed(session: &Session, server: NodeId) -> bool {
    excuses::is_removed(session.world(), server)
}
