//! Runs a copy of the session ahead, to find the moment at which a move has its result.

use lockstep_core::lab::{LabView, Session};
use lockstep_core::sim::run::Goal;
use lockstep_core::sim::time::Moment;

use crate::labs::{self, LabPage};
use crate::shared::run::player::way::{End, Search};
use crate::shared::run::scene::LISTED_ENTRIES;

/// The most steps that one frame examines, for a move's end or for a stop.
pub(crate) const MAX_STEPS: u64 = 6_000;
/// The most steps of a move. The load test takes a third of them in a second.
const MAX_MOVE_STEPS: u64 = 20 * MAX_STEPS;
/// A view is costly, so it is examined at growing intervals. The end is late by at most one step
/// in this many.
const PRECISION: u64 = 24;
/// The interval at which a run without steps is examined.
const QUIET_US: u64 = 50_000;

/// Finds the first moment at which `has_ended` holds, or the lab makes time wait.
pub(crate) fn find_end(
    session: &Session,
    Search { until_us, taken: first }: Search,
    has_ended: &dyn Fn(&Session, &LabView) -> bool,
) -> End {
    let (mut scout, lab) = (session.clone(), labs::page(session.config().lab()));
    // A wait for a key that began before the move does not hold the move up.
    let (mut waited, mut next_look) = (true, 0);
    for taken in first..first + MAX_STEPS {
        if taken >= next_look {
            let view = scout.view(LISTED_ENTRIES);
            let waits = lab.awaits_key(&view);
            if waits && !waited || has_ended(&scout, &view) {
                return End { at: scout.moment(), waits, rest: None };
            }
            (waited, next_look) = (waits, taken + taken / PRECISION);
        }
        let soon_us = scout.moment().time_us + QUIET_US;
        if soon_us > until_us {
            return End { at: scout.moment(), waits: waited, rest: None };
        }
        if !step(&mut scout, soon_us) {
            scout.go(Goal::Moment(Moment::after(soon_us)));
        } else if stops_here(&scout, lab) {
            return End { at: scout.moment(), waits: true, rest: None };
        }
    }
    let rest = Some(Search { until_us, taken: first + MAX_STEPS });
    End { at: scout.moment(), waits: waited, rest: rest.filter(|it| it.taken < MAX_MOVE_STEPS) }
}

/// Takes the next step if it is due by `until_us`. Returns whether it has.
pub(crate) fn step(session: &mut Session, until_us: u64) -> bool {
    let steps = session.steps();
    if session.next_time_us().is_some_and(|next_us| next_us <= until_us) {
        session.go(Goal::Steps(steps + 1));
    }
    session.steps() > steps
}

/// Tells whether the last step has an event at which the lab stops.
pub(crate) fn stops_here(session: &Session, lab: &dyn LabPage) -> bool {
    let steps = session.steps();
    lab.stop().is_some_and(|stops_at| session.events(steps, steps).iter().any(stops_at))
}
