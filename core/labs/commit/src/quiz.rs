//! The configuration in which a user looks for each planted bug.

use lockstep_framework::lab::declared::Config;

use super::protocol::Variant;
use super::{Bug, Parameter};

/// Replicates the decision for the bug that needs it, and at times for others that show with it.
pub(super) fn configure(bug: u16, is_decoy: bool, config: &mut Config) {
    let is_replicated = match Bug::numbered(bug) {
        Some(Bug::VotesIgnored) => true,
        Some(Bug::AbortsAlone | Bug::PreparedLost | Bug::ReadPassesLock | Bug::AppliedTwice) => {
            is_decoy
        }
        _ => false,
    };
    if is_replicated {
        config.parameters[usize::from(Parameter::Protocol)] = Variant::Replicated as u64;
    }
}
