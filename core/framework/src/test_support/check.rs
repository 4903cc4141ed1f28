//! Private parts of the checks.

pub use crate::check::findings::Findings;
pub use crate::check::raft::applied::Ledger;
pub use crate::check::raft::entries::Asks;
pub use crate::check::raft::majority::is_majority_of;
pub use crate::check::raft::tuning::are_enough;
