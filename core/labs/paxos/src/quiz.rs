//! The configuration in which a user looks for each planted bug.

use lockstep_framework::lab::declared::Config;

use super::{Bug, Parameter};

/// Switches the log on for the bugs that need it, and at times for others that show with it.
pub(super) fn configure(bug: u16, is_decoy: bool, config: &mut Config) {
    let has_log = match Bug::numbered(bug) {
        Some(
            Bug::GapsLeft
            | Bug::AnsweredBeyondGap
            | Bug::PrefixIgnoresBallot
            | Bug::StoreNotRebuilt,
        ) => true,
        Some(Bug::EmptyDiskVotes | Bug::BallotReused | Bug::PromiseForgotten) => is_decoy,
        _ => false,
    };
    config.parameters[usize::from(Parameter::Log)] = has_log.into();
}
