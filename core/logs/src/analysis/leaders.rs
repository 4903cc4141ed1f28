//! Leaders, and the times without one.
//!
//! A time without a leader runs from the end of one leadership to the next election. If the leader
//! has logged no end, its length is a minimum: the leader may have gone down at any time after its
//! last line. More than 10 s between two leaders are not listed if a term between them has no line,
//! or if the second is inferred. A remark says so.
//!
//! A leader that is paused or cut off leads until it logs that it steps down. The logs do not tell
//! since when it was out of reach.
//!
//! Some terms may have no line: a candidate whose log is missing can pass through a few that the
//! others never hear of.

use std::collections::BTreeSet;

use lockstep_kernel::time::SECOND_US;

use super::Ordered;
use crate::summary::{Begin, Ending, Gap, Leadership, Period};
use crate::trace::{Event, EventKind};

/// The longest time between two leaders that is listed if a term between them has no line, or if
/// the second is inferred. A longer one gets a remark instead.
/// Table: `limits/logs`.
const MAX_UNSEEN_US: u64 = 10 * SECOND_US;

/// Tells whether a state is that of a leader. Programs print enums as `State.LEADER`.
pub(super) fn is_leader(state: &str) -> bool {
    state.rsplit(['.', ':']).next().is_some_and(|name| name.eq_ignore_ascii_case("leader"))
}

/// Returns the leader and the term that an event states. An inference states none.
pub(super) fn stated_leader(event: &Event) -> Option<(usize, u64)> {
    match &event.what {
        EventKind::State { name, term: Some(term), is_earlier: false, .. } if is_leader(name) => {
            Some((event.node, *term))
        }
        EventKind::Follows { leader, term, is_earlier: false } => Some((*leader, *term)),
        _ => None,
    }
}

/// Lists the times after the first leadership in which no node is known to lead. `leaders` is in
/// the order of their starts. Also tells whether some time is left out, because lines are missing.
pub(super) fn gaps(ordered: Ordered<'_>, leaders: &[Leadership], end_us: u64) -> (Vec<Gap>, bool) {
    let Some(mut last_to_end) = leaders.first() else { return (Vec::new(), false) };
    let gap = |before: &Leadership, to_us| {
        let is_minimum = matches!(before.ending, Ending::Silent | Ending::Restarted);
        let from_us = before.period.to_us;
        (from_us < to_us).then_some(Gap { period: Period { from_us, to_us }, is_minimum })
    };
    let term = |(.., event): (usize, u64, &Event)| match event.what {
        EventKind::State { term, .. } => term,
        EventKind::Follows { term, .. } => Some(term),
        _ => None,
    };
    let terms = Vec::from_iter(ordered.iter().filter_map(term).collect::<BTreeSet<_>>());
    let skips_terms = |before: &Leadership, next: &Leadership| {
        let Some((from, to)) = before.term.zip(next.term).filter(|(from, to)| from < to) else {
            return false;
        };
        let logged =
            terms.partition_point(|it| *it <= to) - terms.partition_point(|it| *it <= from);
        (logged as u64) < to - from
    };
    let (mut gaps, mut has_holes) = (Vec::new(), false);
    for leader in leaders {
        // A term without any line may have had a leader, and an inferred one may have led for long.
        let is_hole = |gap: &Gap| {
            gap.period.length_us() > MAX_UNSEEN_US
                && (leader.begin == Begin::Earlier || skips_terms(last_to_end, leader))
        };
        let mut before = gap(last_to_end, leader.period.from_us);
        has_holes |= before.take_if(|gap| is_hole(gap)).is_some();
        gaps.extend(before);
        if leader.period.to_us > last_to_end.period.to_us {
            last_to_end = leader;
        }
    }
    gaps.extend(gap(last_to_end, end_us));
    (gaps, has_holes)
}
