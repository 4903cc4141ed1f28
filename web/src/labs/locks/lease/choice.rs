//! Chooses between the lock lab's pictures, and the lock, clients and period of the lease picture.

use lockstep_core::labs::locks::LocksView;
use lockstep_core::labs::locks::ext::*;
use lockstep_core::labs::locks::leases::{LockLog, Tenure};
use lockstep_core::scenario::show::{Picture, Show};
use lockstep_core::sim::shared::SharedList;

use crate::labs::locks::lease::geometry::{self, LeasePlaces, MAX_ROWS, Subject};
use crate::shared::geometry::Layout;
use crate::shared::run::Run;
use crate::shared::words::number::real;

/// The most tenures of one client that are drawn.
const MAX_TENURES: usize = 48;
/// The most tenures of one client outside a story: those of about three grants.
const RECENT_TENURES: usize = 16;
/// The lengths that the time axis takes in turn, in leases. At the last one it scrolls.
const AXIS_LEASES: [u64; 4] = [2, 3, 4, 6];
/// The lease that measures the time axis before any lock was held, in microseconds.
const FALLBACK_LEASE_US: u64 = 500_000;

/// Returns what the step at the cursor shows. On the way to a step, that is already its picture.
fn step_show(run: &Run) -> Option<&Show> {
    let (steps, now) = (run.told_on(run.scene.branch), run.scene.moment);
    let here = steps.iter().rfind(|step| step.at <= now && step.at.time_us == now.time_us);
    here.or_else(|| steps.iter().find(|step| step.at > now)).or(steps.last())?.show.as_deref()
}

/// Shows the picture that the reader has chosen, or else the one that suits the story's step.
pub(crate) fn arrange(run: &mut Run) {
    let layout = &run.scene.layout;
    let wanted = if is_wanted(run) { subject(run) } else { None };
    if wanted.as_ref() == LeasePlaces::of(layout).map(|places| &places.subject) {
        return;
    }
    let (names, room) = (run.session.names(), run.window.room());
    let like = match wanted {
        Some(subject) => geometry::layout(names, subject, room, layout.told),
        None => Layout { own: None, ..Layout::clone(layout) },
    };
    run.lay_out_like(&like);
    // Only the other picture's view has messages.
    run.refresh();
}

/// Tells whether the picture can be shown. The manual mode is about messages, which it omits, and
/// runs side by side all show the locks.
fn is_possible(run: &Run) -> bool {
    !run.scene.view.manual && !run.scene.layout.is_map() && !run.window.has_columns
}

fn is_wanted(run: &Run) -> bool {
    let of_step = || step_show(run).filter(|_| run.is_told())?.picture;
    is_possible(run) && run.focus.picture.or_else(of_step) == Some(Picture::Lease)
}

/// Tells whether the reader is offered both pictures: a holder has stopped renewing, or the lease
/// has been shown.
pub(super) fn is_offered(run: &Run) -> bool {
    let has_lapsed = || run.scene.view.locks().and_then(|locks| lapsed(run, locks)).is_some();
    let is_of_step = step_show(run).is_some_and(|show| show.picture == Some(Picture::Lease));
    let has_switched = run.focus.picture.is_some_and(|it| it == Picture::Locks || is_of_step);
    is_possible(run) && (has_switched || super::is_shown(run) || has_lapsed())
}

/// Finds a lock whose holder has missed a renewal, or else the last one whose holder stopped.
fn lapsed(run: &Run, locks: &LocksView) -> Option<usize> {
    // A client renews after a third of its lease.
    let is_late = |tenure: &Tenure| {
        let lease = tenure.lease;
        lease.is_some_and(|lease| lease.until_us < run.scene.view.time_us + lease.length_us / 2)
    };
    let is_overdue = |log: &LockLog| log.tenures.iter().filter_map(SharedList::last).any(is_late);
    locks.leases.locks.iter().position(is_overdue).or(locks.leases.lapsed)
}

/// Chooses the lock, and its most recent clients.
fn subject(run: &Run) -> Option<Subject> {
    let locks = run.scene.view.locks()?;
    let shown = LeasePlaces::of(&run.scene.layout).map(|places| places.subject.lock);
    let lock = lapsed(run, locks).or(shown).unwrap_or(0);
    let log = locks.leases.locks.get(lock)?;
    let mut clients: Vec<usize> = (0..log.tenures.len()).collect();
    if clients.len() > MAX_ROWS {
        // A holder comes first, then a client whose lease expired, then the latest of the others.
        let rank = |client: usize| {
            let last = log.tenures[client].last()?;
            Some((last.granted.or(last.believed).is_some(), last.has_expired, last.at_us))
        };
        let ahead = |client| (0..log.tenures.len()).filter(move |it| rank(*it) > rank(client));
        clients.retain(|client| rank(*client).is_some() && ahead(*client).count() < MAX_ROWS);
        clients.truncate(MAX_ROWS);
        if clients.is_empty() {
            clients.push(0);
        }
    }
    (!clients.is_empty()).then_some(Subject { lock, clients })
}

/// Lists a client's latest tenures, from the one that is in force at `from_us` on.
pub(super) fn tenures_since(tenures: &SharedList<Tenure>, from_us: u64) -> Vec<Tenure> {
    let first = tenures.partition_point(|tenure| tenure.at_us <= from_us).saturating_sub(1);
    tenures.iter_from(first.max(tenures.len().saturating_sub(MAX_TENURES))).copied().collect()
}

/// Returns the start and the end of the time axis, in microseconds.
pub(super) fn period(run: &Run, log: &LockLog, clients: &[usize]) -> [u64; 2] {
    let now_us = run.scene.view.time_us;
    let range_us = step_show(run).and_then(|show| show.range_us);
    if let Some((from_us, to_us)) = range_us.filter(|_| now_us <= run.until_us) {
        // The axis starts at a quarter of its length, and grows with the time that has passed.
        let (passed_us, length_us) = (now_us.saturating_sub(from_us), to_us - from_us);
        let length_us = (passed_us * 5 / 2).max(length_us.div_ceil(4)).min(length_us);
        // The labels of the present need some room to its right.
        return [from_us, from_us + length_us.max(passed_us + passed_us / 6)];
    }
    let rows = || clients.iter().map(|client| &log.tenures[*client]);
    let leases = rows().flat_map(|row| tenures_since(row, 0)).filter_map(|tenure| tenure.lease);
    let lease_us = leases.map(|lease| lease.length_us).max().unwrap_or(FALLBACK_LEASE_US).max(1);
    let longest_us = AXIS_LEASES[AXIS_LEASES.len() - 1] * lease_us;
    let earliest_us = now_us.saturating_sub(longest_us);
    // Busy clients shorten the axis to their latest tenures.
    let kept = rows().filter_map(|row| row.get(row.len().checked_sub(RECENT_TENURES)?));
    if let Some(from_us) = kept.map(|it| it.at_us).max().filter(|at_us| *at_us > earliest_us) {
        return [from_us, now_us.max(from_us + 1)];
    }
    let drawn = rows().flat_map(|row| tenures_since(row, earliest_us)).filter(Tenure::is_involved);
    let from_us = drawn.map(|tenure| tenure.at_us).min().unwrap_or(0).max(earliest_us);
    let mut ends_us = AXIS_LEASES.into_iter().map(|leases| from_us + leases * lease_us);
    [from_us, ends_us.find(|to_us| *to_us >= now_us).unwrap_or(now_us)]
}

/// Returns a round distance between the ticks of an axis of this duration and width.
pub(super) fn tick_us(duration_us: u64, width: f64) -> u64 {
    let mut power_us = 1_000;
    loop {
        let has_room = |step_us: &u64| real(*step_us) * width >= real(duration_us) * 64.0;
        if let Some(step_us) = [power_us, 2 * power_us, 5 * power_us].into_iter().find(has_room) {
            return step_us;
        }
        power_us *= 10;
    }
}
