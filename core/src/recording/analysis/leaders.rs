//! Leaders, and the times without one.

use crate::recording::summary::{Leadership, Period};

/// Tells whether a state is that of a leader.
pub(super) fn is_leader(state: &str) -> bool {
    state.eq_ignore_ascii_case("leader")
}

/// Lists the times after the first leadership in which no node is known to lead. `leaders` is in
/// the order of their starts.
pub(super) fn gaps(leaders: &[Leadership], end_us: u64) -> Vec<Period> {
    let Some(first) = leaders.first() else { return Vec::new() };
    let (mut gaps, mut led_until_us) = (Vec::new(), first.period.to_us);
    let periods = leaders.iter().map(|leader| leader.period).chain([Period::new(end_us, end_us)]);
    for Period { from_us, to_us } in periods {
        if led_until_us < from_us {
            gaps.push(Period::new(led_until_us, from_us));
        }
        led_until_us = led_until_us.max(to_us);
    }
    gaps
}
