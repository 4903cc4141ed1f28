//! Leaders, and the times without one.

use crate::recording::summary::{Ending, Gap, Leadership, Period};
use crate::recording::trace::{Event, What};

/// Tells whether a state is that of a leader. Programs print enums as `State.LEADER`.
pub(super) fn is_leader(state: &str) -> bool {
    state.rsplit(['.', ':']).next().is_some_and(|name| name.eq_ignore_ascii_case("leader"))
}

/// Returns the leader and the term that an event states. An inference states none.
pub(super) fn stated_leader(event: &Event) -> Option<(usize, u64)> {
    match &event.what {
        What::State { name, term: Some(term), is_earlier: false, .. } if is_leader(name) => {
            Some((event.node, *term))
        }
        What::Follows { leader, term, is_earlier: false } => Some((*leader, *term)),
        _ => None,
    }
}

/// Lists the times after the first leadership in which no node is known to lead. `leaders` is in
/// the order of their starts.
pub(super) fn gaps(leaders: &[Leadership], end_us: u64) -> Vec<Gap> {
    let Some(mut last_to_end) = leaders.first() else { return Vec::new() };
    let gap = |before: &Leadership, to_us| {
        let is_minimum = matches!(before.ending, Ending::Silent | Ending::Restarted);
        let from_us = before.period.to_us;
        (from_us < to_us).then_some(Gap { period: Period { from_us, to_us }, is_minimum })
    };
    let mut gaps = Vec::new();
    for leader in leaders {
        gaps.extend(gap(last_to_end, leader.period.from_us));
        if leader.period.to_us > last_to_end.period.to_us {
            last_to_end = leader;
        }
    }
    gaps.extend(gap(last_to_end, end_us));
    gaps
}
