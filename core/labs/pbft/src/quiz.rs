//! The configuration in which a user looks for each planted bug.

use lockstep_framework::lab::declared::Config;

use super::{Bug, Setting};

/// Switches fast reads on for the bug that needs them, and at times for others that show with
/// them.
pub(super) fn configure(bug: u16, is_decoy: bool, config: &mut Config) {
    let has_fast_reads = match Bug::numbered(bug) {
        Some(Bug::DecisionsNotForwarded) => true,
        Some(Bug::FirstReplyBelieved | Bug::ViewChangeSentOnce | Bug::ViewTimerEarly) => is_decoy,
        _ => false,
    };
    config.settings[usize::from(Setting::FastReads)] = has_fast_reads.into();
}

/// Returns five replicas for the bug that needs them, and at times for others that show with five.
pub(super) fn servers(bug: u16, is_decoy: bool) -> Option<u8> {
    let has_five = match Bug::numbered(bug)? {
        Bug::QuorumIgnoresSize => true,
        Bug::RepeatedVotesCount | Bug::VotesMatchAnyRequest | Bug::FutureViewAccepted => is_decoy,
        _ => false,
    };
    has_five.then_some(5)
}
