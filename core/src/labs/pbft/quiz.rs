//! The configuration in which a user looks for each planted bug.

use super::{Bug, Setting};
use crate::lab::declared::Config;

/// Switches fast reads on for the bug that needs them, and at times for the others.
pub(super) fn configure(bug: u16, is_decoy: bool, config: &mut Config) {
    let has_fast_reads = is_decoy || Bug::numbered(bug) == Some(Bug::DecisionsNotForwarded);
    config.settings[usize::from(Setting::FastReads)] = has_fast_reads.into();
}
